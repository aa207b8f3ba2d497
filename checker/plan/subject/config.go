package subject

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// Config is what is known of a check before it runs. It must not be modified.
type Config struct {
	Name    string      // of the protocol or file, as the user wrote it
	Fsys    fs.FS       // holds the model
	File    string      // in Fsys
	Library bool        // the model is the library's
	Entry   specs.Entry // all that is known of the lock; see [Describe]
	PartsOf string      // the release that supplies the library's parts; empty for today's

	Model       *syntax.Model
	Diagnostics syntax.Diagnostics // warnings about the model
	Settings    murphi.Settings
	Defaults    map[string]string // parameter values in the source
	Properties  []string          // those that are checked, the most severe first
	Immune      []string          // requested fault kinds that cannot affect the lock and have no rule
	Deadlock    checker.Deadlock
	Ranks       bool // tokens are stored only by their order

	Request request.Request   // with the product's options translated into flags
	Variant map[string]string // the parameters that Request.Variant sets
	// Used lists the flags that something other than the search reads, such as a loop model.
	Used []string
	// Implied says that the user gave only requirements on availability. The model is then
	// timed and has no faults, and only a violation in it is reported.
	Implied bool
	// HarmlessJump says that the clock jump of a SAFE has no effect only because it is too small.
	HarmlessJump bool
	// ImpossibleJump says that it would not occur at any size.
	ImpossibleJump bool
	// Overrun is what work that outlasts the lease does to the properties that hold in the check's result.
	Overrun Overrun
	// ForAnyClients says that the check's caveats also stand for a proof for any number of clients.
	ForAnyClients bool

	Memo *sync.Map // keeps what one stage has found out about this check for the next; it may be nil
}

// An Overrun is the effect of work that outlasts the lease.
type Overrun int

// The effects.
const (
	OverrunUnknown Overrun = iota
	OverrunHarmless
	OverrunBreaks
)

// SingleFault is the fault of --pause, --delay or --clock-jump: one such fault of at most Length.
type SingleFault struct{ Kind, Length string }

// SingleFaults returns the faults that a request gives with those flags.
func SingleFaults(r *request.Request) (all []SingleFault) {
	for _, f := range request.SizedFaults(r) {
		if *f.Size != "" {
			all = append(all, SingleFault{f.Kind, *f.Size})
		}
	}
	return all
}

// SingleFaults returns the single faults of the request.
func (c *Config) SingleFaults() []SingleFault { return SingleFaults(&c.Request) }

// FlagOf is [roles.Flag] for the check's model.
func (c *Config) FlagOf(role string) string { return roles.Flag(c.Model, role) }

// BoundFlag is the function [BoundFlag] for the check's model.
func (c *Config) BoundFlag(kind string) string { return BoundFlag(c.Model, kind) }

// Sizes reports whether a flag is one of the [SizeFlags] of a kind of fault.
func (c *Config) Sizes(flag, kind string) bool {
	return slices.Contains(SizeFlags(c.Model, kind), flag)
}

// Duration returns the duration that has a role.
func (c *Config) Duration(role string) (murphi.DurationSetting, bool) {
	return c.DurationOf(c.FlagOf(role))
}

// DurationOf returns the duration that a flag sets.
func (c *Config) DurationOf(flag string) (murphi.DurationSetting, bool) {
	for _, d := range c.Settings.Durations {
		if d.Flag == flag {
			return d, true
		}
	}
	return murphi.DurationSetting{}, false
}

// Given reports whether the request sets a parameter or duration. A [SingleFault] counts as
// setting the durations that bound it.
func (c *Config) Given(flag string) bool {
	_, ok := c.Request.Params[flag]
	return ok || slices.ContainsFunc(c.SingleFaults(), func(f SingleFault) bool { return c.Sizes(flag, f.Kind) })
}

// AsGiven returns the formula that the request gives for a duration, such as "2*ttl", or else the
// duration's value.
func (c *Config) AsGiven(d murphi.DurationSetting) string {
	text, given := c.Request.Params[d.Flag]
	if given && IsFormula(d, text) {
		return text
	}
	return d.Text
}

// IsFormula reports whether a valid text for a duration is an expression, and no plain value.
func IsFormula(d murphi.DurationSetting, text string) bool {
	_, err := d.Parse(text)
	return err != nil
}

// DefaultOf returns the value that a parameter has unless the request sets it.
func (c *Config) DefaultOf(flag string) string { return cmp.Or(c.Entry.Params[flag], c.Defaults[flag]) }

// Values returns every parameter and duration in effect, by flag.
func (c *Config) Values() map[string]string {
	values := maps.Clone(c.Settings.Params)
	for _, d := range c.Settings.Durations {
		values[d.Flag] = d.Text
	}
	return values
}

// Faults splits the model's fault kinds into the enabled and the disabled.
func (c *Config) Faults() (on []report.Fault, off []string) {
	for _, kind := range c.Model.FaultKinds() {
		if budget, enabled := c.Budget(kind); enabled {
			on = append(on, c.describeFault(budget))
		} else {
			off = append(off, kind)
		}
	}
	return on, off
}

// Budget returns how often a kind of fault may occur, and whether the check enables it.
func (c *Config) Budget(kind string) (budget murphi.FaultBudget, enabled bool) {
	for _, budget := range c.Settings.Faults {
		if budget.Kind == kind {
			return budget, true
		}
	}
	return murphi.FaultBudget{}, false
}

// Enables reports whether the check has a kind of fault.
func (c *Config) Enables(kind string) bool {
	_, enabled := c.Budget(kind)
	return enabled
}

// describeFault returns an enabled fault as a report shows it: its number, length and rules.
func (c *Config) describeFault(budget murphi.FaultBudget) report.Fault {
	fault := report.Fault{Kind: budget.Kind}
	if budget.Max != murphi.Unbounded {
		fault.Budget = new(budget.Max)
	}
	length, bounded := c.DurationOf(c.BoundFlag(budget.Kind))
	if bounded && c.Request.Timed {
		fault.Length = length.Text
	}
	if !c.Request.Timed {
		fault.IgnoredBound = c.givenBound(budget.Kind)
	}

	for _, rule := range c.Model.Rules {
		if !IsFault(rule, budget.Kind) {
			continue
		}
		fault.Rules = append(fault.Rules, rule.Name)
		if rule.Ann.Fault.Per != "" {
			fault.Per = "client"
		}
	}
	return fault
}

// givenBound returns the request's bound on a kind of fault, such as "--max-jump 1s", or "".
func (c *Config) givenBound(kind string) string {
	if len(c.Request.Params) == 0 {
		return ""
	}
	for _, flag := range SizeFlags(c.Model, kind) {
		if d, ok := c.DurationOf(flag); ok && c.Given(flag) {
			return "--" + flag + " " + d.Text
		}
	}
	return ""
}

// BoundedFault returns the enabled fault whose length the duration of flag bounds, such as the pause
// for --max-pause.
func (c *Config) BoundedFault(flag string) (report.Fault, bool) {
	enabled, _ := c.Faults()
	for _, bound := range Bounds {
		for _, fault := range enabled {
			if fault.Kind == bound.Fault && c.FlagOf(bound.Role) == flag {
				return fault, true
			}
		}
	}
	return report.Fault{}, false
}

// Repairs returns the repairs, declared by the model or the catalogue, that advice may offer. If the
// check uses a token that the real lock lacks, as with Redlock's, it offers only to replace that
// guard and not to tune it.
func (c *Config) Repairs() []specs.Repair {
	if c.Entry.NoToken && c.Fenced(c.Settings.Params) {
		keepsGuard := func(r specs.Repair) bool { return r.Params[c.FlagOf("guard")] == "" }
		return slices.DeleteFunc(slices.Clone(c.Entry.Repairs), keepsGuard)
	}
	return c.Entry.Repairs
}

// VersionGuard is the value of a guard that accepts a write only if the record is unchanged since its read.
const VersionGuard = "compare-version"

// InStoreGuard is the value of a guard that checks the lock in each write's transaction.
const InStoreGuard = "in-store"

// IsRepair reports whether a declared repair, or the version check, sets flag to value. Such a
// value may override the catalogue, so that a suggested repair works as typed.
func (c *Config) IsRepair(flag, value string) bool {
	if value == VersionGuard {
		return true
	}
	setsValue := func(r specs.Repair) bool { return r.Params[flag] == value }
	return value != "" && slices.ContainsFunc(c.Repairs(), setsValue)
}

// fencingGuards are the values of a guard that compare tokens, the usual one first.
var fencingGuards = []string{"reject-lower", "fencing", "token-sequence", "token-owner", "reject-lower-or-equal", "seal"}

// Fenced reports whether some parameters make storage compare fencing tokens.
func (c *Config) Fenced(params map[string]string) bool {
	return slices.Contains(fencingGuards, params[c.FlagOf("guard")])
}

// ChecksVersion reports whether some parameters make storage compare the version that the job has read.
func (c *Config) ChecksVersion(params map[string]string) bool {
	return params[c.FlagOf("guard")] == VersionGuard
}

// DataInLockStore reports whether the check's guard keeps the data in the store of the lock. Storage
// can then check the lock as part of a write, but a failure of that store hits the data too.
func (c *Config) DataInLockStore() bool { return c.KeepsDataInLockStore(c.Settings.Params) }

// KeepsDataInLockStore is [Config.DataInLockStore] for other parameters.
func (c *Config) KeepsDataInLockStore(params map[string]string) bool {
	guard := params[c.FlagOf("guard")]
	return strings.HasPrefix(guard, InStoreGuard) || guard == "same-session" || guard == "plain-check"
}

// Offers reports whether the model has a parameter that can take a value.
func (c *Config) Offers(flag, value string) bool {
	return slices.ContainsFunc(murphi.Params(c.Model), func(p murphi.ParamInfo) bool { return p.Flag == flag && slices.Contains(p.Values, value) })
}

// Reads reports whether the check's job reads before it writes.
func (c *Config) Reads() bool { return c.Settings.Params[c.FlagOf("workload")] == "rmw" }

// FencedReads returns the parameter that makes storage check the token on reads too, or nil
// if the model lacks it or has it on.
func (c *Config) FencedReads() map[string]string {
	flag := c.FlagOf("reads")
	if !c.Offers(flag, "fenced") || c.Settings.Params[flag] == "fenced" {
		return nil
	}
	return map[string]string{flag: "fenced"}
}

// FencingGuard returns the value of the model's guard that advice may recommend as fencing, or "".
func (c *Config) FencingGuard() string {
	if c.Entry.NoToken {
		return ""
	}
	return c.TokenGuard()
}

// TokenGuard returns the value of the model's guard that --fencing selects, or "".
func (c *Config) TokenGuard() string {
	flag := c.FlagOf("guard")
	for _, guard := range fencingGuards {
		if c.Offers(flag, guard) {
			return guard
		}
	}
	return ""
}

// TraceOptions returns the options for replaying and judging a single trace, without a search.
func (c *Config) TraceOptions() engine.Options {
	return engine.Options{Tree: c.Model, Ranks: c.Ranks, Deadlock: c.Deadlock}
}

// Interruption returns the limit to report for a context that has ended: a timeout or an interrupt.
func (c *Config) Interruption(ctx context.Context) *checker.Limit {
	if !errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return &checker.Limit{Kind: checker.LimitInterrupt, Depth: -1}
	}
	l := &checker.Limit{Kind: checker.LimitTime, Depth: -1}
	if c.Request.Timeout > 0 {
		l.Value = c.Request.Timeout.String()
	}
	return l
}

// Merged returns a new map with the entries of both; those of over win.
func Merged(under, over map[string]string) map[string]string {
	all := map[string]string{}
	maps.Copy(all, under)
	maps.Copy(all, over)
	return all
}

// Includes reports whether params gives every flag of wanted the same value.
func Includes(params, wanted map[string]string) bool {
	for flag, value := range wanted {
		if params[flag] != value {
			return false
		}
	}
	return true
}
