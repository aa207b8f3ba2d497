//go:build ci

package cli_test

import (
	"bytes"
	"encoding/json"
	"image"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// Graphviz draws everything that leaves as dot, without a word of complaint.
func TestGraphvizDrawsTheGraphs(t *testing.T) {
	for _, command := range []string{
		"check ttl --format dot", "check ttl-fencing --format dot", "check redlock --nodes 3 --faults pause --format dot",
		"graph ttl --format dot", "graph redlock --nodes 3 --faults delay --format dot", "graph zkqueue-orphan --format dot",
		"graph ttl --what trace", "graph zkqueue --what trace", "graph etcd --what trace", "graph chubby --what trace",
		"graph lease --guard none --what trace", "check ttl-fencing --format dot-lanes",
		"graph redisson --pause 45s --format dot", "graph k8s --outage 60s --format dot", "graph consul --max-failover 30s --format dot",
		"graph lease --what states --rounds 1 --faults none", "graph ttl --what states --faults none --symmetry off",
		"graph ttl ttl-fencing --format dot", "graph ttl zkqueue --pause 45s --format dot", "graph ttl --what states", "graph ttl --fair --faults none --what trace",
		"graph ttl --what phases", "graph ttl --what beliefs", "graph ttl --what depth", "graph ttl --what beliefs --symmetry off",
		"graph zkqueue --what phases", "graph etcd --what phases", "graph chubby --what beliefs", "graph lease --guard none --what depth",
	} {
		got := clitest.Run(t, strings.Fields(command)...)
		if got.Exit == cli.ExitUsage || got.Exit == cli.ExitInternal {
			t.Errorf("%s: exit status %d: %s", command, got.Exit, got.Err)
			continue
		}
		var picture, trouble bytes.Buffer
		c := exec.Command("dot", "-Tsvg")
		c.Stdin, c.Stdout, c.Stderr = strings.NewReader(got.Out), &picture, &trouble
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
		{"ttl", "--timing", "bounded", "--faults", "pause=1", "--max-pause", "40s"}, {"k8s", "--outage", "60s"},
	} {
		if got := clitest.Run(t, append([]string{"graph", "-o", file}, args...)...); got.Exit != cli.ExitOK {
			t.Fatalf("%s: %s", args, got.Err)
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
	if got := clitest.Run(t, "graph", "ttl", "--format", "pdf"); !strings.HasPrefix(got.Out, "%PDF") {
		t.Errorf("no PDF: %s", got.Err)
	}
}

// In Graphviz's layout no boxes overlap, and no arrow passes through one.
func TestGraphvizCrossesNoText(t *testing.T) {
	for _, args := range []string{
		"ttl", "ttl --faults delay", "ttl-fencing --faults failover", "ttl --fair --faults none", "zkqueue", "zkqueue-orphan",
		"redis --workload rmw --faults pause,failover", "etcd-no-recheck", "redlock-clock-jump", "redlock --nodes 3 --faults delay", "redlock --nodes 3 --faults duplicate",
	} {
		source := clitest.Run(t, strings.Fields("graph --format dot "+args)...).Out
		laidOut, err := cli.RunGraphviz(t.Context(), strings.NewReader(source), "json0")
		if err != nil {
			t.Fatal(err)
		}
		var g struct {
			Objects []struct{ Label, Pos, Width, Height string }
			Edges   []struct{ Class, Pos string }
		}
		if err := json.Unmarshal(laidOut.Bytes(), &g); err != nil {
			t.Fatal(err)
		}
		boxes := map[string]image.Rectangle{}
		for _, n := range g.Objects {
			if n.Pos == "" || n.Label == "" {
				continue
			}
			v := numbers(n.Pos + "," + n.Width + "," + n.Height) // a centre in points, a size in inches
			box := image.Rect(int(v[0]-36*v[2]), int(v[1]-36*v[3]), int(v[0]+36*v[2]), int(v[1]+36*v[3])).Inset(3)
			for label, other := range boxes {
				if box.Overlaps(other) {
					t.Errorf("%s: %s overlaps %s", args, n.Label, label)
				}
			}
			boxes[n.Label] = box
		}
		arrows := 0
		for _, e := range g.Edges {
			if !slices.Contains([]string{"prompt", "late", "harmful"}, e.Class) {
				continue
			}
			arrows++
			v := numbers(regexp.MustCompile(`[se],\S+`).ReplaceAllString(e.Pos, "")) // without the arrowhead
			for ; len(v) >= 4; v = v[2:] {
				for part := 0.0; part <= 1; part += 0.01 {
					at := image.Pt(int(v[0]+(v[2]-v[0])*part), int(v[1]+(v[3]-v[1])*part))
					for label, box := range boxes {
						if at.In(box) {
							t.Fatalf("%s: the arrow %s crosses %s", args, e.Pos, label)
						}
					}
				}
			}
		}
		if arrows == 0 || len(boxes) < 5 {
			t.Errorf("%s: %d arrows and %d boxes", args, arrows, len(boxes))
		}
	}
}

// Graphviz keeps the widths of a time axis only if every text fits its cell.
func TestGraphvizKeepsTheTimeAxis(t *testing.T) {
	for _, args := range []string{"etcd --pause 100s", "patroni --outage 60s", "ttl --timing bounded --faults pause --max-pause 2s"} {
		source := clitest.Run(t, strings.Fields("graph --format dot "+args)...).Out
		_, axis, _ := strings.Cut(source, "<tr><td><table border=\"0\" cellspacing=\"0\" cellpadding=\"0\">")
		firstRow, _, _ := strings.Cut(axis, "\n")
		want := 0.0
		for _, m := range regexp.MustCompile(`<td width="(\d+)"`).FindAllStringSubmatch(firstRow, -1) {
			want += numbers(m[1])[0]
		}
		laidOut, err := cli.RunGraphviz(t.Context(), strings.NewReader(source), "json0")
		if err != nil {
			t.Fatal(err)
		}
		var g struct{ Objects []struct{ Width string } }
		if err := json.Unmarshal(laidOut.Bytes(), &g); err != nil {
			t.Fatal(err)
		}
		if got := 72 * numbers(g.Objects[0].Width)[0]; want < 500 || got < want-1 || got > want+1 {
			t.Errorf("%s: the chart is %.0f points wide, and its cells %.0f", args, got, want)
		}
	}
}

// numbers reads the numbers of a Graphviz attribute.
func numbers(text string) (all []float64) {
	for field := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		v, _ := strconv.ParseFloat(field, 64)
		all = append(all, v)
	}
	return all
}

func TestEveryViewFitsAPage(t *testing.T) {
	for _, name := range effort.LargeRows(t, []string{"redlock-clock-jump", "zkqueue"}, coreModels) {
		for _, view := range cli.GraphViews {
			got := clitest.Run(t, "graph", name, "--what", view, "--format", "dot")
			if got.Exit != cli.ExitOK || regexp.MustCompile(`[^\w-](size|dpi|ratio)=`).MatchString(got.Out) {
				t.Fatalf("%s as %s is refused or scaled: %s", name, view, got.Err)
			}
			picture, err := cli.RunGraphviz(t.Context(), strings.NewReader(got.Out), "png")
			if err != nil {
				t.Fatal(err)
			}
			if size, err := png.DecodeConfig(picture); err != nil || size.Width > 2000 || size.Height > 2400 {
				t.Errorf("%s as %s: %d x %d pixels, error %v", name, view, size.Width, size.Height, err)
			}
		}
	}
}
