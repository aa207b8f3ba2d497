package options

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/internal/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// ReadFile adds the options in a deployed file. Flags that are already set win. Of the
// file's text, only valid values of options reach Echo or an error.
func (s *Settings) ReadFile(path string) error {
	text, err := textfile.ReadFile(path, configfile.MaxSize)
	if err != nil {
		return err
	}
	wanted := s.fileOptions()
	found, err := configfile.Parse(path, string(text), func(key []string) bool { return match(wanted, key).name != "" })
	if err != nil {
		return err
	}
	ours := map[string]string{} // by parent, an option that is certainly the product's
	for _, setting := range found {
		if k := match(wanted, setting.Path); k.certain {
			ours[k.parent] = k.option.Name
		}
	}
	relevant := false
	for _, setting := range found {
		k := match(wanted, setting.Path)
		o := k.option
		if sibling := ours[k.parent]; !k.certain && (sibling == "" || sibling == o.Name) {
			continue
		}
		if err := s.addSetting(o, fmt.Sprintf("%s:%d: %s", path, setting.Line, k.name), setting); err != nil {
			return err
		}
		relevant = relevant || o.Values == nil || len(flagsOf(o)) > 0
	}
	if !relevant {
		return noOptions(path, wanted)
	}
	var missing []string
	for _, o := range s.Options {
		if _, set := s.flags[o.Flag]; o.Flag != "" && o.Times == 0 && !set && s.implied[o.Flag] == "" {
			missing = append(missing, o.Name)
		}
	}
	if missing != nil {
		s.Echo = append(s.Echo, fmt.Sprintf("%s does not set %s, so the default applies", path, phrase.Or(missing)))
	}
	return nil
}

func (s *Settings) addSetting(o specs.Option, place string, setting configfile.Setting) error {
	if origin, ok := s.given[o.Name]; ok {
		s.Echo = append(s.Echo, place+" is overridden by "+origin)
		return nil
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
			return nil
		}
	}
	if setting.Unresolved {
		return fmt.Errorf("%s is an unresolved placeholder; resolve it, or give the value with --%s", place, o.Name)
	}
	flags, implied, err := meaning(o, setting.Value)
	if err != nil {
		return fmt.Errorf("%s: %w", place, err)
	}
	origin := place + " " + setting.Value
	if other := s.assign(flags, origin, true); other != "" {
		return fmt.Errorf("%s conflicts with %s; choose one with --%s", origin, other, o.Name)
	}
	s.record(origin, o, setting.Value, flags, implied)
	return nil
}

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

// maxNameKeys is the most keys that one name spans: LEADER_ELECTION_RELEASE_ON_CANCEL.
const maxNameKeys = 6

// key is a path that ends in a name of an option.
type key struct {
	option       specs.Option
	name, parent string
	certain      bool // the name is not generic, or its place shows that it is the lock's
}

// match returns the zero key if the path names no option.
func match(wanted []specs.Option, path []string) key {
	for start := len(path) - 1; start >= max(0, len(path)-maxNameKeys); start-- {
		end := Fold(strings.Join(path[start:], ""))
		for _, o := range wanted {
			for _, name := range o.Names() {
				if len(name) >= len(end) && Fold(name) == end && (start == 0 || !changesMeaning(path[start-1], o)) {
					return key{o, name, strings.Join(path[:start], "."), !o.Generic || start == 0 || concernsLock(o, path)}
				}
			}
		}
	}
	return key{}
}

var qualifiers = strings.Fields("acquire block blocking connect connection idle max min poll read request retry socket wait write")

// changesMeaning reports whether a word before an option's name makes it another
// setting, as in LOCK_BLOCKING_TIMEOUT.
func changesMeaning(word string, o specs.Option) bool {
	return o.Generic && hasName(qualifiers, word) || hasName(o.NotAfter, word)
}

var otherLocks = strings.NewReplacer("block", "", "clock", "", "deadlock", "")

func concernsLock(o specs.Option, path []string) bool {
	keys := otherLocks.Replace(strings.ToLower(strings.Join(path, " ")))
	return slices.ContainsFunc(sections(o), func(word string) bool { return strings.Contains(keys, word) })
}

func sections(o specs.Option) []string { return slices.Concat([]string{"lock", "mutex"}, o.Sections) }

func noOptions(path string, wanted []specs.Option) error {
	var names []string
	hint := ""
	for _, o := range wanted {
		if o.Values == nil || len(flagsOf(o)) > 0 {
			names = append(names, o.Name)
		}
		if o.Generic && hint == "" {
			hint = fmt.Sprintf(" (%s counts at the top level or under %s)", o.Name, phrase.Or(sections(o)))
		}
	}
	if names == nil {
		return fmt.Errorf("%s: the model has no durations to read", path)
	}
	return fmt.Errorf("%s: no option found; looked for %s%s", path, phrase.Or(names), hint)
}
