package explore

import (
	"slices"
	"time"
)

// link identifies a request by what precedes it on its server. Its numbers are those of the
// points of a phase.
type link struct {
	exchange int
	after    int // 0 for the first request
	earlier  int // how often the same two requests have followed each other before
}

// pair returns the first link of the same two requests.
func (l link) pair() link { return link{exchange: l.exchange, after: l.after} }

func (l link) compare(other link) int {
	return slices.Compare([]int{l.exchange, l.after, l.earlier}, []int{other.exchange, other.after, other.earlier})
}

type linkedRequest struct {
	link    link
	request *exchange
}

// sequence is what a client has sent to one server in one call, in order.
type sequence []linkedRequest

// sequence returns the requests to a server that are points of a phase. It omits those of
// timers, and any that load has added, because they could come between any two others.
func (t *tester) sequence(exchanges []*exchange, p phase, node int) sequence {
	var sent sequence
	pairs := map[link]int{}
	previous := 0
	for _, x := range exchanges {
		if x.handshake || x.node != node || x.phase.call() != p.call() {
			continue
		}
		number := 1 + slices.IndexFunc(t.reference[p], func(known point) bool {
			return known.shape == x.shape && !known.periodic && !known.lateRenewal
		})
		if number == 0 {
			continue
		}

		l := link{exchange: number, after: previous}
		l.earlier = pairs[l]
		sent = append(sent, linkedRequest{l, x})
		pairs[l.pair()]++
		previous = number
	}
	return sent
}

// sequences returns those of some clients, for every server.
func (t *tester) sequences(p phase, clients ...*client) []sequence {
	var all []sequence
	for _, c := range clients {
		exchanges := t.lexicon.reclassify(c)
		for node := range t.Upstreams {
			all = append(all, t.sequence(exchanges, p, node))
		}
	}
	return all
}

// index returns the position of a link, or -1.
func (s sequence) index(l link) int {
	return slices.IndexFunc(s, func(x linkedRequest) bool { return x.link == l })
}

func (s sequence) has(l link) bool { return s.index(l) >= 0 }

func sameShape(a, b linkedRequest) bool { return a.link.exchange == b.link.exchange }

// recurs reports whether a request has the shape of an earlier one.
func (s sequence) recurs(i int) bool {
	return slices.ContainsFunc(s[:i], func(x linkedRequest) bool { return sameShape(x, s[i]) })
}

// polls reports whether a link only starts the next round of a polling loop.
func (s sequence) polls(l link) bool {
	return s.has(l) && s.repeatsFrom(s.index(l)) && s.sleepsWithin(l.pair())
}

// repeatsFrom reports whether the requests from a position on repeat those just before it.
func (s sequence) repeatsFrom(i int) bool {
	for length := 1; length <= min(i, len(s)-i); length++ {
		if slices.EqualFunc(s[i-length:i], s[i:i+length], sameShape) {
			return true
		}
	}
	return false
}

// shortestSleep tells a client that sleeps between two requests from one that goes straight on.
const shortestSleep = 5 * time.Millisecond

// sleepsWithin reports whether the client nearly always sleeps between two requests. In a loop
// that sends one request twice, it does so only every other time.
func (s sequence) sleepsWithin(pair link) bool {
	total, slept := 0, 0
	for i := 1; i < len(s); i++ {
		if s[i].link.pair() == pair {
			gap := s[i].request.sent - s[i-1].request.answered
			slept += count(gap >= shortestSleep)
			total++
		}
	}
	return 3*slept > 2*total
}
