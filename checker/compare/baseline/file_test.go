package baseline_test

import (
	"os"
	"strings"
	"testing"

	"lockcheck/checker/compare/atomicfile"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report"
	"lockcheck/model/textfile"
)

var tableFile = baseline.File{Name: "b.json", OfTable: true, Updater: "-update"}

const (
	head    = `{"schema": "lockcheck/baseline/v1", "checks": [`
	ofTable = head + `{"name": "a", "verdict": "safe", "cell": "SAFE"}]}`
	ofSuite = head + `{"name": "a", "verdict": "safe"}]}`
)

func TestUpdateReplacesOnlyABaselineOfItsKind(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		text, readError string
		replaceable     bool
	}{
		{ofTable, "", true},
		{head + "]}", "", true},
		{"", "not a baseline", true},
		{head, "invalid baseline", true},
		{"<<<<<<< ours\n" + ofTable + "\n=======\n" + ofTable + "\n>>>>>>> theirs\n", "-update rewrites the file", true},
		{ofSuite, "cannot share a baseline", false},
		{`{"name": "my-service"}`, "not a baseline", false},
	} {
		if err := os.WriteFile(tableFile.Name, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}

		_, err := tableFile.Read(textfile.ReadFile)
		if (err == nil) != (c.readError == "") || err != nil && !strings.Contains(err.Error(), c.readError) {
			t.Errorf("reading %q: got %v, want %q", c.text, err, c.readError)
		}
		if _, err := tableFile.Replaced(); (err == nil) != c.replaceable {
			t.Errorf("replacing %q: got %v", c.text, err)
		}
	}
}

func TestStoreSaysWhatItAccepts(t *testing.T) {
	t.Chdir(t.TempDir())
	if _, err := tableFile.Read(textfile.ReadFile); err == nil || !strings.HasSuffix(err.Error(), "-update writes it") {
		t.Errorf("without a file: got %v", err)
	}

	for _, c := range []struct{ verdict, want string }{
		{"safe", "Wrote b.json, which accepts every result of this run."},
		{"safe", "Updated b.json; no outcome has changed."},
		{"unsafe", "Updated b.json, and accepted these changes:\n- a: was SAFE, now UNSAFE"},
	} {
		replaced, err := tableFile.Replaced()
		if err != nil {
			t.Fatal(err)
		}
		file, err := atomicfile.Create(tableFile.Name)
		if err != nil {
			t.Fatal(err)
		}

		cell := baseline.Check{Name: "a", Verdict: c.verdict, Cell: strings.ToUpper(c.verdict)}
		b := &baseline.Baseline{Schema: baseline.Schema, Checks: []baseline.Check{cell}}
		if got, err := baseline.Store(file, b, replaced); got != c.want || err != nil {
			t.Errorf("got %q and %v, want %q", got, err, c.want)
		}
	}
}

func TestRunWithoutAResultIsNotStored(t *testing.T) {
	skipped := &report.Comparison{Checks: []report.Compared{{Name: "a", Skipped: "interrupted"}}}
	for _, file := range []baseline.File{tableFile, {Name: "b.json"}} {
		if _, err := file.Of(&report.Matrix{}, skipped); err == nil || !strings.HasPrefix(err.Error(), "b.json was not updated") {
			t.Errorf("%+v: got %v", file, err)
		}
	}
}
