package options

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/internal/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// maxChoices is the number of alternatives that a message lists.
const maxChoices = 12

func (r *reader) conflict(v *view, c, earlier candidate) error {
	describe := func(c candidate) string { return c.place() + ": " + c.path() + c.shown() }
	remedy := "give the value with --" + c.option.Name
	paths, lines := v.choices(c, earlier)
	if paths != nil {
		remedy = "select one with " + listed(paths, nil, " or ") + ", or " + remedy
	} else {
		remedy = "remove one of them, or " + remedy
	}
	if c.in != earlier.in && c.Address.String() == earlier.Address.String() && c.in.keepsDots() && !sameKey(c.located, earlier.in, earlier.Address) {
		remedy, lines = "Helm does not split a key at its dots, so nest both alike, or give the value with --"+c.option.Name, nil
	}
	remedy += byLine(lines)
	return &report.SourceError{
		Sources: []report.Source{c.errorSource(), earlier.errorSource()},
		Err:     fmt.Errorf("%s conflicts with %s; %s", describe(c), describe(earlier), remedy),
	}
}

// byLine offers the lines last, because an edit above one moves it to another setting.
func byLine(choices []string) string {
	if choices == nil {
		return ""
	}
	return ". For a single run, select a line with " + listed(choices, nil, " or ")
}

// alternatives returns the end of an error about a setting, which says how else to avoid it.
func (r *reader) alternatives(v *view, c candidate) string {
	if !isSetting(*c.option) {
		if c.option.Values["true"] != nil {
			return fmt.Sprintf(". If it is turned on elsewhere, give --%s true", c.option.Name)
		}
		return ""
	}
	paths, lines := v.choices(c, c)
	if paths == nil {
		return byLine(lines)
	}
	return ", or select another with " + listed(paths, nil, " or ") + byLine(lines)
}

// exclusion returns the end of an error about a setting that is no option, if a selector
// leaves it out and keeps all options.
func (r *reader) exclusion(v *view, c candidate) string {
	var texts []string
	for _, option := range v.kept {
		if option.in != c.in || slices.ContainsFunc(texts, func(text string) bool { return r.selector(c.in, text).matches(option.Setting) }) {
			continue
		}
		text := r.selectorFor(option, []candidate{c}, false)
		if text == "" || len(texts) == maxChoices {
			return ""
		}
		texts = append(texts, text)
	}
	if texts == nil {
		return ""
	}
	return ", or leave it out with " + arguments(c.in, append(r.retained(c.in, []candidate{c}), texts...))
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

// choices returns, for each value of two clashing settings' options, the arguments that select
// it by its path, or else by its line.
func (v *view) choices(a, b candidate) (paths, lines []string) {
	tried := 0
	for _, c := range v.kept {
		if c.option != a.option && c.option != b.option || !c.isValid() {
			continue
		}
		tried++
		if len(paths)+len(lines) > maxChoices || tried > maxValues {
			break
		}
		rivals := v.rivals(c)
		list, choice := &paths, v.chooseByPath(c, rivals, true)
		if choice == "" {
			list, choice = &lines, chooseByLine(c, rivals)
		}
		if choice != "" && !slices.Contains(*list, choice) {
			*list = append(*list, choice)
		}
	}
	return paths, lines
}

// chooseByPath returns the arguments that keep c and leave out its rivals, or "". They take the
// place of those for the same files, and name c's own key only if ownKey allows that.
func (v *view) chooseByPath(c candidate, rivals []candidate, ownKey bool) string {
	if len(rivals) == 0 || slices.ContainsFunc(rivals, func(d candidate) bool { return v.shadows(d, c) }) {
		return ""
	}
	for _, leaf := range []bool{false, true} {
		text := v.selectorFor(c, rivals, leaf)
		if text == "" || leaf && (!ownKey || c.in.Code) {
			continue
		}
		if texts, ok := v.complete(c, text, rivals); ok {
			var words []string
			for _, f := range v.files {
				if texts[f] != nil {
					words = append(words, arguments(f, texts[f]))
				}
			}
			return strings.Join(words, " ")
		}
	}
	return ""
}

func chooseByLine(c candidate, rivals []candidate) string {
	if len(rivals) == 0 || slices.ContainsFunc(rivals, func(d candidate) bool { return d.in == c.in && d.Line == c.Line }) {
		return ""
	}
	return arguments(c.in, append(slices.Clone(c.in.selectors), fmt.Sprintf("L%d", c.Line)))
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
			if own != "" && !slices.Contains(theirs[f], own) {
				theirs[f] = append(theirs[f], own)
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
	texts := map[*file][]string{}
	for _, f := range r.files {
		texts[f] = f.selectors
		if changed[f] != nil {
			texts[f] = changed[f]
		}
	}
	s := r.newSelection(texts)
	r.narrow(&s)
	return &s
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
		if selects(c) && r.selector(c.in, text).profile == "" && !slices.ContainsFunc(unwanted, selects) && !strings.Contains(text, "$") {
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
	if words := splitWords(c.extra); words != nil && last >= 0 && c.keys == 1 { // WEB of WEB_LEASE_DURATION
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

// arguments returns the flags that give a file with its selectors.
func arguments(f *file, selectors []string) string {
	var words []string
	for _, text := range selectors {
		if word := "--config " + phrase.Shell(f.argument+"#"+text); !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

// listed joins the first items of a list, each formatted if format is set.
func listed(items []string, format func(string) string, separator string) string {
	shown := slices.Clone(items[:min(len(items), maxChoices)])
	for i := 0; i < len(shown) && format != nil; i++ {
		shown[i] = format(shown[i])
	}
	if len(items) > len(shown) {
		shown = append(shown, "another")
	}
	return strings.Join(shown, separator)
}
