package explore

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/wire"
)

func TestHandshakesAreSkippedAndPollsMerged(t *testing.T) {
	process := func(lock, random string) *client {
		c, first, second := &client{lock: lock}, &proxy.Conn{}, &proxy.Conn{}
		for _, x := range []exchange{
			{conn: first, phase: starting, request: []byte("PING")},
			{conn: first, phase: acquiring, request: []byte("HELLO 3")},
			{conn: first, phase: acquiring, request: []byte("SET " + lock + " one" + random + " 1000")},
			{conn: first, phase: acquiring, request: []byte("SET " + lock + " two" + random + " 999")},
			{conn: first, phase: acquiring, request: []byte("INCR counter")},
			{conn: first, phase: holding, request: []byte("PING")},
			{conn: second, phase: releasing, request: []byte("HELLO 3")},
			{conn: second, phase: releasing, request: []byte("EVALSHA 3f9a0c11 " + lock)},
			{conn: second, phase: releasing, request: []byte("EVALSHA 77c1be20 " + lock)},
		} {
			c.exchanges = append(c.exchanges, &x)
		}
		return c
	}
	l, a := &lexicon{}, process("lockA", "x1")
	l.learn(a)
	l.learn(process("lockB", "y2"))
	var numbers []int
	classifier := newClassifier(l, a.lock)
	for _, x := range a.exchanges {
		classifier.classify(x)
		numbers = append(numbers, x.number*count(!x.repeat))
	}
	if want := []int{0, 0, 1, 0, 2, 1, 0, 1, 2}; !slices.Equal(numbers, want) {
		t.Errorf("got %v, want %v", numbers, want)
	}
}

// A call that returns at a quorum leaves a request to another server, which is no renewal.
func TestLateRequestBelongsToItsCall(t *testing.T) {
	classifier, conn := newClassifier(&lexicon{}, "lockA"), &proxy.Conn{}
	var phases []phase
	for _, x := range []exchange{{node: 0, phase: acquiring}, {node: 1, phase: acquiring}, {node: 2, phase: holding}, {node: 2, phase: holding}} {
		x.conn, x.request = conn, []byte("EVAL lockA")
		classifier.classify(&x)
		phases = append(phases, x.phase)
	}
	if want := []phase{acquiring, acquiring, acquiring, holding}; !slices.Equal(phases, want) {
		t.Errorf("got %v, want %v", phases, want)
	}
}

// Release 0.13.0 took such a request for a handshake, so its schedules do not count it.
func TestControlRequestIsShownAndNumberedLast(t *testing.T) {
	const words = "KILL SET GET"
	recorded := func() *run {
		a := newSender(words)
		for request := range strings.FieldsSeq(words) {
			x := &exchange{phase: acquiring, request: []byte(request)}
			if request == "KILL" {
				x.kind = wire.Control
			}
			a.classifier.classify(x)
			a.exchanges = append(a.exchanges, x)
		}
		return &run{clients: []*client{a}}
	}
	kill := &event{kind: delivered, exchange: recorded().clients[0].exchanges[0]}
	if len(withoutRoutineEvents([]*event{kill})) == 0 {
		t.Error("a trace omits the request")
	}

	learner := &tester{lexicon: newSender(words).classifier.lexicon}
	learner.learnPoints(recorded(), recorded(), recorded())
	var got []string
	for _, p := range learner.reference[acquiring] {
		got = append(got, p.shape)
	}
	if want := []string{"SET", "GET", "KILL"}; !slices.Equal(got, want) {
		t.Errorf("got the points %v, want %v", got, want)
	}
}
