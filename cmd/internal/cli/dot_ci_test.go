//go:build ci

package cli

import (
	"bytes"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Graphviz draws everything that leaves as dot, without a word of complaint.
func TestGraphvizDrawsTheGraphs(t *testing.T) {
	for _, command := range []string{
		"check ttl --format dot", "check ttl-fencing --format dot", "check redlock --nodes 3 --faults pause --format dot",
		"graph ttl --format dot", "graph redlock --nodes 3 --faults delay --format dot", "graph zkqueue-orphan --format dot",
		"graph ttl --what trace", "graph zkqueue --what trace", "graph etcd --what trace", "graph chubby --what trace",
		"graph lease --guard none --what trace",
		"graph lease --what states --rounds 1 --faults none", "graph ttl --what states --faults none --symmetry off",
		"graph ttl --what phases", "graph ttl --what beliefs", "graph ttl --what depth", "graph ttl --what beliefs --symmetry off",
		"graph zkqueue --what phases", "graph etcd --what phases", "graph chubby --what beliefs", "graph lease --guard none --what depth",
	} {
		got := run(t, strings.Fields(command)...)
		if got.exit == ExitUsage || got.exit == ExitInternal {
			t.Errorf("%s: exit status %d: %s", command, got.exit, got.err)
			continue
		}
		var picture, trouble bytes.Buffer
		c := exec.Command("dot", "-Tsvg")
		c.Stdin, c.Stdout, c.Stderr = strings.NewReader(got.out), &picture, &trouble
		if err := c.Run(); err != nil || trouble.Len() > 0 || !strings.Contains(picture.String(), "</svg>") {
			t.Errorf("%s: dot: %v: %s", command, err, trouble.String())
		}
	}
}

// The default picture is in landscape and legible on a slide.
func TestPicturesFitASlide(t *testing.T) {
	dir := t.TempDir()
	counter, file := filepath.Join(dir, "counter.murphi"), filepath.Join(dir, "race.png")
	source := `var n: 0..99; startstate n := 0; end; rule "<up> & \\N" n < 99 ==> n := n + 1; end; invariant "<b>" n < 60;`
	if err := os.WriteFile(counter, []byte(source), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{
		{"ttl"}, {"redlock", "--faults", "delay"}, {"zkqueue"}, {"zkqueue-orphan"}, {counter},
		{"ttl", "--timing", "bounded", "--faults", "pause=1", "--max-pause", "40s"},
	} {
		if got := run(t, append([]string{"graph", "-o", file}, args...)...); got.exit != ExitOK {
			t.Fatalf("%s: %s", args, got.err)
		}
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		size, err := png.DecodeConfig(bytes.NewReader(data))
		if err != nil || size.Width < size.Height || size.Width > 1920 || size.Height > 1200 {
			t.Errorf("%s: %d x %d pixels, error %v", args, size.Width, size.Height, err)
		}
	}
	if got := run(t, "graph", "ttl", "--format", "pdf"); !strings.HasPrefix(got.out, "%PDF") {
		t.Errorf("no PDF: %s", got.err)
	}
}

// docs/race.svg has today's words. Its layout depends on Graphviz and the fonts.
func TestReadmePicture(t *testing.T) {
	const file = "../../../docs/race.svg"
	picture, err := runGraphviz(strings.NewReader(run(t, "graph", "ttl", "--format", "dot").out), "svg")
	if err != nil {
		t.Fatal(err)
	}
	if *update {
		compareGolden(t, file, picture.String())
	}
	stored, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	labels := func(picture string) []string {
		return slices.Sorted(slices.Values(regexp.MustCompile(`[^>]*</text>`).FindAllString(picture, -1)))
	}
	if diff := cmp.Diff(labels(string(stored)), labels(picture.String())); diff != "" {
		t.Errorf("%s is out of date; run this test with -update:\n%s", file, diff)
	}
}
