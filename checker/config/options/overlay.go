package options

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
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
	isLaterLayer := d.in.isLayer() && c.in.isLayer() && slices.Index(v.files, d.in) > slices.Index(v.files, c.in)
	if !isLaterLayer {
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
		if !d.in.later || d.byCall || v.isGiven(*d.option) || d.Null || !v.inEffect(d.located) {
			continue
		}
		c, isSet := ofOption(values, d.option)
		if isSet && !clash(c, d) {
			continue
		}
		setsNoFlag := len(flagsOf(*d.option)) == 0 && d.isValid()
		if !isSet && (v.isDefault(d) || setsNoFlag) {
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

// patchesOf returns the operations in a file that may remove or replace one of some settings.
// Only Kustomize knows their target, so lockcheck does not apply them.
func patchesOf(f *file, settings []candidate) (all []candidate) {
	for _, s := range f.patches() {
		if n := slices.IndexFunc(settings, func(c candidate) bool { return f.patchTouches(s, c) }); n >= 0 {
			all = append(all, candidate{located: located{s, f}, match: match{option: settings[n].option}})
		}
	}
	return all
}

func isEmbedded(s *configfile.Setting) bool { return strings.HasPrefix(s.Address.String(), "patches") }

// patches returns the operations and directives, and the command lines and nulls of the strategic
// merge patches: those inside a kustomization, and resources without an image.
func (f *file) patches() (all []*configfile.Setting) {
	complete := map[*configfile.Part]bool{}
	for i := range f.Settings {
		s := &f.Settings[i]
		complete[s.Part] = complete[s.Part] || s.Key.Name == "image" || s.Key.Name == "selector"
	}
	for i := range f.Settings {
		s := &f.Settings[i]
		if s.Patches != nil {
			all = append(all, s)
			continue
		}
		replacesWhole := s.Null || s.Key.Name == "args" || s.Key.Name == "command"
		inPartialResource := f.later && s.Part.Kind != "" && !complete[s.Part]
		if replacesWhole && (isEmbedded(s) || inPartialResource) {
			patch := *s
			patch.Patches = configfile.ResourcePath(s.Address)
			if len(patch.Patches) > 0 {
				all = append(all, &patch)
			}
		}
	}
	return all
}

func (f *file) patchTouches(s *configfile.Setting, c candidate) bool {
	return c.in != f && c.Part.Kind != "" && s.Touches(c.Setting)
}

func (v *view) doubtPatches() {
	settings := slices.DeleteFunc(slices.Clone(v.kept[:min(len(v.kept), maxValues)]), func(c candidate) bool { return c.Part.Kind == "" || v.isGiven(*c.option) })
	if len(settings) == 0 || len(v.files) == 1 {
		return
	}
	resources := map[[2]string]*file{} // the first file of each
	for _, f := range slices.Backward(v.files) {
		for _, part := range f.outline.Parts() {
			resources[[2]string{part.Kind, part.Name}] = f
		}
	}
	for _, f := range v.files {
		var lost []candidate
		var first candidate
		own := v.where(func(c candidate) bool { return c.in == f })
		for _, s := range f.patches() {
			// Unless a patch names its resource, the kustomization chooses that.
			named := s.Part.Kind != "" && !isEmbedded(s) && (s.Key.Name == "patch" || resources[[2]string{s.Part.Kind, s.Part.Name}] != f)
			for _, c := range settings {
				_, repeated := ofOption(slices.Concat(own, lost), c.option)
				mayBeTarget := !named || s.Part.SameResource(c.Part)
				if !repeated && mayBeTarget && f.patchTouches(s, c) {
					if lost = append(lost, c); len(lost) == 1 {
						first = candidate{located: located{s, f}, match: match{option: c.option}}
					}
				}
			}
		}
		if lost != nil {
			d := v.pinnable(first, "the patch may remove or replace "+lost[0].origin())
			d.Answer = "check the output of `kustomize build` with --config -"
			// A patch may also put in a value that lockcheck cannot attribute to the option.
			d.lost, d.added = lost, []candidate{first}
			v.addDoubt(d)
		}
	}
}
