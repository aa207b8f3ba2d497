package verdict

import (
	"slices"

	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// A timed cell does not inherit its harm from the cells with fewer faults, whose runs need not meet
// its deadlines. Its own search for lost data is often the longest of the table,
// although one fault alone loses the data within a few thousand zones. This file tries those first.
//
// That changes no decision. A run counts only if it replays in the cell's own model, with all its
// faults and deadlines, so the long search could not have ruled it out. The cell must have only one
// undecided harm, so that search could name no other; with two, its limit may hide either. What holds
// under one fault counts for nothing, and without such a run the long search follows as usual.

// searchSingleFaults asks for a small search for a timed cell's undecided harm under each of its faults.
func (c *Cell) searchSingleFaults() (searches []FollowUp) {
	req, needed := c.harmRequest()
	harms := req.Properties
	onlyLoss := len(harms) == 1 && words.LosesData(harms[0])
	if !needed || !onlyLoss || !c.Shortcuts {
		return nil
	}
	whole := c.Lock.Plan(req)
	if whole == nil { // the long search reports why
		return nil
	}
	faults := whole.Faults()
	if resolved := whole.Request(); !resolved.Timed || resolved.AnyClients != "" || len(faults) < 2 {
		return nil
	}

	var results []*report.Compared
	record := func(result *report.Compared) {
		results = append(results, result)
		if len(results) < len(faults) {
			return
		}
		if best := shortestLoss(whole, harms[0], results); best >= 0 {
			c.addEvidence(results[best], report.FewerRuns)
			c.InheritedFrom = faults[best].String()
		}
	}
	for _, fault := range faults {
		searches = append(searches, c.followUp(underFault(req, fault), record)...)
	}
	return searches
}

// underFault returns a small check with only one of a request's faults.
func underFault(req request.Request, fault murphi.FaultBudget) request.Request {
	req.Faults = fault.String()
	req.MaxStates = budget.CellUnderOneFault.Zones
	for _, sized := range request.SizedFaults(&req) {
		if sized.Kind != fault.Kind { // its flag would add that fault
			*sized.Size = ""
		}
	}
	return req
}

// shortestLoss returns the index of the result with the shortest violation of a property that is
// also a run of whole. It returns -1 if there is none, or if a search ended too early to tell.
func shortestLoss(whole Variant, property string, results []*report.Compared) int {
	reports := make([]*report.Report, len(results))
	for i, result := range results {
		if result.Report == nil || result.Report.Result.CutShort() {
			return -1
		}
		reports[i] = result.Report
	}

	best := report.Witness(property, reports)
	for best >= 0 && !whole.Replays(results[best].Unabridged().Report.Violation()) {
		reports[best] = nil
		best = report.Witness(property, reports)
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
