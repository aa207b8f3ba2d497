package pitfall

import (
	"slices"
	"strings"

	"lockcheck/checker/naive"
	"lockcheck/model/murphi/syntax"
)

// The graph shows what a model does. The interpreter answers what it would do after a step
// that the model does not allow there. It is slow, so the tests first rule out what they can.

func (g *graph) values(state int32) (values naive.Values) {
	for _, v := range g.program.Decode(g.states.State(int(state))) {
		values = append(values, v.N)
	}
	return values
}

// cellVariables returns the variable that each value of a state is part of.
func (g *graph) cellVariables() (cells []*syntax.VarDecl) {
	for _, value := range g.program.Decode(g.states.State(0)) {
		name := value.Path[:strings.IndexAny(value.Path+".", "[.")]
		cells = append(cells, g.model.Vars[slices.IndexFunc(g.model.Vars, func(v *syntax.VarDecl) bool { return v.Name == name })])
	}
	return cells
}

// holds evaluates a condition in the scope of a site's step.
func (g *graph) holds(e syntax.Expr, at site) bool { return g.holdsIn(g.values(at.state), e, at.step) }

func (g *graph) holdsIn(state naive.Values, e syntax.Expr, s *step) bool {
	g.probe().Enter(state, nil)
	holds, _ := g.probe().Evaluate(e, s.rule, s.args, false)
	return holds
}

// force returns the states that a rule leads to if it ignores its guard, its budget and --faults.
// It hits the party of a step, or any party if that is nil.
func (g *graph) force(state naive.Values, rule *syntax.Rule, of *step) (next []naive.Values) {
	r := *rule
	r.Guard, r.TopConjuncts, r.Off = nil, nil, false
	r.Body = slices.DeleteFunc(slices.Clone(r.Body), func(s syntax.Stmt) bool {
		spend, ok := s.(*syntax.Assign)
		if !ok {
			return false
		}
		_, root := syntax.RootOf(spend.Dst)
		v, ok := root.(*syntax.VarDecl)
		return ok && v.Budget != ""
	})
	g.probe().Enter(state, nil)
	for a := range g.probe().Attempts([]*syntax.Rule{&r}) {
		if a.Next != nil && (of == nil || sameParty(&step{rule: rule, args: a.Args}, of)) {
			next = append(next, a.Next)
		}
	}
	return next
}

// attempt tries a step in a state.
func (g *graph) attempt(state naive.Values, s *step) naive.Attempt {
	g.probe().Enter(state, nil)
	for a := range g.probe().Attempts([]*syntax.Rule{s.rule}) {
		if slices.Equal(a.Args, s.args) {
			return a
		}
	}
	return naive.Attempt{Enabled: true} // it chose a token that is gone
}
