package plan_test

import (
	"context"
	"fmt"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

// leasePlan plans a check of a lease of 10s, of which the work takes 6s.
func leasePlan(words string) *plan.Plan { return plantest.Plan(plantest.Model("lease"), words) }

func TestTryHasFiveAnswers(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	longPause := plan.Change{Durations: map[string]string{"max-pause": "5s"}}
	for want, answer := range map[plan.Outcome]func(*plan.Plan) plan.Answer{
		plan.Clear:    func(p *plan.Plan) plan.Answer { return p.Try(t.Context(), plan.Change{}, plan.Effort{}) },
		plan.Found:    func(p *plan.Plan) plan.Answer { return p.Try(t.Context(), longPause, plan.Effort{}) },
		plan.CutShort: func(p *plan.Plan) plan.Answer { return p.Try(ended, plan.Change{}, plan.Effort{}) },
		plan.Refused:  func(p *plan.Plan) plan.Answer { return p.Try(t.Context(), plan.Change{Faults: "paws"}, plan.Effort{}) },
		plan.TooLarge: func(p *plan.Plan) plan.Answer {
			return p.Try(t.Context(), plan.Change{}, plan.Effort{Budget: budget.Of(1)})
		},
	} {
		got := answer(leasePlan("timed faults=pause=1"))
		hasPaused := want == plan.Clear || want == plan.Found
		if got.Outcome() != want || got.Bug() != nil || got.Fired("pause") != hasPaused {
			t.Errorf("got the outcome %d (%v), want %d; a pause has occurred: %t", got.Outcome(), got.Err, want, got.Fired("pause"))
		}
	}
}

func TestBudgetReplacesOnlyTheUsersLimitsOnTheSearch(t *testing.T) {
	p := leasePlan("faults=none")
	p.Request.Limits = request.Limits{MaxStates: 7, Workers: 5, Headline: true, RunDir: "run"}
	for want, effort := range map[request.Limits]plan.Effort{
		{MaxStates: 7, Workers: 5, Headline: true}:   {},
		{MaxStates: 900, Workers: 5, First: true}:    {Budget: budget.Of(900), First: true},
		{MaxStates: 900, Workers: 5, Headline: true}: {Budget: budget.Of(900), Headline: true},
	} {
		if got := p.SettingsFor(effort).Limits; got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestOtherFaultsKeepTheSizesAndTheTiming(t *testing.T) {
	for words, want := range map[string]string{"pause=3s": "true map[max-pause:3s]", "faults=pause": "false map[]"} {
		change := plan.WithFaults(&leasePlan(words).Config, "pause=2")
		plantest.Equal(t, words, fmt.Sprint(change.Timed, change.Durations), want)
	}
	if (plan.Change{Untimed: true}).Under(&leasePlan("pause=3s").Config, "pause").Timed {
		t.Error("an untimed change has become timed")
	}
}

// Only the search without stalls drops the counts of rules, and it cannot decide whether the lock gets stuck.
func TestStallsAreForgottenOnlyForInvariants(t *testing.T) {
	for properties, isCoarse := range map[string]bool{"property=no-stale-write": true, "property=no-stale-write property=recoverable": false} {
		p := plantest.Plan(plantest.Library("ttl-fencing"), "faults=pause "+properties)
		answer := p.Try(t.Context(), plan.Change{}, plan.Effort{ForgetStalls: true})
		if answer.Outcome() != plan.Clear || (answer.Rules == nil) != isCoarse {
			t.Errorf("%s: got %v with %d rules", properties, answer.Verdict, len(answer.Rules))
		}
	}
	unfenced := plantest.Plan(plantest.Library("ttl"), "faults=pause property=no-stale-write")
	if answer := unfenced.Try(t.Context(), plan.Change{}, plan.Effort{ForgetStalls: true}); answer.Outcome() != plan.Found {
		t.Errorf("without fencing: got %v", answer.Verdict)
	}
}

func TestHiddenResultHasOnlyItsViolation(t *testing.T) {
	res := plantest.ParseOutcome("VVH", false)
	hidden := plan.Hidden(res, plantest.GrantedTwice, checker.Variation{Flags: "--clients 3"})
	plantest.Equal(t, "the violations", fmt.Sprint(hidden.Violated(), len(hidden.Properties), len(res.Properties)), "[grant-exclusion] 1 3")
}
