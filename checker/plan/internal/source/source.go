// Package source is the stage Open. [Find] says where a model is, and [Load] parses it and says what
// is known of its lock. The files migrate_*.go migrate what a user has copied from an earlier release.
package source

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// An Origin says where a model is. Its fields are those of plan.Target.
type Origin struct {
	Name      string
	Fsys      fs.FS
	File, Dir string
	Entry     *specs.Entry
	Argument  string
}

// A Lock is a parsed model. Checks share it, so it must not be modified.
type Lock struct {
	Origin
	Model    *syntax.Model // incomplete if Err is set
	Err      error
	Warnings syntax.Diagnostics // from parsing
	Checksum string
	PartsOf  string   // the release that supplies the library's parts; empty for today's
	Plain    []string // the ordinal types that are plain ranges in its checks, sorted
	Edits    []string // what was changed in Model since it was parsed

	released  map[string]bool // see releasedSources
	described *specs.Entry    // of a user's model; a pointer, so that a Lock is cheap to copy
}

// Load reads and parses a model. If that fails, the lock has an Err.
func Load(o Origin) Lock {
	m, diags, release := o.load()
	l := Lock{
		Origin: o, Model: m, Warnings: diags, Checksum: Checksum(m), PartsOf: release,
		released: releasedSources(m), described: new(specs.Entry),
	}
	if diags.HasErrors() {
		l.Err = o.ModelError(m, diags)
	} else if o.Entry == nil {
		*l.described, l.Err = o.describeUsersModel(m)
		relevance.MarkStandingSkew(m) // the library has none
	}
	return l
}

// Default returns the default of a duration as it would be typed: "30s", or
// "ttl/3" if it follows another duration.
func (o Origin) Default(d murphi.DurationInfo) string {
	if o.Entry != nil && o.Entry.Durations[d.Flag] != "" {
		return o.Entry.Durations[d.Flag]
	}
	return phrase.FlagNames(d.Ann.Default.String())
}

// ModelError names the user's files in diags by paths that the user can open.
func (o Origin) ModelError(m *syntax.Model, diags syntax.Diagnostics) *request.ModelError {
	path := func(name string) string {
		if _, err := fs.Stat(o.Fsys, name); err != nil && name != o.File {
			return name // a library part or an added invariant
		}
		return o.Dir + name
	}
	e := &request.ModelError{}
	for _, d := range diags {
		if d.Code == syntax.NotModel && d.Span.Start.File == o.File {
			d.Hint = "to read a product's settings from it, name the product and add --config " + phrase.Shell(cmp.Or(o.Argument, o.Name))
			if strings.HasSuffix(o.File, ".go") {
				d.Hint = "a Go model is checked by `go test`, see docs/guides/go-api.md; " + d.Hint
			}
		}
		d.Span.Start.File = path(d.Span.Start.File)
		e.Diagnostics = append(e.Diagnostics, d)
	}
	for _, s := range m.Sources {
		e.Sources = append(e.Sources, &syntax.Source{Name: path(s.Name), Text: s.Text})
	}
	return e
}

// Checksum identifies the source files of a model.
func Checksum(m *syntax.Model) string {
	h := sha256.New()
	for _, s := range m.Sources {
		h.Write(append([]byte(s.Text), 0))
	}
	return hex.EncodeToString(h.Sum(nil))
}

// Identity is the same for two locks only if their models are, and their warnings name the same files.
func (l *Lock) Identity() string {
	identity := fmt.Appendf(nil, "%s %t %q %q %q", l.Checksum, l.Entry != nil, l.Dir, l.Plain, l.Edits)
	for _, s := range l.Model.Sources {
		identity = fmt.Appendf(identity, " %q %t", s.Name, s.Library)
	}
	return string(identity)
}

// PlainDecls returns the declarations of the lock's plain types in a copy of its model.
func (l *Lock) PlainDecls(m *syntax.Model) (decls []*syntax.TypeDecl) {
	for _, item := range m.Items {
		if d, ok := item.(*syntax.TypeDecl); ok && slices.Contains(l.Plain, d.Name) {
			decls = append(decls, d)
		}
	}
	return decls
}
