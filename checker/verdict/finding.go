package verdict

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// A finding is what a search behind a default has shown. At most one of its first two fields is set.
type finding struct {
	hidden    *checker.Result    // a violation; see [checker.Result.Varied]
	stopped   *checker.Limit     // what has ended a search that the verdict needs
	shortfall *checker.Shortfall // how far a search got that has run out
	gaps      []checker.Gap

	soughtStuckLock bool
}

// decides reports whether no further search behind the same default could add anything.
func (f finding) decides() bool { return f.hidden != nil || f.stopped != nil }

// losesData reports whether the finding is a violation than which none is worse.
func (f finding) losesData() bool {
	if f.hidden == nil {
		return false
	}
	violation := f.hidden.Properties[0]
	return words.LosesData(violation.Name) || report.WritesWithoutLock(violation)
}

// addTo returns a draft with the finding.
func (f finding) addTo(d draft) draft {
	d.res = new(*d.res)
	if f.shortfall != nil {
		d.res.Shortfalls = append(slices.Clip(d.res.Shortfalls), *f.shortfall)
	}
	if f.soughtStuckLock {
		d.res.SoughtStuckLock = true
	}
	d.gaps = slices.Concat(d.gaps, f.gaps)
	if !f.decides() {
		return d
	}

	d.res = decide(report.Evidence{Own: d.res, Hidden: f.hidden, Stopped: f.stopped})
	noGateAccepts := f.stopped != nil || f.losesData()
	if noGateAccepts {
		d.gaps = nil
	}
	return d
}
