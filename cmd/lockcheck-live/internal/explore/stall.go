package explore

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// A client or a server that stalls can hide a bug: a request times out that the schedule lets
// through, or the rival comes too late. This file finds such runs, which are then inconclusive.

// tolerableStall is the part of a lease by which the test, a client or a server may be late.
const tolerableStall = 0.2

// cpuStalls tracks for how long load has kept a client from running.
type cpuStalls struct {
	waits     map[string]time.Duration // the totals at the latest sample, by thread
	sampled   time.Duration
	longest   time.Duration // the most that one thread has waited between two samples
	lastDelay time.Duration // the latest sample with a wait that can cause a timeout
}

// add records a sample. The first one only sets the totals, since a start-up may be slow.
func (s *cpuStalls) add(waits map[string]time.Duration, now, timeout time.Duration) {
	var longest time.Duration
	for thread, total := range waits {
		longest = max(longest, total-s.waits[thread])
	}
	if s.waits != nil && longest >= timeout {
		s.longest = max(s.longest, longest)
		s.lastDelay = now
	}
	s.waits = waits
	s.sampled = now
}

// watchCPU samples a client so often that many short waits cannot add up to a stall.
func (r *run) watchCPU(c *client) {
	if c.usesLock() && r.now()-c.stalls.sampled >= r.leases(tolerableStall/2) {
		r.sampleCPU(c)
	}
}

func (r *run) sampleCPU(c *client) {
	c.stalls.add(c.process.CPUWaits(), r.now(), r.leases(shortestTimeout))
}

// learnPromptShapes finds the requests that never wait for anything but the server. One slow response
// may be due to load, so it counts only if the request has waited for a release.
func (t *tester) learnPromptShapes(runs ...*run) {
	t.prompt = map[string]bool{}
	slow, blocks := map[string]int{}, map[string]bool{}
	for _, r := range runs {
		for _, c := range r.clients {
			for _, x := range t.lexicon.reclassify(c) {
				slow[x.shape] += count(x.response == nil || x.answered-x.sent > t.leases(tolerableStall))
				blocks[x.shape] = blocks[x.shape] || r.waitedForRelease(x)
				t.prompt[x.shape] = slow[x.shape] < 2 && !blocks[x.shape]
			}
		}
	}
}

// waitedForRelease reports whether a request had long been without its response when a holder was told to release.
func (r *run) waitedForRelease(x *exchange) bool {
	return slices.ContainsFunc(r.events, func(e *event) bool {
		return e.kind == toldRelease && x.sent+r.leases(shortestTimeout) < e.at && e.at < x.answered
	})
}

// owesPromptResponse reports whether only load can have delayed the response to a client's latest request.
func (r *run) owesPromptResponse(c *client, s *stream, x *exchange, until time.Duration) bool {
	feelsFault := c == r.clients[0] || r.schedule.ServerFault() != "" || s.decoder.MayAwaitTransaction()
	isExcused := feelsFault && r.faultReaches(x.node, x.sent, until)
	return r.prompt[x.shape] && !isExcused
}

// faultReaches reports whether the schedule may have held up a server's responses between two times.
func (r *run) faultReaches(node int, from, to time.Duration) bool {
	n, s := &r.network, r.schedule
	if !n.hit() || to < n.began.at {
		return false
	}
	if s.ServerFault() != "" {
		return true
	}
	reachesAll := s.fault == pause || s.then != "" || s.inTakeover()
	wasActive := n.active || from <= n.ended
	return wasActive && (reachesAll || s.nodes.has(node))
}

// watchResponse records a response that a server was slow to give.
func (r *run) watchResponse(c *client, s *stream, x *exchange) {
	if latency := x.answered - x.sent; latency > r.leases(tolerableStall) && r.owesPromptResponse(c, s, x, x.answered) {
		r.stall = cmp.Or(r.stall, fmt.Sprintf("%s took %s to respond", r.ServerName(x.node), seconds(latency)))
	}
}

// watchTimeout records if load may have made a client time out, and close a connection. A timeout can be
// much shorter than a tolerable stall.
func (r *run) watchTimeout(c *client, s *stream, now time.Duration) {
	x := s.last
	waited := now - x.sent
	couldNotRead := c.stalls.lastDelay > x.sent && waited < r.Lease/2 // any later, it drops an idle connection
	lackedResponse := x.response == nil || couldNotRead
	if waited >= r.leases(shortestTimeout) && lackedResponse && r.owesPromptResponse(c, s, x, now) {
		r.stall = cmp.Or(r.stall, fmt.Sprintf("%s gave up on a request to %s that no fault had hit", c.name, r.ServerName(x.node)))
	}
}

// watchClose is called when either side closes a connection.
func (r *run) watchClose(c *client, s *stream, byClient bool) {
	if byClient && s.last != nil && c.usesLock() {
		r.sampleCPU(c)
		r.watchTimeout(c, s, r.now())
	}
	s.last = nil
}

// stalled says how a client or a server has failed to keep the schedule's timing, or returns "".
func (r *run) stalled() string {
	i := slices.IndexFunc(r.clients, func(c *client) bool { return c.stalls.longest > r.leases(tolerableStall) })
	switch {
	case r.stall != "":
		return r.stall + relieveLoad
	case i >= 0:
		return "the machine stalled " + r.clients[i].name + " for " + seconds(r.clients[i].stalls.longest) + relieveLoad
	}
	return ""
}

// keptTiming reports whether neither the test, nor a client or a server has stalled.
func (r *run) keptTiming() bool { return !r.disturbed() && r.stalled() == "" }

const relieveLoad = "; use a longer --lease or fewer --jobs"
