package timed

import (
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/zone"
	"lockcheck/model/murphi"
)

// A timelock is a reachable point after which time cannot advance without a
// fault. It hides everything that would happen later, so it must not end in SAFE.
//
// Only a due rule blocks time. It can always fire, which resets its clock, so a
// rule with a positive upper bound is due at most once per instant. That leaves
// urgent rules, whose upper bound is 0: time diverges exactly if every reachable
// point leads, without waiting, to a node in which none is enabled.

// timelock returns the error for a timelock in a complete search, or nil. If a
// limit prevents the decision, it sets the result's limit.
func (s *search) timelock() (*checker.SpecError, error) {
	if !s.complete || s.result.Limit != nil {
		return nil, nil
	}
	suspect := s.suspects()
	if !slices.Contains(suspect, true) {
		return nil, nil
	}
	// A suspect may still be left by a rule whose lower bound has already
	// passed. The first search has forgotten how small clocks can be.
	var found *checker.SpecError
	again := s.g.newSearch(s.ctx, s.bounds)
	again.keepLeast = true
	err := again.run(func(*search) bool {
		for _, v := range again.level {
			if suspect[v.node] && !s.escapes(v, suspect) {
				found = s.timelockError(v.node)
				return true
			}
		}
		return false
	})
	s.result.Limit = again.result.Limit
	return found, err
}

// urgent returns a step of node n that must be taken before time advances, or nil.
func (s *search) urgent(n int32) *edge {
	x := &s.g.nodes[n]
	for i := range x.edges {
		if e := &x.edges[i]; e.to >= 0 && e.at >= 0 && s.upper[e.clock] == 0 {
			return e
		}
	}
	return nil
}

// immediate reports whether a step has no lower bound.
func (s *search) immediate(e *edge) bool { return e.clock < 0 || s.lower[e.clock] == 0 }

// suspects marks the visited nodes from which immediate steps other than faults
// lead only to urgent nodes.
func (s *search) suspects() []bool {
	suspect := make([]bool, len(s.visited))
	sources := make([][]int32, len(s.visited))
	var cleared []int32
	for n := range int32(len(s.visited)) {
		if suspect[n] = s.visited[n].size > 0 && s.urgent(n) != nil; !suspect[n] {
			cleared = append(cleared, n)
			continue
		}
		for i := range s.g.nodes[n].edges {
			if e := &s.g.nodes[n].edges[i]; e.to >= 0 && !e.fault && s.immediate(e) {
				sources[e.to] = append(sources[e.to], n)
			}
		}
	}
	for i := 0; i < len(cleared); i++ {
		for _, n := range sources[cleared[i]] {
			if suspect[n] {
				suspect[n] = false
				cleared = append(cleared, n)
			}
		}
	}
	return suspect
}

// escapes reports whether every point of a zone can leave the suspects without
// waiting. The point with the least clock values has the fewest steps, so it decides.
func (s *search) escapes(v visit, suspect []bool) bool {
	type point struct {
		node  int32
		ready string // by running clock: 1 if it has reached its lower bound
	}
	x := &s.g.nodes[v.node]
	s.from(x)
	ready := make([]byte, len(x.running))
	for i, r := range x.running {
		if low := s.lower[r.clock]; low > 0 && v.zone.At(0, s.slots[i]) <= zone.LE(-low) {
			ready[i] = 1
		}
	}
	queue := []point{{v.node, string(ready)}}
	seen := map[point]bool{queue[0]: true}
	for ; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if !suspect[p.node] {
			return true
		}
		for _, e := range s.g.nodes[p.node].edges {
			possible := s.immediate(&e) || e.at >= 0 && p.ready[e.at] == 1
			if e.to < 0 || e.fault || !possible {
				continue
			}
			ready := make([]byte, len(e.keep))
			for i, k := range e.keep {
				if k >= 0 {
					ready[i] = p.ready[k]
				}
			}
			if next := (point{e.to, string(ready)}); !seen[next] {
				seen[next] = true
				queue = append(queue, next)
			}
		}
	}
	return false
}

// timelockError names a rule on the cycle of urgent steps that suspect n leads to.
func (s *search) timelockError(n int32) *checker.SpecError {
	for seen := map[int32]bool{}; !seen[n]; n = s.urgent(n).to {
		seen[n] = true
	}
	r := s.g.opt.Tree.Rules[s.g.clocks[s.urgent(n).clock].Rule]
	return &checker.SpecError{Failure: murphi.Failure{
		At:     r.Span,
		Detail: fmt.Sprintf("rule %q stops time: it repeats forever with a delay of 0; give it a positive upper bound", r.Title),
	}}
}
