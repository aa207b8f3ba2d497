package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"lockcheck/checker/compare/atomicfile"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/textfile"
)

// pending is an output that is being written.
type pending = atomicfile.File

// A fileGuard keeps a command's outputs from replacing its inputs. Every output
// file is opened by [fileGuard.create], and every input is passed to protect, in
// either order. Files are compared by identity, so links and other spellings of a
// name count.
type fileGuard struct {
	inputs  []input
	outputs []*pending
}

type input struct {
	name string
	info os.FileInfo
}

// protect records input files. It fails if one of them is already an output.
// Names of files that do not exist, such as "", are ignored.
func (g *fileGuard) protect(names ...string) error {
	for _, name := range names {
		if info, err := os.Stat(name); err == nil {
			g.inputs = append(g.inputs, input{name, info})
		}
	}
	for _, p := range g.outputs {
		if err := g.check(p.Name, p.Previous); err != nil {
			return err
		}
	}
	return nil
}

// protectStdin records the file that standard input is redirected from, if any.
func (g *fileGuard) protectStdin(in io.Reader) {
	if f, ok := in.(*os.File); ok {
		if info, err := f.Stat(); err == nil {
			g.inputs = append(g.inputs, input{"standard input", info})
		}
	}
}

// keep fails if an output would replace a file that has contents. It is for a name that may be a
// slip, as in `compare -o a.murphi b.murphi`. An empty file may come from mktemp, and loses nothing.
func (g *fileGuard) keep(output, why string) error {
	info, err := os.Stat(atomicfile.Target(output))
	hasContents := err == nil && info.Mode().IsRegular() && info.Size() > 0
	if !hasContents {
		return nil
	}
	if err := g.check(output, info); err != nil {
		return err
	}
	return fmt.Errorf("%s exists and would be overwritten, but %s", phrase.Quote(output), why)
}

// check fails if an output is an input. info is nil if the output does not exist.
func (g *fileGuard) check(output string, info os.FileInfo) error {
	for _, in := range g.inputs {
		switch {
		case !os.SameFile(in.info, info) || !info.Mode().IsRegular():
		case in.name == output:
			return fmt.Errorf("%s is an input and would be overwritten", phrase.Quote(output))
		case in.name == "standard input":
			return fmt.Errorf("%s is standard input and would be overwritten", phrase.Quote(output))
		default:
			return fmt.Errorf("%s is an input and would be overwritten by %s", phrase.Quote(in.name), phrase.Quote(output))
		}
	}
	return nil
}

// suiteKey matches the list without which a file is no suite.
var suiteKey = regexp.MustCompile(`(?m)^"?(?:checks|include)"?:`)

// keepStored fails if a result would replace a baseline, or with orSources a suite or a model.
func (g *fileGuard) keepStored(output string, orSources bool) error {
	if !textfile.IsRegular(output) {
		return nil
	}
	text, _ := os.ReadFile(output) // creating the file reports any error
	switch {
	case baseline.Is(text):
		return g.keep(output, "it is a baseline; name another file")
	case orSources && (hasExtension(output, ".murphi", ".m", ".go", ".yaml", ".yml") || suiteKey.Match(text)):
		return g.keep(output, "it is no report; name another file")
	}
	return nil
}

// requireUnchanged fails if an input differs from the one that was first read.
func (g *fileGuard) requireUnchanged(name string) error {
	i := slices.IndexFunc(g.inputs, func(in input) bool { return filepath.Clean(in.name) == filepath.Clean(name) })
	if i < 0 {
		return nil
	}
	return atomicfile.RequireUnchanged(name, g.inputs[i].info)
}
