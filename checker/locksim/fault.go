package locksim

import (
	"fmt"
	"slices"
	"time"
)

const takeoverLeases = 3 // the longest that UntilTakeover lasts

// outage is a fault in progress.
type outage struct {
	choice
	client     *Client
	node       *Node
	start, end time.Time
	message    *message // at which it began
	call       lockCall // that the client was in
}

// inject applies a fault to the request that was about to be delivered.
func (w *World) inject(ch choice, m *message) {
	c := m.client
	o := &outage{choice: ch, client: c, node: m.node, message: m, call: c.currentCall(), start: time.Now(), end: time.Now().Add(ch.duration)}
	if ch.duration == UntilTakeover {
		o.end = time.Now().Add(takeoverLeases * w.options.Lease)
	}
	if ch.lasts {
		w.outages = append(w.outages, o)
	}
	m.faulted = true
	request := fmt.Sprintf("%s's %s to %s", c.Name, m.label, m.node.name)
	response := fmt.Sprintf("the response of %s to %s", m.node.name, c.Name)
	e := &event{client: c, label: string(ch.kind), fault: ch.kind, key: true}
	switch ch.action {
	case crash:
		c.phase, c.believes = crashed, false
		e.text = fmt.Sprintf("%s crashes before its %s reaches %s", c.Name, m.label, m.node.name)
	case loseRequest:
		m.op, m.lost = nil, true
		e.text = request + " is lost"
		e.cause = m.previous
		e.node = m.node
	case loseResponse:
		w.execute(m)
		m.lost = true
		e.text, e.cause = response+" is lost", m.previous
	case delayRequest:
		m.delay, e.text = o, request+" is delayed"
	case delayResponse:
		w.execute(m)
		m.delay, e.text = o, response+" is delayed"
	case cutLink:
		e.text = fmt.Sprintf("%s is cut off from %s, and its %s hangs", c.Name, m.node.name, m.label)
	case cutAll:
		e.text = fmt.Sprintf("%s is cut off from all nodes, and its %s to %s hangs", c.Name, m.label, m.node.name)
	case refuse:
		e.text = fmt.Sprintf("%s's requests to %s fail at once, starting with %s", c.Name, m.node.name, m.label)
	case stall:
		e.text = fmt.Sprintf("%s stalls while sending %s to %s", c.Name, m.label, m.node.name)
	}
	w.log(e)
	if w.schedule.workload == deadHolder {
		w.hurryRival(c)
	}
	w.extendDeadline(0)
	clear(w.polls)
}

// held reports whether m has to wait.
func (w *World) held(m *message) bool {
	if m.delay != nil && slices.Contains(w.outages, m.delay) {
		return true
	}
	if m.op != nil && m.delay != nil { // it has left the client
		return false
	}
	return m.client.phase == crashed || time.Now().Before(m.due) || m.op == nil && w.partitioned(m, cutLink, cutAll) ||
		slices.ContainsFunc(w.outages, func(o *outage) bool { return o.action == stall && o.client == m.client })
}

// partitioned reports whether one of the actions has cut the link of m.
// Storage is always reachable.
func (w *World) partitioned(m *message, by ...*action) bool {
	return m.node != nil && m.node != &w.storage.Node && slices.ContainsFunc(w.outages, func(o *outage) bool {
		return o.client == m.client && slices.Contains(by, o.action) && (o.action == cutAll || o.node == m.node)
	})
}

// noteHanging is called when time passes while m waits. It marks a holder's request
// for the trace, unless the fault's own step names it.
func (w *World) noteHanging(m *message) {
	toLockService := m.node != nil && m.node != &w.storage.Node
	isOverdue := !time.Now().Before(m.due)
	if toLockService && isOverdue && !m.faulted && m.client.believes {
		m.sent.hangs = true
	}
}

// noteGivingUp records when a client first stops waiting for a delayed message:
// it cancels the request, sends another to that node, or its call returns.
func (w *World) noteGivingUp(inbox []*message) {
	for _, o := range w.outages {
		wentOn := func(m *message) bool { return m.client == o.client && m.node == o.node }
		if o.kind != Delay || w.gaveUp != 0 {
			continue
		}
		cancelled := o.message.ctx.Err() != nil
		returned := o.call != lockCall{} && o.client.currentCall() != o.call
		if cancelled || returned || slices.ContainsFunc(inbox, wentOn) {
			w.gaveUp = time.Since(o.start)
		}
	}
}

// endOutage ends one outage that is due, and reports whether there was one.
func (w *World) endOutage() bool {
	i := slices.IndexFunc(w.outages, func(o *outage) bool { return !time.Now().Before(o.end) })
	if i < 0 {
		return false
	}
	o := w.outages[i]
	w.outages = slices.Delete(w.outages, i, i+1)
	switch c := o.client; {
	case c.phase == crashed:
	case o.kind == Stall:
		w.note(c, "resume", c.Name+" resumes")
		for _, m := range w.queue {
			m.faulted = m.faulted || m.client == c
		}
	case o.kind == Partition:
		w.note(c, "heal", c.Name+"'s partition heals")
	}
	w.extendDeadline(0)
	clear(w.polls)
	return true
}

// tookOver ends the outages that were waiting for c's first write. They last a
// moment longer, or a wrong renewal would leave the new expiry unchanged.
func (w *World) tookOver(c *Client) {
	if w.prolongsOverlap() {
		return
	}
	for _, o := range w.outages {
		if o.duration == UntilTakeover && o.client != c {
			o.end = time.Now().Add(time.Millisecond)
		}
	}
}
