package explore

import (
	"maps"
	"slices"
)

// Requests of one shape can come from different code, like a read before a write and the read
// that confirms it. This file gives the later ones points of their own, unless a loop sends them.

// recurrence is a point whose request has the shape of an earlier one.
type recurrence struct {
	link
	point
}

// loopRounds is how often two requests must follow each other on a free lock to be a loop,
// such as one that waits for a replica.
const loopRounds = 4

// learnRecurrences finds those of each phase, once its points are known.
func (t *tester) learnRecurrences(plain, contended, handover *run) {
	a := plain.client("A")
	onFreeLock := []*client{handover.client("A"), handover.client("B"), contended.client("B")}

	t.recurrences = map[phase][]recurrence{}
	t.recurrences[acquiring] = t.findRecurrences(acquiring, plain, a, onFreeLock...)
	t.recurrences[releasing] = t.findRecurrences(releasing, plain, a, onFreeLock...)
	t.recurrences[waiting] = t.findRecurrences(waiting, contended, contended.client("A"), plain.client("B"))

	// No other client holds the lock for long enough to renew it.
	t.recurrences[holding] = t.findRecurrences(holding, plain, a, a)
	t.recurrences[renewing] = t.findRecurrences(renewing, plain, a, a)
}

// findRecurrences lists those of a client in a run. One of the witnesses must have each link
// too, because load can make a single client time out and retry.
func (t *tester) findRecurrences(p phase, r *run, c *client, witnesses ...*client) []recurrence {
	own := t.sequences(p, c)
	found := map[link]point{}
	for node, sent := range own {
		for i, x := range sent {
			if sent.recurs(i) {
				at := r.newPoint(x.request)
				at.nodes = found[x.link].nodes | 1<<node
				found[x.link] = at
			}
		}
	}

	others := t.sequences(p, witnesses...)
	var all []recurrence
	for _, l := range slices.SortedFunc(maps.Keys(found), link.compare) {
		witnessed := slices.ContainsFunc(others, func(s sequence) bool { return s.has(l) })
		if witnessed && !t.repeatsInLoop(p, l, slices.Concat(own, others)) {
			all = append(all, recurrence{l, found[l]})
		}
	}
	return all
}

// repeatsInLoop reports whether a link only repeats code whose request has its faults already.
func (t *tester) repeatsInLoop(p phase, l link, samples []sequence) bool {
	mayPoll := p == waiting || p == holding || p == takingOver
	if !mayPoll {
		lastRound := link{exchange: l.exchange, after: l.after, earlier: loopRounds - 1}
		return l.earlier > 0 && slices.ContainsFunc(samples, func(s sequence) bool { return s.has(lastRound) })
	}

	// A read, and then a loop that writes and reads, looks like a loop that reads and writes.
	// An attempt on a free lock shows the difference.
	if p == waiting && t.recursOnFreeLock(l) {
		return false
	}
	return l.earlier > 0 || slices.ContainsFunc(samples, func(s sequence) bool { return s.polls(l) })
}

// recursOnFreeLock reports whether a waiter's link is also part of a single attempt.
func (t *tester) recursOnFreeLock(l link) bool {
	same := func(free, waiter int) bool {
		return t.reference[acquiring][free-1].shape == t.reference[waiting][waiter-1].shape
	}
	return slices.ContainsFunc(t.recurrences[acquiring], func(x recurrence) bool {
		return same(x.exchange, l.exchange) && same(x.after, l.after) && x.earlier == l.earlier
	})
}

// schedule returns one without a fault that starts at the recurrence.
func (x recurrence) schedule(p phase) Schedule {
	return Schedule{phase: p, exchange: x.exchange, after: x.after, earlier: x.earlier}
}

// recurrenceOn returns A's request to a server at which the fault of a recurrence starts, or nil
// if A has not sent it yet.
func (r *run) recurrenceOn(node int) *exchange {
	s := r.schedule
	sent := r.sequence(r.clients[0].exchanges, s.phase, node)
	i := sent.index(link{s.exchange, s.after, s.earlier})
	if i < 0 {
		return nil
	}
	return sent[i].request
}
