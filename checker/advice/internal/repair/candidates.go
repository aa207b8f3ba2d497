package repair

import (
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// params are values of a model's parameters, by flag.
type params = map[string]string

// A candidate is a change that may stop a violation.
type candidate struct {
	report.Remedy
	undoes   bool // it undoes a flag of the request
	declared bool // the model or the catalogue names it as a repair
	targeted bool // it is meant only for one of the check's faults
}

// candidates returns the changes to try, the most useful first.
func candidates(check *plan.Plan, violation *checker.PropertyResult) []candidate {
	list := candidateList{check: check, current: check.Values()}
	for _, reversal := range cause.Reversals(&check.Config) {
		// A user whose renewal is wrong wants a right one, and not the default, which is none.
		setsSameFlags := func(r specs.Repair) bool { return r.OnlyFor == nil && sameFlags(r.Params, reversal.Params) }
		if i := slices.IndexFunc(check.Repairs(), setsSameFlags); i >= 0 && !check.Fenced(check.Repairs()[i].Params) {
			list.add(check.Repairs()[i], candidate{undoes: true, declared: true})
		}
		list.add(reversal, candidate{undoes: true})
	}
	// The remaining repairs protect data, so they cannot help a client that starves.
	if violation.Kind == checker.KindLeadsTo {
		return list.all
	}

	for _, repair := range check.Repairs() {
		if slices.ContainsFunc(repair.OnlyFor, check.Enables) {
			list.add(repair, candidate{declared: true, targeted: true})
		}
	}

	fenced := check.Fenced(list.current)
	if fenced {
		list.add(specs.Repair{Params: check.FencedReads(), Title: "let storage check the token on reads too"}, candidate{declared: true})
	}
	for _, repair := range check.Repairs() {
		if repair.OnlyFor == nil {
			list.add(repair, candidate{declared: true})
		}
	}

	// A protocol that shows one bug declares only the repair of that bug, but needs fencing too.
	guard := check.FlagOf("guard")
	isProtocol := check.Catalogued() && check.Entry.Base == ""
	offersFencing := slices.ContainsFunc(list.all, func(c candidate) bool { return check.Fenced(c.Params) })
	if isProtocol && !fenced && !offersFencing && check.FencingGuard() != "" {
		list.add(specs.Repair{Params: params{guard: check.FencingGuard()}, Title: "storage rejects stale fencing tokens"}, candidate{})
	}

	// A job that only writes has no version to compare. In a queue, the second holder would read
	// the new version and apply the same job again.
	if check.Reads() && !check.Entry.SameJob && check.Offers(guard, subject.VersionGuard) {
		list.add(versionCheck(check), candidate{})
	}
	return list.all
}

// sameFlags reports whether two changes set the same parameters, to whatever values.
func sameFlags(a, b params) bool {
	return maps.EqualFunc(a, b, func(string, string) bool { return true })
}

// versionCheck returns the repair in which storage compares the version that the job has read.
func versionCheck(check *plan.Plan) specs.Repair {
	guard := check.FlagOf("guard")
	repair := specs.Repair{
		Params: params{guard: subject.VersionGuard},
		Title:  "write only if the row's version is still the one that was read, and otherwise compute the write again in a new transaction",
	}
	// The model's storage never fails. But if the data is in the lock's store, a fault that loses
	// the lock can lose the latest version too.
	if check.DataInLockStore() {
		repair.NotFor = []string{"failover", "restart", "stale-leader"}
	}
	return repair
}

// A candidateList collects the distinct repairs that suit a check.
type candidateList struct {
	check   *plan.Plan
	current params // every parameter and duration of the check
	all     []candidate
}

// add completes a candidate with a repair, and appends it if the repair suits the check. Of two
// candidates with the same effect, the first keeps its place and a declared one gives the title.
func (l *candidateList) add(repair specs.Repair, added candidate) {
	repair = l.withFencedReads(repair)
	if !l.suits(repair) {
		return
	}
	repair.Title += reliedOn(l.check, repair.Params)
	added.Remedy = report.Remedy{Flags: phrase.Flags(repair.Params), Params: repair.Params, Title: repair.Title, NotFor: repair.NotFor}

	repaired := subject.Merged(l.current, repair.Params)
	same := slices.IndexFunc(l.all, func(c candidate) bool { return maps.Equal(subject.Merged(l.current, c.Params), repaired) })
	switch {
	case same < 0:
		l.all = append(l.all, added)
	case added.declared && !l.all[same].declared:
		l.all[same].Remedy = added.Remedy
		l.all[same].declared = true
	}
}

// withFencedReads extends a repair that adds fencing to the job's read, if it has one. Otherwise
// two holders could read the same balance, and then write with their tokens in order.
func (l *candidateList) withFencedReads(repair specs.Repair) specs.Repair {
	guard := l.check.FlagOf("guard")
	addsFencing := l.check.Fenced(repair.Params) && repair.Params[guard] != l.current[guard]
	if addsFencing && l.check.Reads() && l.check.FencedReads() != nil {
		repair.Params = subject.Merged(repair.Params, l.check.FencedReads())
		repair.Title += ", with the token on reads too"
	}
	return repair
}

// suits reports whether a repair is worth trying on the check.
func (l *candidateList) suits(repair specs.Repair) bool {
	// Some repairs survive a fault only because the model simplifies it. For example, a real
	// failover also loses the data that a repair has moved into the lock's store.
	ruledOut := slices.ContainsFunc(l.check.Settings.Faults, func(f murphi.FaultBudget) bool { return slices.Contains(repair.NotFor, f.Kind) })
	changesJob := repair.Params[l.check.FlagOf("workload")] != ""
	changesNothing := subject.Includes(l.current, repair.Params)
	fencesAbsentRead := !l.check.Reads() && maps.Equal(repair.Params, l.check.FencedReads())
	applies := subject.Includes(l.current, repair.When)
	return applies && !ruledOut && !changesJob && !changesNothing && !fencesAbsentRead
}

// practical reports whether users can make a change. They cannot change their product's code, nor
// meet a restriction on the faults, such as that a holder never pauses after some step.
func practical(check *plan.Plan, change params) bool {
	for flag, value := range change {
		editsProduct := slices.Contains(check.Entry.CannotChange, flag) && value != check.DefaultOf(flag)
		inUsersCode := value == subject.VersionGuard && check.Entry.Recipe == specs.VersionCheck
		if editsProduct && !inUsersCode {
			return false
		}
	}

	present := check.Restrictions(check.Settings.Params)
	for _, restriction := range check.Restrictions(subject.Merged(check.Settings.Params, change)) {
		isNew := !slices.ContainsFunc(present, func(r specs.Restriction) bool { return r.Text == restriction.Text })
		if isNew {
			return false
		}
	}
	return true
}
