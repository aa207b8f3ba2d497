package caveat

import (
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan/caveat/pitfall"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi/syntax"
)

// AddWarnings adds the warnings about likely mistakes in the model to a report that is not SAFE
// itself, but calls some faults or repairs safe. Those claims rest on the same model.
func AddWarnings(ctx context.Context, config *subject.Config, r *report.Report) {
	for _, warning := range (check{config}).pitfalls(ctx, nil) {
		if !slices.Contains(r.Caveats, warning.Text) {
			addCaveat(r, warning)
		}
	}
}

// AddRunTimeError warns of a step that fails in one of the checks behind some figures, and
// reports whether there is one.
func AddRunTimeError(config *subject.Config, figures *report.Report, res *checker.Result) bool {
	for _, q := range res.Properties {
		if !report.FailsStep(q) || q.Trace == nil || q.Trace.Why.Failure == nil {
			continue
		}
		const fix = "Correct the model before you rely on these figures."
		failure := q.Trace.Why.Failure
		at := failure.At.Start
		text := fmt.Sprintf("The model has a run-time error, which counts as unsafe (%s): %s. %s", check{config}.line(at), failure.Detail, fix)
		warning := report.Caveat{Kind: report.CaveatApproximate, Text: text, Step: report.RunTimeError, File: at.File, Line: at.Line, Fix: fix}
		if report.WritesWithoutLock(q) {
			warning.Step = q.Name
			warning.Fix = "If it did acquire the lock, call note_grant there."
			warning.Text = "A client can write without the lock, which counts as unsafe. " + warning.Fix
		}

		figures.CaveatList = slices.Insert(figures.CaveatList, 0, warning)
		figures.Caveats = slices.Insert(figures.Caveats, 0, warning.Text)
		return true
	}
	return false
}

// pitfalls returns the caveats about likely mistakes in a user's model. res is nil for figures,
// which claim safety up to their limits.
func (c check) pitfalls(ctx context.Context, res *checker.Result) report.CaveatList {
	found := c.warnings(c.findPitfalls(ctx, res), res == nil || res.Verdict == checker.Safe)
	return append(found, c.hiddenHangs(res)...)
}

// findPitfalls searches a user's model for the mistakes that could explain its result. res is nil
// for figures, which count as SAFE.
func (c check) findPitfalls(ctx context.Context, res *checker.Result) pitfall.Findings {
	if c.Library {
		return pitfall.Findings{}
	}
	if c.Request.Timeout > 0 { // not every caller's context has it
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, c.Request.Timeout)
		defer cancel()
	}

	options := pitfall.Options{
		Safe:       res == nil || res.Verdict == checker.Safe,
		Timed:      c.Request.Timed,
		Ranks:      c.Ranks,
		Properties: c.Properties,
	}
	if !options.Safe {
		// A step that fails is a dead end too, but the result already shows its cause.
		options.Stuck = violatesKind(res, "liveness") && !slices.ContainsFunc(res.Properties, report.FailsStep)
		options.Refuses = res.Violates("no-wrong-refusal")
		// A violated property can evidently fail, so it needs no examination.
		options.Properties = slices.DeleteFunc(slices.Clone(c.Properties), res.Violates)
	}
	if c.Memo == nil {
		return pitfall.Find(request.BeginSearch(ctx), c.Model, c.Settings, options)
	}

	// The verdict and its caveats both need the findings.
	key := fmt.Sprintf("pitfalls %p %v %v %v", c.Model, options, c.Settings.Faults, c.Values())
	if known, isKnown := c.Memo.Load(key); isKnown {
		return known.(pitfall.Findings)
	}
	found := pitfall.Find(request.BeginSearch(ctx), c.Model, c.Settings, options)
	if !found.Interrupted {
		c.Memo.Store(key, found)
	}
	return found
}

// violatesKind reports whether a result violates some property of a kind, such as "liveness".
func violatesKind(res *checker.Result, kind string) bool {
	return slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool { return p.Kind == kind && p.Decision == checker.Violated })
}

// warnings turns the likely mistakes in a model into caveats, the most serious first. safe says
// that the result claims safety.
func (c check) warnings(found pitfall.Findings, safe bool) (all report.CaveatList) {
	if c.PartsOf != "" {
		all = append(all, oldParts(c.PartsOf))
	}
	if found.Interrupted && safe {
		const fix = "Allow more time with --timeout."
		unfinished := report.Labelled(report.CaveatUntested, "the search for common mistakes in the model did not finish. "+fix)
		unfinished.Fix = fix
		unfinished.Unfinished = true
		all = append(all, unfinished)
	}

	// A rule can have the same kind of mistake twice, as when two faults restart its timer.
	counts := map[string]int{}
	add := func(mistake any, warning report.Caveat) {
		id := fmt.Sprintf("%T %s:%d", mistake, warning.File, warning.Line)
		counts[id]++
		warning.ID = fmt.Sprint(id, " ", counts[id])
		all = append(all, warning)
	}
	if found.Unwritten != nil {
		add(found.Unwritten, c.unwritten(found.Unwritten, found.States))
	}
	for _, x := range found.Inert {
		add(x, c.inert(x))
	}
	for _, x := range found.Unobserved {
		add(x, c.unobserved(x))
	}
	for _, x := range found.Withdrawn {
		add(x, c.withdrawn(x))
	}

	// These make a SAFE wrong outright, whereas a gap often lies before a harmless step.
	for _, x := range found.CheckedWrites {
		// Such a guard says that storage checks the lock on purpose.
		intended := x.InStorage && c.DataInLockStore()
		if !intended {
			add(x, c.checkedWrite(x))
		}
	}
	for _, x := range found.LateStarts {
		add(x, c.lateStart(x, safe))
	}
	for _, x := range found.Unconditional {
		add(x, c.unconditional(x))
	}
	for _, x := range found.Unexpired {
		add(x, c.unexpired(x))
	}
	for _, x := range found.Gaps {
		add(x, c.pauseGap(x, found.States))
	}
	for _, x := range found.Restarts {
		add(x, c.timerRestart(x, safe))
	}
	for _, x := range found.Overdue {
		add(x, c.overdue(x))
	}
	for _, x := range found.DeadEnds {
		add(x, c.deadEnd(x))
	}
	return all
}

// oldParts warns that the model was loaded with the library's parts of an earlier release.
func oldParts(release string) report.Caveat {
	const fix = "Repeat your edits in a new copy."
	problem := "Your copy of a library part does not fit today's other parts, so this check uses those of lockcheck " + release + ", which lack later corrections."
	return report.Caveat{Kind: report.CaveatAssumed, Text: problem + " " + fix, Fix: fix}
}

// unwritten warns of a rule that should deliver a write, but never changes storage. examined is the
// number of states that were searched, or 0 if all were.
func (c check) unwritten(delivery *syntax.Rule, examined int) report.Caveat {
	problem := c.locate(delivery) + " never changes storage."
	if examined > 0 {
		problem = fmt.Sprintf("in the first %d states, %s", examined, problem)
	}
	warning := aboutRule(report.CaveatVacuous, delivery, problem, "Check its condition, such as the direction in which it compares tokens.")
	warning.About = report.AboutNoWrite
	return warning
}

// inert warns of an invariant that cannot fail.
func (c check) inert(x pitfall.Inert) report.Caveat {
	problem := fmt.Sprintf("the invariant %s (%s) is always true.", x.Property.Title, c.line(x.Property.Start))
	fix := "Make it depend on the state."
	switch {
	case x.Uncalled != nil:
		problem = fmt.Sprintf("no rule calls `%s`, which the invariant %s relies on.", x.Uncalled.Name, x.Property.Title)
		fix = "If you rewrote the rule that did, put the call back."
	case x.Variable != nil:
		problem = fmt.Sprintf("no rule changes `%s`, which the invariant %s (%s) relies on.", x.Variable.Name, x.Property.Title, c.line(x.Property.Start))
		fix = "If you rewrote the rule that did, put the assignment back."
	}

	warning := aboutRule(report.CaveatVacuous, x.Property, problem, fix)
	warning.About = report.AboutConstantInvariant
	return warning
}

// unobserved warns of a write that bypasses the variable on which an invariant relies.
func (c check) unobserved(x pitfall.Unobserved) report.Caveat {
	problem := fmt.Sprintf("%s writes to storage but never sets `%s`, so the invariant %s does not see that write.", c.locate(x.Write), x.Variable.Name, x.Property.Title)
	return aboutRule(report.CaveatUntested, x.Write, problem, "Apply it with the same code as the other writes.")
}

// withdrawn warns of a step that takes back a write after it was sent.
func (c check) withdrawn(x pitfall.Withdrawn) report.Caveat {
	problem := fmt.Sprintf("by changing `%s`, %s cancels a write that is already on its way to %s. A real write would still arrive.",
		x.Message.Name, c.locate(x.Step), c.locate(x.Delivery))
	return aboutRule(report.CaveatUntested, x.Step, problem,
		"Keep a sent write in a variable that only its delivery or loss clears, or mark the rule `--! atomic` if it makes storage abort the write.")
}

// checkedWrite warns that no pause can separate a check of the lock from the write, which hides
// the usual race. If storage makes the check, that may be intended, so it is only a precondition.
func (c check) checkedWrite(x pitfall.CheckedWrite) report.Caveat {
	switch {
	case x.InStorage:
		problem := "the check of the lock in " + c.locate(x.Check) + " and the write are one atomic step, as in one transaction"
		return aboutRule(report.CaveatPrecondition, x.Check, problem, "If the client makes the check, move it to one of the client's steps.")
	case x.Delivery != nil:
		problem := fmt.Sprintf("%s checks the lock, and no pause can come between that check and the write in %s.", c.locate(x.Check), c.locate(x.Delivery))
		return aboutRule(report.CaveatUntested, x.Check, problem, "A real client can pause there, so move the check to a step of its own, and let a pause follow it.")
	}
	problem := c.locate(x.Check) + " checks the lock and writes in one atomic step, so no pause comes between the two."
	return aboutRule(report.CaveatUntested, x.Check, problem,
		"Move the check to an earlier step, or mark the rule `--! atomic` if storage makes the check as part of the write.")
}

// lateStart warns of a lease that runs out only after a fault, and so lasts longer than a real one.
func (c check) lateStart(x pitfall.LateStart, safe bool) report.Caveat {
	problem := fmt.Sprintf("The timer of %s starts only with a fault, such as %s, so the time before does not count.", c.locate(x.Timer), c.locate(x.Pause))
	if x.Timer.Ann.Delay.While != nil {
		problem = fmt.Sprintf("Even when its time is up, %s waits for a fault, such as %s.", c.locate(x.Timer), c.locate(x.Pause))
	}

	fix := "A lease ends with or without a fault, so remove the test for the fault from the guard"
	if x.While != nil {
		fix = fmt.Sprintf("A lease runs `while %s` and ends with or without a fault, so change the guard to `%s`", syntax.PrintExpr(x.While), syntax.PrintExpr(x.Guard))
		if x.Declare {
			fix += ", and add the constant `TIMED: false;  --! timing`"
		}
	}

	kind := report.CaveatUntested
	if !safe { // the margin beside the counterexample is too high
		kind = report.CaveatApproximate
	}
	return located(report.Caveat{Kind: kind, Text: problem + " " + fix + "."}, x.Timer, fix+".")
}

// unconditional warns of a renewal that restarts the lease's timer even if it fails.
func (c check) unconditional(x pitfall.Unconditional) report.Caveat {
	problem := fmt.Sprintf("%s tests `%s` in its body, but restarts the timer of %s whenever it fires, so a renewal that fails still renews.",
		c.locate(x.Renewal), x.Tested.Name, c.locate(x.Timer))
	return aboutRule(report.CaveatUntested, x.Renewal, problem, "Move the test to its guard, and give a failure a rule of its own if it has an effect.")
}

// unexpired warns of a fault during which the lease cannot expire.
func (c check) unexpired(x pitfall.Unexpired) report.Caveat {
	problem := fmt.Sprintf("the fault %s holds up %s, but %s cannot fire meanwhile, so the lease never runs out.",
		x.Fault.Ann.Fault.Kind, c.locate(x.Blocked), c.locate(x.Expiry))
	fix := "Let its guard accept this fault as it does a pause."
	if x.Guard != nil {
		fix = fmt.Sprintf("Change the guard of %s to `%s`.", x.Expiry.Title, syntax.PrintExpr(x.Guard))
	}
	return aboutRule(report.CaveatUntested, x.Expiry, problem, fix)
}

// overdue states that a renewal which a fault has blocked succeeds the moment the fault ends. A
// real client may wait for its next attempt.
func (c check) overdue(x pitfall.Overdue) report.Caveat {
	problem := fmt.Sprintf("%s, once overdue, succeeds as soon as the fault %s ends", c.locate(x.Renewal), x.Fault.Ann.Fault.Kind)
	fix := "make its `while` false during the fault"
	if x.Test != nil {
		fix = fmt.Sprintf("change its condition to `while %s`", syntax.PrintExpr(x.While()))
	}
	return aboutRule(report.CaveatPrecondition, x.Renewal, problem, "If an attempt that fails is repeated only an interval later, "+fix+".")
}

// deadEnd warns that the lock may look stuck only because a stopped client still counts as its holder.
func (c check) deadEnd(x pitfall.DeadEnd) report.Caveat {
	problem := fmt.Sprintf("This may be a false alarm: after %s a client does nothing more, but still counts as using the lock, so %s never fires.",
		c.locate(x.Step), c.locate(x.Expiry))
	fix := fmt.Sprintf("If it has stopped there, exclude that phase in %s (%s).", x.Believes.Name, c.line(x.Believes.Start))
	switch {
	case x.Starting:
		fix = "If it does not know of its grant there and asks again, call " + noteRequest + "."
	case c.procedure(noteStop) != nil:
		fix = "If it stops there on purpose, call " + noteStop + "."
	}
	return located(report.Caveat{Kind: report.CaveatApproximate, Text: problem + " " + fix}, x.Step, fix)
}

// pauseGap warns of a step before which a client never pauses. examined is the number of states
// that were searched, or 0 if all were.
func (c check) pauseGap(gap pitfall.Gap, examined int) report.Caveat {
	problem := "a pause never comes directly before " + c.locate(gap.Step) + "."
	if examined > 0 {
		problem = fmt.Sprintf("in the first %d states, a pause never comes directly before %s.", examined, c.locate(gap.Step))
	}
	fix := "Let " + c.locate(gap.Pause) + " strike there too"
	if gap.Diverted {
		fix = "Let a client resume where " + c.locate(gap.Pause) + " stopped it"
	}
	return aboutRule(report.CaveatUntested, gap.Step, problem, fix+", or mark the step `--! atomic` if no real pause can come there.")
}

// timerRestart warns of a fault that restarts a timer by accident, and says how to keep it running.
func (c check) timerRestart(r pitfall.Restart, claimsSafety bool) report.Caveat {
	// A restart adds runs in which the rule fires late. If the rule has to wait, it also
	// removes those in which it fires soon after the fault.
	kind := report.CaveatApproximate
	if claimsSafety && c.Settings.Delay(r.Timer).Earliest.Sign() > 0 {
		kind = report.CaveatUntested
	}

	fault := r.Fault.Ann.Fault.Kind
	problem := fmt.Sprintf("The fault %s restarts the timer of %s, only because it disables the rule.", fault, c.locate(r.Timer))
	fix := "To keep the timer running, add `while` and a condition that stays true during the fault after its delay."
	switch {
	case r.Timer.Ann.Delay.While != nil:
		problem = fmt.Sprintf("The fault %s restarts the timer of %s, because it makes the `while` false.", fault, c.locate(r.Timer))
		fix = "To keep the timer running, remove the test for the pause from the `while`."
		if r.While != nil {
			fix = fmt.Sprintf("To keep the timer running, change it to `while %s`.", syntax.PrintExpr(r.While))
		}
	case r.While == nil: // there is no condition to suggest
	case fault == "pause":
		fix = fmt.Sprintf("To keep the timer running, add `while %s` after its delay.", syntax.PrintExpr(r.While))
	default:
		// A call that fails in a partition is retried an interval later, which a timer that
		// keeps running would miss.
		fix = fmt.Sprintf("If an overdue step happens as soon as the fault ends, add `while %s` after its delay. "+
			"If it can take another full delay, as a retry does, add `while %s`.", syntax.PrintExpr(r.While), syntax.PrintExpr(r.Timer.GuardWithoutTop()))
	}
	return located(report.Caveat{Kind: kind, Text: problem + " " + fix}, r.Timer, fix)
}

// aboutRule returns a warning whose problem is a clause: for a precondition, the condition.
func aboutRule(kind report.CaveatKind, r *syntax.Rule, problem, fix string) report.Caveat {
	if kind == report.CaveatPrecondition {
		return located(report.Assumption(kind, problem, fix), r, fix)
	}
	return located(report.Labelled(kind, problem+" "+fix), r, fix)
}

// located returns a caveat with the position of the rule that it is about, and with its fix.
func located(c report.Caveat, r *syntax.Rule, fix string) report.Caveat {
	c.Step = r.Title
	c.File = r.Start.File
	c.Line = r.Start.Line
	c.Fix = fix
	return c
}

// locate names a rule and its line.
func (c check) locate(r *syntax.Rule) string { return r.Describe() + " (" + c.line(r.Start) + ")" }

// line writes a position as "line 12", or as "FILE:12" if it is in an included file.
func (c check) line(at syntax.Pos) string {
	if at.File != c.File {
		return fmt.Sprintf("%s:%d", at.File, at.Line)
	}
	return fmt.Sprintf("line %d", at.Line)
}
