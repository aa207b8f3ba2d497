package relevance

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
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

// TimedRules returns the rules that may fire in a timed check.
func TimedRules(p *subject.Config) []*syntax.Rule { return scenario(p, true).LiveRules() }

// UsedDurations returns the durations that a timed check depends on.
func UsedDurations(p *subject.Config) []murphi.DurationSetting {
	live := TimedRules(p)
	unused := func(d murphi.DurationSetting) bool { return !slices.ContainsFunc(live, delayUses(p, d)) }
	return slices.DeleteFunc(slices.Clone(p.Settings.Durations), unused)
}

// RulesUsing returns the rules that may fire in a timed check, and whose delay depends on a flag.
func RulesUsing(p *subject.Config, flag string) []*syntax.Rule {
	d, exists := p.DurationOf(flag)
	if !exists {
		return nil
	}
	uses := delayUses(p, d)
	return slices.DeleteFunc(TimedRules(p), func(r *syntax.Rule) bool { return !uses(r) })
}

// DurationsAddedBy returns the durations that a timed check depends on only once some parameters
// are set.
func DurationsAddedBy(p *subject.Config, params map[string]string) (added []murphi.DurationSetting) {
	var set []change
	for _, info := range murphi.Params(p.Model) {
		if i := slices.Index(info.Values, params[info.Flag]); i >= 0 {
			set = append(set, change{info.Flag, params[info.Flag], info.Const, int64(i)})
		}
	}
	if set == nil {
		return nil
	}

	before, after := TimedRules(p), scenario(p, true, set...).LiveRules()
	for _, d := range p.Settings.Durations {
		uses := delayUses(p, d)
		if slices.ContainsFunc(after, uses) && !slices.ContainsFunc(before, uses) {
			added = append(added, d)
		}
	}
	return added
}

// delayUses returns a test of whether a rule's delay depends on d.
func delayUses(p *subject.Config, d murphi.DurationSetting) func(*syntax.Rule) bool {
	uses := func(b *syntax.Bound) bool { return mentions(p, b, d.Ann.Name, map[string]bool{}) }
	return func(r *syntax.Rule) bool {
		delay := r.Ann.Delay
		return delay != nil && (uses(delay.Earliest) || uses(delay.Latest))
	}
}

// FlagWarnings returns a message for each requested setting that has no effect, neither on p nor
// on any of the other checks that got the same flags.
func FlagWarnings(p *subject.Config, others ...*subject.Config) []string {
	return warningsAbout(slices.Concat(Settings(p), faultSettings(p)), p, others)
}

// FlagWarningsBesideResult returns the [FlagWarnings] that a result does not state as caveats. That calls
// every parameter and duration unused, but blames only the timing for one that [Setting.NeedsTiming].
func FlagWarningsBesideResult(p *subject.Config) []string {
	isStated := func(s Setting) bool { return s.Value == "" || !s.NeedsTiming(p) }
	return warningsAbout(slices.Concat(slices.DeleteFunc(Settings(p), isStated), faultSettings(p)), p, nil)
}

func warningsAbout(settings []Setting, p *subject.Config, others []*subject.Config) []string {
	var warnings []string
	for _, s := range settings {
		if s.Value == "" || s.Matters(p) || slices.ContainsFunc(others, s.mattersInOther) {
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

// MattersUnderSomeFault is [Setting.Matters] with all faults of the model enabled.
func (s Setting) MattersUnderSomeFault(p *subject.Config) bool {
	everyFault := scenario(p, s.Timed)
	_, disabled := p.Faults()
	for _, kind := range disabled {
		everyFault.Faults[kind] = true
	}
	return s.matters(everyFault)
}

// NeedsTiming reports whether the check is untimed, and a timed one could use the flag under some fault.
func (s Setting) NeedsTiming(p *subject.Config) bool {
	return s.Timed && !p.Request.Timed && s.MattersUnderSomeFault(p)
}

// mattersInOther reports whether the same flag may affect a check of another model.
func (s Setting) mattersInOther(other *subject.Config) bool {
	if s.Flag != "faults" {
		return Uses(other, s.Flag)
	}
	return slices.ContainsFunc(faultSettings(other), func(fault Setting) bool {
		return fault.Value == s.Value && fault.Matters(other)
	})
}

// Settings returns the parameters and durations of a check, each with the test of whether it
// matters.
func Settings(p *subject.Config) []Setting {
	var all []Setting
	for _, info := range murphi.Params(p.Model) {
		value := p.Request.Params[info.Flag]
		if value == p.DefaultOf(info.Flag) { // repeating a default deserves no warning
			value = ""
		}
		matters := func(s Scenario) bool { return s.Depends(info.Const) }
		all = append(all, Setting{Flag: info.Flag, Value: value, Timed: p.Request.Timed, matters: matters})
	}
	for _, d := range p.Settings.Durations {
		matters := anyLiveRule(delayUses(p, d))
		all = append(all, Setting{Flag: d.Flag, Value: p.Request.Params[d.Flag], Timed: true, matters: matters})
	}

	// A flag can be used outside the model, for example by the loop that decides --outage.
	for i, s := range all {
		if slices.Contains(p.Used, s.Flag) {
			all[i].Value = ""
		}
	}
	return all
}

// faultSettings returns the faults that the request enables by name, except those to which the
// lock is known to be immune. Each matters if one of its rules can fire.
func faultSettings(p *subject.Config) []Setting {
	var all []Setting
	set, _ := murphi.ParseFaultsFor(p.Model, p.Request.Faults) // fails only if empty
	for _, fault := range set.List {
		if fault.Max == 0 || slices.Contains(p.Immune, fault.Kind) {
			continue
		}
		injects := func(r *syntax.Rule) bool { return r.Ann.Fault != nil && r.Ann.Fault.Kind == fault.Kind }
		all = append(all, Setting{Flag: "faults", Value: fault.Kind, Timed: p.Request.Timed, matters: anyLiveRule(injects)})
	}
	return all
}

// anyLiveRule returns a test of whether a matching rule may fire in a scenario.
func anyLiveRule(match func(*syntax.Rule) bool) func(Scenario) bool {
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

// mentions reports whether the expression b uses the duration called name, directly or through
// a default: RENEW uses TTL if it defaults to TTL/3 and is not given. seen holds the durations
// whose defaults have been visited.
func mentions(p *subject.Config, b *syntax.Bound, name string, seen map[string]bool) bool {
	switch {
	case b == nil:
		return false
	case b.X != nil: // an operation
		return mentions(p, b.X, name, seen) || mentions(p, b.Y, name, seen)
	case b.Name() == name:
		return true
	case seen[b.Name()]:
		return false
	}

	seen[b.Name()] = true
	return slices.ContainsFunc(p.Settings.Durations, func(d murphi.DurationSetting) bool {
		return d.Ann.Name == b.Name() && !d.Given && mentions(p, d.Ann.Default, name, seen)
	})
}

// scenario returns the check's configuration with some changes applied. A
// parameter that several of them set may have any value.
func scenario(p *subject.Config, timed bool, changes ...change) Scenario {
	s := Scenario{Model: p.Model, Timed: timed, Constants: map[*syntax.ConstDecl]int64{}, Faults: map[string]bool{}}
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
	param       *syntax.ConstDecl // nil for a fault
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

// Exercisers returns flags with which a setting may matter, and prefers single faults. The result does
// not depend on the check's own faults, so the cells of a table all get the same caveat.
func (s Setting) Exercisers(p *subject.Config) (hints []string) {
	faultless := new(*p)
	faultless.Settings.Faults = nil
	someFaultHelps := s.MattersUnderSomeFault(p)
	for _, kind := range p.Model.FaultKinds() {
		fault := change{flag: "faults", value: kind}
		if someFaultHelps && len(hints) < maxHints && s.matters(scenario(faultless, s.Timed, fault)) {
			hints = append(hints, "--faults "+kind)
		}
	}

	// To try every parameter in every cell would cost more than a table's searches.
	if hints != nil || request.IsCell(&p.Request) {
		return hints
	}
	return enablers(faultless, s)
}

// enablers returns flags that would make a setting matter: a few that do so
// alone or, failing that, one minimal combination.
func enablers(p *subject.Config, s Setting) []string {
	enables := func(changes ...change) bool { return s.matters(scenario(p, s.Timed, changes...)) }
	candidates := changes(p, s.Flag)

	var hints []string
	for _, c := range candidates {
		if len(hints) < maxHints && enables(c) {
			hints = append(hints, "--"+c.flag+" "+c.value)
		}
	}
	if s.Timed == p.Request.Timed && s.matters(scenario(p, !s.Timed)) {
		otherTiming := "--timing bounded"
		if s.Timed {
			otherTiming = "--timing any"
		}
		hints = append(hints, otherTiming)
	}
	if len(hints) > 0 || !enables(candidates...) {
		return hints
	}

	needed, ok := minimalChanges(candidates, enables)
	if !ok {
		return nil
	}
	flags := map[string]string{}
	for _, c := range needed { // all faults share one flag
		flags[c.flag] = strings.TrimPrefix(flags[c.flag]+","+c.value, ",")
	}
	return []string{phrase.Flags(flags)}
}

// minimalChanges narrows changes that together enable a setting. It drops each fault and parameter
// that is not needed, and keeps the first value that works of every other parameter. It reports
// false if no single value of a parameter works.
func minimalChanges(remaining []change, enables func(...change) bool) (needed []change, ok bool) {
	for len(remaining) > 0 {
		alternatives := leadingAlternatives(remaining)
		remaining = remaining[len(alternatives):]
		others := slices.Concat(needed, remaining)
		if enables(others...) {
			continue
		}

		i := slices.IndexFunc(alternatives, func(c change) bool { return enables(append(others, c)...) })
		if i < 0 {
			return nil, false
		}
		needed = append(needed, alternatives[i])
	}
	return needed, true
}

// leadingAlternatives returns the start of a list of changes: one fault, or all values of one parameter.
func leadingAlternatives(all []change) []change {
	param := all[0].param
	n := 1
	for param != nil && n < len(all) && all[n].param == param {
		n++
	}
	return all[:n]
}

// SizeFlag returns the one of [subject.SizeFlags] that a timed check uses, or "".
func SizeFlag(p *subject.Config, kind string) string {
	for _, flag := range subject.SizeFlags(p.Model, kind) {
		if p.Request.Timed && Uses(p, flag) {
			return flag
		}
	}
	return ""
}

// UsesWith is [Uses] with one more fault, if flag is "faults", or with another value of an enum parameter.
func UsesWith(p *subject.Config, used, flag, value string) bool {
	isChange := func(c change) bool { return c.flag == flag && c.value == value }
	all := changes(p, used)
	i := slices.IndexFunc(all, isChange)
	return i >= 0 && slices.ContainsFunc(Settings(p), func(s Setting) bool {
		return s.Flag == used && s.matters(scenario(p, s.Timed, all[i]))
	})
}

// FaultEnablers returns flags with which a fault that the request lists could occur, if no rule of it
// can fire without them.
func FaultEnablers(p *subject.Config, kind string) []string {
	for _, s := range faultSettings(p) {
		if s.Value == kind && !s.Matters(p) {
			return enablers(p, s)
		}
	}
	return nil
}
