package locksim

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

type eventKind byte

const (
	clientEvent eventKind = iota
	sendEvent
	requestEvent // a node executes a request
	writeEvent   // storage does
	expiryEvent
)

// event is a step of a run, with the state after it.
type event struct {
	kind   eventKind
	at     time.Duration
	client *Client
	node   *Node
	label  string
	text   string // a sentence, or the result of a request
	fault  Fault
	cause  *event // sent the message that arrives here
	key    bool   // it belongs in the short trace
	hangs  bool   // a holder's request that a partition or a stall keeps from returning

	believes, owns [rivals + 1]bool
	owners         []*Client // by node
}

// log adds e to the run and to its hash.
func (w *World) log(e *event) *event {
	identity := append(make([]byte, 0, 64), byte(e.kind), byte(e.client.index))
	if i := slices.Index(w.nodes, e.node); i >= 0 {
		identity = append(identity, byte(i))
	}
	// Arguments and results stay out of the hash, because lock values are random.
	identity = binary.AppendVarint(append(identity, e.verb()...), int64(time.Since(w.start)))
	w.hash = crc32.Update(w.hash, crc32.IEEETable, identity)
	return w.add(e)
}

// remark adds a key step without changing the hash, which stored replay strings contain.
func (w *World) remark(c *Client, label, text string) {
	w.add(&event{client: c, label: label, text: text, key: true})
}

func (w *World) add(e *event) *event {
	e.at = time.Since(w.start)
	for i, c := range w.clients {
		e.believes[i], e.owns[i] = c.believes, c.owns
	}
	e.owners = make([]*Client, len(w.nodes))
	for i, n := range w.nodes {
		e.owners[i] = n.owner
	}
	w.events = append(w.events, e)
	return e
}

// note logs a key step of a client.
func (w *World) note(c *Client, label, text string) *event {
	return w.log(&event{client: c, label: label, text: text, key: true})
}

func (e *event) verb() string {
	verb, _, _ := strings.Cut(e.label, " ")
	return verb
}

func (e *event) String() string {
	text := e.text
	switch e.kind {
	case sendEvent:
		text = fmt.Sprintf("%s sends %s to %s", e.client.Name, e.verb(), e.node.name)
		if e.hangs {
			text = fmt.Sprintf("%s sends %s to %s, and the request hangs", e.client.Name, e.label, e.node.name)
		}
	case requestEvent:
		text = fmt.Sprintf("%s runs %s's %s -> %s", e.node.name, e.client.Name, e.label, e.text)
	case writeEvent:
		text = fmt.Sprintf("%s's %s is %s by storage", e.client.Name, e.label, e.text)
	}
	return printable(text)
}

func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, text)
}

func seconds(d time.Duration) string {
	return strconv.FormatFloat(float64(d.Round(time.Millisecond).Milliseconds())/1000, 'f', -1, 64) + "s"
}
