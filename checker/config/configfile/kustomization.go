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
	// Digest changes with what it names and targets, and for a patch with its position, because a later one wins.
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
				entry.File = withoutSecrets(file[:min(len(file), maxKeyLength)])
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

// targetLine matches the lines of an inline patch that say what it applies to. Its values may be secrets.
var targetLine = pattern(`(?m)^[ -]*(?:kind|name|namespace|op|path): [\w./~-]+$`)

// scalars returns the text of a node without its style, comments and values.
func (p *parser) scalars(n *yaml.Node, at place) string {
	n = dereference(n)
	at.depth++
	if !p.visit(n, at) {
		return ""
	}
	if strings.ContainsAny(n.Value, "\n{") {
		return strings.Join(targetLine().FindAllString(n.Value, -1), " ")
	}
	parts := []string{withoutSecrets(n.Value)}
	for i, child := range n.Content {
		if isValue := i%2 == 1 && n.Content[i-1].Value == "value"; !isValue {
			parts = append(parts, p.scalars(child, at))
		}
	}
	return strings.Join(parts, " ")
}
