package relevance

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Limits of the search for changes that would make a flag matter.
const (
	maxHints       = 3
	maxHintChanges = 200
)

// UnusedFlags returns the parameters and durations that provably cannot affect a check.
func UnusedFlags(p *subject.Config) []string {
	var unused []string
	for _, s := range Settings(p) {
		if !s.Matters(p) {
			unused = append(unused, s.Flag)
		}
	}
	return unused
}

// Uses reports whether one flag may affect the check.
func Uses(p *subject.Config, flag string) bool {
	return slices.ContainsFunc(Settings(p), func(s Setting) bool { return s.Flag == flag && s.Matters(p) })
}

// UsedDurations returns the durations that a timed check depends on.
func UsedDurations(p *subject.Config) []murphi.DurationSetting {
	live := scenario(p, true).LiveRules()
	return slices.DeleteFunc(slices.Clone(p.Settings.Durations), func(d murphi.DurationSetting) bool { return !slices.ContainsFunc(live, delayUses(p, d)) })
}

// delayUses returns a test of whether a rule's delay depends on d.
func delayUses(p *subject.Config, d murphi.DurationSetting) func(*murphi.Rule) bool {
	return func(r *murphi.Rule) bool {
		delay := r.Ann.Delay
		return delay != nil && (mentions(p, delay.Earliest, d.Ann.Name, map[string]bool{}) || mentions(p, delay.Latest, d.Ann.Name, map[string]bool{}))
	}
}

// FlagWarnings returns a message for each requested setting that has no effect.
func FlagWarnings(p *subject.Config) []string {
	var warnings []string
	for _, s := range slices.Concat(Settings(p), faultSettings(p)) {
		if s.Value == "" || s.Matters(p) {
			continue
		}
		text := fmt.Sprintf("--%s %s makes no difference", s.Flag, phrase.Quote(s.Value))
		if hints := enablers(p, s); len(hints) > 0 {
			text += " here, but may with " + phrase.Or(hints)
		} else {
			text += ": nothing uses it with these parameters and faults"
		}
		warnings = append(warnings, text)
	}
	return warnings
}

// Setting is a flag whose effect can be tested.
type Setting struct {
	Flag    string
	Value   string // as requested; empty if the request leaves it alone, or it is known to be used
	Timed   bool   // test it on the timed model
	matters func(Scenario) bool
}

// Matters reports whether the flag may affect a check.
func (s Setting) Matters(p *subject.Config) bool { return s.matters(scenario(p, s.Timed)) }

// Settings returns the parameters and durations of a check.
func Settings(p *subject.Config) []Setting {
	var all []Setting
	for _, info := range murphi.Params(p.Model) {
		value := p.Asked.Params[info.Flag]
		if value == p.DefaultOf(info.Flag) {
			value = ""
		}
		all = append(all, Setting{info.Flag, value, p.Asked.Timed, func(s Scenario) bool { return s.Depends(info.Const) }})
	}
	for _, d := range p.Settings.Durations {
		all = append(all, Setting{d.Flag, p.Asked.Params[d.Flag], true, anyLiveRule(delayUses(p, d))})
	}
	for i, s := range all {
		if slices.Contains(p.Used, s.Flag) {
			all[i].Value = ""
		}
	}
	return all
}

// faultSettings returns the faults that the request enables by name.
func faultSettings(p *subject.Config) []Setting {
	var all []Setting
	set, _ := murphi.ParseFaultsFor(p.Model, p.Asked.Faults) // fails only if empty
	for _, b := range set.List {
		if b.Max != 0 && !slices.Contains(p.Immune, b.Kind) {
			all = append(all, Setting{"faults", b.Kind, p.Asked.Timed, anyLiveRule(func(r *murphi.Rule) bool {
				return r.Ann.Fault != nil && r.Ann.Fault.Kind == b.Kind
			})})
		}
	}
	return all
}

func anyLiveRule(match func(*murphi.Rule) bool) func(Scenario) bool {
	return func(s Scenario) bool { return slices.ContainsFunc(s.LiveRules(), match) }
}

// DurationsIn returns the flags of the durations that an expression depends on.
func DurationsIn(p *subject.Config, expression string) (flags []string) {
	b := syntax.ParseBound(expression)
	for _, d := range p.Settings.Durations {
		if mentions(p, b, d.Ann.Name, map[string]bool{}) {
			flags = append(flags, d.Flag)
		}
	}
	return flags
}

// mentions reports whether b uses a duration, directly or through the default of
// another that is not in seen.
func mentions(p *subject.Config, b *murphi.Bound, name string, seen map[string]bool) bool {
	switch {
	case b == nil:
		return false
	case b.X != nil:
		return mentions(p, b.X, name, seen) || mentions(p, b.Y, name, seen)
	case b.Name() == name || seen[b.Name()]:
		return b.Name() == name
	}
	seen[b.Name()] = true
	return slices.ContainsFunc(p.Settings.Durations, func(d murphi.DurationSetting) bool {
		return d.Ann.Name == b.Name() && !d.Given && mentions(p, d.Ann.Default, name, seen)
	})
}

// scenario returns the plan's configuration with some changes applied. A
// parameter that several of them set may have any value.
func scenario(p *subject.Config, timed bool, changes ...change) Scenario {
	s := Scenario{Model: p.Model, Timed: timed, Constants: map[*murphi.ConstDecl]int64{}, Faults: map[string]bool{}}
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
			s.Constants[c.param] = Any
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
func changes(p *subject.Config, except string) []change {
	var all []change
	for _, info := range murphi.Params(p.Model) {
		_, fixed := p.Entry.Fixed(info.Flag)
		for i, value := range info.Values {
			if !fixed && info.Flag != except {
				all = append(all, change{info.Flag, value, info.Const, int64(i)})
			}
		}
	}
	_, disabled := p.Faults()
	for _, kind := range disabled {
		all = append(all, change{flag: "faults", value: kind})
	}
	return all[:min(len(all), maxHintChanges)]
}

// enablers returns flags that would make a setting matter: a few that do so
// alone or, failing that, one minimal combination.
func enablers(p *subject.Config, s Setting) []string {
	works := func(changes ...change) bool { return s.matters(scenario(p, s.Timed, changes...)) }
	changes := changes(p, s.Flag)
	var hints []string
	for _, c := range changes {
		if len(hints) < maxHints && works(c) {
			hints = append(hints, "--"+c.flag+" "+c.value)
		}
	}
	if s.Timed == p.Asked.Timed && s.matters(scenario(p, !s.Timed)) {
		hints = append(hints, map[bool]string{false: "--timing bounded", true: "--timing any"}[s.Timed])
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
