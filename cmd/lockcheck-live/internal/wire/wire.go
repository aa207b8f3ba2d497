// Package wire decodes the traffic of Redis, ZooKeeper, etcd, PostgreSQL and HTTP/1 into named
// requests and their responses. It only reads a copy of the traffic, so an error in it
// cannot change what a client or a server receives.
package wire

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Kind says what a request is for.
type Kind int

// The kinds of request.
const (
	Operation Kind = iota
	KeepAlive      // renews a lease, usually on a timer
	Ping           // shows that the connection is alive
	Control        // acts on other connections, or asks about them
	Setup          // logs in, or asks about the server
)

// Message is a request, a response, or a notification from the server.
type Message struct {
	Text    string
	Kind    Kind
	Status  int      // of a response over HTTP, or 0
	Keys    []string // that a request to Redis names
	Scripts []Script
	TTL     time.Duration // the lease or session that a request asks for, or 0
	Request *Message      // that a response answers; nil for a notification
	Amends  bool          // it replaces the text of that response, of which more has arrived
}

// The kinds of script.
const (
	Lua   = "script"
	Query = "query"
)

// Script is a Lua script or a long SQL statement.
type Script struct {
	Kind      string // Lua or Query
	Reference string // the part of the message's text that stands for it
	Source    string
}

// Part is a piece of a chunk of traffic.
type Part struct {
	Data    []byte
	Message *Message // that ends with Data, or nil

	// Partial is set if Data begins a request whose rest is sure to follow. A server may act on
	// that much, so a fault can hit the request only if this part waits for the rest.
	Partial bool
}

// protocol decodes one connection.
type protocol interface {
	// next decodes the frame at the start of data and returns its size, or 0 if it is
	// incomplete. Most frames complete no message.
	next(fromClient bool, data []byte) (size int, m *Message, err error)
}

// Decoder decodes one connection. It recognizes the protocol by the client's first bytes.
type Decoder struct {
	scripts  *Scripts
	protocol protocol
	failed   bool
	buffers  map[bool][]byte // incomplete frames, by fromClient
}

// NewDecoder returns a decoder that looks up and records Redis scripts in scripts.
func NewDecoder(scripts *Scripts) *Decoder {
	return &Decoder{scripts: scripts, buffers: map[bool][]byte{}}
}

const maxFrame = 4 << 20

var errMalformed = errors.New("malformed frame")

// Decode splits a chunk after each message that it completes. It returns nil if the
// protocol is unknown or encrypted.
func (d *Decoder) Decode(fromClient bool, chunk []byte) []Part {
	if d.failed {
		return nil
	}
	buffer := append(d.buffers[fromClient], chunk...)
	d.buffers[fromClient], d.failed = buffer, len(buffer) > maxFrame
	if d.protocol == nil && fromClient && len(buffer) >= 8 {
		d.protocol = d.recognize(buffer)
		d.failed = d.protocol == nil
	}
	if d.protocol == nil {
		return nil
	}
	var parts []Part
	for len(buffer) > 0 {
		size, m, err := d.protocol.next(fromClient, buffer)
		if err != nil {
			d.failed = true
			return nil
		}
		if size == 0 {
			break
		}
		buffer = buffer[size:]
		if m != nil {
			end := max(0, len(chunk)-len(buffer))
			parts, chunk = append(parts, Part{Data: chunk[:end], Message: m}), chunk[end:]
		}
	}
	d.buffers[fromClient] = buffer
	if len(chunk) > 0 {
		h, isHTTP := d.protocol.(*http1)
		parts = append(parts, Part{Data: chunk, Partial: fromClient && isHTTP && h.awaitsBody})
	}
	return parts
}

// MayAwaitTransaction reports whether a request may wait for a transaction that another connection keeps open.
func (d *Decoder) MayAwaitTransaction() bool {
	_, isSQL := d.protocol.(*postgres)
	return isSQL || d.protocol == nil
}

var redisStart = regexp.MustCompile(`^\*\d+\r\n`)

func (d *Decoder) recognize(start []byte) protocol {
	switch {
	case redisStart.Match(start):
		return &redis{scripts: d.scripts}
	case bytes.HasPrefix(start, []byte("PRI * HT")):
		return newGRPC()
	case httpStart.Match(start):
		return &http1{}
	case isPostgres(start):
		return &postgres{statements: map[string]string{}}
	case isZooKeeper(start):
		return &zooKeeper{}
	}
	return nil
}

// queue holds the requests that await a response, for a server that answers in order.
type queue []*Message

func (q *queue) push(request *Message) *Message {
	*q = append(*q, request)
	return request
}

// answer returns the response to the oldest request, or a notification if none waits.
// The response to a nil request is nil.
func (q *queue) answer(text string) *Message {
	if len(*q) == 0 {
		return &Message{Text: text}
	}
	request := (*q)[0]
	*q = (*q)[1:]
	if request == nil {
		return nil
	}
	return &Message{Text: text, Request: request}
}

// join merges the messages of a transaction or a batch.
func join(messages []*Message) *Message {
	joined := &Message{Kind: Setup}
	var texts []string
	for _, m := range messages {
		texts = append(texts, m.Text)
		joined.Request = cmp.Or(joined.Request, m.Request)
		joined.Keys = append(joined.Keys, m.Keys...)
		joined.Scripts = append(joined.Scripts, m.Scripts...)
		joined.Kind, joined.TTL = min(joined.Kind, m.Kind), max(joined.TTL, m.TTL)
	}
	joined.Text = strings.Join(texts, "; ")
	return joined
}

var textRun = regexp.MustCompile(`[ -~]{4,}`)

func isText(data []byte) bool {
	return utf8.Valid(data) && !bytes.ContainsFunc(data, func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) })
}

// value returns a key or a value as text.
func value(data []byte) string {
	switch {
	case len(data) == 0:
		return `""`
	case isText(data):
		return string(data)
	case len(data) <= 20: // a random identifier, most likely
		return hex.EncodeToString(data)
	}
	return Fragments(data)
}

// Fragments returns the text that is embedded in binary data, or else its size.
func Fragments(data []byte) string {
	if runs := textRun.FindAll(data, -1); runs != nil {
		return string(bytes.Join(runs, []byte(" ")))
	}
	return fmt.Sprintf("(%d bytes)", len(data))
}

func list(items []string) string { return "[" + strings.Join(items, ", ") + "]" }
