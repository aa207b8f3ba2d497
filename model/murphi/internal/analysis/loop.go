package analysis

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// checkLoopDirections warns about `i := a to b` where a may exceed b. Rumur and
// lockcheck then count down, while CMurphi skips the loop.
func (an *analyzer) checkLoopDirections() {
	if !slices.ContainsFunc(an.info.Stepless, an.mayDescend) {
		return
	}
	narrowed := an.narrowed()
	for _, q := range an.info.Stepless {
		if narrowed.mayDescend(q) {
			from, to := syntax.PrintExpr(q.From), syntax.PrintExpr(q.To)
			an.Warnf(q, "loop-direction", "test `"+from+" <= "+to+"` first and write `by 1`, or write `by -1`",
				"this loop counts down if %s > %s, as in Rumur; CMurphi would run it zero times", from, to)
		}
	}
}

func (an *analyzer) mayDescend(q *syntax.Quantifier) bool {
	_, from := an.interval(q.From)
	to, _ := an.interval(q.To)
	return from > to
}
