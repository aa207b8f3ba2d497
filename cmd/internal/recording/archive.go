package recording

import (
	"archive/zip"
	"bytes"
	"embed"
	"go/version"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"testing/fstest"

	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// archives holds the library of every release, because correcting a spec can make
// a stored run impossible. docs/internals/contributing.md says how to add one.
//
//go:embed specs-*.zip
var archives embed.FS

// archived returns t as it was in the release that r was recorded with, or nil.
// The checksum decides, since builds between releases share a version number.
func (r *Recording) archived(t *verify.Target) (old *verify.Target, release string) {
	for release, library := range releases {
		switch {
		case t.Entry != nil:
			old = r.releasedEntry(t, library)
		case r.loopIn(library) != nil:
			old = r.loopIn(library)
		default:
			old = withParts(t, library)
		}
		if old != nil && r.madeWith(old) {
			return old, release
		}
	}
	return nil, ""
}

// releases yields the version and library of each release, the newest first.
func releases(yield func(string, *zip.Reader) bool) {
	names, _ := fs.Glob(archives, "*.zip") // the pattern is valid
	slices.SortFunc(names, newestFirst)
	for _, name := range names {
		data, _ := archives.ReadFile(name) // embedded, and just listed
		library, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
		if err != nil {
			panic(err) // the archive is part of the program
		}
		if !yield(releaseOf(name), library) {
			return
		}
	}
}

func releaseOf(archive string) string {
	return strings.TrimSuffix(strings.TrimPrefix(archive, "specs-"), ".zip")
}

// newestFirst compares archives by number, since by name 0.10.0 would precede 0.2.0.
// Releases are numbered as Go's are.
func newestFirst(a, b string) int {
	return version.Compare("go"+releaseOf(b), "go"+releaseOf(a))
}

// releasedEntry returns the recorded spec of a released library, or nil if t is
// another protocol. The entry may since have been renamed or moved to another spec.
func (r *Recording) releasedEntry(t *verify.Target, library fs.FS) *verify.Target {
	if t.Entry.Name != r.Model && !slices.Contains(t.Entry.Aliases, r.Model) {
		return nil
	}
	entry := &specs.Entry{Name: r.Model, Spec: r.file, Params: maps.Clone(t.Entry.Params)}
	old := &verify.Target{Name: t.Name, Fsys: library, File: r.file, Entry: entry}
	// Today's catalogue only supplies parameters that the recording omits.
	maps.DeleteFunc(entry.Params, func(flag, _ string) bool {
		_, recorded := r.request.Params[flag]
		return recorded || !slices.ContainsFunc(murphi.Params(old.Peek()), func(p murphi.ParamInfo) bool { return p.Flag == flag })
	})
	return old
}

// withParts returns a user's model with its includes taken from a released library.
func withParts(t *verify.Target, library *zip.Reader) *verify.Target {
	files := fstest.MapFS{}
	for _, f := range library.File {
		if text, err := fs.ReadFile(library, f.Name); err == nil { // not a directory
			files[path.Join(path.Dir(t.File), f.Name)] = &fstest.MapFile{Data: text}
		}
	}
	for _, s := range t.Peek().Sources {
		if !s.Library {
			files[s.Name] = &fstest.MapFile{Data: []byte(s.Text)}
		}
	}
	return &verify.Target{Name: t.Name, Fsys: files, File: t.File, Dir: t.Dir}
}
