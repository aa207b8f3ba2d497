package explore

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"
)

// network is the state of the run's faults.
type network struct {
	targets [MaxNodes]*exchange // at which the fault starts, by server
	shape   string              // theirs, once there is one
	began   *event
	second  *event // the start of the fault that follows
	active  bool
	ended   time.Duration  // when it was last active, or 0
	refused [MaxNodes]bool // servers to which A's connections fail since a response was lost
	over    bool           // no fault may start any more, because nothing would end it

	delayed, cutOff []packet      // they wait for the fault to end
	gaveUp          time.Duration // how long into the fault A stopped waiting, or 0
	timedOut        bool          // A closed the connection on which a response was delayed
	wasRefused      bool          // a connection of A has failed at once
}

func (n *network) hit() bool { return n.began != nil }

// targetsAnswered reports whether the servers have responded to the requests that the fault hit.
func (n *network) targetsAnswered() bool {
	return !slices.ContainsFunc(n.targets[:], func(x *exchange) bool { return x != nil && x.response == nil })
}

// notice records a sign that a client's request has timed out.
func (n *network) notice(r *run, c *client) {
	if n.active && n.gaveUp == 0 && c == r.clients[0] {
		n.gaveUp = r.now() - n.began.at
	}
}

// route forwards, holds or drops a packet.
func (r *run) route(c *client, p packet) {
	n, s := &r.network, r.schedule
	if c != r.clients[0] || s.fault == "" || n.over {
		r.deliver(c, p)
		return
	}

	closes := p.Request && p.Data == nil
	startsOperation := p.Request && p.starts != nil && !p.starts.periodic()
	target := n.targets[p.stream.node]
	pipelined := s.inTakeover() && target != nil && r.now()-target.sent < burst
	if target != nil && !pipelined && (closes || startsOperation) {
		n.notice(r, c)
	}
	if closes && p.stream.delayed {
		n.timedOut = true
	}

	r.strike(p)
	hit := n.active && s.nodes.has(p.stream.node)
	switch {
	case p.stream.broken:
	case hit && (s.fault.failsAtOnce() || r.refusesAfterLoss(p)):
		p.stream.broken = true
		p.Conn.Reset()
		n.wasRefused = true
	case p.stream.delayed && p.Request != s.fault.hitsResponse():
		n.delayed = append(n.delayed, p)
	case hit && s.phase == takingOverLate && p.Request: // or A would take over with a retry
		n.delayed = append(n.delayed, p)
	case hit && s.fault == partition, s.then == partition && n.second != nil:
		n.cutOff = append(n.cutOff, p)
		if p.Request && p.starts != nil {
			r.log(c, held, "").exchange = p.starts
		}
	default:
		r.deliver(c, p)
	}
}

// refusesAfterLoss reports whether a packet's connection fails because a response of its
// server was lost. The first request to get through again is A's retry, because a clean-up
// that slipped in before it would hide the old key.
func (r *run) refusesAfterLoss(p packet) bool {
	n, x := &r.network, p.starts
	switch {
	case !n.refused[p.stream.node]:
		return false
	case r.now() < n.began.at+r.schedule.duration:
		return true
	case x == nil || !p.Request || x.handshake:
		return false
	case x.shape == n.shape:
		r.heal()
	}
	return r.network.active
}

// strike starts the schedule's faults if a packet of A is their point.
func (r *run) strike(p packet) {
	n, s := &r.network, r.schedule
	if x := p.starts; x != nil && p.Request {
		if r.isTarget(x) {
			n.targets[x.node] = x
			n.shape = x.shape
			x.faulted = true
		} else if r.startsSecondPartition(x) {
			x.faulted = true
			n.second = r.logFault(partition, 0, x)
		}
	}

	target, at := n.targets[p.stream.node], p.starts
	if s.fault.hitsResponse() {
		at = p.answers
	}
	atTarget := target != nil && at == target
	if !atTarget {
		return
	}
	faultEnded := n.hit() && s.fault.lasts() && !n.active
	if faultEnded {
		return
	}
	if !n.hit() {
		r.inject(target)
	}
	switch s.fault.kind() {
	case "loss":
		p.stream.broken = true
		p.Conn.Close()
		n.refused[p.stream.node] = s.then == refuse
		if s.then == refuse && n.second == nil {
			n.second = r.logFault(refuse, s.nodes, nil)
			n.active = true
		}
	case "delay":
		p.stream.delayed = s.duration == 0 || r.now() < n.began.at+s.duration
	}
}

// startsSecondPartition reports whether a request of A is its first renewal since the first
// fault, in a schedule that cuts A off there.
func (r *run) startsSecondPartition(x *exchange) bool {
	due := r.schedule.then == partition && r.network.hit() && r.network.second == nil
	isRenewal := x.phase == holding && !x.handshake
	// If the first fault hit a renewal, the other requests of that renewal do not count.
	isNext := x.repeat || r.schedule.phase != holding
	return due && isRenewal && isNext
}

// inject starts the first fault at an exchange, or at none.
func (r *run) inject(x *exchange) {
	a, s := r.clients[0], r.schedule
	r.network.began = r.logFault(s.fault, s.nodes, x)
	r.network.active = s.fault.lasts()
	switch s.fault {
	case pause:
		a.paused = true
		a.process.Signal(syscall.SIGSTOP)
	case crash:
		r.enter(a, finished)
		a.process.Signal(syscall.SIGKILL)
	case reset, refuse, down:
		for node, tap := range a.taps {
			if !s.nodes.has(node) {
				continue
			}
			if s.fault == down { // first, or A could reconnect in between
				tap.Refuse()
			}
			tap.Reset()
		}
	}
}

// requestMark stands for a request in the text of an event.
const requestMark = "\x00"

func (r *run) logFault(f fault, nodes nodeSet, x *exchange) *event {
	servers := r.serverNames(nodes)
	request := "A's " + requestMark
	response := "the response"
	sending := " as it sends " + requestMark
	if len(r.Upstreams) > 1 {
		request += " to " + servers
		response += " of " + servers
	}
	if x == nil {
		sending = ""
	} else if len(r.Upstreams) > 1 && (f == pause || f == crash) {
		sending += " to " + r.ServerName(x.node)
	}
	kind, text := disrupted, ""
	switch f {
	case loseRequest:
		text = request + " is lost, and the connection breaks"
	case loseResponse:
		text = response + " to A is lost, and the connection breaks"
	case delayRequest:
		text = request + " is delayed"
		if r.schedule.phase == takingOverLate {
			text += ", as are its further requests"
		}
	case delayResponse:
		text = response + " to A is delayed"
	case partition:
		text = "A is cut off from " + servers + sending
	case refuse:
		text = "A's connections to " + servers + " start to fail" + sending
	case down:
		text = "A's connections to " + servers + " are reset" + sending + ", and new ones are refused"
	case reset:
		text = "A's idle connection to " + servers + " is reset"
	case pause:
		kind, text = paused, "A is paused with SIGSTOP"+sending
	case crash:
		kind, text = crashed, "A is killed with SIGKILL"+sending
	case reap:
		text = r.describeReap()
	case clockJump:
		text = "the clock of " + servers + " jumps " + seconds(r.jump()) + " ahead"
	case restart:
		text = servers + " restarts, and has lost its data"
	}
	e := r.log(r.clients[0], kind, text)
	e.fault, e.about = f, x
	return e
}

func (r *run) serverNames(nodes nodeSet) string {
	var names []string
	for node := range r.Upstreams {
		if nodes.has(node) {
			names = append(names, r.ServerName(node))
		}
	}
	last := len(names) - 1
	switch {
	case last == 0:
		return names[0]
	case nodes == 0:
		return "all servers"
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// jump is enough to expire a lease, in the whole seconds that a server's clock can be moved by.
func (t *tester) jump() time.Duration { return t.Lease.Truncate(time.Second) + time.Second }

// endDelay delivers what was delayed.
func (r *run) endDelay() {
	a, n := r.clients[0], &r.network
	if r.schedule.fault == delayResponse && n.delayed != nil {
		r.log(a, arrived, "the late response reaches A")
	}
	for _, s := range a.streams {
		s.delayed = false
	}
	for _, p := range n.delayed {
		r.deliver(a, p)
	}
	n.delayed = nil
}

// deliverTargets delivers what A has sent on the connections at which the delay started. They
// stay open for the response, and the delay goes on.
func (r *run) deliverTargets() {
	var rest []packet
	for _, p := range r.network.delayed {
		if p.stream.delayed && p.Data != nil {
			r.deliver(r.clients[0], p)
		} else {
			rest = append(rest, p)
		}
	}
	r.network.delayed = rest
}

// heal ends the faults. As with TCP, traffic that was held arrives late.
func (r *run) heal() {
	a, n := r.clients[0], &r.network
	if !n.active {
		return
	}
	n.active = false
	n.ended = r.now()
	n.over = true
	r.progress = r.now()

	for _, tap := range a.taps {
		if err := tap.Listen(); err != nil {
			r.fail(fmt.Errorf("the proxy cannot listen again: %w", err))
		}
	}
	r.endDelay()
	if r.schedule.fault == pause {
		a.process.Signal(syscall.SIGCONT)
		a.paused = false
		a.workFrom = r.log(a, resumed, "A resumes").at
	} else if r.schedule.fault.kind() == "partition" || n.second != nil {
		r.log(a, healed, "the partition ends")
	}
	for _, p := range n.cutOff {
		r.deliver(a, p)
	}
}
