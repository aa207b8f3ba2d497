package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"lockcheck/model/effort"
)

// galleryEntry matches a picture in docs/reference/pictures.md and the command below it.
var galleryEntry = regexp.MustCompile("\\]\\(\\.\\./(gallery/[^)]*)\\)\n\n`lockcheck ([^`]*)`")

// TestGallery redraws the pictures in the docs. Run it with -update to rewrite them.
func TestGallery(t *testing.T) {
	effort.Slow(t)
	t.Chdir("../../..")
	page, err := os.ReadFile("docs/reference/pictures.md")
	if err != nil {
		t.Fatal(err)
	}
	entries := galleryEntry.FindAllStringSubmatch(string(page), -1)
	if files, _ := filepath.Glob("docs/gallery/*.svg"); len(files) == 0 || len(files) != len(entries) {
		t.Errorf("docs/reference/pictures.md shows %d of %d pictures", len(entries), len(files))
	}
	for _, m := range entries {
		got := run(t, append(wordsOf(t, m[2]), "--quiet")...)
		if got.exit != ExitOK {
			t.Fatalf("lockcheck %s: exit status %d: %s", m[2], got.exit, got.err)
		}
		compareGolden(t, filepath.Join("docs", m[1]), got.out)
	}
}
