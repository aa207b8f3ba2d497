package replay

import (
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/explore"
)

// Observer evaluates observe functions on single states.
type Observer = interpreter.Observer

// NewObserver returns an observer of the named functions, or of all.
func NewObserver(p *plan.Plan, funcs ...string) *Observer {
	return interpreter.NewObserver(p.Model, p.Ranks, funcs...)
}

// Explore returns the graph of all states, or nil if there are more than limit.
func Explore(p *plan.Plan, limit int) *report.StateGraph {
	g, ok := explore.Model(p.SearchedModel(), explore.Options{Symmetry: p.Symmetry, Ranks: p.Ranks, Properties: p.Properties}, limit)
	if !ok {
		return nil
	}
	sg := &report.StateGraph{}
	for _, s := range g.States {
		sg.States = append(sg.States, report.GraphState{State: s.State, Depth: s.Level, Start: s.Start, Violates: s.Violates})
	}
	for _, e := range g.Edges {
		sg.Edges = append(sg.Edges, report.GraphEdge{From: e.From, To: e.To, Step: engine.StepOf(&e.Step)})
	}
	return sg
}
