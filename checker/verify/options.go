package verify

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/config/options"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi"
)

// Config reads the product's options from a deployed file or source code. The path may be
// FILE#PATH, which selects a subtree, document, profile or job.
func Config(path string) Option {
	return func(r *Request) { r.Config = path }
}

// SplitConfig moves the PATH of FILE#PATH from Name to Selector. A name may itself contain #, so
// the longest one that exists is the file. If none does, Name stays as it is.
func SplitConfig(f ConfigFile) ConfigFile {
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
			return ConfigFile{Name: f.Name[:end], Selector: f.Name[end+1:], Pins: f.Pins}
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

// Resolve replaces a request's Config and ConfigFiles, and the product's own names and units in
// its Params, by the model's flags. [Target.Plan] does this itself. If the files leave a value in
// doubt, Resolve runs the check with each, and fails if only the one that it read passes.
func (t *Target) Resolve(req Request) (Request, error) {
	req, err := t.Read(req)
	if err != nil {
		return req, err
	}
	return Settle(req)
}

// Read is like [Target.Resolve], but runs no check. It is for a caller that derives several checks
// from one request. It leaves the values in doubt in the request's Unsettled, for [Settle].
func (t *Target) Read(req Request) (Request, error) {
	normalizeLengths(&req)
	if err := t.Err(); err != nil {
		return req, err
	}
	files := filesToRead(&req)
	if len(req.Params) == 0 && files == nil {
		return req, nil
	}

	settings, invalid := options.Of(t.Peek(), t.entry()).Translate(req.Params)
	if invalid != nil {
		return req, &RequestError{invalid.Name, req.Params[invalid.Name], invalid}
	}
	if files == nil {
		return withOptions(req, settings), nil
	}

	blame := func(err error) error { return configError(&req, files, err) }
	settings.Timeout, settings.NeedsTakeoverTime = req.Timeout, req.MaxFailover != ""
	if err := settings.ReadFiles(files); err != nil {
		return req, blame(err)
	}
	read := withOptions(req, settings)
	all := settings.Alternatives()
	if all != nil || settings.Omissions != nil || settings.NoTakeoverTime != nil {
		read.Unsettled = &configAlternatives{
			target: t, flags: settings.Flags(), loopOptions: settings.LoopOptions, all: all, blame: blame,
			omissions: settings.Omissions, noTakeoverTime: settings.NoTakeoverTime,
		}
	}
	return read, nil
}

// normalizeLengths rewrites the lengths of faults and requirements, such as PT45S, in Go's syntax.
// It leaves an invalid one for the plan to report.
func normalizeLengths(req *Request) {
	for _, length := range []*string{&req.Pause, &req.Delay, &req.ClockJump, &req.Outage, &req.MaxFailover} {
		if text, err := options.Duration(*length, ""); err == nil {
			*length = text
		}
	}
}

// withOptions returns req with the flags that its options and files stand for, and their origins.
func withOptions(req Request, settings *options.Settings) Request {
	req.Config, req.ConfigFiles = "", nil
	req.Params = settings.Flags()
	if settings.LoopOptions != nil {
		req.LoopOptions = subject.Merged(req.LoopOptions, settings.LoopOptions)
	}

	req.Sources = slices.Concat(req.Sources, settings.Sources)
	req.Origins = slices.Concat(req.Origins, settings.Echo)
	req.Caveats = slices.Concat(req.Caveats, caveat.FromCatalogue(settings.Caveats))
	return req
}

// configFiles returns all files of a request, in the order of their layers.
func configFiles(req *Request) []ConfigFile {
	if req.Config == "" {
		return req.ConfigFiles
	}
	return append([]ConfigFile{{Name: req.Config}}, req.ConfigFiles...)
}

// filesToRead returns the [configFiles] of a request, with each FILE#PATH split.
func filesToRead(req *Request) (files []options.File) {
	for _, file := range configFiles(req) {
		files = append(files, options.File(SplitConfig(file)))
	}
	return files
}

// configError attributes err to the --config flag of the file that it is about, or else to the
// first. files holds the request's [filesToRead].
func configError(req *Request, files []options.File, err error) error {
	blamed := 0
	if located, ok := errors.AsType[*report.SourceError](err); ok {
		isSource := func(f options.File) bool { return f.Name == located.Sources[0].File }
		blamed = max(0, slices.IndexFunc(files, isSource))
	}
	return &RequestError{"config", configFiles(req)[blamed].String(), err}
}

// withSources adds the places in the files to an error about values that came from there.
func withSources(err error, sources []report.Source) error {
	if e, ok := errors.AsType[*RequestError](err); ok {
		if blamed := options.Blame(sources, e.Flag, e.Err); blamed != nil {
			return &RequestError{e.Flag, e.Value, blamed}
		}
	}
	return err
}

// applyOverrun selects --hold overruns for an untimed check of a library entry whose work outlasts
// its lease, as with --ttl 10s --work 15s. Package verdict finds the overruns that this simple
// comparison misses.
func (p *Plan) applyOverrun(params map[string]string) {
	if p.Target.Entry == nil || p.Request.Timed {
		return
	}
	assumesWorkFits := p.defaults["hold"] == "fits" && p.Target.FlagOf("work") == "work"
	if !assumesWorkFits {
		return
	}
	lease := p.Target.FlagOf("lease")
	userChose := params["hold"] != ""
	if userChose || !workOutlastsLease(params, lease) {
		return
	}

	params["hold"] = "overruns"
	p.used = append(p.used, "work", subject.JobTimeFlag, "buffer", lease)
	origin := fmt.Sprintf("the work can outlast --%s %s, so this check adds --hold overruns", lease, params[lease])
	if !slices.Contains(p.Request.Origins, origin) { // a derived plan inherits it
		p.Request.Origins = append(slices.Clone(p.Request.Origins), origin)
	}
}

// UsesUntimed reports whether a duration affects the plan even without timing, as --work does if it
// outlasts the lease. A table must not call such a duration ignored.
func (p *Plan) UsesUntimed(flag string) bool { return slices.Contains(p.used, flag) }

// A settingsError is the failure to configure a model.
type settingsError struct {
	text      string
	durations *murphi.DurationError // nil if it is about something else
}

func (e *settingsError) Error() string { return e.text }

func (e *settingsError) Unwrap() error {
	if e.durations == nil {
		return nil
	}
	return e.durations
}

// settingsError returns the error for settings that the model rejects.
func (p *Plan) settingsError(invalid murphi.Diagnostics) error {
	defaults := p.conflictingDefaults()
	var lines []string
	for i, diagnostic := range invalid {
		if i == 0 && defaults != nil {
			diagnostic.Message += "; not given, so the default: " + strings.Join(defaults, ", ")
		}
		lines = append(lines, strings.TrimSpace(diagnostic.Message+"\n"+diagnostic.Hint))
	}
	return &settingsError{p.Target.Name + ": " + strings.Join(lines, "\n"), p.Settings.Invalid}
}

// conflictingDefaults returns the flags of the durations that nobody gave, among those that
// contradict each other. A user who gave a config file or a product's options would look for
// those values there in vain. For any other request it returns nil.
func (p *Plan) conflictingDefaults() (flags []string) {
	conflict := p.Settings.Invalid
	if conflict == nil || len(p.Request.Origins) == 0 {
		return nil
	}
	for _, flag := range options.Of(p.Model, p.Target.entry()).Durations {
		if p.Request.Params[flag] == "" && slices.Contains(conflict.Flags, flag) {
			flags = append(flags, "--"+flag)
		}
	}
	return flags
}

// workOutlastsLease reports whether the work can last as long as a lease that is never renewed,
// less its safety buffer.
func workOutlastsLease(params map[string]string, leaseFlag string) bool {
	renews := cmp.Or(params["renewal"], params["extend"], "off") != "off"
	if renews || params["expiry"] == "never" {
		return false
	}
	lease, err := time.ParseDuration(params[leaseFlag])
	if err != nil {
		return false
	}

	// A formula or an invalid value counts as zero.
	work, _ := time.ParseDuration(cmp.Or(params[subject.JobTimeFlag], params["work"]))
	buffer, _ := time.ParseDuration(params["buffer"])
	return work >= lease-buffer
}

// Option looks up a product's option or a duration, in camel, snake or kebab case. It
// returns the flag of the duration that it sets, if any.
func (t *Target) Option(name string) (flag string, found bool) {
	o, found := options.Of(t.Peek(), t.entry()).Find(name)
	return o.Flag, found
}
