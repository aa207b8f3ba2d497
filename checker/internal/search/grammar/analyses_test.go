package grammar

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/search/views"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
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

// TestAnalysesVisitEveryPosition plants what each analysis must notice in each position.
func TestAnalysesVisitEveryPosition(t *testing.T) {
	_, missing := language(t)
	holes := ruleHoles
	for _, s := range statementHoles {
		holes = append(holes, inFunction(s)+"rule begin x := f() end;")
	}
	for _, code := range holes {
		children(reflect.ValueOf(parse(t, code)), "", func(at string, n syntax.Node) {
			children(reflect.ValueOf(&n), at, func(_ string, inner syntax.Node) {
				if id, ok := inner.(*syntax.Ident); ok && id.Name == "HOLE" {
					delete(missing, at)
				}
			})
		})
		wantMessage(t, code, "(exists c: client do unset[c] end)", "symmetry of client is off")
		wantMessage(t, code, "(k - 1 = 0)", "is an ordinal")
		wantMessage(t, code, "past", "history")
		for planted, want := range map[string]bool{"K": true, "g": false} {
			if m, _ := plant(t, code, planted); (relevance.Scenario{Model: m, Timed: true}).Depends(m.Consts[0]) != want {
				t.Errorf("with %s, the relevance of K is not %t in %s", planted, want, code)
			}
		}
		if strings.Contains(code, "delay") {
			continue // proofs are untimed
		}
		_, err := views.Prove(t.Context(), views.Problem{Load: func(int) (*syntax.Model, *syntax.Type, error) {
			m, _ := plant(t, code, "(on = on)")
			return m, m.Scalarsets[0], nil
		}})
		if !errors.As(err, new(*views.Unsupported)) {
			t.Errorf("the witness analysis accepts a comparison of arrays in %s: %v", code, err)
		}
	}
	for _, s := range statementHoles {
		local := strings.Replace(inFunction(strings.ReplaceAll(s, "set(", "id(")), "begin", "var x: boolean; t: table; begin", 1)
		wantMessage(t, local+"rule f() ==> x := true end;", "flip()", "changes variable g")
		if !strings.HasPrefix(s, "put") { // a loop may not print at all
			wantMessage(t, local+"rule begin for c: client do f() end end;", "flip()", "in one iteration")
		}
	}
	for _, at := range append(notCode, "RestartAnn.Args", "TemplatePiece.Expr") { // fixed per instance, or only printed
		delete(missing, at)
	}
	for at, class := range missing {
		if class == "Expr" || class == "Stmt" {
			t.Errorf("no hole is in %s", at)
		}
	}
}

func plant(t *testing.T, code, expression string) (*syntax.Model, string) {
	m := parse(t, probeDeclarations+strings.ReplaceAll(code, "HOLE", expression))
	return m, fmt.Sprint(murphi.Check(m, murphi.CheckOptions{Symmetry: true}))
}

// wantMessage checks that the expression causes a message, and a harmless one does not.
func wantMessage(t *testing.T, code, expression, message string) {
	t.Helper()
	for planted, want := range map[string]bool{expression: true, "g": false} {
		if _, got := plant(t, code, planted); strings.Contains(got, message) != want {
			t.Errorf("%s in %s: want %q: %t, got %s", planted, code, message, want, got)
		}
	}
}
