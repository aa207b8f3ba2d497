package engine

import (
	"fmt"
	"slices"
)

// jumpSteps returns the steps in which a clock jumps.
func (v *view) jumpSteps() (steps []int) {
	for step := 1; step <= len(v.trace.Steps); step++ {
		if v.rule(step).HasRole("jump") {
			steps = append(steps, step)
		}
	}
	return steps
}

// nodes lists those of a quorum that satisfy a condition, by name.
func (v *view) nodes(condition func(node string) bool) (all []string) {
	for _, key := range v.roles["key"] {
		if condition(key.index) {
			all = append(all, key.index)
		}
	}
	slices.Sort(all)
	return all
}

// harmlessJump returns the jump of a script if the run has no step for it, or else nil. Such a jump is
// harmless whenever it happens, so it comes as soon as the first client holds the lock.
func (v *view) harmlessJump(s Script) *HarmlessJump {
	holder := v.clients[0]
	step := slices.IndexFunc(v.states, func(s state) bool { return s.believes(holder) })
	if s.Jump == "" || v.jumpSteps() != nil || step < 0 {
		return nil
	}
	nodes := v.nodes(func(node string) bool { return v.value(step, "key-owner", node) == holder })
	nodes = nodes[:min(len(nodes), max(1, s.Nodes))]
	says := fmt.Sprintf("%s, which expires nothing before %s is done", jumpClause(nodes, s.Jump), holder)
	return &HarmlessJump{Step: step, Says: says, Nodes: nodes}
}

// markClocks shows the jump in the moments that follow it. j may be nil.
func (j *HarmlessJump) markClocks(moments []Moment) {
	if j == nil || j.Nodes == nil {
		return
	}
	for step := j.Step; step < len(moments); step++ {
		nodes := moments[step].Quorum.Nodes
		for i := range nodes {
			if slices.Contains(j.Nodes, nodes[i].Name) {
				nodes[i].Clock = "jumped"
			}
		}
	}
}

// jumpStory tells of the clocks that jump.
func (v *view) jumpStory(s Script) string {
	if jump := v.harmlessJump(s); jump != nil {
		return fmt.Sprintf("At %s %s.", v.timeText(jump.Step), jump.Says)
	}
	steps := v.jumpSteps()
	if steps == nil {
		return "No clock jumps while " + v.clients[0] + " holds the lock."
	}
	nodes := v.nodes(func(node string) bool {
		return slices.ContainsFunc(steps, func(step int) bool { return v.concerns(step, node) })
	})
	return fmt.Sprintf("At %s %s.", v.timeText(steps[len(steps)-1]), jumpClause(nodes, s.Jump))
}

// jumpClause says whose clocks jump. A lock without nodes has one clock.
func jumpClause(nodes []string, length string) string {
	clocks := "the clocks of nodes " + names(nodes) + " jump"
	switch len(nodes) {
	case 0:
		clocks = "the service's clock jumps"
	case 1:
		clocks = "the clock of node " + nodes[0] + " jumps"
	}
	return clocks + " ahead by " + spaced(length)
}
