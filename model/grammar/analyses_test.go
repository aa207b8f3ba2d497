package grammar

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"lockcheck/checker/engine/views"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// TestAnalysesVisitEveryPosition plants what each analysis must notice in each position.
func TestAnalysesVisitEveryPosition(t *testing.T) {
	_, missing := language(t)
	for _, code := range Positions() {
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
	m := parse(t, Plant(code, expression))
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
