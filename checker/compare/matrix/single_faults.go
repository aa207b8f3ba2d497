package matrix

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
)

// A timed cell does not inherit its harm from the cells with fewer faults, whose runs need not meet
// its deadlines. Its own search for lost data is often the longest of the table,
// although one fault alone loses the data within a few thousand zones. This file tries those first.
//
// That changes no decision. A run counts only if it replays in the cell's own model, with all its
// faults and deadlines, so the long search could not have ruled it out. The cell must have only one
// undecided harm, so that search could name no other; with two, its limit may hide either. What holds
// under one fault counts for nothing, and without such a run the long search follows as usual.

// takesShortcuts reports whether a cell may show another counterexample than its own search would.
// A gate stores or judges that. A limit of the user's may be meant to leave the harm undecided.
func (r Request) takesShortcuts() bool {
	isLimited := r.MaxStates > 0 || r.MaxDepth != nil
	return r.Shortcuts && !r.isGate() && !r.Strict && !isLimited
}

// searchSingleFaults queues a small search for a timed cell's undecided harm under each of its faults.
func (t *Table) searchSingleFaults(r *row, c *cell, searches *followUps) {
	check, needed := t.harmCheck(r, c)
	harms := check.Request.Properties
	onlyLoss := len(harms) == 1 && words.LosesData(harms[0])
	mayTakeShortcut := !r.GoModel && t.req.takesShortcuts()
	if !needed || !onlyLoss || !mayTakeShortcut {
		return
	}
	whole, err := r.column.Plan(check.Request)
	if err != nil { // the long search reports it
		return
	}
	faults := whole.Settings.Faults
	if !whole.Request.Timed || whole.Request.AnyClients != "" || len(faults) < 2 {
		return
	}

	var results []*report.Compared
	for _, fault := range faults {
		searches.add(underFault(check, r.column, fault.String()), func(result *report.Compared) {
			results = append(results, result)
			if len(results) < len(faults) {
				return
			}
			if best := shortestLoss(whole, harms[0], results); best >= 0 {
				c.addEvidence(results[best], report.FewerRuns)
				c.Why = inheritedFrom(faults[best].String())
			}
		})
	}
}

// underFault returns a small check with only one of a check's faults.
func underFault(check suite.Check, target *column, fault string) suite.Check {
	req := &check.Request
	req.Faults = fault
	req.MaxStates = request.QuickZones
	for _, sized := range request.SizedFaults(req) {
		*sized.Size = lengthIn(fault, target, sized.Kind, *sized.Size)
	}
	return check
}

// shortestLoss returns the index of the result with the shortest violation of a property that is
// also a run of whole. It returns -1 if there is none, or if a search ended too early to tell.
func shortestLoss(whole *verify.Plan, property string, results []*report.Compared) int {
	reports := make([]*report.Report, len(results))
	for i, result := range results {
		if result.Report == nil || !report.Reproducible(result.Report.Result) {
			return -1
		}
		reports[i] = result.Report
	}

	best := batch.Witness(property, reports)
	for best >= 0 && !replays(whole, results[best].Unabridged().Report.Violation()) {
		reports[best] = nil
		best = batch.Witness(property, reports)
	}
	if best < 0 {
		return -1
	}

	steps := reports[best].Violation().Depth
	mayHideShorter := func(r *report.Report) bool {
		return r != nil && r.Result.Limit != nil && r.Result.Limit.Depth < steps-1
	}
	if slices.ContainsFunc(reports, mayHideShorter) {
		return -1
	}
	return best
}

// replays reports whether a counterexample of a check with fewer faults is also one of whole.
func replays(whole *verify.Plan, violation *checker.PropertyResult) bool {
	judge := whole.NewJudge()
	row := judge.Row(violation.Name)
	if row < 0 {
		return false
	}
	_, err := judge.Again(row, violation.Trace, whole.Settings.Delay)
	return err == nil
}
