package configfile

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

var pointerEscapes = strings.NewReplacer("~1", "/", "~0", "~")

// notePatch adds a setting for a mapping that is an operation of a JSON patch, or has a $patch directive.
func (p *parser) notePatch(fields map[string]*yaml.Node, at place) {
	add := func(n *yaml.Node, path []string) {
		at.key, at.address = at.key.below("patch"), at.address.below("patch")
		s := p.add(at, n.Line, "", Computed)
		s.Patches, s.Strings = append([]string{}, path...), path
	}
	if op, path := fields["op"], fields["path"]; op != nil && path != nil && op.Value != "test" {
		p.JSONPatch = true
		pointer := cmp.Or(fields["from"], path)
		steps := strings.Split(strings.TrimPrefix(pointer.Value, "/"), "/")
		for i := range steps {
			steps[i] = pointerEscapes.Replace(steps[i])
		}
		last := steps[len(steps)-1]
		inserts := op.Value == "add" && (last == "-" || isPosition(last))
		if p.visit(pointer, at) && !inserts {
			add(pointer, steps)
		}
	} else if directive := fields["$patch"]; directive != nil && directive.Value != "merge" {
		address := at.address
		if len(fields) == 1 && address != nil && address.inList { // an item of its own is about the list
			address = address.Parent
		}
		add(directive, ResourcePath(address))
	}
}

// ResourcePath returns the path of an address in its resource, which a kustomization may embed.
func ResourcePath(address *Key) (path []string) {
	for _, s := range address.Segments() {
		path = append(path, s.Name)
	}
	switch {
	case len(path) > 2 && path[0] == "patches":
		return path[3:]
	case len(path) > 1 && path[0] == "patchesStrategicMerge":
		return path[2:]
	}
	return path
}

func isPosition(step string) bool { return step != "" && strings.Trim(step, "0123456789") == "" }

// Touches reports whether a patch may change a setting. A position in a list stands for any item, since
// other patches may have moved them.
func (s *Setting) Touches(other *Setting) bool {
	address := other.Address.Segments()
	n := min(len(s.Patches), len(address))
	return slices.EqualFunc(s.Patches[:n], address[:n], func(step string, key Segment) bool {
		return step == key.Name || isPosition(step) && key.InList
	})
}
