package matrix

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/cmd/internal/batch"
	"lockcheck/cmd/internal/suite"
	"lockcheck/model/murphi/syntax"
)

// A cell's search stops soon after any violation, so a repeated write could hide lost data.
// This file decides the harm of such a cell, before any gate or format sees it.

const (
	harmSlice  = 5_000   // the search slices early, because nobody compares its counts
	shownZones = 500_000 // limits a timed search that no gate needs; zones cannot be sliced
)

// gatesHarm reports whether the exit status depends on what an UNSAFE cell violates.
func (r Request) gatesHarm() bool { return r.Baseline || r.Expect == report.NoDataLoss }

// harms returns the severe or expected properties of a result that have a decision. It returns nil
// if the check is known to lose data.
func (r *row) harms(k *report.Compared, d checker.Decision) (names []string) {
	expects := k.Wanted.NoDataLoss && !losesData(k.Report)
	for i, p := range k.Report.Result.Properties {
		wanted := expects && k.Report.GuardsData(p)
		switch {
		case p.Decision == checker.Violated && words.LosesData(p.Name):
			return nil
		case p.Decision == d && (wanted || words.LosesData(p.Name) || i == 0 && (p.Kind == "invariant" || r.ranks(p.Name))):
			names = append(names, p.Name)
		}
	}
	return names
}

// openHarms returns the harms that an UNSAFE cell has yet to rule out.
func (r *row) openHarms(c *cell) []string {
	if c.result.Verdict() != checker.Unsafe.String() {
		return nil
	}
	return r.harms(c.result, checker.Undecided)
}

// losesData reports whether a result violates a property that [report.NoDataLoss] needs.
func losesData(r *report.Report) bool {
	return slices.ContainsFunc(r.Result.Properties, func(p checker.PropertyResult) bool {
		return p.Decision == checker.Violated && r.GuardsData(p)
	})
}

// inheritHarm takes a cell's harm from a subset of its faults, if that settles it.
func (r *row) inheritHarm(c *cell, _ *followUps) {
	open := r.openHarms(c)
	if open == nil {
		return
	}
	cause := c.cause(open[0])
	settles := len(open) == 1 || words.LosesData(open[0])
	if cause != nil && settles {
		c.weigh(cause.result, report.FewerRuns)
		c.Why = inheritedFrom(cause)
	}
}

// harmCheck returns the check that decides the open harms of a cell. It reports false if the table needs none.
func (t *Table) harmCheck(r *row, c *cell) (suite.Check, bool) {
	check := c.request
	check.Request.Properties = r.openHarms(c)
	check.Request.SliceAfter = harmSlice
	check.Request.Quick = false
	if !t.req.gatesHarm() {
		check.Request.MaxStates = cmp.Or(t.req.MaxStates, followUpStates)
	}

	wanted := t.Selected || t.req.gatesHarm() // the whole library has hundreds of such cells
	return check, wanted && check.Request.Properties != nil
}

// searchHarmUntimed adds an untimed search for the harm of a timed cell, if that holds for all
// durations. It can be sliced, so it is far smaller.
func (t *Table) searchHarmUntimed(r *row, c *cell, more *followUps) {
	check, needed := t.harmCheck(r, c)
	if !needed || !check.Request.Timed {
		return
	}
	timed, err := r.column.Plan(check.Request)
	if err != nil { // the timed search reports it
		return
	}
	untimed := timed.ForAllDurations()
	if untimed == nil {
		return
	}

	limits := check.Request.Limits
	check.Request = untimed.Request
	check.Request.Limits = limits
	more.add(check, func(second *report.Compared) { c.weigh(second, report.MoreRuns) })
}

// searchHarm adds the search that decides the harm of a cell.
func (t *Table) searchHarm(r *row, c *cell, more *followUps) {
	check, needed := t.harmCheck(r, c)
	if !needed {
		return
	}
	if t.req.Timed && !t.req.gatesHarm() {
		check.Request.MaxStates = cmp.Or(t.req.MaxStates, shownZones)
	}

	more.add(check, func(second *report.Compared) {
		c.weigh(second, report.SameRuns)
		if r.openHarms(c) == nil || !endedEarly(second) {
			return
		}
		c.openHarm = "it is UNSAFE, and may also lose data: " + whyEnded(second)
		if t.req.gatesHarm() {
			c.result.Pending = c.openHarm
		}
	})
}

// weigh decides a cell anew, with the result of a related check as further evidence.
func (c *cell) weigh(related *report.Compared, runs report.Runs) {
	if related.Report == nil {
		return
	}
	k := c.result
	own := k.Unabridged().Report
	finding := report.Finding{Result: related.Report.Result, Runs: runs}
	res, source := report.Decide(report.Evidence{Model: own.Model, Own: own.Result, Further: []report.Finding{finding}})
	if source >= 0 { // its counterexample is also a run of the cell
		k.Report, k.Restore, k.Command = related.Report, related.Restore, related.Command
		return
	}

	k.Report = new(*own) // other cells may share the original
	k.Report.Result = res
	k.Restore = nil
}

// cause returns the subset of a cell's faults that violates a property soonest, or nil.
func (c *cell) cause(property string) *cell {
	var reports []*report.Report
	for _, subset := range c.subsets {
		reports = append(reports, subset.result.Report)
	}
	if best := batch.Witness(property, reports); best >= 0 {
		return c.subsets[best]
	}
	return nil
}

func inheritedFrom(subset *cell) string {
	return "already violated with --faults " + subset.Faults + "; steps and command are those of that check"
}

// ranks reports whether the model gives a property a severity.
func (r *row) ranks(property string) (ranked bool) {
	syntax.InspectRules(r.column.Peek().Items, nil, func(q *syntax.Rule, _ []*syntax.Quantifier) {
		ranked = ranked || q.Name == property && q.Ann.Severity > 0
	})
	return ranked
}

// findSevere sets the severe properties of a row, if the model ranks its properties.
func (r *row) findSevere() {
	if len(r.Cells) == 0 {
		return
	}
	last := r.cells[len(r.Cells)-1].result.Report // more faults can only add properties
	if last == nil || len(last.Result.Properties) == 0 || !r.ranks(last.Result.Properties[0].Name) {
		return
	}
	var names []string
	for _, q := range last.Result.Properties {
		names = append(names, q.Name)
	}
	r.severe, r.Worst = words.Severe(names), names[0]
}

// showHarm fills in what an UNSAFE cell violates: a severe property if there is one, and otherwise
// the worst that its own search or that of a subset of its faults has found.
func (c *cell) showHarm() {
	r := c.result.Report
	shown := r.Violation()
	if shown == nil {
		return
	}
	for _, p := range r.Result.Properties { // the most severe first
		if p.Name == cmp.Or(c.Harm, shown.Name) {
			c.Property, c.Steps = p.Name, p.Depth
			break
		} else if cause := c.cause(p.Name); cause != nil && c.Harm+shown.CausedBy == "" {
			c.Property, c.Steps, c.Command, c.Check, c.Why = cause.Property, cause.Steps, cause.Command, cause.Check, inheritedFrom(cause)
			if cause.Harm != "" {
				c.Worst, c.Harm = checker.Violated, cause.Harm
			}
			break
		}
	}
	labels := []string{words.HarmLabel(c.Property)}
	for _, subset := range c.subsets {
		if label := words.HarmLabel(subset.Property); subset.Verdict == "unsafe" && !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	c.Also = strings.Join(labels[1:], ", ")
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
