package configfile

import "strings"

// An Include is a directive with which the configuration of MySQL, PostgreSQL or Redis loads more
// settings. Its Value is the path.
type Include struct {
	Setting
	IsFolder   bool
	IsRequired bool // a missing file is an error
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
		at := file.below(name)
		p.Includes = append(p.Includes, Include{
			Setting:    Setting{Key: at.key, Address: at.address, Part: at.part, Line: i + 1, Value: target},
			IsFolder:   strings.HasSuffix(name, "dir"),
			IsRequired: name == "include" && !strings.ContainsAny(target, "*${"),
		})
	}
}
