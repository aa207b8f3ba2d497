// Package render writes the result of a test as text, JSON, JUnit XML or a picture.
package render

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/explore"
	"lockcheck/out"
)

// Report is a result and the command line that led to it.
type Report struct {
	*explore.Result
	Server string   // the product and its version, or the address
	Flags  []string // those that a replay needs
}

const width = 79

// Text writes the verdict, what ran, and each violation that fails the test. A replay
// also shows the allowed ones.
func Text(w io.Writer, r *Report) error {
	lines := []string{r.headline()}
	var reasons []string
	for _, f := range r.Findings {
		lines = append(lines, hang(fmt.Sprintf("  %-17s ", f.Property), r.status(f)))
		if f.Status == explore.Undecided && !slices.Contains(reasons, f.Reason) {
			reasons = append(reasons, f.Reason)
		}
	}
	lines = append(lines, hang("Ran     ", r.scope()))
	for _, note := range r.notes() {
		lines = append(lines, hang("Note    ", note))
	}
	for _, reason := range reasons {
		lines = append(lines, hang("Why     ", reason))
	}
	for _, f := range r.Findings {
		if f.Violation != nil && (f.Status != explore.Allowed || r.Options.Replay != nil) {
			lines = append(lines, "", r.counterexample(f))
		}
	}
	_, err := fmt.Fprintln(w, strings.Join(lines, "\n"))
	return err
}

func (r *Report) headline() string {
	return fmt.Sprintf("%s  %s, %d with a takeover, in %v", r.Verdict(), plural(len(r.Ran), "schedule"), r.Takeovers, r.Elapsed.Round(time.Second))
}

func (r *Report) status(f explore.Finding) string {
	switch f.Status {
	case explore.Violated:
		return "VIOLATED"
	case explore.Allowed:
		if !slices.Contains(r.Options.Allow, f.Property) {
			return fmt.Sprintf("warning: %s; --require %s fails on it", f.Violation.Summary, f.Property)
		}
		return fmt.Sprintf("violated, allowed (--replay %v)", f.Violation.Schedule)
	case explore.Undecided:
		return "undecided"
	case explore.NotChecked:
		return "not checked: " + f.Reason
	}
	// A wrong release shows as two holders too.
	if f.Property == explore.MutualExclusion && r.finding(explore.NoWrongRelease).Violation != nil {
		return "no other violation found"
	}
	return "no violation found"
}

func (r *Report) finding(p explore.Property) explore.Finding {
	return r.Findings[slices.Index(explore.Properties, p)]
}

// scope says what ran.
func (r *Report) scope() string {
	text := fmt.Sprintf("%s, lease %v, ", r.Server, r.Options.Lease)
	var points, faults []string
	for _, s := range r.Ran {
		if s.Fault() != "" {
			points, faults = append(points, s.Point()), append(faults, s.Fault())
		}
	}
	slices.Sort(points)
	slices.Sort(faults)
	switch {
	case r.Options.Replay != nil:
		text += "only the schedule " + r.Options.Replay.String()
	case points == nil:
		text += "no fault"
	default:
		text += fmt.Sprintf("one fault per schedule (%s) at %s", strings.Join(slices.Compact(faults), ", "), plural(len(slices.Compact(points)), "point"))
	}
	if r.Retries > 0 {
		text += "; " + plural(r.Retries, "inconclusive run") + " repeated"
	}
	if n := len(r.NotReached); n > 0 {
		text += "; " + plural(n, "schedule") + " left out, whose exchange did not occur again"
	}
	return text
}

// notes keep a reader from drawing the wrong conclusion.
func (r *Report) notes() []string {
	var notes []string
	if !r.Traits.Tokens && r.Verdict() == explore.Passed {
		notes = append(notes, "Without fencing tokens, a holder that pauses can still write after its lease has expired.")
	}
	if !r.Traits.Validity && r.finding(explore.MutualExclusion).Status == explore.Violated {
		notes = append(notes, "The command prints no validity, so it relies on the lock until it prints lost or is told to release. If your code stops at a deadline, print acquired until=MS.")
	}
	return notes
}

func (r *Report) counterexample(f explore.Finding) string {
	v := f.Violation
	with := "without any fault"
	if fault := v.Schedule.Fault(); fault != "" {
		with = "with 1 fault (" + fault + ")"
	}
	heading := fmt.Sprintf("%s is violated %s, in two runs:", f.Property, with)
	if f.Status == explore.Undecided {
		heading = fmt.Sprintf("%s is undecided. This happened in one run only:", f.Property)
	}
	lines := []string{heading, hang("", v.Summary+"."), ""}
	for i, s := range v.Steps {
		text := s.Text
		if s.Fault != "" {
			text += " [fault: " + s.Fault + "]"
		}
		if i == len(v.Steps)-1 {
			text += " [VIOLATION]"
		}
		lines = append(lines, hang(fmt.Sprintf("%3d. %7.3fs  ", i+1, s.At.Seconds()), text))
	}
	return strings.Join(append(lines, "", "Replay  "+r.replay(f), "Picture add --report svg=race.svg before the --"), "\n")
}

// replay returns the command that repeats a violation.
func (r *Report) replay(f explore.Finding) string {
	return shellLine(slices.Concat([]string{"lockcheck-live", "test"}, r.Flags, []string{"--replay", f.Violation.Schedule.String(), "--"}, r.Options.Command))
}

var bareWord = regexp.MustCompile(`^[\w./:=,@%+-]+$`)

func shellLine(words []string) string {
	var quoted []string
	for _, w := range words {
		if !bareWord.MatchString(w) {
			w = "'" + strings.ReplaceAll(w, "'", `'\''`) + "'"
		}
		quoted = append(quoted, w)
	}
	return harmless(strings.Join(quoted, " "))
}

// hang wraps text so that its lines align after prefix.
func hang(prefix, text string) string {
	return prefix + strings.Join(out.Wrap(harmless(text), width-len(prefix)), "\n"+strings.Repeat(" ", len(prefix)))
}

// harmless keeps a server's or a command's text from controlling a terminal or a CI runner.
func harmless(text string) string { return runnerCommands.Replace(out.Harmless(text)) }

var runnerCommands = strings.NewReplacer("##[", "## [", "##vso[", "## vso[", " ::", " : :", "\n::", "\n: :")

func plural(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}
