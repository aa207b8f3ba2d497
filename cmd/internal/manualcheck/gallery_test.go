package manualcheck

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// galleryEntry matches a picture in docs/guides/draw-a-counterexample.md and the command below it.
var galleryEntry = regexp.MustCompile("\\]\\(\\.\\./(gallery/[^)]*)\\)\n\n`lockcheck ([^`]*)`")

// TestGallery redraws the pictures in the docs. Run it with -update to rewrite them.
func TestGallery(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Chdir("../../..")
	page, err := os.ReadFile("docs/guides/draw-a-counterexample.md")
	if err != nil {
		t.Fatal(err)
	}
	entries := galleryEntry.FindAllStringSubmatch(string(page), -1)
	if files, _ := filepath.Glob("docs/gallery/*.svg"); len(files) == 0 || len(files) != len(entries) {
		t.Errorf("docs/guides/draw-a-counterexample.md shows %d of %d pictures", len(entries), len(files))
	}
	for _, m := range entries {
		got := clitest.Run(t, append(clitest.Words(t, m[2]), "--quiet")...)
		if got.Exit != cli.ExitOK {
			t.Fatalf("lockcheck %s: exit status %d: %s", m[2], got.Exit, got.Err)
		}
		if file := filepath.Join("docs", m[1]); strings.HasPrefix(got.Out, "digraph") {
			t.Run(m[1], func(t *testing.T) { compareDrawing(t, file, got.Out) })
		} else {
			clitest.CompareGolden(t, file, got.Out)
		}
	}
}

// compareDrawing checks that an SVG file has the words of a graph. Its layout depends on
// Graphviz and the fonts.
func compareDrawing(t *testing.T, file, source string) {
	if _, err := exec.LookPath("dot"); err != nil && *clitest.Update {
		t.Skip(file + " is left as it is: drawing it needs Graphviz")
	}
	picture, err := cli.RunGraphviz(t.Context(), strings.NewReader(source), "svg")
	if err != nil {
		t.Fatal(err)
	}
	if *clitest.Update { // the names of thousands of dots would double the file
		clitest.CompareGolden(t, file, regexp.MustCompile(`(?m)^(<!-- n\d.*-->|<title>.*</title>)\n| id="(node|edge)\d+" class=".*"`).ReplaceAllString(picture.String(), ""))
	}
	stored, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	labels := func(picture string) []string {
		return slices.Sorted(slices.Values(regexp.MustCompile(`[^>]*</text>`).FindAllString(picture, -1)))
	}
	if diff := cmp.Diff(labels(string(stored)), labels(picture.String())); diff != "" {
		t.Errorf("%s is out of date; run go generate ./cmd/lockcheck:\n%s", file, diff)
	}
}
