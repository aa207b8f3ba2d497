package pitfall

import (
	"slices"
	"strings"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// The graph shows what a model does. The interpreter answers what it would do after a step
// that the model does not allow there. It is slow, so the tests first rule out what they can.

// values unpacks a state of the sample for the interpreter, into a new slice.
func (g *graph) values(state int32) (values interpreter.Values) {
	for _, v := range g.program.Decode(g.states.State(int(state))) {
		values = append(values, v.N)
	}
	return values
}

// cellVariables returns the variable that each value of a state is part of: sent for sent[A].token.
func (g *graph) cellVariables() (cells []*syntax.VarDecl) {
	for _, value := range g.program.Decode(g.states.State(0)) {
		name := value.Path
		if end := strings.IndexAny(name, "[."); end >= 0 {
			name = name[:end]
		}
		i := slices.IndexFunc(g.model.Vars, func(v *syntax.VarDecl) bool { return v.Name == name })
		cells = append(cells, g.model.Vars[i])
	}
	return cells
}

// holds evaluates a condition in the scope of a site's step.
func (g *graph) holds(e syntax.Expr, at site) bool { return g.holdsIn(g.values(at.state), e, at.step) }

// holdsIn evaluates a condition in any state, with the arguments of the step s.
func (g *graph) holdsIn(state interpreter.Values, e syntax.Expr, s *step) bool {
	g.probe().Enter(state, nil)
	holds, _ := g.probe().Evaluate(e, s.rule, s.args, false)
	return holds
}

// force returns the states that a rule leads to if it ignores its guard, its budget and --faults.
// It fires the rule for the party of the step target, or for every party if that is nil.
func (g *graph) force(state interpreter.Values, rule *syntax.Rule, target *step) (next []interpreter.Values) {
	forced := *rule
	forced.Guard = nil
	forced.TopConjuncts = nil
	forced.Off = false
	forced.Body = slices.DeleteFunc(slices.Clone(rule.Body), assignsBudget)

	g.probe().Enter(state, nil)
	for a := range g.probe().Attempts([]*syntax.Rule{&forced}) {
		if a.Next == nil {
			continue
		}
		if target == nil || sameParty(&step{rule: rule, args: a.Args}, target) {
			next = append(next, a.Next)
		}
	}
	return next
}

// assignsBudget reports whether a statement updates the counter of a limited fault, such as pause=1.
func assignsBudget(s syntax.Stmt) bool {
	assignment, ok := s.(*syntax.Assign)
	if !ok {
		return false
	}
	_, root := syntax.RootOf(assignment.Dst)
	v, ok := root.(*syntax.VarDecl)
	return ok && v.Budget != ""
}

// attempt tries a step in a state.
func (g *graph) attempt(state interpreter.Values, s *step) interpreter.Attempt {
	g.probe().Enter(state, nil)
	for a := range g.probe().Attempts([]*syntax.Rule{s.rule}) {
		if slices.Equal(a.Args, s.args) {
			return a
		}
	}
	return interpreter.Attempt{Enabled: true} // it chose a token that is gone
}
