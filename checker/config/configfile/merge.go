package configfile

import (
	"cmp"

	"go.yaml.in/yaml/v3"
)

// A pair is an entry of a mapping.
type pair struct {
	key, value *yaml.Node
	merge      *yaml.Node   // the "<<" that brings it into the mapping, if any
	anchor     string       // of the mapping that it then comes from
	shadows    []*yaml.Node // the merged values that it replaces
	rival      int          // see [Setting.Rival]
}

// pairs returns a mapping's entries as YAML defines them: its own keys override those that
// "<<" merges, and an earlier merged mapping overrides a later one.
func (p *parser) pairs(n *yaml.Node, at place) (all []pair) {
	var merged []*yaml.Node
	own := map[string]int{}
	beforeMerge := 0
	var mergeKey *yaml.Node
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
		beforeMerge, mergeKey = len(all), n.Content[i]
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
			entry.merge, entry.anchor = mergeKey, cmp.Or(entry.anchor, source.Anchor)
			j, overridden := own[entry.key.Value]
			if !overridden {
				own[entry.key.Value], all = len(all), append(all, entry)
				continue
			}
			all[j].shadows = append(all[j].shadows, entry.value)
			if mine, theirs := dereference(all[j].value), dereference(entry.value); j < beforeMerge && (isCollection(mine) || mine.Value != theirs.Value) {
				all[j].rival = at.line(mergeKey.Line) // Helm lets a later merge win
			}
		}
	}
	return all
}
