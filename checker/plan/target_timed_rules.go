package plan

import (
	"slices"

	"lockcheck/checker/plan/caveat"
	"lockcheck/model/murphi/syntax"
)

// WithTimedRules returns a copy of a loaded target whose `--! timing` constant is always true.
// Its clients may still leave, or their next job would hide a stuck lock.
func (t *Target) WithTimedRules() *Target {
	t.timedRules.Do(func() {
		edited := t.forEdit("timed rules")
		edited.hasTimedRules = true
		SetTimingConstant(edited.Peek())
		keepLeaving(edited.Peek())
		t.timedRules.target = edited
	})
	return t.timedRules.target
}

// SetTimingConstant makes the `--! timing` constant of an unchecked model true.
func SetTimingConstant(m *syntax.Model) {
	for _, item := range m.Items {
		if decl, isConst := item.(*syntax.ConstDecl); isConst && decl.Timing {
			decl.Value = &syntax.Ident{Span: decl.Value.Place(), Name: "true"}
		}
	}
}

// keepLeaving makes `!TIMED` true in the condition of each rule of an unchecked model that calls note_leave.
// The starters have it there only to spare a timed search some states.
func keepLeaving(m *syntax.Model) {
	isTiming := func(name string) bool {
		return slices.ContainsFunc(m.Items, func(item syntax.Item) bool {
			decl, isConst := item.(*syntax.ConstDecl)
			return isConst && decl.Timing && decl.Name == name
		})
	}
	dropTiming := func(e syntax.Expr) bool {
		if not, isUnary := e.(*syntax.Unary); isUnary {
			if name, isName := not.X.(*syntax.Ident); isName && isTiming(name.Name) {
				name.Name = "false"
			}
		}
		return true
	}

	syntax.InspectRules(m.Items, nil, func(rule *syntax.Rule, _ []*syntax.Quantifier) {
		if rule.Guard != nil && callsLeave(rule) {
			syntax.InspectExpr(rule.Guard, dropTiming)
		}
	})
}

func callsLeave(rule *syntax.Rule) (calls bool) {
	syntax.Inspect(rule.Body, func(n syntax.Node) {
		call, isCall := n.(*syntax.CallStmt)
		calls = calls || isCall && call.Name == "note_leave"
	})
	return calls
}

// LacksTimedRules reports whether the plan's model has a `--! timing` constant that is false.
func (p *Plan) LacksTimedRules() bool {
	return !p.Request.Timed && !p.Target.hasTimedRules && caveat.AsksIfTimed(p.Model)
}
