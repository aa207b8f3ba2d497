package explore

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

const commands = "GET SET DEL SUBSCRIBE RENEW PING"

// script is what a client sends in each phase. A dot is a sleep.
type script map[phase]string

// play returns a client that has sent each request of the script to every server.
func (s script) play(nodes int) *client {
	c := newSender(commands)
	var now time.Duration
	for _, p := range []phase{acquiring, waiting, holding, renewing, releasing} {
		for request := range strings.FieldsSeq(s[p]) {
			now += time.Millisecond
			if request == "." {
				now += 50 * time.Millisecond
				continue
			}
			for node := range nodes {
				x := &exchange{phase: p, node: node, request: []byte(request), response: []byte("OK"), sent: now, answered: now}
				if request == "PING" {
					x.kind = wire.Ping
				}
				c.classifier.classify(x)
				c.exchanges = append(c.exchanges, x)
			}
		}
	}
	return c
}

// learnLock returns a tester that has seen the runs without a fault. In the first, A plays first.
func learnLock(nodes int, first, usual script) *tester {
	holder := func(s script) *client {
		return script{acquiring: s[acquiring], holding: s[holding], renewing: s[renewing], releasing: s[releasing]}.play(nodes)
	}
	plain := &run{clients: []*client{holder(first), script{acquiring: usual[waiting]}.play(nodes)}}
	contended := &run{clients: []*client{script{waiting: first[waiting]}.play(nodes), holder(usual)}}
	handover := &run{clients: []*client{holder(usual), holder(usual)}}

	t := planner(nodes, Traits{}, DefaultFaults...)
	t.lexicon = newSender(commands).classifier.lexicon
	t.learnPoints(plain, contended, handover)
	t.learnRecurrences(plain, contended, handover)
	return t
}

func recurringPoints(schedules []Schedule) string {
	var points []string
	for _, s := range schedules {
		if s.after > 0 {
			points = append(points, s.Point())
		}
	}
	return strings.Join(slices.Compact(points), " ")
}

func TestRecurrences(t *testing.T) {
	rounds := func(round string) string { return strings.Repeat(round+" . ", 9) + round }
	for name, c := range map[string]struct {
		lock script
		want string
	}{
		"a poll":              {script{acquiring: "SET", waiting: rounds("SET")}, ""},
		"a poll that cleans":  {script{acquiring: "SET", waiting: rounds("SET DEL") + " . SET"}, ""},
		"a renewal":           {script{acquiring: "SET", holding: rounds("GET RENEW")}, ""},
		"a confirming read":   {script{acquiring: "GET SET GET", waiting: rounds("GET SET GET")}, "acquire.1-after-2 wait.1-after-2"},
		"a read, then a loop": {script{acquiring: "GET SET . GET", waiting: "GET " + rounds("SET . GET")}, "acquire.1-after-2 wait.1-after-2"},
		"polls, then a write": {script{acquiring: "GET SET GET", waiting: rounds("GET") + " SET GET"}, "acquire.1-after-2 wait.1-after-2"},
		"a second look":       {script{acquiring: "SET", waiting: "SET SUBSCRIBE SET . SET . SET"}, "wait.1-after-2"},
		"a ping in between":   {script{acquiring: "SET", releasing: "GET DEL PING GET"}, "release.1-after-2"},
		"an explicit renewal": {script{acquiring: "SET", renewing: "GET RENEW GET"}, "renew.1-after-2"},
		"twice in each round": {script{acquiring: "SET", holding: rounds("RENEW RENEW")}, "hold.1-after-1"},
		"a loop without a rival": {
			script{acquiring: "SET " + rounds("GET")}, "acquire.2-after-2",
		},
		"two writes and two reads": {
			script{acquiring: "SET GET SET GET", waiting: rounds("SET GET SET GET")},
			"acquire.1-after-2 acquire.2-after-1x2 wait.1-after-2 wait.2-after-1x2",
		},
	} {
		for _, nodes := range []int{1, 3} {
			tester := learnLock(nodes, c.lock, c.lock)
			plan := tester.plan()
			if got := recurringPoints(plan); got != c.want {
				t.Errorf("%s, %d servers: got the points %q, want %q", name, nodes, got, c.want)
			}
			for _, s := range plan {
				if parsed, err := ParseSchedule(s.String()); parsed != s {
					t.Errorf("%s: %v is read as %v, %v", name, s, parsed, err)
				}
			}

			tester.recurrences = nil
			if !slices.Equal(slices.DeleteFunc(plan, func(s Schedule) bool { return s.after > 0 }), tester.plan()) {
				t.Errorf("%s, %d servers: the other schedules have changed", name, nodes)
			}
		}
	}
}

func TestRetryUnderLoadIsNoRecurrence(t *testing.T) {
	tester := learnLock(3, script{acquiring: "SET DEL . SET"}, script{acquiring: "SET"})
	if got := recurringPoints(tester.plan()); got != "" {
		t.Errorf("got the points %q", got)
	}
}

func TestFaultHitsTheRecurrenceOnEachServer(t *testing.T) {
	lock := script{acquiring: "GET SET GET SET GET"}
	for _, c := range []struct {
		schedule, sent string
		want           string // the positions of the requests, and their servers
	}{
		{"acquire.1:lose-request@2,3", lock[acquiring], "[1@2 1@3]"},
		{"acquire.1-after-2:lose-request@2,3", lock[acquiring], "[3@2 3@3]"},
		{"acquire.1-after-2x2:pause@2", lock[acquiring], "[5@2]"},
		{"acquire.1-after-2:pause@2", "GET GET SET DEL PING GET", "[6@2]"},
		{"acquire.1-after-2:pause@2", "GET GET SET", "[]"},
		{"acquire.1-after-7:pause@2", lock[acquiring], "[]"},
	} {
		schedule, err := ParseSchedule(c.schedule)
		if err != nil {
			t.Fatal(err)
		}
		a := script{acquiring: c.sent}.play(3)
		r := &run{tester: learnLock(3, lock, lock), schedule: schedule, clients: []*client{a}}

		var hit []string
		for i, x := range a.exchanges {
			if r.isTarget(x) {
				r.network.targets[x.node], r.network.shape = x, x.shape
				hit = append(hit, fmt.Sprintf("%d@%d", i/3+1, x.node+1))
			}
		}
		if got := fmt.Sprint(hit); got != c.want {
			t.Errorf("%s hits %s of %q, want %s", c.schedule, got, c.sent, c.want)
		}
		if got := r.sentToAllServers(); got != (hit != nil) {
			t.Errorf("%s, %q: sent to all servers: %t", c.schedule, c.sent, got)
		}
	}
}

func TestRecurrenceInATakeover(t *testing.T) {
	const takeover = ", HGET, HSET, HGET"
	plan := takeoverPlanner("", takeover, takeover, DefaultFaults...).plan()
	if got, want := recurringPoints(plan), "takeover.1-after-2 late-takeover.1-after-2"; got != want {
		t.Errorf("got the points %q, want %q", got, want)
	}
}

// A pause within an attempt can end its validity, which is no fault of the lock.
func TestRecurrenceIsNoFurtherAttempt(t *testing.T) {
	lock := script{acquiring: "GET SET GET"}
	for attempts, violated := range map[string]bool{"GET SET GET": false, "GET SET GET . GET SET GET": true} {
		r := history("1201 A acquired until=1000", 0)
		r.reference = learnLock(1, lock, lock).reference
		a := r.clients[0]
		a.grant = r.find("A", acquired)
		a.exchanges = script{acquiring: attempts}.play(1).exchanges
		for _, x := range a.exchanges {
			x.sent += 1100 * time.Millisecond
		}
		if got := r.checkProperties().violations[ValidOnAcquire] != nil; got != violated {
			t.Errorf("%s: violated %t", attempts, got)
		}
	}
}
