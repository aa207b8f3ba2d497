package explore

import (
	"cmp"
	"context"
	"slices"
	"strings"
)

// attempts bounds the runs of a schedule that stays inconclusive, and the rounds to
// confirm a violation.
const attempts = 4

// spareRuns bounds the further runs of a joint takeover in which C came first. With random
// retries, up to half of them do.
const spareRuns = 8

// trial is a schedule with its latest run, and what all its runs have shown.
type trial struct {
	schedule Schedule
	matching matching // of the next run
	run      *run
	history  []*run // all runs, with the latest
	findings
	problem string // why the latest run is inconclusive, or ""

	original *trial // of a repetition; it absorbs the run as soon as that has finished
	absorbed bool   // another trial counts its runs

	runs         int
	searches     int // runs that only showed how to find the request
	promptRuns   int // repetitions right after a violation
	rivalFirst   int // runs in which C took over before A could
	suspects     map[Property]*Violation
	seen, misses map[Property]int // runs with a violation, and conclusive ones without
}

func newTrials(schedules ...Schedule) []*trial {
	var trials []*trial
	for _, s := range schedules {
		trials = append(trials, &trial{schedule: s, suspects: map[Property]*Violation{}, seen: map[Property]int{}, misses: map[Property]int{}})
	}
	return trials
}

// repetitions returns n new trials whose fault hits the same request.
func (tr *trial) repetitions(n int) []*trial {
	trials := newTrials(slices.Repeat([]Schedule{tr.schedule}, n)...)
	for _, again := range trials {
		again.matching = tr.matching
		again.original = tr
	}
	return trials
}

// try runs schedules. It repeats the inconclusive ones, fewer at a time.
func (t *tester) try(ctx context.Context, schedules ...Schedule) ([]*trial, error) {
	trials := newTrials(schedules...)
	t.trials = append(t.trials, trials...)
	pending := slices.Clone(trials)
	for attempt := 0; len(pending) > 0; attempt++ {
		if attempt > 0 {
			t.retries += len(pending)
		}
		if err := t.runAll(ctx, pending, max(1, t.Jobs/(attempt+1))); err != nil {
			return nil, err
		}
		pending = slices.DeleteFunc(pending, func(tr *trial) bool { return !t.needsAnotherRun(tr, trials) })
	}
	return trials, nil
}

func (t *tester) needsAnotherRun(tr *trial, all []*trial) bool {
	uncounted := tr.searches + tr.promptRuns + min(tr.rivalFirst, spareRuns)
	if tr.runs-uncounted >= attempts {
		return false
	}
	if p := tr.obstacle(); p != "" { // one unlucky run must not end the test
		return tr.seen[p] < 2
	}
	if tr.schedule.Reaps() && tr.missed() { // many correct locks never reach it, so it gets one more chance at most
		return len(t.traits.lockKeys) > 0 && tr.runs < 2
	}
	for p := range tr.doubts {
		if !t.Tolerates(p) && !slices.ContainsFunc(all, func(other *trial) bool { return other.suspects[p] != nil }) {
			return true
		}
	}
	return tr.problem != "" && tr.violations[ValidOnAcquire] == nil
}

// obstacle returns a property whose violation in the latest run, without a fault, makes
// it pointless to try faults.
func (tr *trial) obstacle() Property {
	if tr.schedule.fault != "" {
		return ""
	}
	for _, p := range []Property{MutualExclusion, Recoverable, CallsReturn, ValidOnAcquire} {
		affectsOtherRuns := tr.schedule.workload != longHold || p == ValidOnAcquire
		if affectsOtherRuns && tr.witnessed(p) {
			return p
		}
	}
	return ""
}

// witnessed reports whether the clients of the latest run violated a property by what they
// did. A validity that merely outlasts its key leaves the run as useful as any other.
func (tr *trial) witnessed(p Property) bool {
	return tr.violations[p] != nil && tr.violations[p].excess == 0
}

func (tr *trial) record(r *run) {
	tr.run, tr.findings = r, r.checkProperties()
	tr.history = append(tr.history, r)
	tr.problem = tr.findProblem()
	tr.matching = tr.nextMatching()
	searched := tr.matching != r.matching
	tr.searches += count(searched)
	tr.rivalFirst += count(r.rival == rivalCameFirst)
	tr.runs++

	wentWell := tr.problem == "" || tr.missed()
	conclusive := wentWell && !searched && r.rival != rivalCameFirst
	for _, p := range Properties {
		if v := tr.violations[p]; v != nil {
			tr.suspects[p] = v
			tr.seen[p]++
		} else if conclusive && tr.doubts[p] == "" {
			tr.misses[p]++
		}
	}
}

// absorb adds what another trial of the same schedule has shown.
func (tr *trial) absorb(other *trial) {
	other.absorbed = true
	tr.runs += other.runs
	tr.history = append(tr.history, other.history...)
	for _, p := range Properties {
		tr.suspects[p] = cmp.Or(tr.suspects[p], other.suspects[p])
		tr.seen[p] += other.seen[p]
		tr.misses[p] += other.misses[p]
	}
}

func (tr *trial) findProblem() string {
	r := tr.run
	expired := slices.DeleteFunc(r.expiredGrants(), func(c *client) bool { return c.name == "A" && r.network.hit() })
	switch {
	case r.disturbed():
		return r.overload()
	case r.failure != nil:
		return r.failure.Error()
	case r.stalled() != "" && !tr.witnessed(MutualExclusion) && !tr.witnessed(NoWrongRelease):
		return r.stalled()
	case r.stuck != nil && tr.schedule.fault != "" && !r.network.hit():
		return "before the fault, " + r.stuck.text
	case r.rival == rivalCameFirst:
		return "C took over before A could"
	case r.unreached && tr.schedule.Reaps() && len(r.traits.lockKeys) == 0:
		return "no key with LOCK_NAME in its name and a TTL has the same name under two holders"
	case r.unreached && tr.schedule.Reaps():
		return "no rival acquired between the deletion of A's key and its release"
	case r.unreached && tr.schedule.phase == takingOverLate && r.rival == rivalAcquired:
		return "A's late request got no response while C held the lock"
	case r.unreached && tr.schedule.phase == takingOverLate:
		return "C did not take over while A's request was delayed"
	case r.unreached && tr.schedule.inTakeover():
		return "A's timeout or validity was too short for C to try during its takeover"
	case r.unreached:
		return "A did not acquire in time without " + r.serverNames(tr.schedule.nodes)
	case r.hitWrongRequest():
		return "the fault hit another request of A"
	case tr.missed():
		return "A did not send that request, or got no response"
	case tr.violations[ValidOnAcquire] != nil:
		return "a lock that has already expired shows nothing about the other properties"
	case len(expired) > 0:
		return r.explainExpiredGrant(expired[0])
	case tr.witnessed(MutualExclusion) || tr.witnessed(NoWrongRelease) || tr.doubts[MutualExclusion] != "":
		return "" // watching the overlap has used up the holder's time
	}
	return r.inconclusive
}

func (r *run) overload() string {
	return "the machine stalled the test for " + seconds(r.lag) + relieveLoad
}

func (r *run) explainExpiredGrant(c *client) string {
	advice := warmUp
	if slices.ContainsFunc(r.clients, func(other *client) bool { return other.grant != nil && other.grant.at < c.grant.at }) {
		advice = "if the call blocks while another client has the lock, renew once after it, and count until from before that renewal"
	}
	return c.name + "'s validity had ended when it acquired; " + advice
}

// missed reports whether a run that went well never came to the point of its fault.
func (tr *trial) missed() bool {
	r := tr.run
	return tr.schedule.fault != "" && (!r.network.hit() || r.unreached) && r.keptTiming() && r.failure == nil && r.stuck == nil
}

// refusesLease reports whether the command failed with the schedule's own lease.
func (tr *trial) refusesLease() bool {
	return tr.schedule.lease > 0 && tr.run.failure != nil && tr.run.keptTiming()
}

func (tr *trial) progress(finished, planned int) Progress {
	progress := Progress{Finished: finished, Planned: planned, Schedule: tr.schedule}
	var parts []string
	for _, p := range Properties {
		if v := tr.violations[p]; v != nil {
			parts = append(parts, string(p)+": "+v.Summary)
			progress.Violated = append(progress.Violated, p)
		} else if doubt := tr.doubts[p]; doubt != "" {
			parts = append(parts, "inconclusive: "+doubt)
		}
	}
	if tr.problem != "" {
		parts = append(parts, "inconclusive: "+tr.problem)
	} else if tr.run.lacksSecondFault() {
		parts = append(parts, "not reached: the second fault had nothing to hit")
	}
	progress.Outcome = cmp.Or(strings.Join(parts, "; "), "no violation")
	return progress
}
