package clitest

import (
	"encoding/json"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
	"lockcheck/cmd/internal/cli"
)

// Result is the part of the JSON result of a check that tests read.
type Result struct {
	Gaps                []struct{ Kind checker.GapKind }
	Verdict             string
	States, Transitions int
	Depth               int
	Config              struct{ Params, Faults, Timing any }
	Properties          []struct {
		Name, Verdict string
		Depth         int
		Trace         *struct{ Steps []struct{ Rule string } }
	}
	Covers []struct {
		Name    string
		Reached bool
	}
}

// Check runs `lockcheck check` and returns its result. An error fails the test.
func Check(t *testing.T, args ...string) *Result {
	t.Helper()
	output := RunForVerdict(t, append([]string{"check", "--format", "json"}, args...)...)
	if output.Exit == cli.ExitUsage || output.Exit == cli.ExitInternal {
		t.Fatalf("lockcheck check %s: %s", strings.Join(args, " "), output.Err)
	}
	v := &Result{}
	if err := json.Unmarshal([]byte(output.Out), v); err != nil {
		t.Fatal(err)
	}
	return v
}

// Violated returns the violated properties, the most severe first.
func (v *Result) Violated() []string {
	var names []string
	for _, p := range v.Properties {
		if p.Verdict == words.Violated {
			names = append(names, p.Name)
		}
	}
	return names
}

// Length returns the number of steps of a property's counterexample, or -1 if it was not checked.
func (v *Result) Length(property string) int {
	for _, p := range v.Properties {
		if p.Name == property {
			return p.Depth
		}
	}
	return -1
}

// ForDefaultJob returns the verdict for the lock's default job, which the limits of the manual assume.
func (v *Result) ForDefaultJob() string {
	if len(v.Gaps) == 1 && v.Gaps[0].Kind == checker.GapJobTime {
		return words.Safe
	}
	return v.Verdict
}

// Rules returns the rules of a violated property's trace.
func (v *Result) Rules(property string) []string {
	var names []string
	for _, p := range v.Properties {
		if p.Name == property && p.Trace != nil {
			for _, s := range p.Trace.Steps {
				names = append(names, s.Rule)
			}
		}
	}
	return names
}

// ExpectViolation checks the most severe violation; "" means SAFE.
func ExpectViolation(t *testing.T, args []string, want string) {
	t.Helper()
	v := Check(t, args...)
	if got := append(v.Violated(), "")[0]; got != want || (v.ForDefaultJob() == words.Safe) != (want == "") {
		t.Errorf("%s: %s, violates %q, want %q", strings.Join(args, " "), v.Verdict, got, want)
	}
}
