package exposure

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// versionProtocol is the library's model of a version check on its own. Its clients interleave in
// every way, so it covers any lock whose model has no such guard.
const versionProtocol = "cas"

// comparesVersion reports whether storage makes the version check. That ignores tokens and the
// order of grants, and without those variables a search has about a third of the states.
func comparesVersion(q subject.Check) bool {
	return q.Settings.Params[q.FlagOf("guard")] == subject.VersionGuard
}

// addVersion offers the version check where a lock can lose data, and its own repair (c, which
// may be nil) leaves that possible or has no recipe. broken is what the lock suffers as it is.
func (t *table) addVersion(e *report.Exposure, c *choice, broken []report.FaultEffect) {
	if !t.suitsVersion() {
		return
	}
	left := broken
	if c != nil {
		left = t.effectsWith(c)
	}
	left = slices.DeleteFunc(slices.Clone(left), func(f report.FaultEffect) bool { return !t.losesData(f) })
	if len(left) == 0 && (!e.VersionCheck || !slices.ContainsFunc(broken, t.losesData)) {
		return
	}
	e.Version = t.version(left)
	e.VersionFirst = e.Version != nil && len(left) > 0 && t.yieldsToVersion(c, broken, left)
}

// yieldsToVersion reports whether the version check ranks above the lock's own repair, which
// still loses data under the faults that are left.
func (t *table) yieldsToVersion(c *choice, broken, left []report.FaultEffect) bool {
	switch {
	case c == nil:
		return true
	case c.Undoes || c.after != nil: // what broke the lock is undone first
		return false
	case t.p.Fenced(c.Params): // both change storage, and only the token can fail
		return true
	}
	// A product's own setting comes first if it stops all that was found.
	remains := func(f report.FaultEffect) bool { return report.EffectOf(left, f.Kind).Outcome != "" }
	return t.p.Entry.Base != "" && (!c.works() || slices.ContainsFunc(broken, remains))
}

// suitsVersion reports whether a version check can answer the check. The job must be one write
// or one update, in the user's own code: a tool such as Liquibase makes its writes itself.
func (t *table) suitsVersion() bool {
	p := t.p
	guard, job := p.FlagOf("guard"), p.Settings.Params[p.FlagOf("workload")]
	ownCode := p.Entry.Recipe == specs.VersionCheck || p.Entry.Recipe != "" && !slices.Contains(p.Entry.CannotChange, guard)
	chosenProperties := len(p.Asked.Properties)+len(p.Asked.Invariants) > 0 && !slices.Contains(p.Asked.Properties, "all")
	return ownCode && p.Settings.Params[guard] != subject.VersionGuard && slices.Contains([]string{"", "write", "rmw"}, job) &&
		!chosenProperties && !p.Asked.Prove && !p.Asked.Fair
}

// version returns the version check, if it is SAFE under the check's faults and withstands those
// that other repairs leave.
func (t *table) version(left []report.FaultEffect) *report.Fix {
	p := t.p
	fix := &report.Fix{Title: "storage accepts a write only if the record's version is still the one that was read", Reading: &report.ReadingJob{Outcome: report.Harmless}}
	underAnyLock := func() *report.Fix {
		if q, err := p.With(subject.Change{Protocol: versionProtocol}); err != nil || !t.safe(q) {
			return nil
		}
		fix.Command = versionProtocol
		return fix
	}
	if !p.Offers(p.FlagOf("guard"), subject.VersionGuard) {
		return underAnyLock()
	}
	repair := params{p.FlagOf("guard"): subject.VersionGuard, p.FlagOf("workload"): "rmw"}
	fix.Flags, repair = phrase.Flags(repair), subject.Merged(repair, t.smallCluster())
	kinds := t.kinds
	if t.budget == checkBudget {
		kinds = slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return report.EffectOf(left, kind).Outcome == "" })
	}
	verdict := checker.Unsafe
	subject.Together(p.Config, func() {
		if q, err := p.With(subject.Change{Task: fix.Flags, Params: repair}); err == nil {
			verdict = t.verdict(q)
		}
	}, func() {
		fix.Faults = t.column(scenario{repair: t.unrestricted(repair)}, kinds)
	})
	switch {
	case verdict == checker.Unsafe || len(report.WithOutcome(fix.Faults, report.Breaks)) > 0:
		return nil
	case verdict == checker.Incomplete: // this lock has too many states
		return underAnyLock()
	}
	fix.Command = p.CommandWith(repair)
	return fix
}
