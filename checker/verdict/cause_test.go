package verdict_test

import (
	"fmt"
	"testing"

	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

// The flood is found first, and needs no flag.
func TestViolationThatAFlagCausesIsShown(t *testing.T) {
	for want, properties := range map[string][]string{"[dry --leak true]": nil, "[no-flood ]": {"no-flood", "dry"}} {
		p := plantest.Must(verdict.Plan(plantest.Model("dam"), request.Request{Faults: "crash=1", Params: map[string]string{"leak": "true"}, Properties: properties}))
		q := plantest.Must(plantest.Check(t.Context(), p)).Violation()
		plantest.Equal(t, fmt.Sprint(properties), []string{q.Name, q.CausedBy}, want)
	}
}

func TestEarliestViolationThatAFlagCausesIsBlamedOnTheFirstSuchFlag(t *testing.T) {
	const text = `--! protocol flags "Flags that break a counter"
const
  X: false;  --! param x "breaks late"
  Y: false;  --! param y "breaks early"
  Z: false;  --! param z "breaks with y"
var n: 0..5;
startstate begin n := 0; end;
rule n < 5 ==> begin n := n + 1; end;
invariant "anyway" n < 3;
invariant "late" !X | n < 4;
invariant "early" !Y | n < 2;
invariant "both" !(Y & Z) | n < 1;
`
	for words, want := range map[string]string{
		"x=true":               "[late --x true]",
		"x=true y=true":        "[early --y true]",
		"y=true z=true":        "[both --y true]",
		"z=true":               "[anyway ]",
		"x=true property=all":  "[late --x true]",
		"x=true property=late": "[late ]",
	} {
		q := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Text(text), words))).Violation()
		plantest.Equal(t, words, []string{q.Name, q.CausedBy}, want)
	}
	q := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Text(text, "n < 3", "true"), "x=true"))).Violation()
	plantest.Equal(t, "the only violation", []string{q.Name, q.CausedBy}, "[late ]")
}
