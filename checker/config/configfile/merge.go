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
	rival      int          // see [Setting.Rival]
}

// pairs returns a mapping's entries as YAML defines them: its own keys override those that
// "<<" merges, and an earlier merged mapping overrides a later one.
func (p *parser) pairs(n *yaml.Node, at place) (all []pair) {
	var merged []*yaml.Node
	own := map[string]int{}
	beforeMerge := 0
	mergeLine := 0
	for i := 0; i+1 < len(n.Content); i += 2 {
		switch key, value := dereference(n.Content[i]), dereference(n.Content[i+1]); {
		case !p.visit(key, at):
			return nil
		case key.Value != "<<":
			// Other formats repeat a name to make a list.
			hasUniqueKeys := key.Column > 0 || p.Nested && at.offset == 0
			if j, repeated := own[key.Value]; repeated && !p.branches && hasUniqueKeys {
				all[j].rival = at.line(key.Line)
			}
			own[key.Value], all = len(all), append(all, pair{key: key, value: n.Content[i+1]})
			continue
		case value.Kind == yaml.SequenceNode:
			merged = append(merged, value.Content...)
		default:
			merged = append(merged, value)
		}
		beforeMerge, mergeLine = len(all), at.line(n.Content[i].Line)
	}
	at.depth++
	for _, source := range merged {
		if source = dereference(source); !p.visit(source, at) {
			return nil
		}
		if source.Kind != yaml.MappingNode {
			continue
		}
		for _, entry := range p.pairs(source, at) {
			entry.from = append(slices.Clip(entry.from), source)
			j, overridden := own[entry.key.Value]
			if !overridden {
				own[entry.key.Value], all = len(all), append(all, entry)
				continue
			}
			rival := 0
			if mine, theirs := dereference(all[j].value), dereference(entry.value); j < beforeMerge && (isCollection(mine) || mine.Value != theirs.Value) {
				all[j].rival, rival = mergeLine, at.line(all[j].key.Line) // Helm lets a later merge win
			}
			p.override(entry, Override{Mapping: at.address, Line: at.line(all[j].key.Line)}, rival)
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

func (p *parser) override(entry pair, by Override, rival int) {
	for _, source := range entry.from {
		id := templateKey{source, entry.key.Value}
		t := p.templates[id]
		delete(p.templates, id)
		for i := t.start; i < t.end; i++ {
			p.Settings[i].Override, p.Settings[i].Rival = &Override{by.Mapping, by.Line, t.doubtful}, rival
		}
	}
}
