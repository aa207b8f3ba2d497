package recording

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/out"
)

// The recordings in testdata were written by lockcheck 0.1.0, unless their folder names another release.
func read(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func library(t *testing.T, name string) *plan.Target {
	t.Helper()
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	return target
}

// outcome returns the verdict and any warnings, or the error's text.
func outcome(t testing.TB, text string, target *plan.Target) (string, bool) {
	t.Helper()
	rec, err := Parse("run.json", []byte(text), "")
	if err != nil {
		return err.Error(), false
	}
	var warnings strings.Builder
	r, err := rec.Replay(target, func(text string) { warnings.WriteString(text) })
	if _, ok := errors.AsType[*checker.InternalError](err); ok {
		t.Fatalf("%v\n%s", err, text)
	}
	if err != nil {
		return err.Error(), false
	}
	return r.Result.Verdict.String() + " " + warnings.String(), true
}

func TestEveryFieldOfTheRunIsValidated(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	// Fields that say nothing about the run, and configurations that also allow it.
	harmless := regexp.MustCompile(`^(#meta\.lockcheck\.)?(tool|model|assumptions|covers|rules|transitions|depth|limit|properties |properties\[1|#meta\.[fsd]|` +
		`config\.(ranks|symmetry) = false|config\.params\.room gone|property = null)|^(|#meta|#meta\.lockcheck(\.property)?|properties\[0\](\.trace)?) with more`)
	model := read(t, "door.murphi")
	for file, alsoHarmless := range map[string]string{"door.json": `^states `, "door.itf.json": `^#meta(\.lockcheck)? gone`} {
		root, err := parseJSON([]byte(read(t, file)))
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := outcome(t, read(t, file), plan.FromText("door.murphi", model)); got != "unsafe " {
			t.Fatalf("%s: %s", file, got)
		}
		rejected := 0
		mutants(t, root.value, func(change string, text []byte) {
			if _, ok := outcome(t, string(text), plan.FromText("door.murphi", model)); !ok {
				rejected++
			} else if !harmless.MatchString(change) && !regexp.MustCompile(alsoHarmless).MatchString(change) {
				t.Errorf("%s: accepted %s", file, change)
			}
		})
		if rejected < 200 {
			t.Errorf("%s: only %d changes were rejected", file, rejected)
		}
	}
}

func TestChangedModel(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct{ name, from, to, want string }{
		{"sentence", `C1 say "{c} enters"`, `L9 say "{c} acquires"`, "^unsafe .*another version"},
		{"start state", `"empty"`, `"initial"`, "^unsafe"},
		{"new variable", `startstate "empty" begin`, `var extra: boolean; startstate begin extra := true;`, "^unsafe"},
		{"renamed variable", "count", "total", "^unsafe"},
		{"new first rule", "ruleset", `rule "Idle" true ==> begin end; ruleset`, "^unsafe"},
		{"new parameter", "type", "const N: 1; --! param n 1..2 \"new\"\ntype", "^unsafe"},
		{"repaired", "!inside[c] ==>", "count = 0 ==>", `Enter\(B\) is not possible`},
		{"other value", "count + 1", "2", "the file says count = 1, but the model gives 2"},
		{"weaker property", "<= ROOM", "<= ROOM + 1", "room is not violated"},
	} {
		for _, file := range []string{"door.json", "door.itf.json"} {
			got, _ := outcome(t, read(t, file), plan.FromText("door.murphi", strings.ReplaceAll(read(t, "door.murphi"), c.from, c.to)))
			if !regexp.MustCompile(c.want).MatchString(got) {
				t.Errorf("%s, %s: got %q, want %q", c.name, file, got, c.want)
			}
		}
	}
}

func TestReleasedRecordings(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for file, protocol := range map[string]string{
		"ttl-work": "ttl", "snowflake": "ttl-snowflake", "chubby": "chubby", "redlock": "redlock-clock-jump",
		"etcd": "etcd", "orphan": "zkqueue-orphan", "lease": "lease",
	} {
		got, _ := outcome(t, read(t, "0.1.0/"+file+".json"), library(t, protocol))
		if !strings.HasPrefix(got, "unsafe ") || strings.Contains(got, "another version") {
			t.Errorf("%s: %s", file, got)
		}
	}
}

func TestRunThatOnlyTheReleasedSpecAllows(t *testing.T) {
	target := plan.FromText("lease.murphi", read(t, "door.murphi"))
	target.Entry = library(t, "lease").Entry
	text := read(t, "0.1.0/lease.json")
	if got, _ := outcome(t, text, target); !strings.HasPrefix(got, "unsafe ") || !strings.Contains(got, "the model of lockcheck 0.1.0") {
		t.Errorf("got %q", got)
	}
	if got, ok := outcome(t, strings.Replace(text, `"index":1`, `"index":2`, 1), target); ok {
		t.Errorf("accepted an edited recording: %q", got)
	}
}

func TestArchiveHasTheRecordedModel(t *testing.T) {
	const samples = "../../../lockcheck/testdata/compat/0.2.0/"
	for file, protocol := range map[string]string{"curator-timed.json": "curator", "invariant.itf.json": "row-lease"} {
		moved := plan.FromText("door.murphi", read(t, "door.murphi"))
		moved.Entry = library(t, protocol).Entry
		moved.Entry.Name, moved.Entry.Aliases = "renamed", []string{protocol}
		if got, _ := outcome(t, read(t, samples+file), moved); !strings.HasPrefix(got, "unsafe ") || !strings.Contains(got, "the model of lockcheck 0.2.0") {
			t.Errorf("%s: %s", file, got)
		}
	}
	rec, err := Parse("run.json", []byte(read(t, samples+"my-row-lease.json")), "")
	if err != nil {
		t.Fatal(err)
	}
	for edit, want := range map[string]string{"": "0.2.0", "-- edited": ""} {
		if _, got := rec.archived(plan.FromText("locks/mine.murphi", read(t, samples+"my-row-lease.murphi")+edit)); got != want {
			t.Errorf("a user's model with %q: release %q, want %q", edit, got, want)
		}
	}
}

func TestFairnessCounterexample(t *testing.T) {
	p, err := verdict.Plan(library(t, "ttl"), request.Request{Faults: "none", Fair: true})
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	trace := r.Violation().Trace
	loop := func(n int) string { return fmt.Sprintf(`"loop": %d`, n) }
	for _, write := range []func(io.Writer, *report.Report) error{out.JSON, out.ITF} {
		var text strings.Builder
		if err := write(&text, r); err != nil {
			t.Fatal(err)
		}
		for field, want := range map[string]string{
			loop(*trace.Loop):          "unsafe ",
			loop(*trace.Loop + 1):      "the loop does not return",
			loop(len(trace.Steps)):     "the loop is unfair",
			loop(len(trace.Steps) + 1): "want a step from 0",
			loop(-1):                   "want a step from 0",
			`"finite": true`:           "loop: ",
		} {
			if got, _ := outcome(t, strings.Replace(text.String(), loop(*trace.Loop), field, 1), p.Target); !strings.Contains(got, want) {
				t.Errorf("%s: got %q, want %q", field, got, want)
			}
		}
	}
}

// doorWithBigints returns the stored ITF trace with its integers in today's form.
func doorWithBigints(t testing.TB) string {
	t.Helper()
	count := regexp.MustCompile(`,"count":(\d+)`)
	return count.ReplaceAllString(read(t, "door.itf.json"), `,"count":{"#bigint":"$1"}`)
}

func TestBigintsAreCompared(t *testing.T) {
	for integer, want := range map[string]string{
		`{"#bigint":"1"}`:   "unsafe",
		`{"#bigint":"2"}`:   "count: the file says 2, but the model gives 1",
		`{"#bigint":"one"}`: "want an integer in a string",
		`{"#bigint":1}`:     "want an integer in a string",
	} {
		text := strings.Replace(doorWithBigints(t), `{"#bigint":"1"}`, integer, 1)
		got, _ := outcome(t, text, plan.FromText("door.murphi", read(t, "door.murphi")))
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", integer, got, want)
		}
	}
}

func FuzzReplay(f *testing.F) {
	f.Add(doorWithBigints(f))
	f.Add(read(f, "door.json"))
	f.Add(read(f, "door.itf.json"))
	model := read(f, "door.murphi")
	f.Fuzz(func(t *testing.T, text string) { outcome(t, text, plan.FromText("door.murphi", model)) })
}
