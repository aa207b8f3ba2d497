package options

import (
	"fmt"
	"slices"

	"lockcheck/checker/config/configfile"
)

// These select none of the profiles or cloud platforms that a file names, as in Spring.
const (
	defaultProfile = "default"
	noPlatform     = "none"
)

// namesIn returns the names that the files have conditions on, and then the name for none of them.
func namesIn(files []*file, of func(*configfile.Part) []string, none string) (names []string) {
	seen := map[string]bool{none: true}
	conditional := false
	for _, f := range files {
		for _, part := range f.outline.Parts() {
			for _, name := range of(part) {
				conditional = true
				if !seen[name] {
					seen[name], names = true, append(names, name)
				}
			}
		}
	}
	if conditional {
		names = append(names, none)
	}
	return names
}

// activate adds the profiles that Spring turns on with the given ones: those of
// spring.profiles.include and the members of their groups.
func (r *reader) activate(profiles []string) ([]string, error) {
	active := slices.Clone(profiles)
	for {
		added, unknown := r.activations(active)
		before := len(active)
		for _, name := range added {
			if !slices.Contains(active, name) && len(active) <= maxValues {
				active = append(active, name)
			}
		}
		if len(active) > maxValues {
			return nil, fmt.Errorf("%s: more than %d profiles are active", r.fileLabels(), maxValues)
		} else if len(active) > before {
			continue
		}
		i := slices.IndexFunc(r.named, func(c candidate) bool { return !c.Part.Applies(active) && !r.isGiven(*c.option) })
		if unknown != "" && i >= 0 {
			c := r.named[i]
			return nil, c.refuse(c.option, "%s%s applies if the placeholder at %s turns on its profile; resolve it", c.path(), c.shown(), unknown)
		}
		return active, nil
	}
}

// activations returns the profiles that the active ones turn on directly, and the place of a
// placeholder among them. Includes add up, but a later definition replaces a group.
func (r *reader) activations(active []string) (names []string, unknown string) {
	definers := map[string]*configfile.Part{}
	for _, f := range slices.Backward(r.files) {
		for _, part := range slices.Backward(f.outline.Parts()) {
			if part.Activations == nil || !part.Applies(active) {
				continue
			}
			for _, a := range part.Activations {
				if definers[a.Group] == nil {
					definers[a.Group] = part
				}
				if a.Group == "" || definers[a.Group] == part && slices.Contains(active, a.Group) {
					names = append(names, a.Profiles...)
					if a.Profiles == nil {
						unknown = fmt.Sprintf("%s:%d", f.name, a.Line)
					}
				}
			}
		}
	}
	return names, unknown
}

// unselected returns the names to choose from, or nil if the selection has one of them.
func (r *reader) unselected(names []string) []string {
	if slices.ContainsFunc(r.selection.profiles, func(name string) bool { return slices.Contains(names, name) }) {
		return nil
	}
	return names
}

// withSettings drops the last name, which stands for none of the others, if all parts need one of them.
func (r *reader) withSettings(names []string, needsName func(*configfile.Part) bool) []string {
	for _, f := range r.files {
		if slices.ContainsFunc(f.outline.Parts(), func(p *configfile.Part) bool { return !needsName(p) }) {
			return names
		}
	}
	return names[:max(min(1, len(names)), len(names)-1)]
}

// agreedView returns the view of the selected profiles and cloud platform. If either is not
// selected, all must give the same values, because the files do not say which one is deployed.
func (r *reader) agreedView() (*view, error) {
	profiles, platforms := r.unselected(r.profiles), r.unselected(r.platforms)
	profiles = r.withSettings(profiles, func(p *configfile.Part) bool { return p.Conditional() && p.Profiles() != nil })
	platforms = r.withSettings(platforms, func(p *configfile.Part) bool { return p.Platforms() != nil })
	if max(1, len(profiles))*max(1, len(platforms)) > maxValues {
		return nil, fmt.Errorf("%s: more than %d profiles; select one, as FILE#PROFILE", r.fileLabels(), maxValues)
	}
	var views []*view
	for i := range max(1, len(platforms)) {
		for j := range max(1, len(profiles)) {
			v, err := r.newView(slices.Concat(r.selection.profiles, profiles[j:min(j+1, len(profiles))], platforms[i:min(i+1, len(platforms))]))
			if err != nil {
				return nil, err
			}
			views = append(views, v)
			c, differs := r.difference(views[0], v)
			if !differs {
				c, differs = r.difference(v, views[0])
			}
			if differs && j == 0 {
				return nil, r.profileConflict(c, "on every cloud platform", platforms)
			} else if differs {
				return nil, r.profileConflict(c, "in every profile", profiles)
			}
		}
	}
	first := views[0]
	first.others = views[1:]
	values := distinct(first.kept)
	for _, c := range r.named { // a condition such as "a & b" holds for no single profile
		applies := func(v *view) bool { return c.Part.Applies(v.active) }
		same := func(d candidate) bool { return d.option == c.option && !clash(c, d) }
		if profiles == nil || r.isGiven(*c.option) || !r.selection.keeps(c) {
			continue
		}
		isCovered := slices.ContainsFunc(views, applies) || slices.ContainsFunc(values, same)
		mayBeDeployed := platforms != nil || c.Part.Platforms() == nil
		if !isCovered && mayBeDeployed {
			return nil, r.profileConflict(c, "in every profile", profiles)
		}
	}
	return first, nil
}

// difference returns a value that a has and b does not.
func (r *reader) difference(a, b *view) (candidate, bool) {
	theirs := distinct(b.kept)
	for _, c := range distinct(a.kept) {
		same := func(d candidate) bool { return d.option == c.option && !clash(c, d) }
		matters := !r.isGiven(*c.option) && (isSetting(*c.option) && (len(flagsOf(*c.option)) > 0 || c.option.Loop) || !c.isValid() || c.option.Untested != nil)
		if matters && !slices.ContainsFunc(theirs, same) {
			return c, true
		}
	}
	return candidate{}, false
}

func (r *reader) profileConflict(c candidate, where string, names []string) error {
	f := c.in
	if !c.Part.Conditional() {
		hasNames := func(p *configfile.Part) bool { return p.Profiles() != nil || p.Platforms() != nil }
		f = r.files[slices.IndexFunc(r.files, func(f *file) bool { return slices.ContainsFunc(f.outline.Parts(), hasNames) })]
	}
	e := c.refuse(c.option, "%s%s does not hold %s", c.path(), c.shown(), where)
	for _, name := range names[:min(len(names), maxChoices)] {
		e.Choices = append(e.Choices, r.arguments(map[*file][]string{f: append([]string{name}, f.selectors...)}))
	}
	return e
}
