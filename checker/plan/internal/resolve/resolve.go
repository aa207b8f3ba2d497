// Package resolve turns a request into a check, for the stage Plan. It never searches. Each of its
// three steps returns a value:
//
//   - [Request] applies the defaults and shorthands, and returns a [Meaning];
//   - [Build] configures and type-checks the model, and returns a [Built];
//   - [Select] chooses the properties, and returns a [Selection].
//
// [Validate] precedes them, and needs no model.
package resolve

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// A Meaning is what a request asks of one lock, once its defaults and shorthands are applied.
type Meaning struct {
	Typed    request.Request // the request that a printed command repeats
	Recipe   Recipe
	Defaults map[string]string // parameter values in the source
	Immune   []string          // requested fault kinds that cannot affect the lock
	Used     []string          // see [subject.Config.Used]
	Implied  bool              // the request has only requirements, which imply this check
}

// A Recipe is all that a plan's model is made from, other than its lock. [Request] derives it, and
// checks share a model only if their recipes fit.
type Recipe struct {
	murphi.Config
	Invariants []string
	Symmetry   bool
	Exclusion  string        // the type of clients, if mutual-exclusion must be added
	Limits     []specs.Limit // of the product, with these settings
	Untracked  []string      // properties that the model cannot decide; see unrequestedExtras
}

// Describe adds this meaning and its lock to a config that has its model and request.
func (m *Meaning) Describe(c *subject.Config, lock *source.Lock) {
	c.Name, c.Fsys, c.File = lock.Name, lock.Fsys, lock.File
	c.Library = lock.Entry != nil
	c.Entry = lock.Facts()
	c.PartsOf = lock.PartsOf

	c.Defaults, c.Immune = m.Defaults, m.Immune
	c.Variant = subject.VariantParams(c.Model, c.Request.Variant)
	c.Used, c.Implied = m.Used, m.Implied
}

// A resolver holds the state of one call of [Request].
type resolver struct {
	lock  *source.Lock
	model *syntax.Model
	req   *request.Request
	Meaning
}

// Request rewrites req in the terms of m, which is the lock's model or an extension of it. It only reads m.
func Request(lock *source.Lock, m *syntax.Model, req *request.Request) (Meaning, error) {
	rs := resolver{lock: lock, model: m, req: req}
	err := rs.resolve()
	return rs.Meaning, err
}

func (rs *resolver) config() *subject.Config {
	config := &subject.Config{Model: rs.model, Request: *rs.req}
	rs.Describe(config, rs.lock)
	return config
}

// resolve applies every rule that turns a request into a recipe: the catalogue's defaults,
// the shorthands and the implied settings. It only reads rs.model.
func (rs *resolver) resolve() error {
	req := rs.req
	normalize(req, rs.model)
	rs.Defaults = map[string]string{}
	for _, info := range murphi.Params(rs.model) {
		rs.Defaults[info.Flag] = info.Default
	}
	if err := rs.refuseAbsentSettings(); err != nil {
		return err
	}
	if req.Fencing {
		if err := rs.applyFencing(); err != nil {
			return err
		}
	}
	if req.NoFencing && (rs.config().Given(roles.Flag(rs.lock.Model, "guard")) || !rs.fenced()) { // it changes only a default
		req.NoFencing = false
	}
	rs.Typed = *req
	if err := rs.applyRequirements(); err != nil {
		return err
	}
	params, err := rs.params()
	if err != nil {
		return err
	}
	rs.keepFixedIntervals(params)
	rs.applyOverrun(params)
	if !req.Timed && params[subject.WriteTimeoutFlag] != "" { // without timing, any delay can outlast it
		rs.Used = append(rs.Used, subject.WriteTimeoutFlag)
	}
	faults, err := rs.faults()
	if err != nil {
		return request.Invalid("faults", req.Faults, fmt.Errorf("--faults: %w", phrase.UnknownFault(req.Faults, err)))
	}
	if err := rs.applySingleFaults(&faults, params); err != nil {
		return err
	}
	rs.dropInapplicable(&faults)
	rs.Recipe = Recipe{
		Config:     murphi.Config{Variant: req.Variant, Params: params, Faults: faults, Bounded: req.Timed},
		Invariants: req.Invariants,
		Symmetry:   !req.NoSymmetry,
		Exclusion:  rs.missingExclusion(),
		Limits:     rs.lock.Facts().LimitsFor(params, req.LoopOptions),
		Untracked:  rs.unrequestedExtras(),
	}
	return nil
}

// normalize respells the variant and parameter values as the model does.
func normalize(r *request.Request, m *syntax.Model) {
	var variants []string
	for _, v := range m.Head.Variants {
		variants = append(variants, v.Name)
	}
	r.Variant, r.Params = subject.Respell(r.Variant, variants), maps.Clone(r.Params)
	for _, info := range murphi.Params(m) {
		if value, ok := r.Params[info.Flag]; ok {
			r.Params[info.Flag] = subject.Respell(strings.TrimSpace(value), info.Values)
		}
	}
}

// faults parses the requested faults, with the catalogue's as the default.
func (rs *resolver) faults() (murphi.FaultSet, error) {
	faults, err := murphi.ParseFaultsFor(rs.model, cmp.Or(rs.req.Faults, "default"))
	if list := rs.lock.Facts().Faults; err == nil && faults.Mode == murphi.FaultsDefault && list != "" {
		return murphi.ParseFaultsFor(rs.model, list)
	}
	return faults, err
}

// dropInapplicable moves to rs.Immune the requested faults that the model
// has no rule for because they cannot affect the lock.
func (rs *resolver) dropInapplicable(set *murphi.FaultSet) {
	set.List = slices.DeleteFunc(set.List, func(b murphi.FaultBudget) bool {
		drop := rs.lock.Facts().Exempt(b.Kind, subject.Merged(subject.VariantParams(rs.model, rs.req.Variant), rs.req.Params))
		drop = drop && !slices.Contains(rs.model.FaultKinds(), b.Kind)
		if drop && b.Max != 0 {
			rs.Immune = append(rs.Immune, b.Kind)
		}
		return drop
	})
}

// productHint names the product that is a protocol's own client, as consul-go is, or returns "".
// A product's parameters are only defaults.
func productHint(protocol specs.Entry) string {
	entries, _ := specs.Entries() // the protocol is one of them
	i := slices.IndexFunc(entries, func(e specs.Entry) bool { return e.Base == protocol.Name && strings.HasPrefix(e.Name, protocol.Name) })
	if i < 0 {
		return ""
	}
	return "; to change that, check the product " + entries[i].Name
}

// params merges the requested parameters and durations with the catalogue's.
func (rs *resolver) params() (map[string]string, error) {
	entry, given := rs.lock.Facts(), rs.req.Params
	for _, flag := range slices.Sorted(maps.Keys(given)) {
		if err := MisplacedDuration(rs.model, flag, given[flag]); err != nil {
			return nil, request.Invalid(flag, given[flag], err)
		}
		if fixed, ok := entry.Fixed(flag); ok && fixed != given[flag] && !rs.config().IsRepair(flag, given[flag]) {
			err := fmt.Errorf("--%s %s contradicts %s, which means --%s %s%s", flag, phrase.Quote(given[flag]), rs.lock.Name, flag, fixed, productHint(entry))
			return nil, request.Invalid(flag, given[flag], err)
		}
	}
	defaults := subject.Merged(entry.ParamsWith(given), entry.Durations)
	for flag := range subject.VariantParams(rs.model, rs.req.Variant) {
		if _, fixed := entry.Fixed(flag); !fixed {
			delete(defaults, flag)
		}
	}
	if given[request.JobTimeFlag] != "" { // it replaces a product's work time
		delete(defaults, roles.Flag(rs.lock.Model, "work"))
	}
	if rs.req.NoFencing {
		if err := rs.removeFencing(defaults); err != nil {
			return nil, err
		}
	}
	return subject.Merged(defaults, given), nil
}

// applyOverrun selects --hold overruns for an untimed check of a library entry whose work outlasts
// its lease, as with --ttl 10s --work 15s. Package verdict finds the overruns that this simple
// comparison misses.
func (rs *resolver) applyOverrun(params map[string]string) {
	if rs.lock.Entry == nil || rs.req.Timed {
		return
	}
	assumesWorkFits := rs.Defaults["hold"] == "fits" && roles.Flag(rs.lock.Model, "work") == "work"
	if !assumesWorkFits {
		return
	}
	lease := roles.Flag(rs.lock.Model, "lease")
	userChose := params["hold"] != ""
	if userChose || !workOutlastsLease(params, lease) {
		return
	}

	params["hold"] = "overruns"
	rs.Used = append(rs.Used, "work", request.JobTimeFlag, "buffer", lease)
	origin := report.OverrunOrigin + fmt.Sprintf("--%s %s, so this check adds --hold overruns", lease, params[lease])
	if !slices.Contains(rs.req.Origins, origin) { // a derived plan inherits it
		rs.req.Origins = append(slices.Clone(rs.req.Origins), origin)
	}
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
	work, _ := time.ParseDuration(cmp.Or(params[request.JobTimeFlag], params["work"]))
	buffer, _ := time.ParseDuration(params["buffer"])
	return work >= lease-buffer
}
