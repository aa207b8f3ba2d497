package configfile

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Every structured format is converted to YAML's nodes, which this file walks.

// computedTag marks a node that stands for an expression.
const computedTag = "!computed"

// SampleKey is the key in which a ConfigMap documents its settings, as those of Knative and Tekton do.
const SampleKey = "_example"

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
	case strings.HasPrefix(n.Tag, "!") && !strings.HasPrefix(n.Tag, "!!") && n.Tag != "!override": // such as !Ref
		return Placeholder
	case isCollection(n):
		return Collection
	}
	return Literal
}

// visit charges a node to the budget, and reports whether any is left.
func (p *parser) visit(n *yaml.Node, at place) bool {
	p.budget -= 1 + len(n.Value)
	if at.depth > maxDepth {
		p.budget = -1
	}
	return p.budget >= 0
}

func (p *parser) node(n *yaml.Node, at place) {
	n = dereference(n)
	at.depth++
	if !p.visit(n, at) {
		return
	}
	s := p.add(at, n.Line, n.Value, kindOf(n))
	s.Null = n.Tag == "!!null" && n.Value != "" || n.Tag == "!reset"
	s.Empty = n.Tag == "!!null" && n.Value == ""
	s.Clears = s.Null || n.Tag == "!override"
	switch n.Kind {
	case yaml.MappingNode:
		s.IsBare = len(n.Content) == 0
		if at.xml {
			at = at.item(itemName(n))
		}
		p.mapping(n, at)
	case yaml.SequenceNode:
		if !slices.ContainsFunc(n.Content, mayBeSeveral) {
			s.Items = len(n.Content)
		}
		for _, item := range n.Content {
			if item = dereference(item); !isCollection(item) {
				s.Strings = append(s.Strings, item.Value)
			}
		}
		p.sequence(n, at)
	default:
		p.text(n, "", at)
	}
}

func (p *parser) mapping(n *yaml.Node, at place) {
	pairs, fields := p.pairs(n, at), map[string]*yaml.Node{}
	for _, pair := range pairs {
		fields[strings.TrimPrefix(strings.ToLower(pair.key.Value), "parameter")] = dereference(pair.value)
	}
	if at.isService() {
		p.Settings[len(p.Settings)-1].Program = p.program(fields, at) // the mapping's own setting
	}
	inner := at
	if kind := fields["type"]; kind != nil && strings.HasPrefix(kind.Value, "AWS::") { // says more than the resource's name
		inner.key = at.key.below(kind.Value)
	}
	if inner.isFunction() {
		inner.job = withoutSecrets(at.address.Name)
	}
	seen := map[[2]string]int{}
	for _, pair := range pairs {
		key, value := pair.key, dereference(pair.value)
		below := p.enter(pair.value, inner.through(pair).below(key.Value))
		if isDeclared := key.Value == "value" || key.Value == "default" && fields["value"] == nil; isDeclared {
			at.route = below.route // see declaration
		}
		if value.Kind == yaml.MappingNode && below.address != nil {
			name := [2]string{key.Value}
			if at.xml {
				name[1] = itemName(value)
			}
			below.address.repeat = seen[name]
			seen[name]++
		}

		start := len(p.Settings)
		switch {
		case key.Value == SampleKey:
			p.HasSample = true
		case isCollection(key), key.Value == "Ref": // {{ .Values.ttl }}, and CloudFormation
			p.add(at, n.Line, "", Placeholder)
		case strings.Contains(value.Value, "\n") && strings.Contains(key.Value, ".") && p.visit(value, at):
			p.add(below, value.Line, value.Value, kindOf(value))
			p.text(value, key.Value, below)
		default:
			if strings.HasPrefix(key.Value, "Fn::") {
				p.add(at, n.Line, "", Placeholder)
			}
			p.node(pair.value, below)
		}
		for i := start; i < len(p.Settings) && pair.rival > 0; i++ {
			p.Settings[i].Rival = pair.rival
		}
		for _, shadow := range pair.shadows {
			end := len(p.Settings)
			p.node(shadow, below)
			p.Shadowed = append(p.Shadowed, p.Settings[end:]...)
			p.Settings = p.Settings[:end]
		}
	}
	p.declaration(fields, at)
	p.notePatch(fields, at)
}

// declaration reads a mapping that describes one setting, such as an entry of a
// container's env, a property in XML or a Terraform variable.
func (p *parser) declaration(fields map[string]*yaml.Node, at place) {
	if name := cmp.Or(fields["name"], fields["key"], fields["option"]); name != nil && !isCollection(name) {
		at.key = at.extend(at.key, name.Value)
		if !at.address.endsWith(name.Value) { // the item of a list already has the name
			at = at.item(name.Value)
		}
	} else if path := fields["path"]; path != nil && fields["op"] != nil { // a JSON patch
		at = at.below(strings.ReplaceAll(withoutAddress(path.Value), "/", "."))
	} else if fields["value"] != nil {
		p.possibleNames(fields, at)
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

// possibleNames reads each word beside a value as its name, since the key for that is unknown.
func (p *parser) possibleNames(fields map[string]*yaml.Node, at place) {
	at.cut = true
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		name := fields[key]
		if key != "value" && !isCollection(name) && settingName().MatchString(name.Value) {
			p.declaration(map[string]*yaml.Node{"name": name, "value": fields["value"]}, at)
		}
	}
}

var settingName = pattern(`^[A-Za-z][\w.-]{0,99}$`)

// field returns the value of a key in a mapping, or an empty node.
func field(n *yaml.Node, key string) *yaml.Node {
	for i := 0; n.Kind == yaml.MappingNode && i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return dereference(n.Content[i+1])
		}
	}
	return &yaml.Node{}
}

// itemName returns what tells a mapping from the others in its list, or "".
func itemName(n *yaml.Node) string {
	name := field(field(n, "metadata"), "name").Value
	for _, key := range []string{"name", "Name", "id", "key", "ParameterKey", "option"} {
		name = cmp.Or(name, field(n, key).Value)
	}
	if name == "" || placeholder().MatchString(name) {
		return ""
	}
	return name
}

// mayBeSeveral is false for an item of a list that is one literal word.
func mayBeSeveral(item *yaml.Node) bool {
	item = dereference(item)
	return kindOf(item) != Literal || len(item.Value) > maxKeyLength || strings.ContainsAny(item.Value, "${%<, \n")
}

// sequence reads a list's strings as one command line.
func (p *parser) sequence(n *yaml.Node, at place) {
	// A later file replaces a list, except that Compose merges a service's environment
	// and Kubernetes the items that have names.
	environment := at.address != nil && at.address.Name == "environment" && place{address: at.address.Parent}.isService()
	var args []word
	seen := map[string]int{}
	for i, item := range n.Content {
		at := p.enter(item, at)
		switch value := dereference(item); {
		case isCollection(value) || strings.Contains(value.Value, "\n"):
			name, list := itemName(value), at
			if name == "" || at.part.Kind == "" {
				list = at.inside()
			}
			list = list.item(cmp.Or(name, strconv.Itoa(i)))
			list.address.inList = true
			if name != "" {
				list.address.repeat = seen[name]
				seen[name]++
			}
			list.address.single = name == "" && value.Kind == yaml.MappingNode && len(value.Content) == 2
			p.node(item, list)
		case !p.visit(value, at):
		case environment:
			p.variable(value, at)
		default:
			at.noteProfile(value.Value, value.Line)
			for _, w := range words(value.Value, value.Line) {
				w.inList, w.route = true, at.route
				args = append(args, w)
			}
		}
	}
	p.arguments(args, at.inside())
}

// program returns what a service runs, or "".
func (p *parser) program(fields map[string]*yaml.Node, at place) string {
	if fields["image"] == nil && fields["build"] == nil {
		return ""
	}
	var all []string
	for _, key := range []string{"image", "build", "entrypoint", "command"} {
		var own []string
		n := cmp.Or(fields[key], &yaml.Node{})
		for _, item := range append([]*yaml.Node{n}, n.Content...) {
			if item = dereference(item); p.visit(item, at) {
				own = append(own, strings.Fields(item.Value)...)
			}
		}
		if i := slices.IndexFunc(own, func(word string) bool { return strings.HasPrefix(word, "--") }); i >= 0 {
			own = own[:i]
		}
		all = append(all, own...)
	}
	return strings.Join(all, " ")
}

// variable reads NAME=VALUE, whose value may hold arguments. A name alone passes on the
// variable of the shell that runs Compose.
func (p *parser) variable(n *yaml.Node, at place) {
	name, _, assigned := strings.Cut(n.Value, "=")
	if !assigned {
		p.add(at.below(name), n.Line, "", Placeholder).Variable = name
		return
	}
	p.add(at.below(name), n.Line, "", Collection)
	at.whole = cmp.Or(at.whole, at.address.below(name))
	first := len(p.Settings)
	p.arguments(words(n.Value, n.Line), at)
	if first < len(p.Settings) && p.Settings[first].Key.Name == name && !strings.ContainsAny(name, "?&@;|") {
		p.Settings[first].Key.cut, p.Settings[first].Address.cut = at.cut, at.cut // the name is no part of the value
	}
}

var proseKeys = strings.Fields("comment _comment description doc help message note notes summary usage")

// text looks inside a string, which may be a command line or, as in a ConfigMap, a file.
func (p *parser) text(n *yaml.Node, name string, at place) {
	if at.key != nil && slices.Contains(proseKeys, strings.ToLower(at.key.Name)) {
		at.prose = true
	}
	at = at.inside()
	isObject := strings.HasPrefix(n.Value, "{") && json.Valid([]byte(n.Value))
	if !isObject && !strings.Contains(n.Value, "\n") {
		p.arguments(words(n.Value, n.Line), at)
		return
	}
	at.offset, at.inline = at.line(n.Line), at.inline || n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) == 0
	at.depth++
	at.cut = at.cut || at.inline                          // only a block is surely a document
	if err := p.document(name, n.Value, at); err != nil { // a string need not be valid in any format
		at.cut = true
		at.prose = at.prose || errors.Is(err, errLanguage) // its comments are unknown
		p.lines(n.Value, at)
	}
}
