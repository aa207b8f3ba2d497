package options

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"lockcheck/checker/internal/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// File is a deployed file or source code.
type File struct {
	Name string
	Text []byte // if nil, the file is read
}

type file struct {
	configfile.Document
	name, text string
	mentioned  map[string]bool
}

func (f File) parse() (_ *file, err error) {
	text := f.Text
	if text == nil {
		text, err = textfile.ReadFile(f.Name, configfile.MaxSize)
	} else {
		text, err = textfile.Read(bytes.NewReader(text), f.Name, configfile.MaxSize)
	}
	if err != nil {
		return nil, err
	}
	document, err := configfile.Parse(f.Name, string(text))
	return &file{document, f.Name, string(text), map[string]bool{}}, err
}

// mentions reports whether the text names the product anywhere, as an import does.
func (f *file) mentions(o specs.Option) bool {
	if _, known := f.mentioned[o.Name]; !known {
		text := strings.ToLower(f.text)
		f.mentioned[o.Name] = slices.ContainsFunc(o.Sections, func(word string) bool { return strings.Contains(text, word) })
	}
	return f.mentioned[o.Name]
}

// A candidate is a setting of a file, and the option that it may be.
type candidate struct {
	located
	match
	key key
}

func (c candidate) place() string { return fmt.Sprintf("%s:%d", c.in.name, c.Line) }

// maxValues is the number of different values of options that the files may hold.
const maxValues = 100

// reader applies files to the settings.
type reader struct {
	*Settings
	matcher
	files     []*file
	variables func() variables

	siblings map[string]string // by prefix, an option that is certainly the product's
	parents  map[*configfile.Key]bool
	seen     map[sighting]bool
	read     map[string]bool    // options, by name
	readings map[string]reading // the first of each option
}

type sighting struct {
	option, value, unit, variable string
	kind                          configfile.Kind
	negated                       bool
}

// ReadFiles adds the options in deployed files. Flags that are already set win. Of the
// files' values, only valid ones of options reach Echo, Caveats or an error.
func (s *Settings) ReadFiles(files []File) error {
	wanted := s.fileOptions()
	r := reader{
		Settings: s, matcher: newMatcher(wanted),
		siblings: map[string]string{}, parents: map[*configfile.Key]bool{}, seen: map[sighting]bool{}, read: map[string]bool{},
		readings: map[string]reading{},
	}
	var names []string
	for _, f := range files {
		parsed, err := f.parse()
		if err != nil {
			return err
		}
		r.files, names = append(r.files, parsed), append(names, f.Name)
	}
	r.variables = sync.OnceValue(func() variables { return indexVariables(r.files) })
	if err := r.readOptions(); err != nil {
		return err
	}
	unset := slices.DeleteFunc(slices.Clone(wanted), r.isSet)
	if err := r.rejectLookalikes(unset, wanted); err != nil {
		return err
	}
	if !slices.ContainsFunc(wanted, func(o specs.Option) bool { return r.read[o.Name] && isSetting(o) }) {
		return noOptions(strings.Join(names, ", "), wanted)
	}
	if s.Options != nil {
		r.reportDefaults(unset, names)
	}
	return nil
}

func (r *reader) candidates(yield func(candidate) bool) {
	for _, f := range r.files {
		for _, setting := range f.Settings {
			k := newKey(setting.Key)
			if !yield(candidate{located{setting, f}, r.match(k, f), k}) {
				return
			}
		}
	}
}

func (r *reader) readOptions() error {
	var named, mentions []candidate
	for c := range r.candidates {
		if c.Kind == configfile.Mention && c.certain && c.option.Flag != "" && startsLikeDuration(c.Value) && len(mentions) < maxValues {
			mentions = append(mentions, c)
		}
		if c.option == nil || c.other || !c.hasValue() {
			continue
		}
		if c.key = (key{}); c.certain {
			r.siblings[c.prefix], r.parents[c.Key.Parent] = c.option.Name, true
		}
		named = append(named, c)
	}
	for _, c := range named {
		o := *c.option
		if sibling := r.siblings[c.prefix]; !c.certain && (sibling == "" || sibling == o.Name || o.OnlyUnder != nil) {
			continue
		}
		id := sighting{o.Name, c.Value, c.unit, c.Variable, c.Kind, c.negated}
		if r.seen[id] {
			continue
		}
		if r.seen[id] = true; len(r.seen) > maxValues {
			return fmt.Errorf("%s: the options have more than %d different values", c.place(), maxValues)
		}
		if c.passesOn(named) {
			continue
		}
		if c.Variable != "" {
			c.Setting = r.variables().resolve(c.Setting)
		}
		if err := r.add(o, c); err != nil {
			return err
		}
		r.read[o.Name] = true
	}
	return r.reportMentions(mentions)
}

// reportMentions handles values in free text, which may be a message but also a query.
func (r *reader) reportMentions(mentions []candidate) error {
	for _, c := range mentions {
		o := *c.option
		if !r.isSet(o) {
			return fmt.Errorf("%s: %s is only mentioned in a string; give the value, even if it is the default, with --%s", c.place(), c.name, o.Name)
		}
		flags, _, _ := meaning(o, c.Value+c.unit) // an invalid value differs too
		if a := r.flags[o.Flag]; a.fromFile && !sameValue(a.value, flags[o.Flag]) {
			r.addCaveat("assumed", fmt.Sprintf("%s: a string mentions another value of %s. The result assumes that it does not set it.", c.place(), c.name))
		}
	}
	return nil
}

// hasValue is false for what only shares an option's name, such as a section or a getter.
func (c candidate) hasValue() bool {
	switch c.Kind {
	case configfile.Collection, configfile.Mention:
		return false
	case configfile.Call:
		return !isDuration(*c.option) && c.option.Values["true"] != nil && Fold(c.Key.Name) == Fold(c.name)
	case configfile.Literal:
		return c.Value != "" || isSetting(*c.option)
	}
	return true
}

// passesOn reports whether code only hands on a variable that is itself read as the
// option, as in "LeaseDuration: leaseDuration".
func (c candidate) passesOn(named []candidate) bool {
	return c.Kind == configfile.Computed && slices.ContainsFunc(named, func(d candidate) bool {
		return d.in == c.in && d.option == c.option && d.certain && d.Key.Name == c.Variable &&
			(d.Kind == configfile.Literal || d.Kind == configfile.Fallback) && (d.unit == "" || d.unit == cmp.Or(c.unit, c.option.Unit))
	})
}

func (r *reader) add(o specs.Option, c candidate) error {
	place := c.place() + ": " + c.name
	if r.overridden(o, place) {
		return nil
	}
	value := c.Value
	if flipped, ok := map[string]string{"true": "false", "false": "true"}[strings.ToLower(value)]; ok && c.negated {
		value = flipped
	}
	known := c.Kind == configfile.Literal || c.Kind == configfile.Call
	switch {
	case !known && o.Flag == "" && o.Values == nil:
		return nil // no value of it has an effect
	case !known && !isSetting(o) && o.Values["true"] != nil:
		r.addCaveat("assumed", fmt.Sprintf("%s is set elsewhere. %s", place, cmp.Or(o.Untested["true"], "The result assumes that it is true.")))
		return nil
	case c.Kind == configfile.Placeholder:
		return fmt.Errorf("%s is an unresolved placeholder; resolve it, or give the value with --%s", place, o.Name)
	case c.Kind == configfile.Computed:
		return fmt.Errorf("%s is computed, not a plain literal; give the value with --%s", place, o.Name)
	}
	if _, special := o.Values[value]; c.unit != "" && !special && isNumber(value) {
		value += c.unit
	}
	flags, implied, err := meaning(o, value)
	if err != nil {
		return fmt.Errorf("%s: %w", place, err)
	}
	origin := place + " " + value
	if other := cmp.Or(r.assign(flags, origin, true), r.contradicts(o, reading{origin, flags, implied})); other != "" {
		return fmt.Errorf("%s conflicts with %s; choose one with --%s", origin, other, o.Name)
	}
	if !known {
		r.addCaveat("assumed", fmt.Sprintf("%s is only a default, which a variable or flag can override. Give the deployed value with --%s.", origin, o.Name))
	}
	r.record(origin, o, value, flags, implied)
	return nil
}

// A reading is what one value of an option means.
type reading struct {
	origin         string
	flags, implied map[string]string
}

// contradicts returns the origin of an earlier value of the option that means something
// else. Unlike assign, it also compares values that set no flag, such as 0 for "off".
func (r *reader) contradicts(o specs.Option, now reading) string {
	old, ok := r.readings[o.Name]
	if !ok {
		r.readings[o.Name] = now
	} else if !maps.EqualFunc(old.flags, now.flags, sameValue) || !maps.EqualFunc(old.implied, now.implied, sameValue) {
		return old.origin
	}
	return ""
}

// overridden reports whether the request sets the option, and echoes that.
func (s *Settings) overridden(o specs.Option, place string) bool {
	if origin, ok := s.given[o.Name]; ok {
		s.Echo = append(s.Echo, place+" is overridden by "+origin)
		return true
	}
	for _, flag := range flagsOf(o) {
		if a, ok := s.flags[flag]; ok && !a.fromFile {
			// Only the value is replaced: a lock with a leaseTime still does not renew.
			line := place + " is overridden by " + a.origin
			if implied := s.notGiven(o.Sets); len(implied) > 0 {
				maps.Copy(s.implied, implied)
				line += ", but still means " + phrase.Flags(implied)
			}
			s.Echo = append(s.Echo, line)
			return true
		}
	}
	return false
}

// isSet is false for an option whose default the check would use.
func (r *reader) isSet(o specs.Option) bool {
	flags := flagsOf(o)
	return r.read[o.Name] || r.given[o.Name] != "" || len(flags) == 0 || slices.ContainsFunc(flags, func(flag string) bool {
		_, set := r.flags[flag]
		return set || r.implied[flag] != "" || o.Flag == "" && r.Preset[flag] != ""
	})
}

func (r *reader) rejectLookalikes(unset, wanted []specs.Option) error {
	var likenesses []likeness
	for _, o := range unset {
		likenesses = append(likenesses, newLikeness(o, wanted))
	}
	for c := range r.candidates {
		if c.option != nil && r.seen[sighting{c.option.Name, c.Value, c.unit, c.Variable, c.Kind, c.negated}] && r.siblings[c.prefix] != "" {
			continue
		}
		for _, l := range likenesses {
			if o := l.option; l.resembles(c, c.Key.Parent != nil && r.parents[c.Key.Parent]) {
				return fmt.Errorf("%s: %s resembles %s but cannot be read as it; give the value, even if it is the default, with --%s",
					c.place(), phrase.Quote(c.Key.Name), o.Name, o.Name)
			}
		}
	}
	return nil
}

// reportDefaults says which options the files leave open, and where else they may be set.
func (r *reader) reportDefaults(unset []specs.Option, names []string) {
	var missing []string
	for _, o := range unset {
		if o.Unset != "" {
			r.addCaveat("assumed", o.Unset)
		}
		if o.Flag != "" && o.Times == 0 && o.OnlyUnder == nil {
			missing = append(missing, o.Name)
		}
	}
	if missing == nil {
		return
	}
	verb := "does"
	if len(names) > 1 {
		verb = "do"
	}
	r.Echo = append(r.Echo, fmt.Sprintf("%s %s not set %s, so the default applies", strings.Join(names, ", "), verb, phrase.Or(missing)))
	for _, f := range r.files {
		if f.Include > 0 {
			r.addCaveat("assumed", fmt.Sprintf("%s:%d includes settings that were not followed. The result assumes that they do not set %s.", f.name, f.Include, phrase.Or(missing)))
		} else if f.Code {
			r.Echo = append(r.Echo, f.name+" is code, of which only the values beside an option's name are read")
		}
	}
}

// isSetting is false for an option that only confirms the model, such as leader-elect.
func isSetting(o specs.Option) bool { return o.Values == nil || len(flagsOf(o)) > 0 }

// flagsOf returns the flags that override an option.
func flagsOf(o specs.Option) []string {
	if o.Flag != "" {
		return []string{o.Flag}
	}
	var all []string
	for _, flags := range o.Values {
		for flag := range flags {
			all = append(all, flag)
		}
	}
	slices.Sort(all)
	return all
}

// fileOptions returns the product's options, or else the model's durations.
func (v Vocabulary) fileOptions() []specs.Option {
	if v.Options != nil {
		return v.Options
	}
	var all []specs.Option
	for _, flag := range v.Durations {
		all = append(all, specs.Option{Name: flag, Flag: flag, Generic: true})
	}
	return all
}

func noOptions(path string, wanted []specs.Option) error {
	var names []string
	hint := ""
	for _, o := range wanted {
		if isSetting(o) {
			names = append(names, o.Name)
		}
		if o.Generic && o.OnlyUnder == nil && hint == "" {
			hint = fmt.Sprintf(" (%s counts at the top level or under %s)", o.Name, phrase.Or(sections(o)))
		}
	}
	if names == nil {
		return fmt.Errorf("%s: the model has no durations to read", path)
	}
	return fmt.Errorf("%s: no option found; looked for %s%s", path, phrase.Or(names), hint)
}
