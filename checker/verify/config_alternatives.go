package verify

import (
	"context"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/config/options"
)

// Alternatives are the other values that a program may get instead of those that were read from its
// files, such as the lease of a second lock. A CI job sees only the exit status, so a SAFE has to
// hold for them too. The zero value has none.
type Alternatives struct {
	target   *Target
	settings *options.Settings
	all      []options.Alternative
	// blame attributes an error to the request's --config flag.
	blame func(error) error
}

// Check returns an error if a request may pass although it is not known to be SAFE with each of the
// alternatives. The request is the one that [Target.Read] returned, perhaps with other faults or
// further parameters.
func (a Alternatives) Check(req Request) error {
	if failing, verdict := a.failing(req); verdict != checker.Safe {
		return a.blame(failing.Reason)
	}
	return nil
}

// failing returns the alternative for which [Alternatives.Check] fails, with its verdict, or else SAFE.
func (a Alternatives) failing(req Request) (options.Alternative, checker.Verdict) {
	for _, alternative := range a.all {
		verdict := a.verdictWith(req, alternative)
		if verdict == checker.Safe {
			continue
		}
		if a.target.verdictOf(req) == checker.Unsafe { // the check fails anyway, and says why
			break
		}
		return alternative, verdict
	}
	return options.Alternative{}, checker.Safe
}

// verdictWith returns the verdict of req with the values of an alternative in place of those that were read.
func (a Alternatives) verdictWith(req Request, alternative options.Alternative) checker.Verdict {
	switch {
	case alternative.NeverExpires && a.target.needsTakeover(req):
		return checker.Unsafe
	case alternative.NeverExpires:
		return checker.Safe
	case alternative.Flags == nil:
		return checker.Incomplete
	}

	// A table's cell has the loop options among its parameters.
	req.Params = subject.Merged(without(req.Params, a.settings.Flags(), a.settings.LoopOptions), alternative.Flags)
	req.LoopOptions = subject.Merged(without(req.LoopOptions, a.settings.LoopOptions), alternative.LoopOptions)
	return a.target.verdictOf(req)
}

// without returns a copy of some settings that lacks the keys of others.
func without(settings map[string]string, others ...map[string]string) map[string]string {
	rest := maps.Clone(settings)
	for _, other := range others {
		for key := range other {
			delete(rest, key)
		}
	}
	return rest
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
