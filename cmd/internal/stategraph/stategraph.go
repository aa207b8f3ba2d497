// Package stategraph builds drawable graphs of all reachable states: state by
// state for a tiny model, level by level, or folded into classes of similar states.
package stategraph

import (
	"fmt"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model/murphi"
)

// The limits beyond which a graph is unreadable or slow to build.
const (
	maxStates  = 250
	maxArrows  = 600 // between those states; dot's time grows much faster than their number
	maxFolded  = 300_000
	maxClasses = 100
	maxDots    = 220 // in a level
)

// Whole returns the graph of all states of the check r, or nil if it is too large to lay out.
func Whole(p *plan.Plan, r *report.Report) *report.StateGraph {
	if limit := r.Result.Limit; p.Request.MaxStates > 0 && limit != nil && limit.Kind == checker.LimitStates {
		return nil
	}
	if r.Result.Zones == 0 && r.Result.States > maxStates { // a timed result counts other states
		return nil
	}
	g := replay.Explore(p, maxStates)
	if g == nil {
		return nil
	}
	arrows := map[[2]int]bool{}
	for _, e := range g.Edges {
		arrows[[2]int{e.From, e.To}] = true
	}
	if len(arrows) > maxArrows {
		return nil
	}
	return g
}

// shrink suggests flags that make the graph smaller.
func shrink(p *plan.Plan) string {
	ways := []string{"--what states draws a search of any size"}
	if len(p.Settings.Faults) > 0 {
		ways = append(ways, "--faults none, or few kinds: --faults "+p.Settings.Faults[0].Kind)
	}
	for _, param := range murphi.Params(p.Model) {
		lowest := max(param.Lo, 1)
		if param.Flag == p.Target.FlagOf("clients") { // a race takes two
			lowest = max(lowest, 2)
		} else if p.Target.Entry != nil && param.Flag != p.Target.FlagOf("nodes") && p.Request.Params[param.Flag] == "" {
			continue // the library's other defaults are small
		}
		if n, err := strconv.ParseInt(p.Settings.Params[param.Flag], 10, 64); err == nil && n > lowest {
			ways = append(ways, fmt.Sprintf("--%s %d", param.Flag, lowest))
		}
	}
	if !p.Symmetry {
		ways = append(ways, "--symmetry on")
	}
	if !p.Ranks {
		ways = append(ways, "--ranks on")
	}
	return "smaller: " + strings.Join(ways, "; ")
}
