package batch

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/effort"
)

// Checks that configure the same model differ in what they state, so they must not share a result.
func TestCacheKeepsWhatADefaultHides(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const (
		queue = `protocol: zkqueue, faults: crash=1, expect: no-data-loss, params: {recheck: "no"`
		lease = `protocol: ttl, pause: 25s, expect: safe, durations: {ttl: 30s`
	)
	dir := t.TempDir()
	for _, state := range []string{"cold", "warm"} {
		for _, c := range []struct{ check, verdict, says string }{
			{queue + ", clients: 2}", "safe", ""},
			{queue + "}", "unsafe", "--clients 3"},
			{lease + ", work: 0s}", "safe", ""},
			{lease + "}", "incomplete", "under 5s; add `durations: {job-time: TIME}`"},
			{lease + ", job-time: 1s, max-delay: 1s}", "safe", ""}, // that is the default
			{lease + ", job-time: 1s, max-delay: 1m}", "incomplete", "use `delay: 1m` in its place"},
		} {
			k := run(t, load(t, c.check), Options{Cache: OpenCache(dir, "build")}).Checks[0]
			passes := !k.Failed() && !k.Open()
			if k.Verdict() != c.verdict || passes != (c.says == "") || !strings.Contains(k.Command+k.Untested, c.says) {
				t.Errorf("%s, with a %s cache: %s, %q, %q", c.check, state, k.Verdict(), k.Command, k.Untested)
			}
		}
	}
}

// editedStarter writes the starter model with some pairs of texts replaced, and returns its path.
func editedStarter(t *testing.T, pairs ...string) string {
	t.Helper()
	starter, err := os.ReadFile("../../../specs/starter/starter.murphi")
	must(t, err)
	for i := 0; i < len(pairs); i += 2 {
		if strings.Count(string(starter), pairs[i]) != 1 {
			t.Fatalf("the starter no longer has %q once", pairs[i])
		}
	}
	path := filepath.Join(t.TempDir(), "edited.murphi")
	must(t, os.WriteFile(path, []byte(strings.NewReplacer(pairs...).Replace(string(starter))), 0o600))
	return path
}

func outcomeOf(t *testing.T, check string) string {
	t.Helper()
	return statusOf(&run(t, load(t, check), Options{}).Checks[0])
}

func statusOf(k *report.Compared) string {
	switch {
	case k.Failed():
		return "fails"
	case k.Open():
		return "open"
	}
	return "passes"
}

func TestEveryExpectationCoversFencedReads(t *testing.T) {
	forgetsReads := editedStarter(t, "newest := token[c];", "")
	for _, expect := range []string{"", ", expect: safe", ", expect: no-data-loss"} {
		for workload, want := range map[string]string{"": "fails", ", workload: write": "passes"} {
			check := fmt.Sprintf("protocol: %q, faults: pause, params: {guard: fencing, clients: 2%s}%s", forgetsReads, workload, expect)
			if got := outcomeOf(t, check); got != want {
				t.Errorf("%s: it %s", check, got)
			}
		}
	}
}

func TestLesserHarmDoesNotHideAMistakeInTheModel(t *testing.T) {
	const (
		expiresAfterCrash = " | !needs_lease(c) & !in_flight(c))"
		sends             = "send(c); phase[c] := writing;"
		checksAndWrites   = "if holds(c) then newest := token[c]; note_accept(stamp_of(c), data); end; phase[c] := done;"
	)
	for model, want := range map[string]string{
		editedStarter(t, expiresAfterCrash, ")"):                         "passes",
		editedStarter(t, expiresAfterCrash, ")", sends, checksAndWrites): "open",
	} {
		for expect, want := range map[string]string{"": "fails", ", expect: no-data-loss": want} { // the lock gets stuck
			check := fmt.Sprintf(`protocol: %q, faults: "pause,crash", params: {guard: fencing, clients: 2}%s`, model, expect)
			if got := outcomeOf(t, check); got != want {
				t.Errorf("%s: it %s, but should be %q", check, got, want)
			}
		}
	}
}

func TestSelectedPropertiesNeedNotCoverTheJob(t *testing.T) {
	const reading = "protocol: ttl, faults: none, params: {workload: rmw}, properties: [grant-exclusion], expect: "
	for expect, want := range map[string]string{"safe": "passes", "no-data-loss": "open"} {
		if got := outcomeOf(t, reading+expect); got != want {
			t.Errorf("expect %s: it is %q, want %q", expect, got, want)
		}
	}
}

func TestOnlyAGateOnDataNeedsThePropertyOfItsJob(t *testing.T) {
	withoutUpdates := &report.Report{Library: true, Result: &checker.Result{Properties: []checker.PropertyResult{{Name: "no-stale-write"}}}}
	for settings, isUncovered := range map[string]bool{
		"faults: none":                   true,
		"expect: safe":                   true,
		"expect: no-data-loss":           true,
		"expect: unsafe":                 false,
		"expect: any":                    false,
		"expect: safe, max-failover: 1m": false,
		"properties: [no-stale-write]":   false,
	} {
		check := &load(t, "protocol: redis, params: {workload: rmw}, "+settings).Checks[0]
		if why := uncovered(check, wanted(check, false), withoutUpdates); (why != "") != isUncovered {
			t.Errorf("%s: got %q", settings, why)
		}
	}
}

func TestOnlyASearchThatRanOutOfMemoryIsRepeatedAlone(t *testing.T) {
	for limit, want := range map[*checker.Limit]bool{nil: false, {Kind: checker.LimitMemory}: true, report.Undecided("a gap"): false} {
		j := job{report: &report.Report{Result: &checker.Result{Limit: limit}}}
		if j.outOfMemory() != want {
			t.Errorf("%+v: got %t", limit, !want)
		}
	}
	if new(job).outOfMemory() {
		t.Error("a skipped check has run out of memory")
	}
}

func TestInterruptedSearchBehindADefaultIsNotCached(t *testing.T) {
	dir := t.TempDir()
	verdictWith := func(ctx context.Context) string {
		s := load(t, `protocol: zkqueue, faults: crash=1, params: {recheck: "no"}`)
		b := New(s, Options{Cache: OpenCache(dir, "build")})
		must(t, b.Run(ctx, nil))
		return b.Comparison.Checks[0].Verdict()
	}

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	searches := 0
	interrupted := request.WithSearchHook(t.Context(), func(search context.Context) context.Context {
		if searches++; searches == 1 { // the check's own
			return search
		}
		return ended
	})
	if first, second := verdictWith(interrupted), verdictWith(t.Context()); first != "incomplete" || second != "unsafe" {
		t.Errorf("it is %s, and then %s", first, second)
	}
}
