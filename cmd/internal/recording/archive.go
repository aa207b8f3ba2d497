package recording

import (
	"archive/zip"
	_ "embed"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// archive holds the library as it was released, because correcting a spec can
// make a stored run impossible. It was made with
//
//	git archive --format=zip -9 80b6470:specs '*.murphi'
//
//go:embed specs-0.1.0.zip
var archive string

const archiveRelease = "lockcheck 0.1.0"

// archived returns the released version of the library protocol t, if r was
// recorded with it, and otherwise nil.
func (r *Recording) archived(t *verify.Target) *verify.Target {
	if t.Entry == nil || t.Entry.Name != r.Model {
		return nil
	}
	files, err := zip.NewReader(strings.NewReader(archive), int64(len(archive)))
	if err != nil {
		panic(err) // the archive is part of the program
	}
	entry := &specs.Entry{Name: r.Model, Spec: t.File, Params: maps.Clone(t.Entry.Params)}
	old := &verify.Target{Name: t.Name, Fsys: files, File: t.File, Entry: entry}
	if old.Checksum() != r.checksum {
		return nil
	}
	// Today's catalogue only supplies parameters that the recording omits.
	maps.DeleteFunc(entry.Params, func(flag, _ string) bool {
		_, recorded := r.request.Params[flag]
		return recorded || !slices.ContainsFunc(murphi.Params(old.Peek()), func(p murphi.ParamInfo) bool { return p.Flag == flag })
	})
	return old
}
