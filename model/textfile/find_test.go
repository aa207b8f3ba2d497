package textfile

import (
	"os"
	"path/filepath"
	"testing"
)

func TestFindIsBounded(t *testing.T) {
	dir, all := t.TempDir(), func(string, bool) bool { return true }
	for _, name := range []string{"a", "b"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if names, err := Find(dir, 3, all); len(names) != 2 || err != nil {
		t.Errorf("got %q, %v", names, err)
	}
	if _, err := Find(dir, 2, all); err == nil {
		t.Error("the limit has no effect")
	}
}
