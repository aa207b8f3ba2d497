package edits

import (
	"cmp"
	"encoding/json"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

// A Check is a run of `check`, or of `threshold` if it has a Limit, with its outcome.
type Check struct {
	Flags      string
	Violates   string // the most severe violation; empty for SAFE
	Steps      int    // of its counterexample, if given
	Limit      string // the shortest unsafe pause, or "none"
	Warns      string // the rules that the warnings are about, in order; Go has no such warnings
	Incomplete bool   // the check does not test its request
	Error      string // part of the message of exit status 2
	Says       string // part of the brief result, with spaces for its line breaks
}

// IsSafe reports whether the check exits with 0.
func (c Check) IsSafe() bool { return c.Violates == "" && !c.Incomplete && c.Error == "" }

func (c Check) gateOutcome() string {
	if c.IsSafe() {
		return Passes
	}
	return Fails
}

// result is the part of a result or of a threshold's summary that a Check reads.
type result struct {
	clitest.Result
	Caveats report.CaveatList
	Limits  []struct {
		Fault       string
		FirstUnsafe string `json:"first_unsafe"`
	}
}

// Run checks a Murphi file. It returns the check with what was found in place of what is expected.
func (c Check) Run(t *testing.T, file string) Check {
	t.Helper()
	command := "check"
	if c.Limit != "" {
		command = "threshold"
	}
	args := append([]string{command, file}, strings.Fields(c.Flags)...)

	output := clitest.RunForVerdict(t, append(args, "--format", "json")...)
	if output.Exit == cli.ExitUsage && c.Error != "" && strings.Contains(output.Err, c.Error) {
		return c
	}
	r := &result{}
	if err := json.Unmarshal([]byte(output.Out), r); err != nil {
		return Check{Flags: c.Flags, Error: output.Out + output.Err}
	}

	got := Check{Flags: c.Flags, Violates: append(r.Violated(), "")[0], Incomplete: r.Verdict == "incomplete"}
	if c.Says != "" {
		got.Says = c.Said(clitest.Run(t, append(args, "--brief")...).Out)
	}
	for _, caveat := range r.Caveats {
		got.Warns = strings.TrimSpace(got.Warns + " " + caveat.Step)
	}
	if c.Steps > 0 {
		got.Steps = r.Length(got.Violates)
	}
	for _, limit := range r.Limits {
		if limit.Fault == "pause" {
			got.Limit = cmp.Or(limit.FirstUnsafe, "none")
		}
	}
	return got
}

// Said returns Says if a result has those words, and otherwise the whole result on one line.
func (c Check) Said(result string) string {
	text := strings.Join(strings.Fields(result), " ")
	if strings.Contains(text, c.Says) {
		return c.Says
	}
	return text
}
