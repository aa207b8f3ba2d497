package typecheck

import (
	"fmt"
	"path"
	"regexp"
	"slices"

	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/syntax"
)

// A missing or misspelt declaration causes an error at each use, and further ones from those. Many of
// them may be in the observer, which the user did not write. This file reports the one cause instead.

// missingName is a name that is not declared as its uses want it.
type missingName struct {
	name, wanted string
	use          syntax.Node       // the first
	atUse        syntax.Diagnostic // the error there
	uses         int

	declared syntax.Node // under this name, but as something else
	similar  string      // of the user's global names before the first use, or ""
}

// noteMissing records a use whose error has just been reported.
func (c *checker) noteMissing(use syntax.Node, name, wanted string) {
	if m := c.missingByName[name]; m != nil {
		m.uses++
		return
	}
	m := &missingName{name: name, wanted: wanted, use: use, atUse: c.Diagnostics[len(c.Diagnostics)-1], uses: 1, declared: c.lookup(name)}
	if len(c.missing) < maxMissing {
		m.similar = syntax.Suggest(name, c.ownNames(wanted))
		c.missing = append(c.missing, m)
	}
	c.missingByName[name] = m
}

// maxMissing bounds the work for a text that is no model at all. More errors would not be shown.
const maxMissing = 50

// reportCauses replaces all diagnostics with one for each missing name, if any of those is used
// repeatedly or by a library part.
func (c *checker) reportCauses() {
	hasFollowers := func(m *missingName) bool { return m.uses > 1 || c.inLibrary(m.use) }
	if !slices.ContainsFunc(c.missing, hasFollowers) {
		return
	}

	causes := &diag.Reporter{}
	for _, m := range c.missing {
		include := c.includeOf(m.use)
		switch {
		case include != nil && c.inLibrary(m.use):
			at, hint := c.placeForPart(m, include)
			causes.Errorf(at, "name", hint, "%s needs the %s %s", m.use.Place().Start.File, m.wanted, m.name)
		case m.uses > 1 && m.declared == nil && c.declaredLater(m.name) == nil && c.isUnused(m.similar):
			causes.Errorf(c.lookup(m.similar), "name", m.renameHint(), "the model uses the %s %s, but does not declare it", m.wanted, m.name)
		default:
			causes.Diagnostics = append(causes.Diagnostics, m.atUse)
		}
	}
	c.Diagnostics = causes.Diagnostics
}

// placeForPart returns the user's declaration that was probably meant for a library part, or else its include.
func (c *checker) placeForPart(m *missingName, include *syntax.IncludeAnn) (at syntax.Node, hint string) {
	later := c.declaredLater(m.name)
	switch {
	case m.declared != nil && !c.inLibrary(m.declared):
		return m.declared, m.name + " is " + c.describe(m.declared)
	case later != nil && !c.inLibrary(later):
		return later, fmt.Sprintf("move its declaration above the include in line %d", include.Start.Line)
	case m.similar != "":
		return c.lookup(m.similar), m.renameHint()
	}
	return include, "declare it above this line"
}

func (m *missingName) renameHint() string {
	return fmt.Sprintf("if %s is meant, rename it to %s", m.similar, m.name)
}

// isUnused reports whether a name occurs in the model's text only once, where it is declared.
func (c *checker) isUnused(name string) bool {
	if name == "" {
		return false
	}
	word := regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `\b`)
	count := 0
	for _, source := range c.model.Sources {
		count += len(word.FindAllStringIndex(source.Text, 2))
	}
	return count == 1
}

// inLibrary reports whether a node is in a part that the library supplies.
func (c *checker) inLibrary(n syntax.Node) bool {
	file := n.Place().Start.File
	return slices.ContainsFunc(c.model.Sources, func(s *syntax.Source) bool { return s.Library && s.Name == file })
}

// includeOf returns the include of the model's own file that brings in a node, or nil. In the model's
// sources, each part comes before those that it includes.
func (c *checker) includeOf(n syntax.Node) (last *syntax.IncludeAnn) {
	for _, source := range c.model.Sources {
		for _, include := range c.model.Head.Includes {
			if path.Join(path.Dir(include.Start.File), include.Path) == source.Name {
				last = include
			}
		}
		if source.Name == n.Place().Start.File {
			return last
		}
	}
	return nil
}

// ownNames returns the global names of one kind that the user's files have declared so far.
func (c *checker) ownNames(kind string) (names []string) {
	for name, n := range c.scopes[0] {
		isBuiltIn := n.Place().Start.Line == 0
		if kindOfName(n) == kind && !isBuiltIn && !c.inLibrary(n) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
