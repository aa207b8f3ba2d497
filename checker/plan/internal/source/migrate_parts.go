package source

import (
	"io/fs"
	"path"
	"runtime"
	"slices"
	"strings"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// load parses the model. The library's parts use each other, so a user's copy of one may
// lack what today's need. Such a model gets the other parts from the newest release that it fits,
// and load returns that version. If it fits none, its errors are those with today's parts.
func (o Origin) load() (m *syntax.Model, diags syntax.Diagnostics, release string) {
	m, diags = loadShared(o.Fsys, o.File)
	const inBrowser = runtime.GOOS == "js" // a model is one file there, so the download omits the archives
	if inBrowser || !o.hasCopyOfPart(m) || isValid(m, diags) {
		return m, diags, ""
	}

	for release, library := range specs.Releases() {
		old, oldDiags := parseWith(library, o.Fsys, o.File)
		if isValid(old, oldDiags) {
			return old, oldDiags, release
		}
	}
	return m, diags, ""
}

// hasCopyOfPart reports whether the model takes some of the library's parts from its own folder,
// and others from the library.
func (o Origin) hasCopyOfPart(m *syntax.Model) bool {
	fromLibrary := func(s *syntax.Source) bool { return s.Library }
	isCopy := func(s *syntax.Source) bool {
		_, err := fs.Stat(specs.Files(), strings.TrimPrefix(s.Name, path.Dir(o.File)+"/"))
		return err == nil && !s.Library && s.Name != o.File
	}
	return slices.ContainsFunc(m.Sources, fromLibrary) && slices.ContainsFunc(m.Sources, isCopy)
}

// isValid reports whether a parsed model passes the type check with its default parameters.
func isValid(m *syntax.Model, parsing syntax.Diagnostics) bool {
	return !parsing.HasErrors() && !murphi.Check(m.Clone(), murphi.CheckOptions{}).HasErrors()
}
