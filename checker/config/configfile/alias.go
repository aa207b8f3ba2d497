package configfile

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A Route is one of the paths to a YAML scalar that is anchored, or is inside an anchored node.
type Route struct {
	Scalar *yaml.Node
	Anchor string     // the innermost one on the path
	Via    *yaml.Node // the first alias or merge key on the path; nil where the scalar is written
	keys   []string
}

// Routes returns the routes of a text that [Parse] has accepted. It has none unless it is YAML.
func Routes(text string) (all []Route) {
	if !strings.Contains(text, "&") {
		return nil
	}
	p := &parser{budget: 1<<20 + 5*len(text)}
	var walk func(n *yaml.Node, r Route, at place)
	walk = func(n *yaml.Node, r Route, at place) {
		if n.Alias != nil && r.Via == nil {
			r.Via = n
		}
		n = dereference(n)
		at.depth++
		if !p.visit(n, at) {
			return
		}
		if n.Anchor != "" {
			r.Anchor = n.Anchor
		}
		switch n.Kind {
		case yaml.MappingNode:
			for _, pair := range p.pairs(n, at) {
				walk(pair.value, r.through(n, pair), at)
			}
		case yaml.SequenceNode:
			for _, item := range n.Content {
				walk(item, r.below(itemName(dereference(item))), at)
			}
		default:
			if r.Anchor != "" {
				r.Scalar = n
				all = append(all, r)
			}
		}
	}
	roots, _ := p.yamlOrTemplate(text)
	for _, root := range roots {
		walk(root, Route{}, place{})
	}
	return all
}

func (r Route) below(name string) Route {
	r.keys = append(slices.Clip(r.keys), Steps(name)...)
	return r
}

// through continues a route with an entry of a mapping.
func (r Route) through(mapping *yaml.Node, entry pair) Route {
	if entry.from != nil {
		r.Anchor = entry.from[0].Anchor
		for i := 0; i < len(mapping.Content) && r.Via == nil; i += 2 {
			if mapping.Content[i].Value == "<<" {
				r.Via = mapping.Content[i]
			}
		}
	}
	if key := entry.key.Value; key != "value" && key != "default" { // see declaration
		return r.below(key)
	}
	return r
}

// RouteOf returns the index of the route that leads to a setting, or -1.
func RouteOf(routes []Route, s *Setting) int {
	best, address := -1, Steps(s.Address.Names()...)
	for i, r := range routes {
		n := r.Scalar
		if s.Line < n.Line || s.Line > n.Line+strings.Count(n.Value, "\n") || !strings.Contains(n.Value, s.Value) {
			continue
		}
		rest := r.keys // an address also numbers the items of lists, and goes on inside a string
		for _, step := range address {
			if len(rest) > 0 && rest[0] == step {
				rest = rest[1:]
			}
		}
		if len(rest) == 0 && (best < 0 || len(r.keys) > len(routes[best].keys)) {
			best = i
		}
	}
	return best
}
