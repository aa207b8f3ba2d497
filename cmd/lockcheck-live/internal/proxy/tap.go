package proxy

import (
	"bytes"
	"errors"
	"net"
	"sync"
	"syscall"
	"time"
)

// Tap is a proxy that forwards nothing by itself. It hands each chunk of traffic to
// its owner, who forwards it at once, later or never. Its methods are for one goroutine.
type Tap struct {
	upstream    string
	receive     func(Chunk)
	addr        string
	listener    net.Listener // nil while the tap refuses connections
	reservation *Conn        // see reservePort

	mu     sync.Mutex
	conns  []*Conn
	closed bool
}

// Conn is a client's connection and its counterpart to the server.
type Conn struct{ client, server *net.TCPConn }

// Chunk is the result of one read.
type Chunk struct {
	Conn    *Conn
	Request bool   // from the client
	Data    []byte // nil: the sender has closed the connection
	Err     error  // the server cannot be reached; the other fields are unset
}

const ioTimeout = 10 * time.Second

// NewTap starts a proxy for the server at upstream. It calls receive concurrently,
// but in order for each direction of a connection.
func NewTap(upstream string, receive func(Chunk)) (*Tap, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	reservation, err := reservePort(listener)
	if err != nil {
		return nil, errors.Join(err, listener.Close())
	}
	t := &Tap{upstream: upstream, receive: receive, addr: listener.Addr().String(), listener: listener, reservation: reservation}
	go t.accept(listener)
	return t, nil
}

// reservePort opens an idle connection to a listener. As long as that is open, the kernel
// gives the port to no other socket that asks for a free one, even if the listener closes.
func reservePort(listener net.Listener) (*Conn, error) {
	client, err := net.DialTimeout("tcp", listener.Addr().String(), ioTimeout)
	if err != nil {
		return nil, err
	}
	server, err := listener.Accept()
	if err != nil {
		return nil, errors.Join(err, client.Close())
	}
	return &Conn{client.(*net.TCPConn), server.(*net.TCPConn)}, nil
}

// Addr is the address that clients dial.
func (t *Tap) Addr() string { return t.addr }

// Refuse makes new connections fail with ECONNREFUSED, until [Tap.Listen].
func (t *Tap) Refuse() {
	if t.listener != nil {
		_ = t.listener.Close()
		t.listener = nil
	}
}

// Listen accepts connections again, at the same address.
func (t *Tap) Listen() error {
	if t.listener != nil {
		return nil
	}
	deadline := time.Now().Add(ioTimeout)
	listener, err := net.Listen("tcp", t.addr)
	// A process that is being started has a copy of the old listener until its exec.
	for errors.Is(err, syscall.EADDRINUSE) && time.Now().Before(deadline) {
		time.Sleep(time.Millisecond)
		listener, err = net.Listen("tcp", t.addr)
	}
	if err != nil {
		return err
	}
	t.listener = listener
	go t.accept(listener)
	return nil
}

// Reset resets the connections that are open now.
func (t *Tap) Reset() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, c := range t.conns {
		c.Reset()
	}
}

// Close stops the proxy and closes its connections.
func (t *Tap) Close() {
	t.Refuse()
	t.reservation.Reset()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.closed = true
	for _, c := range t.conns {
		c.Close()
	}
}

func (t *Tap) accept(listener net.Listener) {
	for {
		client, err := listener.Accept()
		if err != nil {
			return
		}
		go t.serve(client)
	}
}

func (t *Tap) serve(client net.Conn) {
	server, err := net.DialTimeout("tcp", t.upstream, ioTimeout)
	if err != nil {
		t.receive(Chunk{Err: err})
		_ = client.Close()
		return
	}
	c := &Conn{client.(*net.TCPConn), server.(*net.TCPConn)}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		c.Close()
		return
	}
	t.conns = append(t.conns, c)
	go c.read(c.client, t.receive)
	go c.read(c.server, t.receive)
}

func (c *Conn) read(from *net.TCPConn, receive func(Chunk)) {
	buffer := make([]byte, 32<<10)
	for {
		n, err := from.Read(buffer)
		if n > 0 {
			receive(Chunk{Conn: c, Request: from == c.client, Data: bytes.Clone(buffer[:n])})
		}
		if err != nil {
			receive(Chunk{Conn: c, Request: from == c.client})
			return
		}
	}
}

// Close breaks the connection at both ends.
func (c *Conn) Close() {
	_ = c.client.Close()
	_ = c.server.Close()
}

// Reset breaks the connection at both ends, with a TCP reset.
func (c *Conn) Reset() {
	_ = c.client.SetLinger(0)
	_ = c.server.SetLinger(0)
	c.Close()
}

// Forward delivers the chunk. A failure reaches the sender through the opposite direction.
func (c Chunk) Forward() {
	to := c.Conn.client
	if c.Request {
		to = c.Conn.server
	}
	switch {
	case c.Data != nil:
		_ = to.SetWriteDeadline(time.Now().Add(ioTimeout))
		_, _ = to.Write(c.Data)
	case c.Request:
		_ = to.CloseWrite() // the server may still respond to what it has received
	default:
		c.Conn.Close()
	}
}
