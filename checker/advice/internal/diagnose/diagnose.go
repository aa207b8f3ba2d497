// Package diagnose traces a failed check to the line of a config file that is at fault, and
// finds edits with which it passes. It believes no edit until it has applied it to a copy of
// the files, read them again and run the check.
//
//   - problems.go says which option misses which requirement, and by how much;
//   - slots.go finds where an option's value stands, and patch.go changes it there;
//   - repair.go and trials.go search for the values of one check;
//   - this file reconciles the checks that read the same settings, and bases.go their layers.
package diagnose

import (
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
)

// A Check reads config files and should be SAFE.
type Check struct {
	Name    string
	Request request.Request         // its ConfigFiles have no #PATH in their names
	Places  map[string]report.Place // of Request.Params, as far as they have one
	FailOn  []report.CaveatKind
	Report  *report.Report // SAFE or UNSAFE; nil if the request is invalid
	Target  *plan.Target
}

// failed reports whether the check is UNSAFE or invalid, and so needs a diagnosis.
func (c *Check) failed() bool { return c.Report == nil || c.Report.Result.Verdict != checker.Safe }

// maxDiagnosed bounds the extra searches of a suite in which a whole matrix fails.
const maxDiagnosed = 20

// All returns the diagnosis of each check. It is nil for a check that passes, and for the failed
// checks after the first maxDiagnosed.
func All(ctx context.Context, checks []Check) []*report.Diagnosis {
	diagnoses := make([]*report.Diagnosis, len(checks))
	texts := fileCache{}

	// The checks that pass are members too, because an edit must not break them.
	var members, failed []*member
	for i := range checks {
		m := &member{Check: &checks[i], texts: texts}
		if m.failed() {
			if len(failed) == maxDiagnosed {
				continue
			}
			m.diagnosis = &report.Diagnosis{}
			diagnoses[i] = m.diagnosis
			failed = append(failed, m)
		}
		members = append(members, m)
	}

	for _, m := range failed {
		m.diagnose(ctx, members)
		fillUnknownColumns(m.diagnosis.Problems)
	}

	for i, d := range diagnoses {
		if d != nil && d.Problems == nil { // a file has changed since the check
			diagnoses[i] = nil
		}
	}
	return diagnoses
}

// fillUnknownColumns points a problem without a column at the start of its line, because reports
// count columns from 1.
func fillUnknownColumns(problems []report.Problem) {
	for i := range problems {
		at := &problems[i].Setting.At
		if at.Line > 0 && at.Column == 0 {
			at.Column = 1
		}
	}
}

// diagnose fills in the diagnosis of a failed check: its problems, and either edits that suit all
// members or the reason why there are none.
func (m *member) diagnose(ctx context.Context, members []*member) {
	if m.Request.Timeout > 0 {
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, m.Request.Timeout)
		defer cancel()
	}
	d := m.diagnosis
	defer func() { // the verdict stands, whatever goes wrong with other values
		if r := recover(); r != nil {
			d.Edits = nil
			d.Obstacle = fmt.Sprint("the search met a bug in lockcheck: ", r)
		}
	}()

	if _, err := m.resolve(patch{}); err != nil {
		d.Problems = []report.Problem{m.invalid(err)}
		return
	}
	d.Headroom = m.needsHeadroom()

	// The missed requirements come first, because they are quick to find and the time may run out.
	plan, planErr := m.plan(patch{})
	var misses []miss
	if planErr == nil && m.Report != nil {
		misses = m.misses(ctx, plan)
	}
	fix, why := m.solve(ctx)
	solved := why == nil

	if planErr != nil {
		d.Problems = []report.Problem{m.refused(planErr, fix)}
		d.Unset = m.unsetFlags(planErr)
	}
	for _, missed := range misses {
		// If a fault such as a failover breaks the lock, only a fix shows that a setting is to blame.
		if missed.Kind != report.ProblemFaults || solved {
			missed.Setting = m.blame(plan, missed.suspect, fix)
			missed.Involved = involved(missed.Setting, m.tunableSources())
		}
		d.Problems = append(d.Problems, missed.Problem)
	}

	if solved && d.Edits == nil { // an earlier check's edits may already cover this one
		why = reconcile(ctx, m, fix, members)
	}
	if why != nil {
		d.Obstacle = why.clause
		d.Hint = why.hint
	}
}

// maxRounds is how often the checks may revise each other's edits.
const maxRounds = 4

// reconcile extends the edits for one check until they suit all checks that they affect, such
// as that of an overlay which inherits an edited value. Those that failed then get these edits.
func reconcile(ctx context.Context, first *member, p patch, members []*member) *obstacle {
	var objector *member // the last check, other than the first, that the edits did not suit
	for range maxRounds {
		settled := true
		accept := func(revised patch) {
			settled = settled && revised.sameEdits(p)
			p = revised
		}

		var affected []*member
		for _, m := range members {
			if !m.affectedBy(p) || m.unfixable(ctx) {
				continue
			}
			revised, why := m.repair(ctx, p)
			suited := why == nil && revised.sameEdits(p)
			if !suited && m != first {
				objector = m
			}
			if why != nil {
				if objector == nil || why.undecided {
					return why
				}
				return conflictWith(objector)
			}
			accept(revised)
			affected = append(affected, m)
		}

		for _, m := range affected {
			accept(m.protectBases(ctx, p))
		}

		if settled {
			for _, m := range affected {
				m.adopt(ctx, p)
			}
			return nil
		}
	}
	return conflictWith(objector)
}

// unfixable reports whether the check has failed, and no edit is found that makes it pass. Its own
// diagnosis says so, and it must not block the edits for other checks.
func (m *member) unfixable(ctx context.Context) bool {
	if !m.failed() {
		return false
	}
	_, why := m.solve(ctx)
	return why != nil
}

// conflictWith returns the obstacle that the check m, which may be nil, needs other values.
func conflictWith(m *member) *obstacle {
	if m == nil {
		return allFailed
	}
	return &obstacle{
		clause: "those that pass this check fail the check " + phrase.Quote(m.Name) + ", which reads the same settings",
		hint:   "If both are about one deployment, put their requirements in one check, so that the search meets them together.",
	}
}

// adopt makes a patch the advice for a check that failed, with the figures that it makes worse.
func (m *member) adopt(ctx context.Context, p patch) {
	if !m.failed() {
		return
	}

	d := m.diagnosis
	d.Edits = nil
	for _, e := range p.sorted(m) {
		if !m.readsSlot(e.slot) && e.Note == "" {
			e.Note = "for the check " + phrase.Quote(e.check)
		}
		d.Edits = append(d.Edits, e.Edit)
	}

	after := m.tolerances(ctx, p)
	before := m.tolerances(ctx, patch{})
	d.Costs = costs(before, after)
	if after != nil && after.Recommendation != nil {
		d.Caution = after.Recommendation.Caution
	}
}

// costs returns the main figures that get worse, as the failover does with a longer lease. Either
// tolerances may be nil. Without the old ones, the new failover time counts as a cost.
func costs(before, after *report.Tolerances) (all []report.FigureChange) {
	oldFigures := figures(before)
	for _, f := range figures(after) {
		i := slices.IndexFunc(oldFigures, func(old report.FigureChange) bool {
			return old.Figure == f.Figure && old.Partition == f.Partition
		})
		if i >= 0 {
			f.Before = oldFigures[i].After
		} else if before != nil {
			continue
		}

		growth := durationOrZero(f.After) - durationOrZero(f.Before)
		if f.Figure == "failover" {
			f.Worse = growth > 0
		} else { // a pause or an outage that the lock survives
			f.Worse = growth < 0
		}
		if f.Worse {
			all = append(all, f)
		}
	}
	return all
}

// figures returns the failover time and the limits of outages and pauses, as far as they are
// known. Each value is in the field After, for [costs] to compare.
func figures(t *report.Tolerances) (all []report.FigureChange) {
	if t == nil {
		return nil
	}
	if a := t.Availability; a != nil {
		all = append(all,
			report.FigureChange{Figure: "failover", After: a.Longest},
			report.FigureChange{Figure: "outage", Kind: report.OutageFail, After: a.Failing.FirstUnsafe},
		)
	}
	for _, l := range t.Limits {
		if l.Fault == "pause" && !l.Undecided {
			all = append(all, report.FigureChange{Figure: l.Fault, Partition: l.Partition, After: l.FirstUnsafe})
		}
	}
	return slices.DeleteFunc(all, func(f report.FigureChange) bool { return f.After == "" })
}
