package explore

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/command"
	"lockcheck/cmd/lockcheck-live/internal/wire"
)

func TestStepsNameScriptsAndValues(t *testing.T) {
	const value, other = "0123456789abcdef0123", "f47ac10b-58cc-4372-a567-0e02b2c3d479"
	source := "if x then\n" + strings.Repeat("  long line\n", 50) + "end"
	script := []wire.Script{{Kind: wire.Lua, Reference: "3f9a", Source: source}}
	r := history("1 A request, 2 A request, 3 A request, 4 B request, 5 B acquired", 0)
	for i, x := range []exchange{
		{request: []byte("EVALSHA 3f9a 1 name " + value), response: []byte("1"), scripts: script},
		{request: []byte("PING"), response: []byte("PONG"), kind: wire.Ping, shape: "PING"},
		{request: []byte("ping"), kind: wire.Ping, faulted: true},
		{request: []byte("EVALSHA 3f9a 1 name " + other), response: []byte(value), scripts: script},
	} {
		r.events[i+1].exchange = &x
	}
	r.Server = "redis"
	steps, scripts := r.steps(r.events[4], nil)
	var texts []string
	for _, s := range steps[1:] {
		texts = append(texts, s.Text)
	}
	want := []string{"redis gets A's EVALSHA <script 1> 1 <lock> <A> -> 1", "redis gets A's ping", "redis gets B's EVALSHA <script 1> 1 <lock> <B> -> <A>"}
	if !slices.Equal(texts, want) || !slices.Equal(scripts, []Script{{"<script 1>", source}}) {
		t.Errorf("got %q and %q", texts, scripts)
	}
}

func TestStepsJoinServersAndShowHeldRequests(t *testing.T) {
	r := history("1 A request, 2 B request, 3 A request, 4 A request, 5 B request, 6 A fault, 7 A held, 8 A held, 9 A held, 10 A held, 11 A held", 0)
	r.Server, r.Upstreams = "redis", make([]string, 3)
	for i, x := range []exchange{
		{node: 0, request: []byte("SET a"), response: []byte("OK")},
		{node: 2, request: []byte("SET b"), response: []byte("OK")},
		{node: 1, request: []byte("SET a"), response: []byte("OK")},
		{node: 2, request: []byte("SET a"), response: []byte("nil")}, // B was first, and that must stay visible
		{node: 0, request: []byte("SET b"), response: []byte("nil")},
	} {
		r.events[i+1].exchange = &x
	}
	r.events[6].text = "A is cut off"
	for i, e := range r.events[7:11] {
		e.exchange = &exchange{node: i % 2, request: []byte("PING"), kind: wire.Ping}
	}
	r.events[11].exchange = &exchange{node: 2, request: []byte("login hunter2"), handshake: true}
	steps, _ := r.steps(r.events[11], nil)
	var texts []string
	for _, s := range steps[1:] {
		texts = append(texts, s.Text)
	}
	want := []string{
		"redis1 and redis2 get A's SET a -> OK", "redis1 and redis3 get B's SET b -> nil, OK", "redis3 gets A's SET a -> nil",
		"A is cut off", "the partition holds A's PING to redis1 and redis2 (2 times)", "the partition holds A's new connection to redis3",
	}
	if !slices.Equal(texts, want) || len(steps[1].Parts) != 2 || steps[1].Parts[1].Node != 1 {
		t.Errorf("got %q, and the parts %+v", texts, steps[1].Parts)
	}
}

func TestUnknownProtocolsAreReadable(t *testing.T) {
	words := &wording{hide: (&tester{Options: Options{Env: []string{"DB_PASSWORD=hunter2"}}}).hide("lockA")}
	for data, want := range map[string]string{
		"AUTH hunter2\x1b[2J":                                      "AUTH <secret> [2J",
		"\x00\x00\x00\x08\xff":                                     "(5 bytes)",
		"\x00\x01/lockA/n\x00":                                     "/<lock>/n",
		"HTTP/1.1 200 OK\r\nX: y\r\n\r\ntrue":                      "200 true",
		"PUT /kv/lockA HTTP/1.1\r\nAuthorization: x\r\n\r\nnull":   "PUT /kv/<lock> null",
		"EVAL " + strings.Repeat("return ", 20) + "1 lockA holder": "EVAL return return ... 1 <lock> holder",
	} {
		if got := words.readable([]byte(data), 40); got != want {
			t.Errorf("%q: got %q, want %q", data, got, want)
		}
	}
}

func TestLongJSONKeepsBothEnds(t *testing.T) {
	words := &wording{hide: (&tester{}).hide("lockA")}
	body := `{"condition":"absent",` + strings.Repeat(`"x":1,`, 30) + `"owner":"me","expires":"in ten"}`
	const want = `POST / {"condition":"absent","x":1,"x":1,"x":1," ... "owner":"me","expires":"in ten"}`
	if got := words.readable([]byte("POST / "+body), 80); got != want {
		t.Errorf("got %s", got)
	}
}

func TestStepsFoldOnlyEqualStatuses(t *testing.T) {
	for _, c := range []struct {
		responses [2]string
		statuses  [2]int
		steps     int
	}{
		{[2]string{"409", "201"}, [2]int{409, 201}, 2},
		{[2]string{"409 wait 950", "409 wait 850"}, [2]int{409, 409}, 1},
		{[2]string{"409", "201"}, [2]int{}, 1}, // the rest of a TTL
		{[2]string{"HTTP/1.1 409 \r\n\r\n", "HTTP/1.1 201 \r\n\r\n"}, [2]int{}, 2},
		{[2]string{"HTTP/1.1 409 \r\n\r\n95", "HTTP/1.1 409 \r\n\r\n85"}, [2]int{}, 1},
	} {
		r := history("1 A request, 2 A request", 0)
		for i, e := range r.events[1:3] {
			e.exchange = &exchange{request: []byte("PUT /name"), response: []byte(c.responses[i]), status: c.statuses[i]}
		}
		if steps, _ := r.steps(r.events[2], nil); len(steps[1:]) != c.steps {
			t.Errorf("%q: got %+v", c.responses, steps[1:])
		}
	}
}

func TestStepsShowALossThatWasPrintedTooEarly(t *testing.T) {
	r := history("1 B acquired", 0)
	a := r.clients[0]
	a.phase = acquiring
	for range 2 {
		if err := r.apply(a, command.Message{Word: command.Lost}); err != nil || a.lost {
			t.Fatalf("error %v, lost %v", err, a.lost)
		}
	}
	steps, _ := r.steps(r.events[len(r.events)-1], nil)
	early := slices.DeleteFunc(steps, func(s Step) bool { return !strings.Contains(s.Text, "A prints lost before acquired") })
	if len(early) != 1 {
		t.Errorf("got %+v, want one step", early)
	}
}

func TestStepsFoldOnlyEqualKeys(t *testing.T) {
	for _, c := range []struct {
		requests, keys [2]string
		steps          int
	}{
		{[2]string{"SET shard:0 x", "SET shard:1 x"}, [2]string{"shard:0", "shard:1"}, 2},
		{[2]string{"SET name name-1", "SET name name-2"}, [2]string{"name", "name"}, 1},
		{[2]string{"exists /name/1", "exists /name/2"}, [2]string{}, 2},
		{[2]string{"GET /kv/name?index=1", "GET /kv/name?index=2"}, [2]string{}, 1},
	} {
		r := history("1 A request, 2 A request", 0)
		for i, e := range r.events[1:3] {
			e.exchange = &exchange{request: []byte(c.requests[i]), keys: strings.Fields(c.keys[i])}
		}
		if steps, _ := r.steps(r.events[2], nil); len(steps[1:]) != c.steps {
			t.Errorf("%q: got %+v", c.requests, steps[1:])
		}
	}
}
