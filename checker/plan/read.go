package plan

import (
	"errors"
	"os"
	"slices"
	"strings"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// Doubts are the ways in which a program may differ from the request that its files give: their other
// readings, and what they leave open. They travel in the Unsettled of a request, so that a table reads its
// files once, and no cell can skip them.
type Doubts struct {
	Target *Target
	*options.Settings
}

// DoubtsOf returns the doubts that a request has yet to settle, or nil.
func DoubtsOf(req *request.Request) *Doubts {
	doubts, _ := req.Unsettled.(*Doubts)
	return doubts
}

// Read replaces a request's Config and ConfigFiles, and the product's own names and units in its Params,
// by the model's flags. It leaves its doubts in the request's Unsettled, for verdict.Settle.
func (t *Target) Read(req request.Request) (request.Request, error) {
	normalizeLengths(&req)
	if err := t.Err(); err != nil {
		return req, err
	}
	files := FilesToRead(&req)
	if len(req.Params) == 0 && files == nil {
		return req, nil
	}

	settings, invalid := options.Of(t.Peek(), t.Facts()).Translate(req.Params)
	if invalid != nil {
		return req, request.Invalid(invalid.Name, req.Params[invalid.Name], invalid)
	}
	if files == nil {
		return withOptions(req, settings), nil
	}

	settings.Timeout = req.Timeout
	if err := settings.ReadFiles(files); err != nil {
		return req, configError(&req, files, err)
	}
	read := withOptions(req, settings)
	if settings.HasAlternatives() {
		read.Unsettled = &Doubts{t, settings}
	}
	return read, nil
}

// SplitConfig moves the PATH of FILE#PATH from Name to Selector. A name may itself contain #, so
// the longest one that exists is the file. If none does, Name stays as it is.
func SplitConfig(f request.ConfigFile) request.ConfigFile {
	// An empty PATH, as from an unset variable in a script, must not select everything.
	hasEmptyPath := strings.HasSuffix(f.Name, "#")
	if f.Text != nil || f.Selector != "" || hasEmptyPath {
		return f
	}
	if _, err := os.Stat(f.Name); err == nil {
		return f
	}

	for end := len(f.Name) - 1; end > 0; end-- {
		if f.Name[end] == '#' && isFileOrStdin(f.Name[:end]) {
			return request.ConfigFile{Name: f.Name[:end], Selector: f.Name[end+1:], Pins: f.Pins}
		}
	}
	return f
}

// isFileOrStdin reports whether the part of FILE#PATH before a # names a file, or is "-" for
// standard input.
func isFileOrStdin(name string) bool {
	if name == "-" {
		return true
	}
	info, err := os.Stat(name)
	return err == nil && !info.IsDir()
}

// normalizeLengths rewrites the lengths of faults and requirements, such as PT45S, in Go's syntax.
// It leaves an invalid one for the plan to report.
func normalizeLengths(req *request.Request) {
	for _, length := range []*string{&req.Pause, &req.Delay, &req.ClockJump, &req.Outage, &req.MaxFailover} {
		if text, err := options.Duration(*length, ""); err == nil {
			*length = text
		}
	}
}

// withOptions returns req with the flags that its options and files stand for, and their origins.
func withOptions(req request.Request, settings *options.Settings) request.Request {
	req.Config, req.ConfigFiles = "", nil
	req.Params = settings.Flags()
	if len(settings.LoopOptions) > 0 {
		req.LoopOptions = subject.Merged(req.LoopOptions, settings.LoopOptions)
	}

	req.Sources = slices.Concat(req.Sources, settings.Sources)
	req.Origins = slices.Concat(req.Origins, settings.Echo)
	req.Caveats = slices.Concat(req.Caveats, caveat.FromCatalogue(settings.Caveats))
	return req
}

// ConfigFiles returns all files of a request, in the order of their layers.
func ConfigFiles(req *request.Request) []request.ConfigFile {
	if req.Config == "" {
		return req.ConfigFiles
	}
	return append([]request.ConfigFile{{Name: req.Config}}, req.ConfigFiles...)
}

// FilesToRead returns the [ConfigFiles] of a request, with each FILE#PATH split.
func FilesToRead(req *request.Request) (files []options.File) {
	for _, file := range ConfigFiles(req) {
		files = append(files, SplitConfig(file))
	}
	return files
}

// configError attributes err to the --config flag of the file that it is about, or else to the
// first. files holds the request's [FilesToRead].
func configError(req *request.Request, files []options.File, err error) error {
	blamed := 0
	if located, ok := errors.AsType[*report.SourceError](err); ok {
		isSource := func(f options.File) bool { return f.Name == located.Sources[0].File }
		blamed = max(0, slices.IndexFunc(files, isSource))
	}
	return request.Invalid("config", ConfigFiles(req)[blamed].String(), err)
}

// WithSources adds the places in the files to an error about values that came from there.
func WithSources(err error, sources []report.Source) error {
	if e, ok := errors.AsType[*request.RequestError](err); ok {
		if blamed := options.Blame(sources, e.Flag, e.Err); blamed != nil {
			return request.Invalid(e.Flag, e.Value, blamed)
		}
	}
	return err
}
