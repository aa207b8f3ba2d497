package resolve

import (
	"slices"
	"strings"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Built is the model of a recipe.
type Built struct {
	Model    *syntax.Model // configured and type-checked
	Settings murphi.Settings
	Warnings *request.ModelError // nil if there are none
}

// A builder holds the state of one call of [Build].
type builder struct {
	lock   *source.Lock
	req    *request.Request
	recipe Recipe
	before subject.Config // of the check, before its model was built
	Built
}

// Build configures the model of a check by its recipe, applies edit unless it is nil, and checks the types.
// It modifies that model, unless it is the lock's own.
func Build(lock *source.Lock, c *subject.Config, recipe Recipe, edit func(*syntax.Model, *murphi.Settings) error) (Built, error) {
	b := builder{lock: lock, req: &c.Request, recipe: recipe, before: *c, Built: Built{Model: c.Model}}
	err := b.build(edit)
	return b.Built, err
}

func (b *builder) config() *subject.Config {
	config := b.before
	config.Model, config.Settings = b.Model, b.Settings
	return &config
}

func (b *builder) build(edit func(*syntax.Model, *murphi.Settings) error) error {
	lock, r := b.lock, b.recipe
	if b.Model == lock.Model { // configuring modifies a model
		b.Model = b.Model.Clone()
	}
	m := b.Model
	for _, plain := range lock.PlainDecls(m) {
		plain.Ordinal = false
	}
	if r.Exclusion != "" {
		addExclusion(m, r.Exclusion)
	}
	diags := slices.Concat(lock.Warnings, murphi.AddInvariants(m, r.Invariants)).Truncate()
	if diags.HasErrors() {
		return lock.ModelError(m, diags)
	}
	untrack(m, r.Untracked)
	job := b.declareJobTime()
	if refused := options.ApplyLimits(m, r.Limits, r.Params); refused != nil {
		return request.Invalid(refused.Name, r.Params[refused.Name], refused)
	}
	var invalid syntax.Diagnostics
	if b.Settings, invalid = murphi.Configure(m, r.Config); invalid.HasErrors() {
		return b.settingsError(invalid)
	}
	if edit != nil {
		if err := edit(m, &b.Settings); err != nil {
			return err
		}
	}
	diags = append(diags, murphi.Check(m, murphi.CheckOptions{Symmetry: r.Symmetry})...)
	if diags.HasErrors() {
		return lock.ModelError(m, diags)
	}
	if job != nil {
		if err := b.divideJobTime(job); err != nil {
			return err
		}
	}
	if len(diags) > 0 {
		b.Warnings = lock.ModelError(m, diags)
	}
	return nil
}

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
func (b *builder) settingsError(invalid syntax.Diagnostics) error {
	defaults := b.conflictingDefaults()
	var lines []string
	for i, diagnostic := range invalid {
		if i == 0 && defaults != nil {
			diagnostic.Message += "; not given, so the default: " + strings.Join(defaults, ", ")
		}
		lines = append(lines, strings.TrimSpace(diagnostic.Message+"\n"+diagnostic.Hint))
	}
	return &settingsError{b.lock.Name + ": " + strings.Join(lines, "\n"), b.Settings.Invalid}
}

// conflictingDefaults returns the flags of the durations that nobody gave, among those that
// contradict each other. A user who gave a config file or a product's options would look for
// those values there in vain. For any other request it returns nil.
func (b *builder) conflictingDefaults() (flags []string) {
	conflict := b.Settings.Invalid
	if conflict == nil || len(b.req.Origins) == 0 {
		return nil
	}
	for _, flag := range options.Of(b.Model, b.lock.Facts()).Durations {
		if b.req.Params[flag] == "" && slices.Contains(conflict.Flags, flag) {
			flags = append(flags, "--"+flag)
		}
	}
	return flags
}
