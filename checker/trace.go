package checker

import (
	"math/big"

	"lockcheck/model"
	"lockcheck/model/murphi"
)

// Trace is a concrete run from a start state to a violation, replayed by the
// reference interpreter.
type Trace struct {
	Start model.State
	// StartRule and StartArgs name the start state. For a Go model with several,
	// StartRule has the values that tell it from the others.
	StartRule string
	StartArgs []model.Arg
	Steps     []Step
	Why       Why
	// StartInstance and Instances are the same run in numbers: the start
	// state's own number (see model.Machine), and every step.
	StartInstance uint32
	Instances     []model.Instance
	// Times, of a run in real time, says when each step is taken, in
	// nanoseconds from the start: steps come early rather than late.
	// nil when time was left out.
	Times []*big.Rat
	// Flows say which step made which possible, by later step; Decisive are the
	// steps without which the last one would have done no harm. Both are found by
	// taking back what a step changed: see package retell.
	Flows    []model.Flow
	Decisive []int
	// Idle are steps without which the others are still a run that ends in the
	// same violation. They are looked for in runs that need not be shortest,
	// and not where time counts.
	Idle []int
	// Loop is set for an infinite run: the steps after the first *Loop repeat forever,
	// up to the numbering of tokens. If there are none, the run stays in its last state.
	Loop *int
	// Continued, for a goal that is out of reach, is this trace followed by a client's
	// attempt to make progress, which shows a reader that it is stuck. It may be nil.
	Continued *Trace
	// HideTokens says that nothing checks the model's tokens, so they would distract.
	HideTokens bool
}

// Step is one fired rule instance.
type Step struct {
	Rule    string
	Args    []model.Arg
	Actor   string   // a client's name, or "env"
	Fault   string   // the fault's kind, or ""
	Line    string   // pseudo-code label, or ""
	Roles   []string // of the rule
	Say     string
	Subject string // the value with which Say begins as a word of its own, such as a client, or ""
	Changes []model.Change
	State   model.State     // after the step
	Failure *murphi.Failure // the step failed: State is the one before it
	// Party is where a step of a Go model happens. Its Rule is then a sentence, like Say.
	Party string `json:",omitempty"`
	// Calls names the procedures that a step of a Murphi model has called.
	Calls []string `json:",omitempty"`
}

// Why says why the property is false in the last state.
type Why struct {
	Expr          string         // the property, with its parameters' values
	FalseConjunct string         // the first conjunct that is false
	Values        []model.Change // Path and To: the values that it reads
	Failure       *murphi.Failure
	// Clients names those that can never end their wait or job, or the one whose step has failed.
	// It is known only in a model with the library's observer.
	Clients []string `json:",omitempty"`
	// Starved is the client that never gets the lock in the loop of a trace, if that is the missed goal.
	Starved string `json:",omitempty"`
	// LeftWithLock is the number, from 1, of the step in which a client of a Go model leaves after its
	// job although it still holds the lock, or 0.
	LeftWithLock int `json:",omitempty"`
}

// Upstream marks the last step and all steps on which it depends, counting from
// 1.
func Upstream(t *Trace) []bool {
	n := len(t.Steps)
	in := make([]bool, n+1)
	if n == 0 {
		return in
	}
	in[n] = true
	for _, step := range t.Decisive {
		in[step] = true
	}
	for i := len(t.Flows) - 1; i >= 0; i-- {
		if f := t.Flows[i]; in[f.To] {
			in[f.From] = true
		}
	}
	return in
}
