// Package stategraph builds drawable graphs of all reachable states: state by
// state for a tiny model, level by level, or folded into classes of similar states.
package stategraph

import (
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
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
func Whole(p *verify.Plan, r *report.Report) *report.StateGraph {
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
func shrink(p *verify.Plan) string {
	ways := []string{"--what states draws a search of any size"}
	if len(p.Settings.Faults) > 0 {
		ways = append(ways, "--faults none, or few kinds: --faults "+p.Settings.Faults[0].Kind)
	}
	for _, param := range murphi.Params(p.Model) {
		if lowest := strconv.FormatInt(max(param.Lo, 1), 10); param.Values == nil && p.Settings.Params[param.Flag] != lowest {
			ways = append(ways, "--"+param.Flag+" "+lowest)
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
