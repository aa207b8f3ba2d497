// Package options translates a product's own option names and units, from a request or
// from a deployed file, into the flags of its model.
//
// A part is one container, service, mapping, job or call of the files, and a reading is one set of values
// with which it may run. A doubt is a further way in which the program may differ from what was read.
// A pin is a line of a suite that records a setting's place, and whether the user wants it read or ignored.
package options

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// Vocabulary holds the names under which a model's settings can be given.
type Vocabulary struct {
	Params, Durations []string // the model's flags
	Options           []specs.Option
	Preset            map[string]string // the parameters that the library entry sets
	own               []specs.Option    // see paramsAndRates
	roles             map[string]string // of the durations, by flag
	defaults          map[string]string // of the flags
	shared            map[string]string // what --ttl, --renew and --job-time set, unless they are the model's own
	watchdog          *specs.Watchdog
	usersModel        bool
	setsRenewal       bool   // the user can choose the interval between renewals
	product           string // the name of the catalogue entry, which chooses the lock calls
}

// sharedRoles holds the flags that set the duration with a role, whatever the model calls it.
var sharedRoles = map[string]string{request.TTLFlag: "lease", request.RenewFlag: "renew"}

// Of returns the vocabulary of a model and its catalogue entry, which may be empty.
func Of(m *syntax.Model, e specs.Entry) Vocabulary {
	v := Vocabulary{Options: e.Options(), Preset: e.Params, roles: map[string]string{}, defaults: map[string]string{}, usersModel: e.Name == "", product: e.Name}
	v.watchdog = e.Watchdog()
	v.setsRenewal = e.TakesRenewalInterval()
	if v.usersModel {
		v.own = paramsAndRates(m)
	}
	for _, p := range murphi.Params(m) {
		v.Params = append(v.Params, p.Flag)
		v.defaults[p.Flag] = p.Default
	}
	for _, d := range murphi.Durations(m) {
		v.roles[d.Flag] = d.Ann.Role
		if d.Dimension != murphi.Percentage {
			v.Durations = append(v.Durations, d.Flag)
			v.defaults[d.Flag] = d.Ann.Default.String()
		}
	}
	for _, role := range []string{"lease", "max-pause", "max-delay"} { // these have conventional names too
		v.roles[roles.Flag(m, role)] = role
	}
	v.shared = map[string]string{}
	for flag, role := range sharedRoles {
		if _, own := v.Find(flag); !own && slices.Contains(v.Durations, roles.Flag(m, role)) {
			v.shared[flag] = roles.Flag(m, role)
		}
	}
	// A library lock without a work time renews. A user's model may just not say which duration it is.
	if slices.Contains(v.Durations, roles.Flag(m, "work")) || !v.usersModel && v.Durations != nil {
		v.shared[request.JobTimeFlag] = request.JobTimeFlag
	}
	return v
}

// Fold makes camel, snake and kebab case equal.
func Fold(name string) string { return configfile.Fold(name) }

func hasName(names []string, name string) bool {
	return slices.ContainsFunc(names, func(known string) bool { return Fold(known) == Fold(name) })
}

// Find returns the option with that name. A model's duration is an option without a unit.
func (v Vocabulary) Find(name string) (specs.Option, bool) {
	if slices.Contains(v.Params, name) { // --lock-delay is not Consul's LockDelay
		return specs.Option{}, false
	}
	for _, o := range v.Options {
		if hasName(o.Names(), name) {
			return o, true
		}
	}
	i := slices.Index(v.Durations, name)
	if i < 0 {
		i = slices.IndexFunc(v.Durations, func(flag string) bool { return Fold(flag) == Fold(name) })
	}
	if flag := v.shared[name]; i < 0 && flag != "" {
		return specs.Option{Name: name, Flag: flag}, true
	} else if i < 0 {
		return specs.Option{}, false
	}
	return specs.Option{Name: v.Durations[i], Flag: v.Durations[i]}, true
}

// Error is an invalid or contradictory option of a request.
type Error struct{ Name, Problem string }

func (e *Error) Error() string { return e.Problem }

// Settings collects the flags that options stand for.
type Settings struct {
	Vocabulary
	// Timeout is the time after which ReadFiles starts no further file, unless it is zero.
	Timeout time.Duration

	Echo []string // one line for each value that was translated
	// Sources holds the values of files that are in effect.
	Sources []report.Source
	// Caveats holds what the given options imply for a SAFE verdict.
	Caveats []specs.Caveat
	// LoopOptions holds the given options that [specs.Option.Loop] marks, and those whose value is Untested.
	LoopOptions map[string]string
	// Readings holds each way to read the files. The flags are those of the first.
	Readings []*Reading
	// Doubts holds what ReadFiles could not rule out.
	Doubts []Doubt

	doubtPins     []report.Occurrence // of all doubts, also those that a pin has settled
	mutex         sync.Mutex          // for the use of the reader once ReadFiles has returned
	fromFiles     effect              // of the first reading
	commonSources []report.Source     // of all readings
	flags         map[string]assignment
	implied       map[string]string
	params        map[string]string // of the request
	given         map[string]string // the origin of each option in params
}

// An assignment is the value that the request gives a flag.
type assignment struct{ value, origin string }

// Translate reads the parameters of a request. Unknown names are left for the model to reject.
func (v Vocabulary) Translate(params map[string]string) (*Settings, *Error) {
	s := &Settings{Vocabulary: v, LoopOptions: map[string]string{}, flags: map[string]assignment{}, implied: map[string]string{}, params: params, given: map[string]string{}}
	for _, name := range slices.Sorted(maps.Keys(params)) {
		value := params[name]
		origin := "--" + name + " " + phrase.Quote(value)
		if own := v.overriding(name, params); own != "" {
			if _, err := Duration(value, ""); err == nil {
				s.addEcho(origin + " is not used, because --" + own + " sets the " + map[string]string{request.TTLFlag: "lease", request.RenewFlag: "interval"}[name])
				continue
			}
		}
		flags := map[string]string{name: value}
		if o, ok := v.Find(name); ok && (name != o.Flag || !isGoDuration(strings.ReplaceAll(value, " ", ""))) {
			translated, implied, err := meaning(o, value)
			switch {
			case err != nil && name != o.Flag: // the model's own flag also takes formulas
				return nil, &Error{name, fmt.Sprintf("%s: %v", origin, err)}
			case err == nil && !maps.Equal(translated, flags):
				flags, s.given[o.Name] = translated, origin
				s.record(origin, o, value, flags, implied)
			}
		}
		for _, flag := range slices.Sorted(maps.Keys(flags)) {
			if old, isSet := s.flags[flag]; isSet && !sameValue(old.value, flags[flag]) {
				return nil, &Error{name, origin + " conflicts with " + old.origin}
			}
			s.flags[flag] = assignment{flags[flag], origin}
		}
	}
	if err := s.requireRetryTime(); err != nil {
		return nil, err
	}
	return s, nil
}

// overriding returns the lock's own name for what --ttl or --renew sets, if params have both.
func (v Vocabulary) overriding(name string, params map[string]string) string {
	if sharedRoles[name] == "" || v.shared[name] == "" || slices.Contains(v.Params, name) {
		return ""
	}
	for _, other := range slices.Sorted(maps.Keys(params)) {
		if o, _ := v.Find(other); other != name && o.Flag == v.shared[name] {
			return other
		}
	}
	return ""
}

// Flags returns the parameters and durations by the model's names.
func (s *Settings) Flags() map[string]string { return s.flagsWithEffect(s.fromFiles) }

func (s *Settings) flagsWithEffect(e effect) map[string]string {
	all := maps.Clone(s.implied)
	maps.DeleteFunc(all, func(flag, _ string) bool { return slices.Contains(e.without, flag) })
	maps.Copy(all, e.implied)
	for flag, a := range s.flags {
		if !slices.Contains(e.without, flag) {
			all[flag] = a.value
		}
	}
	maps.Copy(all, e.flags)
	return all
}

// notGiven returns the implied flags that the request does not set itself.
func (s *Settings) notGiven(implied map[string]string) map[string]string {
	implied = maps.Clone(implied)
	maps.DeleteFunc(implied, func(flag, _ string) bool { return s.params[flag] != "" })
	return implied
}

// record applies what a value implies beside its flags, and describes it.
func (s *Settings) record(origin string, o specs.Option, value string, flags, implied map[string]string) {
	if text, _ := loopValue(o, value); o.Loop && text != "" { // meaning has validated it
		s.LoopOptions[o.Name] = text
	}
	maps.Copy(s.implied, s.notGiven(implied))
	s.describeValue(origin, o, value, flags, implied)
}

// describeValue adds the echo and the caveats of a value.
func (s *Settings) describeValue(origin string, o specs.Option, value string, flags, implied map[string]string) {
	if text := o.Untested[strings.ToLower(value)]; text != "" {
		s.addCaveat(report.CaveatUntested, text)
		s.LoopOptions[o.Name] = strings.ToLower(value)
	} else if o.Loop {
		if text, _ := loopValue(o, value); text != "" {
			s.addEcho(origin + report.AvailabilityOrigin + o.Note)
		}
		return
	} else if o.Flag == "" && o.Values == nil {
		s.addCaveat(report.CaveatIgnored, fmt.Sprintf("%s has no effect on the result: %s.", o.Name, o.Note))
	}
	line := origin + " is " + cmp.Or(strings.TrimSpace(phrase.Flags(flags)+" "+phrase.Flags(s.notGiven(implied))), "not used")
	if o.Note != "" {
		line += "; " + o.Note
	}
	if confirmsModel := len(flags) == 0 && o.Values != nil; !confirmsModel {
		s.addEcho(line)
	}
}

func (s *Settings) addEcho(line string) {
	if line != "" {
		s.Echo = appendNew(s.Echo, line)
	}
}

func (s *Settings) addCaveat(kind report.CaveatKind, text string) { s.addCaveatWithFix(kind, text, "") }

func (s *Settings) addCaveatWithFix(kind report.CaveatKind, text, fix string) {
	if text != "" && !slices.ContainsFunc(s.Caveats, func(c specs.Caveat) bool { return c.Text == text }) {
		s.Caveats = append(s.Caveats, specs.Caveat{Kind: string(kind), Text: text, Fix: fix})
	}
}

// meaning returns the flags that a value stands for. Its error does not quote the value.
func meaning(o specs.Option, value string) (flags, implied map[string]string, err error) {
	if flags, ok := o.Values[strings.ToLower(value)]; ok {
		return flags, nil, nil
	}
	if o.Loop {
		_, err := loopValue(o, value)
		return nil, nil, err
	}
	if n, err := strconv.ParseUint(value, 10, 16); o.Counts != nil && (err != nil || n == 0) {
		return nil, nil, errors.New("want a whole number from 1 to 65535")
	}
	if o.Flag == "" && o.Values != nil {
		want := phrase.Or(slices.Sorted(maps.Keys(o.Values)))
		if want == "true" && o.Note != "" {
			return nil, nil, errors.New("must be true, because " + o.Note)
		}
		return nil, nil, fmt.Errorf("want %s", strings.TrimSuffix(want+"; "+o.Note, "; "))
	}
	if isRate(o, value) {
		return map[string]string{o.Flag: value}, nil, nil
	}
	duration, err := Duration(value, o.Unit)
	if err != nil || o.Flag == "" {
		return nil, nil, err
	}
	if flags, special := o.Values["0"]; special && sameValue(duration, "0s") { // in any unit
		return flags, nil, nil
	}
	implied = o.Sets
	if o.Multiples != nil {
		implied = map[string]string{}
	}
	for flag, n := range o.Multiples {
		if implied[flag], err = multiply(duration, n); err != nil {
			return nil, nil, err
		}
	}
	return map[string]string{o.Flag: duration}, implied, nil
}
