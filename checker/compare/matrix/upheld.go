package matrix

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict"
)

// For a baseline, a cell of a user's Murphi model has every property decided. This file reports those
// beside the violation that the table shows.

// recall tells the inquiry of each cell that has run what the baseline says of its properties.
func (r *row) recall(stored map[*report.MatrixCell]baseline.Check) {
	for _, c := range r.cells {
		if c.result.Report == nil {
			continue
		}
		was := stored[c.MatrixCell]
		today := c.result.Report.Result.PropertyNames()
		c.inquiry.Stored = verdict.Stored{WasSafe: was.SearchedVerdict() == words.Safe, Held: was.Watched(today)}
		if was.Constant == nil { // older baselines list too little
			continue
		}

		isMentioned := func(name string) bool {
			return slices.ContainsFunc(r.cells, func(other *cell) bool { return stored[other.MatrixCell].Mentions(name, today) })
		}
		c.inquiry.Stored.Unknown = slices.DeleteFunc(slices.Clone(today), isMentioned)
	}
}

// noteUnstoredViolations names the violations that neither the table shows nor its baseline knows.
func (t *Table) noteUnstoredViolations() {
	for _, r := range t.rows {
		noted := map[string]bool{}
		for _, c := range r.cells {
			for _, name := range c.inquiry.UnstoredViolations() {
				if name == c.Property || noted[name] {
					continue
				}
				noted[name] = true
				t.Notes = append(t.Notes, fmt.Sprintf("%s also violates %q, which the baseline does not watch.", c.result.Name, name))
			}
		}
	}
}

// fillProperties gives the cell's decisions to the baseline.
func (c *cell) fillProperties() {
	c.Upheld = strings.Join(c.inquiry.Upheld(), "\n")
	c.Broken, _ = c.inquiry.Broken()
}

// explainChange gives the cell's check in a gate the counterexample of its broken property, if
// that is the only reason for it to fail. The table keeps the violation that it shows.
func (r *row) explainChange(c *cell, check *report.Compared) {
	broken, source := c.inquiry.Broken()
	if source == nil || len(check.Differences) != 1 || check.Differences[0].Name != broken {
		return
	}

	shown := new(*check)
	for _, other := range r.cells {
		if other.Check == c.result {
			other.Check = shown
		}
	}
	check.Report = source.Report
	check.Restore = source.Restore
	check.Command = source.Command
}
