package explore

import (
	"maps"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/wire"
)

const milli = time.Millisecond

// renewalWithFault is a run in which A holds the lock, and a fault has begun at the last two of three servers.
func renewalWithFault(f fault) *run {
	r := history("1 A acquired until=1000, 300 A fault", 0)
	r.Upstreams = []string{"", "", ""}
	r.schedule = Schedule{phase: renewing, exchange: 1, fault: f, nodes: nodeRange(1, 3)}
	r.network.active = f.lasts()
	r.prompt = map[string]bool{"renew": true}
	r.clients[0].phase = renewing
	return r
}

func redisStream(last *exchange) *stream {
	s := &stream{decoder: wire.NewDecoder(&wire.Scripts{}), last: last}
	s.decoder.Decode(true, []byte("*1\r\n$4\r\nPING\r\n"))
	return s
}

// problemOf returns why a run is inconclusive. Its fault is known to have hit the right request.
func problemOf(r *run) string {
	r.schedule = Schedule{}
	return (&trial{run: r}).findProblem()
}

func TestATimeoutThatNoFaultCausedIsInconclusive(t *testing.T) {
	for name, c := range map[string]struct {
		fault    fault
		x        exchange
		stalled  time.Duration
		closedAt time.Duration
		want     bool
	}{
		"the healthy server is slow":    {loseRequest, exchange{shape: "renew"}, 0, 360 * milli, true},
		"beside a partition":            {partition, exchange{shape: "renew"}, 0, 500 * milli, true},
		"after a long timeout":          {loseRequest, exchange{shape: "renew"}, 0, 1200 * milli, true},
		"it could not read":             {loseRequest, exchange{shape: "renew", response: []byte("1")}, 60 * milli, 500 * milli, true},
		"it has its response":           {loseRequest, exchange{shape: "renew", response: []byte("1")}, 0, 500 * milli, false},
		"the partition held it":         {partition, exchange{shape: "renew", node: 1}, 0, 500 * milli, false},
		"it was paused":                 {pause, exchange{shape: "renew"}, 0, 500 * milli, false},
		"the request may block":         {loseRequest, exchange{shape: "watch"}, 0, 500 * milli, false},
		"it has its quorum, and leaves": {loseRequest, exchange{shape: "renew"}, 0, 302 * milli, false},
		"its pool drops an idle one":    {loseRequest, exchange{shape: "renew", response: []byte("1")}, 60 * milli, 900 * milli, false},
	} {
		r := renewalWithFault(c.fault)
		a := r.clients[0]
		a.stalls.add(map[string]time.Duration{}, 0, 50*milli)
		a.stalls.add(map[string]time.Duration{"main": c.stalled}, c.closedAt, 50*milli)
		c.x.sent = 300 * milli
		r.watchTimeout(a, redisStream(&c.x), c.closedAt)
		if got := problemOf(r); strings.HasPrefix(got, "A gave up on a request") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestOnlyAClientThatClosesFirstHasGivenUp(t *testing.T) {
	for want, closes := range map[bool][]proxy.Chunk{true: {{Request: true}}, false: {{}, {Request: true}}} {
		r := renewalWithFault(loseRequest)
		r.start = time.Now().Add(-500 * milli)
		s := redisStream(&exchange{shape: "renew", sent: 300 * milli})
		a := r.clients[0]
		a.process = &command.Process{}
		a.streams = map[*proxy.Conn]*stream{nil: s}
		r.schedule.then = partition
		r.network.second = r.network.began // it holds the chunks, which have no connection to go to
		for _, chunk := range closes {
			r.receive(a, 0, chunk)
		}
		if got := problemOf(r); strings.HasPrefix(got, "A gave up on a request") != want {
			t.Errorf("%v: got %q", closes, got)
		}
	}
}

func TestASlowResponseIsInconclusiveUnlessTheFaultExplainsIt(t *testing.T) {
	for name, c := range map[string]struct {
		sent, answered time.Duration
		want           bool
	}{
		"before the fault": {10 * milli, 290 * milli, true},
		"as it begins":     {100 * milli, 400 * milli, false},
		"as it ends":       {900 * milli, 1200 * milli, false},
		"after it":         {1100 * milli, 1400 * milli, true},
		"nearly on time":   {1100 * milli, 1250 * milli, false},
	} {
		r := renewalWithFault(partition)
		r.network.active = false
		r.network.ended = time.Second
		r.watchResponse(r.clients[0], redisStream(nil), &exchange{shape: "renew", node: 1, sent: c.sent, answered: c.answered})
		if got := problemOf(r); strings.Contains(got, "to respond") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestOnlyALongWaitOfOneThreadStallsAClient(t *testing.T) {
	r := renewalWithFault(loseRequest)
	b := &r.clients[1].stalls
	for i := range time.Duration(10) { // after a slow start, each thread waits for half of the time
		b.add(map[string]time.Duration{"main": time.Second + i*50*milli, "compiler": i * 50 * milli}, i*100*milli, 50*milli)
	}
	if got := problemOf(r); got != "" {
		t.Errorf("short waits: got %q", got)
	}
	b.add(map[string]time.Duration{"main": 1750 * milli}, time.Second, 50*milli)
	if got := problemOf(r); !strings.HasPrefix(got, "the machine stalled B for 0.3") {
		t.Errorf("a long wait: got %q", got)
	}
}

func TestAFaultOfAExcusesARivalsSlowResponseOnlyIfATransactionCanCauseIt(t *testing.T) {
	for want, s := range map[bool]*stream{true: redisStream(nil), false: {decoder: wire.NewDecoder(nil)}} {
		r := renewalWithFault(partition)
		r.watchResponse(r.clients[1], s, &exchange{shape: "renew", node: 1, sent: 400 * milli, answered: 700 * milli})
		if got := problemOf(r); strings.Contains(got, "to respond") != want {
			t.Errorf("want %t, got %q", want, got)
		}
	}
}

func TestAStalledRunHasNotMissedItsFault(t *testing.T) {
	for stall, want := range map[string]bool{"": true, "redis was slow": false} {
		r := history("1 A acquired", 0)
		r.stall = stall
		if got := (&trial{schedule: Schedule{fault: pause}, run: r}).missed(); got != want {
			t.Errorf("%q: got %t", stall, got)
		}
	}
}

func TestOneSlowResponseDoesNotMakeARequestBlocking(t *testing.T) {
	r := history("1 A acquired, 2000 A release", 0)
	request := func(verb string, sent, answered time.Duration) *exchange {
		return &exchange{phase: waiting, request: []byte(verb + " name"), response: []byte("1"), sent: sent * milli, answered: answered * milli}
	}
	unanswered := &exchange{phase: holding, request: []byte("WATCH name")}
	r.clients[0].exchanges = []*exchange{request("GET", 0, 600), request("POLL", 600, 900), request("LOCK", 1850, 2001), unanswered}
	r.clients[1].exchanges = []*exchange{request("GET", 0, 1), request("POLL", 600, 900), request("LOCK", 0, 1), unanswered}
	r.lexicon.locks = map[string][]string{"GET": {"a", "b"}, "POLL": {"a", "b"}, "LOCK": {"a", "b"}, "WATCH": {"a", "b"}}
	r.learnPromptShapes(r)
	if want := map[string]bool{"GET <lock>": true, "POLL <lock>": false, "LOCK <lock>": false, "WATCH <lock>": false}; !maps.Equal(r.prompt, want) {
		t.Errorf("got %v", r.prompt)
	}
}
