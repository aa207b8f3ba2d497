package configfile

import (
	"slices"

	"lockcheck/specs"
)

// An UncoveredUse is a place in code with the name of a feature that a product's model does not cover.
type UncoveredUse struct {
	*specs.Uncovered
	Setting        // only its place; the key is the name
	Holder  string // see [LockCall]
}

var uncoveredByName = indexOf(specs.AllUncovered, func(feature *specs.Uncovered) []string { return feature.Names })

// addUncoveredUses collects the calls and options that have such a name. An import alone does not count.
func (f *lockFinder) addUncoveredUses() {
	for i, t := range f.tokens {
		if !t.isName() || f.imports.tokens[i] {
			continue
		}
		for _, feature := range uncoveredByName()[t.text] {
			isCallOrOption := f.at(i+1).is("(", ":", "=", ",", "}")
			isLibrarys := len(feature.Beside) == 0 || f.optionNames[i] || f.hasName(feature.Beside...)
			if isCallOrOption && isLibrarys && !f.hasValue(f.valueAfter(i), feature.Defaults...) {
				at := Setting{Key: f.file.key.below(t.text), Address: f.labels[i].below(t.text), Part: f.file.part, Line: t.line}
				f.Uncovered = append(f.Uncovered, UncoveredUse{feature, at, f.holderOf(i)})
			}
		}
	}
}

// valueAfter returns the value in "name: value", "name = value" or "name(value)". That of a name alone is itself.
func (c *source) valueAfter(name int) span {
	if !c.at(name+1).is("(", ":", "=") {
		return span{name, name + 1}
	}
	return span{name + 2, c.end(name+2, !c.at(name+1).is("("))}
}

// hasName reports whether the code has one of the names, outside its strings and comments.
func (c *source) hasName(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return c.tokensByName()[name] != nil })
}
