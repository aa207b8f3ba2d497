// Package rundir stores the files of a run on one of Beam's file systems. Files
// appear atomically and end in a checksum.
package rundir

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/gcs"   // gs://
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/local" // paths
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/s3"    // s3://
)

// Dir is a run directory. It implements checker.Bucket.
type Dir struct {
	Path  string // absolute, or a URL
	Local bool   // a mounted file system, not an object store

	salt string // see Bind
	ctx  context.Context
	fs   filesystem.Interface
}

// Open connects to the file system of a path or URL. It creates nothing.
func Open(ctx context.Context, path string) (d *Dir, err error) {
	defer func() { // Beam's cloud file systems panic if they are misconfigured
		if p := recover(); p != nil {
			d, err = nil, fmt.Errorf("%s: %v", path, p)
		}
	}()
	d = &Dir{Path: strings.TrimSuffix(path, "/"), Local: !strings.Contains(path, "://"), ctx: ctx}
	if d.Local {
		if d.Path, err = filepath.Abs(path); err != nil {
			return nil, err
		}
	}
	if d.fs, err = filesystem.New(ctx, d.Path); err != nil {
		return nil, fmt.Errorf("--run-dir %s: want a path, or an s3:// or gs:// URL", path)
	}
	return d, nil
}

// Close releases the connection.
func (d *Dir) Close() { _ = d.fs.Close() }

func (d *Dir) join(name string) string { return d.Path + "/" + name }

const trailerBytes = 10

// trailer covers the name too, so that one file cannot pass for another.
func trailer(name string, data []byte) []byte {
	return fmt.Appendf(nil, "\n%08x\n", crc32.Update(crc32.ChecksumIEEE([]byte(name)), crc32.IEEETable, data))
}

// Get implements checker.Bucket.
func (d *Dir) Get(name string) ([]byte, error) {
	path := d.join(name)
	r, err := d.fs.OpenRead(d.ctx, path)
	if err = d.classify(path, err); err != nil && !errors.Is(err, fs.ErrNotExist) {
		r, err = d.fs.OpenRead(d.ctx, path) // it may have appeared just now
	}
	if err != nil {
		return nil, err
	}
	var buf bytes.Buffer
	if f, ok := r.(*os.File); ok {
		if info, err := f.Stat(); err == nil {
			buf.Grow(int(info.Size()) + bytes.MinRead)
		}
	}
	_, err = buf.ReadFrom(r)
	if err := cmp.Or(err, r.Close()); err != nil {
		return nil, err
	}
	data := buf.Next(max(buf.Len()-trailerBytes, 0))
	if !bytes.Equal(buf.Bytes(), trailer(d.salt+name, data)) {
		return nil, fmt.Errorf("%s: damaged: checksum mismatch", path)
	}
	return data, nil
}

// classify recognises a missing object, which each store reports differently.
func (d *Dir) classify(path string, err error) error {
	if err != nil && !d.Local {
		if found, listErr := d.fs.List(d.ctx, path+"*"); listErr == nil && len(found) == 0 {
			return fmt.Errorf("%s: %w", path, fs.ErrNotExist)
		}
	}
	return err
}

// Put implements checker.Bucket.
func (d *Dir) Put(name string, data []byte) error {
	write := d.write // an object appears when its upload is complete
	if d.Local {
		write = d.replace
	}
	err := write(d.join(name), data, trailer(d.salt+name, data))
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		err = e.Err
	}
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", d.join(name), err)
	}
	return nil
}

func (d *Dir) write(path string, data, trailer []byte) error {
	w, err := d.fs.OpenWrite(d.ctx, path)
	if err != nil {
		return err
	}
	if _, err = w.Write(data); err == nil {
		_, err = w.Write(trailer)
	}
	if f, ok := w.(*os.File); ok && err == nil {
		err = f.Sync()
	}
	return cmp.Or(err, w.Close())
}

// replace writes a local file under a name of its own first, because two
// attempts of a task may overlap.
func (d *Dir) replace(path string, data, trailer []byte) error {
	temporary := path + "." + rand.Text() + ".tmp"
	err := d.write(temporary, data, trailer)
	if err == nil {
		err = filesystem.Rename(d.ctx, d.fs, temporary, path)
	}
	if err != nil {
		_ = os.Remove(temporary)
		return err
	}
	if runtime.GOOS == "windows" {
		return nil // directories cannot be flushed
	}
	parent, err := os.Open(filepath.Dir(path))
	if err != nil {
		return err
	}
	return cmp.Or(parent.Sync(), parent.Close())
}

// Remove implements checker.Bucket.
func (d *Dir) Remove(name string) error {
	path := d.join(name)
	if err := d.classify(path, d.fs.(filesystem.Remover).Remove(d.ctx, path)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// list returns the entries of the directory.
func (d *Dir) list() ([]string, error) {
	if d.Local { // the path may contain characters that are special in a pattern
		return fs.Glob(os.DirFS(d.Path), "*")
	}
	return d.fs.List(d.ctx, d.join("*"))
}
