package analysis_test

import (
	"testing"

	"lockcheck/model/murphi/internal/checktest"
)

// A quantifier over clients that may fail for only some of them breaks their symmetry.
func TestFunctionThatMayFailInAQuantifier(t *testing.T) {
	model := func(body, argument string) string {
		return `type client: scalarset(2); phase: enum { idle, busy, done };
			var at: array [client] of phase;
			function f(p, q: phase): boolean; begin ` + body + ` end;
			startstate begin clear at; end;
			invariant exists c: client do f(at[c], ` + argument + `) end;`
	}
	const noResult = "may end without a result"
	checktest.Run(t, []checktest.Case{
		{"a switch that lists its enum", "", model("switch p case idle, done: return true; case busy: return false; end;", "idle")},
		{"one with an else", "", model("switch p case idle: return true; else return false; end;", "idle")},
		{"one that lacks a member", noResult, model("switch p case idle: return true; case busy: return false; end;", "idle")},
		{"one with a variable label", noResult, model("switch p case idle, q: return true; case busy: return false; end;", "idle")},
		{"one with a case that goes on", noResult, model("switch p case idle, done: return true; case busy: end;", "idle")},
		{"one over numbers", noResult, model("switch p = q ? 0 : 1 case 0: return true; end;", "idle")},
		{"an undefined argument that is read", "q may be undefined", model("return p = idle | p = q;", "undefined")},
		{"one that is tested first", "", model("return isundefined(q) | p = q;", "undefined")},
	})
}
