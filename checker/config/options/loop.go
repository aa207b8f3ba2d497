package options

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// Unknown is the value of a loop option that a file sets to something that cannot be read.
const Unknown = "unknown"

// loopValue returns the one spelling of a loop option's value. It is "" for a special value of
// a duration, which stands for the default.
func loopValue(o specs.Option, value string) (string, error) {
	value = strings.ToLower(strings.TrimSpace(value))
	_, special := o.Values[value]
	switch isChoice := len(o.Values) > 1 && o.Values["0"] == nil; {
	case value == Unknown || isChoice && special:
		return value, nil
	case o.Anything: // and so may be a secret
		return "set", nil
	case isChoice:
		return "", fmt.Errorf("want %s", phrase.Or(slices.Sorted(maps.Keys(o.Values))))
	case o.Count:
		n, err := strconv.ParseUint(value, 10, 16)
		if err != nil {
			return "", errors.New("want a whole number of at most 65535")
		}
		return strconv.FormatUint(n, 10), nil
	}
	text, err := Duration(value, o.Unit)
	d, _ := time.ParseDuration(text)
	if _, zeroIsDefault := o.Values["0"]; err != nil || zeroIsDefault && d == 0 {
		return "", err
	}
	return format(d), nil
}

// readLenient adds the options that [specs.Option.Lenient] marks, and reports whether the files
// have one that is a setting of the lock.
func (v *view) readLenient() (found bool) {
	wanted := slices.DeleteFunc(slices.Clone(v.Options), func(o specs.Option) bool {
		return !o.Lenient || v.given[o.Name] != "" || o.Flag != "" && v.isGiven(o)
	})
	named := map[string][]candidate{}
	reachesLock := map[*configfile.Key]bool{}
	for _, a := range argumentsOf(v.selectedLocks) {
		reachesLock[a.Key], reachesLock[a.Twin] = true, true
	}
	for _, c := range v.lenientOptions() {
		if len(named[c.option.Name]) < maxValues && (reachesLock[c.Key] || !c.byCall && v.includes(c)) {
			named[c.option.Name] = append(named[c.option.Name], c)
		}
	}
	for _, o := range wanted {
		settings := named[o.Name]
		if o.BySection && !slices.ContainsFunc(settings, candidate.isValid) {
			settings = v.bySection(&o)
		}
		if settings != nil {
			v.addLenient(o, settings)
			found = found || o.Loop
		}
		if o.Counts != nil && !v.isSet(o) {
			v.count(o)
		}
	}
	return found
}

// lenientOptions returns the settings of the options that [specs.Option.Lenient] marks.
func (r *reader) lenientOptions() (all []candidate) {
	wanted := slices.DeleteFunc(slices.Clone(r.Options), func(o specs.Option) bool { return !o.Lenient || o.FlagOnly })
	if len(wanted) == 0 {
		return nil
	}
	names := newMatcher(wanted)
	for c := range r.candidates {
		c.match = names.match(c.key, c.in)
		if c.option != nil && len(all) < maxCandidates && r.isLenientOption(c) {
			all = append(all, c)
		}
	}
	return append(all, r.optionsInCalls(wanted, all)...)
}

// bySection turns a setting in a section such as consul.host, or PATRONI_CONSUL_HOST, into the
// value of the option that the section chooses. A section of the modelled value wins.
func (v *view) bySection(o *specs.Option) (chosen []candidate) {
	modelled := false
	for c := range v.candidates {
		words := slices.DeleteFunc(slices.Clone(c.key.words), func(word string) bool { return slices.Contains(structural, word) })
		words = words[slices.IndexFunc(words, func(word string) bool { return slices.Contains(o.Sections, word) })+1:]
		inKnownSection := len(words) >= 2 && o.Values[words[0]] != nil
		if !inKnownSection || c.Kind == configfile.Mention || !v.includes(c) {
			continue
		}
		if o.Untested[words[0]] == "" {
			modelled = true
		} else if chosen == nil {
			c.match = match{option: o, name: o.Name, keys: 2}
			chosen = []candidate{c.withValue(configfile.Literal, words[0])}
		}
	}
	if modelled && chosen != nil {
		v.warn(fmt.Sprintf("%s: the result assumes that %s does not choose the %s.", chosen[0].place(), chosen[0].path(), o.Name), "If it does, give --"+o.Name+" "+chosen[0].Value+".")
		return nil
	}
	return chosen
}

func (r *reader) isLenientOption(c candidate) bool {
	o := *c.option
	isUnwantedCollection := c.Kind == configfile.Collection && !o.Anything
	isBlank := c.Kind == configfile.Literal && (c.Value == "" || c.Null)
	if c.other || c.Kind == configfile.Mention || isUnwantedCollection || isBlank {
		return false
	}
	return o.OnlyUnder == nil || c.Key.Parent != nil && r.parents[c.Key.Parent] || concernsLock(o, c.key.path...) || c.in.namesProduct
}

// addLenient applies the settings of one option if they agree.
func (r *reader) addLenient(o specs.Option, settings []candidate) {
	c := settings[0]
	m := c.meaning()
	plain := o.Anything || !slices.ContainsFunc(settings, func(other candidate) bool {
		isSure := other.Kind == configfile.Literal && other.isValid() && other.Spread == 0
		return !isSure || cmp.Or(other.duration(), other.Value) != cmp.Or(c.duration(), c.Value)
	})
	switch {
	case o.Anything:
		r.record(c.place()+": "+c.keyName(), o, "", nil, nil)
	case plain:
		origin := c.origin() + c.provenance()
		if o.BySection {
			origin = c.place() + ": " + o.Name + " " + c.Value
		}
		maps.Copy(r.implied, m.flags)
		r.record(origin, o, m.value, m.flags, m.implied)
	case o.Loop:
		r.LoopOptions[o.Name] = Unknown
	default:
		return
	}
	source := c.source()
	if o.Anything || o.BySection { // the file has no text to replace
		source.Text = ""
		source.Value = ""
		source.Column = 0
	}
	r.Sources = withSource(r.Sources, source)
	r.readFiles[c.in] = true
}
