// Package checktest runs table tests of the type checker and the static analyses.
package checktest

import (
	"strings"
	"testing"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Case is a model and a part of the one diagnostic that it must get, or ""
// for none. The alias lets tables omit the field names.
type Case = struct{ Name, Want, Model string }

// Check parses and checks a model and returns it with what was complained
// about, one line each.
func Check(t *testing.T, text string) (*syntax.Model, []string) {
	t.Helper()
	m, diags := syntax.Parse(&syntax.Source{Name: "m", Text: text})
	if !diags.HasErrors() {
		diags = murphi.Check(m, murphi.CheckOptions{Symmetry: true})
	}
	var lines []string
	for _, d := range diags {
		lines = append(lines, d.String())
	}
	return m, lines
}

// Run checks each model: what is asserted is a part of the one
// diagnostic, or "" when there must be none.
func Run(t *testing.T, cases []Case) {
	t.Helper()
	for _, tc := range cases {
		t.Run(tc.Name, func(t *testing.T) {
			_, got := Check(t, tc.Model)
			switch {
			case tc.Want == "" && len(got) > 0:
				t.Errorf("want no diagnostic, got\n%s\nmodel:\n%s", strings.Join(got, "\n"), tc.Model)
			case tc.Want != "" && (len(got) != 1 || !strings.Contains(got[0], tc.Want)):
				t.Errorf("want one diagnostic with %q, got\n%s\nmodel:\n%s", tc.Want, strings.Join(got, "\n"), tc.Model)
			}
		})
	}
}

// Plain wraps declarations and statements in a model with one variable.
func Plain(decls, stmts string) string {
	return decls + "\nvar x: 0..3;\nstartstate begin x := 0; end;\nrule \"r\" true ==> begin " + stmts + " end;\n"
}
