package stategraph

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// byBeliefs labels a state by who holds the lock and who believes so.
func byBeliefs(p *plan.Plan, program *vm.Program) (labeller, error) {
	var client *syntax.Type
	known := map[string]bool{}
	for _, f := range p.Model.Funcs {
		if f.Observe && (f.Name == "believes" || f.Name == "holds") && len(f.Params) > 0 {
			client, known[f.Name] = f.Params[0].Type, true
		}
	}
	if len(known) < 2 {
		return nil, fmt.Errorf("%s does not say who believes and who holds (observe functions believes and holds); --what depth draws any model", p.Target.Name)
	}
	observer, symmetric := replay.NewObserver(p, "believes", "holds"), slices.Contains(program.PermTypes(), client)
	return func(s *engine.Space, i int) label {
		for j, v := range program.Decode(s.State(i)) {
			observer.Set(j, v.N, v.Defined)
		}
		return beliefsOf(observer.Observe(), symmetric)
	}, nil
}

func clientCount(n int) string {
	if n == 1 {
		return "1 client"
	}
	return fmt.Sprint(n, " clients")
}

// beliefsOf names the holders and believers, or counts them if clients are
// symmetric.
func beliefsOf(all []model.Observation, symmetric bool) label {
	believes, holds := map[string]bool{}, map[string]bool{}
	var clients []string
	for _, o := range all {
		switch o.Func {
		case "believes":
			clients = append(clients, o.Arg)
			believes[o.Arg] = o.Value == "true"
		case "holds":
			holds[o.Arg] = o.Value == "true"
		}
	}
	var holding, owning, stale []string
	for _, c := range clients {
		switch {
		case believes[c] && holds[c]:
			holding = append(holding, c)
		case holds[c]:
			owning = append(owning, c)
		case believes[c]:
			stale = append(stale, c)
		}
	}
	say := func(names []string, one, many string) string {
		words := one
		if len(names) > 1 {
			words = many
		}
		if symmetric {
			return clientCount(len(names)) + " " + words
		}
		return strings.Join(names, ", ") + " " + words
	}
	var a label
	if len(holding) > 0 {
		a.lines = append(a.lines, say(holding, "holds the lock", "hold the lock"))
	}
	if len(owning) > 0 {
		a.lines = append(a.lines, say(owning, "owns the lock but is not using it", "own the lock but are not using it"))
	}
	if len(stale) > 0 {
		a.alarming = append(a.alarming, say(stale, "wrongly believes it holds the lock", "wrongly believe they hold the lock"))
	}
	if a.lines == nil && a.alarming == nil {
		a.lines = []string{"nobody holds the lock"}
	}
	return a
}
