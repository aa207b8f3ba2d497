package matrix

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi/syntax"
)

// A cell's search stops soon after any violation, so a repeated write could hide lost data.
// This file decides the harm of such a cell, before any gate or format sees it.

const (
	harmSlice  = 5_000   // the search slices early, because nobody compares its counts
	harmZones  = 50_000  // limits a timed search that an untimed one backs up; zones cannot be sliced
	shownZones = 500_000 // limits one that no gate needs
)

// gatesHarm reports whether the exit status depends on what an UNSAFE cell violates.
func (r Request) gatesHarm() bool { return r.Baseline || r.Expect == report.NoDataLoss }

// harms returns the severe or expected properties of a result that have a decision. It returns nil
// if the check is known to lose data.
func (r *row) harms(k *report.Compared, d checker.Decision) (names []string) {
	for i, p := range k.Report.Result.Properties {
		wanted := slices.ContainsFunc(k.Wanted.Properties, func(w report.WantedProperty) bool { return w.Name == p.Name })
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

// decideHarm takes a cell's harm from a subset of its faults, or else adds the searches that decide it.
func (t *Table) decideHarm(r *row, c *cell, more *followUps) {
	k, open := c.result, r.openHarms(c)
	if open == nil {
		return
	}
	if cause := c.cause(open[0]); cause != nil && (len(open) == 1 || words.LosesData(open[0])) {
		c.adopt(cause.result)
		c.Why = inheritedFrom(cause)
		return
	}
	if !t.Selected && !t.req.gatesHarm() { // the whole library has hundreds of such cells
		return
	}
	check := c.request
	check.Request.Properties, check.Request.SliceAfter, check.Request.Quick = open, harmSlice, false
	if !t.req.gatesHarm() {
		check.Request.MaxStates = cmp.Or(t.req.MaxStates, followUpStates)
	}
	untimed, backedUp := check, t.untimedCovers(r, c)
	if backedUp {
		untimed.Request.Timed, check.Request.MaxStates = false, cmp.Or(t.req.MaxStates, harmZones)
	} else if t.req.Timed && !t.req.gatesHarm() {
		check.Request.MaxStates = cmp.Or(t.req.MaxStates, shownZones)
	}
	more.add(check, func(second *report.Compared) {
		switch {
		case anyIs(second, open, checker.Violated) || second.Wanted.NoDataLoss && second.Failed():
			c.adopt(second)
		case !anyIs(second, open, checker.Undecided):
			k.Report, k.Restore = holding(k.Unabridged().Report, open), nil
			k.Report.DurationsUndecided = second.Report.DurationsUndecided
		case t.req.gatesHarm():
			why := second.Skipped
			if second.Report != nil && second.Report.Result.Limit != nil {
				why = report.LimitText(second.Report.Result.Limit)
			}
			c.undecided = "it is UNSAFE, and may also lose data: " + cmp.Or(why, "the search ended early")
		}
	})
	if !backedUp {
		return
	}
	more.add(untimed, func(second *report.Compared) {
		// A restriction may assume of the untimed model what the durations do not ensure.
		if r.openHarms(c) != nil && second.Verdict() == checker.Safe.String() && second.Qualifier().Mark != report.Restricted {
			k.Report, k.Restore, c.undecided = holding(k.Unabridged().Report, open), nil, ""
			t.Notes = append(t.Notes, k.Name+": the timed search is too large, so that cell rests on the untimed check.")
		}
	})
}

// anyIs reports whether a check gives one of some properties a decision.
func anyIs(k *report.Compared, properties []string, d checker.Decision) bool {
	if k.Report == nil {
		return d == checker.Undecided
	}
	return slices.ContainsFunc(k.Report.Result.Properties, func(p checker.PropertyResult) bool { return p.Decision == d && slices.Contains(properties, p.Name) })
}

// adopt replaces a cell's report by one whose counterexample is also a run of the cell.
func (c *cell) adopt(k *report.Compared) {
	c.result.Report, c.result.Restore, c.result.Command = k.Report, k.Restore, k.Command
}

// cause returns the subset of a cell's faults that violates a property soonest, or nil.
func (c *cell) cause(property string) (best *cell) {
	for _, subset := range c.subsets {
		if subset.result.Report == nil {
			continue
		}
		if v := subset.result.Report.Violation(); v != nil && v.Name == property && (best == nil || v.Depth < best.result.Report.Violation().Depth) {
			best = subset
		}
	}
	return best
}

func inheritedFrom(subset *cell) string {
	return "already violated with --faults " + subset.Faults + "; steps and command are those of that check"
}

// holding returns a copy of a report in which some properties hold.
func holding(r *report.Report, properties []string) *report.Report {
	r = new(*r)
	r.Result = new(*r.Result)
	r.Result.Properties = slices.Clone(r.Result.Properties)
	for i, p := range r.Result.Properties {
		if slices.Contains(properties, p.Name) {
			r.Result.Properties[i].Decision = checker.Holds
		}
	}
	return r
}

// untimedCovers reports whether an untimed check may stand in for a timed one. An untimed model
// assumes some orders of events that durations need not ensure. So the data must be safe because
// of tokens: the lock is fenced, and all faults together, pauses among them, are checked.
func (t *Table) untimedCovers(r *row, c *cell) bool {
	target := r.column
	if !t.req.Timed || target.Entry == nil || c.Faults != "all" || r.Cell("pause") == nil ||
		slices.ContainsFunc(r.cells, func(other *cell) bool { return anyIs(other.result, r.openHarms(c), checker.Violated) }) {
		return false
	}
	given := t.req.Pause+t.req.Delay != "" || slices.ContainsFunc(slices.Collect(maps.Keys(target.params)), func(flag string) bool { return isDuration(target, flag) })
	control := func(c *cell) bool { return c.Faults == "none" && c.result.Verdict() == checker.Safe.String() }
	p, err := target.Plan(c.request.Request)
	return err == nil && p.Fenced() && !given && slices.ContainsFunc(r.cells, control)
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
