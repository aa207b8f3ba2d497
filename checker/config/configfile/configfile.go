// Package configfile lists the settings in a deployed file or in source code, including
// those in command lines, environment lists and embedded documents. It knows formats,
// and package options knows which settings matter.
//
// Such a file may hold secrets, so no error quotes its text.
package configfile

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"lockcheck/model/textfile"
)

// MaxSize is the largest file that callers should read, in bytes.
const MaxSize = 4 << 20

const (
	maxDepth     = 100
	maxKeyLength = 200
)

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
	Key      *Key   // says what the setting is, and may hold a resource's type
	Value    string // of a Literal or Fallback
	Variable string // that the value comes from, if it is a single one
	Line     int
	Kind     Kind
	// IsLiteral marks a Computed value that is the literal of a type, whose fields are settings too.
	IsLiteral bool
	IsBare    bool     // it is a mapping without keys
	Items     int      // of a list, if each is one literal word
	Strings   []string // the items of a list that are no lists or mappings

	// Address says where the setting is. Unlike Key, it names the items of lists and the
	// functions of code.
	Address *Key
	Part    *Part
	Job     string // the scheduled job or serverless function that it belongs to
	Route   Route  // to its value, in YAML

	// Whole is the address of the enclosing list or string, which a later file replaces
	// as one value. It is nil if there is none.
	Whole *Key
	// Clears marks a value that removes what earlier files have at or below its address.
	// Null marks one that puts nothing in their place, and Empty a YAML key without a value.
	Clears, Null, Empty bool
	// Rival is the line of a repeated key or a late merge key. Parsers differ on whether that
	// replaces this setting. It is 0 if there is none.
	Rival int
	// Spread is the line of a later spread in the same object of code, which may replace this setting, or 0.
	Spread int

	// Patches is set in an instruction of Kustomize or kubectl. It is the path that this removes or replaces.
	Patches []string

	// Command is equal for the flags of one command line, and differs from that of the next. It is 0 for any other setting.
	Command int
	Program string // of a Compose service: its image and command, without flags

	Expression *Expression // how code writes a Literal or Fallback
	Binding    Binding
	Creation   *Creation // that has it among its arguments, if any
	Object     string    // the variable whose object literal holds it, if any
	// Receiver is set if a statement of its own assigns it. It names the function, and the variable whose
	// field or setter that uses, if any.
	Receiver string
}

// Binding says how code uses a variable or constant that it declares.
type Binding int

const (
	Undeclared  Binding = iota // the setting is no declaration, but an argument or a field
	Used                       // the file refers to the name
	Shadowed                   // a parameter has the same name
	Unused                     // only other files may use it
	Unreachable                // unused, and not visible to other files
)

// Document is what a file holds.
type Document struct {
	Settings []Setting // in file order
	// Shadowed holds what a merge key would have brought into a mapping, if that had no such key of its own.
	Shadowed []Setting
	Code     bool // it is source code
	Script   bool // it holds commands, such as those of a shell or SQL
	Parts    int  // the number of documents in the file
	// Nested says that the file is YAML or JSON, where a dot in a key is an ordinary character.
	Nested bool
	// JSONPatch says that the file has operations of a JSON patch, even if they only add.
	JSONPatch bool
	// Entries is set in a kustomization, even if it has none.
	Entries []Entry
	// HasSample says that the key _example of a ConfigMap was skipped.
	HasSample bool
	Includes  []Include      // in file order
	Creations []*Creation    // likewise
	Routes    []Route        // to the anchored scalars, whether or not they are settings
	Locks     []*LockCall    // of all products, in file order
	Uncovered []UncoveredUse // likewise
	// Foreign names the language of code whose comments and strings were only guessed.
	Foreign string

	language *language   // of code
	flow     *lockFinder // nil without Locks
}

type parser struct {
	Document
	// budget is the number of bytes left to visit. It keeps the time linear when YAML
	// aliases expand exponentially or refer to themselves.
	budget   int
	commands int  // see [Setting.Command]
	branches bool // it has kept all branches of a template, which may repeat a key
}

// Parse reads a file whose text is UTF-8 with LF line ends. The name's extension selects
// the format, or else the text does.
func Parse(name, text string) (Document, error) {
	text = strings.ReplaceAll(text, "\u00a0", " ") // pasted from a web page, it would hide a key
	p := &parser{budget: 1<<20 + 5*len(text)}
	if err := p.document(name, text, place{part: &Part{}}); err != nil {
		if span := fence().FindStringIndex(text); span != nil {
			err = syntaxError(indexLines(text).line(span[0]), "a Markdown code fence; keep only the text inside it")
		}
		if e, ok := errors.AsType[*textfile.Error](err); ok {
			e.Name = name
		}
		return Document{}, err
	}
	if p.budget < 0 {
		return Document{}, fmt.Errorf("%s: its aliases expand too far, or it has more than %d levels of nesting", name, maxDepth)
	}
	if p.Script {
		p.noteSources(text, place{part: &Part{}})
	}
	slices.SortStableFunc(p.Settings, func(a, b Setting) int { return a.Line - b.Line })
	return p.Document, nil
}

var fence = pattern("(?m)^(?:```|~~~)")

// syntaxError returns an error to which Parse adds the file's name. The line is 0 if it is unknown.
func syntaxError(line int, cause string) error {
	return &textfile.Error{Line: line, Err: errors.New(cause)}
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

// add returns the new setting, which is valid until the next call.
func (p *parser) add(at place, line int, value string, kind Kind) *Setting {
	if at.key == nil {
		return &Setting{}
	}
	s := Setting{
		Key: at.key, Value: strings.Trim(value, " \t\n\"'"), Line: at.line(line), Kind: kind,
		Address: at.address, Part: at.part, Job: at.job, Whole: at.whole, Route: at.route,
	}
	if kind == Literal {
		at.noteProfile(s.Value, line)
	}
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
	return &p.Settings[len(p.Settings)-1]
}
