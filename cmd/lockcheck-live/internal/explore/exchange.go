package explore

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
)

// exchange is a request and the bytes that follow it from the server. Without a
// request it is a message that the server sent by itself.
type exchange struct {
	conn              *proxy.Conn
	phase             phase
	request, response []byte // their first chunks
	shape             string
	handshake         bool
	number            int // among the distinct exchanges of the phase; 0 for a repetition
	faulted           bool
}

// lexicon tells the constant parts of requests from random values and times, without
// knowing the wire protocol: a word is constant if two processes have sent it.
type lexicon struct {
	senders     map[string]int
	nameVisible bool // the lock's name occurs in requests; it does not if it is hashed or encrypted
}

var word = regexp.MustCompile(`[0-9A-Za-z]{3,}`)

// learn adds the requests of one process.
func (l *lexicon) learn(c *client) {
	words := map[string]bool{}
	for _, x := range c.exchanges {
		l.nameVisible = l.nameVisible || c.names(x.request)
		for _, w := range word.FindAllString(string(x.request), -1) {
			words[w] = !strings.Contains(w, c.lock) && strings.Trim(w, "0123456789") != ""
		}
	}
	if l.senders == nil {
		l.senders = map[string]int{}
	}
	for w, candidate := range words {
		if candidate {
			l.senders[w]++
		}
	}
}

// shape is equal for requests that differ only in random values and numbers.
func (l *lexicon) shape(request []byte, lock string) string {
	words := slices.DeleteFunc(word.FindAllString(string(request), -1), func(w string) bool {
		return l.senders[w] < 2 && !strings.Contains(w, lock)
	})
	if isBinary(request) { // its operation is no word
		words = append(words, fmt.Sprint(len(request)))
	}
	return strings.Join(words, " ")
}

func isBinary(data []byte) bool {
	return slices.ContainsFunc(data, func(b byte) bool { return b < '\t' })
}

// classifier numbers the exchanges of one process.
type classifier struct {
	lexicon *lexicon
	lock    string
	begun   bool                 // the process has started to use the lock
	opening map[string]bool      // the shapes sent before that
	inUse   map[*proxy.Conn]bool // past its handshake
	shapes  map[phase][]string
}

func newClassifier(l *lexicon, lock string) *classifier {
	return &classifier{lexicon: l, lock: lock, opening: map[string]bool{}, inUse: map[*proxy.Conn]bool{}, shapes: map[phase][]string{}}
}

// classify fills in an exchange. A handshake is whatever precedes the first mention of
// the lock, and the same requests at the start of a later connection.
func (c *classifier) classify(x *exchange) {
	x.shape, x.number = c.lexicon.shape(x.request, c.lock), 0
	if slices.Contains(exchangePhases, x.phase) && (!c.lexicon.nameVisible || bytes.Contains(x.request, []byte(c.lock))) {
		c.begun, c.inUse[x.conn] = true, c.inUse[x.conn] || !c.begun
	}
	if !c.begun {
		c.opening[x.shape] = true
	}
	if x.handshake = !c.inUse[x.conn] && c.opening[x.shape]; x.handshake {
		return
	}
	c.inUse[x.conn] = true
	if !slices.Contains(c.shapes[x.phase], x.shape) {
		c.shapes[x.phase] = append(c.shapes[x.phase], x.shape)
		x.number = len(c.shapes[x.phase])
	}
}

// distinct counts a process's distinct exchanges in each phase.
func (l *lexicon) distinct(c *client) map[phase]int {
	classifier, counts := newClassifier(l, c.lock), map[phase]int{}
	for _, x := range c.exchanges {
		classifier.classify(&exchange{conn: x.conn, phase: x.phase, request: x.request})
		counts[x.phase] = len(classifier.shapes[x.phase])
	}
	return counts
}

var (
	textRun    = regexp.MustCompile(`[ -~]{4,}`)
	nonText    = regexp.MustCompile(`[^!-~]+`)
	lengthLine = regexp.MustCompile(`(?m)^[*$]\d+\r$`)
	nullLine   = regexp.MustCompile(`(?m)^([*$]-1|_)\r$`)
	typePrefix = regexp.MustCompile(`(?m)^[+:]`)
	httpHeader = regexp.MustCompile(`(?s) HTTP/1\.\d\r\n.*?\r\n\r\n|^HTTP/1\.\d (\d+).*?\r\n\r\n`)
	randomWord = regexp.MustCompile(`[0-9A-Za-z][0-9A-Za-z-]{19,}`)
)

// readable shortens bytes to a line of text, without the framing of Redis and HTTP.
func readable(data []byte, hide *strings.Replacer, width int) string {
	text := lengthLine.ReplaceAllString(hide.Replace(string(data)), "")
	if isBinary(data) {
		text = strings.Join(textRun.FindAllString(text, -1), " ")
	} else {
		text = httpHeader.ReplaceAllString(text, "$1 ")
		text = typePrefix.ReplaceAllString(nullLine.ReplaceAllString(text, "nil"), "")
	}
	text = randomWord.ReplaceAllStringFunc(text, func(w string) string {
		if !strings.ContainsAny(w, "0123456789") {
			return w
		}
		return w[:6] + ".."
	})
	text = strings.TrimSpace(nonText.ReplaceAllString(text, " "))
	switch {
	case text == "":
		return fmt.Sprintf("(%d bytes)", len(data))
	case len(text) > width: // a script or query comes first, its arguments last
		head, tail := text[:width*6/10], text[len(text)-width*4/10:]
		if i := strings.LastIndexByte(head, ' '); i > 0 {
			head = head[:i]
		}
		return head + " ... " + tail[strings.IndexByte(tail, ' ')+1:]
	}
	return text
}
