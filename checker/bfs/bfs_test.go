package bfs_test

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/vm"
)

// cube counts from (0, 0, 0) to (7, 7, 7), so a state's depth is the sum of its coordinates.
// Its first levels are expanded state by state, and the wide ones in batches. No rule is
// enabled where halts is true.
func cube(halts, rest string) string {
	return `
var x, y, z: 0..7;
function at(a, b, c: 0..7): boolean; begin return x = a & y = b & z = c; end;
function halts(): boolean; begin return ` + halts + `; end;
startstate begin x := 0; y := 0; z := 0; end;
rule "X" x < 7 & !halts() ==> begin x := x + 1; end;
rule "Y" y < 7 & !halts() ==> begin y := y + 1; end;
rule "Z" z < 7 & !halts() ==> begin z := z + 1; end;
rule "Again" at(7, 7, 7) & !halts() ==> begin x := 0; y := 0; z := 0; end;
` + rest
}

const cubeStates, cubeDepth = 512, 21

// wide has states of three words, and its start states lie at different distances from each other.
const wide = `
var a: array [0..5] of 0..4000000000;
ruleset i: 0..5 do
  startstate begin clear a; if i > 2 then a[i] := 2000000000; end; end;
  rule "Raise" a[i] < 4000000000 ==> begin a[i] := a[i] + 2000000000; end;
end;
`

func load(t *testing.T, text string) *vm.Program {
	t.Helper()
	p, diags := vm.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi", vm.Options{})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return p
}

// tiny makes a few hundred states fill several chunks, rounds and sorted runs.
var tiny = visited.Tuning{
	MinHashed: 20, MaxHashed: 20, ChunkStates: 4, RoundChunks: 2, RecentBytes: 256, MinBuffer: 16, MaxBuffer: 64,
	BlockKeys: 8, PartBlocks: 4, MinTaskBlocks: 1, MaxTaskBlocks: 2, NarrowShare: 4, MaxRuns: 3, MinMerged: 2, SampleStates: 400,
}

// A search is a program and a way to run it.
type search struct {
	*vm.Program
	bfs.Options
	workers, partitions int
	deadlock            bool
}

func (s search) pool(workers int) *bfs.Pool {
	return bfs.NewPool(s.Program, property.NewTable(s.Program, s.Tree, s.deadlock), max(workers, 1), false)
}

func (s search) try(ctx context.Context) (*bfs.Result, error) {
	if s.Progress == nil {
		s.Progress = func(*bfs.Result, int, int64, float64) {}
	}
	if s.partitions > 0 {
		s.Cluster = &cluster{search: s}
	}
	return bfs.Run(ctx, s.pool(s.workers), s.Options)
}

func (s search) run(t *testing.T) *bfs.Result {
	t.Helper()
	r, err := s.try(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// everyWay runs a test on hash tables, on sorted runs and on a cluster.
func everyWay(t *testing.T, text string, test func(*testing.T, search)) {
	t.Helper()
	p, small := load(t, text), bfs.Options{Store: visited.Config{Tuning: &tiny}}
	t.Run("hashed", func(t *testing.T) { test(t, search{Program: p}) })
	t.Run("sorted", func(t *testing.T) { test(t, search{Program: p, Options: small, workers: 3}) })
	t.Run("cluster", func(t *testing.T) { test(t, search{Program: p, Options: small, partitions: 2}) })
}

// plainSearch is the reference: the states of each level, and how often each rule was enabled.
func plainSearch(sys model.System) (levels [][]string, enabled []uint64) {
	m, seen := sys.NewMachine(), map[string]bool{}
	out := model.Successors{Enabled: make([]uint64, len(sys.Rules())), Taken: make([]uint64, len(sys.Rules()))}
	var starts model.Successors
	m.Starts(&starts)
	for next := starts.States; ; next = slices.Clone(out.States) {
		var level []string
		out.Reset()
		for state := range slices.Chunk(next, sys.Words()) {
			if key := fmt.Sprint(state); !seen[key] {
				seen[key], level = true, append(level, key)
				m.Expand(state, &out)
			}
		}
		if level == nil {
			return levels, out.Enabled
		}
		slices.Sort(level)
		levels = append(levels, level)
	}
}

func levelsOf(t *testing.T, r *bfs.Result) [][]string {
	t.Helper()
	levels := make([][]string, r.Store.Levels())
	for d := range levels {
		for chunk := range r.Store.Chunks(d) {
			states, err := r.Store.Read(0, d, chunk)
			if err != nil {
				t.Fatal(err)
			}
			for state := range slices.Chunk(states, r.Words) {
				levels[d] = append(levels[d], fmt.Sprint(state))
			}
		}
		slices.Sort(levels[d])
	}
	return levels
}

func mustEqualPlainSearch(t *testing.T, r *bfs.Result) {
	t.Helper()
	levels, enabled := plainSearch(r.System)
	var transitions int64
	for _, n := range enabled {
		transitions += int64(n)
	}
	if !r.Complete || r.Limit != nil || r.TopBit {
		t.Errorf("complete %t, limit %v, out of tokens %t", r.Complete, r.Limit, r.TopBit)
	}
	if states := int64(len(slices.Concat(levels...))); r.States != states || r.Transitions != transitions {
		t.Errorf("%d states and %d transitions, want %d and %d", r.States, r.Transitions, states, transitions)
	}
	if !slices.Equal(r.Enabled, enabled) || !slices.Equal(r.Taken, enabled) {
		t.Errorf("rules were enabled %v and taken %v times, want %v", r.Enabled, r.Taken, enabled)
	}
	if got := levelsOf(t, r); !slices.EqualFunc(got, levels, slices.Equal) {
		t.Errorf("the %d levels differ from the reference's %d", len(got), len(levels))
	}
}

func TestLevelsEqualAPlainSearch(t *testing.T) {
	const keepsAllLevels = `liveness "a cluster fetches every level for this" true;`
	for name, text := range map[string]string{"cube": cube("false", ""), "wide": wide, "one state": "var x: 0..1; startstate x := 1; end;"} {
		t.Run(name, func(t *testing.T) {
			everyWay(t, text+keepsAllLevels, func(t *testing.T, s search) { mustEqualPlainSearch(t, s.run(t)) })
		})
	}
}

// depthOf returns the depth at which a property is violated or a cover reached.
func depthOf(r *bfs.Result, name string) int {
	if i := slices.IndexFunc(r.Table.Rows, func(row property.Row) bool { return row.Name == name }); i >= 0 {
		return r.Found.Violated[i]
	}
	return r.Found.Reached[slices.IndexFunc(r.Table.Covers, func(c property.Cover) bool { return c.Name == name })]
}

// A finding of a state has that state's depth, and a finding of a step is one deeper. A limit
// on the depth hides exactly the findings beyond it.
func TestFindingsHaveTheirLeastDepth(t *testing.T) {
	for _, spot := range [][3]int{{0, 0, 0}, {0, 1, 0}, {0, 3, 7}, {7, 3, 0}} {
		here := fmt.Sprintf("at(%d, %d, %d) | at(7, 6, 6)", spot[0], spot[1], spot[2])
		for _, c := range []struct {
			name, halts, rest string
			steps             int
		}{
			{"invariant", "false", `invariant "invariant" !(` + here + `);`, 0},
			{"cover", "false", `cover "cover" ` + here + `;`, 0},
			{"no-deadlock", here, "", 0},
			{"no-run-time-error", "false", `rule "Divide" (` + here + `) & 1 / (x - x) = 1 ==> begin x := 0; end;`, 0},
			{"assertion", "false", `rule "Assert" ` + here + ` ==> begin assert false "assertion"; end;`, 1},
			{"statement", "false", `rule "Cover" ` + here + ` ==> begin cover false "other"; cover true "statement"; end;`, 1},
		} {
			t.Run(fmt.Sprint(c.name, spot), func(t *testing.T) {
				everyWay(t, cube(c.halts, c.rest), func(t *testing.T, s search) {
					depth := spot[0] + spot[1] + spot[2] + c.steps
					s.deadlock = c.name == "no-deadlock"
					for limit, want := range map[int]int{depth - 1: property.Never, depth: depth, depth + 1: depth} {
						if s.MaxDepth = &limit; limit < 0 {
							continue
						}
						if got := depthOf(s.run(t), c.name); got != want {
							t.Errorf("up to level %d: found at depth %d, want %d", limit, got, want)
						}
					}
				})
			})
		}
	}
}

// The deadlock is in a level that is expanded in batches.
func TestDeadlockAmongStatesOfSeveralWords(t *testing.T) {
	const big = "2000000000"
	for _, halts := range []string{"a[0] = 4000000000 & a[3] = 4000000000 & a[5] = " + big, "a[1] = 4000000000 & a[2] = " + big + " & a[4] = 4000000000"} {
		everyWay(t, strings.Replace(wide, `"Raise"`, `"Raise" !(`+halts+`) &`, 1), func(t *testing.T, s search) {
			s.deadlock = true
			if got := depthOf(s.run(t), "no-deadlock"); got != 4 {
				t.Errorf("%s: found at depth %d, want 4", halts, got)
			}
		})
	}
}

// A batch records which states moved in words of 64 bits, so the level is wider than one word.
func TestDeadlockAtEveryPositionOfABatch(t *testing.T) {
	const text = `var x: 0..65; y: boolean;
ruleset i: 0..65 do startstate begin x := i; y := false; end; end;
rule x != %d ==> begin y := !y; end;`
	for stuck := range 66 {
		r := search{Program: load(t, fmt.Sprintf(text, stuck)), deadlock: true}.run(t)
		if got := depthOf(r, "no-deadlock"); got != 0 {
			t.Errorf("x = %d is stuck: found at depth %d, want 0", stuck, got)
		}
	}
}

func TestFailingStartStateIsAtDepthZero(t *testing.T) {
	everyWay(t, cube("false", `startstate begin assert false "start"; end;`), func(t *testing.T, s search) {
		if r := s.run(t); depthOf(r, "start") != 0 || r.States != cubeStates {
			t.Errorf("depth %d with %d states", depthOf(r, "start"), r.States)
		}
	})
}

func TestWhereASearchStops(t *testing.T) {
	// Levels 0 to 4 have 1, 4, 10, 20 and 35 states in all.
	text := cube("false", `invariant "near" !at(1, 1, 0); invariant "far" !at(2, 1, 1); invariant "holds" true;`)
	limit := func(kind, value string, depth int) *bfs.Limit {
		return &bfs.Limit{Kind: kind, Value: value, Depth: depth}
	}
	everyWay(t, text, func(t *testing.T, s search) {
		for name, c := range map[string]struct {
			bfs.Options
			states int64
			limit  *bfs.Limit
		}{
			"depth 0":                  {bfs.Options{MaxDepth: new(0)}, 1, limit(checker.LimitDepth, "0", 0)},
			"before the last level":    {bfs.Options{MaxDepth: new(cubeDepth - 1)}, cubeStates - 1, limit(checker.LimitDepth, "20", cubeDepth-1)},
			"at the last level":        {bfs.Options{MaxDepth: new(cubeDepth)}, cubeStates, nil},
			"one state too many":       {bfs.Options{MaxStates: 9}, 10, limit(checker.LimitStates, "9", 2)},
			"exactly the states":       {bfs.Options{MaxStates: 10}, 20, limit(checker.LimitStates, "10", 3)},
			"nothing beyond the limit": {bfs.Options{MaxStates: cubeStates - 1}, cubeStates, nil},
			"first":                    {bfs.Options{First: true}, 10, nil},
			"decisive":                 {bfs.Options{Decisive: "far"}, 35, nil},
			"decisive holds":           {bfs.Options{Decisive: "holds"}, cubeStates, nil},
			"budget needs a violation": {bfs.Options{ViolationBudget: 1}, 10, limit(checker.LimitBudget, "1", 1)},
			"exactly the budget":       {bfs.Options{ViolationBudget: 10}, 20, limit(checker.LimitBudget, "10", 2)},
			"budget awaits":            {bfs.Options{ViolationBudget: 1, Awaited: []string{"near", "far"}}, 35, limit(checker.LimitBudget, "1", 3)},
		} {
			c.Store = s.Store
			s.Options = c.Options
			r := s.run(t)
			if r.States != c.states || fmt.Sprint(r.Limit) != fmt.Sprint(c.limit) || r.Complete != (c.states == cubeStates) {
				t.Errorf("%s: %d states, limit %v, complete %t; want %d and %v", name, r.States, r.Limit, r.Complete, c.states, c.limit)
			}
		}
	})
}

// The step is beyond the limit although it leads to no state, so the search must not claim to be complete.
func TestLimitThatHidesOnlyAFailingStep(t *testing.T) {
	everyWay(t, cube("false", `rule "Fail" at(7, 7, 7) ==> begin error "late"; end;`), func(t *testing.T, s search) {
		s.MaxDepth = new(cubeDepth)
		if r := s.run(t); r.Complete || r.Limit == nil || r.Found.Any() {
			t.Errorf("complete %t, limit %v, findings %v", r.Complete, r.Limit, r.Found)
		}
	})
}

func TestShortcutEndsTheSearch(t *testing.T) {
	s := search{Program: load(t, cube("false", ""))}
	s.Shortcut = func(_ *bfs.Result, depth int) (bool, error) { return depth == 2, nil }
	if r := s.run(t); r.States != 10 || r.Complete || r.Limit != nil {
		t.Errorf("%d states, complete %t, limit %v", r.States, r.Complete, r.Limit)
	}
	s.Shortcut = func(*bfs.Result, int) (bool, error) { return false, fs.ErrInvalid }
	if _, err := s.try(t.Context()); !errors.Is(err, fs.ErrInvalid) {
		t.Errorf("error %v", err)
	}
}

func TestInterruptionReportsOnlyCheckedLevels(t *testing.T) {
	everyWay(t, cube("false", `invariant "near" !at(1, 1, 0);`), func(t *testing.T, s search) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		s.Progress = func(_ *bfs.Result, level int, _ int64, _ float64) {
			if level == 5 {
				cancel()
			}
		}
		r, err := s.try(ctx)
		if err != nil || r.Complete || *r.Limit != (bfs.Limit{Kind: checker.LimitInterrupt, Depth: 4}) {
			t.Fatalf("error %v, complete %t, limit %v", err, r.Complete, r.Limit)
		}
		if levels := levelsOf(t, r); len(levels) < 6 || len(levels[2]) != 6 {
			t.Errorf("the levels of the counterexample are gone: %v", levels)
		}
	})
	ctx, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	if l := bfs.Interrupted(ctx, 3); *l != (bfs.Limit{Kind: checker.LimitTime, Depth: 3}) {
		t.Errorf("a deadline gives the limit %v", l)
	}
}

// cancellingFiles ends a context at its first write.
type cancellingFiles struct {
	files
	cancel func()
	writes int
}

func (f *cancellingFiles) Write(name string, data []byte) error {
	f.cancel()
	f.writes++
	return f.files.Write(name, data)
}

// The memory's tables hold 200 levels of one state, and each level then needs a file.
func TestInterruptionEndsTheMoveToDisk(t *testing.T) {
	p := load(t, `var x: 0..1000; startstate begin x := 0; end; rule x < 1000 ==> begin x := x + 1; end;`)
	for _, resumable := range []bool{false, true} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		s, dir := search{Program: p}, &cancellingFiles{cancel: cancel}
		s.Store = visited.Config{Memory: 16_000, Spill: func() (visited.Directory, error) { return dir, nil }}
		if resumable {
			s.Store.Run = &visited.RunDir{Directory: dir}
		}
		r, err := s.try(ctx)
		if err != nil || r.Complete || *r.Limit != (bfs.Limit{Kind: checker.LimitInterrupt, Depth: 198}) {
			t.Fatalf("resumable %t: error %v, complete %t, limit %v", resumable, err, r.Complete, r.Limit)
		}
		if dir.writes != 1 {
			t.Errorf("resumable %t: %d files were written, want 1", resumable, dir.writes)
		}
		want, _ := plainSearch(p)
		if got := levelsOf(t, r); !slices.EqualFunc(got, want[:201], slices.Equal) {
			t.Errorf("resumable %t: the levels are %v", resumable, got)
		}
	}
}

// The last level can take longest, and an unfinished look at it shows nothing.
func TestInterruptionEndsTheInspectionOfTheLastLevel(t *testing.T) {
	s := search{Program: load(t, cube("false", ""))}
	s.MaxDepth = new(0)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	r, err := s.try(ctx)
	if err != nil || r.Complete || *r.Limit != (bfs.Limit{Kind: checker.LimitInterrupt, Depth: -1}) {
		t.Errorf("error %v, complete %t, limit %v", err, r.Complete, r.Limit)
	}
}

func TestProgressCountsWhatIsLeftOfALevel(t *testing.T) {
	s := search{Program: load(t, cube("false", ""))}
	s.Store.Tuning = new(visited.DefaultTuning)
	s.Store.Tuning.ChunkStates, s.Store.Tuning.RoundChunks, s.MaxDepth = 1, 1, new(2)
	var left []int64
	var ratio float64
	s.Progress = func(_ *bfs.Result, _ int, frontier int64, newRatio float64) {
		left, ratio = append(left, frontier), newRatio
	}
	// The nine steps from level 1 lead to six states.
	if s.run(t); !slices.Equal(left, []int64{0, 2, 1, 0}) || ratio != 6.0/9 {
		t.Errorf("states left %v, last ratio %v", left, ratio)
	}
}

// Nothing in the earlier levels shows that each state of level 2 has 200 successors.
func TestTablesKeepToTheMemoryInASuddenlyWideLevel(t *testing.T) {
	s := search{Program: load(t, `var a, b: 0..50; c: 0..200;
startstate begin a := 0; b := 0; c := 0; end;
ruleset i: 1..50 do rule a = 0 ==> begin a := i; end; rule a > 0 & b = 0 ==> begin b := i; end; end;
ruleset i: 1..200 do rule b > 0 & c = 0 ==> begin c := i; end; end;`)}
	s.Store.Memory = 8 << 20
	var before int64
	s.Progress = func(r *bfs.Result, _ int, _ int64, _ float64) {
		const bytesInTables = 40
		wasInTables := before*bytesInTables <= s.Store.Memory/2
		if wasInTables && r.Store.Len()*bytesInTables > s.Store.Memory {
			t.Errorf("one round takes the tables from %d states to %d", before, r.Store.Len())
		}
		before = r.Store.Len()
	}
	if r := s.run(t); r.States != 1+50+50*50+50*50*200 {
		t.Errorf("%d states", r.States)
	}
}

// The result at a limit must not depend on how far the workers came in the last level.
func mustEndAtAWholeLevel(t *testing.T, r *bfs.Result, kind string) {
	t.Helper()
	if r.Limit == nil || r.Limit.Kind != kind || r.Complete {
		t.Fatalf("limit %v, complete %t", r.Limit, r.Complete)
	}
	levels, _ := plainSearch(r.System)
	levels = levels[:r.Limit.Depth+2]
	if want := int64(len(slices.Concat(levels...))); r.States != want || r.Store.Levels() != len(levels) {
		t.Errorf("%d states in %d levels at the limit %v, want %d in %d", r.States, r.Store.Levels(), r.Limit, want, len(levels))
	}
}

func TestMemoryLimit(t *testing.T) {
	s := search{Program: load(t, cube("false", ""))}
	s.Store.Tuning, s.Store.Memory = &tiny, 1000
	r := s.run(t)
	if mustEndAtAWholeLevel(t, r, checker.LimitMemory); r.Limit.Depth < 1 {
		t.Errorf("the memory suffices for the first levels, but the limit is %v", r.Limit)
	}
	s.Store.Spill = func() (visited.Directory, error) { return &files{}, nil }
	mustEqualPlainSearch(t, s.run(t))
}

func TestResumeAfterAFullDisk(t *testing.T) {
	p := load(t, cube("false", `invariant "near" !at(1, 1, 0); cover "early" at(1, 0, 0);`))
	open := func(p *vm.Program, dir *files) search {
		s := search{Program: p}
		s.Store = visited.Config{Tuning: &tiny, Run: &visited.RunDir{Directory: dir, Resume: true}}
		var err error
		if s.Manifest, err = visited.OpenRun(s.Store.Run, p.Words()); err != nil {
			t.Fatal(err)
		}
		return s
	}
	dir := &files{}
	s := open(p, dir)
	s.Progress = func(_ *bfs.Result, level int, _ int64, _ float64) { dir.full = level >= 8 }
	mustEndAtAWholeLevel(t, s.run(t), checker.LimitDisk)

	dir.full = false
	if _, err := open(load(t, cube("false", "")), dir).try(t.Context()); !errors.Is(err, visited.ErrMismatch) {
		t.Errorf("resuming with other properties: error %v", err)
	}
	s = open(p, dir)
	s.Progress = func(_ *bfs.Result, level int, _ int64, _ float64) {
		if level < 8 {
			t.Errorf("level %d is expanded again", level)
		}
	}
	r := s.run(t)
	mustEqualPlainSearch(t, r)
	if depthOf(r, "near") != 2 || depthOf(r, "early") != 1 {
		t.Errorf("the findings before the checkpoint are now %v", r.Found)
	}
}

func TestCheckpointWithOtherCountersIsRejected(t *testing.T) {
	s := search{Program: load(t, cube("false", `cover "early" at(1, 0, 0);`))}
	s.Store, s.MaxDepth = visited.Config{Tuning: &tiny, Run: &visited.RunDir{Directory: &files{}, Resume: true}}, new(0)
	var err error
	if s.Manifest, err = visited.OpenRun(s.Store.Run, s.Words()); err != nil {
		t.Fatal(err)
	}
	s.run(t)
	intact := string(s.Manifest.Tally)
	for _, list := range []string{"Enabled", "Taken", "Violated", "Reached"} {
		s.Manifest.Tally = []byte(strings.Replace(intact, list+`":[`, list+`":[0,`, 1))
		if _, err := s.try(t.Context()); !errors.Is(err, visited.ErrMismatch) {
			t.Errorf("with one more of %s: error %v", list, err)
		}
	}
}

func TestRunningOutOfTokensIsReported(t *testing.T) {
	const text = "const TOP: 2;\ntype token: 0..TOP;  --! ordinal\nvar last: token; startstate last := 0; end; rule last < TOP ==> last := last + 1; end;"
	p, _ := vm.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi", vm.Options{Ranks: vm.Off})
	for partitions := range 3 {
		if r := (search{Program: p, workers: 2, partitions: partitions}).run(t); !r.TopBit || r.States != 3 {
			t.Errorf("%d partitions: out of tokens %t after %d states", partitions, r.TopBit, r.States)
		}
	}
}

func TestEveryStartStateReachesItsPartition(t *testing.T) {
	everyWay(t, `var x: 0..999; ruleset i: 0..49 do startstate x := 20 * i; end; end; liveness "keeps the level" true;`, func(t *testing.T, s search) {
		mustEqualPlainSearch(t, s.run(t))
	})
}

func TestFullDiskAtTheLastCheckpointLeavesTheResult(t *testing.T) {
	dir := &files{}
	s := search{Program: load(t, cube("false", ""))}
	s.Store = visited.Config{Tuning: &tiny, Run: &visited.RunDir{Directory: dir, Resume: true, Every: time.Hour}}
	var err error
	if s.Manifest, err = visited.OpenRun(s.Store.Run, s.Words()); err != nil {
		t.Fatal(err)
	}
	s.Progress = func(_ *bfs.Result, level int, _ int64, _ float64) { dir.full = level == cubeDepth }
	mustEqualPlainSearch(t, s.run(t))
}

func TestInterruptionLeavesNoEmptyLevel(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	s := search{Program: load(t, cube("false", ""))}
	s.Shortcut = func(_ *bfs.Result, depth int) (bool, error) {
		if depth == 2 {
			cancel()
		}
		return false, nil
	}
	if r, err := s.try(ctx); err != nil || r.Store.Levels() != 3 || r.States != 10 {
		t.Errorf("%d states in %d levels: %v", r.States, r.Store.Levels(), err)
	}
}

// flakyStore fails one call of Add.
type flakyStore struct {
	visited.Store
	calls, failAt int
}

func (s *flakyStore) Add(worker int, states []uint64) error {
	if s.calls++; s.calls == s.failAt {
		return fs.ErrInvalid
	}
	return s.Store.Add(worker, states)
}

func (s *flakyStore) Grow(_, done int) (visited.Store, int, error) { return s, done, nil }

// The levels are expanded singly and in batches, and the last one is only inspected.
func TestEveryErrorOfTheStoreIsReturned(t *testing.T) {
	p := load(t, cube("false", ""))
	try := func(failAt int) (calls int, err error) {
		s, flaky := search{Program: p, deadlock: true}, &flakyStore{failAt: failAt}
		s.MaxDepth, s.Shortcut = new(6), func(r *bfs.Result, depth int) (bool, error) {
			if depth == 0 {
				flaky.Store, r.Store = r.Store, flaky
			}
			return false, nil
		}
		_, err = s.try(t.Context())
		return flaky.calls, err
	}
	calls, err := try(0)
	if err != nil || calls == 0 {
		t.Fatalf("%d calls: %v", calls, err)
	}
	for failAt := 1; failAt <= calls; failAt++ {
		if _, err := try(failAt); !errors.Is(err, fs.ErrInvalid) {
			t.Errorf("call %d of %d fails, but the error is %v", failAt, calls, err)
		}
	}
}

// files is a directory and a bucket in memory.
type files struct {
	data sync.Map
	full bool
}

func (f *files) Put(name string, data []byte) error {
	if f.full {
		return visited.ErrFull
	}
	f.data.Store(name, slices.Clone(data))
	return nil
}

func (f *files) Get(name string) ([]byte, error) {
	if data, ok := f.data.Load(name); ok {
		return data.([]byte), nil
	}
	return nil, fs.ErrNotExist
}

func (f *files) ReadAt(name string, p []byte, at int64) error {
	data, err := f.Get(name)
	if err == nil {
		copy(p, data[at:])
	}
	return err
}

func (f *files) Size(name string) (int64, error) {
	data, err := f.Get(name)
	return int64(len(data)), err
}

func (f *files) List() (names []string, err error) {
	for name := range maps.Collect(f.data.Range) {
		names = append(names, name.(string))
	}
	return names, nil
}

func (f *files) Write(name string, data []byte) error   { return f.Put(name, data) }
func (f *files) Replace(name string, data []byte) error { return f.Put(name, data) }
func (f *files) Remove(name string) error               { f.data.Delete(name); return nil }
func (f *files) Sync([]string) error                    { return nil }

// cluster runs each task when it is awaited.
type cluster struct {
	search search
	onStop func() // may be nil
	files
}

func (c *cluster) Partitions() int { return c.search.partitions }

func (c *cluster) Stop() {
	if c.onStop != nil {
		c.onStop()
	}
}

func (c *cluster) Await(ctx context.Context, t bfs.Task) ([]byte, error) {
	if err := bfs.RunTask(ctx, c.search.pool(1), c.search.Store, c, t); err != nil {
		return nil, err
	}
	return c.Get(t.Manifest())
}
