package matrix

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/batch"
	"lockcheck/cmd/internal/suite"
	"lockcheck/model/murphi/syntax"
)

// followUpStates limits each follow-up check, unless the request has a limit.
const followUpStates = 20_000_000

// followUpZones limits a timed one that an untimed one backs up. Zones are slow, and cannot be sliced.
const followUpZones = 50_000

// followUpSlice makes a check of one property slice early: nobody sees its counts.
const followUpSlice = 5_000

// A FollowUp is the further checks that the conclusion of a filled table needs.
type FollowUp struct {
	Suite  suite.Suite
	record []func(*report.Compared) // by check
}

// Fill copies the results of f.Suite into the table.
func (f *FollowUp) Fill(c *report.Comparison) {
	for i, record := range f.record {
		record(&c.Checks[i])
	}
}

// FollowUp decides the most severe property where a search stopped at a lesser one. For a
// table of all faults it also lets the work outlast the lease.
func (t *Table) FollowUp() *FollowUp {
	f, checks := &FollowUp{}, t.Suite.Checks
	add := func(c suite.Check, record func(*report.Compared)) {
		c.Expect, c.Subsets, c.Request.MaxStates = suite.Value{}, 0, cmp.Or(c.Request.MaxStates, followUpStates)
		f.Suite.Checks, f.record = append(f.Suite.Checks, c), append(f.record, record)
	}
	for r := range t.Rows {
		row, target, severe := &t.Rows[r], t.targets[r], t.severeOf[r]
		everyFault := t.EveryFault && t.req.Expect == "" && !t.req.Baseline && !t.req.Timed && len(row.Cells) > 0
		for i := range row.Cells {
			cell, c := &row.Cells[i], checks[i]
			if cell.Verdict == "unsafe" && cell.Worst == checker.Undecided && severe != nil {
				c.Request.Properties, c.Request.SliceAfter, c.Request.Quick = severe[:1], followUpSlice, false
				if p, err := target.Plan(checks[i].Request); err == nil { // its faults may lack some
					c.Request.Properties = words.Severe(p.Properties)
				}
				record := func(k *report.Compared) { cell.Worst, cell.Harm = decision(k, severe) }
				if !t.untimedCovers(row, cell, target) {
					add(c, record)
					continue
				}
				untimed := c
				untimed.Request.Timed, c.Request.MaxStates = false, cmp.Or(t.req.MaxStates, followUpZones)
				add(c, record)
				add(untimed, func(k *report.Compared) {
					// A restriction may assume of the untimed model what the durations do not ensure.
					if d, _ := decision(k, severe); d == checker.Holds && cell.Worst == checker.Undecided && k.Qualifier().Mark != report.Restricted {
						cell.Worst = d
						t.Notes = append(t.Notes, fmt.Sprintf("%s --faults %s: the timed search is too large, so that cell rests on the untimed check.", row.Name(), cell.Faults))
					}
				})
			}
		}
		if c, ok := t.slowWork(target, checks); ok && everyFault {
			add(c, func(k *report.Compared) {
				if k.Report != nil { // otherwise the model refuses such work
					row.SlowWork = &report.MatrixCell{}
					row.SlowWork.Worst, row.SlowWork.Harm = decision(k, severe)
					fillCell(row.SlowWork, k)
				}
			})
		}
		if slices.ContainsFunc(row.Cells, func(c report.MatrixCell) bool { return c.Verdict == "unsafe" }) && target.IgnoresOwnTimers(&t.req.Request) {
			add(withDurations(target, checks[0]), func(k *report.Compared) { row.Timed = k.Report })
		}
		checks = checks[len(row.Cells):]
	}
	return f
}

// AddAdvice tries a job that reads first in each row that has a pause. In a table of all faults,
// it also gives each row that a fault breaks the repair that a check of its protocol gives.
func (t *Table) AddAdvice(ctx context.Context, b *batch.Batch) error {
	var queries []batch.AdviceQuery
	checks := t.Suite.Checks
	for r := range t.Rows {
		row, own := &t.Rows[r], checks[:len(t.Rows[r].Cells)]
		if checks = checks[len(own):]; len(own) > 0 && len(t.req.Properties) == 0 {
			queries = append(queries, t.adviceQuery(row, t.targets[r], own[len(own)-1].Request))
		}
	}
	return b.Advise(ctx, queries)
}

// adviceQuery asks for the advice of one row. req is that of its last cell.
func (t *Table) adviceQuery(row *report.MatrixRow, target *verify.Target, req verify.Request) batch.AdviceQuery {
	spared, pause, broken := []string{}, false, false
	for _, c := range row.Cells {
		kind, _, _ := strings.Cut(c.Faults, "=")
		single := !strings.Contains(c.Faults, ",") && slices.Contains(target.FaultKinds(), kind)
		if single && c.Worst == checker.Holds && c.Qualifier.Mark != report.NotApplicable {
			spared = append(spared, kind)
		}
		pause, broken = pause || single && kind == "pause", broken || c.Verdict == "unsafe" && c.Faults != "all"
	}
	if !pause {
		spared = nil
	}
	req.Headline, req.Quick, req.ShortAdvice = false, false, true
	repair := broken && t.EveryFault && t.req.Expect == "" && !t.req.Baseline
	return batch.AdviceQuery{Target: target, Request: req, Spared: spared, Repair: repair, Record: func(e *report.Exposure) {
		if row.Reading = e.Reading; repair {
			row.Advice = e
		}
	}}
}

// AddMargins finds the longest safe pause of each model that is SAFE with the durations that the table ignores.
func (t *Table) AddMargins(ctx context.Context) error {
	checks := t.Suite.Checks
	for r, row := range t.Rows {
		if row.Timed != nil && row.Timed.Result.Verdict == checker.Safe {
			p, err := t.targets[r].Plan(withDurations(t.targets[r], checks[0]).Request)
			if err == nil {
				err = p.AddMargin(ctx, row.Timed)
			}
			if err != nil {
				return err
			}
		}
		checks = checks[len(row.Cells):]
	}
	return nil
}

// untimedCovers reports whether an untimed check may stand in for a timed one. An untimed model
// assumes some orders of events that durations need not ensure. So the data must be safe because
// of tokens: the lock is fenced, and all faults together, pauses among them, are checked.
func (t *Table) untimedCovers(row *report.MatrixRow, cell *report.MatrixCell, target *verify.Target) bool {
	if !t.req.Timed || target.Entry == nil || cell.Faults != "all" || row.Cell("pause") == nil ||
		slices.ContainsFunc(row.Cells, func(c report.MatrixCell) bool { return c.Worst == checker.Violated }) {
		return false
	}
	p, err := target.Plan(verify.Request{Params: t.params[target], Fencing: true})
	fenced := err == nil && maps.Equal(p.Request.Params, t.params[target])
	none := row.Cell("none")
	given := t.req.Pause+t.req.Delay != "" || slices.ContainsFunc(slices.Collect(maps.Keys(t.params[target])), func(flag string) bool { return isDuration(target, flag) })
	return fenced && !given && none != nil && none.Verdict == "safe"
}

// withDurations turns a check into a timed one with one pause, or without faults if the model
// does not bound a pause.
func withDurations(target *verify.Target, c suite.Check) suite.Check {
	c.Request.Timed, c.Request.Faults = true, "none"
	if target.FlagOf("max-pause") != "" && slices.Contains(target.FaultKinds(), "pause") {
		c.Request.Faults = "pause=1"
	}
	return c
}

// slowWork turns the first check of a row, which has no faults, into one whose work takes
// up to twice the lease. The time to shut down is not work that a lease has to cover.
func (t *Table) slowWork(target *verify.Target, checks []suite.Check) (suite.Check, bool) {
	work, lease := target.FlagOf("work"), target.FlagOf("lease")
	if len(checks) == 0 || work == "" || work == "shutdown" || lease == "" || t.params[target][work]+t.params[target]["job-time"] != "" {
		return suite.Check{}, false
	}
	c := checks[0]
	c.Request.Timed, c.Request.Params = true, maps.Clone(c.Request.Params)
	c.Request.Params[work] = "2*" + lease
	return c, true
}

// severe returns the properties whose violation breaks the lock of a row, or nil if the model
// does not rank its properties or the request chooses them.
func (t *Table) severe(target *verify.Target, checks []report.Compared) []string {
	if len(checks) == 0 || len(t.req.Properties) > 0 {
		return nil
	}
	r := checks[len(checks)-1].Report // more faults can only add properties
	if r == nil || len(r.Result.Properties) == 0 {
		return nil
	}
	var names []string
	for _, q := range r.Result.Properties {
		names = append(names, q.Name)
	}
	ranked := false
	syntax.InspectRules(target.Peek().Items, nil, func(q *syntax.Rule, _ []*syntax.Quantifier) {
		ranked = ranked || q.Name == names[0] && q.Ann.Severity > 0
	})
	if !ranked {
		return nil
	}
	return words.Severe(names)
}

// decision returns what a check says of the severe properties, or of all if those are nil, and
// the one that is violated.
func decision(k *report.Compared, severe []string) (d checker.Decision, violated string) {
	switch {
	case k.Report == nil:
		return checker.Undecided, ""
	case k.Report.Result.Verdict == checker.Safe:
		return checker.Holds, ""
	case k.Report.Result.Verdict == checker.Unsafe && severe == nil:
		return checker.Violated, ""
	}
	switch e := report.Classify(k.Report.Result, severe); e.Outcome {
	case report.Breaks:
		return checker.Violated, e.Property
	case report.NotDecided:
		return checker.Undecided, ""
	}
	return checker.Holds, ""
}
