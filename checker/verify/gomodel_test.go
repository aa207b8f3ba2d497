package verify_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/gomodel"
)

func TestGoModelDecidesNamedPropertiesAfterAViolation(t *testing.T) {
	type node struct{ N int } // of a binary tree
	leaves := 2 * int(budget.AfterViolation.States)
	inner := func(s node) bool { return s.N < leaves }
	m := gomodel.New("tree", node{1})
	m.Step("A", "left", inner, func(s *node) { s.N = 2 * s.N })
	m.Step("A", "right", inner, func(s *node) { s.N = 2*s.N + 1 })
	m.Invariant("early", func(s node) bool { return s.N != 2 })
	m.Invariant("late", func(s node) bool { return s.N != 2*leaves-1 })

	for want, options := range map[checker.Decision][]verify.Option{
		checker.Undecided: nil,
		checker.Violated:  {verify.Properties("early", "late")},
	} {
		r, err := verify.CheckModel(t.Context(), m, options...)
		if err != nil {
			t.Fatal(err)
		}
		if late := r.Result.Properties[1]; late.Decision != want {
			t.Errorf("%s is %s, want %s", late.Name, late.Decision, want)
		}
	}
}

func TestNamedFaultOfAGoModelMustOccur(t *testing.T) {
	type lamp struct{ On bool }
	always := func(lamp) bool { return true }
	toggle := func(s *lamp) { s.On = !s.On }
	m := gomodel.New("lamp", lamp{})
	m.Step("A", "toggles", always, toggle)
	m.Fault("crash", "A", "crashes", func(lamp) bool { return false }, toggle)
	m.Invariant("always", always)

	if res := plantest.Must(verify.CheckModel(t.Context(), m, verify.Faults("crash"))).Result; !res.HasGap() {
		t.Errorf("got %s", res.Verdict)
	}
}
