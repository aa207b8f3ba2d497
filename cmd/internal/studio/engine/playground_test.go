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
