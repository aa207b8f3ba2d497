package matrix

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// failureLine says why a table without an expectation or a baseline fails, or returns "". What --fail-on
// rejects is left to the gate.
func failureLine(comparison *report.Comparison) string {
	const howToAccept = " To only report, add --expect any."

	var failed, open []*report.Compared
	for i := range comparison.Checks {
		switch cell := &comparison.Checks[i]; {
		case cell.Failed():
			failed = append(failed, cell)
		case cell.Open() && len(cell.Rejected()) == 0:
			open = append(open, cell)
		}
	}

	if failed != nil {
		harm := "data can be lost"
		switch broken := countRunTimeErrors(failed); {
		case broken > 0:
			return "FAILED: a model has a run-time error in " + someCells(broken, len(comparison.Checks)) + "."
		case slices.ContainsFunc(failed, hasOtherHarm):
			harm = "a lock is UNSAFE"
		case !slices.ContainsFunc(failed, losesData):
			return "FAILED: a lock can get stuck for good in " + someCells(len(failed), len(comparison.Checks)) + ". To accept that, add --expect no-data-loss."
		case slices.ContainsFunc(failed, func(cell *report.Compared) bool { return !losesData(cell) }):
			harm = "data can be lost or a lock can get stuck"
		}
		return "FAILED: " + harm + " in " + someCells(len(failed), len(comparison.Checks)) + "." + howToAccept
	}
	if open == nil {
		return ""
	}

	line := "FAILED: no answer in " + someCells(len(open), len(comparison.Checks)) + ". "
	line += open[0].Name + ": " + phrase.OneLine(whyOpen(open[0])) + "."
	if !slices.ContainsFunc(open, isOpenForAnyResult) {
		line += howToAccept
	}
	return line
}

func countRunTimeErrors(cells []*report.Compared) (count int) {
	for _, cell := range cells {
		if cell.Report.Result.Violates(report.RunTimeError) {
			count++
		}
	}
	return count
}

// hasOtherHarm reports whether a cell fails without being known to lose data or to get stuck.
func hasOtherHarm(cell *report.Compared) bool {
	isStuck := func(d report.Difference) bool { return d.Name == words.Recoverable }
	return !losesData(cell) && !slices.ContainsFunc(cell.Differences, isStuck)
}

func losesData(cell *report.Compared) bool {
	return slices.ContainsFunc(cell.Differences, func(d report.Difference) bool { return words.LosesData(d.Name) })
}

// someCells counts cells without their total, because a format may hide a row in which nothing happens.
func someCells(some, all int) string {
	switch {
	case all == 1:
		return "the only cell"
	case some == 1:
		return "1 cell"
	}
	return fmt.Sprintf("%d cells", some)
}

// whyOpen says why a cell neither passes nor fails.
func whyOpen(cell *report.Compared) string {
	switch {
	case cell.Untested != "" || cell.Report == nil:
		return cmp.Or(cell.Untested, cell.Skipped)
	case cell.Report.Result.Limit != nil:
		return report.LimitText(cell.Report.Result.Limit)
	}
	return "the search for lost data did not finish"
}

// isOpenForAnyResult reports whether a cell would not pass even with --expect any.
func isOpenForAnyResult(cell *report.Compared) bool {
	reported := *cell
	reported.Wanted = report.Wanted{AnyResult: true}
	return report.Judge(&reported).Open()
}
