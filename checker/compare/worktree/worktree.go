// Package worktree locates files in the git working tree that holds them, so that CI jobs and
// annotations can name them in any checkout.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package worktree

import (
	"os"
	"path/filepath"
	"strings"
)

// A Root is the absolute path of a working tree's root, without links. It is empty if
// there is none.
type Root string

// Of returns the git repository that holds a file, which need not exist.
func Of(file string) Root {
	for dir := filepath.Dir(RealPath(file)); ; dir = filepath.Dir(dir) {
		if _, err := os.Lstat(filepath.Join(dir, ".git")); err == nil {
			return Root(dir)
		} else if dir == filepath.Dir(dir) {
			return ""
		}
	}
}

// RealPath follows links, since a pull request shows the file that a link leads to.
func RealPath(file string) string {
	if filepath.IsAbs(file) {
		return FollowLinks(file)
	}
	return FollowLinks(filepath.Join(WorkingDir(), file))
}

// WorkingDir returns the current folder, without links.
func WorkingDir() string {
	dir, _ := os.Getwd() // if it is gone, so are the files
	return FollowLinks(dir)
}

// Path returns the slash-separated path of a file from the root. For a file outside the working
// tree, it returns the file unchanged and false.
func (r Root) Path(file string) (path string, inside bool) {
	if r == "" {
		return file, false
	}

	rel, err := filepath.Rel(string(r), RealPath(filepath.FromSlash(file)))
	aboveRoot := rel == ".." || strings.HasPrefix(rel, ".."+string(filepath.Separator))
	if err != nil || aboveRoot {
		return file, false
	}
	return filepath.ToSlash(rel), true
}

// Has reports whether a file or folder exists at a path from the root.
func (r Root) Has(name string) bool {
	_, err := os.Stat(filepath.Join(string(r), name))
	return r != "" && err == nil
}

// FollowLinks follows links to the file that a name stands for. It need not exist.
func FollowLinks(name string) string {
	const most = 40 // links of links, as systems follow them
	for range most {
		if real, err := filepath.EvalSymlinks(name); err == nil {
			return real
		}
		dir, err := filepath.EvalSymlinks(filepath.Dir(name))
		if err != nil {
			return name
		}
		name = filepath.Join(dir, filepath.Base(name))
		to, err := os.Readlink(name)
		if err != nil {
			return name
		}
		if name = to; !filepath.IsAbs(to) {
			name = filepath.Join(dir, to)
		}
	}
	return name
}
