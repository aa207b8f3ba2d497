package scaffold

import (
	"bytes"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/compare/worktree"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// Text returns the suite as YAML.
func (g *Gate) Text() ([]byte, error) {
	root := &yaml.Node{Kind: yaml.MappingNode}
	check := &yaml.Node{Kind: yaml.MappingNode}
	setKey(check, "name", textNode(filepath.Base(g.Protocol)))
	setKey(check, "protocol", textNode(g.protocolInSuite()))
	g.setConfig(check, g.Request.ConfigFiles)
	g.setSettings(check)
	g.setParams(check)
	g.setExpectation(check)
	setKey(root, "checks", &yaml.Node{Kind: yaml.SequenceNode, Content: []*yaml.Node{check}})

	text := bytes.NewBufferString("# `lockcheck compare` with this file fails unless the lock meets these requirements.\nversion: 1\n")
	encoder := yaml.NewEncoder(text)
	encoder.SetIndent(2)
	encoder.CompactSeqIndent()
	err := errors.Join(encoder.Encode(root), encoder.Close())
	return text.Bytes(), err
}

// protocolInSuite returns the library name, or the path of the user's model from the suite.
func (g *Gate) protocolInSuite() string {
	if g.Target.Entry != nil {
		return g.Protocol
	}
	path := g.fromSuite(g.Protocol)
	if !strings.ContainsAny(path, "./") { // it would read as a library name
		return "./" + path
	}
	return path
}

// setSettings adds the flags that all protocols share, with the keys from the table of settings.
func (g *Gate) setSettings(check *yaml.Node) {
	req := g.Request
	req.ConfigFiles = nil // setConfig adds them
	for _, setting := range request.Of(request.Init) {
		values := setting.Values(&req)
		switch {
		case values == nil:
		case len(values) > 1:
			setKey(check, setting.Key, listNode(values))
		case setting.Kind() == request.Switch || setting.Kind() == request.Number:
			setKey(check, setting.Key, &yaml.Node{Kind: yaml.ScalarNode, Value: values[0]})
		default:
			setKey(check, setting.Key, textNode(values[0]))
		}
	}
}

// setParams adds the protocol's own flags, under params or durations.
func (g *Gate) setParams(check *yaml.Node) {
	durations := murphi.Durations(g.Target.Peek())
	for _, name := range slices.Sorted(maps.Keys(g.Request.Params)) {
		durationOfOption, _ := g.Target.Option(name)
		isDuration := slices.ContainsFunc(durations, func(d murphi.DurationInfo) bool { return d.Flag == name })
		section := "params."
		if isDuration || durationOfOption != "" {
			section = "durations."
		}
		key := section + strings.ReplaceAll(name, ".", "-")
		setKey(check, key, &yaml.Node{Kind: yaml.ScalarNode, Value: g.Request.Params[name]})
	}
}

// setExpectation makes a check fail unless it is SAFE, without the caveats of --fail-on.
func (g *Gate) setExpectation(check *yaml.Node) {
	var kinds []string
	for _, kind := range g.FailOn {
		kinds = append(kinds, string(kind))
	}
	if kinds != nil {
		setKey(check, "fail-on", listNode(kinds))
	}
	setKey(check, "expect", textNode("safe"))
}

func (g *Gate) setConfig(check *yaml.Node, files []request.ConfigFile) {
	var names []string
	for _, f := range files {
		f.Name = g.fromSuite(f.Name)
		names = append(names, f.String())
	}
	if len(names) > 1 {
		setKey(check, "config", listNode(names))
	} else if len(names) == 1 {
		setKey(check, "config", textNode(names[0]))
	}
}

func textNode(text string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: text}
}

func listNode(texts []string) *yaml.Node {
	list := &yaml.Node{Kind: yaml.SequenceNode, Style: yaml.FlowStyle}
	for _, text := range texts {
		list.Content = append(list.Content, textNode(text))
	}
	return list
}

// setKey adds a key such as "limits.depth" to a mapping.
func setKey(mapping *yaml.Node, key string, value *yaml.Node) {
	first, rest, nested := strings.Cut(key, ".")
	if !nested {
		mapping.Content = append(mapping.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: key}, value)
		return
	}
	for i := 0; i < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == first {
			setKey(mapping.Content[i+1], rest, value)
			return
		}
	}
	setKey(mapping, first, &yaml.Node{Kind: yaml.MappingNode})
	setKey(mapping, key, value)
}

// fromSuite returns the path by which the suite finds a file in any checkout.
func (g *Gate) fromSuite(file string) string {
	absolute := func(path string) string {
		if filepath.IsAbs(path) {
			return filepath.Join(worktree.FollowLinks(filepath.Dir(path)), filepath.Base(path))
		}
		return filepath.Join(worktree.WorkingDir(), path)
	}
	rel, err := filepath.Rel(filepath.Dir(absolute(g.File)), absolute(file))

	// A file such as /etc/app.yaml does not move with the checkout.
	_, inRepository := worktree.Of(g.File).Path(file)
	staysInPlace := filepath.IsAbs(file) && !inRepository && strings.HasPrefix(rel, "..")
	if err != nil || staysInPlace {
		rel = absolute(file)
	}
	return filepath.ToSlash(rel)
}
