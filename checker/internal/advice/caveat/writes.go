package caveat

import (
	"slices"

	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/internal/advice/subject"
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

// NoteDelayLimit adds that assumption to a report that has a limit on delays, whatever its verdict.
func NoteDelayLimit(config *subject.Config, r *report.Report) {
	for _, c := range (check{config}).awaitedWrite() {
		if !slices.ContainsFunc(r.CaveatList, func(known report.Caveat) bool { return known.Condition == c.Condition }) {
			c.Text = "A limit on delays assumes that " + c.Condition + "."
			r.CaveatList, r.Caveats = append(r.CaveatList, c), append(r.Caveats, c.Text)
		}
	}
}

// deadHoldersWrite states that storage does not finish a crashed holder's write late. A check
// with delays, or with the user's latency, tests that instead.
func (c check) deadHoldersWrite() report.CaveatList {
	if !c.enables([]string{"crash"}) || c.Asked.Timed && c.Given(c.FlagOf("travel")) ||
		!c.lateWriteMayHarm() || !relevance.Uses(c.Config, c.FlagOf("lease")) {
		return nil
	}
	return report.CaveatList{report.Assumption(report.CaveatPrecondition, "a dead holder's write ends within what is left of its lease", "")}
}

func (c check) offersWriteTimeout() bool {
	return slices.ContainsFunc(c.Model.Head.Unset, func(d *syntax.DurationAnn) bool { return d.Flag() == subject.WriteTimeoutFlag })
}

// lateWriteMayHarm reports whether the job is the library's, and storage's guard leaves a write
// that outlives its hold able to violate a property. A user's own job may model timeouts itself.
func (c check) lateWriteMayHarm() bool {
	libraryJob := c.offersWriteTimeout() || slices.ContainsFunc(roles.Rules(c.Model, "deliver"), func(r *syntax.Rule) bool { return c.inLibrary(r.Start) })
	params := c.Settings.Params
	switch guard := params[c.FlagOf("guard")]; {
	case !libraryJob:
		return false
	case !c.Fenced(params):
		return guard == "none" || guard == "plain-check"
	}
	return c.Entry.NoToken || c.Reads() && params["reads"] != "fenced" || params["workload"] == "two-resources" ||
		slices.Contains(c.Properties, "no-write-after-newer-grant")
}
