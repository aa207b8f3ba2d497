package locktest

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"lockcheck/checker/compare/atomicfile"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/worktree"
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

	stored := baseline.File{Name: file, OfTable: true, Updater: updateVariable + "=1"}
	updating := os.Getenv(updateVariable) == "1"
	var replaced *baseline.Baseline
	if updating {
		replaced, err = stored.Replaced()
	} else {
		req.Stored, err = stored.Read(textfile.ReadFile)
	}
	if err != nil {
		t.Fatalf("%v", err)
	}
	req.Baseline = true

	ctx, cancel := beforeDeadline(t)
	defer cancel()
	table, err := runTable(ctx, req, filepath.ToSlash(file))
	if err != nil {
		t.Fatalf("cannot compare the locks: %v", err)
	}

	if updating {
		table.store(t, stored, replaced)
	} else {
		table.requirePass(t)
	}
	t.Logf("\n%s", table.text())
	return table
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

// store writes the baseline, and logs how it differs from the one that it replaces, which may be nil.
func (table *Table) store(t testing.TB, file baseline.File, replaced *baseline.Baseline) {
	t.Helper()
	b, err := file.Of(table.Matrix, table.Checks)
	if err != nil {
		t.Fatalf("%v\n\n%s", err, table.text())
	}

	to, err := create(file.Name)
	if err != nil {
		t.Fatalf("%v", err)
	}
	defer to.Discard()
	if err := claim(file.Name, t.Name(), b); err != nil { // its real path is known once its folder exists
		t.Fatalf("%v", err)
	}

	summary, err := baseline.Store(to, b, replaced)
	if err != nil {
		t.Fatalf("%v", err)
	}
	t.Logf("%s", summary)
}

// An update is what one test has stored in a file.
type update struct{ test, contents string }

// updates holds the first update of each file in this process, by its real path.
var updates sync.Map

// claim fails if another test has stored a different baseline in a file. Both updates would pass,
// and the next run would fail the first test.
func claim(file, test string, b *baseline.Baseline) error {
	var contents strings.Builder
	if err := b.Write(&contents); err != nil {
		return err
	}

	own := update{test, contents.String()}
	value, _ := updates.LoadOrStore(worktree.RealPath(file), own)
	first := value.(update)
	if first.test != own.test && first.contents != own.contents {
		return fmt.Errorf("%s has stored another table in %s; give each table its own file", first.test, file)
	}
	return nil
}

func (table *Table) text() string {
	var text strings.Builder
	if err := out.MatrixText(&text, table.Matrix, out.TextOptions{}); err != nil {
		return fmt.Sprint("cannot print the table: ", err)
	}
	return text.String()
}

// create opens a file for writing, and creates its folder.
func create(name string) (*atomicfile.File, error) {
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return nil, err
	}
	return atomicfile.Create(name)
}

// writeFile replaces a file whole or not at all.
func writeFile(name string, write func(io.Writer) error) error {
	file, err := create(name)
	if err != nil {
		return err
	}
	defer file.Discard()
	if err := write(file); err != nil {
		return err
	}
	return file.Commit()
}
