// Package edits reads the table of changes that a user might make to a starter, and makes them. Only
// tests import it. Its paths are relative to a package directly in cmd/internal.
//
// The table is in specs/starter/edits, with a file of [Row] values for each subject. Beside them,
// starters.yaml has the starters and their features.
package edits

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

const (
	repository   = "../../.."
	folder       = repository + "/specs/starter/edits"
	startersFile = "starters.yaml"
)

// Go is the name of the starter that is not in Murphi.
const Go = "go"

// Table holds the starters, and the edits that run against each.
type Table struct {
	Starters []Starter
	Features map[string]Feature
	Rows     []Row `yaml:"-"`
}

// A Starter is a model that init writes.
type Starter struct {
	Name string
	File string // from the root of the repository
	Text string `yaml:"-"` // in Go without indentation
	// Words are what $name stands for in a row, so that one edit fits starters that word a step differently.
	Words map[string]string
}

// A Feature is something that only some starters have.
type Feature struct {
	In  []string
	Why string // the others cannot express a row that needs it
}

// A Row is a bug or a harmless change. Each starter has an edit for it, or a reason why not.
type Row struct {
	Name, Why string
	Needs     []string          // features
	Cannot    map[string]string // by starter, a reason that no feature gives
	// Edits are by starter. That for "murphi" serves the Murphi starters that have none of their own.
	Edits  map[string]Edit `yaml:",inline"`
	Checks []Expectation
	// Gate is "passes" or "fails" by starter, or for "all", where [Table.Cell] would say otherwise.
	Gate map[string]string
	// Always keeps the row in every sample.
	Always bool
}

// An Expectation is a check, and the starters for which it holds.
type Expectation struct {
	Check        `yaml:",inline"`
	Needs        []string // features
	Only, Except []string // starters
}

// Load reads the table.
func Load(t testing.TB) *Table {
	t.Helper()
	table := &Table{}
	decode(t, filepath.Join(folder, startersFile), table)
	for i, s := range table.Starters {
		table.Starters[i].Text = string(read(t, filepath.Join(repository, s.File)))
		if s.Name == Go {
			table.Starters[i].Text = strings.ReplaceAll(table.Starters[i].Text, "\t", "")
		}
	}

	files, _ := filepath.Glob(folder + "/*.yaml") // the pattern is valid
	for _, file := range files {
		if filepath.Base(file) != startersFile {
			var rows []Row
			decode(t, file, &rows)
			table.Rows = append(table.Rows, rows...)
		}
	}
	return table
}

func read(t testing.TB, file string) []byte {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func decode(t testing.TB, file string, into any) {
	t.Helper()
	decoder := yaml.NewDecoder(bytes.NewReader(read(t, file)))
	decoder.KnownFields(true)
	if err := decoder.Decode(into); err != nil {
		t.Fatalf("%s: %v", file, err)
	}
}

// Starter returns the starter of a name.
func (table *Table) Starter(t testing.TB, name string) Starter {
	t.Helper()
	i := slices.IndexFunc(table.Starters, func(s Starter) bool { return s.Name == name })
	if i < 0 {
		t.Fatalf("no starter is named %q", name)
	}
	return table.Starters[i]
}

func (table *Table) row(name string) (Row, error) {
	i := slices.IndexFunc(table.Rows, func(r Row) bool { return r.Name == name })
	if i < 0 {
		return Row{}, fmt.Errorf("no row is named %q", name)
	}
	return table.Rows[i], nil
}

// WhyNot returns why a starter cannot express a row, or "" if it can.
func (table *Table) WhyNot(s Starter, r Row) string {
	if reason := table.lacks(s, r.Needs); reason != "" {
		return reason
	}
	return r.Cannot[s.Name]
}

func (table *Table) lacks(s Starter, features []string) (reason string) {
	for _, name := range features {
		if feature := table.Features[name]; !slices.Contains(feature.In, s.Name) {
			return feature.Why
		}
	}
	return ""
}

// Validate returns the rows that lack a reason, repeat a name, or name a starter or feature that does not exist.
func (table *Table) Validate() error {
	var errs []error
	seen := map[string]bool{}
	for _, r := range table.Rows {
		if r.Why == "" || seen[r.Name] {
			errs = append(errs, fmt.Errorf("the row %q lacks a reason, or is there twice", r.Name))
		}
		seen[r.Name] = true
		for _, name := range table.unknownNames(r) {
			errs = append(errs, fmt.Errorf("the row %q has the unknown name %q", r.Name, name))
		}
	}
	return errors.Join(errs...)
}

func (table *Table) unknownNames(r Row) []string {
	features := slices.Clone(r.Needs)
	var starters []string
	for _, e := range r.Checks {
		features = append(features, e.Needs...)
		starters = slices.Concat(starters, e.Only, e.Except)
	}
	starters = slices.AppendSeq(starters, maps.Keys(r.Edits))
	starters = slices.AppendSeq(starters, maps.Keys(r.Cannot))
	starters = slices.AppendSeq(starters, maps.Keys(r.Gate))

	isFeature := func(name string) bool { return table.Features[name].Why != "" }
	isStarter := func(name string) bool {
		return name == anyMurphi || name == allStarters || slices.ContainsFunc(table.Starters, func(s Starter) bool { return s.Name == name })
	}
	return append(slices.DeleteFunc(features, isFeature), slices.DeleteFunc(starters, isStarter)...)
}
