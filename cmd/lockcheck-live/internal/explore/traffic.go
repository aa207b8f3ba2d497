package explore

import (
	"fmt"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// stream is the state of one connection.
type stream struct {
	node    int
	decoder *wire.Decoder
	pending map[*wire.Message]*exchange // by request

	last     *exchange // the latest request, while the connection is open
	answered *exchange // the latest, whose response may be amended
	withheld []byte    // see [wire.Part]

	current  *exchange // the latest one of an unknown protocol
	lastData time.Duration

	broken  bool
	delayed bool // the fault holds the traffic of one direction
}

// burst is the longest gap between the chunks of one message.
const burst = 10 * time.Millisecond

// packet is a piece of traffic with at most one message.
type packet struct {
	proxy.Chunk
	stream  *stream
	starts  *exchange // with a request or a notification
	answers *exchange
}

// receive splits a chunk of a client's traffic into packets, and routes them.
func (r *run) receive(c *client, node int, chunk proxy.Chunk) {
	if chunk.Err != nil {
		if f, _ := r.schedule.serverFault(); f != restart {
			r.fail(fmt.Errorf("the server cannot be reached: %w", chunk.Err))
		}
		return
	}
	s := c.streams[chunk.Conn]
	if s == nil {
		s = &stream{node: node, decoder: wire.NewDecoder(r.scripts), pending: map[*wire.Message]*exchange{}}
		c.streams[chunk.Conn] = s
	}
	if s.broken {
		return
	}
	if chunk.Data == nil {
		if chunk.Request {
			c.lastClose = r.now()
		}
		r.watchClose(c, s, chunk.Request)
		r.route(c, packet{Chunk: chunk, stream: s})
		return
	}
	parts := s.decoder.Decode(chunk.Request, chunk.Data)
	if parts == nil {
		r.route(c, r.guessPacket(c, s, s.withWithheld(chunk)))
	}
	for _, part := range parts {
		chunk.Data = part.Data
		if part.Partial {
			s.withheld = append(s.withheld, part.Data...)
		} else if !s.broken {
			r.route(c, r.decodedPacket(c, s, s.withWithheld(chunk), part.Message))
		}
	}
}

// withWithheld puts the start of a request back in front of its rest.
func (s *stream) withWithheld(chunk proxy.Chunk) proxy.Chunk {
	if chunk.Request && s.withheld != nil {
		chunk.Data = append(s.withheld, chunk.Data...)
		s.withheld = nil
	}
	return chunk
}

func (r *run) decodedPacket(c *client, s *stream, chunk proxy.Chunk, m *wire.Message) packet {
	p := packet{Chunk: chunk, stream: s}
	switch {
	case m == nil:
	case chunk.Request:
		p.starts = &exchange{conn: chunk.Conn, node: s.node, request: []byte(m.Text), kind: m.Kind, keys: m.Keys, scripts: m.Scripts, ttl: m.TTL}
		s.pending[m] = p.starts
		r.recordRequest(c, s, p.starts)
	case m.Amends:
		if m.Request != nil && s.answered != nil {
			s.answered.response = []byte(m.Text)
		}
	case s.pending[m.Request] != nil:
		p.answers = s.pending[m.Request]
		p.answers.status = m.Status
		s.answered = p.answers
		delete(s.pending, m.Request)
		r.recordResponse(c, s, p.answers, []byte(m.Text))
	default:
		p.starts = &exchange{conn: chunk.Conn, node: s.node, response: []byte(m.Text)}
	}
	return p
}

// guessPacket finds the exchanges of an unknown protocol by the direction and the
// timing of its chunks.
func (r *run) guessPacket(c *client, s *stream, chunk proxy.Chunk) packet {
	p := packet{Chunk: chunk, stream: s}
	x, continues := s.current, r.now()-s.lastData < burst
	s.lastData = r.now()
	switch {
	case chunk.Request && x != nil && x.response == nil && x.phase == c.phase && continues && (c.names(x.request) || !c.names(chunk.Data)):
	case chunk.Request:
		s.current = &exchange{conn: chunk.Conn, node: s.node, request: chunk.Data}
		p.starts = s.current
		r.recordRequest(c, s, p.starts)
	case x != nil && x.response == nil:
		p.answers = x
		r.recordResponse(c, s, x, chunk.Data)
	case x != nil && !continues:
		p.starts = &exchange{conn: chunk.Conn, node: s.node, response: chunk.Data, handshake: x.handshake}
	}
	// The client may have sent more before the server responded to the fault's request.
	if target := r.network.targets[s.node]; !chunk.Request && target != nil && target.conn == chunk.Conn {
		p.answers = target
	}
	return p
}

func (r *run) recordRequest(c *client, s *stream, x *exchange) {
	s.last = x
	x.phase, x.sent = c.phase, r.now()
	c.classifier.classify(x)
	c.exchanges = append(c.exchanges, x)
	// Acknowledgements may trail the exchange that acquired or renewed.
	if x.phase == holding && r.now() > c.workFrom+r.leases(0.1) {
		c.traits.Background = true
	}
	if x.novel() {
		c.activity.restart(r.now())
	} else if x.repeat && !x.periodic() {
		c.activity.polls++
	}
}

func (r *run) recordResponse(c *client, s *stream, x *exchange, response []byte) {
	x.response, x.answered = response, r.now()
	r.watchResponse(c, s, x)
	if x.novel() {
		c.activity.restart(r.now())
	}
}

// deliver forwards a packet.
func (r *run) deliver(c *client, p packet) {
	if x := p.starts; x != nil && p.Request {
		r.log(c, delivered, "").exchange = x
	} else if x != nil {
		r.log(c, pushed, "").exchange = x
	}
	p.Forward()
}
