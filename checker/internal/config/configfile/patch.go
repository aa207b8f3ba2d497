package configfile

import (
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A Patch is an instruction of Kustomize or kubectl that removes or replaces a part of a resource.
type Patch struct {
	Path []string // from the root of the resource
	Line int
	// Part is the resource. It is nil if the kustomization chooses the target.
	Part *Part
	// Inserts marks a new item of a list, which only moves the later items.
	Inserts bool
	// Shifts says that it changes the positions of a list's items.
	Shifts bool
}

var pointerEscapes = strings.NewReplacer("~1", "/", "~0", "~")

// notePatch records a mapping that is an operation of a JSON patch, or has a $patch directive.
func (p *parser) notePatch(fields map[string]*yaml.Node, at place) {
	if op, path := fields["op"], fields["path"]; op != nil && path != nil && op.Value != "test" {
		p.JSONPatch = true
		if from := fields["from"]; from != nil && op.Value == "move" {
			p.addPointer(from, "remove", at)
		}
		p.addPointer(path, op.Value, at)
	}
	if directive := fields["$patch"]; directive != nil && directive.Value != "merge" {
		address := at.address
		if len(fields) == 1 && address != nil && address.items[0] > 0 { // an item of its own is about the list
			address = address.Parent
		}
		patch := Patch{Path: ResourcePath(address), Line: at.line(directive.Line)}
		if at.part.root == nil {
			patch.Part = at.part
		}
		p.Patches = append(p.Patches, patch)
	}
}

func (p *parser) addPointer(pointer *yaml.Node, op string, at place) {
	if !strings.HasPrefix(pointer.Value, "/") || !p.visit(pointer, at) {
		return
	}
	path := strings.Split(pointer.Value[1:], "/")
	for i := range path {
		path[i] = pointerEscapes.Replace(path[i])
	}
	if last := path[len(path)-1]; last != "-" { // which appends
		shifts := op != "replace" && position(last) > 0
		p.Patches = append(p.Patches, Patch{Path: path, Line: at.line(pointer.Line), Shifts: shifts, Inserts: shifts && op != "remove"})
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

// position returns the item, from 1, that a step of a JSON pointer names, or 0.
func position(step string) int {
	n, err := strconv.Atoi(step)
	if err != nil || n < 0 {
		return 0
	}
	return n + 1
}

// Touches reports whether the patch changes what is at an address. Unless positions is
// set, a position in a list stands for any item.
func (patch Patch) Touches(address []Segment, positions bool) bool {
	n := min(len(patch.Path), len(address))
	return !patch.Inserts && slices.EqualFunc(patch.Path[:n], address[:n], func(step string, s Segment) bool {
		if i := position(step); i > 0 && s.First > 0 {
			return !positions || s.First <= i && i <= s.Last
		}
		return step == s.Name
	})
}
