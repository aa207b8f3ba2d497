package configfile

import (
	"slices"
	"strings"
)

// An Include is a directive with which the configuration of MySQL, PostgreSQL or Redis loads more
// settings, a script's source, or a Python import that may replace a global. Its Value is the path, or else the module.
type Include struct {
	Setting
	IsFolder   bool
	IsRequired bool // a missing file is an error
	// Names holds the globals that an import by name replaces. It is nil for import *.
	Names []string
}

// includeDirective leaves out HOCON's include "name", which need not exist, and may be a resource.
var includeDirective = pattern(`^\s*!?(include(?:_?dir|_if_exists)?)[\s=]+(?:'([^']+)'|([^\s'"#(]+)(?:\s|$))`)

// noteIncludes records the directives of a .cnf or .conf file.
func (p *parser) noteIncludes(text string, file place) {
	for i, line := range strings.Split(text, "\n") {
		match := includeDirective().FindStringSubmatch(line)
		if match == nil {
			continue
		}
		name, target := match[1], match[2]+match[3]
		p.Includes = append(p.Includes, Include{
			Setting:    file.directive(name, i+1, target),
			IsFolder:   strings.HasSuffix(name, "dir"),
			IsRequired: name == "include" && !strings.ContainsAny(target, "*${"),
		})
	}
}

func (at place) directive(name string, line int, target string) Setting {
	at = at.below(name)
	return Setting{Key: at.key, Address: at.address, Part: at.part, Line: line, Value: target}
}

var (
	sourceCommand = pattern(`(?:^|[;&|{(]|\b(?:then|else|do)\s)\s*(?:source|\.)\s+((?:\$\(.*\)|[^\s;&|)])+)`)
	// computedFolder matches the start of "$(dirname "$0")/env.sh", which mostly stands for the script's folder.
	computedFolder = pattern("^.*(?:\\$\\w+|[)}`])/")
)

// noteSources records the files that a script runs in its own shell.
func (p *parser) noteSources(text string, file place) {
	for i, line := range strings.Split(text, "\n") {
		if !strings.Contains(line, "source") && !strings.Contains(line, ". ") {
			continue
		}
		for _, match := range sourceCommand().FindAllStringSubmatch(comment().ReplaceAllString(strings.TrimSpace(line), ""), -1) {
			target := computedFolder().ReplaceAllString(strings.NewReplacer(`"`, "", "'", "").Replace(match[1]), "")
			p.Includes = append(p.Includes, Include{Setting: file.directive("source", i+1, target)})
		}
	}
}

// noteReplacingImports records Python's "from module import *", and each such import of a name that is assigned before it.
func (c *source) noteReplacingImports() {
	for i := 0; i < len(c.tokens) && c.language == python; i++ {
		if !c.at(i).is("from") {
			continue
		}
		module, end := c.dotted(i+1, ".")
		if c.at(end).is("import") && c.at(end+1).is("*") {
			c.Includes = append(c.Includes, Include{Setting: c.file.directive("import *", c.at(i).line, module)})
		} else if names := c.reboundByImport(i); names != nil {
			c.Includes = append(c.Includes, Include{Setting: c.file.directive("import", c.at(i).line, module), Names: names})
		}
		i = max(i, end-1)
	}
}

// reboundByImport returns the names that the import at i binds, and that the file assigns before it.
func (c *source) reboundByImport(i int) (names []string) {
	paths := map[string]string{}
	c.pythonImport(i, paths)
	for name, path := range paths {
		uses := c.tokensByName()[name]
		isAssigned := len(uses) > 0 && uses[0] < i && c.byToken[uses[0]] != nil
		if isAssigned && strings.HasSuffix(path, "."+name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
