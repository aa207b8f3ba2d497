package atomicfile_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"lockcheck/checker/compare/atomicfile"
)

func TestRequireUnchanged(t *testing.T) {
	write := func(name, text string) error { return os.WriteFile(name, []byte(text), 0o600) }
	for change, edit := range map[string]func(name string, before time.Time) error{
		"":     func(string, time.Time) error { return nil },
		"time": func(name string, before time.Time) error { return os.Chtimes(name, before, before.Add(time.Hour)) },
		"size": func(name string, before time.Time) error {
			return errors.Join(write(name, "longer"), os.Chtimes(name, before, before))
		},
		"file": func(name string, before time.Time) error {
			return errors.Join(write(name+"~", "new"), os.Rename(name+"~", name), os.Chtimes(name, before, before))
		},
	} {
		name := filepath.Join(t.TempDir(), "a")
		if err := errors.Join(atomicfile.RequireUnchanged(name, nil), write(name, "old")); err != nil {
			t.Fatal(err)
		}
		before, _ := os.Stat(name)
		if err := edit(name, before.ModTime()); err != nil {
			t.Fatal(err)
		}
		if err := atomicfile.RequireUnchanged(name, before); (err != nil) != (change != "") || atomicfile.RequireUnchanged(name, nil) == nil {
			t.Errorf("after a change of %q: got %v", change, err)
		}
	}
}
