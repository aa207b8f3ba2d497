package options

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// A selector is the PATH of FILE#PATH: a profile, a subtree, both, or a line.
type selector struct {
	text    string
	profile string
	subtree *configfile.Selector
	line    int
}

func (sel selector) isProfile() bool { return sel.profile != "" && sel.subtree == nil }

var lineSelector = regexp.MustCompile(`^L([1-9]\d{0,8})$`)

func (r *reader) selector(f *file, text string) selector {
	sel, steps := selector{text: text}, configfile.Steps(text)
	if match := lineSelector.FindStringSubmatch(text); match != nil {
		sel.line, _ = strconv.Atoi(match[1])
		return sel
	}
	length := 0
	for _, name := range slices.Concat(r.profiles, r.platforms) {
		own := configfile.Steps(name)
		isKey := len(own) < len(steps) && f.outline.IsTopLevel(steps[0]) // a profile may be named after the keys that it sets
		if len(own) > length && configfile.HasSteps(steps, own) && !isKey {
			sel.profile, length = name, len(own)
		}
	}
	if len(steps) > length {
		sel.subtree = new(f.outline.Selector(steps[length:]))
	}
	return sel
}

func (sel selector) matches(s *configfile.Setting) bool { return sel.endsWithin(s, math.MaxInt) }

// endsWithin reports whether the subtree has a setting, and leaves at most that many of its keys below it.
func (sel selector) endsWithin(s *configfile.Setting, keys int) bool {
	if sel.subtree == nil {
		return false
	}
	below, ok := sel.subtree.Match(*s)
	return ok && below <= keys
}

// A selection is what the selectors of all files leave of them.
type selection struct {
	selectors map[*file][]selector
	profiles  []string // that are active; nil if none is selected
	// exclusions holds those of FILE#not:PATH, except the ones that only name a profile, which excludedProfiles has.
	exclusions       map[*file][]selector
	excludedProfiles []string
	hasJobs          bool // the product has options for each job
	// narrowed says of each role whether the selection has a setting in it. The other roles
	// are not restricted, so that a job keeps its defaults and its queue.
	narrowed [roleCount]bool
	// isNeighbour is for a part in which a selector names one option's own key. That chooses among
	// the values of the option, so the part's other options stay unless they are selected elsewhere.
	isNeighbour func(candidate) bool
}

func (r *reader) newSelection() selection {
	s := selection{selectors: map[*file][]selector{}, exclusions: map[*file][]selector{}}
	s.hasJobs = slices.ContainsFunc(r.wanted, func(o specs.Option) bool { return o.PerJob != nil })
	for _, f := range r.files {
		for _, text := range f.selectors {
			sel := r.selector(f, text)
			s.selectors[f] = append(s.selectors[f], sel)
			if sel.profile != "" {
				s.profiles = append(s.profiles, sel.profile)
			}
		}
		for _, text := range f.exclusions {
			if sel := r.selector(f, text); sel.isProfile() {
				s.excludedProfiles = append(s.excludedProfiles, sel.profile)
			} else {
				s.exclusions[f] = append(s.exclusions[f], sel)
			}
		}
	}
	return s
}

// narrow works out which roles the selectors restrict.
func (r *reader) narrow(s *selection) {
	selected := filter(r.named, func(c candidate) bool { return s.matches(c.located) })
	subjects := setOf(selected, subjectOf)
	parts := setOf(filter(selected, func(c candidate) bool { return s.pointsAtKey(c) && !c.in.Code }), r.idOf)
	s.isNeighbour = func(c candidate) bool {
		return len(parts) > 0 && c.option != nil && !subjects[subjectOf(c)] && parts[r.idOf(c)]
	}

	for _, c := range selected {
		s.narrowed[s.role(c)] = true
	}
	isInSelectedJob := func(c candidate) bool { return c.Job != "" && s.matches(c.located) }
	if s.hasJobs && r.settingsThat(isInSelectedJob) != nil { // it may have no option of its own
		s.narrowed[inJob] = true
	}
	if s.narrowed[jobDefault] {
		s.narrowed[perJob], s.narrowed[inJob] = true, true
	}
	if s.narrowed == [roleCount]bool{} {
		s.narrowed = [roleCount]bool{true, true, true, true}
	}
}

func (s *selection) role(c candidate) role {
	if s.hasJobs && c.Job != "" {
		return inJob
	}
	return c.job
}

func (s *selection) matches(l located) bool { return s.endsWithin(l, math.MaxInt) }

func (s *selection) endsWithin(l located, keys int) bool {
	return slices.ContainsFunc(s.selectors[l.in], func(sel selector) bool { return sel.endsWithin(l.Setting, keys) })
}

// matchesAny reports whether a selector has a setting in any of the files that it is given for.
func matchesAny(selectors map[*file][]selector, text string) bool {
	for f, own := range selectors {
		for _, sel := range own {
			hasCall := func(call *configfile.LockCall) bool { return sel.covers(&call.Setting) }
			hasCreation := func(creation *configfile.Creation) bool { return sel.covers(&creation.Setting) }
			hasSetting := func(s configfile.Setting) bool { return sel.covers(&s) }
			hasInclude := func(include configfile.Include) bool { return sel.covers(&include.Setting) }
			if sel.text == text && (slices.ContainsFunc(f.Includes, hasInclude) || slices.ContainsFunc(f.Settings, hasSetting) || slices.ContainsFunc(f.Locks, hasCall) || slices.ContainsFunc(f.Creations, hasCreation)) {
				return true
			}
		}
	}
	return false
}

// covers is like matches, but also for a line.
func (sel selector) covers(s *configfile.Setting) bool {
	return sel.line == s.Line && sel.line > 0 || sel.matches(s)
}

// excludes reports whether a FILE#not:PATH leaves a setting out.
func (s *selection) excludes(l located) bool {
	return slices.ContainsFunc(s.exclusions[l.in], func(sel selector) bool {
		isInProfile := sel.profile == "" || sel.profile == l.in.profile || slices.Contains(l.Part.Profiles(), sel.profile)
		return sel.covers(l.Setting) && isInProfile
	})
}

func (s *selection) restricts(f *file) bool {
	return slices.ContainsFunc(s.selectors[f], func(sel selector) bool { return sel.subtree != nil })
}

// keeps reports whether the subtrees and exclusions leave a setting in.
func (s *selection) keeps(c candidate) bool {
	isSelected := !s.restricts(c.in) || !s.narrowed[s.role(c)] || s.matches(c.located) || s.isNeighbour(c)
	return isSelected && !s.excludes(c.located)
}

// pointsAtKey reports whether a selector ends in the setting's own key.
func (s *selection) pointsAtKey(c candidate) bool { return s.endsWithin(c.located, 0) }

// joins reports whether the user has selected two settings separately, and so says that they
// belong together.
func (s *selection) joins(a, b candidate) bool {
	only := func(a, b candidate) bool {
		return slices.ContainsFunc(s.selectors[a.in], func(sel selector) bool { return sel.matches(a.Setting) && !sel.matches(b.Setting) })
	}
	return only(a, b) && only(b, a)
}

// pointsAt reports whether a selector names the key or its parent. That makes a generic
// name the product's.
func (s *selection) pointsAt(c candidate) bool {
	return s.pointsAtKey(c) || c.extra == "" && s.endsWithin(c.located, c.keys)
}

func (s *selection) hasLine(c candidate) bool {
	return slices.ContainsFunc(s.selectors[c.in], func(sel selector) bool { return sel.line == c.Line })
}

func (r *reader) findAndSelect() error {
	r.selection = r.newSelection()
	if name := r.onlyProfile(); name != "" {
		r.selection.profiles = append(r.selection.profiles, name)
	}
	if err := r.find(r.selection.pointsAt); err != nil {
		return err
	}
	if err := r.findLocks(); err != nil {
		return err
	}
	r.narrow(&r.selection)
	return nil
}

func (r *reader) validateSelectors() error {
	for _, f := range r.files {
		for _, sel := range r.selection.selectors[f] {
			if err := r.validate(f, sel); err != nil {
				return fmt.Errorf("%s: %w", phrase.Quote(f.name+"#"+sel.text), err)
			}
		}
		for _, sel := range r.selection.exclusions[f] {
			if !matchesAny(r.selection.exclusions, sel.text) {
				return fmt.Errorf("%s: %w", phrase.Quote(f.name+"#"+Exclusion+sel.text), r.unknownPath(f))
			}
		}
	}
	return nil
}

// validate rejects a selector that selects nothing. An overlay need not have the subtree,
// so it is enough that one of the files with that selector has.
func (r *reader) validate(f *file, sel selector) error {
	switch {
	case sel.line > 0:
		hasOption := slices.ContainsFunc(r.named, func(c candidate) bool { return c.in == f && c.Line == sel.line })
		hasLock := slices.ContainsFunc(r.locks, func(l lock) bool { return l.in == f && l.Line == sel.line })
		if !hasOption && !hasLock {
			return fmt.Errorf("line %d sets no option", sel.line)
		}
	case !sel.isProfile() && !matchesAny(r.selection.selectors, sel.text):
		return r.unknownPath(f)
	}
	return nil
}

func (r *reader) unknownPath(f *file) error {
	hint := ""
	if own := filter(r.named, func(c candidate) bool { return c.in == f && c.holder() != "" }); own != nil {
		hint = "; the options are in " + listed(mapped(atMost(maxChoices, firsts(own, candidate.holder)), candidate.holder))
	}
	if r.profiles != nil {
		hint += "; the profiles are " + listed(r.profiles)
	}
	return fmt.Errorf("no key, document, profile or job has that name%s", hint)
}

// holder returns the job, resource or keys that hold a setting, or "".
func (c candidate) holder() string {
	if names := c.in.outline.PartNames(c.Part); c.Part.Kind != "" && names != nil {
		return cmp.Or(c.Job, names[0])
	}
	return cmp.Or(c.Job, strings.Join(c.plainPath(1), "."))
}

// distinct returns the first setting with each value, up to one more than is allowed.
func distinct(all []candidate) []candidate {
	return atMost(maxValues+1, firsts(all, candidate.sighting))
}

// selectorsOf returns those that have a setting.
func (s *selection) selectorsOf(c candidate) []selector {
	return filter(s.selectors[c.in], func(sel selector) bool { return sel.covers(c.Setting) })
}
