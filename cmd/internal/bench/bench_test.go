package bench

import (
	"bytes"
	"encoding/json"
	"io"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
)

// TestBenchText: the columns stand below each other and fit a terminal, for the
// largest row too, and what the system does not tell is a dash.
func TestBenchText(t *testing.T) {
	cpu, peak, faster, more := 71.25, 119.4*(1<<20), 1.9, 1.034
	s := &summary{Tool: "lockcheck 1", Go: "go1", System: "linux/amd64", Cores: 2, Runs: 3}
	large := result{
		Name: "lease-5-2", Command: "lockcheck check lease --clients 5", Verdict: "safe",
		States: 117_706_173, Transitions: 934_016_550, Depth: 35, Faster: &faster, MoreCPU: &more,
		Measured: []figures{
			{Workers: 1, Wall: 70.1, CPU: &cpu, States: 1_679_118, Transitions: 13_324_060, PerState: 2.345, Peak: &peak},
			{Workers: 1024, Wall: 12345.67, CPU: &cpu, States: 999, Transitions: 999_499, PerState: 120.8, Peak: &peak},
		},
	}
	bare := result{
		Name: "ttl", Command: "lockcheck check ttl", Verdict: "unsafe", States: 22, Transitions: 44, Depth: 12,
		Measured: []figures{{Workers: 1, Wall: 0.004, States: 5500, Transitions: 11_000, PerState: 29.6}},
	}
	var b bytes.Buffer
	for _, err := range []error{s.head(&b), large.text(&b), bare.text(&b), s.foot(&b)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	want := `  workers   wall s    CPU s  states/s   trans/s  B/state      peak faster    CPU

lease-5-2: SAFE, 117,706,173 states, 934,016,550 transitions, depth 35
  lockcheck check lease --clients 5
        1    70.10    71.25     1.68M     13.3M     2.35  119.4MiB
     1024 12345.67    71.25       999      999k   120.80  119.4MiB   1.90   1.03

ttl: UNSAFE, 22 states, 44 transitions, depth 12
  lockcheck check ttl
        1     0.00        -     5.50k     11.0k    29.60         -

lockcheck 1, go1, linux/amd64, 2 cores; medians of 3 runs. All counts matched.
` + legend
	if diff := cmp.Diff(want, b.String()); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	for line := range strings.Lines(b.String()) {
		if utf8.RuneCountInString(strings.TrimSuffix(line, "\n")) > 80 {
			t.Errorf("more than 80 columns: %s", line)
		}
	}
}

func TestRate(t *testing.T) {
	for f, want := range map[float64]string{
		0: "0", 7: "7", 999.4: "999", 999.6: "1.00k", 9_994: "9.99k", 9_996: "10.0k", 99_940: "99.9k", 99_960: "100k",
		999_600: "1.00M", 12_345_678: "12.3M", 4e9: "4.00G",
	} {
		if got := rate(f); got != want {
			t.Errorf("%g: got %s, want %s", f, got, want)
		}
	}
}

// TestMedians: each figure is the median of its own, and one that no run has
// stays unknown.
func TestMedians(t *testing.T) {
	cpu := []float64{3, 1, 2}
	var runs []measurement
	for i, wall := range []float64{5, 4, 9} {
		runs = append(runs, measurement{States: 10, Transitions: 40, Stored: 25, Wall: wall, CPU: &cpu[i]})
	}
	two := 2.0
	want := figures{Workers: 8, Wall: 5, CPU: &two, States: 2, Transitions: 8, PerState: 2.5}
	if diff := cmp.Diff(want, medians(8, runs)); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	if m := median([]float64{4, 1}); *m != 2.5 {
		t.Errorf("of two: %g", *m)
	}
}

func TestBenchRows(t *testing.T) {
	rows, err := allRows()
	if err != nil {
		t.Fatal(err)
	}
	names := rowNames(rows)
	slices.Sort(names)
	if n := len(slices.Compact(names)); n != len(rows) || n < 40 {
		t.Errorf("%d rows, %d names", len(rows), n)
	}
	for _, r := range rows {
		if r.known.States == 0 || r.known.Transitions == 0 || r.known.Verdict == "" {
			t.Errorf("%s: the numbers are not known: %+v", r.name, r.known)
		}
	}
	usual, _ := chooseRows(rows, nil, false)
	all, _ := chooseRows(rows, nil, true)
	if len(usual) < 4 || len(all) < len(usual)+4 || slices.Contains(rowNames(usual), "lease-5-2") || !slices.Contains(rowNames(all), "lease-5-2") {
		t.Errorf("usual: %q\nall: %q", rowNames(usual), rowNames(all))
	}
	i := slices.Index(rowNames(rows), "lease-3-4")
	if got, want := rows[i].check.command(), "lockcheck check lease --clients 3 --rounds 4 --symmetry off --ranks off"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// TestBenchRefusesAWrongSearch: numbers that are not the known ones end the
// benchmark, and no time is shown.
func TestBenchRefusesAWrongSearch(t *testing.T) {
	rows, err := allRows()
	if err != nil {
		t.Fatal(err)
	}
	row := rows[slices.Index(rowNames(rows), "lease-2-2")]
	s := newSummary(&Options{Runs: 1, Workers: 2})
	if _, err := s.measureRow(t.Context(), nil, &row); err != nil {
		t.Fatal(err)
	}
	row.known.States--
	row.known.Depth++
	row.known.Violated = []string{"no-stale-write"}
	_, err = s.measureRow(t.Context(), nil, &row)
	want := "internal error in model lease-2-2: unexpected result: states 717, want 716; depth 14, want 15; violated none, want no-stale-write"
	if err == nil || err.Error() != want {
		t.Errorf("got %v\nwant %s", err, want)
	}
}

// TestBenchJSON: the same for a program. There is no peak of a search that had
// no process of its own.
func TestBenchJSON(t *testing.T) {
	var got bytes.Buffer
	if err := Run(t.Context(), &got, Options{Rows: []string{"lease-2-2", "etcd-left-behind"}, JSON: true, Runs: 2, Workers: 3}); err != nil {
		t.Fatal(err)
	}
	var r summary
	if err := json.Unmarshal(got.Bytes(), &r); err != nil {
		t.Fatal(err)
	}
	if r.Schema != "lockcheck/bench/v1" || r.Runs != 2 || r.Workers != 3 || len(r.Rows) != 2 {
		t.Fatalf("%+v", r)
	}
	_, _, told := Usage()
	for _, b := range r.Rows {
		if len(b.Measured) != 2 || b.Measured[0].Workers != 1 || b.Measured[1].Workers != 3 || b.Faster == nil {
			t.Fatalf("%+v", b)
		}
		for _, f := range b.Measured {
			if f.Wall <= 0 || f.PerState < 1 || f.States <= 0 || f.Peak != nil || (f.CPU != nil) != told {
				t.Errorf("%s on %s: %+v", b.Name, runtime.GOOS, f)
			}
		}
	}
}

func TestMissingChildProgram(t *testing.T) {
	err := Run(t.Context(), io.Discard, Options{Rows: []string{"lease-2-2"}, Runs: 1, Child: []string{filepath.Join(t.TempDir(), "missing")}})
	if err == nil || !strings.HasPrefix(err.Error(), "lease-2-2: benchmark process: ") {
		t.Errorf("got %v", err)
	}
}
