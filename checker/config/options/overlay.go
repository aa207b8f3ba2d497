package options

import (
	"fmt"
	"slices"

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
	lostSwitches := slices.DeleteFunc(slices.Clone(v.dropped), func(d droppedSetting) bool { return !d.isRequired() || !d.isValid() })
	if len(lostSwitches) == 0 {
		return nil
	}
	restored, configured := map[component]bool{}, map[component]bool{}
	for _, c := range v.kept {
		id := v.site(c).component
		restored[id], configured[id] = restored[id] || c.isRequired(), true
	}
	for _, lost := range lostSwitches[:min(len(lostSwitches), maxValues)] {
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

// A droppedSetting is one that an overlay removes without a value in its place.
type droppedSetting struct {
	candidate
	by located
}

// doubtDropped handles a component that is back at the default, because an overlay has dropped an option
// which another component still sets.
func (v *view) doubtDropped() {
	effective := v.effective()
	owners := map[string][]candidate{} // by subject
	for _, c := range effective {
		owners[subjectOf(c)] = append(owners[subjectOf(c)], c)
	}

	var components []component
	first, lost := map[component]droppedSetting{}, map[component][]candidate{}
	for _, dropped := range v.dropped {
		s, others := v.site(dropped.candidate), owners[subjectOf(dropped.candidate)]
		reaches := func(c candidate) bool { return v.site(c).component == s.component || v.site(c).passesTo(s) }
		if others == nil || s.template || s.global || v.isDefault(others[0]) || len(components) == maxValues || slices.ContainsFunc(others, reaches) {
			continue
		}
		if lost[s.component] == nil {
			components = append(components, s.component)
			first[s.component] = dropped
		}
		lost[s.component] = append(lost[s.component], others[0])
	}

	for _, id := range components {
		dropped := first[id]
		by := candidate{located: dropped.by}
		d := v.pinnable(by, fmt.Sprintf("%s drops %s, so the default applies there", by.path(), dropped.origin()))
		d.Answer = checkAlone("the other component", v.choose(lost[id][0], []candidate{dropped.candidate}))
		d.lost, d.Remedy = lost[id], "repeat it"
		v.addDoubt(d)
	}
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
