package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"

	"lockcheck/checker/compare/worktree"
)

// pending is a file that is being written: its contents appear under its name
// at once and complete, by [pending.commit], or not at all.
type pending struct {
	name string // as the user wrote it
	path string // of the file itself, links followed
	mode fs.FileMode
	was  fs.FileInfo // of the file as it is; nil if there is none
	temp *os.File
	w    *bufio.Writer
	raw  bool // not a regular file, such as /dev/stderr: written in place
	live bool // published: each write is in the file at once

	closed atomic.Bool // a second Ctrl-C calls discard from another goroutine
}

// create opens a file for writing without touching what it holds now. That it
// cannot be written, or is an input, is found here, before any work is done.
func (g *fileGuard) create(name string) (*pending, error) {
	p := &pending{name: name, path: worktree.FollowLinks(name), mode: 0o644}
	info, err := os.Stat(p.path)
	if err := g.check(name, info); err != nil {
		return nil, err
	}
	switch {
	case err == nil && info.IsDir():
		return nil, fmt.Errorf("cannot write %s: it is a directory", name)
	case err == nil:
		f, err := os.OpenFile(p.path, os.O_WRONLY, 0)
		if err != nil {
			return nil, fmt.Errorf("cannot write %s: %w", name, reason(err))
		}
		if !info.Mode().IsRegular() {
			p.raw, p.temp = true, f
			p.w = bufio.NewWriter(f)
			return p, nil
		}
		f.Close()
		p.mode, p.was = info.Mode().Perm(), info
	case !errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("cannot write %s: %w", name, reason(err))
	}
	p.temp, err = os.CreateTemp(filepath.Dir(p.path), "."+filepath.Base(p.path)+".*")
	if err != nil {
		return nil, fmt.Errorf("cannot write %s: %w", name, reason(err))
	}
	p.w, g.outputs = bufio.NewWriter(p.temp), append(g.outputs, p)
	return p, nil
}

func (p *pending) Write(b []byte) (int, error) {
	n, err := p.w.Write(b)
	if err == nil && p.live {
		err = p.w.Flush()
	}
	if err != nil {
		err = fmt.Errorf("cannot write %s: %w", p.name, reason(err))
	}
	return n, err
}

// isSame reports whether two files are one, under whatever names. What is no
// regular file, such as /dev/null, takes any number of answers.
func (p *pending) isSame(q *pending) bool {
	if p == nil || q == nil || p.raw || q.raw {
		return false
	}
	x, errX := filepath.Abs(p.path)
	y, errY := filepath.Abs(q.path)
	return errX == nil && errY == nil && x == y || p.was != nil && q.was != nil && os.SameFile(p.was, q.was)
}

// publish puts the file in place as it is, and shows what is written from now on
// at once: for what somebody reads while it is written.
func (p *pending) publish() error {
	if p.raw {
		p.live = true
		return nil
	}
	if err := p.commit(); err != nil {
		return err
	}
	f, err := os.OpenFile(p.path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", p.name, reason(err))
	}
	p.temp, p.w, p.live = f, bufio.NewWriter(f), true
	p.closed.Store(false)
	return nil
}

// commit puts the new contents in place.
func (p *pending) commit() error {
	inPlace := p.raw || p.live
	err := p.w.Flush()
	if err == nil && !inPlace {
		err = p.temp.Chmod(p.mode)
	}
	if e := p.temp.Close(); err == nil {
		err = e
	}
	if err == nil && !inPlace {
		err = os.Rename(p.temp.Name(), p.path)
	}
	if err != nil {
		p.discard()
		return fmt.Errorf("cannot write %s: %w", p.name, reason(err))
	}
	p.closed.Store(true)
	return nil
}

// discard leaves everything as it was, but for what is published. After commit it
// does nothing.
func (p *pending) discard() {
	if p.closed.Load() {
		return
	}
	p.temp.Close()
	if !p.raw && !p.live {
		os.Remove(p.temp.Name())
	}
	p.closed.Store(true)
}

// writeFile replaces a file's contents, whole or not at all.
func (g *fileGuard) writeFile(name string, write func(io.Writer) error) error {
	p, err := g.create(name)
	if err != nil {
		return err
	}
	defer p.discard()
	if err := write(p); err != nil {
		return err
	}
	return p.commit()
}

// createIf opens a file for writing if one is named; nil stands for stdout.
func (g *fileGuard) createIf(name string) (*pending, error) {
	if name == "" || name == "-" {
		return nil, nil
	}
	return g.create(name)
}

// discardIf is discard of a file that may be nil.
func (p *pending) discardIf() {
	if p != nil {
		p.discard()
	}
}

// begin opens the output file, if one is named, and returns a context that a
// signal cancels. end releases both.
func (a *app) begin(output string) (ctx context.Context, file *pending, end func(), err error) {
	if file, err = a.guard.createIf(output); err != nil {
		return nil, nil, nil, err
	}
	ctx, release := a.interruptible(stoppingWithAnswer, file.discardIf)
	return ctx, file, func() {
		release()
		file.discardIf()
	}, nil
}

// reason strips the path from an I/O error, for messages that name the file.
func reason(err error) error {
	var pe *fs.PathError
	if errors.As(err, &pe) {
		return pe.Err
	}
	return err
}

// deliver writes to the file, or to stdout if that is nil.
func (a *app) deliver(file *pending, write func(io.Writer) error) error {
	if file == nil {
		return write(a.env.Out)
	}
	if err := write(file); err != nil {
		return err
	}
	return file.commit()
}

// deliverBytes is deliver for finished contents.
func (a *app) deliverBytes(file *pending, contents []byte) error {
	return a.deliver(file, func(w io.Writer) error {
		_, err := w.Write(contents)
		return err
	})
}
