package verify

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// WithoutLines returns a request's config files with a key path in place of each line selector,
// which would select something else after an edit. It fails if no path reads the same settings.
func WithoutLines(t *plan.Target, req request.Request) ([]request.ConfigFile, error) {
	settings, files := readerOf(t, req)
	for i, file := range files {
		if !options.SelectsLine(file) {
			continue
		}
		want, err := readWithFiles(t, req, files)
		if err != nil {
			return nil, err
		}

		const wholeFile = ""
		selectors := append(settings.LineNames(files, file), wholeFile)
		found := slices.IndexFunc(selectors, func(selector string) bool {
			trial := slices.Clone(files)
			trial[i].Selector = selector
			got, err := readWithFiles(t, req, trial)
			return err == nil && readsSameSettings(got, want)
		})
		if found < 0 {
			return nil, fmt.Errorf("%s: a gate cannot select by line, because an edit to the file would move the selection, and no key path selects the same settings; "+
				"put them under a key or in a file of their own", phrase.Quote(file.String()))
		}
		files[i].Selector = selectors[found]
	}
	return files, nil
}

// readWithFiles is [plan.Target.Read] with these config files in place of the request's.
func readWithFiles(t *plan.Target, req request.Request, files []options.File) (request.Request, error) {
	req.Config = ""
	req.ConfigFiles = files
	return t.Read(req)
}

// SearchOptions is like [Target.Occurrences], but stops when ctx ends, and leaves out the files and
// folders for which skip, if not nil, is true. The caveats name the files that may have more places.
func SearchOptions(ctx context.Context, t *plan.Target, dir string, exclude []string, skip func(name string) bool, reqs ...request.Request) ([]report.Occurrence, report.CaveatList, error) {
	var readings []options.Check
	for _, req := range reqs {
		settings, files := readerOf(t, req)
		if settings != nil {
			readings = append(readings, options.Check{Settings: settings, Files: files})
			continue
		}
		// The request has no files, or is invalid.
		if _, err := verdict.Resolve(t, req); err != nil {
			return nil, nil, err
		}
	}

	if readings == nil {
		return nil, nil, nil
	}
	return options.Occurrences(ctx, readings, options.Folder{Dir: dir, Exclude: exclude, Skip: skip})
}

// Doubts returns those about a request's config files that keep it from being SAFE.
func Doubts(t *plan.Target, req request.Request) []report.Doubt {
	_, req, err := t.Prepare(req)
	if err != nil { // the check reports it
		return nil
	}
	return verdict.OpenDoubts(req)
}

// readsSameSettings reports whether two requests that were read have the same values from the same lines,
// so that the selector of one can replace that of the other.
func readsSameSettings(a, b request.Request) bool {
	sameLine := func(x, y report.Source) bool { return x.File == y.File && x.Line == y.Line }
	return alternatives(a) == alternatives(b) && maps.Equal(a.Params, b.Params) && slices.EqualFunc(a.Sources, b.Sources, sameLine)
}

// alternatives counts the readings and doubts of a request that has any to settle.
func alternatives(req request.Request) int {
	doubts := plan.DoubtsOf(&req)
	if doubts == nil {
		return 0
	}
	return len(doubts.Readings) + len(doubts.Doubts)
}

// readerOf returns a request's config files, and the settings into which they can be read. Those
// are nil if it has no files, or has an error that [verdict.Resolve] reports.
func readerOf(t *plan.Target, req request.Request) (*options.Settings, []options.File) {
	files := plan.FilesToRead(&req)
	if files == nil || t.Err() != nil {
		return nil, files
	}
	settings, _ := options.Of(t.Peek(), t.Facts()).Translate(req.Params)
	return settings, files
}
