package timed

import (
	"context"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/bfs"
	"lockcheck/checker/zone"
)

// search is one check. Level d holds the zones that some run of d steps
// reaches and that are not within one reached by as few.
type search struct {
	passage
	ctx     context.Context
	visited []antichain // by node
	level   []visit     // the last complete level
	touched []int32     // nodes with pending zones, in order of discovery
	fresh   []int32     // those of them that had no zone before
	spare   []*zone.DBM // zones of expanded levels, for reuse

	broken, reached []int   // the least depth; -1: never
	rules           []int64 // by rule: how often a step was possible in time
	failed          []int64 // of these, how often it failed
	result          checker.Result
	complete        bool
	topBit          bool // see node
	bytes           int64

	ahead       *lookahead // nil until it is needed
	verdictOnly bool       // depths and covers are not needed
}

// visit is a zone of a node.
type visit struct {
	node int32
	zone *zone.DBM
}

func (g *Graph) newSearch(ctx context.Context, b *bounds) *search {
	s := &search{
		passage: passage{g: g, bounds: b},
		ctx:     ctx,
		broken:  nevers(g.judge.Rows()), reached: nevers(g.judge.Covers()),
		rules: make([]int64, len(g.rules)), failed: make([]int64, len(g.rules)),
	}
	return s
}

func nevers(n int) []int { return slices.Repeat([]int{-1}, n) }

// run expands levels until none is left, enough returns true, or a limit cuts
// off part of the search.
func (s *search) run(enough func(*search) bool) error {
	if err := s.begin(); err != nil {
		return err
	}
	for depth := 0; ; depth++ {
		s.settle(depth)
		switch {
		case len(s.level) == 0:
			s.finish()
			return nil
		case enough(s):
			return nil
		}
		s.result.Depth = depth
		if finished, err := s.lookAhead(enough); finished || err != nil {
			return err
		}
		limit := s.passed(depth)
		s.progress(depth)
		before := slices.Clone(s.broken)
		for i, v := range s.level {
			if i%64 == 0 && s.ended(0) {
				limit = s.interrupted(depth)
				break
			}
			if err := s.expand(v, depth); err != nil {
				return err
			}
		}
		if limit != nil && (limit.Depth < depth || len(s.touched) > 0 || !slices.Equal(before, s.broken)) {
			s.result.Limit, s.broken = limit, before
			return nil
		}
	}
}

// finish records that every reachable state has been visited.
func (s *search) finish() {
	s.complete = true
	if s.topBit {
		s.result.Limit = s.g.judge.TokenLimit(s.result.Depth)
	}
}

// interrupted is the limit that ends a search in the middle of a level.
func (s *search) interrupted(depth int) *checker.Limit {
	if limit := bfs.Interrupted(s.ctx, depth-1); limit != nil {
		return (*checker.Limit)(limit)
	}
	return &checker.Limit{Kind: checker.LimitMemory, Value: strconv.FormatInt(s.g.opt.Memory, 10), Depth: depth - 1}
}

// ended reports whether there is no time left, or no memory for more bytes than
// what was found takes.
func (s *search) ended(more int64) bool {
	return s.ctx.Err() != nil || s.g.opt.Memory > 0 && s.bytes+s.g.bytes()+more > s.g.opt.Memory
}

// begin finds the zones of the start states.
func (s *search) begin() error {
	if err := s.g.beginning(); err != nil {
		return err
	}
	for _, c := range s.g.startCovers {
		s.cover(c, 0)
	}
	for _, st := range s.g.starts {
		if st.to < 0 {
			s.violate(st.row, 0)
			continue
		}
		to, err := s.g.node(st.to)
		if err != nil {
			return err
		}
		s.passage.begin(to)
		s.stay(to, func(z *zone.DBM, _ bool) { s.offer(st.to, z) })
	}
	return nil
}

// expand takes every step that is possible in time from a zone.
func (s *search) expand(v visit, depth int) error {
	x, err := s.g.node(v.node)
	if err != nil {
		return err
	}
	s.from(x)
	s.topBit = s.topBit || x.topBit
	for _, c := range x.guardCovers {
		s.cover(c, depth+1)
	}
	edges := x.edges
	for i := range edges {
		e := &edges[i]
		if !s.fire(v.zone, e) {
			continue
		}
		if err := s.fired.Err(); err != nil {
			return err
		}
		for _, c := range e.covers {
			s.cover(c, depth+1)
		}
		if e.to < 0 && e.row < 0 {
			continue
		}
		s.rules[e.rule]++
		s.result.Transitions++
		if e.to < 0 {
			s.failed[e.rule]++
			s.violate(e.row, depth+1)
			continue
		}
		to, err := s.g.follow(v.node, i)
		if err != nil {
			return err
		}
		s.enter(e, to)
		s.stay(to, func(z *zone.DBM, _ bool) { s.offer(e.to, z) })
	}
	return nil
}

// offer adds a zone of node n to the next level, unless another subsumes it.
func (s *search) offer(n int32, z *zone.DBM) {
	for int(n) >= len(s.visited) {
		s.visited = append(s.visited, antichain{})
	}
	set, sig := &s.visited[n], s.signature(z)
	if set.subsumes(sig) {
		return
	}
	if set.size == 0 {
		s.fresh = append(s.fresh, n)
	}
	if len(set.pending) == 0 {
		s.touched = append(s.touched, n)
	}
	before := cap(set.signatures)
	set.add(sig, s.clone(z), &s.spare)
	s.bytes += int64(cap(set.signatures)-before) * 8
}

// clone returns an extrapolated copy of z. Subsumption alone ends the search;
// extrapolation keeps the bounds from overflowing on long paths.
func (s *search) clone(z *zone.DBM) *zone.DBM {
	if len(s.spare) == 0 {
		s.spare = append(s.spare, new(zone.DBM))
		s.bytes += int64(z.Clocks()+1)*int64(z.Clocks()+1)*8 + 128
	}
	c := s.spare[len(s.spare)-1]
	s.spare = s.spare[:len(s.spare)-1]
	c.Copy(z)
	c.Extrapolate(s.low, s.up)
	return c
}

// settle makes the pending zones the next level.
func (s *search) settle(depth int) {
	for _, v := range s.level {
		s.spare = append(s.spare, v.zone)
	}
	s.level = s.level[:0]
	for _, n := range s.touched {
		for _, z := range s.visited[n].pending {
			s.level = append(s.level, visit{n, z})
		}
		s.visited[n].pending = nil
	}
	for _, n := range s.fresh {
		s.arrive(n, depth)
	}
	s.result.States += int64(len(s.fresh))
	s.result.Zones += int64(len(s.level))
	s.touched, s.fresh = s.touched[:0], s.fresh[:0]
}

// arrive notes what the state of a node, reached for the first time, means.
func (s *search) arrive(n int32, depth int) {
	x := &s.g.nodes[n]
	for _, row := range x.broken {
		s.violate(row, depth)
	}
	for _, c := range x.reached {
		s.cover(c, depth)
	}
}

func (s *search) cover(c int32, depth int) {
	if d := s.reached[c]; d < 0 || depth < d {
		s.reached[c] = depth
	}
}

func (s *search) violate(row int32, depth int) {
	if d := s.broken[row]; d < 0 || depth < d {
		s.broken[row] = depth
	}
}

// passed returns the limit that forbids expanding a level, if any.
func (s *search) passed(depth int) *checker.Limit {
	opt := &s.g.opt
	if n := opt.MaxStates; n > 0 && s.result.Zones > n {
		return &checker.Limit{Kind: checker.LimitStates, Value: strconv.FormatInt(n, 10), Depth: depth}
	}
	if d := opt.MaxDepth; d != nil && depth >= *d {
		return &checker.Limit{Kind: checker.LimitDepth, Value: strconv.Itoa(*d), Depth: depth}
	}
	return nil
}

func (s *search) progress(depth int) {
	if s.g.opt.Progress == nil {
		return
	}
	violated, shallowest := "", depth+1
	for row, d := range s.broken[:s.g.judge.SpecRow()] {
		if d >= 0 && d < shallowest {
			violated, _ = s.g.judge.Claim(row)
			shallowest = d
		}
	}
	s.g.opt.Progress(checker.Progress{
		Phase: checker.PhaseSearch, Level: depth, States: s.result.Zones, Transitions: s.result.Transitions,
		Frontier: int64(len(s.level)), Memory: s.bytes + s.g.bytes(), Violated: violated,
	})
}
