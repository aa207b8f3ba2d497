package options

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/internal/config/configfile"
	"lockcheck/checker/report/phrase"
)

// An overlay can change an option without overriding its key. This file refuses those cases,
// because the base's value would otherwise be checked.

// isRequired reports whether a setting is a switch without which there is no lock.
func (c candidate) isRequired() bool {
	return len(c.option.Values) == 1 && c.option.Values["true"] != nil && !isSetting(*c.option)
}

// rejectLostSwitches handles an overlay that replaces a list and does not repeat --leader-elect.
// Whether the lock is then on depends on the program.
func (v *view) rejectLostSwitches() error {
	if len(v.lostSwitches) == 0 {
		return nil
	}
	restored, configured := map[component]bool{}, map[component]bool{}
	for _, c := range v.kept {
		id := v.site(c).component
		restored[id], configured[id] = restored[id] || c.isRequired(), true
	}
	for _, lost := range v.lostSwitches {
		c, s := lost.candidate, v.site(lost.candidate)
		elsewhere := slices.ContainsFunc(v.kept, func(d candidate) bool {
			t := v.site(d)
			return isSetting(*d.option) && !configured[s.component] && !t.passesTo(s) && !s.passesTo(t) && (t.container || t.path != "")
		})
		if !restored[s.component] && !elsewhere {
			return candidate{located: lost.by}.refuse(c.option, "%s drops %s of %s, without which there may be no lock; repeat it",
				phrase.Quote(lost.by.Address.Name), c.keyName(), c.place())
		}
	}
	return nil
}

// A lostSwitch is a required switch, and the setting that removes it.
type lostSwitch struct {
	candidate
	by located
}

// shadows reports whether d is an overlay's setting of c's component, under the option's own name.
func (v *view) shadows(d, c candidate) bool {
	if d.option == nil || !d.in.isLayer() || !c.in.isLayer() || slices.Index(v.files, d.in) <= slices.Index(v.files, c.in) {
		return false
	}
	s, t := v.site(d), v.site(c)
	return s.component == t.component && s.prefix == t.prefix
}

// rejectUnselectedOverlays handles an overlay that configures the selected component in
// another place, such as its extraArgs.
func (v *view) rejectUnselectedOverlays() error {
	values := distinct(v.kept)
	for _, d := range v.outside {
		if !d.in.later || v.isGiven(*d.option) || d.Null || !v.inEffect(d.located) {
			continue
		}
		c, isSet := ofOption(values, d.option)
		if isSet && !clash(c, d) || !isSet && (v.isDefault(d) || len(flagsOf(*d.option)) == 0 && d.isValid()) {
			continue
		}
		hidden := !v.selection.keeps(d) && (isSet && v.shadows(d, c) || !isSet && slices.ContainsFunc(values, func(c candidate) bool { return v.shadows(d, c) }))
		switch {
		case hidden && isSet:
			return d.refuse(d.option, "%s%s is outside the selection, but may override %s; set it in one place", d.path(), d.shown(), c.origin())
		case hidden:
			return d.refuse(d.option, "%s%s is outside the selection, but belongs to the same component; select it too", d.path(), d.shown())
		case isSet && d.in != c.in && !v.apart(c, d) && d.Job == "":
			v.note(d, "", fmt.Sprintf("%s: %s is outside the selection. The result assumes that it does not override %s.", d.place(), d.path(), c.origin()))
		}
	}
	return nil
}

// maxPatches is the number of operations that a file's patches may have.
const maxPatches = 1000

// rejectPatches handles the patches that only Kustomize can apply, because their effect
// depends on the kustomization.
func (v *view) rejectPatches() error {
	resources := slices.DeleteFunc(slices.Clone(v.kept), func(c candidate) bool { return c.Part.Kind == "" || v.isGiven(*c.option) })
	if len(resources) == 0 || len(v.files) == 1 {
		return nil
	}
	shifts, layers := 0, 0
	for _, f := range v.files {
		for _, patch := range f.Patches {
			if patch.Shifts {
				shifts++
			}
		}
		if slices.ContainsFunc(f.outline.Parts(), func(p *configfile.Part) bool { return p.Kind == resources[0].Part.Kind }) {
			layers++
		}
	}
	for _, f := range v.files {
		patches := slices.Concat(f.Patches, v.untargetedPatches(f))
		if len(patches) > maxPatches {
			return fmt.Errorf("%s: more than %d patches; give the output of `kustomize build` instead", f.name, maxPatches)
		}
		own := v.where(func(d candidate) bool { return d.in == f })
		for _, c := range resources {
			if d, repeated := ofOption(own, c.option); c.in == f || repeated && !clash(c, d) {
				continue
			}
			address := c.Address.Segments()
			for _, patch := range patches {
				positions := layers == 1 && (shifts == 0 || shifts == 1 && patch.Shifts) // as they are in c's file
				if (patch.Part == nil || patch.Part.SameResource(c.Part)) && patch.Touches(address, positions) {
					at := candidate{located: located{&configfile.Setting{Key: c.Key, Address: c.Address, Line: patch.Line}, f}}
					return at.refuse(c.option, "the patch may remove or replace %s; check the output of `kustomize build` instead", c.origin())
				}
			}
		}
	}
	return nil
}

// untargetedPatches returns the command lines and nulls of the strategic merge patches whose
// name does not say what they apply to: those inside a kustomization, and those that have
// neither an image nor a resource of their name in an earlier file.
func (v *view) untargetedPatches(f *file) (patches []configfile.Patch) {
	complete := map[*configfile.Part]bool{}
	for i := range f.Settings {
		s := &f.Settings[i]
		complete[s.Part] = complete[s.Part] || s.Key.Name == "image" || s.Key.Name == "selector"
	}
	named := map[string]bool{}
	for _, earlier := range v.files[:slices.Index(v.files, f)] {
		for _, part := range earlier.outline.Parts() {
			named[part.Kind+"/"+part.Name] = true
		}
	}
	for i := range f.Settings {
		s := &f.Settings[i]
		if !s.Null && s.Key.Name != "args" && s.Key.Name != "command" {
			continue
		}
		embedded := strings.HasPrefix(s.Address.String(), "patches")
		if embedded || f.later && s.Part.Kind != "" && !complete[s.Part] && !named[s.Part.Kind+"/"+s.Part.Name] {
			if path := configfile.ResourcePath(s.Address); len(path) > 0 {
				patches = append(patches, configfile.Patch{Path: path, Line: s.Line})
			}
		}
	}
	return patches
}
