package store

import (
	"bytes"
	"fmt"
)

// A Bucket is storage that the machines of a distributed search share. It needs
// no more than an object store offers.
type Bucket interface {
	// Put stores a file atomically and durably.
	Put(name string, data []byte) error
	// Get returns exactly what was stored, or an error. If the file is missing,
	// the error wraps [io/fs.ErrNotExist].
	Get(name string) ([]byte, error)
	// Remove removes a file, if it exists.
	Remove(name string) error
}

// Collect copies partitions into one local store, which spills like any other.
// levels has the files of each level; a nil entry leaves that level empty.
// visited has those of the last level, and is needed only for Locate.
func Collect(cfg Config, b Bucket, levels [][]Files, visited []Files) (Store, error) {
	return New(cfg).(sharedStore).collect(b, levels, visited)
}

func (s *hashStore[K]) collect(b Bucket, levels [][]Files, visited []Files) (Store, error) {
	all := emptyRunStore(s)
	for i, level := range levels {
		all.BeginLevel()
		for _, f := range level {
			parts, err := fetch[K](b, f.Level, all.opt.blobs)
			if err != nil {
				return nil, err
			}
			all.levels[i].add(parts)
		}
		all.count += all.levels[i].keys
	}
	for _, f := range visited {
		for _, r := range f.Visited {
			parts, err := fetch[K](b, r.Parts, all.opt.blobs)
			if err != nil {
				return nil, err
			}
			all.visited = append(all.visited, visitedRun[K]{join(parts), true})
		}
	}
	return all, nil
}

// fetch copies part files from a bucket into local blobs.
func fetch[K key](b Bucket, names []string, into *blobs) (parts []*part[K], err error) {
	for _, name := range names {
		data, err := b.Get(name)
		if err != nil {
			return nil, err
		}
		p, err := readPart[K](fetched(data), name)
		if err != nil {
			return nil, err
		}
		p.blob.name, p.blob.data = fmt.Sprintf("fetched-%d.run", p.id), data
		if into.held.Add(int64(len(data))); into.full() {
			if err := into.open(); err != nil {
				return nil, err
			}
			if err := into.move(p.blob); err != nil {
				return nil, err
			}
		}
		parts = append(parts, p)
	}
	return parts, nil
}

// fileReader is the read-only part of a [Directory].
type fileReader interface {
	Size(name string) (int64, error)
	ReadAt(name string, p []byte, at int64) error
}

// fetched is a fileReader for one file in memory.
type fetched []byte

func (f fetched) Size(string) (int64, error) { return int64(len(f)), nil }

func (f fetched) ReadAt(_ string, p []byte, at int64) error {
	_, err := bytes.NewReader(f).ReadAt(p, at)
	return err
}
