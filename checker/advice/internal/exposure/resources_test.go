package exposure_test

import (
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/plan"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/plantest"
)

func TestOrderBetweenResourcesIsTriedIfTheVerdictLeavesItOut(t *testing.T) {
	const order = "--property " + words.CrossResource
	two := func() *plan.Target { return plantest.Heartbeat("enum { data }", "enum { data, index }") }
	for name, c := range map[string]struct {
		target               *plan.Target
		words, outcome, want string
	}{
		"one resource":          {plantest.Heartbeat(), "", words.CrossResource, "none"},
		"no observer":           {plantest.Text(toy), "", words.CrossResource, "none"},
		"the verdict covers it": {two(), "property=" + words.CrossResource, words.CrossResource, "none"},
		"it holds":              {two(), "", "", "harmless " + order},
		"it is violated":        {two(), "", words.CrossResource, "breaks " + words.CrossResource + " " + order},
	} {
		s := play(c.target, "faults=pause "+c.words, script{"--faults pause " + order: c.outcome})
		plantest.Equal(t, name, describeIfAny(exposure.CrossResource(t.Context(), s.Plan)), c.want)
	}
}
