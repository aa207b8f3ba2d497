package explore

import (
	"fmt"
	"syscall"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
)

// stream is the state of one connection.
type stream struct {
	current  *exchange
	lastData time.Duration
	broken   bool
}

// burst is the longest gap between the chunks of one message.
const burst = 10 * time.Millisecond

// network is the state of the run's fault.
type network struct {
	target *exchange // nil before it is sent, and for afterAcquired
	began  *event
	active bool
	held   []func()      // deliveries that wait for the fault to end
	gaveUp time.Duration // how long into the fault A stopped waiting, or 0
}

func (n *network) hit() bool { return n.began != nil }

// notice records a sign that a client's request has timed out.
func (n *network) notice(r *run, c *client) {
	if n.active && n.gaveUp == 0 && c == r.clients[0] {
		n.gaveUp = r.now() - n.began.at
	}
}

// receive forwards, holds or drops a chunk of a client's traffic.
func (r *run) receive(c *client, chunk proxy.Chunk) {
	if chunk.Err != nil {
		r.fail(fmt.Errorf("the server cannot be reached: %w", chunk.Err))
		return
	}
	s := c.streams[chunk.Conn]
	if s == nil {
		s = &stream{}
		c.streams[chunk.Conn] = s
	}
	if s.broken {
		return
	}
	n, f := &r.network, r.schedule.fault
	x := r.assign(c, s, chunk)
	if chunk.Request && (x != nil || chunk.Data == nil) {
		n.notice(r, c)
	}
	if x != nil && c == r.clients[0] && x.number > 0 && x.phase == r.schedule.phase && x.number == r.schedule.exchange {
		n.target, x.faulted = x, true
	}
	onTarget := n.target != nil && n.target.conn == chunk.Conn
	if onTarget && !n.hit() && chunk.Data != nil && chunk.Request != (f == loseResponse || f == delayResponse) {
		if r.inject(n.target); f == loseRequest || f == loseResponse {
			s.broken = true
			chunk.Conn.Close()
			return
		}
	}
	deliver := func() {
		if x != nil && x.request != nil {
			r.log(c, delivered, "").exchange = x
		} else if x != nil {
			r.log(c, pushed, "").exchange = x
		}
		chunk.Forward()
	}
	delayed := onTarget && (f == delayRequest && chunk.Request || f == delayResponse && !chunk.Request)
	if n.active && (delayed || f == partition && c == r.clients[0]) {
		n.held = append(n.held, deliver)
	} else {
		deliver()
	}
}

// assign adds a chunk to its exchange, which it returns if the chunk starts it.
func (r *run) assign(c *client, s *stream, chunk proxy.Chunk) *exchange {
	if chunk.Data == nil {
		return nil
	}
	x, continues := s.current, r.now()-s.lastData < burst
	s.lastData = r.now()
	switch {
	case chunk.Request && x != nil && x.response == nil && x.phase == c.phase && continues && (c.names(x.request) || !c.names(chunk.Data)):
	case chunk.Request:
		s.current = &exchange{conn: chunk.Conn, phase: c.phase, request: chunk.Data}
		c.classifier.classify(s.current)
		c.exchanges = append(c.exchanges, s.current)
		// Acknowledgements may trail the exchange that acquired or renewed.
		if c.phase == holding && r.now() > c.workFrom+r.leases(0.1) {
			c.traits.Background = true
		}
		return s.current
	case x != nil && x.response == nil:
		if x.response = chunk.Data; x.number > 0 {
			c.answered = r.now()
		}
	case x != nil && !continues:
		return &exchange{conn: chunk.Conn, response: chunk.Data, handshake: x.handshake}
	}
	return nil
}

// inject starts the fault at an exchange, or at none.
func (r *run) inject(x *exchange) {
	a, f := r.clients[0], r.schedule.fault
	request, sending := "", ""
	if x != nil {
		request = readable(x.request, r.hide(a.lock), 40)
		sending = " as it sends " + request
	}
	kind, text := disrupted, ""
	switch f {
	case loseRequest:
		text = "A's " + request + " is lost, and the connection breaks"
	case loseResponse:
		text = "the response to A is lost, and the connection breaks"
	case delayRequest:
		text = "A's " + request + " is delayed"
	case delayResponse:
		text = "the response to A is delayed"
	case partition:
		text = "A is cut off from " + r.Server + sending
	case pause:
		kind, text = paused, "A is paused with SIGSTOP"+sending
	case crash:
		kind, text = crashed, "A is killed with SIGKILL"+sending
	}
	r.network.began, r.network.active = r.log(a, kind, text), f.lasts()
	switch f {
	case pause:
		a.paused = true
		a.process.Signal(syscall.SIGSTOP)
	case crash:
		r.enter(a, finished)
		a.process.Signal(syscall.SIGKILL)
	}
}

// heal ends the fault. As with TCP, traffic that was held arrives late.
func (r *run) heal() {
	a, n := r.clients[0], &r.network
	if !n.active {
		return
	}
	n.active, r.progress = false, r.now()
	switch r.schedule.fault {
	case pause:
		a.process.Signal(syscall.SIGCONT)
		a.paused, a.workFrom = false, r.log(a, resumed, "A resumes").at
	case partition:
		r.log(a, healed, "the partition ends")
	case delayResponse:
		r.log(a, arrived, "the late response reaches A")
	}
	for _, deliver := range n.held {
		deliver()
	}
}
