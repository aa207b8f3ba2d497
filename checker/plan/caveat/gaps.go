package caveat

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
)

// This file finds the caveats that are so serious that a SAFE would not answer the request.

// Gaps returns the reasons why a SAFE result does not test its request. It returns a limit instead if that
// has ended the search for mistakes in the model.
func Gaps(ctx context.Context, config *subject.Config, safe *checker.Result) ([]checker.Gap, *checker.Limit) {
	c := check{config}
	mistakes := c.findPitfalls(ctx, safe)
	if mistakes.Interrupted {
		return nil, c.Interruption(ctx)
	}
	qualified := &report.Report{Result: safe}
	c.qualifyFaults(qualified)
	if qualified.Qualifier.Mark == report.NotApplicable { // there is no race to miss, and no fault to weaken
		return c.unusedGaps(), nil
	}

	// An idle fault says better why no race occurs.
	gaps := c.idleFaultGaps(qualified.IdleFaults)
	if why, _ := c.vacuity(safe, mistakes); gaps == nil || !isMissedRace(why) {
		gaps = append(c.vacuousGap(safe, why), gaps...)
	} else {
		gaps[0].Kind = checker.GapVacuous
	}
	return append(gaps, RequestGaps(config)...), nil
}

// QuestionKey holds what [Gaps] reads of a request, other than the model that it configures.
func QuestionKey(config *subject.Config) string {
	return fmt.Sprint(check{config}.asksForRace(), namedFaults(&config.Request), RequestGaps(config))
}

// GapsOfFigures returns the gaps of an analysis that stands for many checks, such as a threshold.
func GapsOfFigures(ctx context.Context, config *subject.Config) []checker.Gap {
	c := check{config}
	switch {
	case neverWrites(c.findPitfalls(ctx, nil)):
		return c.gapOfVacuity(report.NoWrite)
	case c.clients() == 1:
		return c.gapOfVacuity(report.OneClient)
	}
	return nil
}

// isMissedRace reports whether a reason that [check.vacuity] gives is a hazard which the search never reached.
func isMissedRace(why string) bool {
	return !slices.Contains([]string{"", report.OneClient, report.NoWrite, report.Unjudged}, why)
}

// vacuousGap returns the gap of a SAFE for a reason that [check.vacuity] gives, or nil.
func (c check) vacuousGap(safe *checker.Result, why string) []checker.Gap {
	if why == report.Unjudged {
		return []checker.Gap{gapOfWarning(checker.GapVacuous, c.unjudged(safe)[0])}
	}
	gaps := c.gapOfVacuity(why)
	if lacksFaultToo := why == report.OneClient && len(c.Settings.Faults) == 0 && len(c.Model.FaultKinds()) > 0; lacksFaultToo {
		gaps = append(gaps, c.missedRaceGap()...)
	}
	return gaps
}

// missedRaceGap returns the gap of a check in which no fault occurs, unless that was meant.
func (c check) missedRaceGap() []checker.Gap {
	if !c.asksForRace() {
		return nil
	}
	gap := checker.Gap{
		Kind:    checker.GapVacuous,
		Why:     "no fault occurs, so no race is tested",
		Fix:     "allow a fault in --faults, or use --faults none",
		InSuite: "allow a fault in `faults`, or use `faults: none`",
	}
	return []checker.Gap{c.askingForJobTime(gap, c.Request.Timed)}
}

// gapOfWarning returns a warning about a model, whose text ends in its fix, as a gap.
func gapOfWarning(kind checker.GapKind, warning report.Caveat) checker.Gap {
	clause := func(sentence string) string {
		return strings.ToLower(sentence[:1]) + strings.TrimSuffix(sentence[1:], ".")
	}
	problem := strings.TrimSuffix(cmp.Or(warning.Brief, warning.Text), " "+warning.Fix)
	return checker.Gap{Kind: kind, Why: clause(problem), Fix: clause(warning.Fix)}
}

// gapOfFlaw returns the gap that takes the place of a warning, apart from its further sentences.
func gapOfFlaw(warning report.Caveat) checker.Gap {
	gap := gapOfWarning(checker.GapModel, warning)
	gap.Why, _, _ = strings.Cut(gap.Why, ". ")
	gap.Caveat = warning.ID
	return gap
}

// gapOfVacuity is [check.vacuousGap] for the reasons that need no result.
func (c check) gapOfVacuity(why string) []checker.Gap {
	gap := checker.Gap{Kind: checker.GapVacuous, Why: why}
	switch why {
	case "":
		return nil
	case report.OneClient:
		gap.Fix = "give the model a second client"
		if flag := c.FlagOf("clients"); flag != "" {
			gap.Fix = "use --" + flag + " 2"
			gap.InSuite = "use " + suiteKey("params", map[string]string{flag: "2"})
			gap = c.askingForJobTime(gap, c.Request.Timed)
		}
	case report.NoWrite:
		gap.Fix = "check the condition under which it does"
	default:
		return c.missedRaceGap()
	}
	return []checker.Gap{gap}
}

// asksForRace reports whether the user expects the check's faults to lead to a hazard. A table that
// tries every kind only marks one that does not.
func (c check) asksForRace() bool {
	return !c.Request.ImpliedFaults && c.Request.Faults != "none" && !c.wantsNoFault()
}
