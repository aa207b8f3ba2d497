package analysis_test

import (
	"testing"

	"lockcheck/model/murphi/internal/analysis"
	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/internal/typecheck"
	"lockcheck/model/murphi/syntax"
)

func TestUnknownNodeTurnsSymmetryOff(t *testing.T) {
	for name, plant := range map[string]func(*syntax.Rule){
		"nothing":    func(*syntax.Rule) {},
		"statement":  func(r *syntax.Rule) { r.Body[0] = &struct{ syntax.Stmt }{r.Body[0]} },
		"expression": func(r *syntax.Rule) { r.Guard = &struct{ syntax.Expr }{r.Guard} },
	} {
		m, _ := syntax.Parse(&syntax.Source{Name: "m", Text: "type c: scalarset(2); var x: boolean; startstate clear x end; rule x ==> clear x end;"})
		r := &diag.Reporter{}
		info := typecheck.Check(m, typecheck.Options{}, r)
		plant(m.Rules[0])
		if analysis.Run(m, info, true, r); m.Scalarsets[0].Asymmetric != (name != "nothing") {
			t.Errorf("%s: %v", name, r.Diagnostics)
		}
	}
}
