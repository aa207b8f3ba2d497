package regression_test

import (
	"flag"
	"maps"
	"os"
	"slices"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

var recordRelease = flag.Bool("record-release", false, "store what this build does as the last release")

// recordedStates bounds the searches of a release. Later ones get more, because a
// corrected model may be larger.
const recordedStates = 100_000

// verdicts checks an entry with each of the faults. Like compare, it uses three nodes.
func verdicts(t *testing.T, name string, faults []string, timed bool, maxStates int64) map[string]string {
	t.Helper()
	all := map[string]string{}
	hasNodes := defaultsOf(t, name)["nodes"] != ""
	for _, kind := range faults {
		req := request.Request{Faults: kind, Timed: timed, Limits: request.Limits{First: true, MaxStates: maxStates, Workers: 1}}
		if timed && kind != "none" && kind != "default" {
			req.Faults += "=1"
		}
		if hasNodes {
			verify.Param("nodes", 3)(&req)
		}
		p, err := libraryPlan(name, req)
		if err != nil {
			continue
		}
		r, err := plantest.Try(t.Context(), p)
		if err != nil {
			t.Logf("%s --faults %s: %v", name, req.Faults, err)
			continue
		}
		all[kind] = r.Result.Verdict.String()
	}
	return all
}

// sampleOfFaults keeps every fourth fault. Entries share their specs, so each begins at another.
func sampleOfFaults(t *testing.T, verdicts map[string]string, entry int) map[string]string {
	if len(verdicts) == 0 {
		return nil
	}
	faults := slices.Sorted(maps.Keys(verdicts))
	first := entry % len(faults)
	faults = slices.Concat(faults[first:], faults[:first])
	sample := map[string]string{}
	for _, kind := range effort.EveryNth(t, 4, faults, func(kind string) string { return verdicts[kind] }) {
		sample[kind] = verdicts[kind]
	}
	return sample
}

func TestChangedVerdictsAreAnnounced(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	if *recordRelease {
		record(t)
		return
	}
	last, table := readLastRelease(t)
	for i, name := range slices.Sorted(maps.Keys(last.Entries)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			stored := last.Entries[name]
			for prefix, all := range map[string]map[string]string{"": stored.Untimed, "timed ": stored.Timed} {
				want := sampleOfFaults(t, all, i)
				today := verdicts(t, name, slices.Sorted(maps.Keys(want)), prefix != "", 10*recordedStates)
				for _, problem := range table.unannounced(name, prefix, want, today) {
					t.Error(problem)
				}
			}
		})
	}
}

func record(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	r := release{Version: lastRelease, Entries: map[string]behaviour{}}
	for _, e := range entries {
		p, err := libraryPlan(e.Name, request.Request{})
		if err != nil {
			t.Fatal(err)
		}
		faults := append([]string{"none", "default"}, p.Model.FaultKinds()...)
		decided := func(timed bool) map[string]string {
			all := verdicts(t, e.Name, faults, timed, recordedStates)
			maps.DeleteFunc(all, func(_, verdict string) bool { return verdict == checker.Incomplete.String() })
			t.Logf("%s, timed %v: %d of %d checks have a verdict", e.Name, timed, len(all), len(faults))
			return all
		}
		r.Entries[e.Name] = behaviour{defaultsOf(t, e.Name), decided(false), decided(true)}
	}
	text, err := yaml.Marshal(r)
	if err == nil {
		err = os.WriteFile(releaseFile, append([]byte("# Written at a release, never edited: see docs/internals/contributing.md.\n"), text...), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}
