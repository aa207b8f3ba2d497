package engine_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/engine"
	"lockcheck/checker/visited"
	"lockcheck/model/effort"
	"lockcheck/model/grammar"
	"lockcheck/model/vm"
)

// serialCluster runs each task when it is awaited, and keeps files in a map.
type serialCluster struct {
	program    *vm.Program
	opt        engine.Options
	partitions int
	files      map[string][]byte
	puts       int
	failAt     int  // the number of the Put that fails
	keep       bool // ignore Remove
}

func newCluster(t *testing.T, text string, partitions int) *serialCluster {
	t.Helper()
	program, diags := vm.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi", vm.Options{})
	if diags.HasErrors() {
		t.Log(diags)
		return nil
	}
	opt := engine.InTier(engine.Options{Tree: program.Tree, Ranks: true, Workers: 2}, "files")
	return &serialCluster{program: program, opt: opt, partitions: partitions, files: map[string][]byte{}}
}

func (c *serialCluster) Partitions() int { return c.partitions }
func (c *serialCluster) Stop()           {}

func (c *serialCluster) Remove(name string) error {
	if !c.keep {
		delete(c.files, name)
	}
	return nil
}

func (c *serialCluster) Put(name string, data []byte) error {
	if c.puts++; c.puts == c.failAt {
		return visited.ErrFull
	}
	if old, ok := c.files[name]; ok && !bytes.Equal(old, data) {
		return fmt.Errorf("a retry changed %s", name)
	}
	c.files[name] = bytes.Clone(data)
	return nil
}

func (c *serialCluster) Get(name string) ([]byte, error) {
	if data, ok := c.files[name]; ok {
		return data, nil
	}
	return nil, fs.ErrNotExist
}

func (c *serialCluster) Await(ctx context.Context, t bfs.Task) ([]byte, error) {
	if err := engine.RunTask(ctx, c.program, c.opt, c, t); err != nil {
		return nil, err
	}
	return c.Get(t.Manifest())
}

func (c *serialCluster) check(ctx context.Context) (*checker.Result, error) {
	opt := c.opt
	opt.Cluster = c
	return engine.Check(ctx, c.program, opt)
}

func (c *serialCluster) mustEqualLocal(t *testing.T) {
	t.Helper()
	want, wantErr := engine.Check(t.Context(), c.program, c.opt)
	got, err := c.check(t.Context())
	if diff := cmp.Diff(want, got); diff != "" || fmt.Sprint(err) != fmt.Sprint(wantErr) {
		t.Fatalf("error %v, locally %v; -local +distributed:\n%s", err, wantErr, diff)
	}
}

func TestClusterEqualsLocalSearch(t *testing.T) {
	for seed := range max(effort.Size(10, 10, 60, 1000), *randomCount) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := newCluster(t, grammar.Model(uint64(seed), grammar.Options{Varied: true}), 1+seed%5)
			if c == nil {
				return
			}
			c.opt.Deadlock, c.opt.MaxStates = checker.Deadlock(seed%3), 500
			c.opt.MaxDepth = new(seed % 4)
			c.mustEqualLocal(t)
			c.opt.MaxDepth = nil // resumes
			c.mustEqualLocal(t)
			c.opt.First = true // ignores the levels past the first violation
			c.mustEqualLocal(t)
		})
	}
}

func TestClusterWidensTheLayout(t *testing.T) {
	c := newCluster(t, `--! protocol mints "mints"
const TOP: 40;
type
  token: 0..TOP; --! ordinal
var last, a, b: token;
startstate begin last := 0; a := 0; b := 0; end;
rule "mint" last < TOP ==> begin for i := 1 to 6 do a := last; last := last + 1; b := last; end; end;
rule "forget" true ==> begin a := 0; end;`, 3)
	c.mustEqualLocal(t)
	if c.files[bfs.Task{Layout: 1}.Manifest()] == nil {
		t.Error("the first layout had enough room")
	}
}

const gridModel = `var x, y: 0..4;
startstate begin x := 0; y := 0; end;
rule "right" x < 4 ==> begin x := x + 1; end;
rule "up" true ==> begin y := (y + 1) % 5; end;
invariant "corner" x + y < 8;
liveness "left" x < 3;
liveness "bottom" y = 0;`

func TestClusterResumesAfterAnyFailedWrite(t *testing.T) {
	c := newCluster(t, gridModel, 2)
	c.mustEqualLocal(t)
	want := maps.Clone(c.files)
	for name := range want {
		if strings.Contains(name, "-to-") {
			t.Errorf("%s was not removed", name)
		}
	}
	for n := range c.puts {
		c.files, c.puts, c.failAt = map[string][]byte{}, 0, n+1
		if _, err := c.check(t.Context()); !errors.Is(err, visited.ErrFull) {
			t.Fatalf("write %d failed, but the error is %v", n, err)
		}
		c.mustEqualLocal(t)
		if !maps.EqualFunc(want, c.files, bytes.Equal) {
			t.Fatalf("the files differ after write %d failed", n)
		}
	}
}

// Workers with different limits may run attempts of the same task.
func TestTasksSpillAndWriteTheSameFiles(t *testing.T) {
	const cube = `var x, y, z: 0..11;
startstate begin x := 0; y := 0; z := 0; end;
rule "x" true ==> begin x := (x + 1) % 12; end;
rule "y" true ==> begin y := (y + 1) % 12; end;
rule "z" true ==> begin z := (z + 1) % 12; end;`
	var want map[string][]byte
	for _, memory := range []int64{1 << 30, 6000, 100} {
		c, spills := newCluster(t, cube, 2), 0
		c.opt.Memory, c.keep = memory, true
		c.opt.Spill = func() (visited.Directory, error) { spills++; return &engine.MemDir{}, nil }
		if r, err := c.check(t.Context()); err != nil || r.States != 12*12*12 {
			t.Fatalf("memory %d: %+v, %v", memory, r, err)
		}
		if (spills > 0) != (want != nil) {
			t.Errorf("memory %d: %d tasks spilled", memory, spills)
		}
		if want == nil {
			want = c.files
		} else if !maps.EqualFunc(want, c.files, bytes.Equal) {
			t.Errorf("memory %d: the files differ", memory)
		}
	}
}

// The counters lie in the low or in the high words, and the rest is constant.
func TestWideStatesSpreadOverPartitions(t *testing.T) {
	const counters, padding = "x, y: 0..65535;", "pad: array [0..7] of 0..65535;"
	ignoring := 0
	for _, vars := range []string{counters + padding, padding + counters} {
		c := newCluster(t, "var "+vars+`
startstate begin x := 0; y := 0; clear pad; end;
rule "x" true ==> begin x := (x + 1) % 16; end;
rule "y" true ==> begin y := (y + 1) % 16; end;
rule "never" x + y > 30 ==> begin for i: 0..7 do pad[i] := pad[i] + 1; end; end;`, 2)
		c.opt = engine.Options{Tree: c.program.Tree} // the default size of the sample
		c.mustEqualLocal(t)
		for partition := range c.partitions {
			var m struct {
				Files     struct{ Ignored int }
				Evaluated struct{ States int }
			}
			if err := json.Unmarshal(c.files[bfs.Task{Level: 15, Partition: partition}.Manifest()], &m); err != nil || m.Evaluated.States == 0 {
				t.Errorf("%s: partition %d: %+v, %v", vars, partition, m, err)
			}
			ignoring += min(m.Files.Ignored, 1)
		}
	}
	if ignoring != 2 {
		t.Errorf("%d partitions ignore words, want the two of one model", ignoring)
	}
}

func TestClusterInterruptedBeforeLiveness(t *testing.T) {
	c := newCluster(t, strings.Replace(gridModel, "< 8", "< 9", 1), 2)
	c.mustEqualLocal(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	// Only the first level may be fetched.
	maps.DeleteFunc(c.files, func(name string, _ []byte) bool {
		return strings.HasSuffix(name, ".run") && !strings.HasPrefix(name, "level-0.")
	})
	if r, err := c.check(ctx); err != nil || r.Verdict != checker.Incomplete || r.States != 25 {
		t.Errorf("got %+v, %v", r, err)
	}
}

func TestClusterInterruptedThenFilesLost(t *testing.T) {
	c := newCluster(t, gridModel, 2)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	c.opt.Progress = func(p checker.Progress) {
		if p.Level == 3 {
			cancel()
		}
	}
	r, err := c.check(ctx)
	if err != nil || r.Verdict != checker.Incomplete || r.States != 10 || *r.Limit != (checker.Limit{Kind: checker.LimitInterrupt, Depth: 2}) {
		t.Fatalf("got %+v, %v", r, err)
	}
	maps.DeleteFunc(c.files, func(name string, _ []byte) bool { return strings.Contains(name, "-to-") })
	if r, err := c.check(t.Context()); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("without the successors: %+v, %v", r, err)
	}
}
