package verdict_test

import (
	"errors"
	"fmt"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/gosystem"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/gomodel"
)

type counters struct{ X, Y uint16 }

// grid has as many states as side squared. Data is lost in the state loss, which may lie outside it.
func grid(side uint16, loss counters) *gomodel.Model[counters] {
	m := gomodel.New("grid", counters{})
	m.Step("A", "A goes right", func(s counters) bool { return s.X+1 < side }, func(s *counters) { s.X++ })
	m.Step("B", "B goes up", func(s counters) bool { return s.Y+1 < side }, func(s *counters) { s.Y++ })
	m.Invariant(plantest.LostData, func(s counters) bool { return s != loss })
	return m
}

func checkGo(t *testing.T, m *gomodel.Model[counters], req request.Request) (*report.Report, error) {
	p := plan.GoPlan{Model: plantest.Must(gosystem.Load(m)), Request: req}
	final, err := verdict.CheckGoModel(t.Context(), p, plantest.Must(p.System(req.Faults)))
	return final.Report(), err
}

func TestLesserHarmInAGoModelHidesNoLostData(t *testing.T) {
	const side = 400 // beyond the budget that follows a violation
	for name, c := range map[string]struct {
		limits request.Limits
		want   string
	}{
		"a check":           {request.Limits{}, "[no-stale-write grant-exclusion]"},
		"a cell of a table": {request.Limits{Headline: true}, "[grant-exclusion]"},
		"the first only":    {request.Limits{First: true}, "[grant-exclusion]"},
	} {
		m := grid(side, counters{side - 1, side - 1})
		m.Invariant(plantest.GrantedTwice, func(s counters) bool { return s.X == 0 })
		r := plantest.Must(checkGo(t, m, request.Request{Limits: c.limits}))
		plantest.Equal(t, name, r.Result.Violated(), c.want)
	}
}

func TestWhatAGoModelHasNotTested(t *testing.T) {
	never := func(counters) bool { return false }
	with := func(add func(*gomodel.Model[counters])) *gomodel.Model[counters] {
		m := grid(3, counters{9, 9})
		add(m)
		return m
	}
	idleFault := func(m *gomodel.Model[counters]) { m.Fault("crash", "A", "A crashes", never, func(*counters) {}) }
	goal := func(m *gomodel.Model[counters]) { m.Recoverable("ends", func(s counters) bool { return s.X == 2 }) }
	besideHarm := func(m *gomodel.Model[counters]) {
		idleFault(m)
		m.Invariant(plantest.GrantedTwice, func(s counters) bool { return s.X == 0 })
	}
	cell := request.Limits{Headline: true}
	for name, c := range map[string]struct {
		model   *gomodel.Model[counters]
		request request.Request
		want    string // the verdict, the idle faults and the number of notes
	}{
		"nothing":                  {grid(3, counters{9, 9}), request.Request{}, "safe [] 0"},
		"a named fault":            {with(idleFault), request.Request{Faults: "crash"}, "incomplete [crash] 0"},
		"beside a lesser harm":     {with(besideHarm), request.Request{}, "unsafe [crash] 0"},
		"nothing holds":            {with(besideHarm), request.Request{Properties: []string{plantest.GrantedTwice}}, "unsafe [] 0"},
		"a goal without fairness":  {with(goal), request.Request{}, "safe [] 1"},
		"the same in a table":      {with(goal), request.Request{Limits: cell}, "safe [] 0"},
		"a search that ends early": {with(idleFault), request.Request{Limits: request.Limits{MaxStates: 2}}, "incomplete [] 0"},
	} {
		r := plantest.Must(checkGo(t, c.model, c.request))
		plantest.Equal(t, name, fmt.Sprint(r.Result.Verdict, " ", r.IdleFaults, " ", len(r.Notes)), c.want)
	}
}

func TestPanicOfAGoModelIsAnError(t *testing.T) {
	m := grid(3, counters{9, 9})
	m.Step("A", "A panics", func(s counters) bool { return s.X == 1 }, func(*counters) { panic("planted") })
	if _, err := checkGo(t, m, request.Request{}); !errors.Is(err, gosystem.ErrPanic) {
		t.Errorf("got %v", err)
	}
}
