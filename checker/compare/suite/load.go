package suite

import (
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/report"
	"lockcheck/model/textfile"
)

// loader reads a suite and what it includes.
type loader struct {
	read    func(name string) ([]byte, error)
	errs    ErrorList
	checks  []Check
	gates   []Gate
	names   map[string]report.Place // of the checks
	files   map[string]bool         // that were read
	open    []string                // that include the one being read, outermost first
	crowded bool                    // there are more checks than are taken, and that is said
}

// Load reads the suite of that name and the files that it includes, each once.
// read returns a file as UTF-8 of at most [MaxBytes]; names have slashes.
// The error is
// [ErrorList]: all that were found.
func Load(read func(name string) ([]byte, error), file string) (*Suite, error) {
	l := &loader{read: read, names: map[string]report.Place{}, files: map[string]bool{}}
	text, err := read(file)
	if err != nil {
		return nil, ErrorList{unreadable(file, err)}
	}
	l.load(file, text)
	if len(l.errs) == 0 && len(l.checks) == 0 {
		l.errs = ErrorList{{At: report.Place{File: file, Line: 1, Column: 1}, Text: "the suite has no checks", Beyond: true}}
	}
	if len(l.errs) > 0 {
		return nil, l.errs
	}
	return &Suite{File: file, Files: slices.Sorted(maps.Keys(l.files)), Checks: l.checks, Gates: l.gates}, nil
}

// load reads one file.
func (l *loader) load(file string, text []byte) {
	r := &reader{file: file, errs: &l.errs}
	l.files[file] = true
	l.open = append(l.open, file)
	defer func() { l.open = l.open[:len(l.open)-1] }()
	if root := r.document(text); root != nil {
		l.root(r, root)
	}
}

// root reads the keys of a file. What is included comes first.
func (l *loader) root(r *reader, root *yaml.Node) {
	var version, defaults, include, checks *yaml.Node
	keep := func(to **yaml.Node) func(key, value *yaml.Node) {
		return func(_, value *yaml.Node) { *to = value }
	}
	before, gate := len(l.errs), Gate{File: r.file}
	if !r.object(root, "a suite", []field{
		{"version", keep(&version)}, {"include", keep(&include)}, {"defaults", keep(&defaults)}, {"checks", keep(&checks)},
		{"exclude", gate.readExclude(r)}, {"pins", gate.readPins(r)}, {pinsVersionKey, gate.readPinsVersion(r)},
	}) {
		return
	}
	if schema := outputSchema(root); schema != nil && version == nil {
		l.errs = l.errs[:before]
		r.fail(schema, "this is not a suite, but a file that lockcheck wrote; %s", hintForOutput(schema.Value))
		return
	}
	if checks == nil && len(l.errs) > before && (version == nil || version.Value != "1") {
		l.errs = l.errs[:before] // they quote a file that may hold secrets
		r.fail(root, "this is not a suite, which has the keys version: 1 and checks; --config FILE reads a product's settings")
		return
	}
	if version == nil {
		r.fail(root, "the key version is missing; this lockcheck reads version: 1")
	} else if version.Kind != yaml.ScalarNode || version.Tag != "!!int" && version.Tag != "!!str" || version.Value != "1" {
		r.fail(version, "version: this lockcheck reads version 1, not %s", valueOf(version))
	}
	if include != nil {
		r.list(include, "include", func(n *yaml.Node) { l.include(r, n) })
	}
	l.gates = append(l.gates, gate)
	d := &entry{r: r}
	if defaults != nil {
		r.object(defaults, "defaults", d.fields())
	}
	if checks != nil {
		r.list(checks, "checks", func(n *yaml.Node) { l.check(r, n, d) })
	}
}

// include reads another file, whose name is relative to this one.
func (l *loader) include(r *reader, n *yaml.Node) {
	v, ok := r.text(n, "include", valuePattern, "the name of a suite")
	if !ok {
		return
	}
	if path.IsAbs(v.Text) || strings.Contains(v.Text, `\`) {
		r.beyond(n, "include: %s: want a name relative to this file, with slashes", quoted(v.Text))
		return
	}
	file := path.Join(path.Dir(r.file), v.Text)
	switch i := slices.Index(l.open, file); {
	case i >= 0:
		r.beyond(n, "%s includes itself: %s", quoted(v.Text), strings.Join(append(slices.Clone(l.open[i:]), file), " -> "))
		return
	case l.files[file]:
		r.beyond(n, "%s is already included", quoted(v.Text))
		return
	case len(l.files) >= MaxFiles:
		r.beyond(n, "a suite has at most %d files", MaxFiles)
		return
	}
	text, err := l.read(file)
	if err != nil {
		r.beyond(n, "include: %v", unreadable(file, err))
		return
	}
	l.load(file, text)
}

// unreadable describes a failure to read or decode a file.
func unreadable(file string, err error) *Error {
	at := report.Place{File: file}
	if e, ok := errors.AsType[*textfile.Error](err); ok {
		at.Line, at.Column, err = e.Line, 1, e.Err
	}
	return &Error{At: at, Text: "cannot be read: " + err.Error(), Beyond: true}
}

// outputSchema returns the value of the key that marks a mapping as one of lockcheck's JSON
// outputs, or nil. Some of those have a list of checks too, whose every key would be an error.
func outputSchema(root *yaml.Node) *yaml.Node {
	for i := 0; i+1 < len(root.Content); i += 2 {
		key, value := root.Content[i], root.Content[i+1]
		kind, isOurs := strings.CutPrefix(value.Value, "lockcheck/")
		namesOutput := isOurs && !strings.HasPrefix(kind, "suite")
		if key.Value == "schema" && namesOutput {
			return value
		}
	}
	return nil
}

func hintForOutput(schema string) string {
	if strings.HasPrefix(schema, "lockcheck/baseline/") {
		return "give a baseline with --baseline FILE"
	}
	return "`lockcheck init` writes a suite"
}
