package regression_test

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/verify"
	"lockcheck/specs"
)

// releases have recorded verdicts. The oldest is first.
var (
	releases    = []string{"0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0", "0.13.0", "0.14.0"}
	lastRelease = releases[len(releases)-1]
)

func TestVersionIsNotThatOfAnEarlierRelease(t *testing.T) {
	if slices.Contains(releases, verify.Version) {
		t.Errorf("%s is released; raise comingRelease in checker/verify/internal/version", verify.Version)
	}
}

func releaseFile(version string) string { return "testdata/release-" + version + ".yaml" }

// release is what a release does with each entry of its catalogue.
type release struct {
	Entries map[string]behaviour
}

type behaviour struct {
	Defaults map[string]string `yaml:",flow"` // by flag
	// The verdicts, by fault kind, "none" and "default". A timed check has one fault
	// of the kind. A check that is refused or too large has no verdict.
	Untimed map[string]string `yaml:",flow"`
	Timed   map[string]string `yaml:",flow"`
}

// readRelease returns a stored release, and the table for upgrading from it.
func readRelease(t *testing.T, version string) (release, upgradeTable) {
	t.Helper()
	var r release
	text, err := os.ReadFile(releaseFile(version))
	if err == nil {
		err = yaml.Unmarshal(text, &r)
	}
	page, pageErr := os.ReadFile("../../../docs/reference/upgrading.md")
	if err = cmp.Or(err, pageErr); err != nil || len(r.Entries) == 0 {
		t.Fatalf("release %s is not recorded (%v); see docs/internals/contributing.md", version, err)
	}
	return r, readUpgradeTable(string(page), version)
}

// upgradeTable holds the changed results under "Upgrading from VERSION", split into cells.
type upgradeTable [][]string

func readUpgradeTable(page, version string) (rows upgradeTable) {
	_, section, _ := strings.Cut(page, "\n## Upgrading from "+version+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	_, section, _ = strings.Cut(section, "### Changed results\n")
	for line := range strings.Lines(section) {
		if row, ok := strings.CutPrefix(line, "|"); ok {
			rows = append(rows, strings.Split(row, "|"))
		}
	}
	return rows
}

var codeSpan = regexp.MustCompile("`([^`]+)`")

// announces reports whether a row has the entry, the flag or fault, and the new value
// in its first three cells. Names are code spans and may be patterns.
func (u upgradeTable) announces(entry, what, now string) bool {
	names := func(cell, name string) bool {
		return slices.ContainsFunc(codeSpan.FindAllStringSubmatch(cell, -1), func(span []string) bool {
			matches, _ := path.Match(span[1], name)
			return matches
		})
	}
	return slices.ContainsFunc(u, func(row []string) bool {
		return len(row) > 3 && names(row[0], entry) && names(row[1], what) && strings.EqualFold(strings.Trim(row[2], " `"), now)
	})
}

// unannounced describes the stored values that differ from today's and have no row.
func (u upgradeTable) unannounced(entry, prefix string, stored, today map[string]string) (problems []string) {
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		if now := cmp.Or(today[key], "refused"); now != stored[key] && !u.announces(entry, prefix+key, now) {
			problems = append(problems, fmt.Sprintf("was %s, and docs/reference/upgrading.md has no row | `%s` | `%s` | %s |", stored[key], entry, prefix+key, now))
		}
	}
	return problems
}

func libraryPlan(name string, req verify.Request) (*verify.Plan, error) {
	target, err := verify.Library(name)
	if err != nil {
		return nil, err
	}
	return target.Plan(req)
}

func defaultsOf(t *testing.T, name string) map[string]string {
	t.Helper()
	p, err := libraryPlan(name, verify.Request{})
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
	last, table := readRelease(t, lastRelease)
	for name, stored := range last.Entries {
		for _, problem := range table.unannounced(name, "--", stored.Defaults, defaultsOf(t, name)) {
			t.Error(problem)
		}
	}
}

// This needs no search: other tests hold the specs to the expected rows.
func TestChangedExpectationsAreAnnounced(t *testing.T) {
	last, table := readRelease(t, lastRelease)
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

func TestEarlierChangesAreAnnounced(t *testing.T) {
	for i, next := range releases[1:] {
		version := releases[i]
		from, table := readRelease(t, version)
		to, _ := readRelease(t, next)
		for name, old := range from.Entries {
			now := to.Entries[name]
			for _, problem := range slices.Concat(table.unannounced(name, "--", old.Defaults, now.Defaults),
				table.unannounced(name, "", old.Untimed, now.Untimed), table.unannounced(name, "timed ", old.Timed, now.Timed)) {
				t.Error(version, problem)
			}
		}
	}
}

func TestUpgradeTable(t *testing.T) {
	table := readUpgradeTable("\n## Upgrading from 2\n### Changed results\n| `a*`, `b` | `timed pause` | UNSAFE | why |\n## Upgrading from 1\n### Changed results\n| `c` | `loss` | SAFE | why |\n", "2")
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
