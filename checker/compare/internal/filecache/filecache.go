// Package filecache is a key-value cache in a directory.
//
// Nothing in the directory is trusted. Each entry holds its key and a checksum,
// and a damaged or foreign entry is a miss. Entries are replaced atomically, so
// processes can share a directory.
package filecache

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// Store is a directory of cache entries. It is safe for concurrent use.
type Store struct {
	dir      string
	maxBytes int64 // bytes of all entries

	mu     sync.Mutex
	stored bool  // something, since the last Trim
	failed error // the first one
}

const (
	maxEntry = 16 << 20  // bytes of one entry
	maxValue = 128 << 20 // of one value, uncompressed
	magic    = "lockcheck answer 1\n"
	suffix   = ".answer"
	// abandoned is the age at which a temporary file is removed.
	abandoned = time.Hour
)

// Open returns the store in a directory, which the first Put creates.
func Open(dir string, maxBytes int64) *Store { return &Store{dir: dir, maxBytes: maxBytes} }

func (s *Store) path(key string) string {
	sum := sha256.Sum256([]byte(key))
	return filepath.Join(s.dir, hex.EncodeToString(sum[:])+suffix)
}

// Get returns the value for a key, if there is one.
func (s *Store) Get(key string) (value []byte, ok bool) {
	name := s.path(key)
	f, err := os.Open(name)
	if err != nil {
		return nil, false
	}
	defer func() { _ = f.Close() }()
	if info, err := f.Stat(); err != nil || !info.Mode().IsRegular() || info.Size() > maxEntry {
		return nil, false
	}
	entry, err := io.ReadAll(io.LimitReader(f, maxEntry))
	if err != nil {
		return nil, false
	}
	if value, ok = decode(entry, key); !ok {
		return nil, false
	}
	now := time.Now()
	_ = os.Chtimes(name, now, now) // for LRU eviction
	return value, true
}

// Put stores a value. A failure is remembered for [Store.Err].
func (s *Store) Put(key string, value []byte) {
	entry := encode(key, value)
	if len(entry) > maxEntry || len(value) > maxValue {
		return
	}
	err := s.write(s.path(key), entry)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stored = s.stored || err == nil
	if s.failed == nil {
		s.failed = err
	}
}

// Err is the first failure of a Put, with the directory.
func (s *Store) Err() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failed == nil {
		return nil
	}
	cause := s.failed
	var path *fs.PathError
	if errors.As(cause, &path) {
		cause = path.Err
	}
	return fmt.Errorf("%s: %w", s.dir, cause)
}

// write replaces a file atomically.
func (s *Store) write(name string, data []byte) error {
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(s.dir, ".*"+suffix)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if e := f.Close(); err == nil {
		err = e
	}
	if err == nil {
		err = os.Rename(f.Name(), name)
	}
	if err != nil {
		_ = os.Remove(f.Name())
	}
	return err
}

// Trim evicts the least recently used entries until the store fits its size, and
// removes the temporary files of killed processes. It does nothing without a Put.
func (s *Store) Trim() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.stored {
		return
	}
	s.stored = false
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return
	}
	var all []fs.FileInfo
	var bytes int64
	for _, e := range entries {
		info, err := e.Info()
		switch {
		case err != nil || !info.Mode().IsRegular() || !strings.HasSuffix(info.Name(), suffix):
		case strings.HasPrefix(info.Name(), "."):
			if time.Since(info.ModTime()) > abandoned {
				_ = os.Remove(filepath.Join(s.dir, info.Name()))
			}
		default:
			all = append(all, info)
			bytes += info.Size()
		}
	}
	slices.SortFunc(all, func(x, y fs.FileInfo) int {
		return cmp.Or(x.ModTime().Compare(y.ModTime()), cmp.Compare(x.Name(), y.Name()))
	})
	for _, info := range all {
		if bytes <= s.maxBytes {
			return
		}
		_ = os.Remove(filepath.Join(s.dir, info.Name()))
		bytes -= info.Size()
	}
}

// compressors are reused, because making one costs more than compressing an entry.
var compressors = sync.Pool{New: func() any {
	z, _ := gzip.NewWriterLevel(nil, gzip.BestSpeed) // the level is valid
	return z
}}

// encode writes an entry: the magic line, the checksum of the rest, and the rest,
// compressed: the length of the key, the key, the value.
func encode(key string, value []byte) []byte {
	var b bytes.Buffer
	z := compressors.Get().(*gzip.Writer)
	defer compressors.Put(z)
	z.Reset(&b)
	_, _ = fmt.Fprintf(z, "%d\n%s", len(key), key) // writing to a buffer cannot fail
	_, _ = z.Write(value)
	_ = z.Close()
	sum := sha256.Sum256(b.Bytes())
	return slices.Concat([]byte(magic), sum[:], b.Bytes())
}

// decode reads an entry; it reports false if it is not the one for the key.
func decode(entry []byte, key string) ([]byte, bool) {
	rest, ok := bytes.CutPrefix(entry, []byte(magic))
	if !ok || len(rest) < sha256.Size {
		return nil, false
	}
	packed := rest[sha256.Size:]
	if sum := sha256.Sum256(packed); !bytes.Equal(sum[:], rest[:sha256.Size]) {
		return nil, false
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, false
	}
	text, err := io.ReadAll(io.LimitReader(z, maxValue+maxEntry))
	if err != nil {
		return nil, false
	}
	return bytes.CutPrefix(text, fmt.Appendf(nil, "%d\n%s", len(key), key))
}
