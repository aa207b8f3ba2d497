package report

import (
	"cmp"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// A Judgement says how a result compares with what was expected of it. It fails if a difference is
// an [Error]. Otherwise it passes unless it is Open.
type Judgement struct {
	Differences []Difference
	Properties  []WantedProperty // those expected, with [NoDataLoss] spelled out

	// Unfinished says that a search ended before it decided something that is needed.
	Unfinished bool
	// Untested says why the result cannot show what is expected, or is empty.
	Untested string
	// Rejected holds the caveats because of which a SAFE is not accepted.
	Rejected CaveatList
}

// Open reports whether the result cannot pass, even if nothing differs: it is unfinished, does not
// test what is expected, or has a caveat that --fail-on rejects. Unless something fails, the exit
// status is then 3.
func (j Judgement) Open() bool { return j.Unfinished || j.Untested != "" || len(j.Rejected) > 0 }

// Judge holds the result of a check to c.Wanted and c.FailOn. It runs no search, and does not change its
// argument. What is undecided neither passes nor differs.
func Judge(c *Compared) Judgement {
	if c.Report == nil {
		return Judgement{Properties: c.Wanted.Properties, Unfinished: true, Untested: c.Pending}
	}
	j := Judgement{Properties: c.wantedProperties(), Rejected: c.Rejected()}
	j.Differences = c.differences(j.Properties)

	pending := c.pending()
	undecided := func(w WantedProperty) bool { return c.Report.Result.Decision(w.Name) == checker.Undecided }
	j.Unfinished = pending != "" || c.lacksVerdict() || slices.ContainsFunc(j.Properties, undecided)
	if j.Differences == nil {
		j.Untested = cmp.Or(pending, c.whyNoPass(j.Properties))
	}
	return j
}

// wantedProperties returns the expected properties. For [NoDataLoss] those are the ones that guard
// data, and the requirements on availability. A check that is judged by its verdict needs them all.
func (c *Compared) wantedProperties() []WantedProperty {
	if !c.Wanted.NoDataLoss {
		return c.Wanted.Properties
	}

	var all, violated []WantedProperty
	for _, p := range c.Report.Result.Properties {
		required := slices.ContainsFunc(c.Report.Requirements, func(q Requirement) bool { return q.Property == p.Name })
		if !required && !c.Report.GuardsData(p) && !c.needsRecovery(p) && !c.IsJudgedByVerdict() {
			continue
		}
		want := WantedProperty{Name: p.Name, Decision: checker.Holds.String(), At: c.At}
		all = append(all, want)
		if p.Decision == checker.Violated {
			violated = append(violated, want)
		}
	}
	if violated != nil { // the search may have stopped there, and the others no longer matter
		return violated
	}
	return all
}

// needsRecovery reports whether a check without an expectation must keep a property about a stuck lock. A table
// decides that for its cells last, and only if they pass otherwise.
func (c *Compared) needsRecovery(p checker.PropertyResult) bool {
	isLeftToTable := c.Cell != (CellID{}) && p.Decision != checker.Violated
	return c.Wanted.ByDefault && c.Report.MeansStuck(p) && !isLeftToTable
}

// IsJudgedByVerdict reports whether a check without an expectation must be SAFE. That is so if it has
// no property about data, as a lock that only has to run a job once.
func (c *Compared) IsJudgedByVerdict() bool {
	return c.Wanted.ByDefault && c.Report != nil && !slices.ContainsFunc(c.Report.Result.PropertyNames(), words.LosesData)
}

// differences returns an error for the verdict, and for each wanted property, that was decided
// otherwise than expected.
func (c *Compared) differences(wanted []WantedProperty) (all []Difference) {
	res := c.Report.Result
	otherVerdict := c.Wanted.Verdict != "" && c.Wanted.Verdict != c.Verdict()
	if otherVerdict && res.Verdict != checker.Incomplete {
		all = append(all, Difference{Severity: Error, From: "suite", Kind: "verdict", Want: c.Wanted.Verdict, Got: c.Verdict()})
	}

	for _, w := range wanted {
		got := res.Decision(w.Name)
		if got != checker.Undecided && got.String() != w.Decision {
			all = append(all, Difference{Severity: Error, From: "suite", Kind: "property", Name: w.Name, Want: w.Decision, Got: got.String()})
		}
	}

	if res.Varied != nil && !res.Varied.Stuck {
		for i := range all {
			all[i].With = res.Varied.Flags
		}
	}
	return all
}

// lacksVerdict reports whether the result is an INCOMPLETE that nobody expects. A suite may expect
// a check to reach its limit, but a signal shows nothing.
func (c *Compared) lacksVerdict() bool {
	res := c.Report.Result
	if res.Verdict != checker.Incomplete || res.HasGap() { // all searches for a result with a gap have finished
		return false
	}
	interrupted := res.Limit != nil && res.Limit.Kind == checker.LimitInterrupt
	return interrupted || c.Wanted.Verdict != c.Verdict()
}

// pending says which search beside that for the verdict did not finish although a gate needs it, or returns "".
func (c *Compared) pending() string {
	switch {
	case c.Pending != "":
		return c.Pending
	case c.reliesOnSafety() && c.Report.CaveatList.unfinished():
		return "the search for common mistakes in the model did not finish"
	}
	return ""
}

// whyNoPass says why a result that contradicts no expectation does not pass either, or returns "".
// A baseline accepts what is Uncovered, because it records that in the cell's mark.
func (c *Compared) whyNoPass(wanted []WantedProperty) string {
	checksData := slices.ContainsFunc(wanted, func(p WantedProperty) bool { return words.LosesData(p.Name) })
	switch gaps := c.openGaps(); {
	case c.HasUnexpectedRunTimeError():
		return CorrectRunTimeError
	case len(gaps) > 0:
		return GapText(gaps)
	case c.Wanted.expectsSomething() && c.Uncovered != "":
		return c.Uncovered
	case c.Wanted.NoDataLoss && !checksData && !c.IsJudgedByVerdict():
		return "no property about lost data, such as no-stale-write, is checked; select one, or expect safe"
	}
	return c.cannotFail()
}
