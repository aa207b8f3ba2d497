package observe

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/gomodel"
)

// play reports events such as "A:grant". A write is sent and accepted at once, unlike a send.
func play(events string) Observer {
	o := New(Setup{Clients: 2, Grants: 3, Resources: 2, Reads: true})
	var sent [2]Stamp
	calls := map[string]func(c int){
		"request": o.Request, "grant": o.Grant, "expire": o.Expire, "end": o.End, "stop": o.Stop,
		"read":   func(c int) { o.Read(c, 0) },
		"read2":  func(c int) { o.Read(c, 1) },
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
		{takeover + "A:write B:read B:send B:end A:write B:accept", "no-lost-update"},
		{takeover + "B:read B:send A:write B:read B:write B:accept", "no-lost-update"},
		{"A:grant A:read A:write A:expire A:grant A:write", ""},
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

func TestOneResourceDoesNotStandInForAnother(t *testing.T) {
	const second = "A:grant A:read2 A:write2 A:end B:grant B:write2 "
	for events, want := range map[string]string{
		second + "B:read B:write":         "",
		second + "B:write":                "",
		second + "B:send B:read B:accept": "a write follows a read",
		second:                            "a write follows a read; every resource is written",
	} {
		o := play(events + " B:end A:grant A:end")
		var missed []string
		for _, condition := range judged(o).Definition().Conditions {
			if !condition.Holds(o) {
				missed = append(missed, condition.Name)
			}
		}
		if got := strings.Join(missed, "; "); got != want {
			t.Errorf("%s misses %q, want %q", events, got, want)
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

// The reference keeps a log of all writes, which a finite state cannot.
func TestLostUpdatesAgreeWithALogOfWrites(t *testing.T) {
	type ownStamp Stamp
	type state struct {
		sent [3]struct {
			pending bool
			stamp   ownStamp
		}
		observer Observer
	}
	type job struct {
		id      int
		hasRead [2]bool
		logged  [2]int // the length of each resource's log at the read
	}
	endStep := settleReads[state]()
	random := rand.New(rand.NewPCG(1, 2))

	for run := range 3000 {
		s := state{observer: New(Setup{Clients: 2, Grants: maxGrants, Resources: 2, Reads: true})}
		o := &s.observer
		var jobs [2]job
		var senders [3]job
		var log [2][]int
		missedWrite := func(j job, r int) bool {
			return j.hasRead[r] && slices.ContainsFunc(log[r][j.logged[r]:], func(id int) bool { return id != j.id })
		}
		for event := 1; event < maxGrants; event++ {
			c, r, slot := random.IntN(2), random.IntN(2), random.IntN(3)
			write, sender := &s.sent[slot], senders[slot]
			switch choice := random.IntN(10); {
			case choice == 0:
				o.End(c)
				jobs[c] = job{}
			case choice < 3:
				o.Grant(c)
				for r := range log {
					if !missedWrite(jobs[c], r) {
						jobs[c].logged[r] = len(log[r])
					}
				}
				jobs[c].id = event
			case choice < 5:
				o.Read(c, r)
				jobs[c].hasRead[r], jobs[c].logged[r] = true, len(log[r])
			case choice < 7 && jobs[c].id != 0:
				write.pending, write.stamp = true, ownStamp(o.Stamp(c))
				senders[slot] = jobs[c]
			case write.pending:
				o.lostUpdate = false
				o.Accept(Stamp(write.stamp), r)
				if lost := missedWrite(sender, r); o.lostUpdate != lost {
					t.Fatalf("run %d, event %d: lost is %v, want %v", run, event, o.lostUpdate, lost)
				}
				log[r] = append(log[r], sender.id)
			}
			if random.IntN(3) == 0 { // a step may report several events
				endStep(&s)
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
		"Setup.Clients is 5":   func() { New(Setup{Clients: 5, Grants: 3}) },
		"Setup.Grants is 0":    func() { New(Setup{Clients: 2}) },
		"from observe.New":     func() { judged(Observer{}) },
		"no client 2":          func() { play("C:grant") },
		"no resource 2":        func() { new(play("")).Read(0, 2) },
		"needs MayAcquire":     func() { play("A:grant A:grant A:grant B:request") },
		"stopped for good":     func() { play("A:stop A:grant") },
		"exactly one Observer": func() { settleReads[[2]Observer]() },
		"without the lock":     func() { play("A:write") },
		"needs Reads: true":    func() { new(New(Setup{Clients: 2, Grants: 3})).Read(0, 0) },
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
