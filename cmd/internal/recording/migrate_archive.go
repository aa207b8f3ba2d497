package recording

import (
	"io/fs"
	"maps"
	"path"
	"slices"
	"testing/fstest"

	"lockcheck/checker/plan"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// archived returns t as it was in the release that r was recorded with, or nil.
// The checksum decides, since builds between releases share a version number.
func (r *Recording) archived(t *plan.Target) (old *plan.Target, release string) {
	for release, library := range specs.Releases() {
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

// releasedEntry returns the recorded spec of a released library, or nil if t is
// another protocol. The entry may since have been renamed or moved to another spec.
func (r *Recording) releasedEntry(t *plan.Target, library fs.FS) *plan.Target {
	if !r.namesEntry(t.Entry) {
		return nil
	}
	entry := &specs.Entry{Name: r.Model, Spec: r.file, Params: maps.Clone(t.Entry.Params)}
	old := &plan.Target{Name: t.Name, Fsys: library, File: r.file, Entry: entry}
	// Today's catalogue only supplies parameters that the recording omits.
	maps.DeleteFunc(entry.Params, func(flag, _ string) bool {
		_, recorded := r.request.Params[flag]
		return recorded || !slices.ContainsFunc(murphi.Params(old.Peek()), func(p murphi.ParamInfo) bool { return p.Flag == flag })
	})
	return old
}

// withParts returns a user's model with its includes taken from a released library.
func withParts(t *plan.Target, library fs.FS) *plan.Target {
	files := fstest.MapFS{}
	_ = fs.WalkDir(library, ".", func(name string, _ fs.DirEntry, _ error) error { // the archive is in memory
		if text, err := fs.ReadFile(library, name); err == nil { // not a directory
			files[path.Join(path.Dir(t.File), name)] = &fstest.MapFile{Data: text}
		}
		return nil
	})
	for _, s := range t.Peek().Sources {
		if !s.Library {
			files[s.Name] = &fstest.MapFile{Data: []byte(s.Text)}
		}
	}
	return &plan.Target{Name: t.Name, Fsys: files, File: t.File, Dir: t.Dir}
}
