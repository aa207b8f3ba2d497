package regression_test

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// lastRelease is the version of the newest archived library.
var lastRelease = func() string {
	for release := range specs.Releases() {
		return release
	}
	return ""
}()

func TestVersionIsNotThatOfAnEarlierRelease(t *testing.T) {
	for release := range specs.Releases() {
		if release == plan.Version {
			t.Errorf("%s is released; raise comingRelease in checker/verify", release)
		}
	}
}

const releaseFile = "testdata/last-release.yaml"

// release is what a release does with each entry of its catalogue.
type release struct {
	Version string
	Entries map[string]behaviour
}

type behaviour struct {
	Defaults map[string]string `yaml:",flow"` // by flag
	// The verdicts, by fault kind, "none" and "default". A timed check has one fault
	// of the kind. A check that is refused or too large has no verdict.
	Untimed map[string]string `yaml:",flow"`
	Timed   map[string]string `yaml:",flow"`
}

// changesFile lists the intended differences from the last release, and describes its format.
const changesFile = "testdata/intended-changes.txt"

// readLastRelease returns the stored release, and the intended differences from it.
func readLastRelease(t *testing.T) (release, intendedChanges) {
	t.Helper()
	var r release
	text, err := os.ReadFile(releaseFile)
	if err == nil {
		err = yaml.Unmarshal(text, &r)
	}
	changes, changesErr := os.ReadFile(changesFile)
	if err = cmp.Or(err, changesErr); err != nil || r.Version != lastRelease {
		t.Fatalf("release %s is not recorded (%v); see docs/internals/contributing.md", lastRelease, err)
	}
	return r, readChanges(string(changes), lastRelease)
}

// intendedChanges holds the rows of changesFile for one release: the entry, the setting and its new value.
type intendedChanges [][]string

func readChanges(text, version string) (rows intendedChanges) {
	for line := range strings.Lines(text) {
		cells := strings.Split(strings.TrimSpace(line), " | ")
		if len(cells) == 4 && cells[0] == version {
			rows = append(rows, cells[1:])
		}
	}
	return rows
}

func (u intendedChanges) announces(entry, what, now string) bool {
	matches := func(pattern, name string) bool {
		same, _ := path.Match(pattern, name)
		return same
	}
	return slices.ContainsFunc(u, func(row []string) bool { return matches(row[0], entry) && matches(row[1], what) && row[2] == now })
}

// unannounced describes the stored values that differ from today's and have no row.
func (u intendedChanges) unannounced(entry, prefix string, stored, today map[string]string) (problems []string) {
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		if now := cmp.Or(today[key], "refused"); now != stored[key] && !u.announces(entry, prefix+key, now) {
			row := strings.Join([]string{lastRelease, entry, prefix + key, now}, " | ")
			problems = append(problems, fmt.Sprintf("was %s, and %s has no row %s", stored[key], changesFile, row))
		}
	}
	return problems
}

func libraryPlan(name string, req request.Request) (*plan.Plan, error) {
	target, err := plan.Library(name)
	if err != nil {
		return nil, err
	}
	return verdict.Plan(target, req)
}

func defaultsOf(t *testing.T, name string) map[string]string {
	t.Helper()
	p, err := libraryPlan(name, request.Request{})
	if err != nil {
		t.Fatal(err)
	}
	var faults []string
	for _, f := range p.Settings.Faults {
		faults = append(faults, f.Kind)
		if f.Max > 0 {
			faults[len(faults)-1] += fmt.Sprint("=", f.Max)
		}
	}
	all := map[string]string{"faults": cmp.Or(strings.Join(faults, ","), "none"), "property": strings.Join(p.Properties, ",")}
	maps.Copy(all, p.Settings.Params)
	for _, d := range p.Settings.Durations {
		all[d.Flag] = d.Text
	}
	return all
}

func TestChangedDefaultsAreAnnounced(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	last, table := readLastRelease(t)
	for name, stored := range last.Entries {
		for _, problem := range table.unannounced(name, "--", stored.Defaults, defaultsOf(t, name)) {
			t.Error(problem)
		}
	}
}

// This needs no search: other tests hold the specs to the expected rows.
func TestChangedExpectationsAreAnnounced(t *testing.T) {
	last, table := readLastRelease(t)
	protocols, err := specs.Expected()
	if err != nil {
		t.Fatal(err)
	}
	compared := 0
	for _, m := range protocols {
		stored, today := map[string]string{}, map[string]string{}
		for _, row := range m.Rows {
			faults := cmp.Or(row.Faults, "default")
			if verdict, ok := last.Entries[m.Name].Untimed[faults]; ok && row.Plain() {
				stored[faults], today[faults] = verdict, row.Verdict
			}
		}
		compared += len(stored)
		for _, problem := range table.unannounced(m.Name, "", stored, today) {
			t.Error(problem)
		}
	}
	if compared < len(protocols) {
		t.Errorf("compared only %d verdicts", compared)
	}
}

func TestIntendedChanges(t *testing.T) {
	table := readChanges("2 | a* | timed pause | unsafe\n2 | b | timed pause | unsafe\n1 | c | loss | safe\n", "2")
	for _, c := range []struct {
		entry, prefix, fault, was, now string
		problems                       int
	}{
		{"a-fenced", "timed ", "pause", "safe", "unsafe", 0},
		{"b", "timed ", "pause", "safe", "unsafe", 0},
		{"c", "", "loss", "safe", "safe", 0},
		{"b", "timed ", "pause", "unsafe", "safe", 1},
		{"b", "timed ", "pause", "safe", "", 1},
		{"b", "", "pause", "safe", "unsafe", 1},
		{"c", "timed ", "pause", "safe", "unsafe", 1},
		{"c", "", "loss", "unsafe", "safe", 1},
	} {
		if got := table.unannounced(c.entry, c.prefix, map[string]string{c.fault: c.was}, map[string]string{c.fault: c.now}); len(got) != c.problems {
			t.Errorf("%v: got %q", c, got)
		}
	}
}
