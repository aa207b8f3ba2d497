package suite

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A ConfigEdit gives a check other config files, or adds a copy of it that has them.
type ConfigEdit struct {
	Line  int      // of the check's entry
	Files []string // as the suite writes them
	// CopyFor is what the name of the copy adds to that of the check. It is empty if the check itself changes.
	CopyFor string
}

var errNotEditable = errors.New("only a check that begins a line with a dash can be changed")

// WithConfigs returns the text of a valid suite after some edits, and a line for each. The rest keeps its bytes.
func WithConfigs(text []byte, edits []ConfigEdit) (edited []byte, changes []string, err error) {
	plain := bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n"))
	docs, err := parse(plain)
	if err != nil || len(docs) != 1 {
		return nil, nil, errNotEditable
	}
	lines := strings.Split(string(plain), "\n")
	entries := entriesOf(docs[0].Content[0], lines)
	for _, edit := range edits {
		i := slices.IndexFunc(entries, func(e *entryText) bool { return e.node.Line == edit.Line })
		if i < 0 {
			return nil, nil, errNotEditable
		}
		changes = append(changes, entries[i].apply(edit, entries))
	}

	for _, e := range slices.Backward(entries) {
		lines = slices.Replace(lines, e.node.Line-1, e.node.Line-1+len(e.old), slices.Concat(e.own, e.copies)...)
	}
	lineEnd := "\n"
	if len(plain) < len(text) {
		lineEnd = "\r\n"
	}
	return []byte(strings.Join(lines, lineEnd)), changes, nil
}

// An entryText is an item of a suite's checks.
type entryText struct {
	node             *yaml.Node
	old, own, copies []string // its lines before and after the edits, and those of its copies
	names            []string // of itself and its copies
}

// entriesOf returns the checks that begin a line with a dash.
func entriesOf(root *yaml.Node, lines []string) (all []*entryText) {
	checks, end := valueAndEnd(root, "checks", len(lines))
	if checks == nil {
		return nil
	}
	for i, node := range checks.Content {
		next := end
		if i+1 < len(checks.Content) {
			next = checks.Content[i+1].Line - 1
		}
		name, _ := valueAndEnd(node, "name", 0)
		line := lines[node.Line-1]
		if name != nil && next >= node.Line && strings.TrimSpace(line[:min(node.Column-1, len(line))]) == "-" {
			own := withoutTrailingComments(lines[node.Line-1 : next])
			all = append(all, &entryText{node: node, old: own, own: own, names: []string{name.Value}})
		}
	}
	return all
}

// valueAndEnd returns the value of a mapping's key or nil, and the number of lines before the next key.
// That is end for the last key.
func valueAndEnd(mapping *yaml.Node, key string, end int) (*yaml.Node, int) {
	for i := 0; i+1 < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value != key {
			continue
		}
		if i+2 < len(mapping.Content) {
			end = mapping.Content[i+2].Line - 1
		}
		return mapping.Content[i+1], end
	}
	return nil, end
}

// apply makes an edit, and describes it.
func (e *entryText) apply(edit ConfigEdit, all []*entryText) string {
	files := &yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle}
	for _, file := range edit.Files {
		files.Content = append(files.Content, textNode(file))
	}
	if edit.CopyFor == "" {
		e.own = e.with(map[string]*yaml.Node{"config": files})
		return fmt.Sprintf("the check %s now has config: %s", quoted(e.names[0]), oneLine(files))
	}

	name := e.names[0] + " with " + edit.CopyFor
	isTaken := func(other *entryText) bool { return slices.Contains(other.names, name) }
	for n := 2; slices.ContainsFunc(all, isTaken); n++ {
		name = fmt.Sprintf("%s with %s (%d)", e.names[0], edit.CopyFor, n)
	}
	e.names = append(e.names, name)
	e.copies = append(e.copies, e.with(map[string]*yaml.Node{"name": textNode(name), "config": files})...)
	return fmt.Sprintf("the new check %s has config: %s", quoted(name), oneLine(files))
}

// with returns the entry's old lines with other values for some keys. The name always has a key already.
func (e *entryText) with(values map[string]*yaml.Node) []string {
	changed := withoutComments(e.node)
	if config, _ := valueAndEnd(e.node, "config", 0); config == nil {
		changed.Content = append(changed.Content, textNode("config"), values["config"])
	}
	for i := 0; i < len(changed.Content); i += 2 {
		if value := values[changed.Content[i].Value]; value != nil {
			changed.Content[i+1] = value
		}
	}
	if e.node.Style == yaml.FlowStyle {
		return []string{rewritten(e.old, e.node.Column, oneLine(changed))}
	}

	lines := slices.Clone(e.old)
	if len(changed.Content) > len(e.node.Content) {
		lines = append(lines, strings.Repeat(" ", e.node.Column-1)+"config: "+oneLine(values["config"]))
	}
	for i := len(e.node.Content) - 2; i >= 0; i -= 2 {
		key := e.node.Content[i]
		if values[key.Value] == nil {
			continue
		}
		_, end := valueAndEnd(e.node, key.Value, e.node.Line-1+len(e.old))
		start := key.Line - e.node.Line
		old := withoutTrailingComments(lines[start : end+1-e.node.Line])
		lines = slices.Replace(lines, start, start+len(old), rewritten(old, key.Column, key.Value+": "+oneLine(values[key.Value])))
	}
	return lines
}

// rewritten returns one line in place of several. It has a new text from a column on, and all their comments.
func rewritten(lines []string, column int, text string) string {
	text = lines[0][:column-1] + text
	for _, line := range lines {
		if comment := strings.TrimSpace(commentOf(line)); comment != "" {
			text += " " + comment
		}
	}
	return text
}

func withoutComments(n *yaml.Node) *yaml.Node {
	plain := *n
	plain.HeadComment, plain.LineComment, plain.FootComment, plain.Content = "", "", "", nil
	for _, child := range n.Content {
		plain.Content = append(plain.Content, withoutComments(child))
	}
	return &plain
}

func textNode(text string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: text}
}

func oneLine(n *yaml.Node) string {
	text, _ := yaml.Marshal(n) // it fails only for a kind of node that no parser makes
	return strings.TrimSpace(string(text))
}
