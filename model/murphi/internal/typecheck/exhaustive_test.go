package typecheck_test

import (
	"testing"

	"lockcheck/model/murphi/internal/checktest"
)

func TestExhaustiveFunction(t *testing.T) {
	function := func(annotation, body string) string {
		return checktest.Plain("type phase: enum { idle, busy, done };\nfunction f(at: phase): boolean; "+annotation+"\nbegin\n"+body+"\nend;", "")
	}
	cases := func(list string) string { return function("--! exhaustive", "switch at "+list+" end;") }
	checktest.Run(t, []checktest.Case{
		{"every member", "", cases("case idle, done: return false; case busy: return true;")},
		{"one is missing", "m:4:8: error: done is in phase, but the function f does not list it", cases("case idle: return false; case busy: return true;")},
		{"a label that is no constant", "done is in phase", cases("case idle, at: return false; case busy, at: return true;")},
		{"one is listed twice", "f lists idle twice", cases("case idle, done: return false; case busy, idle: return true;")},
		{"one is misspelt", "unknown value dome", cases("case idle, dome: return false; case busy: return true;")},
		{"an else", "cannot have an else", cases("case idle, busy, done: return false; else return true;")},
		{"no switch", "has no switch", function("--! exhaustive", "return at = busy;")},
		{"no enum", "needs an enum", function("--! exhaustive", "switch 1 case 1: return true; end;")},
		{"an unknown value", "unknown value y", function("--! exhaustive", "switch y case idle: return true; end;")},
		{"without the annotation", "", function("", "switch at case idle: return false; end;")},
	})
}
