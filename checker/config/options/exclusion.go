package options

import (
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
)

// A result offers to leave a part out, and never to select one, since the selected one may be no lock at
// all. This file finds the paths for that, and those that a suite can store in place of a line.

// maxChoices is the number of items that a message lists.
const maxChoices = 12

// exclusions returns each FILE#not:PATH that is needed to leave out some settings and no other. It returns
// nil if there is no way to do that.
func (r *reader) exclusions(settings []candidate) (all []string) {
	isWanted := keysOf(settings)
	settings = slices.Clone(settings)
	for i, c := range settings {
		if c.loader.Setting != nil { // other services may load that file too
			settings[i] = candidate{located: c.loader}
		}
	}
	others := slices.DeleteFunc(slices.Clone(r.shown), func(c candidate) bool { return isWanted[c.Key] })
	for len(settings) > 0 {
		c := settings[0]
		sel, found := r.selectorFor(c, others)
		if !found || len(all) == maxValues {
			return nil
		}
		all = appendNew(all, c.in.argument+"#"+Exclusion+sel.text)
		isCovered := func(d candidate) bool { return d.in == c.in && sel.covers(d.Setting) }
		settings = slices.DeleteFunc(settings, isCovered)
	}
	return all
}

// selectorFor returns the widest selector that has c, and none of the other settings in its file.
func (r *reader) selectorFor(c candidate, others []candidate) (_ selector, found bool) {
	for _, text := range append(c.selectors(true), c.lineSelector()) {
		sel := r.selector(c.in, text)
		isCovered := func(d candidate) bool { return d.in == c.in && sel.covers(d.Setting) }
		if isCovered(c) && sel.profile == "" && !slices.ContainsFunc(others, isCovered) {
			return sel, true
		}
	}
	return selector{}, false
}

// plainPath returns the keys of a setting but the last few, up to the first that was cut out of a value.
func (c candidate) plainPath(last int) []string {
	key := c.Address
	for range last {
		if key != nil {
			key = key.Parent
		}
	}
	for outer := key; outer != nil; outer = outer.Parent {
		if outer.IsCut() {
			key = outer.Parent
		}
	}
	return key.Names()
}

// selectors returns the ways to name what holds a setting, the widest first. Names come before numbers,
// which change when the file is edited. They name its own key only if leaf allows that.
func (c candidate) selectors(leaf bool) (all []string) {
	const shortPath, longPath = 3, 20
	var keys []string
	path := c.plainPath(max(1, c.keys))
	for n := 1; n <= min(len(path), longPath); n++ {
		if n > shortPath && !isNumber(path[n-1]) {
			keys = append(keys, path[n-1])
		}
		if n > shortPath || c.Part.Kind == "" {
			keys = append(keys, strings.Join(path[:n], "."))
		}
	}
	if words := splitWords(c.extra); words != nil && !c.Key.IsCut() { // WEB of WEB_LEASE_DURATION
		name := c.Key.Name
		end := strings.Index(strings.ToLower(name), words[0]) + len(words[0])
		keys = append(keys, name[:min(end, len(name))])
	}
	if leaf {
		keys = append(keys, c.shownKey(), c.in.shownPath(c.Setting))
	}

	all = append(all, c.Job)
	if c.Part.Kind == "" {
		all = append(all, keys...)
	}
	for _, part := range c.in.outline.PartNames(c.Part) {
		all = append(all, part)
		for _, key := range keys {
			all = append(all, part+"."+key)
		}
	}
	return slices.DeleteFunc(all, func(text string) bool {
		return len(configfile.Steps(text)) == 0 || strings.Contains(text, "$") || strings.Contains(text, concealed)
	})
}

func (l located) lineSelector() string { return "L" + strconv.Itoa(l.Line) }

// SelectsLine reports whether a file's selector is a line number, to keep or to leave out.
func SelectsLine(f File) bool {
	return lineSelector.MatchString(strings.TrimPrefix(f.Selector, Exclusion))
}

// LineNames returns the selectors without a number that may take the place of the line which one of the
// files selects or leaves out, the widest first.
func (s *Settings) LineNames(given []File, line File) (names []string) {
	r, err := s.unpinned(given)
	if err != nil {
		return nil
	}
	r = r.applyPins()
	number := strings.TrimPrefix(line.Selector, Exclusion)
	i := slices.IndexFunc(r.named, func(c candidate) bool { return c.in.name == line.Name && c.lineSelector() == number })
	if i < 0 {
		return nil
	}
	names = slices.DeleteFunc(r.named[i].selectors(isExclusion(line)), hasNumber)
	return mapped(names, func(name string) string { return strings.TrimSuffix(line.Selector, number) + name })
}

func hasNumber(selector string) bool {
	return slices.ContainsFunc(configfile.Steps(selector), isNumber) || lineSelector.MatchString(selector)
}

// lastingSelectors returns the selectors without a number that have a setting: its profile, and then the widest.
func (c candidate) lastingSelectors() []string {
	return slices.DeleteFunc(slices.Concat(c.Part.Profiles(), c.selectors(true)), hasNumber)
}

// arguments returns the files as the user gave them.
func (r *reader) arguments() (all []string) {
	for _, g := range r.inputs {
		g.Name = argumentOf(g)
		all = append(all, g.String())
	}
	return all
}

// listed joins the first names of a list.
func listed(names []string) string { return phrase.First(mapped(names, phrase.Quote), maxChoices) }
