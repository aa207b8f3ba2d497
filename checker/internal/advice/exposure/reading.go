package exposure

import (
	"slices"

	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// A model's job is one blind write by default, but a real job reads a balance and writes it
// back. Fenced writes do not protect such a job: two holders can read the same value, and
// then write with their tokens in order.

const lostUpdate, staleWrite = "no-lost-update", "no-stale-write"

// ownFaults stands for the check's own faults, together, in a list of kinds.
const ownFaults = ""

// eachFault returns some kinds and a pause, which is the fault that a fencing token is for.
func eachFault(kinds []string) []string {
	return append([]string{"pause"}, slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return kind == "pause" })...)
}

// besideSafe returns the faults under which a SAFE is taken to cover a job that reads. The reader
// of a fenced lock's SAFE also expects it to withstand any pause. That lock's own faults are
// tried one by one, because together they can take millions of states.
func (t *table) besideSafe(repair params) []string {
	values := subject.Merged(t.p.Settings.Params, repair)
	if !t.p.Fenced(values) || !t.p.Asked.Timed && t.fencedReads(repair) == nil {
		return []string{ownFaults}
	}
	var kinds []string
	for _, f := range t.p.Settings.Faults {
		kinds = append(kinds, f.Kind)
	}
	return eachFault(kinds)
}

// fencedReads returns what a fencing repair needs in addition to protect a job that reads, or nil.
func (t *table) fencedReads(repair params) params {
	if values := subject.Merged(t.p.Settings.Params, repair); !t.p.Fenced(values) || values[t.p.FlagOf("reads")] == "fenced" {
		return nil
	}
	return advice.FencedReads(t.p)
}

// readingAdvice decides a job that reads under some faults, as the lock is and then with fenced
// reads. It returns nil if the lock protects no data, or the check has a workload of its own.
func (t *table) readingAdvice(kinds []string) *report.ReadingJob {
	p := t.p
	job, repair := t.reading(nil, kinds), advice.FencedReads(p)
	if job == nil || job.Outcome != report.Breaks || repair == nil || !p.Fenced(p.Settings.Params) && p.FencingGuard() == "" {
		return job
	}
	flags := phrase.Flags(repair)
	if !p.Fenced(p.Settings.Params) {
		repair[p.FlagOf("guard")], flags = p.FencingGuard(), "--fencing "+flags
	}
	if t.reading(repair, kinds).Outcome == report.Harmless {
		job.Flags = flags
	}
	return job
}

// reading returns the worst that some faults, each alone, do to a job that reads.
func (t *table) reading(repair params, kinds []string) *report.ReadingJob {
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
	s := scenario{fault: kinds[0], reads: true, repair: repair}
	if t.effect(s).Outcome == report.Breaks { // most locks fail at once, under a pause
		return &report.ReadingJob{Outcome: report.Breaks}
	}
	effects := t.column(s, kinds)
	for _, worst := range []report.Outcome{report.Breaks, report.NotDecided} {
		if len(report.WithOutcome(effects, worst)) > 0 {
			return &report.ReadingJob{Outcome: worst}
		}
	}
	return &report.ReadingJob{Outcome: report.Harmless}
}

// searchReading decides whether a job that reads can lose data. A lock whose storage checks its
// writes must not depend on durations, so it is checked untimed, like a pause of any length.
func (t *table) searchReading(s scenario) report.FaultEffect {
	var c subject.Change
	switch {
	case s.fault == ownFaults:
		if s.repair == nil || t.p.Asked.Prove || t.p.Asked.Fair {
			break
		}
		if _, _, safe := t.verifyReading(s.repair); safe { // the repair's Verify needs that search anyway
			return report.FaultEffect{Outcome: report.Harmless}
		}
	case t.p.Asked.Timed && !t.guarded(s.repair) && s.fault != "pause":
		c = subject.WithFaults(t.p.Config, s.fault+"=1")
	default:
		c = subject.Change{Untimed: true, Faults: s.fault}
	}
	c.Properties = []string{lostUpdate}
	if slices.Contains(t.p.Properties, staleWrite) {
		c.Properties = append(c.Properties, staleWrite)
	}
	s.repair = subject.Merged(s.repair, params{t.p.FlagOf("workload"): "rmw"})
	q, err := t.derive(s, c)
	if err != nil {
		return undecided
	}
	a, err := probe.Decide(t.ctx, q, subject.Effort{States: t.budget.reading, First: true})
	t.note(err)
	return report.Classify(a.Result, q.Properties)
}
