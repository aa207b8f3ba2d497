package verify

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/internal/relevance"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// Limits of the search for changes that would make a flag matter.
const (
	maxHints       = 3
	maxHintChanges = 200
)

// UnusedFlags returns the parameters and durations that provably cannot affect
// the check, whether or not the request sets them. A duration counts as used if
// a timed check would use it.
func (p *Plan) UnusedFlags() []string {
	var unused []string
	for _, s := range p.flagSettings() {
		if !s.matters(p.scenario(s.timed)) {
			unused = append(unused, s.flag)
		}
	}
	return unused
}

// uses reports whether one flag may affect the check.
func (p *Plan) uses(flag string) bool {
	return slices.ContainsFunc(p.flagSettings(), func(s setting) bool { return s.flag == flag && s.matters(p.scenario(s.timed)) })
}

// usedDurations returns the durations that a timed check depends on.
func (p *Plan) usedDurations() []murphi.DurationSetting {
	live := p.scenario(true).LiveRules()
	return slices.DeleteFunc(slices.Clone(p.Settings.Durations), func(d murphi.DurationSetting) bool { return !slices.ContainsFunc(live, p.delayUses(d)) })
}

// delayUses returns a test of whether a rule's delay depends on d.
func (p *Plan) delayUses(d murphi.DurationSetting) func(*murphi.Rule) bool {
	return func(r *murphi.Rule) bool {
		delay := r.Ann.Delay
		return delay != nil && (p.mentions(delay.Earliest, d.Ann.Name, map[string]bool{}) || p.mentions(delay.Latest, d.Ann.Name, map[string]bool{}))
	}
}

// FlagWarnings returns a message for each requested parameter, duration and
// fault that has no effect, with the flags that would give it one. A parameter
// that is set to its default gets no warning.
func (p *Plan) FlagWarnings() []string {
	var warnings []string
	for _, s := range slices.Concat(p.flagSettings(), p.faultSettings()) {
		if s.value == "" || s.matters(p.scenario(s.timed)) {
			continue
		}
		text := fmt.Sprintf("--%s %s has no effect", s.flag, phrase.Quote(s.value))
		if hints := p.enablers(s); len(hints) > 0 {
			text += " without " + phrase.Or(hints)
		} else {
			text += ": nothing uses it with these parameters and faults"
		}
		warnings = append(warnings, text)
	}
	return warnings
}

// setting is a flag whose effect can be tested.
type setting struct {
	flag    string
	value   string // as requested; empty if the request leaves it alone
	timed   bool   // test it on the timed model
	matters func(relevance.Scenario) bool
}

func (p *Plan) flagSettings() []setting {
	var all []setting
	for _, info := range murphi.Params(p.Model) {
		value := p.Request.Params[info.Flag]
		if value == p.defaultOf(info.Flag) {
			value = ""
		}
		all = append(all, setting{info.Flag, value, p.Request.Timed, func(s relevance.Scenario) bool { return s.Depends(info.Const) }})
	}
	for _, d := range p.Settings.Durations {
		all = append(all, setting{d.Flag, p.Request.Params[d.Flag], true, anyLiveRule(p.delayUses(d))})
	}
	return all
}

// faultSettings returns the faults that the request enables by name.
func (p *Plan) faultSettings() []setting {
	var all []setting
	set, _ := murphi.ParseFaultsFor(p.Model, p.Request.Faults) // fails only if empty
	for _, b := range set.List {
		if b.Max != 0 && !slices.Contains(p.inapplicable, b.Kind) {
			all = append(all, setting{"faults", b.Kind, p.Request.Timed, anyLiveRule(func(r *murphi.Rule) bool {
				return r.Ann.Fault != nil && r.Ann.Fault.Kind == b.Kind
			})})
		}
	}
	return all
}

func anyLiveRule(match func(*murphi.Rule) bool) func(relevance.Scenario) bool {
	return func(s relevance.Scenario) bool { return slices.ContainsFunc(s.LiveRules(), match) }
}

// mentions reports whether b uses a duration, directly or through the default of
// another that is not in seen.
func (p *Plan) mentions(b *murphi.Bound, name string, seen map[string]bool) bool {
	switch {
	case b == nil:
		return false
	case b.X != nil:
		return p.mentions(b.X, name, seen) || p.mentions(b.Y, name, seen)
	case b.Name() == name || seen[b.Name()]:
		return b.Name() == name
	}
	seen[b.Name()] = true
	return slices.ContainsFunc(p.Settings.Durations, func(d murphi.DurationSetting) bool {
		return d.Ann.Name == b.Name() && !d.Given && p.mentions(d.Ann.Default, name, seen)
	})
}

// scenario returns the plan's configuration with some changes applied. A
// parameter that several of them set may have any value.
func (p *Plan) scenario(timed bool, changes ...change) relevance.Scenario {
	s := relevance.Scenario{Model: p.Model, Timed: timed, Constants: map[*murphi.ConstDecl]int64{}, Faults: map[string]bool{}}
	for _, c := range p.Model.Consts {
		if c.Timing {
			s.Constants[c] = 0
			if timed {
				s.Constants[c] = 1
			}
		}
	}
	for _, f := range p.Settings.Faults {
		s.Faults[f.Kind] = true
	}
	for _, c := range changes {
		if c.param == nil {
			s.Faults[c.value] = true
		} else if _, set := s.Constants[c.param]; set {
			s.Constants[c.param] = relevance.Any
		} else {
			s.Constants[c.param] = c.index
		}
	}
	return s
}

// change enables a fault or sets an enum parameter.
type change struct {
	flag, value string
	param       *murphi.ConstDecl // nil for a fault
	index       int64             // of value in the parameter's type
}

// changes lists what a user could change, other than the parameter except.
func (p *Plan) changes(except string) []change {
	var all []change
	for _, info := range murphi.Params(p.Model) {
		_, fixed := p.Target.entry().Fixed(info.Flag)
		for i, value := range info.Values {
			if !fixed && info.Flag != except {
				all = append(all, change{info.Flag, value, info.Const, int64(i)})
			}
		}
	}
	_, disabled := p.faults()
	for _, kind := range disabled {
		all = append(all, change{flag: "faults", value: kind})
	}
	return all[:min(len(all), maxHintChanges)]
}

// enablers returns flags that would make a setting matter: a few that do so
// alone or, failing that, one minimal combination.
func (p *Plan) enablers(s setting) []string {
	works := func(changes ...change) bool { return s.matters(p.scenario(s.timed, changes...)) }
	changes := p.changes(s.flag)
	var hints []string
	for _, c := range changes {
		if len(hints) < maxHints && works(c) {
			hints = append(hints, "--"+c.flag+" "+c.value)
		}
	}
	if s.timed == p.Request.Timed && s.matters(p.scenario(!s.timed)) {
		hints = append(hints, map[bool]string{false: "--timing bounded", true: "--timing any"}[s.timed])
	}
	if len(hints) > 0 || !works(changes...) {
		return hints
	}
	// Start from all changes at once. Drop each fault that is not needed, and
	// narrow each parameter to its current value or else to the first that works.
	flags := map[string]string{}
	var kept []change
	for len(changes) > 0 {
		n := 1
		for n < len(changes) && changes[n].param != nil && changes[n].param == changes[0].param {
			n++
		}
		options := changes[:n]
		changes = changes[n:]
		others := slices.Concat(kept, changes)
		if works(others...) {
			continue
		}
		i := slices.IndexFunc(options, func(c change) bool { return works(append(others, c)...) })
		if i < 0 {
			return nil
		}
		c := options[i]
		kept = append(kept, c)
		flags[c.flag] = strings.TrimPrefix(flags[c.flag]+","+c.value, ",")
	}
	return []string{phrase.Flags(flags)}
}
