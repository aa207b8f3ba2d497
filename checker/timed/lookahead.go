package timed

import "container/heap"

// Breadth-first order gives shortest traces, but it is slow when short delays add
// up to a long one: each round of a pause widens a zone a little, and everything
// after that zone is explored again.
//
// A lookahead is a second search that always expands the earliest discovered
// node, so a loop reaches its widest zone before its successors are explored. It
// finds what is reachable, but not in how few steps. Once it has finished, the
// breadth-first search can stop as soon as it has found the same violations and
// covers.
type lookahead struct {
	*search
	rank  map[int32]int // by node: its index in fresh
	queue rankHeap      // of the nodes with pending zones
}

const (
	// A lookahead starts when there are this many zones, and two per state.
	lookaheadFrom = 5000
	// It may then expand this many zones for each of the breadth-first search,
	// which therefore still finds a shallow violation in a huge state space.
	lookaheadShare = 4
)

// lookAhead gives the lookahead its share of work, and reports whether that has
// finished the search.
func (s *search) lookAhead(enough func(*search) bool) (finished bool, err error) {
	if s.ahead == nil {
		slow := s.result.Zones >= max(lookaheadFrom, 2*s.result.States) || s.g.alwaysLookAhead
		if !slow || s.keepLeast || s.g.opt.MaxDepth != nil {
			return false, nil
		}
		s.ahead = &lookahead{search: s.g.newSearch(s.ctx, s.bounds), rank: map[int32]int{}}
		if err := s.ahead.begin(); err != nil {
			return false, err
		}
	}
	a, quota := s.ahead, lookaheadShare*s.result.Zones
	if n := s.g.opt.MaxStates; n > 0 {
		quota = min(quota, n)
	}
	for !a.complete && a.result.Zones <= quota && !enough(a.search) && !s.ended(0) {
		before := a.bytes
		if err := a.step(); err != nil {
			return false, err
		}
		s.bytes += a.bytes - before
	}
	if s.verdictOnly && (a.complete || enough(a.search)) {
		s.broken = a.broken
	} else if !a.complete || !sameFindings(s.broken, a.broken) || !sameFindings(s.reached, a.reached) {
		return false, nil
	}
	s.visited, s.rules, s.failed, s.topBit = a.visited, a.rules, a.failed, a.topBit
	s.result.States, s.result.Zones, s.result.Transitions = int64(len(a.fresh)), a.result.Zones, a.result.Transitions
	if a.complete {
		s.finish()
	}
	return true, nil
}

// step expands the pending zones of one node.
func (a *lookahead) step() error {
	for i := len(a.rank); i < len(a.fresh); i++ {
		a.rank[a.fresh[i]] = i
		a.arrive(a.fresh[i], 0)
	}
	for _, n := range a.touched {
		heap.Push(&a.queue, a.rank[n])
	}
	a.touched = a.touched[:0]
	if a.complete = len(a.queue) == 0; a.complete {
		return nil
	}
	n := a.fresh[heap.Pop(&a.queue).(int)]
	zones := a.visited[n].pending
	a.visited[n].pending = nil
	for _, z := range zones {
		if err := a.expand(visit{n, z}, 0); err != nil {
			return err
		}
	}
	a.result.Zones += int64(len(zones))
	a.spare = append(a.spare, zones...)
	return nil
}

// sameFindings reports whether two lists of depths agree on what was found.
func sameFindings(a, b []int) bool {
	for i := range a {
		if (a[i] < 0) != (b[i] < 0) {
			return false
		}
	}
	return true
}

// rankHeap is a min-heap.
type rankHeap []int

func (h rankHeap) Len() int           { return len(h) }
func (h rankHeap) Less(i, j int) bool { return h[i] < h[j] }
func (h rankHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *rankHeap) Push(x any)        { *h = append(*h, x.(int)) }

func (h *rankHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
