package baseline

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"

	"lockcheck/checker/compare/atomicfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/textfile"
)

// MaxBytes leaves 6 KB for each check of the largest suite.
const MaxBytes = 64 << 20

// A File is where a table or a suite keeps its baseline.
type File struct {
	Name    string
	OfTable bool
	// Updater is what the user gives to update the file, such as "--update-baseline". Messages name it.
	Updater string
}

// Read returns the baseline to compare with. read is [textfile.ReadFile], or a function like it.
func (f File) Read(read func(name string, limit int64) ([]byte, error)) (*Baseline, error) {
	text, err := read(f.Name, MaxBytes)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("there is no baseline %s; %s writes it", phrase.Quote(f.Name), f.Updater)
	case errors.Is(err, textfile.ErrConflict):
		return nil, fmt.Errorf("%w; %s rewrites the file", err, f.Updater)
	case err != nil:
		return nil, err
	}

	b, err := f.parse(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", phrase.Quote(f.Name), err)
	}
	return b, nil
}

var errOtherKind = errors.New("a table and a suite cannot share a baseline; name another file")

func (f File) parse(text []byte) (*Baseline, error) {
	b, err := Parse(text)
	if err != nil || len(b.Checks) == 0 {
		return b, err
	}

	storesTable := b.Checks[0].Cell != ""
	if storesTable != f.OfTable {
		return nil, errOtherKind
	}
	return b, nil
}

// damaged matches an empty file, and a baseline that was cut short or has a merge conflict.
var damaged = regexp.MustCompile(`\A\x{FEFF}?(<{7}.*)?\s*(\z|\{\s*(<{7}.*\s*)?"schema":\s*"` + Schema + `")`)

// Is reports whether a text is a baseline, even a damaged one.
func Is(text []byte) bool { return len(bytes.TrimSpace(text)) > 0 && damaged.Match(text) }

// Replaced returns the baseline that an update replaces, or nil if it is missing or damaged. It fails
// for any other file, which an update must not overwrite.
func (f File) Replaced() (*Baseline, error) {
	if info, err := os.Stat(f.Name); err != nil || !info.Mode().IsRegular() {
		return nil, nil // creating the file reports any error
	}
	text, err := textfile.ReadFile(f.Name, MaxBytes)
	if errors.Is(err, textfile.ErrConflict) {
		text, err = os.ReadFile(f.Name)
	}
	if err != nil {
		return nil, err
	}

	b, err := f.parse(text)
	notABaseline := err != nil && !damaged.Match(text)
	if notABaseline || errors.Is(err, errOtherKind) {
		return nil, fmt.Errorf("%s will not replace %s: %w", f.Updater, phrase.Quote(f.Name), err)
	}
	return b, nil
}

// Of returns the baseline of a run. table is nil for a suite. It fails if a result is undecided.
func (f File) Of(table *report.Matrix, checks *report.Comparison) (b *Baseline, err error) {
	if f.OfTable {
		b, err = OfTable(table, checks)
	} else {
		b, err = OfSuite(checks)
	}
	if err != nil {
		return nil, fmt.Errorf("%s was not updated: %w", phrase.Quote(f.Name), err)
	}
	return b, nil
}

// Store commits b to a file, and says which changes that accepts. replaced is from [File.Replaced].
func Store(to *atomicfile.File, b, replaced *Baseline) (summary string, err error) {
	if err := b.Write(to); err != nil {
		return "", err
	}
	if err := atomicfile.RequireUnchanged(to.Name, to.Previous); err != nil {
		return "", err
	}
	if err := to.Commit(); err != nil {
		return "", err
	}

	name := phrase.Quote(to.Name)
	if replaced == nil {
		return "Wrote " + name + ", which accepts every result of this run.", nil
	}
	changes := b.Changes(replaced)
	if changes == nil {
		return "Updated " + name + "; no outcome has changed.", nil
	}
	return "Updated " + name + ", and accepted these changes:\n- " + strings.Join(changes, "\n- "), nil
}
