package configfile

import (
	"cmp"
	"slices"
	"strconv"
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
		if last := steps[len(steps)-1]; p.visit(pointer, at) && (op.Value != "add" || last != "-" && !isPosition(last)) { // which inserts
			add(pointer, steps)
		}
	} else if directive := fields["$patch"]; directive != nil && directive.Value != "merge" {
		var path []string
		for _, s := range at.address.Segments() {
			path = append(path, s.Name)
		}
		if len(fields) == 1 && len(path) > 0 && isPosition(path[len(path)-1]) { // an item of its own is about the list
			path = path[:len(path)-1]
		}
		add(directive, path[max(0, slices.Index(path, "spec")):]) // a kustomization may embed it
	}
}

func isPosition(step string) bool {
	_, err := strconv.ParseUint(step, 10, 16)
	return err == nil
}

// Touches reports whether a patch may change a setting. A position in a list stands for any item.
func (s *Setting) Touches(other *Setting) bool {
	address := other.Address.Segments()
	n := min(len(s.Patches), len(address))
	return slices.EqualFunc(s.Patches[:n], address[:n], func(step string, key Segment) bool { return step == key.Name || key.Item && isPosition(step) })
}
