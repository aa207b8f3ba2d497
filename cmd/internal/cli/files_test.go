package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
)

// TestWriteFile: a file changes whole or not at all.
func TestWriteFile(t *testing.T) {
	dir := t.TempDir()
	file, link := filepath.Join(dir, "file"), filepath.Join(dir, "link")
	if err := os.WriteFile(file, []byte("old"), 0o640); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("file", link); err != nil {
		t.Skip(err) // on Windows, a link needs a privilege
	}
	before, err := os.Stat(file) // its mode depends on the umask and the system
	if err != nil {
		t.Fatal(err)
	}
	err = new(fileGuard).writeFile(link, func(w io.Writer) error {
		io.WriteString(w, "half of the ne")
		return errors.New("out of ideas")
	})
	if err == nil {
		t.Error("no error")
	}
	if text, _ := os.ReadFile(file); string(text) != "old" {
		t.Errorf("after a failure the file holds %q", text)
	}
	if err := new(fileGuard).writeFile(link, func(w io.Writer) error { _, err := io.WriteString(w, "new"); return err }); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(file)
	info, err := os.Stat(file)
	if err != nil || string(text) != "new" || info.Mode() != before.Mode() {
		t.Errorf("the file holds %q with mode %v (%v)", text, info.Mode(), err)
	}
	if target, err := os.Readlink(link); err != nil || target != "file" {
		t.Errorf("the link is gone: %v", err)
	}
	if names, _ := filepath.Glob(filepath.Join(dir, ".*")); len(names) > 0 {
		t.Errorf("left behind: %v", names)
	}
}

// A name leads to the input once it is cleaned, although the system cannot open it.
func TestGuardChecksThePathThatIsWritten(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("input", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	var guard fileGuard
	if err := guard.protect("input"); err != nil {
		t.Fatal(err)
	}

	output, err := guard.create("missing/../input")
	defer output.Discard()
	if err == nil {
		t.Error("the input was opened as an output")
	}
}

// TestPublishedFile: what is published is there at once, and stays when the rest
// is discarded.
func TestPublishedFile(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "events")
	for _, before := range []string{"", "old"} {
		if before != "" {
			if err := os.WriteFile(name, []byte(before), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		p, err := new(fileGuard).create(name)
		if err != nil {
			t.Fatal(err)
		}
		if text, _ := os.ReadFile(name); string(text) != before {
			t.Errorf("opened, and it holds %q", text)
		}
		if err := p.Publish(); err != nil {
			t.Fatal(err)
		}
		fmt.Fprintln(p, "one")
		if text, _ := os.ReadFile(name); string(text) != "one\n" {
			t.Errorf("written, and it holds %q", text)
		}
		p.Discard()
		if text, _ := os.ReadFile(name); string(text) != "one\n" {
			t.Errorf("discarded, and it holds %q", text)
		}
		if all, err := os.ReadDir(dir); err != nil || len(all) != 1 {
			t.Errorf("%v, %v", all, err)
		}
		if err := os.Remove(name); err != nil {
			t.Fatal(err)
		}
	}
}
