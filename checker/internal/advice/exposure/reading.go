package exposure

import (
	"context"
	"math/big"
	"slices"
	"strings"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
)

// This file tries the two jobs that fenced writes do not protect. In one, two holders read the
// same balance, and then write with their tokens in order. The other has an effect outside storage.

const lostUpdate, mutualExclusion = "no-lost-update", "mutual-exclusion"

// bothAct returns how two clients of a guarded lock can both act as holder, or nil.
func (t *table) bothAct(ctx context.Context) *report.FaultEffect {
	if !t.guarded(nil) || slices.Contains(t.p.Properties, mutualExclusion) {
		return nil
	}
	e := t.firstHarm(ctx, nil, mutualExclusion, []string{"pause", "partition"})
	if e.Flags = strings.TrimSpace("--property " + mutualExclusion + " " + e.Flags); e.Outcome != report.Breaks {
		return nil
	}
	return &e
}

// readingAdvice decides a job that reads, under the check's faults and each of some more.
func (t *table) readingAdvice(ctx context.Context, more []string) *report.ReadingJob {
	if t.fencesOnlyWrites() && !slices.Contains(more, "pause") { // its users expect it to withstand any pause
		more = append([]string{"pause"}, more...)
	}
	return t.reading(ctx, nil, more)
}

func (t *table) fencesOnlyWrites() bool {
	return t.p.Fenced(t.p.Settings.Params) && t.p.FencedReads() != nil
}

// fenceReads records whether fenced reads repair the job of [table.readingAdvice], which may be nil.
func (t *table) fenceReads(ctx context.Context, job *report.ReadingJob, more []string) {
	if job == nil || job.Outcome != report.Breaks || !t.fencesOnlyWrites() {
		return
	}
	if repaired := t.readingWith(ctx, nil, slices.Compact(append([]string{job.Fault}, more...))); repaired.Outcome == report.Harmless {
		job.Flags, job.Repaired = repaired.Flags, repaired.Claim
	}
}

// readingWith decides a job that reads under a repair, with fenced reads if the lock then has a token.
func (t *table) readingWith(ctx context.Context, repair params, more []string) *report.ReadingJob {
	var reads params
	if t.p.Fenced(subject.Merged(t.p.Settings.Params, repair)) {
		reads = t.p.FencedReads()
	}
	job := t.reading(ctx, subject.Merged(repair, reads), more)
	if job != nil && job.Outcome == report.Harmless {
		job.Flags = phrase.Flags(reads)
	}
	return job
}

// reading returns nil if the lock protects no data, or the check has a workload of its own.
func (t *table) reading(ctx context.Context, repair params, more []string) *report.ReadingJob {
	p := t.p
	workload := p.FlagOf("workload")
	switch {
	case !words.LosesData(p.Properties[0]) && (p.Library || p.FencingGuard() == ""):
		return nil
	case !p.Offers(workload, "rmw") && slices.Contains(p.Properties, lostUpdate): // its job always reads
		return nil
	case !p.Offers(workload, "rmw"):
		return &report.ReadingJob{Outcome: report.NotModelled}
	case p.Settings.Params[workload] != "write" && !p.Reads():
		return nil
	}
	e := t.firstHarm(ctx, subject.Merged(repair, params{workload: "rmw"}), lostUpdate, more)
	job := &report.ReadingJob{Outcome: e.Outcome, Fault: e.Kind, Claim: e.Claim, ShownBy: strings.TrimSpace("--" + workload + " rmw " + e.Flags)}
	if len(p.Asked.Properties)+len(p.Entry.Properties) > 0 && !slices.Contains(p.Asked.Properties, "all") {
		job.ShownBy += " --property " + lostUpdate
	}
	return job
}

// firstHarm looks for a violation of a property with other parameters: under the check's own faults,
// and then under each of some more. The effect has a kind and flags only if it needs one of those.
func (t *table) firstHarm(ctx context.Context, change params, property string, more []string) report.FaultEffect {
	decide := func(c subject.Change) cell {
		c.Properties = []string{property}
		q, ok := t.derive(ctx, scenario{repair: change}, c)
		if !ok {
			return undecided
		}
		return t.classify(ctx, q, t.budget.reading)
	}
	has := func(kind string) int {
		return slices.IndexFunc(t.p.Settings.Faults, func(f murphi.FaultBudget) bool { return f.Kind == kind })
	}
	// One of the check's faults usually suffices, whereas all together can take millions of states.
	if i := has("pause"); i >= 0 && len(t.p.Settings.Faults) > 1 {
		if c := decide(subject.WithFaults(t.p.Config, t.p.Settings.Faults[i].String())); c.Outcome == report.Breaks {
			return c.FaultEffect
		}
	}
	result := decide(subject.WithFaults(t.p.Config, listed(t.p.Settings.Faults))).FaultEffect
	for _, kind := range more {
		covered := has(kind) >= 0 && !t.p.Asked.Timed && result.Outcome == report.Harmless
		if result.Outcome == report.Breaks || covered || !slices.Contains(t.p.Model.FaultKinds(), kind) {
			continue
		}
		under, flag := t.under(kind, nil), ""
		if lease, ok := t.p.Duration("lease"); ok && kind == "pause" && t.p.Asked.Timed && t.guarded(change) && t.p.BoundFlag(kind) != "" {
			flag = t.p.BoundFlag(kind)
			under.Durations[flag] = lease.Dimension.Text(new(big.Rat).Mul(lease.Value, big.NewRat(report.LeaseFactor, 1)))
		}
		if c := decide(under); c.Outcome == report.Breaks {
			result = c.FaultEffect
			result.Kind, result.Flags = kind, t.flagsOf(c.check, flag)
		} else if c.Outcome == report.NotDecided {
			result = undecided.FaultEffect
		}
	}
	return result
}
