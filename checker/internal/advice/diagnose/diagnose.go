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
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// A Check reads config files and should be SAFE.
type Check struct {
	Name    string
	Request request.Request         // its ConfigFiles have no #PATH in their names
	Places  map[string]report.Place // of Request.Params, as far as they have one
	FailOn  []report.CaveatKind
	Report  *report.Report // SAFE or UNSAFE; nil if the request is invalid

	Model   *syntax.Model
	Entry   specs.Entry
	Resolve func(request.Request) (request.Request, error)
	Plan    func(request.Request) (Plan, error)
}

// A Plan is a valid request.
type Plan struct {
	subject.Check
	Run        func(context.Context) (*report.Report, error)
	Tolerances func(context.Context) (*report.Tolerances, error)
}

func (c *Check) failed() bool { return c.Report == nil || c.Report.Result.Verdict != checker.Safe }

// maxDiagnosed bounds the extra searches of a suite in which a whole matrix fails.
const maxDiagnosed = 20

// All returns the diagnosis of each check, which is nil for one that passes.
func All(ctx context.Context, checks []Check) []*report.Diagnosis {
	var members []*member
	all, texts, failed := make([]*report.Diagnosis, len(checks)), fileCache{}, 0
	for i := range checks {
		m := &member{Check: &checks[i], texts: texts}
		if m.failed() {
			failed++
			if failed > maxDiagnosed {
				continue
			}
			m.diagnosis = &report.Diagnosis{}
			all[i] = m.diagnosis
		}
		members = append(members, m)
	}
	for _, m := range members {
		if m.failed() {
			m.diagnose(ctx, members)
			for i, p := range m.diagnosis.Problems {
				if p.Setting.At.Line > 0 && p.Setting.At.Column == 0 { // unknown, but reports count from 1
					m.diagnosis.Problems[i].Setting.At.Column = 1
				}
			}
		}
	}
	for i, d := range all {
		if d != nil && d.Problems == nil { // a file has changed since the check
			all[i] = nil
		}
	}
	return all
}

func (m *member) diagnose(ctx context.Context, members []*member) {
	if m.Request.Timeout > 0 {
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, m.Request.Timeout)
		defer cancel()
	}
	d := m.diagnosis
	defer func() { // the verdict stands, whatever goes wrong with other values
		if r := recover(); r != nil {
			d.Edits, d.Obstacle = nil, fmt.Sprint("the search met a bug in lockcheck: ", r)
		}
	}()
	if _, err := m.resolve(patch{}); err != nil {
		d.Problems = []report.Problem{m.invalid(err)}
		return
	}
	d.Headroom = m.needsHeadroom()
	c, invalid := m.plan(patch{})
	var misses []miss
	if invalid == nil && m.Report != nil {
		misses = m.misses(ctx, c) // first, because they are quick to find and the time may run out
	}
	own, why := m.solve(ctx)
	if invalid != nil {
		d.Problems = []report.Problem{m.refused(invalid, own)}
	}
	for _, p := range misses {
		if p.Kind != report.ProblemFaults || why == nil { // otherwise nothing shows that a setting is at fault
			p.Setting = m.blame(c, p.suspect, own)
			p.Related = &report.Related{Involved: involved(p.Setting, slices.DeleteFunc(slices.Clone(m.sources()), func(s report.Source) bool { return m.tunable([]report.Source{s}) == nil }))}
		}
		d.Problems = append(d.Problems, p.Problem)
	}
	if why == nil && d.Edits == nil { // an earlier check's edits may already cover this one
		why = reconcile(ctx, m, own, members)
	}
	if why != nil {
		d.Obstacle, d.Hint = why.clause, why.hint
	}
}

// maxRounds is how often the checks may revise each other's edits.
const maxRounds = 4

// reconcile extends the edits for one check until they suit all checks that they affect, such
// as that of an overlay which inherits an edited value. Those that failed then get these edits.
func reconcile(ctx context.Context, first *member, p patch, members []*member) *obstacle {
	var rival *member
	for range maxRounds {
		settled := true
		var affected []*member
		for _, m := range members {
			if !m.affectedBy(p) {
				continue
			}
			if m.failed() {
				if _, why := m.solve(ctx); why != nil { // it fails with or without the edits, and says so itself
					continue
				}
			}
			revised, why := m.repair(ctx, p)
			changed := why != nil || !maps.Equal(revised.edits, p.edits)
			if changed && m != first {
				rival = m
			}
			if why != nil && (rival == nil || why.undecided) {
				return why
			} else if why != nil {
				return conflictWith(rival)
			}
			p, settled, affected = revised, settled && !changed, append(affected, m)
		}
		for _, m := range affected {
			revised := m.protectBases(ctx, p)
			p, settled = revised, settled && maps.Equal(revised.edits, p.edits)
		}
		if settled {
			for _, m := range affected {
				m.adopt(ctx, p)
			}
			return nil
		}
	}
	return conflictWith(rival)
}

func conflictWith(m *member) *obstacle {
	if m == nil {
		return noneTried
	}
	return &obstacle{
		clause: "those that pass this check fail the check " + phrase.Quote(m.Name) + ", which reads the same settings",
		hint:   "If both are about one deployment, put their requirements in one check, so that the search meets them together.",
	}
}

// adopt makes a patch the advice for a check that failed.
func (m *member) adopt(ctx context.Context, p patch) {
	if !m.failed() {
		return
	}
	d := m.diagnosis
	d.Edits = nil
	for _, e := range p.sorted(m) {
		if !m.has(e.slot) && e.Note == "" {
			e.Note = "for the check " + phrase.Quote(e.check)
		}
		d.Edits = append(d.Edits, e.Edit)
	}
	after := m.tolerances(ctx, p)
	d.Costs = costs(m.tolerances(ctx, patch{}), after)
	if after != nil && after.Recommendation != nil {
		d.Caution = after.Recommendation.Caution
	}
}

// costs returns the main figures that get worse. Either tolerances may be nil.
func costs(before, after *report.Tolerances) (all []report.FigureChange) {
	was := figures(before)
	for _, f := range figures(after) {
		if i := slices.IndexFunc(was, func(w report.FigureChange) bool { return w.Figure == f.Figure && w.Partition == f.Partition }); i >= 0 {
			f.Before = was[i].After
		} else if before != nil {
			continue
		}
		f.Worse = parse(f.After) < parse(f.Before)
		if f.Figure == "failover" {
			f.Worse = parse(f.After) > parse(f.Before)
		}
		if f.Worse {
			all = append(all, f)
		}
	}
	return all
}

// figures returns the failover, the pauses and the outage as the After of changes.
func figures(t *report.Tolerances) (all []report.FigureChange) {
	if t == nil {
		return nil
	}
	if a := t.Availability; a != nil {
		all = append(all, report.FigureChange{Figure: "failover", After: a.Longest}, report.FigureChange{Figure: "outage", Kind: report.OutageFail, After: a.Failing.FirstUnsafe})
	}
	for _, l := range t.Limits {
		if l.Fault == "pause" && !l.Undecided {
			all = append(all, report.FigureChange{Figure: l.Fault, Partition: l.Partition, After: l.FirstUnsafe})
		}
	}
	return slices.DeleteFunc(all, func(f report.FigureChange) bool { return f.After == "" })
}
