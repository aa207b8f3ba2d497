package store

import (
	"fmt"
	"hash/crc32"
	"slices"
	"unsafe"
)

// Spool stores records of words in temporary files. Reads may run concurrently,
// but not with other calls.
type Spool[T ~uint64] struct {
	dir       Directory
	fileBytes int
	files     int
	pending   []byte // the next file
}

// Record locates a record in a [Spool].
type Record struct {
	file, at, words int32
	sum             uint32
}

// NewSpool returns an empty spool that buffers fileBytes before it writes a file.
// A directory can hold only one spool.
func NewSpool[T ~uint64](dir Directory, fileBytes int) *Spool[T] {
	return &Spool[T]{dir: dir, fileBytes: fileBytes}
}

func spoolFile(n int) string { return fmt.Sprintf("spool-%05d", n) }

// bytesOf uses the machine's byte order, since only this process reads the files.
func bytesOf[T ~uint64](words []T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(words))), 8*len(words))
}

// Append adds a record. After an error, only Remove may be called.
func (s *Spool[T]) Append(words []T) (r Record, err error) {
	data := bytesOf(words)
	r = Record{int32(s.files), int32(len(s.pending)), int32(len(words)), crc32.Checksum(data, castagnoli)}
	if s.pending = append(s.pending, data...); len(s.pending) >= s.fileBytes {
		err = s.dir.Write(spoolFile(s.files), s.pending)
		s.files, s.pending = s.files+1, s.pending[:0]
	}
	return r, err
}

// Read returns a record, in buf if it fits.
func (s *Spool[T]) Read(r Record, buf []T) ([]T, error) {
	buf = slices.Grow(buf[:0], int(r.words))[:r.words]
	data, name := bytesOf(buf), spoolFile(int(r.file))
	if int(r.file) == s.files {
		copy(data, s.pending[r.at:])
	} else if err := s.dir.ReadAt(name, data, int64(r.at)); err != nil {
		return nil, err
	}
	if crc32.Checksum(data, castagnoli) != r.sum {
		return nil, errDamagedBlock(name)
	}
	return buf, nil
}

// Remove frees the disk space early. Errors are ignored: the directory's owner
// removes what is left.
func (s *Spool[T]) Remove() {
	for n := range s.files {
		_ = s.dir.Remove(spoolFile(n))
	}
}
