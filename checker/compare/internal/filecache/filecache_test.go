package filecache

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"
)

func want(t *testing.T, s *Store, key, value string, there bool) {
	t.Helper()
	if got, ok := s.Get(key); ok != there || string(got) != value {
		t.Errorf("%s: %q, %t; want %q, %t", key, got, ok, value, there)
	}
}

// TestStore: what was put in comes out, for its key alone.
func TestStore(t *testing.T) {
	s := Open(filepath.Join(t.TempDir(), "a", "b"), 1<<20)
	want(t, s, "one", "", false)
	s.Put("one", []byte("1"))
	s.Put("two", nil)
	want(t, s, "one", "1", true)
	want(t, s, "two", "", true)
	want(t, s, "on", "", false)
	s.Put("one", []byte("other"))
	want(t, s, "one", "other", true)
	if err := s.Err(); err != nil {
		t.Error(err)
	}
}

// TestDamage: an entry of which any byte is missing or another one is none, nor
// is one that answers a key of the same beginning.
func TestDamage(t *testing.T) {
	entry := encode("key", []byte("value"))
	if got, ok := decode(entry, "key"); !ok || string(got) != "value" {
		t.Fatalf("%q, %t", got, ok)
	}
	for i := range entry {
		if _, ok := decode(entry[:i], "key"); ok {
			t.Errorf("cut off at %d", i)
		}
		spoilt := bytes.Clone(entry)
		spoilt[i] ^= 0x10
		if _, ok := decode(spoilt, "key"); ok {
			t.Errorf("byte %d is another one", i)
		}
	}
	for _, other := range []string{"", "questio", "questiona", "quastion"} {
		if _, ok := decode(entry, other); ok {
			t.Errorf("taken for an value to %q", other)
		}
	}
}

// TestNoDirectory: what cannot be stored is no failure of anything else.
func TestNoDirectory(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	s := Open(file, 1<<20)
	s.Put("one", []byte("1"))
	s.Trim()
	want(t, s, "one", "", false)
	if err := s.Err(); err == nil || err.Error() != file+": not a directory" {
		t.Error(err)
	}
	dir := t.TempDir()
	s = Open(dir, 1<<20)
	if err := os.Mkdir(s.path("one"), 0o777); err != nil { // in the place of an entry
		t.Fatal(err)
	}
	s.Put("one", []byte("1"))
	want(t, s, "one", "", false)
	if all, _ := filepath.Glob(filepath.Join(dir, ".*")); len(all) > 0 {
		t.Errorf("left behind: %v", all)
	}
}

// TestTrim: the entries that were of no use for longest go first, and files that
// nobody will finish; other files stay.
func TestTrim(t *testing.T) {
	dir := t.TempDir()
	s := Open(dir, 0)
	old := time.Now().Add(-48 * time.Hour)
	age := func(name string, hours time.Duration) {
		if err := os.Chtimes(name, old, old.Add(hours*time.Hour)); err != nil {
			t.Fatal(err)
		}
	}
	size := int64(0)
	for i := range 4 {
		q := fmt.Sprint("q", i)
		s.Put(q, []byte("the same length"))
		age(s.path(q), time.Duration(i))
		info, err := os.Stat(s.path(q))
		if err != nil {
			t.Fatal(err)
		}
		size = max(size, info.Size())
	}
	for _, name := range []string{".1" + suffix, ".2" + suffix, "notes.txt"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	age(filepath.Join(dir, ".1"+suffix), 0)
	want(t, s, "q0", "the same length", true) // of use just now
	s.maxBytes = 2*size + 10
	s.Trim()
	for q, there := range map[string]bool{"q0": true, "q1": false, "q2": false, "q3": true} {
		if _, ok := s.Get(q); ok != there {
			t.Errorf("%s is there: %t", q, ok)
		}
	}
	for name, there := range map[string]bool{".1" + suffix: false, ".2" + suffix: true, "notes.txt": true} {
		if _, err := os.Stat(filepath.Join(dir, name)); (err == nil) != there {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestAtOnce: readers and writers of one directory see whole entries or none.
func TestAtOnce(t *testing.T) {
	dir := t.TempDir()
	value := bytes.Repeat([]byte("0123456789"), 1000)
	var group sync.WaitGroup
	for range 4 {
		s := Open(dir, 1<<20)
		group.Go(func() {
			for i := range 50 {
				q := fmt.Sprint(i % 5)
				s.Put(q, value)
				if got, ok := s.Get(q); !ok || !bytes.Equal(got, value) {
					t.Errorf("%d bytes, %t", len(got), ok)
				}
				s.Trim()
			}
			if err := s.Err(); err != nil {
				t.Error(err)
			}
		})
	}
	group.Wait()
}
