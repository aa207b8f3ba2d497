package oracle

import (
	"slices"

	"lockcheck/model/interpreter/ticks"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// tickRows numbers the properties and covers of a [TickResult], and evaluates them once in each state.
type tickRows struct {
	*ticks.Graph
	wanted                 []*syntax.Rule // the first properties
	covers                 []*syntax.Rule // the first covers; then the statements
	asserts, runTime, spec int            // rows of the other properties
	evaluated              map[*ticks.Node]nodeRows
}

// nodeRows are the properties that a state violates, and the top-level covers that it reaches.
type nodeRows struct{ violated, reached []int }

func newTickRows(m *syntax.Model, ranks bool, properties []string) *tickRows {
	g := &tickRows{Graph: ticks.NewGraph(m, ranks), evaluated: map[*ticks.Node]nodeRows{}}
	for _, p := range m.Properties {
		switch {
		case p.Prop == syntax.Cover:
			g.covers = append(g.covers, p)
		case p.Prop == syntax.Invariant && (properties == nil || slices.Contains(properties, p.Title)):
			g.wanted = append(g.wanted, p)
		}
	}
	g.asserts = len(g.wanted)
	g.runTime = g.asserts + len(m.Asserts)
	g.spec = g.runTime + 1
	return g
}

// blank returns a result in which nothing is decided; its last property says
// that the model itself is wrong.
func (g *tickRows) blank() *TickResult {
	r := &TickResult{}
	for _, p := range g.wanted {
		r.Properties = append(r.Properties, Property{Name: p.Title, Kind: "invariant"})
	}
	for _, a := range g.Model.Asserts {
		r.Properties = append(r.Properties, Property{Name: statementName("assert", a), Kind: "assert"})
	}
	r.Properties = append(r.Properties, Property{Name: "no-run-time-error", Kind: "run-time"}, Property{})
	for _, p := range g.covers {
		r.Covers = append(r.Covers, Cover{Name: p.Title})
	}
	for _, c := range g.Model.CoverStmts {
		r.Covers = append(r.Covers, Cover{Name: statementName("cover", c)})
	}
	return r
}

// row returns the property that a failure violates.
func (g *tickRows) row(f *murphi.Failure) int {
	switch f.Kind {
	case murphi.AssertFailed:
		return g.asserts + f.Assert
	case murphi.MintBelowLive, murphi.AssumeFailedAtStart:
		return g.spec
	}
	return g.runTime
}

// statements returns the rows of cover statements.
func (g *tickRows) statements(covered []int) []int {
	var rows []int
	for _, i := range covered {
		rows = append(rows, len(g.covers)+i)
	}
	return rows
}

// evaluate evaluates every invariant and top-level cover in a state. An
// instance that fails counts as true, or as not reached for a cover.
func (g *tickRows) evaluate(n *ticks.Node) nodeRows {
	rows, isKnown := g.evaluated[n]
	if isKnown {
		return rows
	}
	for _, f := range n.Failures {
		rows.violated = append(rows.violated, g.row(f))
	}
	some := func(p *syntax.Rule, truth bool) (found bool) {
		for _, args := range g.Instances(p, n.State) {
			holds, early := g.Property(p, args, n.State, g.Look(n.State))
			if early != nil && early.Failure != nil {
				rows.violated = append(rows.violated, g.row(early.Failure))
			}
			found = found || early == nil && holds == truth
		}
		return found
	}
	for row, p := range g.wanted {
		if some(p, false) {
			rows.violated = append(rows.violated, row)
		}
	}
	for row, p := range g.covers {
		if some(p, true) {
			rows.reached = append(rows.reached, row)
		}
	}
	g.evaluated[n] = rows
	return rows
}
