package explore

import (
	"fmt"
	"slices"
	"time"
)

// span is a time during which a client ran and relied on the lock.
type span struct {
	from, end *event
	to        time.Duration
	// exact is set if the span does not depend on how soon the client could print
	// that it had lost the lock, nor on how soon it was told to release.
	exact bool
}

// spans derives when each client relied on the lock.
func spans(events []*event) []span {
	type state struct {
		open           *event
		until          time.Duration
		active, paused bool
	}
	var all []span
	states := map[string]state{}
	for _, e := range events {
		s := states[e.client]
		closeSpan := func(reported bool) {
			if s.open != nil && s.until > s.open.at {
				all = append(all, span{s.open, e, min(e.at, s.until), s.until != never && (!reported || s.until <= e.at)})
			}
			s.open = nil
		}
		switch e.kind {
		case acquired:
			s.active, s.until = true, e.until
		case renewed:
			if e.at > s.until {
				closeSpan(false)
			}
			s.until = e.until
		case paused:
			closeSpan(false)
			s.paused = true
		case resumed:
			s.paused = false
		case lost, exited, toldRelease, crashed, ended:
			closeSpan(e.kind == lost || e.kind == exited)
			s.active = false
		default:
			continue
		}
		if s.open == nil && s.active && !s.paused {
			s.open = e
		}
		states[e.client] = s
	}
	slices.SortStableFunc(all, func(a, b span) int { return int(a.from.at - b.from.at) })
	return all
}

// judgement is what one run shows.
type judgement struct {
	violations map[Property]*Violation
	doubts     map[Property]string // possible violations that load could explain
	takeover   bool
}

func (j *judgement) doubt(p Property, what string) {
	j.doubts[p] = what + ", which the load on this machine could explain"
}

// violate records a violation that ends with the event last, unless p already has one.
func (r *run) violate(j *judgement, p Property, summary string, overlap time.Duration, last *event, more ...*event) {
	if j.violations[p] == nil {
		j.violations[p] = &Violation{r.schedule, summary, overlap, r.steps(last, more)}
	}
}

// judge checks the properties on the run's events.
func (r *run) judge() judgement {
	j := judgement{violations: map[Property]*Violation{}, doubts: map[Property]string{}}
	r.judgeOverlaps(&j)
	r.judgeTokens(&j)
	r.judgeCalls(&j)
	r.judgeHandover(&j)
	if a, b := r.find("A", acquired), r.find("B", acquired); a != nil && b != nil && r.schedule.Fault() != "loss" {
		release := r.find("A", released)
		j.takeover = r.network.hit() && a.at < b.at && (release == nil || release.at > b.at)
	}
	return j
}

// judgeOverlaps finds two clients that rely on the lock at once. Unless validities prove
// that, the overlap must be longer than a holder needs to report a loss, and than load
// can have made it.
func (r *run) judgeOverlaps(j *judgement) {
	relied := spans(r.events)
	for i, y := range relied {
		for _, x := range relied[:i] {
			overlap := min(x.to, y.to) - y.from.at
			tolerance, doubt := min(r.leases(0.02), 20*time.Millisecond), time.Duration(0)
			if !x.exact || !y.exact {
				tolerance, doubt = r.leases(0.1), 2*r.lag+x.end.cpuWait+y.end.cpuWait
			}
			if x.from.client == y.from.client || overlap <= tolerance {
				continue
			}
			p, summary := r.explainOverlap(x, y, overlap)
			if overlap <= tolerance+doubt || p == NoWrongRelease && r.disturbed() {
				j.doubt(p, "two clients overlapped for "+seconds(overlap))
			} else {
				r.violate(j, p, summary, overlap, y.from)
			}
		}
	}
}

// judgeCalls tells a lock that nobody can acquire from a call that hangs.
func (r *run) judgeCalls(j *judgement) {
	e := r.stuck
	if e == nil || r.schedule.fault != "" && !r.network.hit() { // runs without a fault have shown otherwise
		return
	}
	p, summary := CallsReturn, "a call of "+e.client+" does not return"
	if r.client(e.client).acquires() && (e.client != "A" || !r.network.hit()) {
		p, summary = Recoverable, e.client+" cannot acquire, although no client relies on the lock"
	}
	if r.disturbed() {
		j.doubt(p, summary)
	} else {
		r.violate(j, p, summary, 0, e)
	}
}

// judgeHandover checks that B need not wait for the lease of a lock that A has released.
func (r *run) judgeHandover(j *judgement) {
	a, b := r.find("A", acquired), r.find("B", acquired)
	if r.schedule.workload != handover || a == nil || b == nil || b.at-r.firstRequest("A") < r.leases(0.8) {
		return
	}
	// A's time on the free lock shows what an acquisition costs.
	wait, cost := b.at-r.firstRequest("B"), a.at-r.firstRequest("A")
	summary := fmt.Sprintf("B had to wait %s for a lock that A had released", seconds(wait))
	if wait-cost-b.cpuWait-2*r.lag > r.leases(0.4) && !r.disturbed() {
		r.violate(j, ReleaseFrees, summary, 0, b)
	} else {
		j.doubt(ReleaseFrees, summary)
	}
}

// explainOverlap blames A for an overlap of two other clients if A sent a request
// before the first one's lease could have expired.
func (r *run) explainOverlap(x, y span, overlap time.Duration) (Property, string) {
	first, second := x.from.client, y.from.client
	length := seconds(overlap)
	shorter := x
	if y.to < x.to {
		shorter = y
	}
	if shorter.to == shorter.end.at && (shorter.end.kind == toldRelease || shorter.end.kind == ended) {
		length += ", until the test stopped " + shorter.from.client
	}
	meddled := slices.ContainsFunc(r.events, func(e *event) bool {
		return e.client == "A" && e.kind == delivered && x.from.at < e.at && e.at < y.from.at
	})
	if first != "A" && second != "A" && meddled && (r.traits.Background || y.from.at-x.from.at < r.leases(0.9)) {
		return NoWrongRelease, fmt.Sprintf("a request of A ended %s's grant, so %[1]s and %s both relied on the lock for %s", first, second, length)
	}
	return MutualExclusion, fmt.Sprintf("%s and %s both relied on the lock for %s", first, second, length)
}

// judgeTokens compares the tokens of clients that relied on the lock. Storage is
// simulated: it rejects a token below the highest that it has accepted.
func (r *run) judgeTokens(j *judgement) {
	relied := spans(r.events)
	var grants []*event
	for _, s := range relied {
		if s.from.kind == acquired && s.from.token != nil {
			grants = append(grants, s.from)
		}
	}
	for i, y := range grants {
		// A may have been granted the lock long before it printed so, unless its validity says otherwise.
		if y.client == "A" && r.network.hit() && y.until == never || y.until == never && r.disturbed() {
			continue
		}
		for _, x := range grants[:i] {
			if *y.token > *x.token {
				continue
			}
			r.violate(j, TokensRise, fmt.Sprintf("%s got token %d after %s had held the lock with token %d", y.client, *y.token, x.client, *x.token), 0, y)
			resume := r.find(x.client, resumed)
			if resume != nil && resume.at > y.at && slices.ContainsFunc(relied, func(s span) bool { return s.from == x && s.end.kind == paused && s.to == s.end.at }) {
				write := func(grant *event, at time.Duration, which string) *event {
					return &event{at: at, client: grant.client, kind: wrote, text: fmt.Sprintf("simulated storage accepts %s, with token %d", which, *grant.token)}
				}
				r.violate(j, NoStaleWrite, "storage that checks tokens would accept an old holder's write after a newer holder's", 0, resume,
					write(y, y.at, y.client+"'s write"), write(x, resume.at, "the write that "+x.client+" began before its pause"))
			}
		}
	}
}

// firstRequest returns when a client's first request for the lock reached the server.
func (r *run) firstRequest(client string) time.Duration {
	for _, e := range r.events {
		if e.client == client && e.kind == delivered && e.exchange.number > 0 {
			return e.at
		}
	}
	return r.find(client, acquired).at
}

// find returns a client's first event of a kind, or nil.
func (r *run) find(client string, kind eventKind) *event {
	for _, e := range r.events {
		if e.client == client && e.kind == kind {
			return e
		}
	}
	return nil
}

func (r *run) client(name string) *client { return r.clients[name[0]-'A'] }
