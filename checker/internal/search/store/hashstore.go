package store

import "slices"

// hashStore keeps visited states in hash tables and levels in plain slices. The
// tables are sharded, so that each has a single writer during a flush.
type hashStore[K key] struct {
	Executor
	w      int
	opt    options
	shards [shardCount]table[K]
	levels [][]uint64
	locals []hashLocal[K]
	merged [shardCount][]uint64 // new states of a round
	count  int64
}

// hashLocal holds one worker's buffers.
type hashLocal[K key] struct {
	recent recent[K]
	keys   []K // that passed the filter, or that are being sorted
	out    [shardCount][]K
}

const (
	// The top shardBits of the hash choose a shard, the bits at the bottom a
	// slot in it.
	shardBits  = 4
	shardCount = 1 << shardBits
	shardShift = 64 - shardBits

	slotsPerCandidate = 16      // limits the candidates that Add does not look up
	prefetchKeys      = 64      // at a time, so that their slots stay in the first-level cache
	sortBytes         = 1 << 20 // the most that a worker sorts at a time
)

func newHashStore[K key](w int, c Executor, opt options) *hashStore[K] {
	s := &hashStore[K]{Executor: c, w: w, opt: opt, locals: make([]hashLocal[K], c.Workers)}
	for i := range s.shards {
		s.shards[i].slots = make([]K, minSlots)
	}
	for i := range s.locals {
		s.locals[i].recent = newRecent[K](opt.RecentBytes / 16) // a miss costs only a lookup, and most searches are tiny
	}
	return s
}

func (s *hashStore[K]) Len() int64               { return s.count }
func (s *hashStore[K]) Levels() int              { return len(s.levels) }
func (s *hashStore[K]) LevelLen(level int) int64 { return int64(len(s.levels[level]) / s.w) }
func (s *hashStore[K]) BeginLevel()              { s.levels = append(s.levels, nil) }
func (s *hashStore[K]) Truncate(level int)       { s.levels = s.levels[:level] }
func (s *hashStore[K]) RoundChunks() int         { return s.opt.RoundChunks }

// Charged is an upper bound: a table that has just grown has four slots per
// state, and the level holds another copy.
func (s *hashStore[K]) Charged() int64 { return s.count * tableBytes(s.w) }

func tableBytes(w int) int64 { return 40 * int64(w) }

func (s *hashStore[K]) Resident() int64 {
	n := s.count + s.Slots()
	return n * int64(8*s.w)
}

func (s *hashStore[K]) Stored() int64 { return s.Resident() }

func (s *hashStore[K]) Chunks(level int) int {
	n := s.w * s.opt.ChunkStates
	return (len(s.levels[level]) + n - 1) / n
}

func (s *hashStore[K]) Read(_, level, chunk int) ([]uint64, error) {
	all := s.levels[level]
	n := s.w * s.opt.ChunkStates
	return all[chunk*n : min((chunk+1)*n, len(all))], nil
}

// Add puts states into the worker's buffers. Flush looks them up in any case, so Add does that
// only to keep visited states out of a buffer that is large for its table.
func (s *hashStore[K]) Add(worker int, states []uint64) error {
	h := &s.locals[worker]
	h.keys = h.recent.filter(h.keys[:0], states, s.w)
	for i := range h.keys {
		k := &h.keys[i]
		shard := hash(k) >> shardShift
		small := len(h.out[shard])*s.Workers < len(s.shards[shard].slots)/slotsPerCandidate
		if small || !s.has(k) {
			h.out[shard] = append(h.out[shard], *k)
		}
	}
	return nil
}

func (s *hashStore[K]) has(k *K) bool {
	h := hash(k)
	_, ok := s.shards[h>>shardShift].find(k, h)
	return ok
}

func (s *hashStore[K]) Flush(last bool, onNew NewStates) error {
	err := s.Parallel(shardCount, func(worker, shard int) error {
		t := &s.shards[shard]
		merged := s.merged[shard][:0]
		for i := range s.locals {
			out := s.locals[i].out[shard]
			for j := range out {
				if j%prefetchKeys == 0 {
					t.prefetch(out[j:min(j+prefetchKeys, len(out))])
				}
				if t.add(&out[j], hash(&out[j])) {
					merged = appendWords(merged, out[j:j+1], s.w)
				}
			}
			s.locals[i].out[shard] = out[:0]
		}
		s.merged[shard] = merged
		onNew(worker, merged)
		return nil
	})
	if err != nil {
		return err
	}
	level := &s.levels[len(s.levels)-1]
	for _, merged := range s.merged {
		*level = append(*level, merged...)
		s.count += int64(len(merged) / s.w)
	}
	if last && s.isSorted(len(s.levels)-1) {
		return s.sort(*level)
	}
	return nil
}

// isSorted reports whether a complete level is large enough to be sorted.
func (s *hashStore[K]) isSorted(level int) bool {
	return s.opt.SortedLevel > 0 && s.LevelLen(level) >= s.opt.SortedLevel
}

// sort sorts distinct states in place. Their order only saves time, so the pieces are not merged.
func (s *hashStore[K]) sort(states []uint64) error {
	perWorker := max(len(states)/s.w/s.Workers+1, int(s.opt.SortedLevel))
	pieces := slices.Collect(slices.Chunk(states, s.w*min(perWorker, sortBytes/keyBytes[K]())))
	return s.Parallel(len(pieces), func(worker, i int) error {
		h, n := &s.locals[worker], len(pieces[i])/s.w
		h.keys = appendKeys(slices.Grow(h.keys[:0], 2*n), pieces[i], s.w)
		appendWords(pieces[i][:0], sortKeys(h.keys, h.keys[n:2*n]), s.w)
		return nil
	})
}

func (s *hashStore[K]) Discard() (bool, error) {
	some := false
	for i := range s.locals {
		h := &s.locals[i]
		h.recent.reset()
		for shard := range h.out {
			some = some || slices.ContainsFunc(h.out[shard], func(k K) bool { return !s.has(&k) })
			h.out[shard] = h.out[shard][:0]
		}
	}
	return some, nil
}

func (s *hashStore[K]) Grow(level, done int) (Store, int, error) {
	wide := s.LevelLen(level)*s.opt.WideShare > s.count
	early := s.isSorted(level) && s.LevelLen(len(s.levels)-1)*s.opt.EarlyShare > s.count
	fitsTables := s.count <= s.opt.MinHashed || s.count <= s.opt.MaxHashed && !wide
	if fitsTables && !early {
		return s, done, nil
	}
	return newRunStore(s, level, done)
}

func (s *hashStore[K]) Compact() error { return nil }

func (s *hashStore[K]) Locate(_ int, states []uint64, at []int64) error {
	var bases [shardCount]int64
	for i := range shardCount - 1 {
		bases[i+1] = bases[i] + int64(len(s.shards[i].slots)) + 1
	}
	for i := range at {
		k := loadKey[K](states[i*s.w : (i+1)*s.w])
		h := hash(&k)
		slot, ok := s.shards[h>>shardShift].find(&k, h)
		at[i] = bases[h>>shardShift] + int64(slot)
		if !ok {
			at[i] = -1
		}
	}
	return nil
}

func (s *hashStore[K]) Slots() int64 {
	n := int64(shardCount)
	for i := range s.shards {
		n += int64(len(s.shards[i].slots))
	}
	return n
}
