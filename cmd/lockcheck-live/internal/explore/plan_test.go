package explore

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// planner returns a tester for a lock with one exchange in each phase.
func planner(nodes int, traits Traits, faults ...string) *tester {
	t := &tester{Options: Options{Lease: time.Second, Upstreams: make([]string, nodes), Faults: faults}, traits: traits, reference: map[phase][]point{}}
	t.traits.Nodes, t.Fractions, t.VaryLease = nodes, true, nodes != 5
	for _, p := range exchangePhases {
		t.reference[p] = []point{{nodes: nodeRange(0, nodes), contested: p == waiting}}
	}
	return t
}

func TestPlan(t *testing.T) {
	for name, c := range map[string]struct {
		tester     *tester
		has, lacks string
	}{
		"one server": {planner(1, Traits{Background: true}, DefaultFaults...),
			"acquired:reset acquired:pause:released hold.1:delay-request:released wait.1:delay-request:released wait.1:delay-response:released " +
				"hold.1:delay-response:500ms+partition acquire.1:delay-response:500ms+partition " +
				"acquire.1:refuse:800ms wait.1:refuse hold.1:refuse renew.1:refuse release.1:refuse " +
				"acquire.1:down:800ms wait.1:down acquired:down release.1:down", "@ restart clock-jump hold.1:down renew.1:down"},
		"no renewal": {planner(1, Traits{}, DefaultFaults...),
			"acquired:reset acquired:reap acquire.1:partition:800ms acquire.1:lose-response:400ms+refuse wait.1:delay-request:acquired long-hold/1.4s acquired:partition/1.4s",
			"+partition acquired:pause:released ready"},
		"two nodes": {planner(2, Traits{}, DefaultFaults...), "acquire.1:refuse@2", "ready"},
		"five nodes": {planner(5, Traits{}, DefaultFaults...),
			"acquire.1:delay-response@5 acquire.1:partition@4,5 acquire.1:partition@3,4,5 acquire.1:refuse@1,2,3 acquire.1:pause@3 ready:refuse@4,5 ready:refuse@1,2 " +
				"ready:down@4,5 acquire.1:down@3,4,5:800ms acquired:down@3,4,5", "restart clock-jump /"},
		"selected":     {planner(3, Traits{Background: true}, "delay"), "wait.1:delay-request@2,3", "partition crash lose reap"},
		"server fault": {planner(3, Traits{}, Restart), "acquired:restart@3 acquire.1:refuse@3+restart@2", "clock-jump delay"},
	} {
		var names []string
		for _, s := range c.tester.plan() {
			names = append(names, s.String())
		}
		for want := range strings.FieldsSeq(c.has) {
			if !slices.Contains(names, want) {
				t.Errorf("%s: %s is missing", name, want)
			}
		}
		for unwanted := range strings.FieldsSeq(c.lacks) {
			if strings.Contains(strings.Join(names, " "), unwanted) {
				t.Errorf("%s: a schedule has %s", name, unwanted)
			}
		}
	}
}

// A refusal lasts no longer than a partition, so the number of schedules bounds what it costs.
func TestRefusalsAddAtMostAQuarterToATestOfOneServer(t *testing.T) {
	for _, traits := range []Traits{{}, {Explicit: true}, {Background: true, Tokens: true}} {
		all := planner(1, traits, DefaultFaults...).plan()
		others := slices.DeleteFunc(slices.Clone(all), func(s Schedule) bool { return s.fault == refuse })
		if refusals := len(all) - len(others); refusals == 0 || 4*refusals > len(others) {
			t.Errorf("%+v: %d refusals beside %d other schedules", traits, refusals, len(others))
		}
	}
}

func TestDelayThatTimesOutIsShortened(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		delay    time.Duration
		timedOut bool
		want     string
	}{
		{320 * ms, true, "[acquire.1:delay-response:210ms]"},
		{320 * ms, false, "[]"},
		{90 * ms, true, "[]"},
	} {
		tr := newTrials(Schedule{phase: acquiring, exchange: 1, fault: delayResponse, duration: c.delay})[0]
		tr.run = &run{network: network{began: &event{}, gaveUp: 300 * ms, timedOut: c.timedOut}}
		if got := fmt.Sprint(planner(1, Traits{}, "delay").planShorterDelays([]*trial{tr})); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

// A holder that gives up before its next renewal has shown nothing about the deadline of a late response.
func TestShorterDelayFollowsALossBeforeTheSecondFault(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		lostAfter time.Duration
		second    *event
		want      string
	}{
		{400 * ms, nil, "[hold.1:delay-response:280ms hold.1:delay-response:280ms+partition]"},
		{670 * ms, nil, "[hold.1:delay-response:350ms hold.1:delay-response:350ms+partition]"},
		{1000 * ms, &event{at: 830 * ms}, "[]"},
	} {
		tr := newTrials(Schedule{phase: holding, exchange: 1, fault: delayResponse, duration: 500 * ms, then: partition})[0]
		tr.run = &run{network: network{began: &event{}, second: c.second}}
		tr.run.events = []*event{{at: c.lostAfter, client: "A", kind: lost}}
		tester := planner(1, Traits{Background: true}, "delay", "partition")
		if got := fmt.Sprint(tester.planShorterDelays([]*trial{tr})); got != c.want {
			t.Errorf("lost after %v: got %s, want %s", c.lostAfter, got, c.want)
		}
	}
}

// Load can use up most of a lease before its first renewal. Such a run must not rule out the
// delays that are long enough to show a wrong deadline of a holder without a validity.
func TestEarlyLossSkipsNoUsefulDelay(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		validity bool
		want     []time.Duration
	}{
		{false, []time.Duration{70 * ms, 350 * ms, 245 * ms}},
		{true, []time.Duration{70 * ms}},
	} {
		tester := planner(1, Traits{Background: true, Validity: c.validity}, "delay", "partition")
		unlimited := Schedule{phase: holding, exchange: 1, fault: delayResponse}
		next := append(tester.shortDelays(unlimited, 500*ms), unlimited)
		var all []*trial
		var delays []time.Duration
		for range 10 {
			latest := newTrials(next...)
			for _, tr := range latest {
				tr.run = &run{network: network{began: &event{}, gaveUp: 100 * ms}}
				tr.run.events = []*event{{at: 100 * ms, client: "A", kind: lost}}
			}
			all = append(all, latest...)
			next = tester.planNextDelays(latest, all)
			for _, s := range next {
				if s.then == partition {
					delays = append(delays, s.duration)
				}
			}
		}
		if !slices.Equal(delays, c.want) {
			t.Errorf("validity %v: got the delays %v, want %v", c.validity, delays, c.want)
		}
	}
}

func FuzzSchedule(f *testing.F) {
	for _, nodes := range []int{1, 2, 3, MaxNodes} {
		for i, s := range planner(nodes, Traits{Background: true, Tokens: true}, slices.Concat(DefaultFaults, ServerFaults)...).plan() {
			if parsed, err := ParseSchedule(s.String()); parsed != s || s.Nodes() > nodes {
				f.Errorf("%v is read as %v, %v", s, parsed, err)
			}
			if i%10 == 0 || s.then != "" {
				f.Add(s.String())
			}
		}
	}
	for text := range strings.FieldsSeq(`acquired:lose-request hold.0:pause hold.1:reset hold.1:crash:1s hold.1:pause: hold.1:pause:-1s hold.1:pause@0
		hold.1:pause@ hold.1:pause@3,2 hold.1:pause+ hold.1:pause+partition hold.1:delay-response+partition acquired:restart@1,2 wait.1:refuse@3+restart@2
		ready:refuse ready:down acquire.1:lose-response:1s+down ready:pause@1 ready:refuse@1:1s hold.1:delay-request:acquired acquire.1:lose-response+refuse plain/ plain/1ms
		takeover.0:delay-request takeover.1:crash takeover.1:delay takeover.1:delay-request:1s joint-takeover.1:delay-request@1
		late-takeover.1:delay-response wait.1-after-:pause wait.1-after-0:pause wait.1-after-2x1:pause wait.1x2:pause acquired-after-1:pause`) {
		if s, err := ParseSchedule(text); err == nil {
			f.Errorf("%s is read as %v", text, s)
		}
	}
	f.Add("wait.1-after-2:lose-request")
	f.Add("acquire.2-after-1x2:delay-response:500ms")
	f.Add("takeover.1:delay-request")
	f.Add("joint-takeover.2:delay-response")
	f.Add("late-takeover.1:delay-request")
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := ParseSchedule(text); err == nil {
			if again, err := ParseSchedule(s.String()); again != s {
				t.Errorf("%q is printed as %v, which is read as %v, %v", text, s, again, err)
			}
		}
	})
}

func TestCleanUpAfterATimeoutIsNotTheFirstExchange(t *testing.T) {
	sends := func(p phase, requests ...string) *client {
		c := &client{lock: "name"}
		for _, request := range requests {
			c.exchanges = append(c.exchanges, &exchange{phase: p, request: []byte(request), kind: wire.Operation})
		}
		return c
	}
	withRival := func(a *client) *run { return &run{clients: []*client{a, sends(acquiring, "SET name")}} }
	tester := &tester{lexicon: &lexicon{locks: map[string][]string{"SET": {"x", "y"}, "DEL": {"x", "y"}}}}
	tester.learnPoints(withRival(sends(acquiring, "DEL name", "SET name")), withRival(sends(waiting, "DEL name", "SET name")), withRival(sends(acquiring, "SET name")))
	for _, p := range []phase{acquiring, waiting} {
		if got := tester.reference[p]; len(got) != 2 || got[0].shape != "SET <lock>" {
			t.Errorf("%s: got %+v", p, got)
		}
	}
}

// A fault keeps its request when a timer changes the order.
func TestFaultFindsItsRequest(t *testing.T) {
	r := history("0 A acquire", 0)
	r.Upstreams, r.reference = []string{""}, map[phase][]point{waiting: {{shape: "Txn"}, {shape: "Watch"}}}
	r.schedule = Schedule{phase: waiting, exchange: 2, fault: delayResponse}
	for _, c := range []struct {
		x    exchange
		want bool
	}{
		{exchange{phase: waiting, shape: "Txn", number: 2}, false},
		{exchange{phase: waiting, shape: "ping", number: 2, kind: wire.Ping}, false},
		{exchange{phase: releasing, shape: "Watch", number: 2}, false},
		{exchange{phase: waiting, shape: "Watch", number: 3}, true},
	} {
		if r.isTarget(&c.x) != c.want {
			t.Errorf("%s in %s: want %t", c.x.shape, c.x.phase, c.want)
		}
	}
}
