package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/internal/effort"
	"lockcheck/specs"
)

// TestTolerancesPage compares the product table of docs/tolerances.md with what
// `lockcheck threshold` prints. With -update it rewrites the table.
func TestTolerancesPage(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	standalone := []string{"k8s-lease", "dynamodb-lock", "fenced-lock", "pg-advisory", "mongodb", "sqs", "patroni"}
	entries = slices.DeleteFunc(entries, func(e specs.Entry) bool { return e.Base == "" && !slices.Contains(standalone, e.Name) })
	page := readManualPage(t, "tolerances.md")
	table := "| product | settings | work | pause | delay | drift | a crash blocks for at least | broken by one |\n|---|---|---|---|---|---|---|---|\n"
	for _, e := range effort.Rows(t, entries, entryName, "redisson") {
		row := toleranceRow(t, e.Name)
		if table += row; !*update && !strings.Contains(page, row) {
			t.Errorf("run go generate ./cmd/lockcheck; tolerances.md lacks the row\n%s", row)
		}
	}
	generated := regexp.MustCompile(`\| product \| settings (.+\n)+`)
	for _, e := range entries {
		if !*update && !strings.Contains(generated.FindString(page), "\n| `"+e.Name+"` |") {
			t.Errorf("run go generate ./cmd/lockcheck; tolerances.md has no row for %s", e.Name)
		}
	}
	if *update {
		page = generated.ReplaceAllLiteralString(page, table)
		if err := os.WriteFile("../../../docs/tolerances.md", []byte(page), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func toleranceRow(t *testing.T, name string) string {
	var found struct {
		Work, Takeover string
		Settings       map[string]string
		Faults         map[string][]string
		Notes          []string
		Limits         []struct {
			Fault               string
			Partition, Complete bool
			FirstUnsafe         string `json:"first_unsafe"`
		}
	}
	got := run(t, "threshold", name, "--format", "json")
	if err := json.Unmarshal([]byte(got.out), &found); err != nil || got.exit != ExitOK {
		t.Fatalf("%s: exit status %d: %v %s", name, got.exit, err, got.err)
	}
	limits := map[string]string{}
	for _, l := range found.Limits {
		text := cmp.Or(l.FirstUnsafe, "no limit")
		if !l.Complete {
			text += ", sampled"
		}
		if l.Partition {
			text = " (" + text + ")"
		}
		limits[l.Fault] += text
	}
	var settings []string
	for flag, value := range found.Settings {
		settings = append(settings, flag+" "+value)
	}
	slices.Sort(settings)
	found.Notes = slices.DeleteFunc(found.Notes, func(note string) bool { return strings.HasPrefix(note, "after a crash") })
	return fmt.Sprintf("| `%s` | %s | %s | %s | %s | %s | %s | %s |\n", name, strings.Join(append(settings, found.Notes...), ", "), found.Work,
		limits["pause"], limits["delay"], limits["drift"], strings.Replace(found.Takeover, "never", "over 24h", 1),
		strings.Join(slices.Concat(found.Faults["fatal"], found.Faults["need_longer_lease"]), ", "))
}
