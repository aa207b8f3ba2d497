package locksim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// action is an alternative to delivering the oldest request.
type action struct {
	name    string
	kind    Fault // empty for a reordering
	lasts   bool  // it has a duration
	onWrite bool  // it also applies to writes to storage
}

var (
	crash         = &action{name: "crash", kind: Crash, onWrite: true}
	loseRequest   = &action{name: "lose-request", kind: Loss}
	loseResponse  = &action{name: "lose-response", kind: Loss}
	delayRequest  = &action{name: "delay-request", kind: Delay, lasts: true, onWrite: true}
	delayResponse = &action{name: "delay-response", kind: Delay, lasts: true}
	cutLink       = &action{name: "cut", kind: Partition, lasts: true}
	cutAll        = &action{name: "cut-all", kind: Partition, lasts: true}
	refuse        = &action{name: "refuse", kind: Partition, lasts: true} // calls fail instead of hanging
	stall         = &action{name: "stall", kind: Stall, lasts: true, onWrite: true}
	reorder       = &action{name: "reorder"}

	actions = []*action{crash, loseRequest, loseResponse, cutLink, cutAll, refuse, stall, delayRequest, delayResponse, reorder}
)

// point is a moment at which a request is about to be delivered.
type point struct {
	hash    uint32 // of the run so far
	at      time.Duration
	client  *Client
	phase   phase // of that client
	ready   int   // requests that could be delivered
	write   bool
	repeat  bool          // a waiter polls again and nothing has changed
	alone   bool          // the rival has finished
	timeout time.Duration // until the deadline of the request's context; 0 without one
}

// choice is the action taken at a point.
type choice struct {
	*action
	point    int
	duration time.Duration
	first    int // the ready request that a reordering moves to the front
}

// schedule identifies a run by where it departs from the fault-free order.
type schedule struct {
	seed     int
	workload workload
	choices  []choice
	hash     uint32 // expected at the last choice
}

// then returns s with one more choice, made where the run's hash is as given.
func (s schedule) then(c choice, hash uint32) schedule {
	s.choices, s.hash = append(slices.Clip(s.choices), c), hash
	return s
}

// plain reports whether s is the standard workload without faults, in which any
// lock that is set up properly works.
func (s schedule) plain() bool { return s.workload == standard && len(s.choices) == 0 }

func (s schedule) faults() int {
	n := 0
	if s.workload == deadHolder {
		n++
	}
	for _, c := range s.choices {
		if c.action != reorder {
			n++
		}
	}
	return n
}

// String returns a replay string such as "1/4:stall:5.5s/9:crash@1c9d44e5", or
// "1+late/4:crash@1c9d44e5" with another workload than the standard one.
func (s schedule) String() string {
	text := strconv.Itoa(s.seed)
	if s.workload != standard {
		text += "+" + string(s.workload)
	}
	for _, c := range s.choices {
		text += fmt.Sprintf("/%d:%s", c.point, c.name)
		switch {
		case c.action == reorder:
			text += ":" + strconv.Itoa(c.first)
		case c.duration == UntilTakeover:
			text += ":takeover"
		case c.lasts:
			text += ":" + c.duration.String()
		}
	}
	return fmt.Sprintf("%s@%x", text, s.hash)
}

func parseSchedule(text string) (schedule, error) {
	invalid := fmt.Errorf("invalid replay string %q: copy it whole from a failure", text)
	body, suffix, _ := strings.Cut(text, "@")
	parts := strings.Split(body, "/")
	// The round trip at the end catches malformed numbers.
	number, load, _ := strings.Cut(parts[0], "+")
	seed, _ := strconv.Atoi(number)
	hash, _ := strconv.ParseUint(suffix, 16, 32)
	s, previous := schedule{seed: seed, workload: workload(load), hash: uint32(hash)}, -1
	for _, part := range parts[1:] {
		at, rest, _ := strings.Cut(part, ":")
		name, arg, _ := strings.Cut(rest, ":")
		i := slices.IndexFunc(actions, func(a *action) bool { return a.name == name })
		if i < 0 {
			return s, invalid
		}
		c, ok := choice{action: actions[i]}, true
		c.point, _ = strconv.Atoi(at)
		switch {
		case c.action == reorder:
			c.first, _ = strconv.Atoi(arg)
			ok = c.first > 0
		case c.lasts && arg == "takeover":
			c.duration = UntilTakeover
		case c.lasts:
			c.duration, _ = time.ParseDuration(arg)
			ok = c.duration > 0 && c.duration <= maxDuration
		}
		if !ok || c.point <= previous {
			return s, invalid
		}
		s.choices, previous = append(s.choices, c), c.point
	}
	if s.String() != text || !slices.Contains(workloads, s.workload) {
		return s, invalid
	}
	return s, nil
}
