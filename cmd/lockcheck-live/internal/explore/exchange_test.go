package explore

import (
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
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
			{conn: second, phase: releasing, request: []byte("EVALSHA 3f9a " + lock)},
			{conn: second, phase: releasing, request: []byte("EVALSHA 77c1 " + lock)},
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
		numbers = append(numbers, x.number)
	}
	if want := []int{0, 0, 1, 0, 2, 1, 0, 1, 2}; !slices.Equal(numbers, want) {
		t.Errorf("got %v, want %v", numbers, want)
	}
}

func TestReadable(t *testing.T) {
	hide := (&tester{Options: Options{Env: []string{"DB_PASSWORD=hunter2"}}}).hide("lockA")
	for data, want := range map[string]string{
		"*3\r\n$3\r\nSET\r\n$5\r\nlockA\r\n$32\r\n0123456789abcdef0123456789abcdef\r\n": "SET <lock> 012345..",
		"$-1\r\n":                             "nil",
		"AUTH hunter2\x1b[2J":                 "AUTH <secret> [2J",
		"\x00\x00\x00\x08\xff":                "(5 bytes)",
		"\x00\x01/lockA/n\x00":                "/<lock>/n",
		"HTTP/1.1 200 OK\r\nX: y\r\n\r\ntrue": "200 true",
		"PUT /kv/lockA HTTP/1.1\r\nAuthorization: x\r\n\r\nnull":   "PUT /kv/<lock> null",
		"EVAL " + strings.Repeat("return ", 20) + "1 lockA holder": "EVAL return return ... 1 <lock> holder",
	} {
		if got := readable([]byte(data), hide, 40); got != want {
			t.Errorf("%q: got %q, want %q", data, got, want)
		}
	}
}

func FuzzSchedule(f *testing.F) {
	for _, s := range plan(map[phase]int{acquiring: 1, waiting: 1}, time.Second) {
		if parsed, err := ParseSchedule(s.String()); parsed != s {
			f.Errorf("%v is read as %v, %v", s, parsed, err)
		}
		f.Add(s.String())
	}
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := ParseSchedule(text); err == nil {
			if again, err := ParseSchedule(s.String()); again != s {
				t.Errorf("%q is printed as %v, which is read as %v, %v", text, s, again, err)
			}
		}
	})
}
