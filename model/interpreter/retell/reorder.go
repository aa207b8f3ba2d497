package retell

import (
	"cmp"
	"container/heap"
	"math/big"
	"slices"

	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// The limits of [Reorder]. They count work, so that it is deterministic.
const (
	maxReorderedSteps = 64 // the bits of prefix.taken
	maxPrefixes       = 4000
	maxTimingWork     = 200_000 // see timetable.work
)

// Reorder returns the run's steps in the order in which a person would tell them.
// Of all permutations that are runs and satisfy goal, it picks the one that
//
//  1. switches between clients least often,
//  2. then has a client take the fewest steps right after a fault hits it,
//  3. then leaves messages in flight, and ready clients idle, for the fewest steps,
//  4. then lets each client get as far as possible before a fault or a switch,
//  5. then takes the instances of a rule, such as one for each node, in the order of their names.
//
// A nil goal requires the same final state. If delay is not nil, the order must
// also be possible in time, and the times are returned. Reorder reports false if
// it finds no order within its limits.
func Reorder(run *interpreter.Run, goal func(*interpreter.Run) bool, delay func(*syntax.Rule) murphi.Delay) ([]interpreter.Step, []*big.Rat, bool) {
	steps := run.Path[1:]
	if len(steps) < 2 || len(steps) > maxReorderedSteps {
		return nil, nil, false
	}
	x := run.Machine
	if goal == nil {
		goal = func(other *interpreter.Run) bool {
			return other.Failure == nil && reducedKey(x, other.Last) == reducedKey(x, run.Last)
		}
	}
	s := &reordering{run: run, goal: goal, steps: steps, outcomes: map[string][]*stepOutcome{}}
	for _, f := range steps {
		s.clients = append(s.clients, clientOf(x, f.Step))
	}
	s.rankByName()
	best := s.search(nil)
	if delay == nil {
		return best.order(), nil, best != nil
	}
	// Clocks are expensive to follow, and usually allow the best untimed order.
	start := newTimetable(x, run.Path[0].After, delay)
	if best != nil {
		best.schedule = start.after(best.path()[1:]...)
	}
	if best == nil || best.schedule == nil {
		if best = s.search(start); best == nil {
			return nil, nil, false
		}
	}
	return best.order(), best.schedule.times[1:], true
}

func reducedKey(m *interpreter.Machine, state []interpreter.Cell) string {
	state = slices.Clone(state)
	m.Reduce(state)
	return interpreter.Key(state)
}

// clientID identifies a client. The zero value stands for none.
type clientID struct {
	typ   *syntax.Type
	value int64
}

// clientOf returns the client that a step concerns, even if a server or the
// environment takes it: the first argument of a type whose values act in some rule.
func clientOf(m *interpreter.Machine, step interpreter.Step) clientID {
	for i, q := range m.Model.Rules[step.Rule].Params {
		if slices.ContainsFunc(m.Model.Rules, func(r *syntax.Rule) bool { return r.ActorParam() >= 0 && r.Params[r.ActorParam()].Type == q.Type }) {
			return clientID{q.Type, step.Args[i]}
		}
	}
	return clientID{}
}

// urgency is the cost of postponing an enabled step by one position.
func urgency(r *syntax.Rule) int {
	const idleClient, messageInFlight = 1, 4
	switch {
	case !r.Reliable() || r.Ann.Line == "" || r.HasRole("expire") || r.HasRole("timer") || r.HasRole("acquire"):
		return 0
	case r.ActorParam() >= 0:
		return idleClient
	}
	return messageInFlight
}

// reordering is a uniform-cost search over the permutations of a run.
type reordering struct {
	run      *interpreter.Run
	goal     func(*interpreter.Run) bool
	steps    []interpreter.Fired
	clients  []clientID                // by step
	ranks    []byte                    // by step: its position if nothing else decides
	outcomes map[string][]*stepOutcome // by state and step; nil until tried
}

// rankByName ranks the steps by their old positions, except that a client's steps
// of one rule share theirs out in the order of their arguments' display names.
func (s *reordering) rankByName() {
	names := func(i int) (all []string) {
		for j, q := range s.steps[i].Rule.Params {
			if n := s.steps[i].Step.Args[j]; q.Type.Decl != nil && 0 <= n && n < int64(len(q.Type.Decl.Names)) {
				all = append(all, q.Type.Decl.Names[n])
			}
		}
		return all
	}
	s.ranks = make([]byte, len(s.steps))
	for i, f := range s.steps {
		var alike []int
		for j, g := range s.steps {
			if g.Rule == f.Rule && s.clients[j] == s.clients[i] {
				alike = append(alike, j)
			}
		}
		byName := slices.SortedStableFunc(slices.Values(alike), func(a, b int) int { return slices.Compare(names(a), names(b)) })
		s.ranks[i] = byte(alike[slices.Index(byName, i)])
	}
}

// stepOutcome is the result of trying a step in a state.
type stepOutcome struct {
	interpreter.Fired
	possible bool
	failure  *murphi.Failure
	state    string // the key of the state after it
}

// prefix is the beginning of a permutation.
type prefix struct {
	before   *prefix
	last     *stepOutcome
	taken    uint64   // by step
	client   clientID // of the last step that has one
	struck   bool     // a fault has hit that client since the last switch
	schedule *timetable

	switches, unaffected, waiting int
	choices                       string // two bytes per step: its preference and its rank
}

func (p *prefix) has(step int) bool { return p.taken>>step&1 != 0 }

func (p *prefix) path() (path []interpreter.Fired) {
	for ; p != nil; p = p.before {
		path = append(path, p.last.Fired)
	}
	slices.Reverse(path)
	return path
}

func (p *prefix) order() []interpreter.Step {
	if p == nil {
		return nil
	}
	return (&interpreter.Run{Path: p.path()}).Taken()
}

// search returns the best permutation, or nil. It ignores time if start is nil.
func (s *reordering) search(start *timetable) *prefix {
	type node struct {
		taken         uint64
		client        clientID
		struck        bool
		state, clocks string
	}
	seen, first := map[node]bool{}, s.run.Path[0]
	open := &prefixHeap{{last: &stepOutcome{Fired: first, state: interpreter.Key(first.After)}, schedule: start}}
	for open.Len() > 0 && len(seen) < maxPrefixes {
		if start != nil && *start.work > maxTimingWork {
			return nil
		}
		p := heap.Pop(open).(*prefix)
		n := node{taken: p.taken, client: p.client, struck: p.struck, state: p.last.state}
		if start != nil && p.before != nil {
			p.schedule = p.before.schedule.after(p.last.Fired)
			if p.schedule == nil {
				continue
			}
			n.clocks = p.schedule.key()
		}
		if p.taken == 1<<len(s.steps)-1 {
			if s.goal(s.run.Machine.RunOf(p.path(), p.last.failure)) {
				return p
			}
		} else if !seen[n] && p.last.failure == nil {
			seen[n] = true
			s.expand(p, open)
		}
	}
	return nil
}

// expand pushes every extension of p by one step.
func (s *reordering) expand(p *prefix, open *prefixHeap) {
	var enabled []int
	started, unfinished := map[clientID]bool{{}: true}, false
	for i, f := range s.steps {
		same := func(j int) bool { return interpreter.CompareSteps(f.Step, s.steps[j].Step) == 0 }
		unfinished = unfinished || !p.has(i) && s.clients[i] == p.client
		if p.has(i) {
			started[s.clients[i]] = true
		} else if !slices.ContainsFunc(enabled, same) && s.try(p, i).possible {
			enabled = append(enabled, i)
		}
	}
	for _, i := range enabled {
		client := cmp.Or(s.clients[i], p.client)
		next, r := new(*p), s.steps[i].Rule
		next.before = p
		next.last = s.try(p, i)
		next.taken = p.taken | 1<<i
		next.client = client
		next.struck = p.struck && client == p.client || r.Ann.Fault != nil && s.clients[i] == client
		if next.struck && r.ActorParam() >= 0 {
			next.unaffected++
		}
		for _, j := range enabled {
			if other := s.clients[j]; j != i && other != client && started[other] {
				next.waiting += urgency(s.steps[j].Rule)
			}
		}
		var preference byte
		switch {
		case client != p.client && p.client != clientID{}:
			preference = 4
			// Every order starts each client once. Counting a return as soon as it
			// becomes necessary prunes the search earlier.
			if unfinished {
				next.switches++
			}
		case r.Ann.Fault != nil:
			preference = 1
		case r.Ann.Line == "": // such as the end of a pause
			preference = 3
		case urgency(r) == 0 && !r.HasRole("acquire"):
			preference = 2
		}
		next.choices = p.choices + string([]byte{preference, s.ranks[i]})
		heap.Push(open, next)
	}
}

// try takes step i after p.
func (s *reordering) try(p *prefix, i int) *stepOutcome {
	known := s.outcomes[p.last.state]
	if known == nil {
		known = make([]*stepOutcome, len(s.steps))
		s.outcomes[p.last.state] = known
	}
	if known[i] == nil {
		x := s.run.Machine
		f, failure, err := x.Take(x.Model.Rules, s.steps[i].Step, p.last.After)
		known[i] = &stepOutcome{f, err == nil, failure, interpreter.Key(f.After)}
	}
	return known[i]
}

// prefixHeap implements [heap.Interface], with the cheapest prefix first.
type prefixHeap []*prefix

func (h prefixHeap) Len() int      { return len(h) }
func (h prefixHeap) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h *prefixHeap) Push(p any)   { *h = append(*h, p.(*prefix)) }

func (h prefixHeap) Less(i, j int) bool {
	a, b := h[i], h[j]
	return cmp.Or(a.switches-b.switches, a.unaffected-b.unaffected, a.waiting-b.waiting, cmp.Compare(a.choices, b.choices)) < 0
}

func (h *prefixHeap) Pop() any {
	p := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return p
}
