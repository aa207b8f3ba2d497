package explore

import (
	"errors"
	"strconv"
	"time"
)

// eventKind is also the label of a step in a picture.
type eventKind string

const (
	toldAcquire eventKind = "acquire"
	toldRenew   eventKind = "renew"
	toldRelease eventKind = "release"
	acquired    eventKind = "acquired"
	renewed     eventKind = "renewed"
	lost        eventKind = "lost"
	lostEarly   eventKind = "early-lost" // printed before acquired, so it does not count
	released    eventKind = "released"
	exited      eventKind = "exit"
	delivered   eventKind = "request" // it reaches the server
	held        eventKind = "held"    // a request, by a partition
	pushed      eventKind = "message" // the server sends it by itself
	disrupted   eventKind = "fault"   // of the network
	healed      eventKind = "heal"
	arrived     eventKind = "response" // a late one
	paused      eventKind = "pause"
	resumed     eventKind = "resume"
	crashed     eventKind = "crash"
	expired     eventKind = "expiry" // of a validity
	wrote       eventKind = "write"
	blocked     eventKind = "blocked"
	ended       eventKind = "end" // of the run
)

// event is something that a client did or suffered. What the test does to a client is
// timed before it is done, and what a client prints after it is read.
type event struct {
	at       time.Duration
	client   string
	kind     eventKind
	text     string
	exchange *exchange     // that is delivered, held or pushed
	fault    fault         // that starts here
	about    *exchange     // at which it starts; see requestMark
	until    time.Duration // of acquired and renewed; never if there is no validity
	token    *uint64
	cpuWait  time.Duration // see measureCPUWait
}

func (r *run) log(c *client, kind eventKind, text string) *event {
	e := &event{at: r.now(), client: c.name, kind: kind, text: text, cpuWait: c.cpuWait}
	r.events = append(r.events, e)
	if len(r.events) == maxEvents {
		r.err = errors.New("the command sends requests or prints lines without a break; let it sleep between attempts")
	}
	return e
}

func seconds(d time.Duration) string {
	return strconv.FormatFloat(float64(d.Round(time.Millisecond).Milliseconds())/1000, 'f', -1, 64) + "s"
}
