// Package configfile lists the settings in a deployed file or in source code, including
// those in command lines, environment lists and embedded documents. It knows formats,
// and package options knows which settings matter.
//
// Such a file may hold secrets, so no error quotes its text.
package configfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// MaxSize is the largest file that callers should read, in bytes.
const MaxSize = 4 << 20

const (
	maxDepth     = 100
	maxKeyLength = 200
)

// Key is a name with the keys that enclose it. Dotted names are split into several.
type Key struct {
	Parent *Key // nil at the top level
	Name   string
}

// Path returns the names of at most n keys, ending with this one.
func (k *Key) Path(n int) []string {
	var path []string
	for ; k != nil && len(path) < n; k = k.Parent {
		path = append(path, k.Name)
	}
	slices.Reverse(path)
	return path
}

func (k *Key) below(name string) *Key {
	for part := range strings.SplitSeq(name[max(0, len(name)-maxKeyLength):], ".") {
		k = &Key{k, part}
	}
	return k
}

// Kind says how much a file tells about a value.
type Kind int

const (
	Literal     Kind = iota // the value itself
	Fallback                // the default of a variable or flag, as in ${TTL:30}
	Placeholder             // filled in at deployment, as in ${TTL}
	Computed                // an expression in code
	Collection              // a list or mapping, whose members are settings too
	Call                    // a call without arguments, as in usingDbTime()
	Mention                 // in a description or message, which may or may not set it
)

// Setting is one key with its value.
type Setting struct {
	Key      *Key
	Value    string // of a Literal or Fallback
	Variable string // that the value comes from, if it is a single one
	Line     int
	Kind     Kind
}

// Document is what a file holds.
type Document struct {
	Settings []Setting // in file order
	Code     bool      // it is source code
	Include  int       // the first line that brings in text from elsewhere, or 0
}

type parser struct {
	Document
	// budget is the number of bytes left to visit. It keeps the time linear when YAML
	// aliases expand exponentially or refer to themselves.
	budget int
}

// Parse reads a file whose text is UTF-8 with LF line ends. The name's extension selects
// the format, or else the text does.
func Parse(name, text string) (Document, error) {
	text = strings.ReplaceAll(text, "\u00a0", " ") // pasted from a web page, it would hide a key
	p := &parser{budget: 1<<20 + 5*len(text)}
	if err := p.document(name, text, place{}); err != nil {
		if span := fence().FindStringIndex(text); span != nil {
			err = syntaxError(indexLines(text).line(span[0]), "a Markdown code fence; keep only the text inside it")
		}
		return Document{}, fmt.Errorf("%s%w", name, err)
	}
	if p.budget < 0 {
		return Document{}, fmt.Errorf("%s: its aliases expand too far, or it has more than %d levels of nesting", name, maxDepth)
	}
	slices.SortStableFunc(p.Settings, func(a, b Setting) int { return a.Line - b.Line })
	return p.Document, nil
}

var fence = pattern("(?m)^(?:```|~~~)")

// syntaxError continues a file's name. The line is 0 if it is unknown.
func syntaxError(line int, cause string) error {
	if line == 0 {
		return fmt.Errorf(": %s", cause)
	}
	return fmt.Errorf(":%d: %s", line, cause)
}

// place is a position in the tree of keys.
type place struct {
	key    *Key
	offset int  // lines before the embedded document
	inline bool // the embedded document is a quoted string on line offset
	prose  bool // the text is meant for people
	depth  int
}

func (at place) line(n int) int {
	if at.inline {
		return at.offset
	}
	return at.offset + n
}

func (at place) below(name string) place {
	at.key = at.key.below(name)
	return at
}

// lineIndex holds the offsets of a text's line ends.
type lineIndex []int

func indexLines(text string) (ends lineIndex) {
	for i := range len(text) {
		if text[i] == '\n' {
			ends = append(ends, i)
		}
	}
	return ends
}

func (ends lineIndex) line(offset int) int {
	n, _ := slices.BinarySearch(ends, offset)
	return n + 1
}

// pattern compiles a regular expression on first use, since most commands read no file.
func pattern(expr string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })
}

var (
	// placeholder matches the syntax of shells, Kubernetes, Spring, Helm, ERB, Symfony and Maven.
	placeholder = pattern(`\$[{(A-Za-z_]|\{\{|#\{|<%|^%.*%$|^@.*@$`)
	variable    = pattern(`^\$(?:\{(?:env[:.])?([\w.-]*\w)(?::[-=]?([^${}?+][^${}]*))?\}|\((\w+)\)|(\w+))$`)
)

func (p *parser) add(at place, line int, value string, kind Kind) {
	if at.key == nil {
		return
	}
	s := Setting{Key: at.key, Value: strings.Trim(value, " \t\n\"'"), Line: at.line(line), Kind: kind}
	if kind <= Fallback && strings.ContainsAny(s.Value, "${%@") && placeholder().MatchString(s.Value) {
		match := variable().FindStringSubmatch(s.Value)
		s.Kind, s.Value = Placeholder, ""
		if match != nil {
			s.Variable = match[1] + match[3] + match[4]
			if match[2] != "" {
				s.Kind, s.Value = Fallback, strings.Trim(match[2], " \"'")
			}
		}
	}
	if at.prose {
		s.Kind = Mention
	}
	p.Settings = append(p.Settings, s)
}

func (p *parser) include(line int) {
	if p.Include == 0 {
		p.Include = line
	}
}
