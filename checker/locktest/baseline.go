package locktest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/model/textfile"
	"lockcheck/out"
)

// updateVariable is not a flag, because "go test ./..." fails in a package that lacks a flag.
const updateVariable = "LOCKCHECK_UPDATE"

// Baseline stops the test unless the table of [Compare] is the one in a file. It names the cells
// that have changed or are not decided. With LOCKCHECK_UPDATE=1 in the environment, it stores the
// table instead.
func Baseline(t testing.TB, file string, locks []Lock, options ...verify.Option) *Table {
	t.Helper()
	req, err := tableRequest(locks, options)
	if err != nil {
		t.Fatalf("cannot compare the locks: %v", err)
	}

	// An update reads the file too, so that it cannot overwrite one of another kind.
	updating := os.Getenv(updateVariable) == "1"
	stored, err := readBaseline(file)
	if err != nil {
		t.Fatalf("cannot use %s: %v; delete it, or name another file", file, err)
	}
	if stored == nil && !updating {
		t.Fatalf("there is no baseline %s; run the test with %s=1 to write it", file, updateVariable)
	}
	req.Baseline = true
	if !updating {
		req.Stored = stored
	}

	ctx, cancel := beforeDeadline(t)
	defer cancel()
	table, err := runTable(ctx, req, filepath.ToSlash(file))
	if err != nil {
		t.Fatalf("cannot compare the locks: %v", err)
	}

	if updating {
		table.store(t, file, stored)
	} else {
		table.requirePass(t)
	}
	t.Logf("\n%s", table.text())
	return table
}

// readBaseline returns nil if the file does not exist.
func readBaseline(file string) (*report.Baseline, error) {
	const maxBytes = 64 << 20
	text, err := textfile.ReadFile(file, maxBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	stored, err := report.ReadBaseline(text)
	if err != nil {
		return nil, err
	}
	if len(stored.Checks) > 0 && stored.Checks[0].Cell == "" {
		return nil, errors.New("it is the baseline of a suite, not of a table")
	}
	return stored, nil
}

func (table *Table) requirePass(t testing.TB) {
	t.Helper()
	tally := table.Checks.Tally()
	if tally.Differ == 0 && tally.Open == 0 {
		return
	}
	saved := savePicture(t, "table.html", func(w io.Writer) error { return out.MatrixHTML(w, table.Matrix) })
	t.Fatalf("\n%s\n%s", table.text(), saved)
}

// store writes the baseline, and logs how it differs from the old one, which may be nil.
func (table *Table) store(t testing.TB, file string, old *report.Baseline) {
	t.Helper()
	baseline, err := report.BaselineOfTable(table.Matrix, table.Checks)
	if err != nil {
		t.Fatalf("%s was not updated: %v\n\n%s", file, err, table.text())
	}
	if err := writeFile(file, baseline.Write); err != nil {
		t.Fatalf("%s was not updated: %v", file, err)
	}

	t.Logf("wrote %s, which accepts every result of this run", file)
	if old != nil {
		for _, change := range baseline.Changes(old) {
			t.Log(change)
		}
	}
}

func (table *Table) text() string {
	var text strings.Builder
	if err := out.MatrixText(&text, table.Matrix, out.TextOptions{}); err != nil {
		return fmt.Sprint("cannot print the table: ", err)
	}
	return text.String()
}

// writeFile creates a file and its folder, unless write fails.
func writeFile(name string, write func(io.Writer) error) error {
	var content bytes.Buffer
	if err := write(&content); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	return os.WriteFile(name, content.Bytes(), 0o666)
}
