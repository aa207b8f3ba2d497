package observe

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"lockcheck/model/gomodel"
)

// play reports events such as "A:grant". A write is sent and accepted at once, unlike a send.
func play(events string) Observer {
	o := New(Setup{Clients: 2, Grants: 3, Reads: true})
	var sent [2]Stamp
	calls := map[string]func(c int){
		"request": o.Request, "grant": o.Grant, "expire": o.Expire, "end": o.End, "stop": o.Stop,
		"read":   func(c int) { o.Read(c, 0) },
		"write":  func(c int) { o.Accept(o.Stamp(c), 0) },
		"write2": func(c int) { o.Accept(o.Stamp(c), 1) },
		"send":   func(c int) { sent[c] = o.Stamp(c) },
		"accept": func(c int) { o.Accept(sent[c], 0) },
		"reject": func(c int) { o.Reject(sent[c]) },
	}
	for event := range strings.FieldsSeq(events) {
		calls[event[2:]](int(event[0] - 'A'))
	}
	return o
}

func judged(start Observer) *gomodel.Model[Observer] {
	m := gomodel.New("events", start)
	Judge(m, func(o Observer) Observer { return o })
	return m
}

func TestInvariants(t *testing.T) {
	const takeover = "A:grant A:expire B:grant "
	for _, c := range []struct{ events, violated string }{
		{takeover + "A:write B:write", ""},
		{takeover + "B:write A:write", "no-stale-write"},
		{takeover + "B:write2 A:write", ""},
		{"A:grant A:send A:end A:grant A:write A:accept", "no-stale-write"},

		{takeover + "B:read A:write B:write", "no-lost-update"},
		{takeover + "A:write B:read A:write B:write", "no-lost-update"},
		{takeover + "A:write B:read B:send A:write B:accept", "no-lost-update"},
		{takeover + "B:read B:send B:end A:write B:accept", "no-lost-update"},
		{"A:grant B:read A:write A:end B:grant B:write", "no-lost-update"},
		{takeover + "B:read A:write B:read B:write B:write", ""},
		{takeover + "B:read A:write2 B:write B:write2", ""},
		{takeover + "B:read A:write B:end B:grant B:write", ""},

		{"A:grant B:grant", "grant-exclusion"},
		{"A:grant A:stop B:grant", ""},
		{"A:grant A:send A:reject", "no-wrong-refusal"},
		{"A:grant A:send A:expire A:reject", ""},
		{"A:grant A:send A:end A:grant A:reject", ""},
	} {
		o := play(c.events)
		violated := ""
		for _, condition := range judged(o).Definition().Conditions {
			if condition.Invariant && !condition.Holds(o) {
				violated += condition.Name
			}
		}
		if violated != c.violated {
			t.Errorf("%s violates %q, want %q", c.events, violated, c.violated)
		}
	}
}

func TestGoal(t *testing.T) {
	const twoJobs = " B:grant B:end B:grant B:end "
	for events, want := range map[string]bool{
		twoJobs:                      false,
		twoJobs + "A:grant A:end":    true,
		"A:grant A:expire" + twoJobs: false,
		"A:request" + twoJobs:        false,
		"A:grant A:stop" + twoJobs:   true,
		"A:stop":                     false,
		"A:stop A:end B:stop":        true,
	} {
		if got := isFinished(play(events)); got != want {
			t.Errorf("after %s, finished is %v", events, got)
		}
	}

	if o := play("A:request" + twoJobs); !o.MayAcquire(0) || o.MayAcquire(1) {
		t.Error("the last grant is not set aside for the waiter")
	}
}

// The reference counts the writes, which a finite state cannot.
func TestLostUpdatesAgreeWithCountedWrites(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for run := range 2000 {
		o := play("A:grant B:grant")
		writes := [2]int{1, 1} // by resource
		var known [2][2]int    // by client and resource, or 0 if it has not read
		for step := 0; step < 12 && !o.lostUpdate; step++ {
			c, r := random.IntN(2), random.IntN(2)
			if random.IntN(2) == 0 {
				o.Read(c, r)
				known[c][r] = writes[r]
				continue
			}

			o.Accept(o.Stamp(c), r)
			hasRead := known[c][r] != 0
			if lost := hasRead && known[c][r] != writes[r]; o.lostUpdate != lost {
				t.Fatalf("run %d, step %d: lost is %v, want %v", run, step, o.lostUpdate, lost)
			}
			writes[r]++
			if hasRead {
				known[c][r] = writes[r]
			}
		}
	}
}

func TestModelWithoutReadsClaimsNothingAboutThem(t *testing.T) {
	for _, condition := range judged(New(Setup{Clients: 2, Grants: 3})).Definition().Conditions {
		if condition.Name == "no-lost-update" {
			t.Error("the model has no-lost-update")
		}
	}
}

func TestWrongCallsPanic(t *testing.T) {
	for want, call := range map[string]func(){
		"Setup.Clients is 5": func() { New(Setup{Clients: 5, Grants: 3}) },
		"Setup.Grants is 0":  func() { New(Setup{Clients: 2}) },
		"from observe.New":   func() { judged(Observer{}) },
		"no client 2":        func() { play("C:grant") },
		"no resource 4":      func() { new(play("")).Read(0, 4) },
		"needs MayAcquire":   func() { play("A:grant A:grant A:grant B:request") },
		"belongs to no job":  func() { play("A:write") },
		"needs Reads: true":  func() { new(New(Setup{Clients: 2, Grants: 3})).Read(0, 0) },
	} {
		t.Run(want, func(t *testing.T) {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("the panic is %q", got)
				}
			}()
			call()
		})
	}
}
