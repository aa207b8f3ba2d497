// Package exposure finds what each fault does to a lock, and which repair is best. All commands
// take both from its table, so they agree. Budgets count states, so the outcome is reproducible.
package exposure

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

// Add sets r.Exposure. For a SAFE it tries each fault that was left out, and looks for a repair
// of those that break the lock. For an UNSAFE it looks for a repair of the violation.
func Add(ctx context.Context, p subject.Check, r *report.Report) (err error) {
	if len(p.Properties) == 0 || r.Result.Verdict == checker.Incomplete {
		return nil
	}
	t := newTable(ctx, p, checkBudget, true)
	e := t.newExposure()
	if r.Result.Verdict == checker.Safe {
		_, off := p.Faults()
		t.kinds = slices.DeleteFunc(t.kinds, func(kind string) bool { return !slices.Contains(off, kind) })
		subject.Together(p.Config,
			func() { t.repairFaults(e) },
			func() { e.Reading = t.readingAdvice(t.besideSafe(nil)) })
		e.Faults = append(t.effects(nil, t.kinds), t.unmodelled()...)
		if e.Reading.Untested() && p.Reads() && slices.Contains(p.Properties, lostUpdate) { // the verdict is about that job
			e.Reading.Outcome = report.Harmless
		}
	} else if violation := r.Violation(); violation != nil {
		t.repairViolation(e, violation)
		if e.Lease, err = longerLease(ctx, p); err != nil {
			return err
		}
	}
	r.Exposure = e
	return t.failure()
}

// A Query selects the parts of a [Survey].
type Query struct {
	Kinds   []string // the faults to try, each alone; nil stands for all
	Beside  bool     // the check's own faults accompany each of them
	Reading bool     // try a job that reads first, under a pause and the faults that spare a blind write
	Spared  []string // more such faults, which the caller has tried
	// RepairOf is the check whose best repair is wanted, or nil. It has the same model.
	RepairOf *subject.Check
	// Thorough gives each search a larger budget, and tries the repairs under each of Kinds.
	Thorough bool
}

// Survey answers a query about a lock, whatever its own verdict. It returns nil for a check
// without properties.
func Survey(ctx context.Context, p subject.Check, q Query) (*report.Exposure, error) {
	if len(p.Properties) == 0 {
		return nil, nil
	}
	b := checkBudget
	if q.Thorough {
		b = thoroughBudget
	}
	t := newTable(ctx, p, b, q.Beside)
	if q.Kinds != nil {
		t.kinds = q.Kinds
	}
	e := t.newExposure()
	subject.Together(p.Config, func() {
		if q.RepairOf == nil {
			return
		}
		repairs := newTable(ctx, *q.RepairOf, b, false)
		if q.Thorough {
			repairs.kinds = t.kinds
		}
		repairs.repair(e)
		t.note(repairs.failure())
	}, func() {
		if e.Faults = t.effects(nil, t.kinds); q.Reading {
			e.Reading = t.readingAdvice(eachFault(append(spared(e.Faults), q.Spared...)))
		}
	})
	return e, t.failure()
}

func (t *table) newExposure() *report.Exposure {
	p := t.p
	e := &report.Exposure{Property: p.Properties[0], Timed: p.Asked.Timed, NoToken: p.FencingGuard() == "", Fenced: p.Fenced(p.Settings.Params)}
	if p.Entry.Recipe != "" {
		e.Recipe, e.VersionCheck = p.Entry.Name, p.Entry.Recipe == specs.VersionCheck
	}
	if other := p.Entry.Replacement; other.Title != "" {
		e.Replacement = &report.Replacement{Faults: other.Faults, Title: other.Title, Recipe: other.Recipe}
	}
	return e
}
