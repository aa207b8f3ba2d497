package grammar

import (
	"slices"
	"strings"
)

const probeDeclarations = `const K: true;
type client: scalarset(2); table: array [boolean] of boolean;
  token: 0..3; --! ordinal
var x, g: boolean; t: table; m: array [boolean] of table; r: array [boolean] of record b: boolean; end;
  on, unset: array [client] of boolean; k: token;
  past: boolean; --! history
function id(b: boolean): boolean; begin return b; end;
function copy(): table; begin return t; end;
function flip(): boolean; begin g := !g; return g; end;
procedure set(b: boolean); begin x := b; end;
startstate clear x; clear g; clear t; clear m; clear r; clear on; clear k; clear past; end;
`

// Code with a hole for a boolean expression.
var (
	statementHoles = []string{
		"x := HOLE", "t[HOLE] := true", "x := r[HOLE].b", "x := m[HOLE][true]", "x := !HOLE", "x := HOLE = t[true]", "x := t[true] & HOLE",
		"x := t[true] ? HOLE : true", "x := t[true] ? true : HOLE", "x := exists i: boolean do HOLE end", "x := id(HOLE)", "x := isundefined(t[HOLE])",
		"x := exists i := (HOLE ? 0 : 1) to 1 do t[true] end", "x := exists i := 0 to (HOLE ? 0 : 1) do t[true] end", "x := exists i := 0 to 1 by (HOLE ? 1 : 2) do t[true] end",
		"for i := (HOLE ? 0 : 1) to 1 do end", "for i := 0 to (HOLE ? 0 : 1) do end", "for i := 0 to 1 by (HOLE ? 1 : 2) do end", "for i: boolean do x := HOLE end",
		"assume HOLE", "clear t[HOLE]", "undefine t[HOLE]", "put HOLE", "put t[HOLE]", "set(HOLE)", "set(t[HOLE])", "return HOLE",
		"alias a: !HOLE do end", "alias a: t[HOLE] do end", "alias a: copy() do x := a[HOLE] end", "alias a: copy(); b: a[HOLE] do end",
		"if HOLE then x := true end", "if t[true] then elsif HOLE then x := true end", "if t[true] then else x := HOLE end",
		"while HOLE do x := true end", "while t[true] do x := HOLE end",
		"switch HOLE case true: end", "switch t[true] case true, HOLE: end", "switch t[true] case true: x := HOLE end", "switch t[true] case true: else x := HOLE end",
	}
	ruleHoles = []string{
		"rule HOLE ==> x := true end;", "assume HOLE;", "alias a: !HOLE do rule begin x := true end end;", "rule begin x := HOLE end;", "startstate x := HOLE end;",
		"rule --! delay [1s, 1s] while HOLE\n true ==> x := true end;",
	}
)

func inFunction(statement string) string {
	return "function f(): boolean; begin " + statement + "; return t[false]; end;\n"
}

// Positions returns code with a HOLE in each position that a boolean expression can have.
func Positions() []string {
	holes := slices.Clone(ruleHoles)
	for _, s := range statementHoles {
		holes = append(holes, inFunction(s)+"rule begin x := f() end;")
	}
	return holes
}

// Plant returns a model with the code, and the expression in its HOLE. The model's first constant
// is the boolean K, and g is a boolean variable.
func Plant(code, expression string) string {
	return probeDeclarations + strings.ReplaceAll(code, "HOLE", expression)
}
