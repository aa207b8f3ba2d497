package pitfall

import (
	"slices"
	"strings"

	"lockcheck/checker/naive"
	"lockcheck/model/murphi/syntax"
)

// The graph shows what a model does. The interpreter answers what it would do after a step
// that the model does not allow there.

// maxProbed bounds the states in which the interpreter looks for a fact about a rule. It is
// slow, and the first states of a search already have every phase of a hold.
const maxProbed = 2000

func (g *graph) values(state int32) (values naive.Values) {
	for _, v := range g.program.Decode(g.states.State(int(state))) {
		values = append(values, v.N)
	}
	return values
}

// enter moves the probe to a state.
func (g *graph) enter(state int32) { g.probe.Enter(g.values(state), nil) }

// cellVariables returns the variable that each value of a state is part of.
func (g *graph) cellVariables() []*syntax.VarDecl {
	if vars := g.program.Tree.Vars; g.cells == nil && g.starts > 0 {
		for _, value := range g.program.Decode(g.states.State(0)) {
			name := value.Path[:strings.IndexAny(value.Path+".", "[.")]
			g.cells = append(g.cells, vars[slices.IndexFunc(vars, func(v *syntax.VarDecl) bool { return v.Name == name })])
		}
	}
	return g.cells
}

// forced returns a rule that can always fire: it is switched on, and has no guard or budget.
func forced(rule *syntax.Rule) *syntax.Rule {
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
	return &r
}

// forcedFrom returns the states that some rules lead to when they hit the party of a step.
// If the step is nil, they may hit any party.
func (g *graph) forcedFrom(state naive.Values, rules []*syntax.Rule, of *step) (next []naive.Values) {
	g.probe.Enter(state, nil)
	for _, r := range rules {
		for a := range g.probe.Attempts([]*syntax.Rule{r}) {
			if a.Next != nil && (of == nil || sameParty(&step{rule: r, args: a.Args}, of)) {
				next = append(next, a.Next)
			}
		}
	}
	return next
}

// attempt tries a step in a state.
func (g *graph) attempt(state naive.Values, s *step) naive.Attempt {
	g.probe.Enter(state, nil)
	for a := range g.probe.Attempts([]*syntax.Rule{s.rule}) {
		if slices.Equal(a.Args, s.args) {
			return a
		}
	}
	return naive.Attempt{Enabled: true} // it chose a token that is gone
}
