package caveat

import (
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

// This file decides whether a result rests on work that finishes within the lease. Fencing alone does
// not settle that: a fenced job that reads first can still lose an update if it overruns.

// The parameter with which a library model, or a copy of one, lets the work outlast the lease.
const HoldFlag, HoldOverruns = "hold", "overruns"

// withWorkAssumption corrects the main assumption of a check by the effect of overrunning work.
func (c check) withWorkAssumption(main report.CaveatList) report.CaveatList {
	isAboutWork := func(caveat report.Caveat) bool { return caveat.About == report.AboutWorkInLease }
	switch {
	case c.Overrun == subject.OverrunHarmless && !c.renews(): // a model's own assumption is about renewals too
		return slices.DeleteFunc(main, isAboutWork)
	case c.Overrun == subject.OverrunBreaks && !slices.ContainsFunc(main, isAboutWork):
		return slices.Concat(workAssumption(c.spec()), main)
	}
	return main
}

func (c check) renews() bool {
	renewal := Renewal(c.Config)
	return renewal == nil || renewal.Every != ""
}

// spec returns the library's file of the check's lock, or of the lock that it is a copy of.
func (c check) spec() string {
	if c.Library {
		return c.Entry.Spec
	}
	original, _ := specs.Find(c.Model.Head.BasedOn.Name)
	return original.Spec
}

// workAssumption returns that caveat in the words of the first entry of a spec that has it.
func workAssumption(spec string) report.CaveatList {
	entries, _ := specs.Entries() // the check has loaded them
	for _, entry := range entries {
		if entry.Spec == spec && boundsWork(entry.Assumes) {
			return report.CaveatList{caveatOf(entry.Assumes)}
		}
	}
	return nil
}

func boundsWork(assumes specs.Assumption) bool { return assumes.Unless[HoldFlag] == HoldOverruns }
