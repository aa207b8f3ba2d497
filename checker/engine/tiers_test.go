package engine

import (
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker"
	"lockcheck/checker/bfs/liveness"
	"lockcheck/checker/visited"
	"lockcheck/model"
	"lockcheck/model/effort"
)

// tiny makes a model of a few hundred states meet every mechanism: the
// switch-over in the middle of a level, segments, ranges, merges of runs.
var tiny = visited.Tuning{
	MinHashed: 30, MaxHashed: 30, ChunkStates: 3, RoundChunks: 1, RecentBytes: 64, MinBuffer: 24, MaxBuffer: 24,
	BlockKeys: 5, PartBlocks: 3, MinTaskBlocks: 2, MaxTaskBlocks: 3, NarrowShare: 1, MaxRuns: 2, MinMerged: 2,
}

const ample = 1 << 30

// Tiers are the ways to keep states: every result is the same in all of them.
var Tiers = []string{"table", "blocks", "files", "cache", "index", "index, some steps cached", "steps cached", "unmerged runs"}

// InTier returns the options with a way to keep states.
func InTier(o Options, tier string) Options {
	switch tier {
	case "cache":
		o.Cache = &forgetfulCache{}
		fallthrough
	case "files":
		o.Spill = func() (visited.Directory, error) { return &MemDir{}, nil }
		o.Memory = 3000
		fallthrough
	case "blocks":
		o.tuning, o.liveness = &tiny, &liveness.Limits{}
	case "index":
		o.tuning, o.liveness = &tiny, &liveness.Limits{IndexBytes: ample}
	case "index, some steps cached":
		o.tuning, o.liveness = &tiny, &liveness.Limits{IndexBytes: ample, CacheBytes: 500}
	case "steps cached":
		o.liveness = &liveness.Limits{CacheBytes: ample}
	case "unmerged runs":
		o.tuning = new(tiny)
		o.tuning.CursorBytes, o.tuning.NarrowShare, o.tuning.SortedLevel = ample, 16, 4
	}
	return o
}

// forgetfulCache is a cache in a map that drops every third block that it is
// given, and everything now and then.
type forgetfulCache struct {
	mu         sync.Mutex
	blocks     map[uint64]any
	sets, hits int
}

func (c *forgetfulCache) Get(block uint64) (any, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	keys, ok := c.blocks[block]
	if ok {
		c.hits++
	}
	return keys, ok
}

func (c *forgetfulCache) Set(block uint64, keys any, _ int64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.sets++; c.sets%3 == 0 {
		return false
	}
	if c.blocks == nil || c.sets%40 == 0 {
		c.blocks = map[uint64]any{}
	}
	c.blocks[block] = keys
	return true
}

func TestEveryTierHasTheSameResult(t *testing.T) {
	workers := []int{1, 2, 3, 8}
	for i, sys := range []*lease{
		{clients: 2, rounds: 2, liveness: true, words: 1},
		{clients: 2, rounds: 2, fencing: true, liveness: true, words: 2},
		{clients: 3, rounds: 1, fencing: true, liveness: true, words: 3},
		{clients: 3, rounds: 1, liveness: true, words: 5},
	} {
		if sys.clients > 2 && !effort.Includes(t, effort.Extended) {
			continue
		}
		for j, opt := range []Options{
			{},
			{Deadlock: checker.DeadlockStuck},
			{First: true},
			{MaxStates: 500},
			{MaxDepth: ptr(9)},
			{MaxDepth: ptr(12)},
		} {
			opt.Workers = 1
			want := check(t, sys, opt)
			for k, tier := range Tiers {
				opt.Workers = workers[(i+j+k)%len(workers)]
				if d := cmp.Diff(want, check(t, sys, InTier(opt, tier))); d != "" {
					t.Errorf("%+v, %s, %+v: %s", *sys, tier, opt, d)
				}
			}
		}
	}
}

// The reference counts, with blocks of the usual size from early on.
func TestReferenceCountsInBlocks(t *testing.T) {
	most := visited.DefaultTuning
	most.MinHashed, most.MinBuffer, most.MaxBuffer = 1000, 1<<6, 1<<12
	for _, words := range []int{1, 2, 3} {
		for _, workers := range []int{1, 3} {
			r := check(t, &lease{clients: 3, rounds: 2, fencing: true, words: words}, Options{Workers: workers, tuning: &most})
			if r.Verdict != checker.Safe || r.States != 29_787 || r.Transitions != 138_924 || r.Depth != 21 {
				t.Errorf("%d words, %d workers: got %v, %d states, %d transitions, depth %d", words, workers, r.Verdict, r.States, r.Transitions, r.Depth)
			}
		}
	}
}

// The tiers really use files and the cache.
func TestTiersUseTheirStorage(t *testing.T) {
	var dir MemDir
	opt := InTier(Options{Workers: 2}, "cache")
	opt.Spill = func() (visited.Directory, error) { return &dir, nil }
	check(t, &lease{clients: 3, rounds: 1, fencing: true, liveness: true}, opt)
	if hits := opt.Cache.(*forgetfulCache).hits; hits < 100 || dir.writes < 50 {
		t.Errorf("%d cache hits, %d files", hits, dir.writes)
	}
}

var _ model.System = (*lease)(nil)
