package gomodel_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
)

// A tableSystem is small enough to try every set of its nodes as a loop. It starts in node 0.
type tableSystem struct {
	nodes, goal int
	steps       []tableStep
}

type tableStep struct {
	next            map[int]int // has the nodes in which it is enabled
	fault, optional bool
}

type nodeSet uint

func (s nodeSet) has(node int) bool { return s>>node&1 == 1 }

func randomTableSystem(random *rand.Rand) tableSystem {
	sys := tableSystem{nodes: 3 + random.IntN(5)}
	sys.goal = random.IntN(sys.nodes)
	for i := range 3 + random.IntN(3) {
		step := tableStep{next: map[int]int{}, fault: i == 2, optional: i == 3}
		for node := range sys.nodes {
			if random.IntN(5) > 0 {
				step.next[node] = random.IntN(sys.nodes)
			}
		}
		sys.steps = append(sys.steps, step)
	}
	return sys
}

func (sys tableSystem) model() *gomodel.Model[count] {
	m := gomodel.New("table", count{})
	for i, step := range sys.steps {
		guard := func(s count) bool {
			_, enabled := step.next[s.N]
			return enabled
		}
		move := func(s *count) { s.N = step.next[s.N] }
		if step.fault {
			m.Fault("glitch", "A", fmt.Sprint("step ", i), guard, move)
		} else {
			m.Step("A", fmt.Sprint("step ", i), guard, move)
		}
		if step.optional {
			m.Optional()
		}
	}
	m.Recoverable("goal", at(sys.goal))
	return m
}

func (sys tableSystem) reachable(from int, within nodeSet) nodeSet {
	found := nodeSet(1) << from
	for range sys.nodes {
		for _, step := range sys.steps {
			for source, target := range step.next {
				if found.has(source) && within.has(target) {
					found |= 1 << target
				}
			}
		}
	}
	return found
}

// isFair reports whether each ordinary step is taken in a loop through some nodes, or disabled in one.
func (sys tableSystem) isFair(loop nodeSet, takes func(step, target int) bool) bool {
	for i, step := range sys.steps {
		served := step.fault || step.optional
		for node := range sys.nodes {
			target, enabled := step.next[node]
			served = served || loop.has(node) && (!enabled || takes(i, target))
		}
		if !served {
			return false
		}
	}
	return true
}

func (sys tableSystem) canAvoidGoal() bool {
	reachable := sys.reachable(0, ^nodeSet(0))
	for loop := nodeSet(1); loop < 1<<sys.nodes; loop++ {
		isLoop := loop&reachable == loop && !loop.has(sys.goal)
		for node := range sys.nodes {
			isLoop = isLoop && (!loop.has(node) || sys.reachable(node, loop) == loop)
		}
		if isLoop && sys.isFair(loop, func(_, target int) bool { return loop.has(target) }) {
			return true
		}
	}
	return false
}

func (sys tableSystem) isFairLasso(t *checker.Trace) bool {
	node := 0
	for _, step := range t.Instances[:*t.Loop] {
		node = sys.steps[step.Rule].next[node]
	}

	entry := node
	var loop nodeSet
	var taken []int
	for _, step := range t.Instances[*t.Loop:] {
		node = sys.steps[step.Rule].next[node]
		loop |= 1 << node
		taken = append(taken, step.Rule)
	}
	return node == entry && !loop.has(sys.goal) && sys.isFair(loop, func(step, _ int) bool { return slices.Contains(taken, step) })
}

func TestFairAgreesWithASearchOfAllLoops(t *testing.T) {
	outcomes := map[string]int{}
	for seed := range effort.Size[uint64](40, 100, 400, 2000) {
		sys := randomTableSystem(rand.New(rand.NewPCG(seed, 3)))
		r := check(t, sys.model(), verify.Fair(), workers(1))
		if want := sys.canAvoidGoal(); (r.Result.Verdict != checker.Safe) != want {
			t.Errorf("seed %d: %s, but whether a fair run avoids the goal is %v", seed, r.Result.Verdict, want)
		}

		switch violation := r.Violation(); {
		case violation == nil:
			outcomes["safe"]++
		case violation.Trace.Loop == nil:
			outcomes["stuck"]++
		case sys.isFairLasso(violation.Trace):
			outcomes["loop"]++
		default:
			t.Errorf("seed %d: the counterexample is not a fair loop without the goal", seed)
		}
		if seed%10 == 0 && !reflect.DeepEqual(r, check(t, sys.model(), verify.Fair(), workers(4))) {
			t.Errorf("seed %d: four workers give another report", seed)
		}
	}
	if min(outcomes["safe"], outcomes["stuck"], outcomes["loop"]) < 3 {
		t.Errorf("the sample is too weak: %v", outcomes)
	}
}
