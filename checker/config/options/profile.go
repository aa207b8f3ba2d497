package options

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
)

// These select none of the profiles or cloud platforms that a file names, as in Spring.
const (
	defaultProfile = "default"
	noPlatform     = "none"
)

// namesIn returns the names that the files have conditions on, and then the name for none of them.
func namesIn(files []*file, of func(*file, *configfile.Part) []string, none string) (names []string) {
	for _, f := range files {
		for _, part := range f.outline.Parts() {
			names = append(names, of(f, part)...)
		}
	}
	if names == nil {
		return nil
	}
	return append(firsts(filter(names, func(name string) bool { return name != none }), strings.Clone), none)
}

func profilesOf(f *file, p *configfile.Part) []string {
	if f.profile == "" {
		return p.Profiles()
	}
	return append(p.Profiles(), f.profile)
}

func platformsOf(_ *file, p *configfile.Part) []string { return p.Platforms() }

// applies reports whether a document of the file counts with some profiles.
func (f *file) applies(p *configfile.Part, active []string) bool {
	return (f.profile == "" || slices.Contains(active, f.profile)) && p.Applies(active)
}

// declaredProfiles returns those of spring.profiles.active, with "" for a placeholder.
func (r *reader) declaredProfiles() (names []string) {
	for s := range settingsIn(r.files) {
		if s.in.Code || !strings.HasSuffix(Fold(s.Key.Name), "active") || !strings.HasSuffix(Fold(s.Key.String()), "springprofilesactive") {
			continue
		}
		names = append(names, s.Strings...)
		names = append(names, splitList(s.Value)...)
		if s.Kind == configfile.Placeholder {
			names = append(names, "")
		}
	}
	return names
}

// onlyProfile returns the profile that the user has selected by giving its file and no other, or "".
func (r *reader) onlyProfile() string {
	if len(r.unselected(r.profiles)) != 2 { // with the default
		return ""
	}
	name := r.profiles[0]
	included, _ := r.activations([]string{name})
	activatesOther := slices.ContainsFunc(slices.Concat(r.declaredProfiles(), included), func(other string) bool { return other != name })
	if activatesOther || !slices.ContainsFunc(r.files, func(f *file) bool { return f.profile == name }) {
		return ""
	}
	return name
}

// activate adds the profiles that Spring turns on with the given ones: those of
// spring.profiles.include and the members of their groups.
func (r *reader) activate(profiles []string) ([]string, error) {
	active := slices.Clone(profiles)
	for {
		added, unknown := r.activations(active)
		before := len(active)
		if active = appendNew(active, added...); len(active) > maxValues {
			return nil, fmt.Errorf("%s: more than %d profiles are active", r.fileLabels(), maxValues)
		} else if len(active) > before {
			continue
		}
		i := slices.IndexFunc(r.named, func(c candidate) bool { return !c.in.applies(c.Part, active) && !r.isGiven(*c.option) })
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
			if part.Activations == nil || !f.applies(part, active) {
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

// choicesOf returns each way to add one of some names, unless one is selected. The last name stands for none
// of the others, which is no choice if every document needs one.
func (r *reader) choicesOf(names []string, needsName func(*file, *configfile.Part) bool) (all [][]string) {
	isUnconditional := func(f *file) bool {
		return slices.ContainsFunc(f.outline.Parts(), func(p *configfile.Part) bool { return !needsName(f, p) })
	}
	names = r.unselected(names)
	if len(names) > 1 && !slices.ContainsFunc(r.files, isUnconditional) {
		names = names[:len(names)-1]
	}
	if names == nil {
		return [][]string{nil}
	}
	return slices.Collect(slices.Chunk(names, 1))
}

// profileChoices returns the profiles with which the files may be deployed, beside the selected ones.
func (r *reader) profileChoices() [][]string {
	all := r.choicesOf(r.profiles, func(f *file, p *configfile.Part) bool {
		return f.profile != "" || p.Conditional() && p.Profiles() != nil
	})
	isOpen := r.unselected(r.profiles) != nil
	for _, c := range r.named {
		// No single profile meets "a & b", and a profile's file counts even if another one is selected.
		needed := profilesOf(c.in, c.Part)
		if !isOpen && c.in.profile != "" {
			needed = []string{c.in.profile}
		}
		applies := func(choice []string) bool {
			active, _ := r.activate(slices.Concat(r.selection.profiles, choice, c.Part.Platforms()))
			return c.in.applies(c.Part, active)
		}
		if (isOpen || c.in.profile != "") && needed != nil && len(all) <= maxValues && !slices.ContainsFunc(all, applies) {
			all = append(all, subsetThat(applies, needed)...)
		}
	}
	return all
}

// subsetThat returns a list with the first subset of some names that meets a condition, or an empty one.
func subsetThat(meets func([]string) bool, names []string) [][]string {
	const most = 8
	for members := range 1 << min(len(names), most) {
		var subset []string
		for i, name := range names {
			if i >= most || members&(1<<i) != 0 {
				subset = append(subset, name)
			}
		}
		if meets(subset) {
			return [][]string{subset}
		}
	}
	return nil
}

// addViews adds a view for each profile and cloud platform that may be deployed, and returns the first.
func (r *reader) addViews() (*view, error) {
	profiles := r.profileChoices()
	platforms := r.choicesOf(r.platforms, func(_ *file, p *configfile.Part) bool { return p.Platforms() != nil })
	if len(profiles)*len(platforms) > maxValues {
		return nil, fmt.Errorf("%s: more than %d profiles; select one, as FILE#PROFILE", r.fileLabels(), maxValues)
	}

	for _, platform := range platforms {
		for _, profile := range profiles {
			choice := slices.Concat(profile, platform)
			if slices.ContainsFunc(choice, r.leavesOutProfile) {
				continue
			}
			v, err := r.newView(choice)
			if err != nil {
				return nil, err
			}
			r.views = append(r.views, v)
		}
	}
	if r.views == nil {
		return nil, fmt.Errorf("%s: every profile is left out", r.fileLabels())
	}
	return r.views[0], nil
}

func (r *reader) leavesOutProfile(name string) bool {
	return slices.Contains(r.selection.excludedProfiles, name) || r.isSettled(r.profilePin(name))
}

// profilePin returns the pin with which a gate leaves a profile or a cloud platform out.
func (r *reader) profilePin(name string) report.Occurrence {
	return report.Occurrence{File: r.files[0].name, Key: "the profile " + name + report.DoubtPlace, Line: 1, Selected: true, IsDoubt: true, LeavesOut: true}
}
