package verify

import (
	"fmt"
	"iter"
	"maps"
	"slices"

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
		all = append(all, setting{d.Flag, p.Request.Params[d.Flag], true, anyLiveRule(func(r *murphi.Rule) bool {
			delay := r.Ann.Delay
			return delay != nil && (p.mentions(delay.Earliest, d.Ann.Name, map[string]bool{}) || p.mentions(delay.Latest, d.Ann.Name, map[string]bool{}))
		})})
	}
	return all
}

// faultSettings returns the faults that the request enables by name.
func (p *Plan) faultSettings() []setting {
	var all []setting
	set, _ := murphi.ParseFaultsFor(p.Model, p.Request.Faults) // fails only if empty
	for _, b := range set.List {
		if b.Max != 0 {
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

func (p *Plan) scenario(timed bool) relevance.Scenario {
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
	return s
}

// enablers returns changes to the request that would make a setting matter: one
// flag each or, failing that, a parameter together with a fault.
func (p *Plan) enablers(s setting) []string {
	var hints []string
	tries := 0
	works := func(scenario relevance.Scenario) bool {
		tries++
		return tries <= maxHintChanges && len(hints) < maxHints && s.matters(scenario)
	}
	_, disabled := p.faults()
	tryFaults := func(prefix string, scenario relevance.Scenario) {
		if !works(enabling(scenario, disabled...)) {
			return
		}
		for _, kind := range disabled {
			if works(enabling(scenario, kind)) {
				hints = append(hints, prefix+"--faults "+kind)
			}
		}
	}
	tryFaults("", p.scenario(s.timed))
	for flags, scenario := range p.paramChanges(s) {
		if works(scenario) {
			hints = append(hints, flags)
		}
	}
	if s.timed == p.Request.Timed && works(p.scenario(!s.timed)) {
		hints = append(hints, map[bool]string{false: "--timing bounded", true: "--timing any"}[s.timed])
	}
	for flags, scenario := range p.paramChanges(s) {
		if len(hints) == 0 {
			tryFaults(flags+" ", scenario)
		}
	}
	return hints
}

// paramChanges yields the scenarios in which one enum parameter other than s has
// another value, each with the flag that selects it.
func (p *Plan) paramChanges(s setting) iter.Seq2[string, relevance.Scenario] {
	return func(yield func(string, relevance.Scenario) bool) {
		for _, info := range murphi.Params(p.Model) {
			if _, fixed := p.Target.entry().Fixed(info.Flag); fixed || info.Flag == s.flag {
				continue
			}
			for i, value := range info.Values {
				scenario := p.scenario(s.timed)
				scenario.Constants[info.Const] = int64(i)
				if value != p.Settings.Params[info.Flag] && !yield("--"+info.Flag+" "+value, scenario) {
					return
				}
			}
		}
	}
}

// enabling returns s with more fault kinds enabled.
func enabling(s relevance.Scenario, kinds ...string) relevance.Scenario {
	s.Faults = maps.Clone(s.Faults)
	for _, kind := range kinds {
		s.Faults[kind] = true
	}
	return s
}
