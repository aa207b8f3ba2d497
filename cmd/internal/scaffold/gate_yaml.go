package scaffold

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/worktree"
	"lockcheck/model/murphi"
)

// JobsRemark reminds the user of a gate with several jobs that it does not cover new ones.
const JobsRemark = "Each job has a check. When you add a job with its own values, add one for it."

// Text writes the suite. Its keys come from the table of settings, as the flags do.
func (g *Gate) Text() ([]byte, error) {
	r, protocol := g.Request, g.Protocol
	r.ConfigFiles = nil
	if g.Target.Entry == nil {
		protocol = g.fromSuite(protocol)
		if !strings.ContainsAny(protocol, "./") {
			protocol = "./" + protocol
		}
	}
	check := &yaml.Node{Kind: yaml.MappingNode}
	if g.Jobs == nil {
		setKey(check, "name", textNode(filepath.Base(g.Protocol)))
	}
	setKey(check, "protocol", textNode(protocol))
	if g.Jobs == nil {
		g.setConfig(check, g.Request.ConfigFiles)
	}
	for _, s := range request.Of(request.Init) {
		switch values := s.Values(&r); {
		case values == nil:
		case len(values) > 1:
			setKey(check, s.Key, listNode(values))
		case s.Kind() == request.Switch || s.Kind() == request.Number:
			setKey(check, s.Key, &yaml.Node{Kind: yaml.ScalarNode, Value: values[0]})
		default:
			setKey(check, s.Key, textNode(values[0]))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Params)) {
		section := "params."
		if flag, _ := g.Target.Option(name); flag != "" || slices.ContainsFunc(murphi.Durations(g.Target.Peek()), func(d murphi.DurationInfo) bool { return d.Flag == name }) {
			section = "durations."
		}
		setKey(check, section+strings.ReplaceAll(name, ".", "-"), &yaml.Node{Kind: yaml.ScalarNode, Value: r.Params[name]})
	}
	var kinds []string
	for _, kind := range g.FailOn {
		kinds = append(kinds, string(kind))
	}
	if kinds != nil {
		setKey(check, "fail-on", listNode(kinds))
	}
	setKey(check, "expect", textNode("safe"))

	b := bytes.NewBufferString("# `lockcheck compare` with this file fails unless the lock meets these requirements.\nversion: 1\n")
	root, checks := &yaml.Node{Kind: yaml.MappingNode}, []*yaml.Node{check}
	if g.Jobs != nil {
		setKey(root, "defaults", check)
		checks = g.jobChecks()
	}
	setKey(root, "checks", &yaml.Node{Kind: yaml.SequenceNode, Content: checks})
	e := yaml.NewEncoder(b)
	e.SetIndent(2)
	e.CompactSeqIndent()
	err := errors.Join(e.Encode(root), e.Close())
	return b.Bytes(), err
}

func (g *Gate) jobChecks() (checks []*yaml.Node) {
	count := map[string]int{}
	for _, job := range g.Jobs {
		check, name := &yaml.Node{Kind: yaml.MappingNode}, job.Name
		count[name]++
		if count[name] > 1 {
			name = fmt.Sprintf("%s (%d)", name, count[name])
		}
		setKey(check, "name", textNode(name))
		g.setConfig(check, job.ConfigFiles)
		checks = append(checks, check)
	}
	checks[0].HeadComment = JobsRemark
	return checks
}

func (g *Gate) setConfig(check *yaml.Node, files []verify.ConfigFile) {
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
	if _, inside := worktree.Of(g.File).Path(file); err != nil || filepath.IsAbs(file) && !inside && strings.HasPrefix(rel, "..") {
		rel = absolute(file)
	}
	return filepath.ToSlash(rel)
}
