package explore

import (
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// OrbitKey returns a function that gives the same text for two states if one
// becomes the other by renaming scalarset values: the least key of all
// renamings. Without symmetry it is the key of the state itself. Types whose
// values the model tells apart, in liveness properties too, are not renamed.
func OrbitKey(x *interpreter.Machine, symmetry bool) func([]interpreter.Cell) string {
	renamings := []interpreter.Renaming{{}}
	if symmetry {
		for _, t := range x.Model.Scalarsets {
			if !t.Asymmetric {
				renamings = product(renamings, t)
			}
		}
	}
	return func(cells []interpreter.Cell) string {
		least := interpreter.Key(cells)
		for _, p := range renamings[1:] {
			least = min(least, interpreter.Key(x.Renamed(cells, p)))
		}
		return least
	}
}

// product extends every permutation by every permutation of t, the identity
// first.
func product(ps []interpreter.Renaming, t *syntax.Type) []interpreter.Renaming {
	var all []interpreter.Renaming
	var extend func(image []int64)
	extend = func(image []int64) {
		if int64(len(image)) == t.Size {
			for _, p := range ps {
				q := interpreter.Renaming{t: append([]int64(nil), image...)}
				for other, o := range p {
					q[other] = o
				}
				all = append(all, q)
			}
			return
		}
	next:
		for n := range t.Size {
			for _, used := range image {
				if used == n {
					continue next
				}
			}
			extend(append(image, n))
		}
	}
	extend(nil)
	return all
}
