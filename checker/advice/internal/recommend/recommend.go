// Package recommend finds settings that meet a check's requirements with headroom. It starts
// from the present settings and keeps their margins, because the fastest settings lie on the
// model's boundary, where a small error in the model loses data.
package recommend

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/probe"
	"lockcheck/checker/verdict/sweep"
)

const jobTimeObstacle = "the lease must outlast your job too; give its length with --job-time"

// Add sets t.Recommendation, if the check has something to meet and a lease to meet it with.
// survey is the one that found t.
func Add(ctx context.Context, check *plan.Plan, survey *limits.Survey, t *report.Tolerances) error {
	asked := isAsked(requirementsOf(check))

	// Without a requirement, recommend settings only if the present ones are unsafe.
	failsInPartition := availability.TuningOf(check.Entry.Name).Partition && slices.Contains(t.NeedLongerLease, "partition")
	wantsLease := t.HasLease && (asked || t.Unsafe || failsInPartition)
	if !wantsLease && !check.Request.HasRequirements() {
		if t.Missed {
			t.Recommendation = withoutSettings(check, "the model has no lease to lengthen")
		}
		return nil
	}

	if check.Request.MaxFailover != "" && t.Availability.Gap != "" { // the product's loops are not modelled
		leaseBoundsFailover := t.HasLease && t.Availability.Longest != ""
		if !leaseBoundsFailover && !t.Availability.TakeoverUndecided {
			t.Recommendation = withoutSearch(check, t.Availability)
			return addTogether(ctx, check, survey, t)
		}
	}

	r, limit, err := find(ctx, check, survey, t)
	if r != nil && restsOnDefaultJob(check, survey, t, r) {
		r = withoutSettings(check, jobTimeObstacle)
	}
	switch {
	case r == nil:
		return err
	case asked:
		t.Recommendation = r
		t.Limit = limit
	case r.Options != "": // a user who did not ask hears only of a success
		t.Recommendation = r
	}
	return err
}

// find returns the recommendation for a lock with the present tolerances, and the limit that left
// it undecided, if any. The recommendation is nil only after an error.
func find(ctx context.Context, check *plan.Plan, survey *limits.Survey, present *report.Tolerances) (*report.Recommendation, *checker.Limit, error) {
	r := requirementsOf(check)
	if present.Limit != nil { // there are no margins to compare with
		r.Undecided = true
		return r, present.Limit, nil
	}
	r.Obstacle = uncoveredOption(check)
	if r.Obstacle != "" {
		return r, nil, nil
	}

	e, err := newEvaluator(ctx, check, survey, slices.Contains(present.Survived, "partition"))
	if err != nil {
		return nil, nil, err
	}
	e.before = present
	if err := fill(e, r); err != nil {
		return nil, nil, err
	}
	addAlternatives(e, r)
	if err := confirmTakeover(e, r); err != nil {
		return nil, nil, err
	}

	limit, err := e.outcome()
	if limit != nil { // discard what rests on an unfinished search
		r = requirementsOf(check)
		r.Undecided = true
	}
	return r, limit, err
}

// confirmTakeover holds new settings for a user's model to its rules, because the search has relied on the
// declared takeover time. If they fail, r offers no settings.
func confirmTakeover(e *evaluator, r *report.Recommendation) error {
	if e.lock.Library || r.MaxFailover == "" {
		return nil
	}
	settings := r.Settings
	figures := r.Availability
	switch {
	case r.Concession != nil:
		settings = r.Concession.Settings
		figures = &report.Availability{Waits: []report.Wait{{After: report.Stops()}}}
	case r.Keep || r.Conflict || r.Options == "": // nothing new is said to meet the requirement
		return nil
	}

	configured, err := e.lock.With(plan.Change{Options: report.OptionValues(settings)})
	if err != nil {
		return err
	}
	confirmed := availability.Confirm(e.ctx, configured)
	e.limit = cmp.Or(e.limit, confirmed.Limit())
	confirmed.Correct(figures)

	worst := figures.WorstWait()
	if worst.Never || worst.Exceeds != "" {
		varied := r.Varied
		*r = *requirementsOf(e.lock)
		r.Varied = varied
		r.Obstacle = "with the settings that `--! takeover` suggests, the model blocks the others for longer than it says"
		return nil
	}
	for i, figure := range r.Figures {
		if figure.Figure == "failover" && worst.AtMost && r.Concession == nil {
			r.Figures[i] = failoverChange(e.before.Availability, figures)
		}
	}
	return nil
}

// addAlternatives adds the product's own remedies, which the search does not vary.
func addAlternatives(e *evaluator, r *report.Recommendation) {
	presentSettingsSuffice := r.Keep && !r.Conflict
	if presentSettingsSuffice {
		return
	}
	if r.Outage != "" && r.Remedy.Advice == "" {
		r.Remedy = report.OutageRemedy(e.tuning.Instead)
	}

	present := e.before.Availability
	failoverTooSlow := r.MaxFailover != "" && parseDuration(present.Longest) > parseDuration(r.MaxFailover)
	if !failoverTooSlow {
		return
	}
	r.Shortenings = slices.DeleteFunc(slices.Clone(present.Shortenings), func(s report.Shortening) bool {
		alreadyVaried := slices.ContainsFunc(r.Varied, func(name string) bool { return slices.Contains(s.Lowers, name) })
		isLease := s.Price == "" // every other setting states its own price
		return alreadyVaried || isLease
	})
}

// withoutSearch answers --max-failover for a lock whose failover time no lease bounds. There is
// no lease to tune, so it says only whether the present settings meet the requirement.
func withoutSearch(check *plan.Plan, present *report.Availability) *report.Recommendation {
	r := &report.Recommendation{MaxFailover: check.Request.MaxFailover}
	r.Keep = present.Longest != "" && parseDuration(present.Longest) <= parseDuration(r.MaxFailover)
	switch {
	case present.WorstWait().Exceeds != "":
		r.Obstacle = present.FailoverText() + ". If the lock is only slower than declared, correct `--! takeover`, and run this command again"
	case !r.Keep:
		r.Obstacle = "no lease bounds the takeover: " + present.FailoverText()
	}
	return r
}

// withoutSettings returns a recommendation that only says why there is none.
func withoutSettings(check *plan.Plan, obstacle string) *report.Recommendation {
	r := requirementsOf(check)
	r.Obstacle = obstacle
	return r
}

// restsOnDefaultJob reports whether settings would be advised for a job time that the user did not give,
// although a long job breaks the lock.
func restsOnDefaultJob(check *plan.Plan, survey *limits.Survey, t *report.Tolerances, r *report.Recommendation) bool {
	job := t.Request.Job
	proposesSettings := r.Options != "" && !r.Conflict || r.Concession != nil
	onlyConfirmsAvailability := r.Keep && !request.HasSizedFault(&check.Request)
	if job == nil || !job.IsDefault || !t.HasLease || !proposesSettings || onlyConfirmsAvailability {
		return false
	}

	isRenewed := t.Request.Renewal != nil && t.Request.Renewal.Every != ""
	return !isRenewed && survey.Survives(map[string]*big.Rat{job.Flag: limits.LongJobTime(check)}) != sweep.Safe
}

// IsAsked reports whether a check has any requirement for settings to meet.
func IsAsked(check *plan.Plan) bool { return isAsked(requirementsOf(check)) }

// isAsked reports whether the user gave any requirement for the settings to meet.
func isAsked(r *report.Recommendation) bool {
	return r.Pause+r.Delay+r.ClockJump+r.Work+r.Outage+r.MaxFailover != ""
}

// uncoveredOption says, as a clause, that the model does not cover a given option, although settings
// would promise safety in a partition. Otherwise it returns "".
func uncoveredOption(c *plan.Plan) string {
	if !availability.TuningOf(c.Entry.Name).Partition {
		return ""
	}
	for _, o := range c.Entry.Options() {
		if value := c.Request.LoopOptions[o.Name]; o.Untested[value] != "" {
			return "the model does not cover --" + o.Name + " " + value
		}
	}
	return ""
}

// requirementsOf returns a recommendation that has the check's requirements, and no settings yet.
func requirementsOf(c *plan.Plan) *report.Recommendation {
	r := &report.Recommendation{
		Pause: c.Request.Pause, Delay: c.Request.Delay, ClockJump: c.Request.ClockJump, Outage: c.Request.Outage, MaxFailover: c.Request.MaxFailover,
		ModelOnly: c.Entry.RunAgainst == "",
	}
	if work, ok := c.Duration("work"); ok && c.Given(work.Flag) && work.Value.Sign() > 0 {
		r.Work = c.AsGiven(work)
	}
	return r
}

// fill searches for settings, and describes them in r. If none meet all requirements, it says what
// stands in the way, and looks for a concession.
func fill(e *evaluator, r *report.Recommendation) error {
	chosen, found, fast := chooseInPartitionIfPossible(e)
	r.Varied = e.varied()
	r.Fixed = e.fixed()
	if e.undecided {
		return nil
	}
	if !found {
		r.Obstacle, r.Remedy = obstacle(e)
		return concede(e, r)
	}

	r.Conflict = !fast
	addSettings(e, chosen, r)
	options := map[string]string{}
	if !r.Keep {
		options = report.OptionValues(r.Settings)
	}
	if err := addCommand(e, options, r); err != nil {
		return err
	}
	if err := addFigures(e, chosen, r); err != nil {
		return err
	}
	if err := recheck(e, options); err != nil {
		return err
	}

	if !r.Conflict {
		return nil
	}
	if err := concede(e, r); err != nil {
		return err
	}
	if r.Concession == nil {
		r.Remedy.Advice = renewalAdvice(e)
	}
	return nil
}

// chooseInPartitionIfPossible is [choose], but drops safety in a partition if no settings have it. That is a
// must only if the product's tuning promises it.
func chooseInPartitionIfPossible(e *evaluator) (c choice, found, fast bool) {
	c, found, fast = choose(e)
	partitionOptional := e.partition != nil && !e.tuning.Partition
	if found || !partitionOptional {
		return c, found, fast
	}
	e.dropPartition()
	return choose(e)
}

// addSettings adds the chosen options to r, and whether they are safe in a partition.
func addSettings(e *evaluator, chosen choice, r *report.Recommendation) {
	r.Keep = chosen == e.present && e.enabled == nil
	if e.lock.Library && !e.lock.Given(e.lease.Flag) {
		r.AssumedLease = durationText(e.present.lease)
	}

	r.Settings = e.changes(chosen)
	r.Options = report.OptionFlags(r.Settings)

	// The two surveys differ if safety in a partition needs parameters that the user lacks.
	r.Partition = e.partition == e.safety
	if !r.Partition && e.partition != nil {
		r.Caution = e.tuning.PartitionCaution
	}
}

// addCommand adds to r the check that confirms the options, unless they miss the failover time.
func addCommand(e *evaluator, options map[string]string, r *report.Recommendation) error {
	change := plan.Change{Options: options}
	partitionIsTheReason := r.Partition && !isAsked(r) && e.lock.Request.Faults == ""
	if partitionIsTheReason {
		change.Faults = "partition=1"
	}

	confirming, err := e.lock.With(change)
	if err != nil {
		return err
	}
	if !r.Conflict {
		r.Command = verdict.RequirementsCommand(confirming)
	}
	return nil
}

// addFigures adds to r the figures before and after the change, and whether it gives up a margin.
func addFigures(e *evaluator, chosen choice, r *report.Recommendation) error {
	if err := addSafetyFigures(e, chosen, r); err != nil {
		return err
	}
	addAvailabilityFigures(e, chosen, r)

	// A slower failover is the expected price of a longer lease, so it is no trade.
	losesMargin := slices.ContainsFunc(r.Figures, func(f report.FigureChange) bool { return f.Worse && f.Figure != "failover" })
	r.Shorter = chosen.below(e.present)
	r.Trade = r.Shorter || losesMargin || r.NoLongerSurvived != nil
	return nil
}

// concede sets r.Concession if there is one, or records that this is undecided.
func concede(e *evaluator, r *report.Recommendation) error {
	if !isAsked(r) {
		return nil
	}
	// The main result stands, even if these further searches are undecided.
	partition := e.partition
	undecided := e.undecided
	defer func() {
		e.partition = partition
		e.undecided = undecided
	}()

	chosen, concession := chooseWithConcession(e)
	if concession == nil {
		r.ConcessionUndecided = e.undecided
		return nil
	}
	after, err := e.safety.Revised(e.before, e.trial(chosen).values)
	if err != nil {
		return err
	}
	if after.Limit != nil { // the user could not judge the trade
		r.ConcessionUndecided = true
		return nil
	}
	concession.NoLongerSurvived = noLongerSurvived(e.before, after)
	concession.Settings = e.changes(chosen)
	options := report.OptionValues(concession.Settings)
	confirming, err := e.lock.With(plan.Change{Options: options})
	if err != nil {
		return err
	}
	concession.Command = verdict.RequirementsCommand(confirming)
	r.Concession = concession
	return recheck(e, options)
}

// chooseWithConcession returns settings that meet the user's requirements once we drop our own: the
// headroom, safety in a partition, or both. The headroom goes first, so settings that are said to be
// unsafe in a partition really are. The concession is nil if there are no such settings.
func chooseWithConcession(e *evaluator) (choice, *report.Concession) {
	concessions := []report.Concession{{Headroom: true}}
	if e.partition != nil {
		concessions = append(concessions, report.Concession{Partition: true}, report.Concession{Headroom: true, Partition: true})
	}
	for _, concession := range concessions {
		if e.undecided {
			break
		}
		e.setHeadroom(!concession.Headroom)
		if concession.Partition {
			e.dropPartition()
		}
		if chosen, _, meetsAll := choose(e); meetsAll && !e.undecided {
			return chosen, &concession
		}
	}
	return choice{}, nil
}

// recheck checks recommended options as the user will give them, without the search's shortcuts.
// If they fail, the search has a bug, and recheck returns an internal error.
func recheck(e *evaluator, options map[string]string) error {
	change := plan.Change{Options: options, Task: "settings"}
	if e.lock.SingleFaults() == nil {
		change.Faults = cmp.Or(e.lock.Request.Faults, "none")
	}
	answer := probe.Try(e.ctx, e.lock, change, plan.Effort{First: true})
	if answer.Err != nil {
		return answer.Err
	}
	configured := answer.Plan
	e.limit = cmp.Or(e.limit, answer.Limit)

	failed := answer.Verdict == checker.Unsafe
	product, err := availability.ProductOf(&configured.Config)
	hasLoops := err == nil
	if hasLoops && !failed {
		failed = e.productOutlasts(product) == sweep.Unsafe
	}
	if failed {
		return &checker.InternalError{Model: configured.Name, Reason: fmt.Sprintf("the recommendation %v fails its re-check", options)}
	}
	return nil
}

// obstacle says, as a clause, which requirement no settings meet, and what would help.
func obstacle(e *evaluator) (string, report.OutageRemedy) {
	// What fails with the most generous durations fails with all.
	generous := e.present
	if e.deadline != nil {
		generous.deadline = e.longestDeadline()
	}
	generous = e.withAmpleLease(generous)

	if product := e.trial(generous).product; product != nil {
		for _, kind := range e.kinds {
			remedy, known := product.Remedy(string(kind), e.outage)
			if known && e.loops.Outlasts(product, e.outage, kind) == sweep.Unsafe {
				return "no durations keep the lock through the outage if " + kind.Clause(), vetted(e, remedy, product.RemedyParams(string(kind), e.outage))
			}
		}
		pause := e.lock.Request.Pause
		length := subject.WithHeadroom(parseDuration(pause))
		remedy, known := product.Remedy("pause", length)
		if known && pause != "" {
			return "no lease makes the pause safe", vetted(e, remedy, product.RemedyParams("pause", length))
		}
	}

	leases := e.leases(e.present, subject.RoundValues())
	why := fmt.Sprintf("no %s of up to %s is enough", e.lease.Name, durationText(leases[len(leases)-1]))
	if faults := e.lock.Request.Faults; faults != "" && faults != "none" {
		why += " with --faults " + faults
	}
	return why, report.OutageRemedy{}
}
