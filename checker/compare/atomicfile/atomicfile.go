// Package atomicfile replaces a file whole or not at all, so that a full disk or an interrupt
// cannot damage a baseline or a report. A new file honours the umask, and a replaced one keeps
// its mode.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package atomicfile

import (
	"bufio"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"

	"lockcheck/checker/compare/worktree"
)

// A File is being written. Its contents appear under its name at [File.Commit].
type File struct {
	Name     string      // as the user wrote it
	Previous fs.FileInfo // of the regular file that it replaces, or nil

	path      string   // see Target
	out       *os.File // a temporary file, unless it is written in place
	buffer    *bufio.Writer
	special   bool // not a regular file, such as /dev/stderr, so it is written in place
	published bool // each write is in the file at once

	closed atomic.Bool // a second Ctrl-C calls Discard from another goroutine
}

// Create opens a file for writing without changing its contents. So a caller learns before any work
// that the file cannot be written.
func Create(name string) (*File, error) {
	f := &File{Name: name, path: Target(name)}
	if err := f.open(); err != nil {
		return nil, f.writeError(err)
	}
	f.buffer = bufio.NewWriter(f.out)
	return f, nil
}

// Target returns the path that [Create] writes for a name. It follows links, so that a rename does
// not replace them. A special file keeps its name: in a pipeline, /dev/stderr links to no path.
func Target(name string) string {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return name
	}
	return worktree.FollowLinks(name)
}

func (f *File) open() error {
	mode := fs.FileMode(0o666) // less the umask
	info, err := os.Stat(f.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return err
	case info.IsDir():
		return errors.New("it is a directory")
	default:
		existing, err := os.OpenFile(f.path, os.O_WRONLY, 0) // a rename would replace a read-only file too
		if err != nil {
			return err
		}
		if !info.Mode().IsRegular() {
			f.special, f.out = true, existing
			return nil
		}
		_ = existing.Close() // nothing was written
		mode, f.Previous = info.Mode().Perm(), info
	}

	// os.CreateTemp would hide the umask, because it always asks for the mode 0600.
	temporary := filepath.Join(filepath.Dir(f.path), "."+filepath.Base(f.path)+"."+rand.Text()[:10])
	f.out, err = os.OpenFile(temporary, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	return err
}

func (f *File) Write(b []byte) (int, error) {
	n, err := f.buffer.Write(b)
	if err == nil && f.published {
		err = f.buffer.Flush()
	}
	if err != nil {
		return n, f.writeError(err)
	}
	return n, nil
}

// IsSame reports whether two files are one, under whatever names. Either may be nil. A special
// file, such as /dev/null, takes any number of outputs.
func (f *File) IsSame(other *File) bool {
	if f == nil || other == nil || f.special || other.special {
		return false
	}
	if f.Previous != nil && other.Previous != nil && os.SameFile(f.Previous, other.Previous) {
		return true
	}
	x, errX := filepath.Abs(f.path)
	y, errY := filepath.Abs(other.path)
	return errX == nil && errY == nil && x == y
}

// RequireUnchanged fails if a file is not the one that before describes, which is nil for none. To replace it
// would then lose someone's edit.
func RequireUnchanged(name string, before fs.FileInfo) error {
	now, err := os.Stat(name)
	if err != nil || !now.Mode().IsRegular() {
		return nil // there is nothing to lose
	}
	isSameFile := before != nil && os.SameFile(before, now)
	isUnchanged := isSameFile && now.Size() == before.Size() && now.ModTime().Equal(before.ModTime())
	if !isUnchanged {
		return fmt.Errorf("%s has changed since it was read, so it was not updated; repeat the command", name)
	}
	return nil
}

// Publish commits the file, and from then on appends each write at once. It is for a file that is
// read while it is written.
func (f *File) Publish() error {
	if f.special {
		f.published = true
		return nil
	}
	if err := f.Commit(); err != nil {
		return err
	}

	out, err := os.OpenFile(f.path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return f.writeError(err)
	}
	f.out = out
	f.buffer = bufio.NewWriter(out)
	f.published = true
	f.closed.Store(false)
	return nil
}

// Commit puts the new contents in place.
func (f *File) Commit() error {
	err := f.buffer.Flush()
	if err == nil && !f.inPlace() && f.Previous != nil {
		err = f.out.Chmod(f.Previous.Mode().Perm())
	}
	err = cmp.Or(err, f.out.Close())
	if err == nil && !f.inPlace() {
		err = os.Rename(f.out.Name(), f.path)
	}
	if err != nil {
		f.Discard()
		return f.writeError(err)
	}
	f.closed.Store(true)
	return nil
}

// Discard leaves the file as it was, except for what is published. It does nothing after
// [File.Commit], or if f is nil.
func (f *File) Discard() {
	if f == nil || f.closed.Load() {
		return
	}
	// The caller is already reporting another error, or an interrupt.
	_ = f.out.Close()
	if !f.inPlace() {
		_ = os.Remove(f.out.Name())
	}
	f.closed.Store(true)
}

func (f *File) inPlace() bool { return f.special || f.published }

// writeError names the user's file, where the cause may name the temporary one.
func (f *File) writeError(cause error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](cause); ok {
		cause = pathErr.Err
	}
	return fmt.Errorf("cannot write %s: %w", f.Name, cause)
}
