package engine

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

func TestVacuousVerdictSaysSo(t *testing.T) {
	c := askFor[Check](t, OpCheck, CheckRequest{Setup: Setup{Protocol: "ttl", Params: map[string]string{"clients": "1"}}})
	if c.Verdict != "incomplete" || !strings.HasPrefix(c.Says, "One client cannot race; use --clients 2. ") {
		t.Errorf("%s: %s", c.Verdict, c.Says)
	}
}

// The page offers no list of changes then.
func TestAPlainModelHasNoChangeToTry(t *testing.T) {
	const model = "var x: 0..1; startstate x := 0; end; rule begin x := 1 - x; end; invariant x < 2;"
	if found := askFor[Breaks](t, OpBreaks, CheckRequest{Setup: Setup{Source: model}}); found.Tried != 0 {
		t.Errorf("got %+v", found)
	}
}

// The search for breaking changes is its own, because it varies parameters too. On faults it agrees with check.
func TestBreakingFaultsAreThoseOfCheck(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	lastKind := regexp.MustCompile(`--faults (?:\S+,)?([a-z-]+)`)
	for _, setup := range []Setup{{Protocol: "ttl-fencing", Faults: "pause=1"}, {Protocol: "ttl", Faults: "none"}} {
		var broken, warned []string
		for _, b := range askFor[Breaks](t, OpBreaks, CheckRequest{Setup: setup}).Breaks {
			if m := lastKind.FindStringSubmatch(b.Flags); m != nil && b.Property == "no-stale-write" && m[1] != "freeze" { // check counts it as a pause
				broken = append(broken, m[1])
			}
		}
		for _, risk := range askFor[Check](t, OpCheck, CheckRequest{Setup: setup, Explain: true}).Answer.Risks {
			if strings.Contains(risk, "can overwrite data") {
				warned = append(warned, lastKind.FindStringSubmatch(risk)[1])
			}
		}
		slices.Sort(broken)
		if slices.Sort(warned); broken == nil || !slices.Equal(broken, warned) {
			t.Errorf("%s: the breaking faults are %v, but check warns of %v", setup.Protocol, broken, warned)
		}
	}
}

func TestBreakingChangesLeadToCounterexamples(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for first, req := range map[string]CheckRequest{
		"--max-pause 10s": {Setup: ttl("10s", "5s", "none"), Timing: "bounded"},
		"--guard none":    {Setup: Setup{Protocol: "ttl-fencing", Faults: "pause=1"}},
	} {
		req.MaxStates = 1000
		found := askFor[Breaks](t, OpBreaks, req).Breaks
		if len(found) < 3 || found[0].Flags != first || found[0].Property != "no-stale-write" {
			t.Fatalf("want %s first, got %+v", first, found)
		}
		for _, b := range found[:3] {
			c := askFor[Check](t, OpCheck, CheckRequest{Setup: b.Setup, Timing: b.Timing, Properties: []string{b.Property}})
			if c.Run == nil || c.Run.Violations[0].Property != b.Property {
				t.Errorf("%s does not violate %s: %s", b.Flags, b.Property, c.Says)
			}
		}
	}
	if found := askFor[Breaks](t, OpBreaks, CheckRequest{Setup: ttl("10s", "15s", "none")}); len(found.Breaks) > 0 {
		t.Errorf("an unsafe setup has breaking changes: %+v", found)
	}
}
