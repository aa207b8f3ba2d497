package caveat

import (
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// awaitedWrite states that a holder waits for a delayed write, however long it takes. A real one
// that times out and releases loses data without any expiry, so no lease makes up for it.
func (c check) awaitedWrite() report.CaveatList {
	// The user chose never, or a timeout that a rule uses. A model may declare one and not use it.
	chosen := c.Given(subject.WriteTimeoutFlag) && (c.offersWriteTimeout() || relevance.Uses(c.Config, subject.WriteTimeoutFlag))
	switch {
	case chosen || !c.lateWriteMayHarm():
		return nil
	case c.offersWriteTimeout():
		return report.CaveatList{report.Assumption(report.CaveatAssumed, "no write times out and lands after the release (--write-timeout)", "")}
	}
	return report.CaveatList{report.Assumption(report.CaveatPrecondition, "no write times out and lands after the release", "")}
}

// NoteDelayLimit adds the assumption that no write times out to a report that has a limit on
// delays, whatever its verdict, unless the report states it already.
func NoteDelayLimit(config *subject.Config, r *report.Report) {
	for _, caveat := range (check{config}).awaitedWrite() {
		stated := slices.ContainsFunc(r.CaveatList, func(known report.Caveat) bool { return known.Condition == caveat.Condition })
		if !stated {
			caveat.Text = "A limit on delays assumes that " + caveat.Condition + "."
			addCaveat(r, caveat)
		}
	}
}

// deadHoldersWrite states the assumption that storage does not finish a crashed holder's write late.
// Its caller skips it if delays are enabled, and a timed check with the user's latency tests that
// instead.
func (c check) deadHoldersWrite() report.CaveatList {
	testsLatency := c.Request.Timed && c.Given(c.FlagOf("travel"))
	if !c.Enables("crash") || testsLatency {
		return nil
	}

	hasLease := c.isTextbookCopy() || relevance.Uses(c.Config, c.FlagOf("lease"))
	reliesOnLease := hasLease && c.lateWriteMayHarm()
	if !reliesOnLease {
		return nil
	}
	return report.CaveatList{report.Assumption(report.CaveatPrecondition, "a dead holder's write ends within what is left of its lease", "")}
}

// isTextbookCopy reports whether the model is based on a lock of the library, but has no durations.
// Its lease waits for a write that is in flight, as the library's does.
func (c check) isTextbookCopy() bool {
	return c.Model.Head.BasedOn != nil && len(c.Model.Head.Durations) == 0
}

// offersWriteTimeout reports whether the model has --write-timeout, and the check leaves it unset,
// so that a holder waits for its write forever.
func (c check) offersWriteTimeout() bool {
	return slices.ContainsFunc(c.Model.Head.Unset, func(d *syntax.DurationAnn) bool { return d.Flag() == subject.WriteTimeoutFlag })
}

// writesNeverTimeOut reports whether the check has a write timeout, but neither a delay nor any latency.
func (c check) writesNeverTimeOut() bool {
	_, hasTimeout := c.DurationOf(subject.WriteTimeoutFlag)
	travel, _ := c.Duration("travel")
	hasLatency := travel.Value != nil && travel.Value.Sign() > 0 && (c.Given(travel.Flag) || !c.Catalogued())
	mayDelay := slices.Contains(c.Model.FaultKinds(), "delay")
	return hasTimeout && mayDelay && !c.Enables("delay") && !hasLatency
}

// lateWriteMayHarm reports whether a write that arrives after its sender has lost the lock can
// violate a property, given storage's guard. It is false for a user's own job, which may model
// timeouts itself.
func (c check) lateWriteMayHarm() bool {
	inLibrary := func(r *syntax.Rule) bool { return c.inLibrary(r.Start) }
	libraryJob := c.offersWriteTimeout() || c.isTextbookCopy() || slices.ContainsFunc(roles.Rules(c.Model, "deliver"), inLibrary)
	if !libraryJob {
		return false
	}

	params := c.Settings.Params
	if !c.Fenced(params) {
		guard := params[c.FlagOf("guard")]
		unguardedCopy := guard == "" && c.isTextbookCopy()
		return unguardedCopy || guard == "none" || guard == "plain-check"
	}

	// Fencing rejects a late write only once the same resource has seen a higher token.
	tokensMayNotRise := c.Entry.NoToken
	unfencedRead := c.Reads() && params["reads"] != "fenced"
	twoResources := params["workload"] == "two-resources"
	forbidsAnyLateWrite := slices.Contains(c.Properties, "no-write-after-newer-grant")
	return tokensMayNotRise || unfencedRead || twoResources || forbidsAnyLateWrite
}
