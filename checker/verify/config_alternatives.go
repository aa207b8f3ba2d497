package verify

import (
	"context"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/config/options"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/specs"
)

// configAlternatives are the other values that a program may get instead of those that were read
// from its files, such as the lease of a second lock. A CI job sees only the exit status, so a SAFE
// has to hold for them too. They travel in [Request.Unsettled], which every plan settles, so a caller
// cannot forget them.
type configAlternatives struct {
	target             *Target
	flags, loopOptions map[string]string // that were read
	all                []options.Alternative
	// These depend on the check too; see config_omissions.go.
	omissions      []options.Omission
	noTakeoverTime *report.SourceError
	// blame attributes an error to the request's --config flag.
	blame func(error) error
}

// Settle checks the other values that a request from [Target.Read] may stand for. If one fails where
// the request passes, Settle returns an error that says how to choose. If the request leaves nothing
// to choose, it returns the request for the lock that fails instead. [Target.Plan] does this itself.
func Settle(req Request) (Request, error) {
	unsettled := req.Unsettled
	if unsettled == nil {
		return req, nil
	}
	req.Unsettled = nil
	return unsettled.Settle(req)
}

// Settle implements [request.Settler].
func (a *configAlternatives) Settle(req Request) (Request, error) {
	if req.MaxFailover != "" && a.noTakeoverTime != nil {
		return req, a.blame(a.noTakeoverTime)
	}
	req = a.withOmissions(req, withoutTakeoverTime)

	failing, verdict, passing := a.firstFailing(req)
	if failing != nil {
		// Some gates accept an UNSAFE, so a lesser harm must not hide the one that they reject.
		if gated, gatedVerdict := a.failingGate(req); gated != nil {
			failing, verdict = gated, gatedVerdict
		} else if a.target.verdictOf(req) == checker.Unsafe { // the check fails anyway, and says why
			failing = nil
		}
	}

	switch {
	case failing == nil:
		req.Caveats = withCoverage(req.Caveats, passing)
		return req, nil
	case verdict == checker.Unsafe && failing.Instead != nil:
		return a.adopt(req, failing), nil
	}
	return req, a.blame(failing.Reason)
}

// firstFailing returns the first alternative with which req is not SAFE and its verdict, or nil. It
// also returns those before it.
func (a *configAlternatives) firstFailing(req Request) (failing *options.Alternative, verdict checker.Verdict, passing []options.Alternative) {
	for i := range a.all {
		if verdict := a.verdictWith(req, &a.all[i]); verdict != checker.Safe {
			return &a.all[i], verdict, a.all[:i]
		}
	}
	return nil, checker.Safe, a.all
}

// failingGate is like firstFailing, for the properties that a gate requires even of an UNSAFE. It
// returns nil if there are none, or if req violates one itself.
func (a *configAlternatives) failingGate(req Request) (*options.Alternative, checker.Verdict) {
	if req.MustHold == nil && !req.MustKeepData {
		return nil, checker.Safe
	}
	p, err := a.target.Plan(req)
	if err != nil { // the check reports it
		return nil, checker.Safe
	}

	req.Properties = slices.DeleteFunc(slices.Clone(p.Properties), func(name string) bool {
		isGated := slices.Contains(req.MustHold, name) || req.MustKeepData && words.LosesData(name)
		return !isGated
	})
	if len(req.Properties) == 0 {
		return nil, checker.Safe
	}
	if p.implied { // naming properties would end that
		selectImpliedCheck(&req)
	}
	if !req.MustKeepData { // that gate also rejects a missed requirement
		dropRequirements(&req)
	}

	failing, verdict, _ := a.firstFailing(req)
	if failing == nil || a.target.verdictOf(req) == checker.Unsafe {
		return nil, checker.Safe
	}
	return failing, verdict
}

// verdictWith returns the verdict of req with the values of an alternative.
func (a *configAlternatives) verdictWith(req Request, alternative *options.Alternative) checker.Verdict {
	switch {
	case alternative.NeverExpires && a.target.needsTakeover(req):
		return checker.Unsafe
	case alternative.NeverExpires:
		return checker.Safe
	case alternative.Flags == nil:
		return checker.Incomplete
	}
	return a.target.verdictOf(a.withValues(req, alternative))
}

// withValues returns req with the values of an alternative in place of those that were read. It
// keeps what the caller has changed in other settings, as a table does for each cell.
func (a *configAlternatives) withValues(req Request, alternative *options.Alternative) Request {
	req.Params = withChanges(req.Params, a.flags, alternative.Flags)
	req.Params = withChanges(req.Params, a.loopOptions, alternative.LoopOptions) // where a table has them
	req.LoopOptions = withChanges(req.LoopOptions, a.loopOptions, alternative.LoopOptions)
	return req
}

// withChanges returns a copy of some settings, changed in the way in which after differs from before.
func withChanges(settings, before, after map[string]string) map[string]string {
	changed := subject.Merged(settings, nil)
	maps.DeleteFunc(changed, func(key, _ string) bool { return before[key] != after[key] })
	for key, value := range after {
		if before[key] != value {
			changed[key] = value
		}
	}
	return changed
}

// adopt returns the request for another lock, with the words that say which lock it is about.
func (a *configAlternatives) adopt(req Request, lock *options.Alternative) Request {
	req = a.withValues(req, lock)
	req.Sources = lock.Instead.Sources

	origin := lock.Instead.Subject + "; the result is about that lock, because it fails first: " + phrase.Flags(lock.Flags)
	req.Origins = slices.Concat([]string{origin}, req.Origins)
	req.Caveats = slices.DeleteFunc(slices.Clone(req.Caveats), lock.Owns)
	if lock.Instead.Caveat.Text != "" {
		req.Caveats = append(req.Caveats, caveat.FromCatalogue([]specs.Caveat{lock.Instead.Caveat})...)
	}
	return req
}

// withCoverage returns caveats in which those about some locks say that a SAFE covers them.
func withCoverage(caveats report.CaveatList, covered []options.Alternative) report.CaveatList {
	caveats = slices.Clone(caveats)
	for i, c := range caveats {
		isCovered := func(lock options.Alternative) bool { return lock.Flags != nil && lock.Owns(c) }
		if slices.ContainsFunc(covered, isCovered) {
			caveats[i].Text = strings.Replace(c.Text, options.NotCovered, options.Covered, 1)
		}
	}
	return caveats
}

// withoutCoverage returns a plan whose caveats do not say that a SAFE covers other locks. It is for
// a result that has the verdicts of further checks.
func (p *Plan) withoutCoverage() *Plan {
	if p.unsettled == nil {
		return p
	}
	plain := *p
	plain.Request.Caveats = slices.Clone(p.Request.Caveats)
	for i, c := range plain.Request.Caveats {
		plain.Request.Caveats[i].Text = strings.Replace(c.Text, options.Covered, options.NotCovered, 1)
	}
	return &plain
}

// needsTakeover reports whether a SAFE would say that another client gets the lock after its holder crashes.
func (t *Target) needsTakeover(req Request) bool {
	if req.MaxFailover != "" {
		return true
	}
	p, err := t.Plan(req)
	return err == nil && slices.Contains(p.Properties, "recoverable") && p.config().Enables("crash")
}

// verdictOf silently checks a request up to its first violation. Values that the product rejects count as UNSAFE.
func (t *Target) verdictOf(req Request) checker.Verdict {
	req.Limits = Limits{Timeout: req.Timeout, Workers: req.Workers, Memory: req.Memory, MaxStates: req.MaxStates, First: true}
	req.Progress = nil
	p, err := t.Plan(req)
	if err != nil {
		return checker.Unsafe
	}

	r, err := p.Search(context.Background())
	if err != nil {
		return checker.Incomplete
	}
	return r.Result.Verdict
}
