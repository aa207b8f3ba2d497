package plan_test

import (
	"errors"
	"fmt"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/gosystem"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/gomodel"
)

type count struct{ N uint8 }

// climber counts to 10. One fault skips to 50, which is too high, and the other panics.
func climber(req request.Request) plan.GoPlan {
	m := gomodel.New("climber", count{})
	m.Step("A", "A climbs", func(s count) bool { return s.N < 10 }, func(s *count) { s.N++ })
	m.Fault("skip", "A", "A skips", func(s count) bool { return s.N == 0 }, func(s *count) { s.N = 50 })
	m.Fault("panic", "A", "A panics", func(s count) bool { return s.N == 1 }, func(*count) { panic("planted") })
	m.Invariant("low", func(s count) bool { return s.N < 50 })
	m.Invariant("small", func(s count) bool { return s.N < 100 })
	m.Reachable("high", func(s count) bool { return s.N == 50 })
	return plan.GoPlan{Model: plantest.Must(gosystem.Load(m)), Request: req}
}

func TestGoModelRefusesWhatItLacks(t *testing.T) {
	for flag, req := range map[string]request.Request{
		"fair": {Fair: true}, "faults": {Faults: "crash"}, "property": {Properties: []string{"other"}},
	} {
		_, err := climber(req).System(req.Faults)
		if refused, ok := errors.AsType[*request.RequestError](err); !ok || refused.Flag != flag {
			t.Errorf("%s: got %v", flag, err)
		}
	}
}

func TestOwnSearchOfAGoModel(t *testing.T) {
	for name, c := range map[string]struct {
		request request.Request
		want    checker.Verdict
	}{
		"a state is not reached":   {request.Request{}, checker.Incomplete},
		"a cell need not reach it": {request.Request{Limits: request.Limits{Headline: true}}, checker.Safe},
		"unless it is strict":      {request.Request{Limits: request.Limits{Headline: true, Strict: true}}, checker.Incomplete},
		"the end is a deadlock":    {request.Request{Deadlock: new(checker.DeadlockStuck)}, checker.Unsafe},
	} {
		p := climber(c.request)
		r := plantest.Must(p.Run(t.Context(), plantest.Must(p.System("none"))))
		plantest.Equal(t, name, r.Result.Verdict, c.want.String())
	}
}

func TestOnlyAFairCheckOfAGoModelFindsALoop(t *testing.T) {
	m := gomodel.New("retrier", count{})
	m.Step("A", "A retries", func(s count) bool { return s.N < 2 }, func(s *count) { s.N = 1 - s.N })
	m.Step("A", "A gets through", func(s count) bool { return s.N == 1 }, func(s *count) { s.N = 2 })
	m.Recoverable("ends", func(s count) bool { return s.N == 2 })
	for fair, want := range map[bool]checker.Verdict{false: checker.Safe, true: checker.Unsafe} {
		p := plan.GoPlan{Model: plantest.Must(gosystem.Load(m)), Request: request.Request{Fair: fair}}
		r := plantest.Must(p.Run(t.Context(), plantest.Must(p.System(""))))
		plantest.Equal(t, fmt.Sprint("fair: ", fair), r.Result.Verdict, want.String())
	}
}

// A panic leaves its search undecided, which counts as too large.
func TestChangedCheckOfAGoModel(t *testing.T) {
	p := climber(request.Request{Faults: "none", Properties: []string{"low"}})
	for name, c := range map[string]struct {
		change plan.Change
		states int64
		want   plan.Outcome
	}{
		"no change":        {plan.Change{}, 100, plan.Clear},
		"a small budget":   {plan.Change{}, 3, plan.TooLarge},
		"a harmful fault":  {plan.Change{Faults: "skip"}, 100, plan.Found},
		"another property": {plan.Change{Faults: "skip", Properties: []string{"small"}}, 100, plan.Clear},
		"an unknown fault": {plan.Change{Faults: "crash"}, 100, plan.Refused},
		"a panic":          {plan.Change{Faults: "panic"}, 100, plan.TooLarge},
	} {
		got := p.Try(t.Context(), c.change, plan.Effort{Budget: budget.Of(c.states), NoTraces: true, Until: []string{"low"}})
		if got.Outcome() != c.want {
			t.Errorf("%s: got the outcome %d (%v), want %d", name, got.Outcome(), got.Err, c.want)
		}
	}
}
