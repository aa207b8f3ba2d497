// Package disk backs the checker's visited-state store with the disk and a
// ristretto block cache. It is separate from package visited, which has no
// operating-system dependencies and also runs in a browser.
package disk

import (
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"time"

	"github.com/cespare/xxhash/v2"

	"lockcheck/checker/visited"
)

// Config says where a check keeps its files. With the zero value, states that
// exceed the memory limit spill to a temporary directory.
type Config struct {
	// RunDir, if set, is a directory for checkpoints. It is created if needed.
	RunDir string
	// Resume continues from the checkpoint in RunDir, if there is one.
	Resume bool
	// Identity describes the model and every setting that affects its states.
	// A checkpoint resumes only with the same identity and [BuildID].
	Identity string
	// CacheStats, if set, receives a line with the block cache's hit rate.
	CacheStats io.Writer
}

// checkpointInterval is the minimum time between checkpoints.
const checkpointInterval = 2 * time.Second

// Provide calls search with files and a block cache for its visited set. The first call in a
// process also removes temporary files that killed processes left behind.
func Provide(memory int64, cfg Config, search func(visited.Config) error) error {
	removeOrphansOnce()
	set := visited.Config{Memory: memory}
	release, err := cfg.attach(&set)
	if err != nil {
		return cfg.qualify(err)
	}
	defer release()
	cache := newBlockCache(memory)
	defer cache.close()
	set.Cache = cache
	err = search(set)
	if stats := cache.String(); err == nil && stats != "" && cfg.CacheStats != nil {
		_, _ = fmt.Fprintln(cfg.CacheStats, stats)
	}
	return cfg.qualify(err)
}

// attach adds a run directory or temporary directories to opt.
func (c Config) attach(opt *visited.Config) (release func(), err error) {
	if c.RunDir == "" {
		if c.Resume {
			return nil, errors.New("--resume needs --run-dir, the directory of the search")
		}
		return attachTemporary(opt), nil
	}
	if err := os.MkdirAll(c.RunDir, 0o755); err != nil {
		return nil, fmt.Errorf("run directory: %w", err)
	}
	d := &directory{path: c.RunDir}
	opt.Run = &visited.RunDir{
		Directory: d, Identity: c.Identity + ", build " + BuildID(),
		Resume: c.Resume, Every: checkpointInterval, Ignore: []string{lockName},
	}
	// Check first, so that no lock file is left among unrelated files.
	if err := opt.Run.Refuse(); err != nil {
		return nil, err
	}
	if d.lock, err = lockFile(d.join(lockName)); err != nil {
		return nil, fmt.Errorf("run directory: %w", err)
	}
	return d.close, nil
}

func attachTemporary(opt *visited.Config) (release func()) {
	var dirs []*directory // a search that restarts spills again
	opt.Spill = func() (visited.Directory, error) {
		d, err := newTemporary()
		if err != nil {
			return nil, err
		}
		dirs = append(dirs, d)
		return d, nil
	}
	return func() {
		for _, d := range dirs {
			d.discard()
		}
	}
}

// qualify adds the run directory to the file name in an error.
func (c Config) qualify(err error) error {
	if file, ok := errors.AsType[*visited.FileError](err); ok {
		return &visited.FileError{Name: filepath.Join(c.RunDir, file.Name), Reason: file.Reason}
	}
	return err
}

// BuildID returns a hash of the running executable, or "unknown". Another build
// may pack states differently, so it must not read this build's files.
func BuildID() string { return buildID() }

var buildID = sync.OnceValue(func() string {
	path, err := os.Executable()
	if err != nil {
		return "unknown"
	}
	f, err := os.Open(path)
	if err != nil {
		return "unknown"
	}
	defer func() { _ = f.Close() }()
	h := xxhash.New() // SHA-256 would take a tenth of a short command's time
	if _, err := io.Copy(h, f); err != nil {
		return "unknown"
	}
	return hex.EncodeToString(h.Sum(nil))[:12]
})

// LimitHeap sets the garbage collector's process-wide limit to suit a search
// whose memory limit is the given number of bytes.
func LimitHeap(bytes int64) (restore func()) {
	const overhead = 32 << 20 // everything but the states
	before := debug.SetMemoryLimit(bytes + overhead)
	return func() { debug.SetMemoryLimit(before) }
}
