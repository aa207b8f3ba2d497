package locksim

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"
)

// Node is a server. Requests reach it through [Call].
type Node struct {
	name   string
	read   func() Record
	record Record
	owner  *Client // whose request wrote the record
}

// Record is the lock as one node stores it.
type Record struct {
	Value   string    // identifies the grant; empty if the lock is free
	Expires time.Time // zero if the node does not expire it
}

// Node adds a server during setup. The function read returns its lock record. It
// is nil for a server that has none, such as a token counter.
func (w *World) Node(name string, read func() Record) *Node {
	taken := slices.ContainsFunc(w.nodes, func(n *Node) bool { return n.name == name })
	if taken || slices.Contains([]string{"", "A", "B", "C", w.storage.name}, name) {
		w.fail(fmt.Errorf("the node name %q is empty, reserved or in use", name))
	}
	if w.clients != nil {
		w.fail(fmt.Errorf("node %s belongs to one client: create it in the outer function", name))
	}
	n := &Node{name: name, read: read}
	w.nodes = append(w.nodes, n)
	return n
}

// Cleanup registers f to run at the end of the schedule, last registered first.
func (w *World) Cleanup(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.cleanups = append(w.cleanups, f)
}

var errConnection = fmt.Errorf("locksim: connection lost: %w", io.ErrUnexpectedEOF)

// Call sends a request from c to n and waits for the response or for ctx to end.
// The function op is the server's side: it runs atomically, at most once, possibly
// after Call has returned, and must not block. The label and the result appear in
// traces. The label's first word must not be random. The deadline of ctx, if any,
// is the request's timeout, and delays just short of it are tried.
func Call[T any](ctx context.Context, c *Client, n *Node, label string, op func() (T, error)) (T, error) {
	var result, zero T
	if err := ctx.Err(); err != nil {
		return zero, err
	}
	m := &message{ctx: ctx, client: c, node: n, label: label}
	m.op = func() any {
		if result, m.err = op(); m.err != nil {
			return m.err
		}
		return result
	}
	select {
	case <-c.world.post(m):
		if m.lost {
			return zero, errConnection
		}
		return result, m.err
	case <-ctx.Done():
		c.world.wakeUp() // for noteGivingUp
		return zero, ctx.Err()
	case <-c.world.ctx.Done():
		return zero, errConnection
	}
}

// message is what a goroutine waits for: a request, which becomes its own
// response, or, without a node, a client's turn to run.
type message struct {
	client *Client
	done   chan struct{}
	due    time.Time // of a turn, or of a response with latency

	ctx      context.Context
	node     *Node
	label    string
	identity poll
	op       func() any // nil in a response
	err      error
	lost     bool
	delay    *outage
	faulted  bool
	sent     *event
	previous *event // the last thing that happened to it
}

// post hands m to the scheduler.
func (w *World) post(m *message) <-chan struct{} {
	m.done = make(chan struct{})
	w.mu.Lock()
	w.inbox = append(w.inbox, m)
	w.mu.Unlock()
	w.wakeUp()
	return m.done
}

func (w *World) wakeUp() {
	select {
	case w.wake <- struct{}{}:
	default:
	}
}
