package explore

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
)

// attempting returns a run in which each client sends its requests, separated by commas,
// to acquire a lock that no other run has.
func attempting(lock string, requests ...string) *run {
	r := &run{tester: &tester{lexicon: &lexicon{}}}
	for _, list := range requests {
		c := &client{lock: lock}
		for request := range strings.SplitSeq(list, ", ") {
			c.exchanges = append(c.exchanges, &exchange{phase: waiting, request: []byte(request + " " + lock)})
		}
		r.clients = append(r.clients, c)
	}
	return r
}

const polls = "SET NX, GET, SET NX, GET"

// takeoverPlanner has seen a waiter send these requests after its polls, in each of three runs.
func takeoverPlanner(contended, crash, secondCrash string, faults ...string) *tester {
	t := planner(1, Traits{}, faults...)
	t.learnTakeoverPoints(attempting("lock1", "SET NX", polls), attempting("lock2", polls+contended, "SET NX"), attempting("lock3", "SET NX", "SET NX"),
		attempting("lock4", "SET NX", polls+crash), attempting("lock5", "SET NX", polls+secondCrash))
	return t
}

func TestTakeoverPoints(t *testing.T) {
	usual := planner(1, Traits{}, DefaultFaults...).plan()
	for name, c := range map[string]struct{ contended, crash, secondCrash, want string }{
		"nothing new":            {"", "", "", ""},
		"only an option differs": {"", ", SET", ", SET", "SET <lock>"},
		"new words":              {"", ", WATCH, DEL, SET NX", ", WATCH, DEL, SET NX", "WATCH <lock>, DEL <lock>"},
		"random values":          {"", ", GETSET qwertz", ", GETSET azerty", "GETSET <lock>"},
		"load causes a clean-up": {"", ", DEL, SET", ", SET", "SET <lock>"},
		"load causes a takeover": {", SET", ", SET", ", SET", "SET <lock>"},
	} {
		tester := takeoverPlanner(c.contended, c.crash, c.secondCrash, DefaultFaults...)
		var shapes []string
		for _, p := range tester.forTakeovers.reference[takingOver] {
			shapes = append(shapes, p.shape)
		}
		if got := strings.Join(shapes, ", "); got != c.want {
			t.Errorf("%s: the new requests are %q, want %q", name, got, c.want)
		}
		if added := len(tester.plan()) - len(usual); added != 3*len(shapes) {
			t.Errorf("%s: %d more schedules for %d requests", name, added, len(shapes))
		}
		if !slices.Equal(slices.DeleteFunc(tester.plan(), Schedule.inTakeover), usual) {
			t.Errorf("%s: the other schedules have changed", name)
		}
	}
}

func TestTakeoverNeedsCrashAndDelay(t *testing.T) {
	for faults, want := range map[string]bool{"crash delay": true, "crash pause": false, "delay loss": false} {
		tester := takeoverPlanner("", ", SET", ", SET", strings.Fields(faults)...)
		if got := slices.Contains(tester.plan(), firstTakeover); got != want || tester.triesTakeovers() != want {
			t.Errorf("%s: planned %t, learned %t", faults, got, tester.triesTakeovers())
		}
	}
}

func TestJointTakeoverFollowsARivalThatWaits(t *testing.T) {
	for outcome, want := range map[rivalOutcome]string{
		rivalAcquired: "[]",
		rivalRetries:  "[]",
		rivalBlocked:  "[]",
		rivalWaits:    "[joint-takeover.1:delay-request joint-takeover.1:delay-response]",
	} {
		trials := newTrials(firstTakeover)
		trials[0].run = &run{rival: outcome}
		next := takeoverPlanner("", ", SET", ", SET", DefaultFaults...).planNextDelays(trials, trials)
		if got := fmt.Sprint(next); got != want {
			t.Errorf("after outcome %d: got %s, want %s", outcome, got, want)
		}
		for _, s := range append(next, firstTakeover) {
			if parsed, err := ParseSchedule(s.String()); parsed != s {
				t.Errorf("%v is read as %v, %v", s, parsed, err)
			}
		}
	}
}

func TestLateTakeoverDelaysEachNewRequest(t *testing.T) {
	var names []string
	for _, s := range takeoverPlanner("", ", WATCH, SET", ", WATCH, SET", DefaultFaults...).plan() {
		if s.phase != takingOverLate {
			continue
		}
		names = append(names, s.String())
		if parsed, err := ParseSchedule(s.String()); parsed != s {
			t.Errorf("%v is read as %v, %v", s, parsed, err)
		}
	}
	if want := []string{"late-takeover.1:delay-request", "late-takeover.2:delay-request"}; !slices.Equal(names, want) {
		t.Errorf("got %v, want %v", names, want)
	}
}

func TestLateRivalDoesNotCount(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		took, timeout, load     time.Duration
		inconclusive, unreached bool
	}{
		{took: 250 * ms, timeout: 300 * ms, load: 200 * ms},
		{took: 400 * ms},
		{took: 400 * ms, timeout: 300 * ms, load: 200 * ms, inconclusive: true},
		{took: 400 * ms, timeout: 300 * ms, unreached: true},
		{took: 900 * ms, load: 800 * ms, inconclusive: true},
	} {
		r := &run{tester: planner(1, Traits{}), network: network{gaveUp: c.timeout}}
		r.checkRivalInTime(c.took, c.load)
		if (r.inconclusive != "") != c.inconclusive || r.unreached != c.unreached {
			t.Errorf("%+v: inconclusive %q, unreached %t", c, r.inconclusive, r.unreached)
		}
	}
}

// lateTakeover returns a run in which A's request is delayed. C and D have each sent one request,
// and do nothing more. Load only prolongs the run's waits, which changes no outcome.
func lateTakeover(t *testing.T) (r *run, b, c, d *client) {
	r = &run{
		tester:   &tester{Options: Options{Lease: 50 * time.Millisecond, Upstreams: []string{""}}, traits: Traits{Background: true}},
		ctx:      t.Context(),
		schedule: Schedule{phase: takingOverLate, exchange: 1, fault: delayRequest},
		start:    time.Now(),
	}
	r.network.began = &event{}
	r.network.targets[0] = &exchange{}
	waiter := func(name string) *client {
		return &client{name: name, phase: acquiring, process: &command.Process{}, exchanges: []*exchange{{phase: acquiring, number: 1}}}
	}
	b, c, d = &client{name: "B", phase: finished, grant: &event{}}, waiter("C"), waiter("D")
	r.clients = []*client{waiter("A"), b, c, d}
	return r, b, c, d
}

func TestLateTakeoverWithoutAResponseIsNotReached(t *testing.T) {
	for want, cHolds := range map[string]bool{"C did not take over": false, "A's late request got no response": true} {
		r, b, c, d := lateTakeover(t)
		if cHolds {
			c.phase, c.grant, c.until = holding, &event{}, never
		}
		r.playLateOvertaking(b, c, d)

		r.lag = 0
		tr := &trial{schedule: r.schedule, run: r}
		if problem := tr.findProblem(); !tr.missed() || !strings.HasPrefix(problem, want) {
			t.Errorf("missed %t, problem %q; want %q", tr.missed(), problem, want)
		}
	}
}

func TestLastWaiterHasAllOfTheLease(t *testing.T) {
	r, b, c, d := lateTakeover(t)
	r.Lease = 300 * time.Millisecond
	r.network.targets[0].response = []byte("OK")
	d.exchanges[0].response = []byte("taken")
	d.activity.polls = 2
	c.phase, c.grant, c.until = holding, &event{}, r.leases(2) // it acquires after 1.1 leases

	r.playLateOvertaking(b, c, d)
	if r.relies(c) || r.unreached {
		t.Errorf("D's time ended after %v, and C's lease at %v; unreached %t", r.now(), c.until, r.unreached)
	}
}

// A schedule with one fault is the better example, unless it needed luck.
func TestOrderedTakeoverIsPreferredToACollision(t *testing.T) {
	for third, want := range map[string]string{polls: "wait.1:crash", polls + ", SET": "takeover.1:delay-request"} {
		trials := []*trial{outcomes("wait.1:crash", "v"), outcomes("takeover.1:delay-request", "v")}
		for _, tr := range trials {
			tr.run.clients = attempting("lock6", polls, polls+", SET", third).clients
		}
		got := takeoverPlanner("", ", SET", ", SET").nextCandidate(MutualExclusion, trials, 0).schedule
		if got.String() != want {
			t.Errorf("C sends %s: %v is repeated, want %s", third, got, want)
		}
	}
}

func TestJointTakeoverIsRepeatedUntilAComesFirst(t *testing.T) {
	for rivalFirst, wantSeen := range map[int]int{attempts + 1: 2, 100: 0} {
		runs := 0
		tester := &tester{Options: Options{Lease: time.Second}, ledger: &ledger{}}
		tester.runSchedule = func(_ context.Context, s Schedule, _ matching, _ chan struct{}) *run {
			runs++
			if runs > rivalFirst {
				return outcomes(s.String(), "v").run
			}
			r := history("1005 C acquired until=2000", 0)
			r.schedule = s
			r.rival = rivalCameFirst
			return r
		}
		trials, err := tester.try(t.Context(), Schedule{phase: takingOverJointly, exchange: 1, fault: delayRequest})
		if err != nil {
			t.Fatal(err)
		}
		if tr := trials[0]; tr.seen[MutualExclusion] != wantSeen || tr.misses[MutualExclusion] > 0 {
			t.Errorf("C comes first %d times: seen %v, missed %v", rivalFirst, tr.seen, tr.misses)
		}
	}
}
