package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/textfile"
	"lockcheck/out"
)

// maxBaselineBytes leaves 6 KB for each check of the largest suite.
const maxBaselineBytes = 64 << 20

// readBaseline returns the baseline to compare with, or nil. For an update it sets o.replaced.
func (a *app) readBaseline(o *compareOptions, ofTable bool) (_ *report.Baseline, err error) {
	if o.baseline == "" || o.initial {
		return nil, nil
	}
	if o.update {
		o.replaced, err = replacedBaseline(o.baseline, ofTable)
		return nil, err
	}
	text, err := a.readInput(o.baseline, maxBaselineBytes)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("there is no baseline %s; --update-baseline writes it", phrase.Quote(o.baseline))
	case errors.Is(err, textfile.ErrConflict):
		return nil, fmt.Errorf("%w; --update-baseline rewrites the file", err)
	case err != nil:
		return nil, err
	}
	b, err := parseBaseline(text, ofTable)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", phrase.Quote(o.baseline), err)
	}
	return b, nil
}

var errSharedBaseline = errors.New("a table and a suite cannot share a baseline; name another file")

// parseBaseline reads the baseline of a table or of a suite, and rejects the other kind.
func parseBaseline(text []byte, ofTable bool) (*report.Baseline, error) {
	b, err := report.ReadBaseline(text)
	if err != nil || len(b.Checks) == 0 {
		return b, err
	}

	storesTable := b.Checks[0].Cell != ""
	if storesTable != ofTable {
		return nil, errSharedBaseline
	}
	return b, nil
}

// damagedBaseline matches an empty file, and a baseline that was cut short or has a merge conflict.
var damagedBaseline = regexp.MustCompile(`\A\x{FEFF}?(<{7}.*)?\s*(\z|\{\s*(<{7}.*\s*)?"schema":\s*"` + report.BaselineSchema + `")`)

// replacedBaseline returns the baseline that --update-baseline replaces, or nil if it is missing or
// damaged. It fails for a file of another kind.
func replacedBaseline(name string, ofTable bool) (*report.Baseline, error) {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil, nil // creating the file reports any error
	}
	text, err := textfile.ReadFile(name, maxBaselineBytes)
	if errors.Is(err, textfile.ErrConflict) {
		text, err = os.ReadFile(name)
	}
	if err != nil {
		return nil, err
	}
	b, err := parseBaseline(text, ofTable)
	notABaseline := err != nil && !damagedBaseline.Match(text)
	if notABaseline || errors.Is(err, errSharedBaseline) {
		return nil, fmt.Errorf("--update-baseline will not replace %s: %w", phrase.Quote(name), err)
	}
	return b, nil
}

// writeBaseline stores the results if that was requested, and says which changes it has accepted.
func (a *app) writeBaseline(o *compareOptions, f *compareFiles, c compared) error {
	if f.baseline == nil {
		return nil
	}
	name := phrase.Quote(f.baseline.name)
	b, err := report.BaselineOf(c.suite)
	if c.matrix != nil {
		b, err = report.BaselineOfTable(c.matrix, c.suite)
	}
	if err != nil {
		err = fmt.Errorf("%s was not updated: %w", name, err)
		if o.initial {
			return err
		}
		a.complain(err)
		a.exit = cmp.Or(a.exit, ExitIncomplete)
		return nil
	}

	if err := b.Write(f.baseline); err != nil {
		return err
	}
	if err := f.baseline.commit(); err != nil {
		return err
	}
	if o.quiet || o.initial {
		return nil
	}

	text := "Wrote " + name + ", which accepts every result of this run."
	if o.replaced != nil {
		text = "Updated " + name + "; no outcome has changed."
		if changes := b.Changes(o.replaced); changes != nil {
			text = "Updated " + name + ", and accepted these changes:\n- " + strings.Join(changes, "\n- ")
		}
	}
	_, err = fmt.Fprintln(a.env.Err, out.Harmless(text))
	return err
}
