package crosscheck

import (
	"slices"

	"lockcheck/checker/visited"
)

// sample explores the program, which is far faster than the interpreter, along random
// deep paths. It returns the states in random order, and sets c.witnesses.
func (c *comparison) sample() [][]uint64 {
	const (
		stepWork   = 48 // of the budget, for each transition explored
		pathLength = 64 // on average
	)
	words := c.program.Words()
	seen := visited.NewIndex(words)
	c.witnesses = make([][]uint64, len(c.out.Enabled))
	var open []int
	var states [][]uint64
	c.machine.Starts(&c.out)
	for left := c.budget / stepWork; left > 0 && !c.out.NeedRoom; left -= 1 + len(c.out.Instances) + stepWork*len(c.out.Failures) {
		first := len(open)
		for s := range slices.Chunk(c.out.States, words) {
			if n := seen.Len(); seen.Add(s) == n {
				open = append(open, n)
			}
		}
		if len(open) == 0 {
			break
		}
		if first == len(open) || c.random.IntN(pathLength) == 0 {
			first = 0
		}
		i, last := first+c.random.IntN(len(open)-first), len(open)-1
		s := slices.Clone(seen.State(open[i]))
		open[i], open = open[last], open[:last]

		c.expand(s)
		for rule, n := range c.out.Enabled {
			if n > 0 {
				c.witnesses[rule] = s
			}
		}
		states = append(states, s)
	}
	c.random.Shuffle(len(states), func(i, j int) { states[i], states[j] = states[j], states[i] })
	return states
}
