// Package proxy is a loopback TCP proxy that can hold traffic and drop connections.
package proxy

import (
	"net"
	"sync"
)

// Proxy forwards connections to one server. It is safe for concurrent use.
type Proxy struct {
	listener net.Listener

	mu       sync.Mutex
	released *sync.Cond
	upstream string
	holding  bool
	held     int
	conns    map[net.Conn]struct{}
}

// New starts a proxy for the server at upstream.
func New(upstream string) (*Proxy, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	p := &Proxy{listener: listener, upstream: upstream, conns: map[net.Conn]struct{}{}}
	p.released = sync.NewCond(&p.mu)
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			p.connect(client)
		}
	}()
	return p, nil
}

// Addr is the address that clients dial.
func (p *Proxy) Addr() string { return p.listener.Addr().String() }

// Hold stops or resumes traffic in both directions. Connections stay open.
func (p *Proxy) Hold(on bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.holding = on
	p.released.Broadcast()
}

// Held returns how many bytes are waiting in the proxy.
func (p *Proxy) Held() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.held
}

// Drop closes all connections. Traffic that was held is lost.
func (p *Proxy) Drop() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for conn := range p.conns {
		_ = conn.Close()
	}
}

// Redirect sends new connections to another server.
func (p *Proxy) Redirect(upstream string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.upstream = upstream
}

// Close stops the proxy.
func (p *Proxy) Close() error {
	err := p.listener.Close()
	p.Drop()
	p.Hold(false)
	return err
}

func (p *Proxy) connect(client net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	server, err := net.Dial("tcp", p.upstream)
	if err != nil {
		_ = client.Close()
		return
	}
	p.conns[client], p.conns[server] = struct{}{}, struct{}{}
	go p.forward(client, server)
	go p.forward(server, client)
}

func (p *Proxy) forward(from, to net.Conn) {
	buffer := make([]byte, 32<<10)
	for {
		n, readErr := from.Read(buffer)
		p.await(n) // a silent network does not report a closed connection either
		if _, err := to.Write(buffer[:n]); err != nil || readErr != nil {
			break
		}
	}
	_ = to.Close()
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.conns, to)
}

// await blocks while traffic is held.
func (p *Proxy) await(bytes int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.held += bytes
	for p.holding {
		p.released.Wait()
	}
	p.held -= bytes
}
