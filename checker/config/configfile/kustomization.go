package configfile

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// An Entry is an item of one of the lists with which a kustomization chooses its resources and patches.
type Entry struct {
	List string // such as "patches"
	File string // that it names, without any credentials, or ""
	Line int
	// Digest changes with its text, and for a patch with its position, because a later one wins.
	Digest string
}

// IsPatch reports whether the entry is a patch, and no resource.
func (e Entry) IsPatch() bool { return strings.HasPrefix(e.List, "patches") }

// KustomizationNames holds the names under which Kustomize looks for a kustomization.
var KustomizationNames = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}

var entryLists = strings.Fields("resources bases components patches patchesStrategicMerge patchesJson6902 replacements transformers")

// noteEntries fills in [Document.Entries] if the root of a file is that of a kustomization.
func (p *parser) noteEntries(name string, root *yaml.Node) {
	hasVersion := strings.HasPrefix(field(root, "apiVersion").Value, "kustomize.config.k8s.io/")
	if !hasVersion && !slices.Contains(KustomizationNames, filepath.Base(name)) {
		return
	}
	p.Entries = append([]Entry{}, p.Entries...)
	for _, list := range entryLists {
		for position, item := range field(root, list).Content {
			item = dereference(item)
			entry := Entry{List: list, Line: item.Line}
			if file := cmp.Or(field(item, "path").Value, item.Value); !strings.Contains(file, "\n") {
				entry.File = withoutCredentials(file[:min(len(file), maxKeyLength)])
			}
			text := p.scalars(item, place{})
			if entry.IsPatch() {
				text = fmt.Sprint(position, text)
			}
			entry.Digest = Digest(text)
			p.Entries = append(p.Entries, entry)
		}
	}
}

// scalars returns the text of a node without its style and comments.
func (p *parser) scalars(n *yaml.Node, at place) string {
	n = dereference(n)
	at.depth++
	if !p.visit(n, at) {
		return ""
	}
	parts := []string{n.Value}
	for _, child := range n.Content {
		parts = append(parts, p.scalars(child, at))
	}
	return strings.Join(parts, " ")
}
