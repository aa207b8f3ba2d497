package configfile

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Every structured format is converted to YAML's nodes, which this file walks.

// computedTag marks a node that stands for an expression.
const computedTag = "!computed"

func scalar(value string, line int) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Value: value, Line: line}
}

func mapping(line int) *yaml.Node { return &yaml.Node{Kind: yaml.MappingNode, Line: line} }

func put(m *yaml.Node, key string, value *yaml.Node) {
	m.Content = append(m.Content, scalar(key, value.Line), value)
}

func isCollection(n *yaml.Node) bool {
	return n.Kind == yaml.MappingNode || n.Kind == yaml.SequenceNode
}

func dereference(n *yaml.Node) *yaml.Node { return cmp.Or(n.Alias, n) }

func kindOf(n *yaml.Node) Kind {
	switch {
	case n.Tag == computedTag:
		return Computed
	case strings.HasPrefix(n.Tag, "!") && !strings.HasPrefix(n.Tag, "!!"): // such as !Ref
		return Placeholder
	case isCollection(n):
		return Collection
	}
	return Literal
}

// visit charges a node to the budget, and reports whether any is left.
func (p *parser) visit(n *yaml.Node, at place) bool {
	if p.budget -= 1 + len(n.Value); at.depth > maxDepth {
		p.budget = -1
	}
	return p.budget >= 0
}

func (p *parser) node(n *yaml.Node, at place) {
	n = dereference(n)
	if at.depth++; !p.visit(n, at) {
		return
	}
	p.add(at, n.Line, n.Value, kindOf(n))
	switch n.Kind {
	case yaml.MappingNode:
		p.mapping(n, at)
	case yaml.SequenceNode:
		p.sequence(n, at)
	default:
		p.text(n, "", at)
	}
}

func (p *parser) mapping(n *yaml.Node, at place) {
	fields := map[string]*yaml.Node{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := dereference(n.Content[i])
		if !p.visit(key, at) {
			return
		}
		fields[strings.TrimPrefix(strings.ToLower(key.Value), "parameter")] = dereference(n.Content[i+1])
	}
	inner := at
	if kind := fields["type"]; kind != nil && strings.HasPrefix(kind.Value, "AWS::") { // says more than the resource's name
		inner = at.below(kind.Value)
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		switch key, value := dereference(n.Content[i]), dereference(n.Content[i+1]); {
		case isCollection(key), key.Value == "Ref": // {{ .Values.ttl }}, and CloudFormation
			p.add(at, n.Line, "", Placeholder)
		case key.Value == "<<":
			p.node(value, at)
		case strings.Contains(value.Value, "\n") && strings.Contains(key.Value, ".") && p.visit(value, at):
			p.add(inner.below(key.Value), value.Line, value.Value, kindOf(value))
			p.text(value, key.Value, inner.below(key.Value))
		default:
			if strings.HasPrefix(key.Value, "Fn::") {
				p.add(at, n.Line, "", Placeholder)
			} else if key.Value == "envFrom" {
				p.include(at.line(key.Line))
			}
			p.node(value, inner.below(key.Value))
		}
	}
	p.declaration(fields, at)
}

// declaration reads a mapping that describes one setting, such as an entry of a
// container's env, a property in XML or a Terraform variable.
func (p *parser) declaration(fields map[string]*yaml.Node, at place) {
	if name := cmp.Or(fields["name"], fields["key"]); name != nil && !isCollection(name) {
		at = at.below(name.Value)
	} else if path := fields["path"]; path != nil && fields["op"] != nil { // a JSON patch
		at = at.below(strings.ReplaceAll(path.Value[max(0, len(path.Value)-maxKeyLength):], "/", "."))
	}
	if value := fields["value"]; value != nil && isCollection(value) {
		p.add(at, value.Line, "", Placeholder)
	} else if value != nil && p.visit(value, at) {
		p.add(at, value.Line, value.Value, kindOf(value))
	} else if from := cmp.Or(fields["valuefrom"], fields["ref"]); from != nil {
		p.add(at, from.Line, "", Placeholder)
	} else if value := fields["default"]; value != nil && kindOf(value) == Literal && p.visit(value, at) {
		p.add(at, value.Line, value.Value, Fallback)
	}
}

// sequence reads a list's strings as one command line.
func (p *parser) sequence(n *yaml.Node, at place) {
	var args []word
	for _, item := range n.Content {
		if item = dereference(item); isCollection(item) || strings.Contains(item.Value, "\n") {
			p.node(item, at)
		} else if p.visit(item, at) {
			args = append(args, words(item.Value, item.Line)...)
		}
	}
	p.arguments(args, at)
}

var proseKeys = strings.Fields("comment _comment description doc help message note notes summary usage")

// text looks inside a string, which may be a command line or, as in a ConfigMap, a file.
func (p *parser) text(n *yaml.Node, name string, at place) {
	if at.key != nil && slices.Contains(proseKeys, strings.ToLower(at.key.Name)) {
		at.prose = true
	}
	isObject := strings.HasPrefix(n.Value, "{") && json.Valid([]byte(n.Value))
	if !isObject && !strings.Contains(n.Value, "\n") {
		p.arguments(words(n.Value, n.Line), at)
		return
	}
	at.offset, at.inline = at.line(n.Line), at.inline || n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) == 0
	if at.depth++; p.document(name, n.Value, at) != nil { // a string need not be valid in any format
		p.lines(n.Value, at)
	}
}
