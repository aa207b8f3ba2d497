package textfile

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
)

// Find returns the regular files below dir, in lexical order and with slashes. wanted says which
// files to return and which folders to enter. Find follows no link out of dir, skips what it
// cannot list, and fails after limit entries.
func Find(dir string, limit int, wanted func(name string, isFolder bool) bool) (names []string, err error) {
	root, unreadable := os.OpenRoot(dir)
	if unreadable == nil {
		defer func() { _ = root.Close() }()
		entries := 0
		err = fs.WalkDir(root.FS(), ".", func(inside string, entry fs.DirEntry, unreadable error) error {
			entries++
			switch name := path.Join(filepath.ToSlash(dir), inside); {
			case entries > limit:
				return &Error{Name: dir, Err: fmt.Errorf("more than %d files to search", limit)}
			case unreadable != nil || inside == ".":
			case entry.IsDir():
				if !wanted(name, true) {
					return fs.SkipDir
				}
			case wanted(name, false):
				if info, err := root.Stat(inside); err == nil && info.Mode().IsRegular() {
					names = append(names, name)
				}
			}
			return nil
		})
	}
	return names, err
}
