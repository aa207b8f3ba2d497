package exposure

import (
	"context"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// This file tries the two jobs that fenced writes do not protect. In one, two holders read the
// same balance, and then write with their tokens in order. The other has an effect outside storage.

const lostUpdate = "no-lost-update"

// readingAdvice is [table.reading] for the lock as it is. If only writes are fenced it tries a
// pause too, because users expect a fenced lock to withstand one.
func (t *table) readingAdvice(ctx context.Context, extraFaults []string) *report.ReadingJob {
	if t.fencesOnlyWrites() && !slices.Contains(extraFaults, "pause") {
		extraFaults = append([]string{"pause"}, extraFaults...)
	}
	job := t.reading(ctx, nil, extraFaults)
	if job != nil {
		job.UnfencedRead = t.fencesOnlyWrites()
	}
	return job
}

// fencesOnlyWrites reports whether storage checks the token on writes, and could on reads but does
// not. A job that reads first may then still lose an update.
func (t *table) fencesOnlyWrites() bool {
	return t.check.Fenced(t.check.Settings.Params) && t.check.FencedReads() != nil
}

// fenceReads tries fenced reads on a job that loses an update although its writes are fenced, and
// records them in the job if they repair it. job may be nil.
func (t *table) fenceReads(ctx context.Context, job *report.ReadingJob, extraFaults []string) {
	if job == nil || job.Outcome != report.Breaks || !t.fencesOnlyWrites() {
		return
	}
	faults := slices.Compact(append([]string{job.Fault}, extraFaults...))
	repaired := t.readingWith(ctx, nil, faults)
	if repaired.Outcome == report.Harmless {
		job.Flags = repaired.Flags
		job.Repaired = repaired.Claim
	}
}

// readingWith is [table.reading] with the reads fenced too, if the repaired lock fences its writes.
func (t *table) readingWith(ctx context.Context, repair params, extraFaults []string) *report.ReadingJob {
	fencedReads := t.fencedReadsWith(repair)
	job := t.reading(ctx, subject.Merged(repair, fencedReads), extraFaults)
	if job != nil && job.Outcome == report.Harmless {
		job.Flags = phrase.Flags(fencedReads)
	}
	return job
}

// fencedReadsWith returns the change to fenced reads if a repaired lock fences its writes, and otherwise nil.
func (t *table) fencedReadsWith(repair params) params {
	if !t.check.Fenced(subject.Merged(t.check.Settings.Params, repair)) {
		return nil
	}
	return t.check.FencedReads()
}

// reading decides whether a job that reads before it writes can lose an update with a repair,
// under the check's faults or one of extraFaults. It returns nil if that question does not arise.
func (t *table) reading(ctx context.Context, repair params, extraFaults []string) *report.ReadingJob {
	check := t.check

	// A user's model may name its properties as it likes, so a fencing guard shows that it has data.
	protectsData := words.LosesData(check.Properties[0]) || !check.Library && check.FencingGuard() != ""
	if !protectsData {
		return nil
	}

	workload := check.FlagOf("workload")
	// An invariant without a condition is checked even if only the other workload reads.
	readsWithoutFlag := !check.Offers(workload, "rmw") || reportsRead(check) && !check.Reads()
	alwaysReads := readsWithoutFlag && slices.Contains(check.Properties, lostUpdate)
	if alwaysReads {
		return nil
	}
	if !check.Offers(workload, "rmw") {
		return &report.ReadingJob{Outcome: report.NotModelled}
	}
	hasAnotherJob := check.Settings.Params[workload] != "write" && !check.Reads()
	if hasAnotherJob {
		return nil
	}

	effect := t.firstHarm(ctx, subject.Merged(repair, params{workload: "rmw"}), lostUpdate, extraFaults)
	shownBy := strings.TrimSpace("--" + workload + " rmw " + effect.Flags)

	// The workload selects its property only if neither the request nor the catalogue lists others.
	listsProperties := len(check.Request.Properties) > 0 || len(check.Entry.Properties) > 0
	if listsProperties && !slices.Contains(check.Request.Properties, "all") {
		shownBy += " --property " + lostUpdate
	}
	return &report.ReadingJob{Outcome: effect.Outcome, Fault: effect.Kind, Claim: effect.Claim, ShownBy: shownBy}
}

// reportsRead reports whether a rule of the model tells its observer of a read.
func reportsRead(check *plan.Plan) bool {
	return slices.ContainsFunc(check.Model.Properties, func(p *syntax.Rule) bool {
		return p.Title == lostUpdate && p.Ann.WhenCalled != nil && !p.Uncalled
	})
}

// firstHarm looks for a violation of a property with changed parameters: under the check's own
// faults, and then under each of extraFaults alone. The effect has a kind and flags only if it
// needs an extra fault.
func (t *table) firstHarm(ctx context.Context, changed params, property string, extraFaults []string) report.FaultEffect {
	// With two clients, compiling the model without stalls costs more than these searches.
	clients, _ := strconv.Atoi(t.check.Settings.Params[t.check.FlagOf("clients")])
	effort := plan.Effort{Budget: t.budget.Reading, ForgetStalls: clients > 2 && t.guarded(changed) && property == lostUpdate}

	decide := func(faults plan.Change) cell {
		faults.Properties = []string{property}
		derived, ok := t.derive(ctx, scenario{repair: changed}, faults)
		if !ok {
			return undecided
		}
		return t.classifyWith(ctx, derived, effort)
	}

	// A pause usually suffices, whereas all the check's faults together can take millions of states.
	ownFaults := t.check.Settings.Faults
	pauses, hasPauses := t.check.Budget("pause")
	if hasPauses && len(ownFaults) > 1 {
		paused := decide(plan.WithFaults(&t.check.Config, pauses.String()))
		if paused.Outcome == report.Breaks {
			return paused.FaultEffect
		}
	}
	result := decide(plan.WithFaults(&t.check.Config, murphi.FaultList(ownFaults))).FaultEffect
	if result.Outcome == report.Breaks {
		return result
	}

	for _, kind := range extraFaults {
		// A timed check has tried its own faults only at their given lengths.
		knownHarmless := t.check.Enables(kind) && !t.check.Request.Timed && result.Outcome == report.Harmless
		if knownHarmless || !slices.Contains(t.check.Model.FaultKinds(), kind) {
			continue
		}

		fault, lengthFlag := t.withExtraFault(kind, changed)
		extra := decide(fault)
		switch extra.Outcome {
		case report.Breaks:
			extra.Kind = kind
			extra.Flags = t.flagsOf(extra.check, lengthFlag)
			return extra.FaultEffect
		case report.NotDecided:
			result = undecided.FaultEffect
		}
	}
	return result
}

// withExtraFault returns the change to one kind of fault alone. A guard should withstand any
// pause, so in a timed check of a guarded lock the pause lasts many leases. lengthFlag then names
// the duration that says so.
func (t *table) withExtraFault(kind string, repair params) (change plan.Change, lengthFlag string) {
	change = t.withFault(kind, nil)
	wantsLongPause := kind == "pause" && t.check.Request.Timed && t.guarded(repair)
	lease, hasLease := t.check.Duration("lease")
	lengthFlag = t.check.BoundFlag(kind)
	if !wantsLongPause || !hasLease || lengthFlag == "" {
		return change, ""
	}

	length := new(big.Rat).Mul(lease.Value, big.NewRat(report.LeaseFactor, 1))
	change.Durations[lengthFlag] = lease.Dimension.Text(length)
	return change, lengthFlag
}
