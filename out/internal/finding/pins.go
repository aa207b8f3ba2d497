package finding

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/describe"
)

// IsPin reports whether f is about one place that differs from its pin.
func (f Finding) IsPin() bool { return len(f.Differences) == 1 && f.Differences[0].Kind == "pin" }

// PinText says how a place differs from its pin and, if the check fails with its value, why.
func PinText(d report.Difference) string {
	text := d.String()
	if d.Trial.Verdict() == "" {
		return text
	}

	check := d.Trial.Check.Unabridged()
	switch {
	case check.Verdict() == checker.Unsafe.String():
		reasons := []string{describe.HeadlineOf(check.Report).Continuation() + ".", describe.Cause(check.Report, check.Report.Violation())}
		reasons = append(reasons, describe.Requirements(check.Report)...)
		text += ": " + strings.TrimSuffix(strings.Join(strings.Fields(strings.Join(reasons, " ")), " "), ".")
	case check.Open():
		return text + ": " + Finding{Check: check}.Undecided()
	}
	if d.Trial.Obstacle != "" && !strings.Contains(d.Name, report.DoubtPlace) {
		text += ". No check can read it yet: " + d.Trial.Obstacle
	}
	return text
}

// changedVerdicts holds those that can fail a gate, the mildest first.
var changedVerdicts = []string{checker.Incomplete.String(), checker.Unsafe.String()}

// VerdictWithChanges returns the worst verdict that a SAFE check has with a value that differs from its
// pin, in lower case. It returns "" if none fails it.
func VerdictWithChanges(c *report.Compared) (worst string) {
	for _, d := range c.Differences {
		isWorse := slices.Index(changedVerdicts, d.Trial.Verdict()) > slices.Index(changedVerdicts, worst)
		if c.Verdict() == checker.Safe.String() && d.Trial.Fails() && isWorse {
			worst = d.Trial.Verdict()
		}
	}
	return worst
}

// Accept says how to accept the places that differ from a check's pins: a sentence, and then
// the commands that can. It returns nil if none differs.
func Accept(c *report.Compared) []string {
	pins := slices.DeleteFunc(slices.Clone(c.Differences), func(d report.Difference) bool { return d.Kind != "pin" })
	if len(pins) == 0 {
		return nil
	}
	command := "lockcheck compare " + phrase.Shell(c.At.File) + " --update-pins"
	fails := slices.ContainsFunc(pins, func(d report.Difference) bool { return d.Trial.Fails() })
	isUnreadable := slices.ContainsFunc(pins, func(d report.Difference) bool { return d.Trial != nil && d.Trial.Obstacle != "" })

	switch {
	case isUnreadable:
		return []string{"Correct that. Or if it does not apply to your lock, accept it unchecked:", command + "=ignored"}
	case fails:
		return []string{"If your program reads the value, correct it, and let the gate read it. If not, ignore it although it fails:", command + "=read", command + "=ignored"}
	case slices.ContainsFunc(pins, report.Difference.CanBeRead):
		return []string{"If the change is intended, say whether your program reads the new keys:", command + "=read", command + "=ignored"}
	}
	return []string{"If the change is intended, accept it:", command}
}
