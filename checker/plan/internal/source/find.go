package source

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// Find returns the library protocol or product of that name, or else the model in that file.
func Find(name string) (Origin, error) {
	isPath := strings.ContainsAny(name, "./"+string(filepath.Separator))
	if !isPath {
		if _, ok := specs.Find(name); ok {
			return InLibrary(name)
		}
	}
	info, err := os.Stat(name)
	if err != nil || info.IsDir() {
		inLibrary, unknown := InLibrary(name)
		if unknown == nil {
			return inLibrary, nil
		}
		if _, linkErr := os.Readlink(name); linkErr == nil && errors.Is(err, fs.ErrNotExist) {
			return Origin{}, fmt.Errorf("cannot read %s: it links to a file that does not exist", phrase.Quote(name))
		}
		if errors.Is(err, fs.ErrNotExist) && !looksLikeFile(name) {
			if _, err := os.Stat(name + ".murphi"); err == nil {
				return Origin{}, fmt.Errorf("unknown protocol %q; did you mean the file %s?", name, phrase.Quote(name+".murphi"))
			}
			return Origin{}, unknown
		}
	}
	switch {
	case err != nil:
		return Origin{}, fmt.Errorf("cannot read %s: %w", phrase.Quote(name), errors.Unwrap(err))
	case info.IsDir():
		return Origin{}, fmt.Errorf("%s is a directory; name a Murphi file in it, or read a lock's settings with `lockcheck check PRODUCT --config FILE`", phrase.Quote(name))
	case !info.Mode().IsRegular():
		return Origin{}, fmt.Errorf("%s is not a regular file", phrase.Quote(name))
	}
	if _, err := textfile.ReadFile(name, syntax.MaxSource); err != nil {
		return Origin{}, err
	}
	// Keep a relative path whole, so that messages name the file as the user did.
	if clean := filepath.ToSlash(filepath.Clean(name)); fs.ValidPath(clean) && !filepath.IsAbs(name) {
		return Origin{Name: name, Fsys: os.DirFS("."), File: clean}, nil
	}
	dir, file := filepath.Split(name)
	return Origin{Name: name, Fsys: os.DirFS(dir), File: file, Dir: dir}, nil
}

// InLibrary returns the library protocol or product of that name, ignoring case. It never reads a file.
func InLibrary(name string) (Origin, error) {
	if e, ok := specs.Find(subject.Fold(name)); ok {
		return Origin{Name: e.Name, Fsys: specs.Files(), File: e.Spec, Entry: &e}, nil
	}
	protocols, err := specs.All()
	if err != nil {
		return Origin{}, err
	}
	return Origin{}, unknownName(name, protocols)
}

// looksLikeFile tells mine.murphi from a library's name such as Hangfire.Mongo. If neither exists,
// that decides whether the error is about a missing file or an unknown protocol.
func looksLikeFile(name string) bool {
	extension := strings.ToLower(filepath.Ext(name))
	return strings.ContainsAny(name, `/\`) || strings.HasPrefix(extension, ".mur") ||
		slices.Contains([]string{".m", ".txt", ".yaml", ".yml", ".json"}, extension)
}
