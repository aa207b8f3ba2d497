package describe

import (
	"cmp"
	"fmt"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// MarginValues gives the values on both sides of a margin; "" for nil.
func MarginValues(m *report.Margin) string {
	switch {
	case m == nil:
		return ""
	case m.Unclear:
		return fmt.Sprintf("none given: the verdict is not known to be monotone in %s; see `lockcheck threshold`", m.Flag)
	case m.Limit != "" && m.LastSafe != "" && m.FirstUnsafe != "":
		return fmt.Sprintf("%s %s is safe and %s unsafe; then %s", m.Flag, m.LastSafe, m.FirstUnsafe, m.Limit)
	case m.Limit != "":
		return "undecided: " + m.Limit
	case m.FirstUnsafe == "":
		return fmt.Sprintf("none: safe up to %s %s", m.Flag, m.End)
	case m.LastSafe == "":
		return fmt.Sprintf("none: unsafe from %s %s on", m.Flag, m.FirstUnsafe)
	}
	return fmt.Sprintf("last safe %s %s, first unsafe %s (to %s)", m.Flag, m.LastSafe, m.FirstUnsafe, m.Step)
}

// Tolerance says up to which length a fault is safe, or "" if that is unknown.
func Tolerance(m *report.Margin) string {
	if m == nil || m.Unclear || m.Limit != "" {
		return ""
	}
	often, each, per := "any single "+m.Fault, "", ""
	switch {
	case m.LastSafe == "" && m.Budget == nil:
		return fmt.Sprintf("It is unsafe even with %s %s. Faults may repeat and add up; --faults %s=1 checks a single %[3]s.", m.Flag, m.FirstUnsafe, m.Fault)
	case m.LastSafe == "":
		return fmt.Sprintf("The length of a %s does not matter: it is unsafe even with %s %s.", m.Fault, m.Flag, m.FirstUnsafe)
	case m.Budget == nil && m.Adds:
		return fmt.Sprintf("%s add up: they may repeat, so no bound on a single one is safe. "+
			"--faults %s=1 checks a single one.", prose.Capitalize(prose.Noun(2, m.Fault)), m.Fault)
	case m.Budget == nil:
		often = "any number of " + prose.Noun(2, m.Fault)
		if m.FirstUnsafe != "" {
			each = " each"
		}
	case *m.Budget > 1:
		often, each = prose.Plural(*m.Budget, m.Fault), " each"
	}
	if m.Budget != nil {
		per = fmt.Sprintf(" (at most %d in a run)", *m.Budget)
		if m.Per != "" {
			per = fmt.Sprintf(" (at most %d per hold)", *m.Budget)
		}
	}
	with := "With " + cmp.Or(m.Work, "these numbers") + ", the result is SAFE for "
	if m.FirstUnsafe == "" {
		return fmt.Sprintf("%s%s, up to %s%s%s. The client may still lose the lock.", with, often, m.End, each, per)
	}
	return fmt.Sprintf("%s%s below %s%s%s.", with, often, spaced(m.Below), each, per)
}

// WorkTime says how long the work may take under the faults of a SAFE result, or "".
func WorkTime(r *report.Report) string {
	if r.Work == nil {
		return ""
	}
	faults := "these faults"
	if m := r.Margin; m != nil && m.Budget != nil && *m.Budget == 1 {
		faults = "a " + m.Fault + " of " + m.Value
	} else if len(r.Config.Faults) == 0 {
		faults = "no fault"
	}
	return "With " + faults + ", " + workLimit(*r.Work) + "."
}

func workLimit(l report.FaultLimit) string {
	mayBe, flag := "--"+l.Flag+" may be", ""
	if l.Flag == "work" {
		mayBe, flag = "the work may take", " (--work)"
	}
	switch {
	case l.Undecided && l.LastSafe == "":
		return "how long " + mayBe + " is undecided"
	case l.Undecided:
		return mayBe + " " + l.LastSafe + flag + "; more is undecided"
	case l.LastSafe == "":
		return "it is unsafe even with --" + l.Flag + " " + l.FirstUnsafe
	case l.FirstUnsafe == "":
		return mayBe + " " + l.LastSafe + flag + ", the most tried"
	}
	return mayBe + " up to " + l.LastSafe + flag
}

// spaced separates a simple value from its unit: "19.6 s".
func spaced(value string) string {
	digits := strings.TrimRight(value, "hmnsµ%")
	if strings.Trim(digits, "0123456789.") != "" {
		return value
	}
	return digits + " " + value[len(digits):]
}

// MarginText is the [Tolerance] of a report, compared with the checked value.
func MarginText(r *report.Report) string {
	m := r.Margin
	text := Tolerance(m)
	if text != "" && r.Result.Verdict == checker.Unsafe && m.LastSafe != "" && m.Budget != nil {
		text += fmt.Sprintf(" Here one may last %s.", m.Value)
	}
	return text
}

// GivenDurations lists the durations that the user set: "with ttl 30s".
func GivenDurations(c *report.Config) string {
	var given []string
	for _, d := range c.Durations {
		if !d.Default {
			given = append(given, d.Flag+" "+d.Value)
		}
	}
	return "with " + strings.Join(given, ", ")
}

// TimingClaim continues [Claim] with the timed verdict and the margin.
func TimingClaim(r *report.Report) []string {
	var timed string
	if b := r.Bounded; b != nil {
		timed = "That is without time bounds. " + prose.Sentence(GivenDurations(&b.Config)+": "+Verdict(b)+"; see the end")
	}
	return nonEmpty(WorkTime(r), Single(r.Single), timed, MarginText(r))
}
