package typecheck

import (
	"fmt"
	"path"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// A library part, such as the observer, uses names that the user's model must declare before it. If one
// is missing, the mistake is in the user's file, and the part's many errors would only hide it.

// inLibrary reports whether a node is in a part that the library supplies.
func (c *checker) inLibrary(n syntax.Node) bool {
	file := n.Place().Start.File
	return slices.ContainsFunc(c.model.Sources, func(s *syntax.Source) bool { return s.Library && s.Name == file })
}

// lacksForPart records that a library part uses a name which is not declared as wanted. It does so once for
// each name: at the user's declaration that was probably meant, or else where the part is included.
func (c *checker) lacksForPart(use syntax.Node, name, wanted string) {
	include := c.includeOf(use)
	if include == nil || slices.Contains(c.lacked, name) {
		return
	}
	c.lacked = append(c.lacked, name)

	var at syntax.Node = include
	hint := "declare it above this line"
	if other := c.lookup(name); other != nil {
		at, hint = other, name+" is "+c.describe(other)
	} else if later := c.declaredLater(name); later != nil {
		at, hint = later, fmt.Sprintf("move its declaration above the include in line %d", include.Start.Line)
	} else if similar := syntax.Suggest(name, c.ownNames(wanted)); similar != "" {
		at, hint = c.lookup(similar), fmt.Sprintf("if %s is meant, rename it to %s", similar, name)
	}
	if c.inLibrary(at) {
		at = include
	}
	c.partErrors.Errorf(at, "name", hint, "%s needs the %s %s", use.Place().Start.File, wanted, name)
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
