package configfile

import (
	"cmp"

	"go.yaml.in/yaml/v3"
)

// A Route is one of the paths to a node of YAML. Aliases and merge keys give an anchored node several.
type Route struct {
	Node   *yaml.Node
	Anchor string     // the innermost one on the path, or ""
	Via    *yaml.Node // the first alias or merge key on the path; nil where the node is written
}

// enter continues the route of a place with an item or a value, and records it if it ends at an anchored scalar.
func (p *parser) enter(n *yaml.Node, at place) place {
	if isEmbedded := at.offset > 0; isEmbedded { // all of that document is one scalar of the file
		return at
	}

	if n.Alias != nil {
		at.route.Via = cmp.Or(at.route.Via, n)
	}
	at.route.Node = dereference(n)
	at.route.Anchor = cmp.Or(at.route.Node.Anchor, at.route.Anchor)
	if at.route.Anchor != "" && !isCollection(at.route.Node) {
		p.Routes = append(p.Routes, at.route)
	}
	return at
}

// through continues the route of a place with the merge, if any, that brings an entry into its mapping.
func (at place) through(entry pair) place {
	if at.offset == 0 {
		at.route.Via = cmp.Or(at.route.Via, entry.merge)
		at.route.Anchor = cmp.Or(entry.anchor, at.route.Anchor)
	}
	return at
}
