package source

import (
	"io/fs"
	"sync"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// parse is a variable so that a test can count its calls.
var parse = func(fsys fs.FS, file string) (*syntax.Model, syntax.Diagnostics) {
	return parseWith(specs.Files(), fsys, file)
}

// parseWith parses a model with the parts of a library, and migrates what it has copied from a release.
func parseWith(library, fsys fs.FS, file string) (*syntax.Model, syntax.Diagnostics) {
	m, diags := murphi.LoadWith(fsys, file, murphi.LoadOptions{Library: library})
	if !diags.HasErrors() {
		annotateReleasedFiles(m)
		addLastingRoles(m)
		adaptHandovers(m)
		normalizePresets(m)
	}
	return m, diags
}

type loaded = func() (*syntax.Model, syntax.Diagnostics)

var librarySpecs sync.Map // file name to loaded

// loadShared parses a model. The entries of one library spec share the result.
func loadShared(fsys fs.FS, file string) (*syntax.Model, syntax.Diagnostics) {
	if fsys != specs.Files() {
		return parse(fsys, file)
	}
	spec, _ := librarySpecs.LoadOrStore(file, sync.OnceValues(func() (*syntax.Model, syntax.Diagnostics) { return parse(fsys, file) }))
	return spec.(loaded)()
}

// normalizePresets respells the values in a model's own variants and repairs.
func normalizePresets(m *syntax.Model) {
	var presets [][]syntax.ParamValue
	for _, repair := range m.Head.Repairs {
		presets = append(presets, repair.Params)
	}
	for _, v := range m.Head.Variants {
		presets = append(presets, v.Params)
	}
	for _, info := range murphi.Params(m) {
		for _, preset := range presets {
			for i, p := range preset {
				if p.Flag == info.Flag {
					preset[i].Value = subject.Respell(p.Value, info.Values)
				}
			}
		}
	}
}
