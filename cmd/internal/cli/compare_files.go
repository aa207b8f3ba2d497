package cli

import (
	"fmt"
	"slices"
	"strings"
)

// compareFiles are what a comparison writes besides stdout. They are opened before
// the checks begin, and are no two names of one file.
type compareFiles struct {
	formats  []form[compared]
	answer   *pending // of -o; nil: stdout
	reports  []reportFile
	baseline *pending // that is written anew; nil if none is
}

func requireFormat(format string, formats []form[compared]) error {
	if names := namesOf(formats); !slices.Contains(names, format) {
		return fmt.Errorf("--format %s does not apply to these arguments; possible: %s", format, strings.Join(names, ", "))
	}
	return nil
}

// open opens the output files.
func (o *compareOptions) open(g *fileGuard, formats []form[compared]) (_ *compareFiles, err error) {
	if err := requireFormat(o.format, formats); err != nil {
		return nil, err
	}
	f := &compareFiles{formats: formats}
	defer func() {
		if err != nil {
			f.discard()
		}
	}()
	if f.answer, err = g.createIf(o.output); err != nil {
		return nil, err
	}
	if f.reports, err = g.openFiles(o.reports, namesOf(formats), f.answer); err != nil {
		return nil, err
	}
	if !o.update {
		return f, nil
	}
	others := f.outputs()
	if f.baseline, err = g.create(o.baseline); err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(others, f.baseline.IsSame); i >= 0 {
		return nil, fmt.Errorf("--baseline: the baseline and a report would be written to one file, %s", others[i].Name)
	}
	return f, nil
}

// outputs lists the files; some may be nil.
func (f *compareFiles) outputs() []*pending {
	all := []*pending{f.answer, f.baseline}
	for _, r := range f.reports {
		all = append(all, r.file)
	}
	return all
}

// discard leaves everything that was not put in place as it was.
func (f *compareFiles) discard() {
	f.answer.Discard()
	discardFiles(f.reports)
	f.baseline.Discard()
}

// textOnStdout reports whether stdout has no document, to which nothing can be
// added.
func (f *compareFiles) textOnStdout(o *compareOptions) bool {
	return (o.format == "text" || f.answer != nil) && !slices.ContainsFunc(f.reports, func(r reportFile) bool { return r.file == nil })
}
