package verify

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing/fstest"

	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/relevance"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// Target is a model to check: a library protocol, a product or a user's file.
// Every model can include the library's parts. A Target reads its files once and
// is safe for concurrent use.
type Target struct {
	Name  string       // the library name, or the file as the user wrote it
	Fsys  fs.FS        // holds the model and its own includes
	File  string       // the model's path in Fsys
	Dir   string       // prefix that turns a path in Fsys into one the user can open
	Entry *specs.Entry // nil unless the target is from the library
	// Argument names the target on a command line, if Name does not.
	Argument string

	once      sync.Once
	parsed    *murphi.Model
	warnings  murphi.Diagnostics // from parsing
	checksum  string
	released  map[string]bool // see releasedSources
	partsOf   string          // the release that supplies the library's parts; empty for today's
	described specs.Entry     // of a user's model; see entry
	resized   bool            // see sizedFor; no command can name such a model
	isLoop    bool            // it is one of the library's models of a client's loop, which have no entry
	err       error
	answers   sync.Map // see package probe

	allowsBrokenTokens atomic.Bool
	plainTypes         []string   // the ordinal types that are plain ranges in its plans, sorted
	tokenError         error      // the reason for those
	tokenFault         tokenFault // its place
}

// Open is the first stage of a check. It returns the library protocol or product of that name, or
// else the model in that file.
func Open(name string) (*Target, error) {
	isPath := strings.ContainsAny(name, "./"+string(filepath.Separator))
	if !isPath {
		if _, ok := specs.Find(name); ok {
			return Library(name)
		}
	}
	info, err := os.Stat(name)
	if err != nil || info.IsDir() {
		t, unknown := Library(name)
		if unknown == nil {
			return t, nil
		}
		if _, linkErr := os.Readlink(name); linkErr == nil && errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("cannot read %s: it links to a file that does not exist", phrase.Quote(name))
		}
		if errors.Is(err, fs.ErrNotExist) && !looksLikeFile(name) {
			if _, err := os.Stat(name + ".murphi"); err == nil {
				return nil, fmt.Errorf("unknown protocol %q; did you mean the file %s?", name, phrase.Quote(name+".murphi"))
			}
			return nil, unknown
		}
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("cannot read %s: %w", phrase.Quote(name), errors.Unwrap(err))
	case info.IsDir():
		return nil, fmt.Errorf("%s is a directory; name a Murphi file in it, or read a lock's settings with `lockcheck check PRODUCT --config FILE`", phrase.Quote(name))
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s is not a regular file", phrase.Quote(name))
	}
	if _, err := textfile.ReadFile(name, murphi.MaxSource); err != nil {
		return nil, err
	}
	// Keep a relative path whole, so that messages name the file as the user did.
	if clean := filepath.ToSlash(filepath.Clean(name)); fs.ValidPath(clean) && !filepath.IsAbs(name) {
		return &Target{Name: name, Fsys: os.DirFS("."), File: clean}, nil
	}
	dir, file := filepath.Split(name)
	return &Target{Name: name, Fsys: os.DirFS(dir), File: file, Dir: dir}, nil
}

// Library returns the library protocol or product of that name, ignoring case.
// It never reads a file.
func Library(name string) (*Target, error) {
	if e, ok := specs.Find(fold(name)); ok {
		return &Target{Name: e.Name, Fsys: specs.Files(), File: e.Spec, Entry: &e}, nil
	}
	protocols, err := specs.All()
	if err != nil {
		return nil, err
	}
	return nil, unknownName(name, protocols)
}

// FromFS returns the model in a file of fsys, such as an [embed.FS].
func FromFS(fsys fs.FS, file string) *Target {
	return &Target{Name: file, Fsys: fsys, File: file}
}

// FromText returns a model given as text. Messages call its file name. It can
// include nothing but the library's parts.
func FromText(name, text string) *Target {
	return FromFS(fstest.MapFS{name: {Data: []byte(text)}}, name)
}

// Peek returns the model as parsed, for listing its parameters and faults. The
// caller must not modify it. It is incomplete if [Target.Err] is not nil.
func (t *Target) Peek() *murphi.Model {
	t.once.Do(func() {
		m, diags, release := t.load()
		t.partsOf = release
		t.parsed, t.warnings, t.checksum, t.released = m, diags, checksum(m), releasedSources(m)
		if diags.HasErrors() {
			t.err = t.modelError(m, diags)
		} else if t.Entry == nil {
			t.described, t.err = t.describeUsersModel(m)
			relevance.MarkStandingSkew(m) // the library has none
		}
	})
	return t.parsed
}

// withModel returns a copy of a loaded target that has the given model, and no cached answers.
func (t *Target) withModel(m *murphi.Model) *Target {
	copied := &Target{
		Name: t.Name, Fsys: t.Fsys, File: t.File, Dir: t.Dir, Entry: t.Entry, Argument: t.Argument,
		warnings: t.warnings, checksum: t.checksum, released: t.released, partsOf: t.partsOf, described: t.described,
		resized: t.resized, plainTypes: t.plainTypes, tokenError: t.tokenError, tokenFault: t.tokenFault,
	}
	copied.once.Do(func() { copied.parsed = m })
	return copied
}

// Err returns a [*ModelError] if the model cannot be read or parsed.
func (t *Target) Err() error {
	t.Peek()
	return t.err
}

// Checksum returns the SHA-256 of the model's files, as reports record it.
func (t *Target) Checksum() string {
	t.Peek()
	return t.checksum
}

// Paths returns the user's files that the model was read from, including the parts
// that it includes, as the user can open them.
func (t *Target) Paths() (paths []string) {
	if t.Entry != nil {
		return nil
	}
	for _, s := range t.Peek().Sources {
		if !s.Library {
			paths = append(paths, t.Dir+s.Name)
		}
	}
	return paths
}

// Default returns the default of a duration as it would be typed: "30s", or
// "ttl/3" if it follows another duration.
func (t *Target) Default(d murphi.DurationInfo) string {
	if t.Entry != nil && t.Entry.Durations[d.Flag] != "" {
		return t.Entry.Durations[d.Flag]
	}
	return phrase.FlagNames(d.Ann.Default.String())
}

// FaultKinds returns the kinds of fault that a check of the target can speak for:
// those that it models, then those that cannot affect the real lock.
func (t *Target) FaultKinds() []string { return t.FaultKindsWith(nil) }

// FaultKindsWith is like FaultKinds for a check that sets parameters.
func (t *Target) FaultKindsWith(params map[string]string) []string {
	return subject.FaultKinds(t.Peek(), t.entry(), params)
}

// FlagOf returns the flag of the parameter or duration that has a role, or else
// of the one that is named after the role. It returns "" if there is none.
func (t *Target) FlagOf(role string) (flag string) { return subject.FlagOf(t.Peek(), role) }

// parse is a variable so that a test can count its calls.
var parse = func(fsys fs.FS, file string) (*murphi.Model, murphi.Diagnostics) {
	return parseWith(specs.Files(), fsys, file)
}

func parseWith(library, fsys fs.FS, file string) (*murphi.Model, murphi.Diagnostics) {
	m, diags := murphi.LoadWith(fsys, file, murphi.LoadOptions{Library: library})
	if !diags.HasErrors() {
		annotateReleasedFiles(m)
		addLastingRoles(m)
		adaptHandovers(m)
		normalizePresets(m)
	}
	return m, diags
}

type loaded = func() (*murphi.Model, murphi.Diagnostics)

var librarySpecs sync.Map // file name to loaded

// loadShared parses a model. The entries of one library spec share the result.
func loadShared(fsys fs.FS, file string) (*murphi.Model, murphi.Diagnostics) {
	if fsys != specs.Files() {
		return parse(fsys, file)
	}
	spec, _ := librarySpecs.LoadOrStore(file, sync.OnceValues(func() (*murphi.Model, murphi.Diagnostics) { return parse(fsys, file) }))
	return spec.(loaded)()
}

// Exempts reports whether the catalogue or the model says that a kind of fault cannot affect the lock.
func (t *Target) Exempts(kind string) bool { return t.entry().NotApplicable[kind].Reason != "" }

// modelError names the user's files in diags by paths that the user can open.
func (t *Target) modelError(m *murphi.Model, diags murphi.Diagnostics) *ModelError {
	path := func(name string) string {
		if _, err := fs.Stat(t.Fsys, name); err != nil && name != t.File {
			return name // a library part or an added invariant
		}
		return t.Dir + name
	}
	e := &ModelError{}
	for _, d := range diags {
		if d.Code == syntax.NotModel && d.Span.Start.File == t.File {
			d.Hint = "to read a product's settings from it, name the product and add --config " + phrase.Shell(cmp.Or(t.Argument, t.Name))
			if strings.HasSuffix(t.File, ".go") {
				d.Hint = "a Go model is checked by `go test`, see docs/reference/go-api.md; " + d.Hint
			}
		}
		d.Span.Start.File = path(d.Span.Start.File)
		e.Diagnostics = append(e.Diagnostics, d)
	}
	for _, s := range m.Sources {
		e.Sources = append(e.Sources, &murphi.Source{Name: path(s.Name), Text: s.Text})
	}
	return e
}
