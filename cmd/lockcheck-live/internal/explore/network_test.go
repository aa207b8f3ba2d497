package explore

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// newSender returns a client, for whose lexicon the given words are constant.
func newSender(constants string) *client {
	words := &lexicon{locks: map[string][]string{}}
	for w := range strings.FieldsSeq(constants) {
		words.locks[w] = []string{"one", "another"}
	}
	return &client{name: "A", lock: "mine", classifier: newClassifier(words, "mine")}
}

// send records one request for each word.
func (c *client) send(p phase, requests string) {
	for request := range strings.FieldsSeq(requests) {
		x := &exchange{phase: p, request: []byte(request), kind: wire.Operation}
		c.classifier.classify(x)
		c.exchanges = append(c.exchanges, x)
	}
}

// A run in which the fault hits another request would count as a pass of its schedule.
func TestFaultSkipsTheRequestOfAnotherPhase(t *testing.T) {
	reference := map[phase][]point{
		acquiring: {{shape: "SET"}},
		holding:   {{shape: "GET"}, {shape: "RENEW"}},
		releasing: {{shape: "GET"}, {shape: "DEL"}},
	}
	for _, c := range []struct{ schedule, sent, want string }{
		{"release.1:lose-request", "GET DEL", "GET"},
		{"release.1:lose-request", "RENEW GET DEL", "GET"},
		{"release.2:lose-request", "GET RENEW DEL", "DEL"},
		{"release.1:lose-request", "RENEW", ""},
		{"acquire.1:lose-request", "DEL SET", "SET"},
		// No earlier run had the shapes NEW and OTHER.
		{"release.2:lose-request", "GET NEW", "NEW"},
		{"release.1:lose-request", "RENEW NEW OTHER", "NEW"},
		{"release.2:lose-request", "RENEW NEW OTHER", "OTHER"},
		{"release.2:lose-request", "NEW RENEW OTHER", "OTHER"},
	} {
		schedule, err := ParseSchedule(c.schedule)
		if err != nil {
			t.Fatal(err)
		}
		a := newSender(c.sent)
		a.send(schedule.phase, c.sent)
		r := &run{tester: &tester{reference: reference}, schedule: schedule, clients: []*client{a}}

		got := ""
		if i := slices.IndexFunc(a.exchanges, r.isTarget); i >= 0 {
			got = a.exchanges[i].shape
		}
		if got != c.want {
			t.Errorf("%s hits %q of %q, want %q", c.schedule, got, c.sent, c.want)
		}
	}
}

// A printed schedule must mean the same request when it is replayed.
func TestRenewalDoesNotRenumberTheRelease(t *testing.T) {
	const words = "SET GET RENEW DEL"
	recorded := func(hold, release string) *run {
		a := newSender(words)
		a.send(acquiring, "SET")
		a.send(holding, hold)
		a.send(releasing, release)
		return &run{clients: []*client{a}}
	}
	learner := &tester{lexicon: newSender(words).classifier.lexicon}
	learner.learnPoints(recorded("GET RENEW", "RENEW GET DEL"), recorded("", "GET DEL"), recorded("", "GET DEL"))

	var got []string
	for _, p := range learner.reference[releasing] {
		got = append(got, p.shape)
	}
	if want := []string{"GET", "DEL", "RENEW"}; !slices.Equal(got, want) {
		t.Errorf("the release has the points %v, want %v", got, want)
	}
}
