package plan

import (
	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/request"
	"lockcheck/checker/timed"
	"lockcheck/model"
)

// Graph returns a state graph for timed checks that differ only in durations. It hands over that of
// the plan's last search, if there is one, because the margin needs most of those states again.
func (r *Plan) Graph(progress func(checker.Progress)) (*timed.Graph, error) {
	if r.Target.HasPlainTokens() { // its checks would call durations safe
		return nil, r.Target.tokenError
	}
	req := &r.Request
	options := r.search(within(request.Limits{MaxStates: req.MaxStates, MaxDepth: req.MaxDepth, Memory: req.Memory, Workers: req.Workers})).options()
	options.Progress = progress
	options.Strict = false

	graph, err := r.takeGraph(options)
	if err != nil {
		return nil, err
	}
	return graph, r.crossCheck(0) // sweeps take their verdicts from the graph, without calling search
}

// takeGraph returns the graph of the plan's last search, or else a new one.
func (p *Plan) takeGraph(opt engine.Options) (*timed.Graph, error) {
	if p.graph == nil {
		return p.newGraph(opt)
	}
	graph := p.graph
	p.graph = nil
	graph.Reconfigure(opt)
	return graph, nil
}

// newGraph returns the state graph that timed checks share if they differ only
// in durations.
func (p *Plan) newGraph(opt engine.Options) (*timed.Graph, error) {
	if err := p.Compile(); err != nil {
		return nil, err
	}
	sys, ok := p.System.(model.Timed)
	if !ok {
		return nil, &checker.InternalError{Model: p.Target.Name, Reason: "the system has no clocks"}
	}
	return timed.NewGraph(sys, opt), nil
}
