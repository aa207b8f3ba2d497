package explore

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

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

// A schedule of the release must mean the same request when it is replayed.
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

func TestFaultAtAnotherRequestIsInconclusive(t *testing.T) {
	for sent, inconclusive := range map[string]bool{"DEL": false, "DEL DEL": false, "NEW": false, "NEW DEL": true} {
		a := newSender(sent)
		a.send(releasing, sent)
		tr := newTrials(Schedule{phase: releasing, exchange: 1, fault: loseRequest})[0]
		tr.run = &run{tester: planner(1, Traits{}), schedule: tr.schedule, clients: []*client{a}}
		tr.run.reference[releasing] = []point{{shape: "DEL"}}
		tr.run.network = network{began: &event{}, shape: a.exchanges[0].shape}

		if problem := tr.findProblem(); (problem != "") != inconclusive {
			t.Errorf("%s: the problem is %q", sent, problem)
		}
	}
}

// Each renewal has two requests, 5 ms apart.
func TestReleaseKeepsClearOfRenewals(t *testing.T) {
	const ms = time.Millisecond
	for interval := 100 * ms; interval <= 850*ms; interval += 25 * ms {
		synctest.Test(t, func(t *testing.T) {
			a := &client{grant: &event{}}
			r := &run{tester: planner(1, Traits{Background: true}), clients: []*client{a}, start: time.Now()}
			r.schedule = Schedule{phase: releasing, exchange: 1, fault: loseRequest}
			for r.now() < r.endOfWork(a) {
				time.Sleep(5 * ms)
				if r.now() >= interval && r.now()%interval <= 5*ms {
					a.exchanges = append(a.exchanges, &exchange{phase: holding, sent: r.now()})
				}
			}
			if since := r.now() % interval; since < interval/5 || since > interval*2/3 {
				t.Errorf("A renews every %v, and releases %v after a renewal", interval, since)
			}
		})
	}
}
