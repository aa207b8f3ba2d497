package configfile

import (
	"slices"

	"go.yaml.in/yaml/v3"
)

// Override is a key that replaces one which a merge key brings in.
type Override struct {
	Mapping *Key // the address of the mapping that holds both
	Line    int
	// Doubtful says that the anchored mapping may be in use itself, and not only a template.
	Doubtful bool
}

// A pair is an entry of a mapping.
type pair struct {
	key, value *yaml.Node
	from       []*yaml.Node // the mappings that it was merged through
}

// pairs returns a mapping's entries as YAML defines them: its own keys override those that
// "<<" merges, and an earlier merged mapping overrides a later one.
func (p *parser) pairs(n *yaml.Node, at place) (all []pair) {
	var merged []*yaml.Node
	for i := 0; i+1 < len(n.Content); i += 2 {
		switch key, value := dereference(n.Content[i]), dereference(n.Content[i+1]); {
		case !p.visit(key, at):
			return nil
		case key.Value != "<<":
			all = append(all, pair{key: key, value: n.Content[i+1]})
		case value.Kind == yaml.SequenceNode:
			merged = append(merged, value.Content...)
		default:
			merged = append(merged, value)
		}
	}
	if merged == nil {
		return all
	}
	lines := map[string]int{}
	for _, own := range all {
		lines[own.key.Value] = own.key.Line
	}
	at.depth++
	for _, source := range merged {
		if source = dereference(source); !p.visit(source, at) {
			return nil
		}
		if source.Kind != yaml.MappingNode {
			p.include(at.line(source.Line))
			continue
		}
		for _, entry := range p.pairs(source, at) {
			entry.from = append(slices.Clip(entry.from), source)
			if line, overridden := lines[entry.key.Value]; overridden {
				p.override(entry, at.address, at.line(line))
			} else {
				all, lines[entry.key.Value] = append(all, entry), entry.key.Line
			}
		}
	}
	return all
}

// A template is the settings of one key in an anchored mapping, where that is defined.
type template struct {
	start, end int // in Settings
	doubtful   bool
}

type templateKey struct {
	mapping *yaml.Node
	name    string
}

var templateName = pattern(`(?i)^(?:$|x-|_)|anchor|base|common|default|definition|global|shared|template`)

// noteTemplate remembers the settings from start on, if their mapping may be a template.
// An anchor inside a component, such as services.web, is that component's own configuration.
func (p *parser) noteTemplate(n *yaml.Node, name string, start int, at place) {
	if n.Anchor == "" || at.aliased || at.key == nil {
		return
	}
	path := at.key.Path(max(1, at.key.level()-at.part.root.level()))
	if named := templateName().MatchString(path[0]); named || len(path) == 1 {
		p.templates[templateKey{n, name}] = template{start, len(p.Settings), !named}
	}
}

func (p *parser) override(entry pair, mapping *Key, line int) {
	for _, source := range entry.from {
		id := templateKey{source, entry.key.Value}
		t := p.templates[id]
		delete(p.templates, id)
		for i := t.start; i < t.end; i++ {
			p.Settings[i].Override = &Override{mapping, line, t.doubtful}
		}
	}
}
