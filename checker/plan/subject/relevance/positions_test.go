package relevance_test

import (
	"testing"

	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/model/grammar"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

func TestConstantIsRelevantInEveryPosition(t *testing.T) {
	for _, code := range grammar.Positions() {
		for planted, want := range map[string]bool{"K": true, "g": false} {
			m, diags := syntax.Parse(&syntax.Source{Name: "m", Text: grammar.Plant(code, planted)})
			if diags.HasErrors() {
				t.Fatalf("%s: %v", code, diags)
			}
			murphi.Check(m, murphi.CheckOptions{Symmetry: true})
			if (relevance.Scenario{Model: m, Timed: true}).Depends(m.Consts[0]) != want {
				t.Errorf("with %s, the relevance of K is not %t in %s", planted, want, code)
			}
		}
	}
}
