package locksim

import (
	"fmt"
	"slices"
	"time"
)

// lockCall is a call of one of the functions of a Lock.
type lockCall struct {
	name string // empty between calls
	at   time.Duration
}

// call runs f, which calls the lock's function of that name.
func (c *Client) call(name string, f func()) {
	c.setCall(lockCall{name, time.Since(c.world.start)})
	f()
	c.setCall(lockCall{})
}

func (c *Client) setCall(call lockCall) {
	c.world.mu.Lock()
	defer c.world.mu.Unlock()
	c.calling = call
}

func (c *Client) currentCall() lockCall {
	c.world.mu.Lock()
	defer c.world.mu.Unlock()
	return c.calling
}

// awaitCalls ends a schedule: it lets C release the lock, and gives the calls that
// are still running ample time to return.
func (w *World) awaitCalls() {
	start, recovered := time.Since(w.start), w.violated[Recoverable] == 0
	pending := func(c *Client) bool {
		call := c.currentCall()
		return c.phase != crashed && call.name != "" && call.at <= start && (recovered || call.name != "Acquire")
	}
	if !slices.ContainsFunc(w.clients, pending) {
		return
	}
	w.clients[rivals].interrupt()
	w.extendDeadline(min(time.Minute, 1000*w.options.Lease))
	w.runUntil(func() bool { return !slices.ContainsFunc(w.clients, pending) })
	taken := slices.ContainsFunc(w.clients, func(c *Client) bool { return c.owns })
	for _, c := range w.clients {
		call := c.currentCall()
		waitsForHolder := call.name == "Acquire" && taken
		if !pending(c) || waitsForHolder || w.failure() != nil {
			continue
		}
		text := fmt.Sprintf("%s's %s, called at %s, has not returned", c.Name, call.name, seconds(call.at))
		if call.name == "Acquire" {
			text += ", although the lock is free"
		}
		w.remark(c, "hang", text)
		w.violate(CallsReturn)
		if w.inspecting {
			w.blocked = blockedAt(bubbleStacks(), inLockCall)
		}
		return
	}
}

// blameDeadlock is called from outside the bubble, when every goroutine that runs
// the lock's code waits for a mutex. It reports whether that is a violation.
// Acquire is exempt, since it may wait for a mutex that the holder keeps.
func (w *World) blameDeadlock(stacks []string) bool {
	for _, c := range w.clients {
		if call := c.currentCall(); call.name != "" && call.name != "Acquire" && c.phase != crashed {
			e := *w.events[len(w.events)-1] // for the state
			e.kind = clientEvent
			e.client = c
			e.node = nil
			e.cause = nil
			e.fault = ""
			e.key = true
			e.at, e.label = max(e.at, call.at), "deadlock"
			e.text = fmt.Sprintf("%s's %s waits for a mutex that nothing will unlock", c.Name, call.name)
			w.events, w.blocked = append(w.events, &e), blockedAt(stacks, mutexHeader)
			w.violate(CallsReturn)
			return true
		}
	}
	return false
}
