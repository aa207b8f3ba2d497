package scene

import (
	"slices"

	"lockcheck/checker"
)

// Cause is the dependency graph that leads to the last step of a trace, in
// transitive reduction. Steps count from 1.
type Cause struct {
	Flows []Link // between the steps on a path from a turning point to the end

	steps  []bool   // by step: whether it is on such a path
	points []int    // the turning points that the last step depends on
	links  [][2]int // between the points
}

// Link says that one step depends on an earlier one.
type Link struct{ From, To int }

// CauseOf analyses a trace. The last step depends on the steps that enabled it
// and on those that made it harmful.
func CauseOf(t *checker.Trace) *Cause {
	n := len(t.Steps)
	c := &Cause{steps: make([]bool, n+1)}
	upstream := checker.Upstream(t)
	into := make([][]int, n+1) // by step: those that it depends on
	for _, f := range t.Flows {
		into[f.To] = append(into[f.To], f.From)
	}
	for _, step := range t.Decisive {
		if !slices.Contains(into[n], step) {
			into[n] = append(into[n], step)
		}
	}
	for fault := 1; fault < n && len(t.Times) == n; fault++ {
		// A fault may enable nothing, and only let time pass until a later step is due.
		for due := fault + 1; due <= n && t.Steps[fault-1].Fault != "" && !upstream[fault]; due++ {
			if upstream[due] && t.Times[due-1].Cmp(t.Times[fault-1]) > 0 {
				into[due], upstream[fault] = append(into[due], fault), true
			}
		}
	}
	for _, i := range turningPoints(t) {
		if upstream[i+1] {
			c.points = append(c.points, i+1)
		}
	}
	leads := reach(into)
	isPoint := func(step int) bool { return slices.Contains(c.points, step) }
	for step := 1; step <= n; step++ {
		c.steps[step] = upstream[step] && (isPoint(step) || slices.ContainsFunc(c.points, func(p int) bool { return leads[step][p] }))
	}
	for to := 1; to <= n; to++ {
		if isPoint(to) {
			for _, from := range direct(leads, to, c.points) {
				c.links = append(c.links, [2]int{from, to})
			}
		}
		if c.steps[to] {
			for _, from := range direct(leads, to, into[to]) {
				if c.steps[from] {
					c.Flows = append(c.Flows, Link{from, to})
				}
			}
		}
	}
	return c
}

// reach returns, for each step, the set of steps that it depends on transitively.
func reach(into [][]int) [][]bool {
	all := make([][]bool, len(into))
	for step := range into {
		all[step] = make([]bool, len(into))
		for _, from := range into[step] {
			unite(all[step], all[from])
			all[step][from] = true
		}
	}
	return all
}

func unite(set, more []bool) {
	for i, on := range more {
		set[i] = set[i] || on
	}
}

// direct returns the steps of from that lead to a step through no other of them.
func direct(leads [][]bool, to int, from []int) []int {
	from = slices.Clone(from)
	slices.Sort(from)
	covered := make([]bool, len(leads))
	var all []int
	for _, step := range slices.Backward(from) {
		if leads[to][step] && !covered[step] {
			all = append(all, step)
			unite(covered, leads[step])
		}
	}
	slices.Reverse(all)
	return all
}

// chains partitions the links into paths, longest first. Of two equally long ones
// the later is closer to the outcome, and comes first.
func (c *Cause) chains() [][]int {
	open := slices.Clone(c.links)
	var all [][]int
	for len(open) > 0 {
		best := map[int][]int{} // by point: the longest chain of open links to the end
		for _, p := range slices.Backward(c.points) {
			for _, l := range open {
				if l[0] == p && len(best[l[1]])+1 > len(best[p]) {
					best[p] = append([]int{p}, best[l[1]]...)
					if len(best[p]) == 1 {
						best[p] = append(best[p], l[1])
					}
				}
			}
		}
		var chain []int
		for _, p := range c.points {
			if len(best[p]) >= len(chain) {
				chain = best[p]
			}
		}
		for i := 1; i < len(chain); i++ {
			open = slices.DeleteFunc(open, func(l [2]int) bool { return l == [2]int{chain[i-1], chain[i]} })
		}
		all = append(all, chain)
	}
	return all
}

// Point is a turning point in a causal chain.
type Point struct {
	Number int
	Name   string // its sentence, or else "Expire (A)"; empty if an earlier chain has named it
}

// Chains returns the causal chains that lead to the outcome.
func (s *Scene) Chains() [][]Point {
	named := map[int]bool{}
	var all [][]Point
	for _, chain := range s.Cause.chains() {
		var points []Point
		for _, step := range chain {
			p := Point{Number: s.Offset + step}
			if !named[step] {
				named[step], p.Name = true, pointName(s.Steps[step-1].Step)
			}
			points = append(points, p)
		}
		all = append(all, points)
	}
	return all
}

func pointName(s *checker.Step) string {
	if text := Sentence(s); text != "" {
		return text
	}
	name := s.Rule
	if s.Fault != "" {
		name = "fault " + s.Fault
	}
	who := s.Actor
	if who == "env" {
		who = firstArg(s)
	}
	if who != "" {
		name += " (" + who + ")"
	}
	return name
}

func firstArg(s *checker.Step) string {
	if len(s.Args) == 0 {
		return ""
	}
	return s.Args[0].Value
}
