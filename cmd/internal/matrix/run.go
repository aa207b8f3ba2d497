package matrix

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/cmd/internal/batch"
)

// Run runs b, the batch of t.Suite, and then decides, judges and fills in every cell. It calls done
// for each check of b.Comparison in order, once nothing can change its outcome.
func (t *Table) Run(ctx context.Context, b *batch.Batch, done func(check int)) error {
	b.Reuse(t.plans)
	t.plans = nil
	var cells []*cell
	var final []func() bool
	for _, r := range t.rows {
		for _, c := range r.cells {
			c.result = &b.Comparison.Checks[len(cells)]
			cells = append(cells, c)
			final = append(final, func() bool { return t.req.Stored == nil && len(c.gaps) == 0 && !c.anyLength && r.openHarms(c) == nil })
		}
	}
	reported := 0
	err := b.Run(ctx, func(i int) {
		if i == reported && final[i]() {
			cells[i].judge()
			done(i)
			reported++
		}
	})
	if err != nil {
		return err
	}
	for _, r := range t.rows {
		if t.Selected && len(t.req.Properties) == 0 {
			r.findSevere()
		}
	}
	for _, step := range []func(*row, *cell, *followUps){(*row).inheritHarm, t.searchHarmUntimed, t.searchHarm, (*row).closeGaps} {
		var more followUps
		for _, r := range t.rows {
			for _, c := range r.cells {
				step(r, c, &more)
			}
		}
		if err := more.run(ctx, b); err != nil {
			return err
		}
	}
	for _, c := range cells[reported:] {
		c.judge()
	}
	t.fill()
	t.gate(b.Comparison)
	for ; reported < len(b.Comparison.Checks); reported++ {
		done(reported)
	}
	return nil
}

// fill copies the results into the cells, and adds notes on those that are undecided.
func (t *Table) fill() {
	undecided := map[string][]string{} // names by reason
	for _, r := range t.rows {
		r.Caveats = map[string]report.CaveatList{}
		for _, c := range r.cells {
			r.dropIdleCaveats(c)
			c.fill(r.severe)
			r.Caveats[c.Faults] = c.result.Caveats
			if c.Verdict == checker.Incomplete.String() && c.Why != "" {
				undecided[c.Why] = append(undecided[c.Why], c.result.Name)
			}
		}
	}
	t.noteDurations()
	for _, why := range slices.Sorted(maps.Keys(undecided)) {
		const maxNames = 10
		names := undecided[why]
		list := strings.Join(names[:min(len(names), maxNames)], ", ")
		if len(names) > maxNames {
			list += fmt.Sprintf(" and %d more", len(names)-maxNames)
		}
		t.Notes = append(t.Notes, fmt.Sprintf("INCOMPLETE: %s: %s.", list, why))
	}
}

// dropIdleCaveats removes the caveats that follow from the table's own choices, and those about
// settings that another cell of the protocol does use.
func (r *row) dropIdleCaveats(c *cell) {
	slow := c.Faults == report.SlowWork
	c.result.Caveats = slices.DeleteFunc(slices.Clone(c.result.Caveats), func(caveat report.Caveat) bool {
		switch caveat.Kind {
		case report.CaveatVacuous: // a row without faults is not meant to reach a race
			return slow || c.Faults == "none"
		case report.CaveatAssumed: // the user of an untimed table need not give durations
			return slow
		case report.CaveatIgnored:
			return slices.ContainsFunc(r.cells[:len(r.Cells)], func(other *cell) bool {
				return other.result.Report != nil && !slices.Contains(other.result.Caveats, caveat)
			})
		}
		return false
	})
}

// judge rules on a cell whose harm and gaps are known.
func (c *cell) judge() {
	k := c.result
	if why := notModelled(texts(c.gaps)); why != "" {
		k.Uncovered = why
		k.Caveats = slices.Insert(k.Caveats, 0, report.Labelled(report.CaveatUntested, why+"."))
		c.Qualifier = report.Qualifier{Mark: report.Untested, Why: why}.And(c.Qualifier)
	}
	if c.needsLength() {
		k.Report, k.Restore = nil, nil
		k.Skipped = "a fault that lasts long enough breaks it, and its model has no durations to say how long"
		k.Pending = k.Skipped
	}
	k.Judge()
}

// needsLength reports whether the cell's answer is a violation that may take a longer fault than was asked.
func (c *cell) needsLength() bool {
	k := c.result
	if !c.anyLength || k.Verdict() != checker.Unsafe.String() {
		return false
	}
	return !k.Wanted.NoDataLoss || losesData(k.Report)
}

func (c *cell) fill(severe []string) {
	k := c.result
	c.Check, c.Command, c.Verdict = k, k.Command, k.Verdict()
	c.Worst, c.Harm = decision(k, severe)
	if c.Qualifier = c.Qualifier.And(k.Qualifier()); c.Verdict != checker.Safe.String() {
		c.Qualifier = report.Qualifier{}
	}
	if c.Verdict == checker.Unsafe.String() {
		c.showHarm()
		if c.openHarm != "" && c.Harm == "" {
			c.Why = strings.TrimPrefix(c.Why+"; "+c.openHarm, "; ")
		}
	} else if c.Verdict == checker.Incomplete.String() && k.Report.Result.Limit != nil {
		c.Why = report.LimitText(k.Report.Result.Limit)
	}
}

// gate compares the cells with the baseline, and sets t.Gate if anything gates them.
func (t *Table) gate(c *report.Comparison) {
	g := &report.Gate{Comparison: c, Expect: t.req.Expect}
	if n := c.Tally().Differ; n > 0 {
		g.Notes = append(g.Notes, fmt.Sprintf("FAILED: --expect %s does not hold in %d of %d cells.", g.Expect, n, len(c.Checks)))
	}
	if t.req.Stored != nil {
		t.req.Stored.CompareTable(&t.Matrix, c)
	}
	for _, k := range c.Checks {
		if len(k.Rejected()) > 0 {
			g.Notes = append(g.Notes, fmt.Sprintf("FAILED: %s is SAFE with a caveat of --fail-on %s.", k.Name, k.Rejected()[0].Kind))
		}
		if i := slices.IndexFunc(k.Differences, func(d report.Difference) bool { return d.From == "baseline" }); i >= 0 {
			g.Notes = append(g.Notes, fmt.Sprintf("FAILED: %s %s.", k.Name, k.Differences[i]))
		} else if k.Failed() && k.Cell.Faults == report.SlowWork { // JSON has no cell for it
			g.Notes = append(g.Notes, fmt.Sprintf("FAILED: %s: %s.", k.Name, k.Differences[0]))
		} else if k.Untested != "" {
			g.Notes = append(g.Notes, fmt.Sprintf("INCOMPLETE: %s: %s.", k.Name, k.Untested))
		}
	}
	if t.Failed = g.Notes != nil; t.Failed || g.Expect != "" || t.req.Stored != nil {
		t.Gate = g
	}
}
