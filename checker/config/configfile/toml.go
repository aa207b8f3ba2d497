package configfile

import (
	"errors"
	"strings"

	"github.com/pelletier/go-toml/v2/unstable"
	"go.yaml.in/yaml/v3"
)

func tomlTree(text string) ([]*yaml.Node, error) {
	var parser unstable.Parser
	parser.Reset([]byte(text))
	t, root := tomlText{text, indexLines(text)}, mapping(1)
	for table := root; parser.NextExpression(); {
		if e := parser.Expression(); e.Kind == unstable.KeyValue {
			t.assign(table, e)
		} else {
			name, line := t.key(e)
			table = mapping(line)
			put(root, name, table)
		}
	}
	if err := parser.Error(); err != nil {
		line := 0
		if invalid, ok := errors.AsType[*unstable.ParserError](err); ok && invalid.Highlight != nil {
			line = t.ends.line(cap(parser.Data()) - cap(invalid.Highlight))
		}
		return nil, syntaxError(line, "invalid TOML")
	}
	return []*yaml.Node{root}, nil
}

type tomlText struct {
	text string
	ends lineIndex
}

func (t tomlText) key(n *unstable.Node) (name string, line int) {
	var parts []string
	for it := n.Key(); it.Next(); {
		parts, line = append(parts, string(it.Node().Data)), t.ends.line(int(it.Node().Raw.Offset))
	}
	return strings.Join(parts, "."), line
}

func (t tomlText) assign(table *yaml.Node, pair *unstable.Node) {
	name, line := t.key(pair)
	put(table, name, t.value(pair.Value(), line))
}

func (t tomlText) value(v *unstable.Node, line int) *yaml.Node {
	n := scalar(string(v.Data), line)
	switch v.Kind {
	case unstable.InlineTable:
		n = mapping(line)
		for it := v.Children(); it.Next(); {
			t.assign(n, it.Node())
		}
	case unstable.Array:
		n = &yaml.Node{Kind: yaml.SequenceNode, Line: line}
		for it := v.Children(); it.Next(); {
			n.Content = append(n.Content, t.value(it.Node(), line))
		}
	case unstable.String:
		n.Line = t.ends.line(int(v.Raw.Offset))
		if raw := t.text[v.Raw.Offset:]; strings.HasPrefix(raw, "\"\"\"\n") || strings.HasPrefix(raw, "'''\n") {
			n.Style = yaml.LiteralStyle
		}
	}
	return n
}
