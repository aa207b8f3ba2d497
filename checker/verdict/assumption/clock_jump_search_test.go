package assumption_test

import (
	"fmt"
	"math/big"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/verdict/assumption"
	"lockcheck/checker/verify/plantest"
)

// What a search with a larger jump finds.
const (
	finishes = "H"
	runsOut  = "? states"
	jumps    = "H!"
	jumpsToo = "? states!" // before it runs out
)

// A jumpCheck is a SAFE of [jumpingLease] without a jump, whose further searches have given outcomes.
type jumpCheck struct {
	*plan.Plan
	res *checker.Result

	searched []*plan.Plan
	budgets  []int64
}

func newJumpCheck(words string, edits []string, outcomes ...string) *jumpCheck {
	c := &jumpCheck{res: plantest.ParseOutcome(finishes, true)}
	target := plantest.Text(jumpingLease, edits...)
	target.Engine = plantest.Engine(func(p *plan.Plan, s plan.Settings) (*checker.Result, error) {
		outcome, fires := strings.CutSuffix(outcomes[min(len(c.searched), len(outcomes)-1)], "!")
		c.searched = append(c.searched, p)
		c.budgets = append(c.budgets, s.MaxStates)
		return withJump(plantest.ParseOutcome(outcome, true), p, fires), nil
	})
	c.Plan = plantest.Plan(target, words)
	withJump(c.res, c.Plan, false)
	return c
}

// withJump gives a result the counts of a search that takes every other rule.
func withJump(res *checker.Result, p *plan.Plan, fires bool) *checker.Result {
	res.Rules = nil
	for _, rule := range p.Model.Rules {
		count := checker.RuleCount{Name: rule.Title}
		if fires || rule.Name != "Jump" {
			count.Taken = 1
		}
		res.Rules = append(res.Rules, count)
	}
	return res
}

func (c *jumpCheck) explain(t *testing.T) string {
	harmless, impossible := assumption.ExplainMissingJump(t.Context(), c.Plan, c.res)
	why := map[[2]bool]string{{false, false}: "unknown", {true, false}: "harmless", {false, true}: "impossible"}
	return fmt.Sprint(why[[2]bool{harmless, impossible}], " after ", len(c.searched))
}

const smallJump = "clock-jump=1s"

func TestOnlyATimedSafeWithoutAJumpNeedsAnExplanation(t *testing.T) {
	for name, c := range map[string]struct {
		words  string
		change func(*jumpCheck)
	}{
		"an UNSAFE":         {smallJump, func(c *jumpCheck) { c.res.Verdict = checker.Unsafe }},
		"the jump occurred": {smallJump, func(c *jumpCheck) { withJump(c.res, c.Plan, true) }},
		"an untimed check":  {"faults=clock-jump", func(*jumpCheck) {}},
		"no such fault":     {"timed faults=none", func(*jumpCheck) {}},
	} {
		check := newJumpCheck(c.words, nil, jumps)
		c.change(check)
		plantest.Equal(t, name, check.explain(t), "unknown after 0")
	}
}

func TestOnlyAUsersModelGetsAWholeSearchForALargerJump(t *testing.T) {
	for _, c := range []struct {
		outcomes        []string
		ofUser, library string
	}{
		{[]string{jumps}, "harmless after 1", "harmless after 1"},
		{[]string{jumpsToo}, "harmless after 1", "harmless after 1"},
		{[]string{finishes}, "impossible after 1", "impossible after 1"},
		{[]string{"? interrupt"}, "unknown after 1", "unknown after 1"},
		{[]string{runsOut, jumps}, "harmless after 2", "unknown after 1"},
		{[]string{runsOut, finishes}, "impossible after 2", "unknown after 1"},
		{[]string{runsOut, runsOut}, "unknown after 2", "unknown after 1"},
	} {
		for isLibrary, want := range map[bool]string{false: c.ofUser, true: c.library} {
			check := newJumpCheck(smallJump, nil, c.outcomes...)
			check.Library = isLibrary
			plantest.Equal(t, fmt.Sprint(c.outcomes, isLibrary), check.explain(t), want)
		}
	}

	check := newJumpCheck(smallJump, nil, runsOut)
	check.res.Zones = 100 * budget.LargerJump.Zones
	check.explain(t)
	if whole := check.budgets[1]; whole <= check.res.Zones {
		t.Errorf("the whole search may take only %d zones, after a check of %d", whole, check.res.Zones)
	}
}

func TestJumpIsImpossibleOnlyIfALargerOneNeedNotWait(t *testing.T) {
	for name, c := range map[string]struct {
		edits []string
		want  string
	}{
		"it still waits":     {[]string{"[TTL - MAX_JUMP", "[9 * TTL - MAX_JUMP"}, "unknown after 1"},
		"another rule waits": {[]string{"[0, 6s]", "[5s, 6s]"}, "impossible after 1"},
	} {
		plantest.Equal(t, name, newJumpCheck(smallJump, c.edits, finishes).explain(t), c.want)
	}
}

func TestLargerJumpNeedsADurationForItsSize(t *testing.T) {
	switchedOff := []string{"phase = working & !lost", "false & phase = working"}
	withoutSize := []string{`--! duration MAX_JUMP 1h "the jump"`, "", " - MAX_JUMP", ""}
	for name, c := range map[string]struct {
		edits     []string
		isLibrary bool
		want      string
	}{
		"a user's rule that is switched off": {switchedOff, false, "impossible after 1"},
		"one of the library":                 {switchedOff, true, "unknown after 0"},
		"a jump without a size":              {withoutSize, false, "unknown after 0"},
	} {
		check := newJumpCheck("timed faults=clock-jump", c.edits, finishes)
		check.Library = c.isLibrary
		plantest.Equal(t, name, check.explain(t), c.want)
	}
}

func TestLargerJumpVariesTheSizeThatItsRuleUses(t *testing.T) {
	bySkew := []string{"var phase", "--! duration MAX_SKEW 1s \"the skew\"\n--! duration DRIFT 1% \"the drift\"\nvar phase", "- MAX_JUMP", "- MAX_SKEW"}
	check := newJumpCheck("timed faults=clock-jump", bySkew, jumps)
	plantest.Equal(t, "the jump", check.explain(t), "harmless after 1")

	// It is the sum of the times: the lease, the jump and the skew.
	skew, _ := check.searched[0].DurationOf("max-skew")
	if want := big.NewRat(3611e9, 1); skew.Value.Cmp(want) != 0 {
		t.Errorf("the larger skew is %s ns", skew.Value.RatString())
	}
}
