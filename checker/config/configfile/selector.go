package configfile

import (
	"slices"
	"strconv"
	"strings"
)

// Steps splits a selector or a name at the dots, slashes and brackets, so that
// Deployment/web, items[0] and a name with dots need no quoting rules.
func Steps(names ...string) (steps []string) {
	for _, name := range names {
		steps = append(steps, strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("./[]", r) })...)
	}
	return steps
}

// An Outline holds what is needed to interpret the selectors of a document.
type Outline struct {
	parts    []*Part
	numbered bool
	topLevel map[string]bool
}

// Outline returns the document's outline.
func (d *Document) Outline() Outline {
	o := Outline{numbered: d.Parts > 1, topLevel: map[string]bool{}}
	seen := map[*Part]bool{}
	for _, s := range d.Settings {
		if !seen[s.Part] {
			seen[s.Part], o.parts = true, append(o.parts, s.Part)
		}
		if !d.Code && s.Address != nil {
			o.topLevel[strings.ToLower(s.Address.Path(maxKeys)[0])] = true
		}
	}
	return o
}

// Parts returns the parts that have settings, in file order.
func (o Outline) Parts() []*Part { return o.parts }

// IsTopLevel reports whether a name is a key at the top level, in upper or lower case.
func (o Outline) IsTopLevel(name string) bool { return o.topLevel[strings.ToLower(name)] }

// ResourceNames returns the selectors of a part's resource, if it has a name.
func (p *Part) ResourceNames() (names []string) {
	if p.Kind != "" && !placeholder().MatchString(p.Name) {
		names = append(names, strings.TrimSuffix(p.Kind+"/"+p.Name, "/"))
		if p.Namespace != "" && !placeholder().MatchString(p.Namespace) {
			names = append(names, p.Kind+"/"+p.Namespace+"/"+p.Name)
		}
	}
	return names
}

// PartNames returns the selectors of a part: those of its resource, and its number.
func (o Outline) PartNames(p *Part) []string {
	names := p.ResourceNames()
	if names == nil && p.Kind != "" { // its name is a placeholder
		names = append(names, p.Kind)
	}
	if o.numbered {
		names = append(names, strconv.Itoa(p.Number))
	}
	return names
}

// A Selector picks the settings in a part, below a run of keys, or both.
type Selector struct {
	parts    map[*Part]bool // nil for all
	keys     []string
	anchored bool // the keys begin at the top level
}

// Selector interprets steps. They may begin with a document's number or resource. The keys
// after that begin at the top level if the first is a key there, and otherwise anywhere.
func (o Outline) Selector(steps []string) Selector {
	sel := Selector{keys: steps}
	for _, part := range o.parts {
		names := o.PartNames(part)
		if len(steps) > 0 && !o.IsTopLevel(steps[0]) {
			names = append(names, part.Name, part.Kind)
		}
		for _, name := range names {
			prefix := Steps(name)
			if rest := len(steps) - len(prefix); len(prefix) > 0 && HasSteps(steps, prefix) && rest <= len(sel.keys) {
				if rest < len(sel.keys) {
					sel.parts, sel.keys = map[*Part]bool{}, steps[len(prefix):]
				}
				sel.parts[part] = true
			}
		}
	}
	sel.anchored = len(sel.keys) > 0 && o.IsTopLevel(sel.keys[0])
	return sel
}

// HasSteps reports whether a path begins with the steps, in upper or lower case.
func HasSteps(path, steps []string) bool {
	return len(path) >= len(steps) && slices.EqualFunc(path[:len(steps)], steps, strings.EqualFold)
}

// Match reports whether a setting is selected, and how many of its keys are below the
// selection. The last step may be the first words of the last key, as WEB is of WEB_TTL.
func (sel Selector) Match(s Setting) (below int, ok bool) {
	if sel.parts != nil && !sel.parts[s.Part] {
		return 0, false
	}
	path, n := Steps(s.Address.Names()...), len(sel.keys)
	for start := 0; start+n <= len(path) && (start == 0 || !sel.anchored); start++ {
		rest := path[start:]
		if HasSteps(rest, sel.keys) {
			return len(rest) - n, true
		}
		endsAtValue := len(rest) == n && s.Kind != Collection
		if endsAtValue && HasSteps(rest, sel.keys[:n-1]) && beginsWithWords(rest[n-1], sel.keys[n-1]) {
			return 1, true
		}
	}
	return 0, false
}

func beginsWithWords(key, words string) bool {
	n := len(words)
	if len(key) <= n || !strings.EqualFold(key[:n], words) {
		return false
	}
	isUpper := func(c byte) bool { return 'A' <= c && c <= 'Z' }
	return key[n] == '_' || key[n] == '-' || isUpper(key[n]) && !isUpper(key[n-1])
}
