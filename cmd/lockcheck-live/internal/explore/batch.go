package explore

import (
	"context"
	"slices"
	"sync"
)

// promptRuns bounds the repetitions of a schedule right after it has shown a violation. The
// search for a reliable example follows when all schedules have run; see confirm.
const promptRuns = 2

// runAll runs each trial once. All runs share the servers, so those that harm one come last, each alone.
func (t *tester) runAll(ctx context.Context, trials []*trial, jobs int) error {
	t.planned += len(trials)
	harmful := func(tr *trial) bool { return tr.schedule.ServerFault() != "" }
	if err := t.runConcurrently(ctx, slices.DeleteFunc(slices.Clone(trials), harmful), jobs); err != nil {
		return err
	}
	for _, tr := range trials {
		if !harmful(tr) {
			continue
		}
		if err := t.runConcurrently(ctx, []*trial{tr}, 1); err != nil {
			return err
		}
	}
	return nil
}

// batch is a set of trials that may run at the same time.
type batch struct {
	*tester
	playing chan struct{} // has a slot for each run that may play

	mu         sync.Mutex // guards what follows, the ledger and all trials
	done       []*trial
	confirming map[Property]bool
}

func (t *tester) runConcurrently(ctx context.Context, trials []*trial, jobs int) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	b := &batch{tester: t, playing: make(chan struct{}, jobs), confirming: map[Property]bool{}}
	admitted := make(chan struct{}, jobs+t.lookahead(jobs))
	var running sync.WaitGroup
	for _, tr := range trials {
		admitted <- struct{}{}
		if ctx.Err() != nil {
			break
		}
		running.Go(func() {
			defer func() { <-admitted }()
			if err := b.runAndConfirm(ctx, tr); err != nil {
				cancel(err)
			}
		})
	}
	running.Wait()
	return context.Cause(ctx)
}

// runAndConfirm runs a trial, and then repeats the schedules with an unconfirmed violation. It
// keeps its slot for that, so they overtake the waiting trials and add no load.
func (b *batch) runAndConfirm(ctx context.Context, tr *trial) error {
	var confirms Property
	for tr != nil {
		r := b.runSchedule(ctx, tr.schedule, tr.matching, b.playing)
		if r.err != nil {
			return r.err
		}
		if ctx.Err() != nil { // it may have been cut short
			return context.Cause(ctx)
		}

		b.mu.Lock()
		b.finish(tr, r)
		delete(b.confirming, confirms)
		tr, confirms = b.startConfirmation()
		b.mu.Unlock()
	}
	return nil
}

// finish records a run, and reports the progress.
func (b *batch) finish(tr *trial, r *run) {
	tr.record(r)
	if tr.original != nil {
		tr.original.absorb(tr)
	} else {
		b.done = append(b.done, tr)
	}
	b.finished++
	if b.Progress == nil {
		return
	}
	progress := tr.progress(b.finished, b.planned)
	for _, p := range Properties {
		if witness := b.confirmedBy(p); witness != nil {
			progress.Confirmed = append(progress.Confirmed, Confirmation{p, witness.schedule})
		}
	}
	b.Progress(progress)
}

// startConfirmation returns a repetition that may confirm a violation, or nil. Each property has
// one at a time, because many schedules show the same bug, and one that hangs takes long.
func (b *batch) startConfirmation() (*trial, Property) {
	for _, p := range Properties {
		if b.Tolerates(p) || b.confirming[p] || b.confirmedBy(p) != nil {
			continue
		}
		for _, tr := range b.done {
			if tr.awaitsConfirmation(p) && b.checkTTL(tr) == nil { // a lock that ignores its TTL only seems stuck
				tr.promptRuns++
				b.planned++
				b.confirming[p] = true
				return tr.repetitions(1)[0], p
			}
		}
	}
	return nil, ""
}

// awaitsConfirmation reports whether a trial is worth repeating at once. Its first repetition is due
// even if an earlier run was without the violation, because that may not have reached the fault.
func (tr *trial) awaitsConfirmation(p Property) bool {
	steady := tr.misses[p] == 0
	return tr.seen[p] > 0 && (tr.promptRuns == 0 || steady && tr.promptRuns < promptRuns)
}

// confirmedBy returns a trial with a violation of p that fails the test, or nil.
func (t *tester) confirmedBy(p Property) *trial {
	i := slices.IndexFunc(t.trials, func(tr *trial) bool { return tr.seen[p] > 1 })
	if i < 0 || t.Tolerates(p) {
		return nil
	}
	return t.trials[i]
}
