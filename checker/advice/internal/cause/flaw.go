package cause

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/report/words"
)

// OtherHarm returns the most severe violation in res that tells more than the counterexample of first
// does, or nil. inFirstRun lists the properties that this counterexample violates on its way, and
// violatedIn finds those of a trace of res. If repaired, res is of a check in which the first run is
// impossible, so the same harm is another race.
func OtherHarm(first *checker.PropertyResult, inFirstRun []string, res *checker.Result, violatedIn func(*checker.Trace) []string, repaired bool) *checker.PropertyResult {
	for i, q := range res.Properties { // the most severe first
		if q.Decision != checker.Violated || q.Trace == nil {
			continue
		}
		isNew := !slices.Contains(inFirstRun, q.Name)
		if isSameHarm(first, &q) {
			isNew = repaired
		}
		// A step that fails ends its run, which then looks stuck too.
		followsFailure := first.Trace.Why.Failure != nil && isStuck(&q) && !repaired
		if !isNew || followsFailure {
			continue
		}

		// A run that passes through a harm of the first one only shows where that race leads.
		isShared := func(name string) bool { return name != q.Name && slices.Contains(inFirstRun, name) }
		if !slices.ContainsFunc(violatedIn(q.Trace), isShared) {
			return &res.Properties[i]
		}
	}
	return nil
}

// isSameHarm reports whether two properties stand for one kind of damage.
func isSameHarm(a, b *checker.PropertyResult) bool {
	bothLoseData := words.LosesData(a.Name) && words.LosesData(b.Name)
	return a.Name == b.Name || bothLoseData || isStuck(a) && isStuck(b)
}

func isStuck(q *checker.PropertyResult) bool {
	return q.Kind == property.Liveness || q.Kind == property.Deadlock || q.Kind == checker.KindLeadsTo
}
