package oracle

import (
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/explore"
	"lockcheck/model/murphi/syntax"
)

// Shortest returns all shortest runs that violate the property, assert
// statement or other claim of that name, in the order in which the first is
// the one that Check shows: the oracle for counting them. It reports false if
// there are more than limit; nil means that nothing violates it.
func Shortest(m *syntax.Model, opt Options, name string, limit int) ([]*Trace, bool) {
	s := &search{Machine: interpreter.NewMachine(m, opt.Ranks), opt: opt, found: map[string]int{}, orbits: map[string]bool{}}
	s.open()
	s.orbit = explore.OrbitKey(s.Machine, opt.Symmetry)
	s.start()
	for level := 0; level < len(s.levels); level++ {
		for _, i := range s.levels[level] {
			s.expand(i)
		}
	}
	s.decideLiveness()
	i := slices.IndexFunc(s.claims, func(c *claim) bool { return c.Name == name })
	if i < 0 || len(s.claims[i].seen) == 0 {
		return nil, true
	}
	e := &enumerator{tracer: tracer{search: s}, claim: s.claims[i], limit: limit}
	e.starts()
	if len(e.runs) > limit {
		return nil, false
	}
	slices.SortFunc(e.runs, e.compare)
	var traces []*Trace
	for _, p := range e.runs {
		t := &Trace{}
		for ; p.before != nil; p = p.before {
			t.Steps = append(t.Steps, p.step)
		}
		slices.Reverse(t.Steps)
		t.Start = p.step
		traces = append(traces, t)
	}
	return traces, true
}

// enumerator tries every run of the length of a claim's violation.
type enumerator struct {
	tracer
	claim *claim
	limit int
	runs  []*path
}

// starts tries every start state.
func (e *enumerator) starts() {
	undefined := e.Undefined()
	for _, rule := range e.Model.Starts {
		for _, args := range e.Instances(rule, undefined) {
			values, _ := e.Resolve(rule, args, undefined)
			first := &path{step: interpreter.Step{Rule: rule.Index, Args: args}}
			next, early := e.Fire(rule, values, e.Look(undefined))
			if early != nil {
				if slices.ContainsFunc(e.claim.seen, func(at sighting) bool {
					return at.from < 0 && interpreter.CompareSteps(*at.step, first.step) == 0
				}) {
					e.runs = append(e.runs, first)
				}
				continue
			}
			e.Reduce(next)
			e.from(e.found[interpreter.Key(next)], first, actor{nobody: true}, 0)
		}
	}
}

// from tries every way on from a state.
func (e *enumerator) from(i int, p *path, last actor, level int) {
	if len(e.runs) > e.limit {
		return
	}
	st := e.states[i]
	inState := false
	for _, at := range e.claim.seen {
		switch {
		case at.from != i || level > e.claim.level:
		case at.step == nil:
			inState = inState || level == e.claim.level
		case level+1 == e.claim.level:
			e.runs = append(e.runs, e.then(p, last, *at.step))
		}
	}
	if inState {
		e.runs = append(e.runs, p)
	}
	if level == e.claim.level {
		return
	}
	for _, a := range st.steps {
		if e.states[a.to].level != level+1 {
			continue // there is a shorter way to that state
		}
		e.from(a.to, e.then(p, last, a.Step), e.actor(a.Step), level+1)
	}
}
