package report

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
)

// WithGaps returns a result with further gaps, which turn a SAFE into INCOMPLETE. An UNSAFE keeps them
// for a gate that accepts its violation. A search that ended early has its own reason, and gets none.
func WithGaps(res *checker.Result, gaps ...checker.Gap) *checker.Result {
	endedEarly := res.Verdict == checker.Incomplete && !res.HasGap()
	if len(gaps) == 0 || endedEarly {
		return res
	}

	open := new(*res)
	for _, gap := range gaps {
		if !slices.Contains(open.Gaps, gap) {
			open.Gaps = append(slices.Clip(open.Gaps), gap)
		}
	}
	if res.Verdict != checker.Unsafe {
		open.Verdict = checker.Incomplete
		open.Limit = Undecided(GapText(open.Gaps))
	}
	return open
}

// GapText says in one line why some gaps leave a result open, and what closes them.
func GapText(gaps []checker.Gap) string {
	var lines []string
	for _, gap := range gaps {
		lines = append(lines, gap.String())
	}
	return strings.Join(lines, ". Also, ")
}

// Beside returns the caveats without what a result already says as the flaw of its model, or as an
// unused flag. The result may be nil.
func (l CaveatList) Beside(res *checker.Result) CaveatList {
	if res == nil || !res.HasGap() {
		return l
	}
	rest := CaveatList{}
	for _, c := range l {
		isGap := c.ID != "" && slices.ContainsFunc(res.Gaps, func(gap checker.Gap) bool { return gap.Caveat == c.ID })
		if !isGap {
			rest = append(rest, c)
			continue
		}
		if _, more := c.Mistake(); c.IsWarning() && more != "" { // the gap has only the first sentence
			rest = append(rest, Caveat{Kind: c.Kind, Text: more})
		}
	}
	return rest
}

// IsAboutScope reports whether a gap leaves the result true of a narrower question. A baseline alone
// accepts such a gap, since it asks only whether something changed. Any other gap voids the result.
func IsAboutScope(gap checker.Gap) bool {
	return slices.Contains([]checker.GapKind{checker.GapUntested, checker.GapWeakened, checker.GapUnused, checker.GapJobTime}, gap.Kind)
}

// openGaps returns the gaps that keep a check from passing, in the words of its place.
func (c *Compared) openGaps() []checker.Gap {
	res := c.Report.Result
	expectsToHold := slices.ContainsFunc(res.PropertyNames(), c.Wanted.expectsToHold)
	reliesOnResult := res.HasGap() || c.Wanted.NoDataLoss || expectsToHold
	onlyReports := c.Wanted.AnyResult && !c.Wanted.Baseline
	if !reliesOnResult || onlyReports || c.Wanted.Verdict == checker.Incomplete.String() {
		return nil
	}

	gaps := slices.Clone(res.Gaps)
	if c.Wanted.Baseline && !c.Wanted.expectsSomething() {
		gaps = slices.DeleteFunc(gaps, IsAboutScope)
	}
	isAccepted := func(gap checker.Gap) bool {
		rejectsStuckLock := c.Wanted.ByDefault && gap.Kind == checker.GapStuck
		return gap.KeepsData && c.Wanted.NoDataLoss && !c.IsJudgedByVerdict() && !rejectsStuckLock
	}
	return c.InOwnWords(slices.DeleteFunc(gaps, isAccepted))
}

// InOwnWords rewrites gaps for the check of a suite, which has keys in place of flags.
func (c *Compared) InOwnWords(gaps []checker.Gap) []checker.Gap {
	for i, gap := range gaps {
		if isInSuite := c.At.Line > 0; isInSuite && gap.InSuite != "" {
			gaps[i].Fix = gap.InSuite
		}
	}
	return gaps
}

// searchedVerdict returns the verdict of the check's searches, which is SAFE in spite of any gaps.
func (c *Compared) searchedVerdict() checker.Verdict { return c.Report.Result.SearchedVerdict() }

// Gaps returns those because of which the cell is INCOMPLETE, or nil.
func (c *MatrixCell) Gaps() []checker.Gap {
	if c.Check == nil || c.Check.Report == nil || !c.Check.Report.Result.HasGap() {
		return nil
	}
	return c.Check.Report.Result.Gaps
}

// VariationNote says why a result shows a run that the request's defaults rule out.
func VariationNote(v *checker.Variation) string {
	if !v.Stuck {
		return "this run takes " + v.Flags + "; " + v.Keep + " rules it out"
	}
	note := "your durations allow this run, although it is shown without them"
	if v.Params != nil {
		note += ", and takes " + phrase.Flags(v.Params)
	}
	return note + "; " + v.Keep + " ignores a stuck lock"
}

// ShortfallText says how far a search behind a default got, as in "3 clients with each fault alone".
func ShortfallText(s checker.Shortfall) string { return s.With + ShortfallExtent(s) }

// ShortfallExtent is the end of [ShortfallText], which several searches can share.
func ShortfallExtent(s checker.Shortfall) string {
	const unfinished = " (no harm was found, but the search finished only "
	switch {
	case s.Error != "":
		return " only up to a run-time error (" + s.Error + ")"
	case s.EachAlone:
		return " with each fault alone"
	case len(s.Clear) == 0:
		return " only in part"
	case slices.Equal(s.Clear, []string{"none"}):
		return unfinished + "without faults)"
	}
	return unfinished + "with --faults " + phrase.Or(s.Clear) + ")"
}
