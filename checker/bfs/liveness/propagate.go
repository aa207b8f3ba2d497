package liveness

import (
	"slices"

	"lockcheck/checker/bfs"
	"lockcheck/model"
)

// step is a reliable transition between the states with these numbers.
type step struct{ from, to int64 }

const stepBytes = 16

// batch holds the open states of a span while they are expanded.
type batch struct {
	out     model.Successors
	states  []uint64
	numbers []int64 // of states

	// The successors that have yet to be looked up.
	successors []uint64
	from, to   []int64

	steps []step // that left their source open
}

// The words of successors that are looked up at once. Those for the index stay in the
// processor's cache. The store needs many, because it decodes a whole block for each.
const (
	indexLookupWords    = 1 << 12
	minStoreLookupWords = 1 << 17
	maxStoreLookupWords = 1 << 20
)

// maxSpanSteps bounds the steps that are collected for one span.
func (l *Analysis) maxSpanSteps() int { return int(min(l.limits.CacheBytes/stepBytes, 1<<20)) }

// propagate gives the open states of a span the goals that their successors reach.
func (l *Analysis) propagate(w *bfs.Worker, s *span) error {
	if s.cached {
		for _, e := range s.steps {
			l.inherit(s, e)
		}
		s.steps = l.withOpenSource(s.steps)
		return nil
	}
	b := &l.locals[w.ID].batch
	if err := l.collectOpen(w, s); err != nil {
		return err
	}
	b.steps = b.steps[:0]
	for first := 0; first < len(b.numbers); first += model.MaxStreamed {
		end := min(first+model.MaxStreamed, len(b.numbers))
		if err := l.expand(w, s, b.states[first*l.Words:end*l.Words], b.numbers[first:end]); err != nil {
			return err
		}
	}
	if err := l.follow(w, s); err != nil {
		return err
	}
	l.cache(s, b.steps)
	return nil
}

func (l *Analysis) lookupWords() int {
	if l.index != nil {
		return indexLookupWords
	}

	const copies = 4 // the batch, and three in which the store sorts it
	affordable := l.limits.CacheBytes / (8 * copies * int64(len(l.Workers)))
	return int(min(max(affordable, minStoreLookupWords), maxStoreLookupWords))
}

// collectOpen puts the open states of a span in the worker's batch.
func (l *Analysis) collectOpen(w *bfs.Worker, s *span) error {
	b := &l.locals[w.ID].batch
	b.states, b.numbers = b.states[:0], b.numbers[:0]
	return l.each(w, s, l.locate, func(state []uint64, number int64) {
		if !l.reachesAll(number) {
			b.states, b.numbers = append(b.states, state...), append(b.numbers, number)
		}
	})
}

// expand adds to the worker's batch the successors that some states have by reliable steps,
// and follows them whenever there are enough.
func (l *Analysis) expand(w *bfs.Worker, s *span, states []uint64, numbers []int64) (err error) {
	b, words := &l.locals[w.ID].batch, l.Words
	add := func(source func(successor int) int) {
		for i, instance := range b.out.Instances {
			next := b.out.States[i*words:][:words]
			if w.IsReliable(instance) && l.covers(next) { // a machine may ignore NoFaults
				b.successors = append(b.successors, next...)
				b.from = append(b.from, numbers[source(i)])
			}
		}
		if err == nil && len(b.successors) >= l.lookupWords() {
			err = l.follow(w, s)
		}
	}
	if streamer := w.Streamer(states); streamer != nil {
		streamer.ExpandStream(states, &b.out, true, func(sources []uint8) {
			add(func(i int) int { return int(sources[i]) })
		})
		return err
	}
	for n := range numbers {
		w.Expand(states[n*words:][:words], &b.out)
		add(func(int) int { return n })
		b.out.Reset()
	}
	return err
}

// follow looks up the successors in the worker's batch, and lets their sources inherit.
func (l *Analysis) follow(w *bfs.Worker, s *span) error {
	b := &l.locals[w.ID].batch
	b.to = slices.Grow(b.to[:0], len(b.from))[:len(b.from)]
	if err := l.locate(w, b.successors, b.to); err != nil {
		return err
	}
	for i, from := range b.from {
		l.inherit(s, step{from, b.to[i]})
	}
	most := l.maxSpanSteps()
	for i, from := range b.from {
		if !l.reachesAll(from) && len(b.steps) < most {
			b.steps = append(b.steps, step{from, b.to[i]})
		}
	}
	b.successors, b.from = b.successors[:0], b.from[:0]
	return nil
}

// cache keeps the steps of a span's open states if they are complete and fit in memory.
func (l *Analysis) cache(s *span, steps []step) {
	if len(steps) == l.maxSpanSteps() {
		return
	}
	steps = l.withOpenSource(steps)
	size := int64(len(steps)) * stepBytes
	if l.cacheBytes.Add(size) > l.limits.CacheBytes {
		l.cacheBytes.Add(-size)
		return
	}
	s.steps, s.cached = slices.Clone(steps), true
}

func (l *Analysis) withOpenSource(steps []step) []step {
	return slices.DeleteFunc(steps, func(e step) bool { return l.reachesAll(e.from) })
}

// inherit gives a state of the span the goals that its successor reaches.
func (l *Analysis) inherit(s *span, e step) {
	for g := range l.goals {
		if l.reaches(e.to, g) && !l.reaches(e.from, g) {
			l.set(e.from, g)
			s.changed = true
			if l.reachesAll(e.from) {
				s.open--
			}
		}
	}
}
