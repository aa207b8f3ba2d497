package bfs

import (
	"slices"

	"lockcheck/checker/bfs/property"
	"lockcheck/model"
)

// Worker is a machine with scratch space, used by one goroutine at a time.
type Worker struct {
	ID      int
	Machine model.Machine
	Scratch model.Successors // filled by Successors and Inspect

	pool  *Pool
	rules []model.RuleInfo
	index ruleIndex
	ev    model.Evaluation

	// Context for a Panic.
	state  []uint64
	out    *model.Successors // nil unless state was being expanded
	before int               // successors in out that belong to earlier states
}

// Expand appends the successors of a state to out.
func (w *Worker) Expand(state []uint64, out *model.Successors) {
	w.state, w.out, w.before = state, out, len(out.Instances)
	w.Machine.Expand(state, out)
}

// Batcher returns the machine's batch interface. A Panic in a batch cannot name its state.
func (w *Worker) Batcher() (model.Batcher, bool) {
	w.state, w.out = nil, nil
	b, ok := w.Machine.(model.Batcher)
	return b, ok
}

// MinBatch states repay the fixed cost of a call of the batch engine.
const MinBatch = 16

// Streamer returns the machine's batch interface, or nil if it has none or the states are
// too few for it.
func (w *Worker) Streamer(states []uint64) model.Streamer {
	batcher, _ := w.Batcher()
	if streamer, ok := batcher.(model.Streamer); ok && len(states) >= MinBatch*w.pool.Words {
		return streamer
	}
	return nil
}

// Successors expands a state into w.Scratch.
func (w *Worker) Successors(state []uint64) *model.Successors {
	w.Scratch.Reset()
	w.Expand(state, &w.Scratch)
	return &w.Scratch
}

// Evaluate evaluates all properties. The result is valid until the next call.
func (w *Worker) Evaluate(state []uint64) *model.Evaluation {
	w.EvaluateInto(&w.ev, state)
	return &w.ev
}

// EvaluateInto evaluates the properties that are not settled in ev.
func (w *Worker) EvaluateInto(ev *model.Evaluation, state []uint64) {
	w.state, w.out = state, nil
	ev.Failures = ev.Failures[:0]
	w.Machine.Evaluate(state, ev)
}

// IsReliable reports whether a rule instance counts as a way to a goal or out of a deadlock.
// Faults and optional steps do not, because they may never happen.
func (w *Worker) IsReliable(instance uint32) bool { return isReliable(&w.rules[w.index.of(instance)]) }

func isReliable(rule *model.RuleInfo) bool { return !rule.Fault && !rule.Optional }

// Inspect expands a state into w.Scratch and records the violations of the
// state itself: failing guards and deadlock. It reports whether a step fails.
func (w *Worker) Inspect(state []uint64, depth int, found *property.Findings) (stepFails bool) {
	out, table := w.Successors(state), w.pool.Table
	stepFails = w.InspectFailures(depth, found)
	if table.DeadlockRow >= 0 && w.Deadlocked(state, out) {
		found.Violate(table.DeadlockRow, depth)
	}
	return stepFails
}

// InspectFailures records the failing guards in w.Scratch, and reports whether a step fails.
func (w *Worker) InspectFailures(depth int, found *property.Findings) (stepFails bool) {
	out, table := &w.Scratch, w.pool.Table
	for i := range out.Failures {
		if f := &out.Failures[i]; f.InGuard {
			found.Violate(table.FailureRow(&f.Failure), depth)
		} else {
			stepFails = true
		}
	}
	return stepFails
}

// Deadlocked reports whether a state with the given successors is a deadlock.
// Only reliable steps count as a way out, including one that only lacks a token. A final state needs none.
func (w *Worker) Deadlocked(state []uint64, out *model.Successors) bool {
	selfLoops := 0
	for i, id := range out.Instances {
		if !w.IsReliable(id) {
			continue
		}
		if !w.pool.stuttering || !slices.Equal(state, out.States[i*len(state):][:len(state)]) {
			return false
		}
		selfLoops++
	}
	if w.enabledSteps(state) != selfLoops || w.OutOfTokens(state) {
		return false
	}
	if m, ok := w.Machine.(model.Mover); ok && selfLoops > 0 && m.Moves(state) {
		return false
	}
	return !w.pool.Table.IsFinal(func() *model.Evaluation { return w.Evaluate(state) })
}

// OutOfTokens reports whether the bound on tokens alone disables a rule in a state. What
// could follow that state is then unknown.
func (w *Worker) OutOfTokens(state []uint64) bool {
	out := w.pool.NewSuccessors()
	w.Machine.Expand(state, &out)
	return out.TopBit
}

// enabledSteps counts the enabled reliable instances, including those that
// fail or that an assume discards.
func (w *Worker) enabledSteps(state []uint64) int {
	out := w.pool.NewSuccessors()
	w.Machine.Expand(state, &out)
	n := 0
	for i, count := range out.Enabled {
		if isReliable(&w.rules[i]) {
			n += int(count)
		}
	}
	return n
}
