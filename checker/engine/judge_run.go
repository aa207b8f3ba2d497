package engine

import (
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
)

// maxDecideStates is how many states the interpreter looks at to decide whether a
// goal is out of reach, where no search has decided it.
const maxDecideStates = 20_000

// Judgement is what one run says of a property.
type Judgement uint8

// The judgements. Open is for a goal of which the interpreter cannot tell in
// reasonable time whether it is out of reach.
const (
	Kept Judgement = iota
	Broken
	Open
)

// Tell makes a trace of a run of the interpreter, which need not violate
// anything. times, if not nil, says when each step is taken.
func (j *Judge) Tell(run *interpreter.Run, times []*big.Rat) *checker.Trace {
	t := j.traceOfRun(run, false)
	t.Times = times
	return t
}

// Judge says whether a row is broken at the end of a run, of which t is the
// trace, and if so, why, in t.
func (j *Judge) Judge(row int, run *interpreter.Run, t *checker.Trace) Judgement {
	if c := &j.table.Rows[row]; c.Kind == property.Liveness {
		switch stuck, decided := run.SurelyStuck(j.property(c), maxDecideStates); {
		case !decided:
			return Open
		case !stuck:
			return Kept
		}
	}
	if j.explain(row, run, t) {
		t.Idle = j.idle(row, t)
		return Broken
	}
	return Kept
}

// Claim returns the name and kind of a row.
func (j *Judge) Claim(row int) (name, kind string) {
	c := &j.table.Rows[row]
	return c.Name, c.Kind
}

// Broken returns the rows that the last state of a run breaks, or its failure:
// all but goals, which one state does not tell. A mistake of the model comes
// as SpecRow.
func (j *Judge) Broken(run *interpreter.Run) []int {
	return j.brokenOf(run, func(kind string) bool { return kind != property.Liveness })
}

// BrokenInvariants are those rows of [Judge.Broken] that are invariants, which
// takes less time to find out.
func (j *Judge) BrokenInvariants(run *interpreter.Run) []int {
	return j.brokenOf(run, func(kind string) bool { return kind == property.Invariant })
}

func (j *Judge) brokenOf(run *interpreter.Run, asked func(kind string) bool) []int {
	var rows, failed []int
	looked := false
	for row := range j.table.Rows {
		broken := false
		switch kind := j.table.Rows[row].Kind; {
		case !asked(kind):
		case kind == property.Invariant || kind == property.Liveness || kind == property.Deadlock:
			_, broken = j.why(row, run)
		default: // a failure: one look at the state finds all
			if !looked {
				looked = true
				run.WhyFailed(func(f *murphi.Failure) bool {
					failed = append(failed, j.table.FailureRow(f))
					return false
				})
			}
			broken = slices.Contains(failed, row)
		}
		if broken {
			rows = append(rows, row)
		}
	}
	return rows
}

// Why explains why a row is violated at the end of a run, or reports false if it
// is not. Unlike [Judge.Judge] it does not analyse the steps.
func (j *Judge) Why(row int, run *interpreter.Run) (checker.Why, bool) {
	why, ok := j.why(row, run)
	return newWhy(why), ok
}
