package engine

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func inspectSource(t *testing.T, text string) *Inspection {
	t.Helper()
	return askFor[Inspection](t, OpInspect, CheckRequest{Setup: Setup{Source: text}})
}

func TestDiagnosticsPointAtTheText(t *testing.T) {
	const text = "-- 🔒 é\nvar x: boolean;\nstartstate /* ü */ x := nowhere; end;\n"
	found := inspectSource(t, text)
	if len(found.Diagnostics) == 0 || found.Protocol != nil {
		t.Fatalf("got %+v", found)
	}
	d := found.Diagnostics[0]
	if marked := string(utf16.Decode(utf16.Encode([]rune(text))[d.From:d.To])); marked != "nowhere" || d.Line != 3 || d.Severity != "error" {
		t.Errorf("%+v marks %q", d, marked)
	}
}

func TestAMisspeltNameOfTheObserverIsOneErrorAtItsLine(t *testing.T) {
	including := askFor[Catalog](t, OpCatalog, nil).Starter
	for _, starter := range []string{including, specs.Starter} {
		text := strings.Replace(starter, "client: scalarset", "clinet: scalarset", 1)
		found := inspectSource(t, text).Diagnostics
		if len(found) != 1 || !strings.HasPrefix(text[found[0].From:], "clinet") || !strings.Contains(found[0].Message, "the type client") {
			t.Errorf("got %+v", found)
		}
	}
}

func TestAFailureIsMarkedWhereItHappens(t *testing.T) {
	const counter = "var x: 0..2;\nstartstate x := 0; end;\n"
	starter := askFor[Catalog](t, OpCatalog, nil).Starter
	for _, c := range []struct{ source, marked, says string }{
		{counter + "rule begin\n x := x + 1; end;", "x + 1", "3 is outside range 0..2"},
		{counter + `rule begin assert x = 1 "is one"; end;`, "assert", "is one"},
		{counter + "rule begin x := 1 - x; end;\ninvariant 1 / (1 - x) = 1;", "1 / (1 - x)", "divides by 0"},
		{"var x: 0..2; startstate x := 0; x := x - 1; end; rule begin x := 0; end;", "x - 1", "outside range"},
		{strings.Replace(starter, "note_grant(c);", "note_grant(c); note_leave(c);", 1), `rule "Acquire"`, "observer.murphi:"},
		{counter + "rule begin x := 1 - x; end;\ninvariant x = 0;", "", ""},
	} {
		found := askFor[Check](t, OpCheck, CheckRequest{Setup: Setup{Source: c.source, Faults: "none"}, Brief: true}).Failures
		if c.marked == "" {
			if len(found) > 0 {
				t.Errorf("a false invariant is marked: %+v", found)
			}
			continue
		}
		if len(found) != 1 || !strings.Contains(c.source[found[0].From:found[0].To], c.marked) || !strings.Contains(found[0].Message, c.says) {
			t.Errorf("want %q at %q, got %+v", c.says, c.marked, found)
		}
	}
}

func TestTheExampleOfAFixedGuardEndsWithTheRejection(t *testing.T) {
	source := strings.Replace(askFor[Catalog](t, OpCatalog, nil).Starter, "GUARD = none | t >= newest", "t >= newest", 1)
	run := askFor[Check](t, OpCheck, CheckRequest{Setup: Setup{Source: source, Faults: "pause=1"}, Brief: true, Example: true}).Example
	if run == nil || len(run.Writes) == 0 {
		t.Fatalf("the example has no write: %+v", run)
	}
	if last := run.Writes[len(run.Writes)-1]; last.Accepted || !last.Stale || last.Step != len(run.Moments)-1 {
		t.Errorf("the last write of %d steps is %+v", len(run.Moments)-1, last)
	}
}

func TestErrorsComeBeforeWarnings(t *testing.T) {
	text := strings.Replace(specs.Starter, "GUARD: none", "GUARD: fencng", 1)
	text = strings.Replace(text, "--! param clients", "--! role clinets param clients", 1)
	found := inspectSource(t, text).Diagnostics
	if len(found) != 2 || !strings.Contains(found[0].Message, "did you mean fencing?") || found[1].Severity != "warning" {
		t.Errorf("got %+v", found)
	}
}

func TestAdviceCanBeFollowedOnThePage(t *testing.T) {
	const (
		ends    = "var x: 0..1; startstate x := 0; end; rule x = 0 ==> begin x := 1; end;\n"
		tooDeep = "var x: 0..1499; startstate x := 0; end; rule begin x := (x + 1) % 1500; end;"
	)
	advice := func(source string, maxStates int64) (verdict, text string) {
		c := askFor[Check](t, OpCheck, CheckRequest{Setup: Setup{Source: source}, Explain: true, MaxStates: maxStates})
		return c.Verdict, fmt.Sprint(c.Answer.Sentences, c.Answer.Facts)
	}

	_, text := advice(ends, 0)
	_, line, _ := strings.Cut(text, "`")
	line, _, _ = strings.Cut(line, "`")
	if verdict, _ := advice(ends+strings.Replace(line, "CONDITION", "x = 1", 1), 0); verdict != "safe" || strings.Contains(text, "--deadlock") {
		t.Errorf("%s after following: %s", verdict, text)
	}
	for flag, maxStates := range map[string]int64{"--max-depth": 0, "--max-states": 10} {
		_, text := advice(tooDeep, maxStates)
		if !strings.Contains(text, "allow fewer clients") || !strings.Contains(text, "this page has no "+flag+"; save your spec") {
			t.Errorf("%s: %s", flag, text)
		}
	}
	if _, text := advice(specs.Starter, 0); strings.Contains(text, "this page has no") {
		t.Errorf("the starter needs no command line: %s", text)
	}
}

func TestOnlyAShortestRunIsCalledSo(t *testing.T) {
	source := askFor[File](t, OpSource, SourceRequest{Spec: "ttl"}).Text
	for timing, want := range map[string]bool{"any": true, "bounded": false} {
		setup := Setup{Source: source, Faults: "pause=1"}
		if timing == "bounded" { // the run lets the pause last its full length, which takes more steps
			setup.Params = map[string]string{"ttl": "10s", "max-pause": "15s"}
		}
		c := askFor[Check](t, OpCheck, CheckRequest{Setup: setup, Timing: timing, Brief: true})
		if c.Run == nil || c.Shortest != want {
			t.Errorf("timing %s: %s, shortest %t", timing, c.Verdict, c.Shortest)
		}
	}
}

func TestEverySpecOpensInThePlayground(t *testing.T) {
	c := askFor[Catalog](t, OpCatalog, nil)
	texts := map[string]string{"starter": c.Starter}
	for _, p := range c.Protocols {
		texts[p.Spec] = askFor[File](t, OpSource, SourceRequest{Spec: p.Spec}).Text
	}
	for name, text := range texts {
		found := inspectSource(t, text)
		if found.Protocol == nil {
			t.Fatalf("%s: %+v", name, found.Diagnostics)
		}
		p, err := new(Engine).plan(&CheckRequest{Setup: Setup{Source: text}})
		if err != nil {
			t.Fatal(err)
		}
		for _, q := range murphi.Properties(p.Model, p.Settings) {
			if !slices.ContainsFunc(c.Properties, func(known Property) bool { return known.Name == q.Name }) {
				t.Errorf("%s: the catalogue lacks %s, so a link cannot name it", name, q.Name)
			}
		}
		sorted := func(list string) []string { return slices.Sorted(strings.SplitSeq(list, ",")) }
		if got, want := found.Protocol.EnabledFaults, faultList(p.Settings.Faults); !slices.Equal(sorted(got), sorted(want)) {
			t.Errorf("%s: the page shows faults %q, the check uses %q", name, got, want)
		}
	}
}

func TestRequestsCannotReadHostFiles(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	if err := os.WriteFile("local.murphi", []byte(specs.Starter), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"local.murphi", "part/../local.murphi", filepath.Join(dir, "local.murphi"), "../" + filepath.Base(dir) + "/local.murphi"} {
		found := inspectSource(t, fmt.Sprintf("--! include %q\n", name))
		if found.Protocol != nil || found.Diagnostics[0].From != len("--! ") {
			t.Errorf("include %s: %+v", name, found)
		}
		for op, body := range map[string]string{
			OpCheck:  fmt.Sprintf(`{"setup":{"protocol":%q}}`, name),
			OpSource: fmt.Sprintf(`{"spec":%q}`, strings.TrimSuffix(name, ".murphi")),
		} {
			if _, ok := new(Engine).Handle(t.Context(), op, []byte(body), nil); ok {
				t.Errorf("%s %s succeeded", op, body)
			}
		}
	}
}

func TestPlaygroundLimits(t *testing.T) {
	for text, want := range map[string]string{
		strings.Repeat("\n", maxSource+1):                                                                             "larger than 64 KiB",
		"var x: 0..1499; startstate x := 0; end; rule begin x := (x + 1) % 1500; end;":                                `"kind":"depth"`,
		"var x: 0..999999; startstate x := 0; end; ruleset i: 0..9 do rule begin x := (10*x + i) % 999999; end; end;": `"kind":"states"`,
	} {
		body, _ := json.Marshal(CheckRequest{Setup: Setup{Source: text}})
		if got, _ := (&Engine{MaxStates: 2000}).Handle(t.Context(), OpCheck, body, nil); !strings.Contains(string(got), want) {
			t.Errorf("got %.300s, want %s", got, want)
		}
	}
}

// Names that the library uses mean nothing in a user's model.
func TestCounterexamplesOfUserModels(t *testing.T) {
	for _, c := range []struct {
		text  string
		steps int
	}{
		{`startstate x := 0; end; ruleset c: 0..1 do rule "Apply" begin x := 1 - x; end; end; invariant "mutual-exclusion" x = 0;`, 1},
		{`startstate x := 1; end; rule begin x := 1 - x; end; invariant "at once" x = 0;`, 0},
		{`startstate x := 0; x := x - 1; end; rule begin x := 1 - x; end;`, 0},
		{`startstate x := 0; end; rule begin x := x + 1; end;`, 2},
	} {
		r := askFor[Check](t, OpCheck, CheckRequest{Setup: Setup{Source: "var x: 0..1; " + c.text}, Explain: true}).Run
		if r == nil || len(r.Moments) != c.steps+1 {
			t.Fatalf("%s: got %+v", c.text, r)
		}
		if why := r.Violations[0].Why; len(r.Writes) > 0 || r.Moments[0].Status != "" || why == "" || strings.Contains(why, "lock") {
			t.Errorf("%s: %+v %+v %+v", c.text, r.Writes, r.Moments, r.Violations)
		}
	}
}

func TestPlaygroundOffersTheShortModels(t *testing.T) {
	c, err := catalog()
	if err != nil || len(c.Textbook) != 3 {
		t.Fatalf("want three short models in the catalogue: %v", err)
	}
	for _, name := range c.Textbook {
		if file, err := source(&SourceRequest{Spec: name}); err != nil || !strings.Contains(file.Text, "--! protocol "+name) {
			t.Errorf("%s is not that model: %v", name, err)
		}
	}
}

func TestMomentsSayWhetherStorageShowsItsToken(t *testing.T) {
	starter := askFor[Catalog](t, OpCatalog, nil).Starter
	for source, want := range map[*Setup]bool{{Source: starter}: true, new(ttl("10s", "15s", "none")): false} {
		c := askFor[Check](t, OpCheck, CheckRequest{Setup: *source})
		if c.Run == nil || c.Run.Moments[len(c.Run.Moments)-1].NoLowest != want {
			t.Errorf("want noLowest %t in %+v", want, c.Run)
		}
	}
}
