package batch

import (
	"cmp"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/murphi"
)

// A planner opens the models of checks, each once.
type planner struct {
	mu      sync.Mutex
	targets map[string]*plan.Target
}

// targetName returns a check's library name, or the path of its model, which a
// suite gives relative to itself.
func targetName(c *suite.Check) (name string, isFile bool) {
	name = c.Protocol.Text
	if c.GoModel != nil || !strings.ContainsAny(name, `./\`) {
		return name, false
	}
	if !filepath.IsAbs(name) {
		name = path.Join(path.Dir(c.Protocol.At.File), name)
	}
	if !strings.ContainsAny(name, "./") { // Join dropped what tells ./ttl from ttl
		name = "./" + name
	}
	return name, true
}

// command returns the arguments of "lockcheck check" that repeat a check, or "" for a Go model.
func command(c *suite.Check) string {
	if c.GoModel != nil {
		return ""
	}
	name, isFile := targetName(c)
	req := c.Request
	req.Untimed = req.Untimed && isFile // only a user's model can be timed by default
	text := req.Command(name)
	if c.Request.Timeout > 0 { // a suite may expect the INCOMPLETE that it causes
		text += " --timeout " + c.Request.Timeout.String()
	}
	return text
}

// pinnedCommand returns a command that gives the values as flags, if the pins make the check read
// its files otherwise than "lockcheck check" would. If not, it returns "".
func pinnedCommand(c *suite.Check, t *plan.Target, resolved request.Request) string {
	if !slices.ContainsFunc(c.Request.ConfigFiles, func(f request.ConfigFile) bool { return len(f.Pins) > 0 }) {
		return ""
	}
	plain := *c
	plain.Request.ConfigFiles = slices.Clone(c.Request.ConfigFiles)
	for i := range plain.Request.ConfigFiles {
		plain.Request.ConfigFiles[i].Pins = map[string]bool{}
	}
	if guessed, err := verdict.Resolve(t, plain.Request); err == nil && maps.Equal(guessed.Params, resolved.Params) && maps.Equal(guessed.LoopOptions, resolved.LoopOptions) {
		return ""
	}
	plain.Request = resolved
	plain.Request.Params, plain.Request.LoopOptions = maps.Clone(resolved.Params), nil
	maps.Copy(plain.Request.Params, resolved.LoopOptions)
	return command(&plain)
}

// target opens the model of a check.
func (pl *planner) target(c *suite.Check) (*plan.Target, error) {
	name, isFile := targetName(c)
	pl.mu.Lock()
	defer pl.mu.Unlock()
	if t := pl.targets[name]; t != nil {
		return t, nil
	}
	open := plan.Library
	if isFile {
		open = plan.Open
	}
	t, err := open(name)
	if err != nil {
		return nil, err
	}
	t.AllowBrokenTokens()
	pl.targets[name] = t
	return t, nil
}

// Reuse lets the batch take over a target that is open already, before it runs.
func (b *Batch) Reuse(t *plan.Target) { b.planner.targets[t.Name] = t }

// plan returns a plan for a job.
func (b *Batch) plan(j *job) (*plan.Plan, error) {
	c := &b.checks[j.checks[0]]
	t, err := b.planner.target(c)
	if err != nil {
		return nil, err
	}
	req := c.Request
	if req.ConfigFiles != nil { // read them once: they may be large, and may change during the run
		if j.resolved == nil {
			req.Timeout = cmp.Or(b.opt.Timeout, req.Timeout)
			resolved, err := verdict.Resolve(t, req)
			if err != nil {
				return nil, err
			}
			resolved.Timeout = c.Request.Timeout
			j.resolved, j.command = &resolved, pinnedCommand(c, t, resolved)
		}
		req = *j.resolved
	}
	if isInSuite := c.At.Line > 0; isInSuite {
		req.SharedFlags = sharedFlags(c, t, req.Params)
	}
	if b.opt.Baseline && t.AsksForProof(&req) { // a baseline stores each property that holds
		req.GatesLiveness = true
	}
	return verdict.Plan(t, req)
}

// sharedFlags returns the flags that the check of a suite need not use: all but its own durations. It may
// also repeat a default, as the suites of "lockcheck init" do.
func sharedFlags(c *suite.Check, t *plan.Target, params map[string]string) []string {
	shared := maps.Clone(params)
	for _, d := range murphi.Durations(t.Peek()) {
		if !slices.Contains(c.OwnDurations, d.Flag) {
			continue
		}
		value, _ := d.Parse(params[d.Flag])
		standard, _ := d.Parse(t.Default(d))
		isDefault := params[d.Flag] == t.Default(d) || value != nil && standard != nil && value.Cmp(standard) == 0
		if !isDefault {
			delete(shared, d.Flag)
		}
	}
	return slices.Sorted(maps.Keys(shared))
}

// ModelFiles returns the paths of the user's models, their includes and config files.
func (b *Batch) ModelFiles() []string {
	files := map[string]bool{}
	for i := range b.checks {
		for _, config := range b.checks[i].Request.ConfigFiles {
			files[plan.SplitConfig(config).Name] = true
		}
		if t, err := b.planner.target(&b.checks[i]); err == nil {
			for _, path := range t.Paths() {
				files[path] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(files))
}

// Origins says, once each, how [Batch.Validate] read the checks' config files and product options.
func (b *Batch) Origins() (lines []string) {
	seen := map[string]bool{}
	for _, j := range b.jobs {
		for _, line := range j.origins {
			if !seen[line] {
				seen[line], lines = true, append(lines, line)
			}
		}
	}
	return lines
}
