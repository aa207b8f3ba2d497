package repair

import (
	"slices"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

// Other returns a repair of lost data that needs no other lock server, or nil. It has no command yet.
// Call it after [Search.Fix], with that fix or nil: it runs no search, but omits a repair that one has refuted.
func (s *Search) Other(fix *report.Fix) *report.OtherRepair {
	isAddressed := s.property == staleWrite || s.property == lostUpdate
	hasVersionCheck := s.check.ChecksVersion(s.check.Settings.Params) || fix != nil && s.check.ChecksVersion(fix.Params)
	if !isAddressed || hasVersionCheck || s.check.Entry.SameJob {
		return nil
	}

	// What such a fix leaves is a failure of the store, which would lose the version too.
	if fix != nil && s.check.KeepsDataInLockStore(fix.Params) {
		return nil
	}

	// The entry of a product that cannot change its guard lists this repair only to offer it here.
	inStore := s.inStoreRepair()
	if inStore != nil && !practical(s.check, inStore.Params) {
		return inStore
	}
	if repair := versionCheck(s.check); s.suitsVersionCheck() && s.mayHelp(repair) {
		return &report.OtherRepair{
			Kind:     report.VersionCheckRepair,
			Title:    repair.Title,
			Params:   subject.Merged(repair.Params, params{s.check.FlagOf("workload"): "rmw"}),
			Property: lostUpdate,
		}
	}
	return inStore
}

// inStoreRepair returns the catalogue's repair for data in the lock's store, or nil.
func (s *Search) inStoreRepair() *report.OtherRepair {
	if !s.check.Catalogued() || s.check.DataInLockStore() {
		return nil
	}
	for _, repair := range s.check.Repairs() {
		if repair.Params[s.check.FlagOf("guard")] == subject.InStoreGuard && s.mayHelp(repair) {
			return &report.OtherRepair{Kind: report.InStoreRepair, Title: repair.Title, Params: repair.Params, Property: s.property}
		}
	}
	return nil
}

// suitsVersionCheck reports whether the version check would be a candidate if the job read first.
func (s *Search) suitsVersionCheck() bool {
	check := s.check
	workload := check.FlagOf("workload")
	canRead := check.Reads() || check.Settings.Params[workload] == "write" && check.Offers(workload, "rmw")

	// It lets an old holder write last, so it is no answer to a user who forbids just that.
	forbidsStaleWrite := slices.Contains(check.Request.Properties, staleWrite)
	isOffered := check.Offers(check.FlagOf("guard"), subject.VersionGuard)
	return canRead && isOffered && !forbidsStaleWrite && practical(check, versionCheck(check).Params)
}

// mayHelp reports whether a repair suits the check's faults, and no trial of it has lost data.
func (s *Search) mayHelp(repair specs.Repair) bool {
	list := candidateList{check: s.check, current: s.check.Values()}
	if !list.suits(repair) {
		return false
	}
	for _, t := range s.trials {
		if subject.Includes(t.params, repair.Params) && len(t.set) == 1 && t.answer.Violates(s.goal(t)) {
			return false
		}
	}
	return true
}
