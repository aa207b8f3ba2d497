package recording

import (
	"io/fs"
	"path/filepath"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/specs"
)

// Loop returns the model of a product's loop if r records a check of an outage or a
// failover, and otherwise nil.
func (r *Recording) Loop() *plan.Target {
	if t := r.loopIn(specs.Loops()); t != nil {
		return t
	}
	for _, library := range specs.Releases() { // the model may since have been removed
		if t := r.loopIn(library); t != nil {
			return t
		}
	}
	return nil
}

// IsAbout reports whether a recording of a [Recording.Loop] was made for the lock t. It has the name
// that the lock's results show, which is that of its `--! protocol` if it has one.
func (r *Recording) IsAbout(t *plan.Target) bool {
	if t.Entry != nil {
		return r.namesEntry(t.Entry)
	}
	if t.Err() == nil && t.Peek().Head.Protocol != nil {
		return t.Peek().Head.Protocol.Name == r.Model
	}
	return filepath.Base(t.Name) == r.Model
}

// namesEntry reports whether r was recorded with an entry of the library, perhaps under an earlier name.
func (r *Recording) namesEntry(entry *specs.Entry) bool {
	return entry.Name == r.Model || slices.Contains(entry.Aliases, r.Model)
}

// loopIn returns the recorded loop model of a library, or nil.
func (r *Recording) loopIn(library fs.FS) *plan.Target {
	_, isEntry := specs.Find(r.Model)
	if info, err := fs.Stat(library, "loop/"+r.file); err != nil || info.IsDir() {
		return nil
	}
	// A user's model may have the same file name, or else declare its takeover.
	if t := plan.FromFS(library, "loop/"+r.file); isEntry || t.Checksum() == r.checksum {
		return t
	}
	return nil
}
