package matrix

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/batch"
	"lockcheck/cmd/internal/suite"
)

// followUpStates limits a further search that no gate depends on, unless the request has a limit.
const followUpStates = 20_000_000

// followUps are further searches, which run side by side.
type followUps struct {
	suite  suite.Suite
	record []func(*report.Compared)
}

func (f *followUps) add(c suite.Check, record func(*report.Compared)) {
	c.Subsets = 0
	f.suite.Checks, f.record = append(f.suite.Checks, c), append(f.record, record)
}

// run records the results in the order in which the searches were added.
func (f *followUps) run(ctx context.Context, b *batch.Batch) error {
	more := b.Sibling(&f.suite)
	if err := more.Run(ctx, nil); err != nil {
		return err
	}
	for i, record := range f.record {
		record(&more.Comparison.Checks[i])
	}
	return nil
}

// endedEarly reports whether a limit or a signal kept a further search from its answer.
func endedEarly(k *report.Compared) bool { return k.Report == nil || k.Report.Result.Limit != nil }

func whyEnded(k *report.Compared) string {
	if k.Report != nil && k.Report.Result.Limit != nil {
		return report.LimitText(k.Report.Result.Limit)
	}
	return cmp.Or(k.Skipped, "the search ended early")
}

// AddAdvice follows [Table.Run], and changes no cell. It tries a job that reads first in each row
// that withstands a pause. In a table of all faults, it also gives each row that a fault breaks the
// repair that a check of its protocol gives, if the output shows that.
func (t *Table) AddAdvice(ctx context.Context, b *batch.Batch, showsRepair func(*report.MatrixRow) bool) error {
	if err := t.addTimedResults(ctx, b); err != nil || len(t.req.Properties) > 0 {
		return err
	}
	for pass := range 2 { // a job that reads can rule out the best lock, and then the others need repairs
		var queries []batch.AdviceQuery
		for _, r := range t.rows {
			if len(r.Cells) == 0 || r.Advice != nil {
				continue
			}
			if q := t.adviceQuery(r, showsRepair(r.MatrixRow)); q.Repair || pass == 0 && q.Spared != nil {
				queries = append(queries, q)
			}
		}
		if err := b.Advise(ctx, queries); err != nil {
			return err
		}
	}
	return nil
}

// adviceQuery asks for the advice of one row.
func (t *Table) adviceQuery(r *row, showsRepair bool) batch.AdviceQuery {
	row, target, req := r.MatrixRow, r.column.Target, r.cells[len(r.Cells)-1].request.Request
	spared, pause, broken := []string{}, false, false
	for _, c := range row.Cells {
		kind, _, _ := strings.Cut(c.Faults, "=")
		single := !strings.Contains(c.Faults, ",") && slices.Contains(target.FaultKinds(), kind)
		if single && c.Worst == checker.Holds && c.Qualifier.Mark != report.NotApplicable {
			spared = append(spared, kind)
		}
		pause, broken = pause || single && kind == "pause", broken || c.Verdict == "unsafe" && c.Faults != "all"
	}
	req.Headline, req.Quick, req.ShortAdvice = false, false, true
	repair := showsRepair && broken && t.EveryFault && t.req.Expect == "" && !t.req.Baseline
	if c := row.Cell("pause"); !pause || row.Reading != nil || c != nil && c.Worst == checker.Violated {
		spared = nil
	}
	return batch.AdviceQuery{Target: target, Request: req, Spared: spared, Repair: repair, Record: func(e *report.Exposure) {
		if row.Reading = cmp.Or(row.Reading, e.Reading); repair {
			row.Advice = e
		}
	}}
}

// addTimedResults checks each model that is UNSAFE without its own durations again with them. If
// it is SAFE then, it finds the longest safe pause.
func (t *Table) addTimedResults(ctx context.Context, b *batch.Batch) error {
	var more followUps
	var failure error
	for _, r := range t.rows {
		unsafe := func(c *cell) bool { return c.Verdict == "unsafe" && c.result.Report.Result.Zones == 0 }
		if !slices.ContainsFunc(r.cells, unsafe) || !r.column.IgnoresOwnTimers(&t.req.Request) {
			continue
		}
		c := withDurations(r.column.Target, r.cells[0].request)
		c.Request.MaxStates = cmp.Or(t.req.MaxStates, followUpStates)
		more.add(c, func(k *report.Compared) {
			if r.Timed = k.Unabridged().Report; k.Verdict() == checker.Safe.String() {
				p, err := r.column.Plan(c.Request)
				if err == nil {
					err = p.AddMargin(ctx, r.Timed)
				}
				failure = cmp.Or(failure, err)
			}
		})
	}
	err := more.run(ctx, b)
	return cmp.Or(err, failure)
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
