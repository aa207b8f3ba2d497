package cli

import (
	"cmp"
	"fmt"

	"lockcheck/checker/compare/baseline"
	"lockcheck/out"
)

func (o *compareOptions) baselineFile(ofTable bool) baseline.File {
	return baseline.File{Name: o.baseline, OfTable: ofTable, Updater: "--update-baseline"}
}

// readBaseline returns the baseline to compare with, or nil. For an update it sets o.replaced.
func (a *app) readBaseline(o *compareOptions, ofTable bool) (_ *baseline.Baseline, err error) {
	if o.baseline == "" || o.initial {
		return nil, nil
	}
	if o.update {
		o.replaced, err = o.baselineFile(ofTable).Replaced()
		return nil, err
	}
	return o.baselineFile(ofTable).Read(a.readInput)
}

// writeBaseline stores the results if that was requested, and says which changes it has accepted.
func (a *app) writeBaseline(o *compareOptions, f *compareFiles, c compared) error {
	if f.baseline == nil {
		return nil
	}
	b, err := o.baselineFile(c.matrix != nil).Of(c.matrix, c.suite)
	if err != nil {
		if o.initial {
			return err
		}
		a.complain(err)
		a.exit = cmp.Or(a.exit, ExitIncomplete)
		return nil
	}

	summary, err := baseline.Store(f.baseline, b, o.replaced)
	if err != nil || o.quiet || o.initial {
		return err
	}
	_, err = fmt.Fprintln(a.env.Err, out.Harmless(summary))
	return err
}
