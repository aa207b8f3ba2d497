package bfs

import (
	"slices"
	"sync"

	"lockcheck/checker/internal/store"
	"lockcheck/model"
)

// EdgeLog records every transition of a search by fingerprint, so that liveness
// and trace reconstruction need not expand all states again. It is only an
// accelerator: its readers give exact results even if fingerprints collide, and
// also work without it.
type EdgeLog struct {
	EdgeLimits
	spill      func() (store.Directory, error) // optional
	markFaults bool                            // only liveness needs to know
	buffers    []Segment                       // by worker, for Read

	mu              sync.Mutex
	levels          [][]storedSegment
	spool           *store.Spool[Entry]
	bytes, resident int64
	incomplete      bool // a segment could not be stored
}

// EdgeLimits bound an [EdgeLog]. The zero value disables it.
type EdgeLimits struct {
	Bytes    int64
	Resident int64 // bytes in memory; the rest spills to disk
	States   int64 // for which liveness can build its index
}

type storedSegment struct {
	entries Segment // nil if in the spool
	record  store.Record
}

// Segment lists expanded states, each followed by its successors.
type Segment []Entry

// Entry is a state's fingerprint, with two flags in the low bits.
type Entry uint64

const (
	sourceFlag Entry = 1 << iota
	markFlag         // on a source: a rule may have failed; on a successor: reached by a fault
)

// FingerprintMask selects the hash bits of a fingerprint. Tests narrow it to
// force collisions.
var FingerprintMask uint64 = 1<<62 - 1

// Fingerprint returns the fingerprint of a packed state.
func Fingerprint(state []uint64) uint64 { return store.Hash(state) & FingerprintMask }

// Fingerprint returns the fingerprint of the entry's state.
func (e Entry) Fingerprint() uint64 { return uint64(e >> 2) }

// Failed reports whether a rule may have failed in a source state.
func (e Entry) Failed() bool { return e&markFlag != 0 }

// Segments returns the number of segments of a level. Their order is unspecified.
func (g *EdgeLog) Segments(depth int) int {
	if depth >= len(g.levels) {
		return 0
	}
	return len(g.levels[depth])
}

// Read returns a segment, which is valid until the worker's next Read.
func (g *EdgeLog) Read(worker, depth, i int) (_ Segment, err error) {
	s := &g.levels[depth][i]
	if s.entries != nil {
		return s.entries, nil
	}
	g.buffers[worker], err = g.spool.Read(s.record, g.buffers[worker])
	return g.buffers[worker], err
}

// All yields each source state with its successors.
func (s Segment) All(yield func(source Entry, successors []Entry) bool) {
	for len(s) > 0 {
		n := 1
		for n < len(s) && s[n]&sourceFlag == 0 {
			n++
		}
		if !yield(s[0], s[1:n]) {
			return
		}
		s = s[n:]
	}
}

// Sources returns the offsets of the source states, in buf if they fit.
func (s Segment) Sources(buf []int32) []int32 {
	buf, n := slices.Grow(buf[:0], len(s))[:len(s)], 0
	for at, e := range s {
		buf[n] = int32(at)
		n += int(e & sourceFlag)
	}
	return buf[:n]
}

// AppendFaultFree appends the fingerprints of the source at an offset and of the
// successors that it reaches without a fault. Faults are recorded only if the system
// has a liveness property.
func (s Segment) AppendFaultFree(dst []uint64, at int) []uint64 {
	dst = append(dst, s[at].Fingerprint())
	for at++; at < len(s) && s[at]&sourceFlag == 0; at++ {
		dst = append(dst, s[at].Fingerprint())
		dst = dst[:len(dst)-int(s[at]&markFlag/markFlag)] // a branch would be unpredictable
	}
	return dst
}

// record buffers a state and its successors, which start at first in l.succ.
func (g *EdgeLog) record(l *local, state []uint64, first int, failed bool) {
	l.edges = append(l.edges, newEntry(state, failed)|sourceFlag)
	for i := first; i < len(l.succ.Instances); i++ {
		fault := g.markFaults && l.IsFault(l.succ.Instances[i])
		l.edges = append(l.edges, newEntry(l.succ.States[i*len(state):][:len(state)], fault))
	}
}

// batchEdges holds the steps of a batch in the order in which they were found.
type batchEdges struct {
	successors []Entry
	sources    []uint8 // by successor: the index of its source in the batch
	failed     bool    // a rule has failed in some state
}

func (b *batchEdges) reset() {
	*b = batchEdges{successors: b.successors[:0], sources: b.sources[:0]}
}

// recordPiece adds the steps in l.succ to l.batch.
func (g *EdgeLog) recordPiece(l *local, words int, sources []uint8) {
	fault, instances, entries := false, l.succ.Instances, l.batch.successors
	for j, instance := range instances {
		if g.markFaults && (j == 0 || instance != instances[j-1]) {
			fault = l.IsFault(instance)
		}
		entries = append(entries, newEntry(l.succ.States[j*words:][:words], fault))
	}
	l.batch = batchEdges{entries, append(l.batch.sources, sources...), l.batch.failed || len(l.succ.Failures) > 0}
}

// appendTo appends the states of the batch, each followed by its successors.
func (b *batchEdges) appendTo(edges []Entry, states []uint64, words int) []Entry {
	var next [model.MaxStreamed]int // by source: the number of successors, then where the next goes
	for _, i := range b.sources {
		next[i]++
	}
	at, n := len(edges), len(states)/words
	edges = slices.Grow(edges, n+len(b.sources))[:at+n+len(b.sources)]
	for i := range n {
		edges[at] = newEntry(states[i*words:][:words], b.failed) | sourceFlag
		next[i], at = at+1, at+1+next[i]
	}
	for j, i := range b.sources {
		edges[next[i]] = b.successors[j]
		next[i]++
	}
	return edges
}

func newEntry(state []uint64, marked bool) Entry {
	e := Entry(Fingerprint(state) << 2)
	if marked {
		e |= markFlag
	}
	return e
}

func (g *EdgeLog) add(depth int, s Segment) {
	g.mu.Lock()
	defer g.mu.Unlock()
	stored, ok := g.put(s)
	if !ok {
		g.incomplete = true
		return
	}
	if depth == len(g.levels) {
		g.levels = append(g.levels, nil)
	}
	g.levels[depth] = append(g.levels[depth], stored)
}

// put stores a copy of a segment. A disk error only ends the log.
func (g *EdgeLog) put(s Segment) (stored storedSegment, ok bool) {
	size := 8 * int64(len(s))
	switch g.bytes += size; {
	case g.incomplete || g.bytes > g.Bytes:
		return stored, false
	case g.resident+size <= g.Resident:
		g.resident += size
		return storedSegment{entries: append(Segment{}, s...)}, true
	case g.spill == nil:
		return stored, false
	case g.spool == nil:
		dir, err := g.spill()
		if err != nil {
			return stored, false
		}
		g.spool = store.NewSpool[Entry](dir, int(min(g.Resident, 1<<20)))
	}
	record, err := g.spool.Append(s)
	return storedSegment{record: record}, err == nil
}

// trimEdges drops the edge log if it has exceeded a limit.
func (s *search) trimEdges() {
	g := s.Edges
	if g == nil || !g.incomplete && s.States <= g.States {
		return
	}
	if s.Edges = nil; g.spool != nil {
		g.spool.Remove()
	}
}
