package rundir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/memfs"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, path string) *Dir {
	t.Helper()
	d, err := Open(t.Context(), path)
	check(t, err)
	t.Cleanup(d.Close)
	return d
}

func TestFiles(t *testing.T) {
	for _, path := range []string{t.TempDir(), "memfs://run"} {
		d := open(t, path)
		check(t, d.Put("a/b", []byte("text")))
		if data, err := d.Get("a/b"); string(data) != "text" || err != nil {
			t.Errorf("%s: got %q, %v", path, data, err)
		}
		for _, end := range [][]byte{nil, trailer("a/b", []byte("test")), trailer("a/c", []byte("text"))} {
			check(t, d.write(d.join("a/b"), []byte("text"), end))
			if _, err := d.Get("a/b"); err == nil || !strings.Contains(err.Error(), "damaged") {
				t.Errorf("%s: trailer %q: %v", path, end, err)
			}
		}
		check(t, d.Remove("a/b"))
		check(t, d.Remove("a/b"))
		if _, err := d.Get("a/b"); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: after Remove: %v", path, err)
		}
	}
}

func TestClaim(t *testing.T) {
	d := open(t, t.TempDir())
	first, err := d.Claim(Header{"1", "ttl", 3}, false)
	check(t, err)
	if _, err := open(t, d.Path).Claim(Header{"2", "ttl", 3}, true); err == nil || !strings.Contains(err.Error(), "written by build 1") {
		t.Errorf("another build: %v", err)
	}
	second, err := open(t, d.Path).Claim(Header{"1", "ttl", 0}, true)
	check(t, err)
	d.Release(first)
	for c, want := range map[Claim]bool{first: false, second: true} {
		if got, err := d.Holds(c); got != want || err != nil || c.Partitions != 3 {
			t.Errorf("%+v holds: %v, %v", c, got, err)
		}
	}
}

func TestClaimLeavesOtherFilesAlone(t *testing.T) {
	d := open(t, filepath.Join(t.TempDir(), "[a]"))
	check(t, d.Put("notes", nil))
	_, err := d.Claim(Header{}, true)
	if entries, _ := os.ReadDir(d.Path); err == nil || len(entries) != 1 {
		t.Errorf("got %v and the files %v", err, entries)
	}
}
