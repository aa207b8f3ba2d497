package cli

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"

	"lockcheck/checker/compare/atomicfile"
	"lockcheck/model/textfile"
)

// create opens a file for writing without touching what it holds now. That it
// cannot be written, or is an input, is found here, before any work is done.
func (g *fileGuard) create(name string) (*pending, error) {
	info, _ := os.Stat(atomicfile.Target(name)) // nil for a new file
	if err := g.check(name, info); err != nil {
		return nil, err
	}
	p, err := atomicfile.Create(name)
	if err != nil {
		return nil, err
	}
	g.outputs = append(g.outputs, p)
	return p, nil
}

// writeFile replaces a file's contents, whole or not at all.
func (g *fileGuard) writeFile(name string, write func(io.Writer) error) error {
	p, err := g.create(name)
	if err != nil {
		return err
	}
	defer p.Discard()
	if err := write(p); err != nil {
		return err
	}
	return p.Commit()
}

// createIf opens a file for writing if one is named; nil stands for stdout.
func (g *fileGuard) createIf(name string) (*pending, error) {
	if name == "" || name == "-" {
		return nil, nil
	}
	if err := g.keepStored(name, false); err != nil {
		return nil, err
	}
	return g.create(name)
}

// begin opens the output file, if one is named, and returns a context that a
// signal cancels. end releases both.
func (a *app) begin(output string) (ctx context.Context, file *pending, end func(), err error) {
	if file, err = a.guard.createIf(output); err != nil {
		return nil, nil, nil, err
	}
	ctx, release := a.interruptible(stoppingWithAnswer, file.Discard)
	return ctx, file, func() {
		release()
		file.Discard()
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
	return file.Commit()
}

// deliverBytes is deliver for finished contents.
func (a *app) deliverBytes(file *pending, contents []byte) error {
	return a.deliver(file, func(w io.Writer) error {
		_, err := w.Write(contents)
		return err
	})
}

// readInput reads a text file, or standard input for "-".
func (a *app) readInput(name string, limit int64) ([]byte, error) {
	if name == "-" {
		a.guard.protectStdin(a.env.In)
		return textfile.Read(a.env.In, "standard input", limit)
	}
	return a.readFile(name, limit)
}

// readFile reads a text file, which no output may then replace.
func (a *app) readFile(name string, limit int64) ([]byte, error) {
	if err := a.guard.protect(name); err != nil {
		return nil, err
	}
	return textfile.ReadFile(name, limit)
}
