package gosystem

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model"
	"lockcheck/model/gomodel"
	"lockcheck/model/murphi"
)

// This file has what a check does for package observe.

// unlockedWrite is the failure of a step that writes without the lock, which is a system's only assertion.
var unlockedWrite = murphi.Failure{Kind: murphi.AssertFailed, Detail: words.WriteWithoutLock}

// isUnlockedWrite reports whether the value of a panic is the observer's way to fail that assertion.
func isUnlockedWrite(value any) bool {
	_, is := value.(interface{ FailedAssertion() })
	return is
}

// AssertName names the assertion in results.
func (p *packedSystem) AssertName(int) string { return words.WriteWithoutLock }

// withAssertionFirst puts a write without the lock before the violations that it may cause. Otherwise
// it removes that assertion, because a model need not have an observer.
func withAssertionFirst(properties []checker.PropertyResult) []checker.PropertyResult {
	i := slices.IndexFunc(properties, func(p checker.PropertyResult) bool { return p.Kind == "assert" })
	assertion := properties[i]
	properties = slices.Delete(properties, i, i+1)
	if !report.WritesWithoutLock(assertion) {
		return properties
	}
	return slices.Insert(properties, 0, assertion)
}

// OffersCrossResource reports whether the model has several resources, and the check has left out the order between them.
func (s *System) OffersCrossResource() bool {
	return slices.ContainsFunc(s.declaredConditions, func(c condition) bool { return c.onRequest }) &&
		!slices.ContainsFunc(s.conditions, func(c condition) bool { return c.onRequest })
}

// isClient reports whether a party is a client.
func isClient(party string) bool { return party != gomodel.Service && party != gomodel.Storage }

// observerGoal is the name of the goal that every job and wait can end.
const observerGoal = "recoverable"

// maxHangStates bounds the search for the clients that are stuck.
const maxHangStates = 100_000

// stuckClients names the clients that no reliable steps take out of their wait or job, from the
// last state of a trace. The observer knows only their numbers, so a client's name is the party of
// the step that began its wait or job. It returns nil if there are too many states to tell.
func (s *System) stuckClients(t *checker.Trace) (names []string) {
	if s.busy == nil {
		return nil
	}
	var parties [8]string // by bit
	state := s.starts()[t.StartInstance]
	for _, instance := range t.Instances {
		st := s.steps[instance.Rule]
		next := s.successor(st, state)
		for c := range parties {
			if began := s.busy(next) &^ s.busy(state); began>>c&1 == 1 {
				parties[c] = st.party
			}
		}
		state = next
	}

	stuck := s.alwaysBusy(state)
	for c, party := range parties {
		isStuckClient := stuck>>c&1 == 1 && party != "" && isClient(party)
		if isStuckClient && !slices.Contains(names, party) {
			names = append(names, party)
		}
	}
	return names
}

// leftWithLock returns [checker.Why.LeftWithLock] for a stuck run. The client's last step before it
// leaves must have ended its job without a fault, since its release may then have steps still to take.
func (s *System) leftWithLock(t *checker.Trace) int {
	if s.stopped == nil {
		return 0
	}
	endedJob := map[string]bool{} // by party, in its last step
	state := s.starts()[t.StartInstance]
	for i, instance := range t.Instances {
		st := s.steps[instance.Rule]
		next := s.successor(st, state)
		leaves := st.fault == "" && s.stopped(next) != s.stopped(state)
		holds := model.Observation{Func: "holds", Arg: st.party, Value: "true"}
		if leaves && endedJob[st.party] && slices.Contains(t.Steps[i].State.Observed, holds) {
			return i + 1
		}
		endedJob[st.party] = st.fault == "" && s.busy(state)&^s.busy(next) != 0
		state = next
	}
	return 0
}

// alwaysBusy returns the clients that are busy in every state that reliable steps lead to, or none if those are too many.
func (s *System) alwaysBusy(from []uint64) uint8 {
	busy := s.busy(from)
	known := map[string]bool{keyOf(from): true}
	for open := [][]uint64{from}; len(open) > 0 && busy != 0; open = open[1:] {
		if len(known) > maxHangStates {
			return 0
		}
		for _, st := range s.steps {
			if !st.isReliable() {
				continue
			}
			if next := s.take(st, open[0]); next != nil && !known[keyOf(next)] {
				known[keyOf(next)] = true
				busy &= s.busy(next)
				open = append(open, next)
			}
		}
	}
	return busy
}
