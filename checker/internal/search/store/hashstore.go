package store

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
	keys   []K // that passed the filter
	out    [shardCount][]K
}

const (
	// The top shardBits of the hash choose a shard, the bits at the bottom a
	// slot in it.
	shardBits  = 4
	shardCount = 1 << shardBits
	shardShift = 64 - shardBits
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

// Add puts states that are not visited into the worker's buffers.
func (s *hashStore[K]) Add(worker int, states []uint64) error {
	h := &s.locals[worker]
	h.keys = h.recent.filter(h.keys[:0], states, s.w)
	for i := range h.keys {
		k := &h.keys[i]
		x := hash(k)
		shard := x >> shardShift
		if _, ok := s.shards[shard].find(k, x); !ok {
			h.out[shard] = append(h.out[shard], *k)
		}
	}
	return nil
}

func (s *hashStore[K]) Flush(_ bool, onNew NewStates) error {
	err := s.Parallel(shardCount, func(worker, shard int) error {
		t := &s.shards[shard]
		merged := s.merged[shard][:0]
		for i := range s.locals {
			out := s.locals[i].out[shard]
			for j := range out {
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
	return nil
}

func (s *hashStore[K]) Discard() (bool, error) {
	some := false
	for i := range s.locals {
		h := &s.locals[i]
		h.recent.reset()
		for shard := range h.out {
			some = some || len(h.out[shard]) > 0
			h.out[shard] = h.out[shard][:0]
		}
	}
	return some, nil
}

func (s *hashStore[K]) Grow(level, done int) (Store, int, error) {
	wide := s.LevelLen(level)*wideShare > s.count
	large := s.opt.SortedLevel > 0 && s.LevelLen(level) >= s.opt.SortedLevel
	if !large && (s.count <= s.opt.MinHashed || s.count <= s.opt.MaxHashed && !wide) {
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
