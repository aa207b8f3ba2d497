package baseline

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// A reference is what a baseline holds a check to.
type reference struct {
	Check  Check              // zero if the baseline lacks the check
	Cell   *report.MatrixCell // today's cell, if the check belongs to a table
	Strict bool               // a changed count, such as that of states, is an error
}

// A judgement adds the comparison with a baseline to that with the expectation.
type judgement struct {
	report.Judgement
	Changes []report.Difference
	// Uncompared says that the counts of states were not compared, because the baseline's may be of
	// a whole model, and today's are of a slice.
	Uncompared bool
}

// judge holds a result to its expectation and to the baseline. Like [report.Judge], it changes nothing.
func (s *reference) judge(check *report.Compared) judgement {
	j := judgement{Judgement: report.Judge(check)}
	if s.Cell != nil {
		s.compareCell(check, &j)
	} else {
		s.compareCheck(check, &j)
	}
	return j
}

// newJobGap returns the line of a gap about the job's time that a stored SAFE lacks, or "". Such a
// result is undecided, and no failure: an earlier release stored its SAFE without trying a longer job.
func (s *reference) newJobGap(k *report.Compared) string {
	res := k.Report.Result
	if !res.HasGap() || s.Check.SearchedVerdict() != words.Safe || s.Check.JobUnder != "" {
		return ""
	}
	gaps := slices.DeleteFunc(slices.Clone(res.Gaps), func(gap checker.Gap) bool { return gap.Kind != checker.GapJobTime })
	if len(gaps) == 0 {
		return ""
	}
	return report.GapText(k.InOwnWords(gaps)) + ", or accept that with --update-baseline"
}
