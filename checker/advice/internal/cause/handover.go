package cause

import (
	"context"
	"fmt"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/model"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi/syntax"
)

// handover returns a run in which the lock passes from one client to the next, or nil if it finds
// none. In a queue, up to two clients wait meanwhile. If the first property is that the lock
// recovers, and the check has crashes, the holder dies instead of releasing it.
func handover(ctx context.Context, check *plan.Plan) *checker.PropertyResult {
	start, err := interpreter.StartStep(check.Model, 0, check.Ranks)
	if err != nil {
		return nil
	}
	walk, err := interpreter.NewWalk(check.Model, start, check.Ranks)
	if err != nil {
		return nil
	}
	run := stagedRun{walk, check.Model.Rules}
	ordinary := func(r *syntax.Rule) bool { return r.Reliable() && !r.Deferred() }
	allowed := func(r *syntax.Rule) bool { return ordinary(r) && !r.HasRole("expire") }

	// The first client acquires the lock.
	if !run.extend(ctx, allowed, func(s model.State) bool { return len(clientsWith(s, "believes")) > 0 }) {
		return nil
	}
	holder := clientsWith(run.state(), "believes")[0]
	stillWorks := func(s model.State) bool { return slices.Contains(clientsWith(s, "believes"), holder) }

	// Others queue up. Two are enough to show that only one wakes.
	waiters := 0
	oneMoreWaits := func(s model.State) bool { return stillWorks(s) && len(clientsWith(s, "watch_of")) > waiters }
	for waiters < min(2, possibleWaiters(run.state())) && run.extend(ctx, allowed, oneMoreWaits) {
		waiters++
	}

	if waiters == 0 { // without a queue, a rival can at least ask while the lock is taken
		run.extend(ctx, allowed, func(s model.State) bool { return stillWorks(s) && run.endsWithRivalOf(holder) })
	}

	name := "the holder releases the lock, and the next client acquires it"
	crashes := func(r *syntax.Rule) bool { return subject.IsFault(r, "crash") }
	aboutRecovery := slices.Index(check.Properties, "recoverable") == 0 && check.Enables("crash")
	if aboutRecovery && run.extend(ctx, crashes, func(s model.State) bool { return !stillWorks(s) }) {
		name = "the holder dies, and the next client still acquires the lock"
		allowed = ordinary
	}

	// The lock passes on.
	letGo := func(s model.State) bool { return !stillWorks(s) && !slices.Contains(clientsWith(s, "holds"), holder) }
	if !run.extend(ctx, allowed, letGo) {
		return nil
	}
	if waiters == 2 && len(clientsWith(run.state(), "watch_of")) == 1 && !aboutRecovery {
		name = "a release wakes only the first of two waiters"
	}
	if !run.extend(ctx, allowed, func(s model.State) bool { return letGo(s) && len(clientsWith(s, "believes")) > 0 }) {
		return nil
	}
	return instantExample(check, walk.Run(), name)
}

// instantExample returns a run as an example in which no time passes, or nil if the durations rule that out.
func instantExample(check *plan.Plan, run *interpreter.Run, name string) *checker.PropertyResult {
	var times []*big.Rat
	if check.Request.Timed {
		times = slices.Repeat([]*big.Rat{new(big.Rat)}, len(run.Steps))
		if run.CheckTimes(check.Settings.Delay, times) != nil {
			return nil
		}
	}
	trace := engine.NewRunJudge(check.Properties, check.TraceOptions()).Tell(run, times)
	if slices.Contains(check.Properties, "tokens-increase") { // they matter even if storage ignores them
		trace.HideTokens = false
	}
	return &checker.PropertyResult{Name: name, Kind: report.Example, Depth: len(trace.Steps), Trace: trace}
}

// clientsWith returns the clients for which an observe function is true, or not zero.
func clientsWith(s model.State, function string) (clients []string) {
	for _, o := range s.Observed {
		if o.Func == function && !slices.Contains([]string{"", "0", "false"}, o.Value) {
			clients = append(clients, o.Arg)
		}
	}
	return clients
}

// possibleWaiters returns how many clients can have a watch beside the holder.
func possibleWaiters(s model.State) int {
	clients := 0
	for _, o := range s.Observed {
		if o.Func == "watch_of" {
			clients++
		}
	}
	return max(clients-1, 0)
}

// A stagedRun grows by a short way to one goal after another.
type stagedRun struct {
	walk  *interpreter.Walk
	rules []*syntax.Rule
}

// state returns the state after the last step.
func (r stagedRun) state() model.State {
	tail := r.walk.Tail()
	if len(tail.Steps) == 0 {
		return tail.Start
	}
	return tail.Steps[0].State
}

// endsWithRivalOf reports whether another client than the holder took the last step.
func (r stagedRun) endsWithRivalOf(holder string) bool {
	return slices.ContainsFunc(r.walk.Tail().Steps, func(s interpreter.RunStep) bool { return s.Actor != holder && s.Actor != "env" })
}

// extend adds a few allowed steps that reach a goal, and reports whether it found any.
func (r stagedRun) extend(ctx context.Context, allowed func(*syntax.Rule) bool, goal func(model.State) bool) bool {
	base := r.walk.Len()
	visited := map[string]bool{}
	for queue := [][]interpreter.Step{nil}; len(queue) > 0 && int64(len(visited)) < budget.HandoverStage.States && ctx.Err() == nil; queue = queue[1:] {
		path := queue[0]
		if !r.takeFrom(base, path) {
			continue
		}
		state := r.state()
		if goal(state) {
			return true
		}

		key := fmt.Sprint(state.Vars)
		if visited[key] {
			continue
		}
		visited[key] = true
		for _, step := range slices.CompactFunc(r.walk.Enabled(), sameMove) {
			if allowed(r.rules[step.Rule]) {
				queue = append(queue, append(slices.Clone(path), step))
			}
		}
	}
	r.walk.Back(base)
	return false
}

// sameMove reports whether two steps differ only in later arguments, such as the node that a
// client calls. One of them is enough for an example.
func sameMove(a, b interpreter.Step) bool {
	return a.Rule == b.Rule && len(a.Args) > 1 && a.Args[0] == b.Args[0]
}

// takeFrom replaces all but the first base steps by a path, and reports whether each of its steps succeeds.
func (r stagedRun) takeFrom(base int, path []interpreter.Step) bool {
	r.walk.Back(base)
	for _, step := range path {
		if r.walk.Take(step) != nil {
			return false
		}
	}
	return r.walk.Failed() == nil
}
