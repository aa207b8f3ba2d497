package typecheck_test

import (
	"testing"

	"lockcheck/model/murphi/internal/checktest"
)

func TestUndefinedAsAValue(t *testing.T) {
	const (
		set     = "procedure set(v: 0..3); begin end;"
		change  = "procedure change(var v: 0..3); begin v := 1; end;"
		onlyFor = "undefined can only be assigned, or passed as an argument"
	)
	plain := checktest.Plain
	checktest.Run(t, []checktest.Case{
		{"assigned", "", plain("", "x := undefined;")},
		{"in capitals", "", plain("", "if x = 0 then x := UNDEFINED; end;")},
		{"assigned to a record", "", plain("var r: record a, b: boolean; end;", "r := undefined;")},
		{"assigned to a constant", "N cannot be undefined", plain("const N: 1;", "N := undefined;")},
		{"an argument", "", plain(set, "set(undefined);")},
		{"an argument by reference", "change may change its parameter v, but this is not a variable", plain(change, "change(undefined);")},
		{"an argument too many", "set takes 1 argument, not 2", plain(set, "set(1, undefined);")},
		{"an argument of an unknown function", "unknown function get", plain("", "get(undefined);")},
		{"compared", onlyFor, plain("", "if x = undefined then x := 1; end;")},
		{"an operand", onlyFor, plain("", "x := x = 0 ? 1 : undefined;")},
		{"returned", onlyFor, plain("function f(): boolean; begin return undefined; end;", "")},
		{"the model's own name", "this is a state", plain("type state: enum { undefined, known };", "x := undefined;")},
		{"its own name as an argument", "this is a state", plain("type state: enum { undefined, known };"+set, "set(undefined);")},
		{"its own name, declared too late", "not declared yet", plain("", "x := undefined;") + "const undefined: 0;"},
	})
}
