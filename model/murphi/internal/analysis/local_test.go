package analysis_test

import (
	"testing"

	"lockcheck/model/murphi/internal/checktest"
)

// withLocal returns a model that updates history from a local variable, after some statements.
func withLocal(stmts string) string {
	return `type message: record token, turn: 0..3; end;
var n: 0..3; sent, lost: message;
last: 0..3; --! history
procedure note(m: message); begin last := m.turn; end;
procedure fill(var m: message); begin m.token := 0; end;
startstate begin n := 0; clear sent; last := 0; end;
rule "R" true ==> var w, v: message; all: array [0..3] of message; begin ` + stmts + ` note(w); end;
`
}

func TestLocalVariableIsDefinedOnceItIsAssigned(t *testing.T) {
	const refused = "m.turn may be undefined"
	checktest.Run(t, []checktest.Case{
		{"a copy", "", withLocal("w := sent;")},
		{"a copy of a copy", "", withLocal("v := sent; w := v;")},
		{"cleared", "", withLocal("clear w;")},
		{"field by field", "", withLocal("w.token := n; w.turn := w.token;")},
		{"only the field that is read", "", withLocal("w.turn := n;")},
		{"in both branches", "", withLocal("if n = 0 then w := sent; else clear w; end;")},
		{"within a loop that uses it", "", withLocal("for i: 0..1 do v := sent; note(v); end; w := sent;")},
		{"within a case that uses it", "", withLocal("switch n case 0: v := sent; note(v); end; w := sent;")},

		{"never", refused, withLocal("")},
		{"another field", refused, withLocal("w.token := n;")},
		{"from itself", refused, withLocal("w := w;")},
		{"from a variable that is not set", refused, withLocal("w := lost;")},
		{"after its use", refused, withLocal("w := v; v := sent;")},
		{"and then undefined", refused, withLocal("w := sent; undefine w.turn;")},
		{"in one branch", refused, withLocal("if n = 0 then w := sent; else n := 0; end;")},
		{"without an else", refused, withLocal("if n = 0 then w := sent; elsif n = 1 then w := sent; end;")},
		{"in another branch than its use", refused, withLocal("if n = 0 then v := sent; else note(v); end; w := sent;")},
		{"in a loop", refused, withLocal("for i := 0 to n do w := sent; end;")},
		{"in a while loop", refused, withLocal("while n > 0 do w := sent; n := 0; end;")},
		{"in one case", refused, withLocal("switch n case 0: w := sent; end;")},
		{"one element", refused, withLocal("all[0] := sent; w := all[n];")},
		{"after a use through an alias", refused, withLocal("alias a: v do note(a); end; v := sent; w := v;")},
		{"in part, by a procedure", refused, withLocal("fill(w);")},
	})
}
