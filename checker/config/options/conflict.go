package options

import (
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
)

// maxChoices is the number of alternatives that a message lists.
const maxChoices = 12

func (v *view) conflict(c, earlier candidate) error {
	remedy, choices := "; remove one of them", v.choices(c, earlier)
	looksLikeOverride := c.in != earlier.in && c.Address.String() == earlier.Address.String()
	if looksLikeOverride && c.in.keepsDots() && !sameKey(c.located, earlier.in, earlier.Address) {
		remedy, choices = "; Helm does not split a key at its dots, so nest both alike", nil
	} else if choices != nil {
		remedy = ""
	}
	e := c.refuse(c.option, "%s%s conflicts with %s: %s%s%s", c.path(), c.shown(), earlier.place(), earlier.path(), earlier.shown(), remedy)
	e.Sources, e.Choices = append(e.Sources, earlier.errorSource()), choices
	return e
}

func (v *view) rivals(c candidate) []candidate {
	clashes := map[sighting]bool{}
	return slices.DeleteFunc(slices.Clone(v.kept), func(d candidate) bool {
		if _, known := clashes[d.sighting()]; !known {
			clashes[d.sighting()] = clash(c, d)
		}
		return !clashes[d.sighting()]
	})
}

// choices returns the files that select each value of two clashing settings' options. It has none
// if one program may get both values, because a selector would then hide one that is deployed.
func (v *view) choices(a, b candidate) (all [][]string) {
	for _, c := range v.kept[:min(len(v.kept), maxValues)] {
		isInvolved := c.option == a.option || c.option == b.option
		if !isInvolved || !c.isValid() || len(all) == maxChoices {
			continue
		}
		rivals := v.rivals(c)
		if slices.ContainsFunc(rivals, func(d candidate) bool { return v.mayShareProgram(c, d) }) {
			continue
		}
		if choice := v.choose(c, rivals); choice != nil && !slices.ContainsFunc(all, func(known []string) bool { return slices.Equal(known, choice) }) {
			all = append(all, choice)
		}
	}
	return all
}

func (v *view) mayShareProgram(c, d candidate) bool {
	s, t := v.site(c), v.site(d)
	if s.component == t.component {
		return (c.in != d.in || c.Part == d.Part) && (s.prefix == t.prefix || s.prefix == "" || t.prefix == "")
	}
	return s.passesTo(t) || t.passesTo(s)
}

// choose returns the files with the selectors that keep c and leave out its rivals, or nil.
func (v *view) choose(c candidate, rivals []candidate) []string {
	for _, leaf := range []bool{false, true} {
		text := v.selectorFor(c, rivals, leaf)
		namesKeyInCode := leaf && c.in.Code
		if len(rivals) > 0 && text != "" && !namesKeyInCode {
			if texts, ok := v.complete(c, text, rivals); ok {
				return v.arguments(texts)
			}
		}
	}
	return nil
}

// replacing returns the selectors of the files that need text in order to keep c and leave
// out its rivals.
func (v *view) replacing(c candidate, text string, rivals []candidate) map[*file][]string {
	addresses := map[string]bool{}
	for _, rival := range rivals {
		addresses[rival.Address.String()] = true
	}
	unwanted := slices.DeleteFunc(slices.Clone(v.named), func(d candidate) bool { return !addresses[d.Address.String()] }) // also those overridden
	texts := map[*file][]string{}
	for _, d := range append([]candidate{c}, rivals...) {
		if texts[d.in] == nil {
			texts[d.in] = append(v.retained(d.in, unwanted), text)
		}
	}
	for _, f := range slices.Backward(v.files) { // an overridden value would return without its overlay's
		if texts[f] == nil && slices.ContainsFunc(v.overlays[f], func(overlay *file) bool { return texts[overlay] != nil }) {
			texts[f] = append(v.retained(f, v.named), text)
		}
	}
	v.replaceOrphans(texts, text)
	return texts
}

// complete adds to text the selectors that keep the options which belong neither to c nor to
// a rival, such as those of a server.
func (v *view) complete(c candidate, text string, rivals []candidate) (map[*file][]string, bool) {
	contested, texts := append([]candidate{c}, rivals...), v.replacing(c, text, rivals)
	theirs := map[*file][]string{}
	for _, rival := range rivals[:min(len(rivals), maxValues)] {
		own := v.selectorFor(rival, []candidate{c}, false)
		for f := range texts {
			if own != "" {
				theirs[f] = appendNew(theirs[f], own)
			}
		}
	}
	others := v.newSelection(theirs)
	for range maxChoices {
		trial := v.trial(texts)
		if slices.ContainsFunc(rivals, trial.keeps) || v.isUndoneBy(trial) {
			return nil, false
		}
		kept := v.where(trial.keeps)
		i := slices.IndexFunc(v.kept, func(d candidate) bool {
			_, set := ofOption(kept, d.option)
			return !set && isSetting(*d.option) && (!others.matches(d.located) && !v.apart(c, d) || v.completes(c, d))
		})
		if i < 0 {
			return texts, true
		}
		lost := v.kept[i]
		extra := v.selectorFor(lost, contested, true)
		if extra == "" || texts[lost.in] == nil {
			break
		}
		texts[lost.in] = append(texts[lost.in], extra)
	}
	return nil, false
}

// isUndoneBy reports whether another selection brings back what the user has left out.
func (v *view) isUndoneBy(trial *selection) bool {
	return slices.ContainsFunc(v.outside, func(c candidate) bool { return trial.keeps(c) && !v.selection.keeps(c) }) ||
		slices.ContainsFunc(v.kept, func(c candidate) bool { return v.selection.hasLine(c) && !trial.keeps(c) })
}

// replaceOrphans replaces by text each selector that was valid only because another file
// had it too, and no longer has.
func (r *reader) replaceOrphans(changed map[*file][]string, text string) {
	trial := r.trial(changed)
	for _, f := range r.files {
		var texts []string
		orphaned := false
		for _, sel := range trial.selectors[f] {
			if sel.subtree != nil && !trial.matchesAny(sel.text) {
				sel.text, orphaned = text, true
			}
			texts = append(texts, sel.text)
		}
		if orphaned {
			changed[f] = texts
		}
	}
}

// trial returns the selection in which some files have other selectors.
func (r *reader) trial(changed map[*file][]string) *selection {
	s := r.newSelection(r.selectorsWith(changed))
	r.narrow(&s)
	return &s
}

// selectorsWith returns the selectors of all files, with other ones for some.
func (r *reader) selectorsWith(changed map[*file][]string) map[*file][]string {
	texts := map[*file][]string{}
	for _, f := range r.files {
		texts[f] = f.selectors
		if changed[f] != nil {
			texts[f] = changed[f]
		}
	}
	return texts
}

// retained returns what can stay of a file's selectors if some settings must go.
func (r *reader) retained(f *file, unwanted []candidate) (texts []string) {
	for _, sel := range r.selection.selectors[f] {
		if !slices.ContainsFunc(unwanted, func(c candidate) bool { return c.in == f && sel.matches(c.Setting) }) {
			texts = append(texts, sel.text)
		} else if sel.profile != "" {
			texts = append(texts, sel.profile)
		}
	}
	return texts
}

// selectorFor returns the widest selector that has c and none of the unwanted settings, or
// "". It names c's own key only if leaf allows that.
func (r *reader) selectorFor(c candidate, unwanted []candidate, leaf bool) string {
	for _, text := range c.selectors(leaf) {
		selects := func(d candidate) bool { return r.selector(d.in, text).matches(d.Setting) }
		selectsByPath := selects(c) && r.selector(c.in, text).profile == ""
		if selectsByPath && !slices.ContainsFunc(unwanted, selects) && !strings.Contains(text, "$") {
			return text
		}
	}
	return ""
}

// selectors returns the ways to name what holds a setting. Names come before numbers,
// which change when the file is edited.
func (c candidate) selectors(leaf bool) (all []string) {
	const shortPath, longPath = 3, 20
	path := c.Address.Names()
	last := len(path) - 1
	if !leaf {
		path = path[:max(0, len(path)-c.keys)]
	}
	var keys []string
	for n := 1; n <= min(len(path), longPath); n++ {
		if n > shortPath && !isNumber(path[n-1]) {
			keys = append(keys, path[n-1])
		}
		keys = append(keys, strings.Join(path[:n], "."))
	}
	if words := splitWords(c.extra); words != nil && last >= 0 && c.keys == 1 && !c.Key.IsConcealed() { // WEB of WEB_LEASE_DURATION
		name := c.Key.Name
		end := strings.Index(strings.ToLower(name), words[len(words)-1]) + len(words[len(words)-1])
		keys = append(keys, name[:min(end, len(name))])
	}
	if c.Job != "" {
		all = append(all, c.Job)
	}
	parts := c.in.outline.PartNames(c.Part)
	if c.Part.Kind == "" {
		all = append(all, keys...)
	}
	all = append(all, parts...)
	for _, part := range parts {
		for _, key := range keys {
			all = append(all, part+"."+key)
		}
	}
	return slices.DeleteFunc(append(all, keys...), func(text string) bool { return len(configfile.Steps(text)) == 0 })
}

// arguments returns all files as FILE or FILE#PATH, some of them with other selectors.
func (r *reader) arguments(changed map[*file][]string) (all []string) {
	texts := r.selectorsWith(changed)
	for _, f := range r.files {
		if texts[f] == nil { // an empty list leaves the file out
			all = append(all, f.argument)
		}
		for _, text := range texts[f] {
			all = appendNew(all, f.argument+"#"+text)
		}
	}
	return all
}

// listed joins the first names of a list.
func listed(names []string) string {
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, phrase.Quote(name))
	}
	return phrase.First(quoted, maxChoices)
}
