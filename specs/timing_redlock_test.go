package specs

import (
	"testing"

	"lockcheck/model/effort"
)

// held is the latest time since its request at which a Redlock client that
// nothing disturbs writes: it waits A for replies, reads them and its clock in
// W each, works for H, and looks at its clock, which says at V that the time is
// up, no longer than W before it writes.
func held(s seconds, v int64) int64 {
	a, h, w := s["max-wait"], s["max-hold"], s["work"]
	return min(min(a+2*w, v)+h, v+w)
}

// checked is held by a client that subtracts its margin.
func checked(s seconds) int64 { return held(s, s["ttl"]-s["margin"]) }

// checkedOnce is the same for the default client, which checks its validity
// only before it starts work.
func checkedOnce(s seconds) int64 { return min(s["max-wait"], s["ttl"]-s["margin"]) + s["max-hold"] }

// unchecked is held by a client that never looks at its clock.
func unchecked(s seconds) int64 { return s["max-wait"] + 2*s["work"] + s["max-hold"] }

// TestRedlockFormulas says when a timing of Redlock is unsafe: if the last
// write can come when the keys may have run out, TTL after the request.
func TestRedlockFormulas(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, f := range redlockFormulas {
		f.spec, f.params = "redlock", "nodes=3 watch-validity=on "+f.params
		t.Run(f.params+" "+f.faults+" "+f.property, func(t *testing.T) {
			t.Parallel()
			f.check(t)
		})
	}
}

var redlockFormulas = []formula{
	{"", "watch-validity=off", "none", "", "ttl=3..5 margin=1..3 max-wait=0..2 max-hold=0..6", false,
		func(s seconds) bool { return checkedOnce(s) >= s["ttl"] }},
	{"", "watch-validity=off", "pause=1", "", "ttl=3..4 margin=1..2 max-wait=0..1 max-hold=0..3 max-pause=0..4", false,
		func(s seconds) bool { return checkedOnce(s)+s["max-pause"] >= s["ttl"] }},
	{"", "watch-validity=off", "freeze=1", "", "ttl=3..4 margin=1..2 max-wait=0..1 max-hold=0..3 max-pause=0..4", false,
		func(s seconds) bool { return checkedOnce(s)+s["max-pause"] >= s["ttl"] }},
	{"", "watch-validity=off", "delay=1", "", "ttl=3..4 margin=1..2 max-wait=0..1 max-hold=0..3 max-delay=0..4", false,
		func(s seconds) bool { return checkedOnce(s)+s["max-delay"] >= s["ttl"] }},
	{"", "watch-validity=off", "clock-jump=1", "", "ttl=3..4 margin=1..2 max-wait=0..1 max-hold=0..3 max-jump=0..4", false,
		func(s seconds) bool { return checkedOnce(s)+s["max-jump"] >= s["ttl"] }},

	// From here on the holder watches its validity.
	// Without faults only the length of a step can use the margin up.
	{"", "", "none", "", "ttl=3..5 margin=1..3 max-wait=0..2 max-hold=0..5 work=0..1", true,
		func(s seconds) bool { return checked(s) >= s["ttl"] }},
	{"", "", "none", "mutual-exclusion", "ttl=3..4 margin=1..3 max-wait=0..2 max-hold=0..4 work=0..1 travel=0..1", false,
		func(s seconds) bool { return checked(s)+s["travel"]+s["work"] >= s["ttl"] }},
	{"", "", "none", "no-false-start", "ttl=3..5 margin=1..3 max-wait=0..2 max-hold=0..5 work=0..1", false, never},
	{"", "check=none", "none", "", "ttl=3..5 max-wait=0..2 max-hold=0..5 work=0..2", false,
		func(s seconds) bool { return unchecked(s) >= s["ttl"] }},
	{"", "check=late-timer", "none", "", "ttl=3..5 margin=1..3 max-wait=0..2 max-hold=0..5", false,
		func(s seconds) bool { return s["max-wait"]+min(s["max-hold"], s["ttl"]-s["margin"]) >= s["ttl"] }},
	// The wrong sign leaves no time at all to spare.
	{"", "margin-sign=added", "none", "", "ttl=3..5 margin=1..2 max-wait=0..2 max-hold=0..5 work=0..1", true,
		func(s seconds) bool { return held(s, s["ttl"]+s["margin"]) >= s["ttl"] }},
	// One clock may run fast, the other slow: (TTL - M)/(1 - d) and TTL/(1 + d).
	{"", "drift=10% max-hold=99s", "none", "", "ttl=3..14 margin=1..3", false,
		func(s seconds) bool { return 11*(s["ttl"]-s["margin"]) >= 9*s["ttl"] }},
	{"", "drift=10% max-hold=99s", "pause=1", "", "ttl=3..6 margin=1..3 max-pause=0..3", false,
		func(s seconds) bool { return 110*(s["ttl"]-s["margin"])+99*s["max-pause"] >= 90*s["ttl"] }},

	// A stop after the look adds up, one before it does not.
	{"", "", "pause=1", "", "ttl=3..4 margin=1..2 max-wait=0..1 max-hold=1..4 max-pause=0..3", true,
		func(s seconds) bool { return checked(s)+s["max-pause"] >= s["ttl"] }},
	{"", "", "pause=1", "", "ttl=4..5 margin=1..3 max-wait=0..1 max-hold=1..4 max-pause=0..2 work=1..1", false,
		func(s seconds) bool { return checked(s)+s["max-pause"] >= s["ttl"] }},
	{"", "", "pause=1", "mutual-exclusion", "ttl=3..4 margin=1..3 max-wait=0..1 max-hold=0..4 max-pause=0..4", false,
		func(s seconds) bool { return checked(s)+s["max-pause"] >= s["ttl"] }},
	{"", "", "pause=2", "", "ttl=5..6 margin=2..5 max-hold=1..6 max-pause=0..2", false,
		func(s seconds) bool {
			return min(s["max-hold"]+s["max-wait"], s["ttl"]-s["margin"])+2*s["max-pause"] >= s["ttl"]
		}},
	{"", "pauses=at-replies", "pause=1", "", "ttl=3..4 margin=1..2 max-wait=0..1 max-hold=2..4 max-pause=2..4", false, never},
	{"", "pauses=at-replies check=none", "pause=1", "", "ttl=3..4 max-wait=0..1 max-hold=0..3 max-pause=0..4", false,
		func(s seconds) bool { return unchecked(s)+s["max-pause"] >= s["ttl"] }},
	{"", "pauses=at-replies check=late-timer", "pause=1", "", "ttl=3..4 margin=1..3 max-wait=0..1 max-hold=0..4 max-pause=0..4", false,
		func(s seconds) bool {
			return s["max-wait"]+s["max-pause"]+min(s["max-hold"], s["ttl"]-s["margin"]) >= s["ttl"]
		}},
	// Where the clock stops with the client, its timer starts again afterwards.
	{"", "pauses=at-replies", "freeze=1", "", "ttl=3..5 margin=1..2 max-wait=0..1 max-hold=0..4 max-pause=0..4", false,
		func(s seconds) bool {
			return s["max-wait"]+s["max-pause"]+min(s["max-hold"], s["ttl"]-s["margin"]) >= s["ttl"]
		}},
	{"", "", "delay=1", "", "ttl=3..4 margin=1..3 max-wait=0..1 max-hold=0..4 max-delay=0..4", false,
		func(s seconds) bool { return checked(s)+s["max-delay"] >= s["ttl"] }},

	// A jump of a node's clock takes its length from the keys; AWAY stands for
	// TTL where a node has forgotten.
	{"", "", "clock-jump=1", "", "ttl=3..4 margin=1..3 max-wait=0..1 max-hold=0..4 max-jump=0..5", true,
		func(s seconds) bool { return checked(s)+s["max-jump"] >= s["ttl"] }},
	{"", "", "clock-jump=1", "grant-exclusion", "ttl=3..4 margin=1..3 max-wait=0..1 max-hold=0..2 travel=0..2 max-jump=0..4", false,
		func(s seconds) bool { // the promise ends with the client's time at the latest
			return min(checked(s)+s["travel"], s["ttl"]-s["margin"])+s["max-jump"] >= s["ttl"]
		}},
	{"", "restart=delayed", "restart=1", "", "ttl=3..4 margin=1..3 max-wait=0..1 max-hold=0..4 away=0..4", false,
		func(s seconds) bool { return checked(s) >= min(s["away"], s["ttl"]) }},
	{"", "restart=delayed drift=10% max-hold=99s", "restart=1", "", "ttl=10..12 margin=1..2 away=8..12", false,
		func(s seconds) bool { return 11*(s["ttl"]-s["margin"]) >= 9*min(s["away"], s["ttl"]) }},

	// After an extension the time counts from its request. Until its replies
	// are there, the holder believes, and the old keys may run out.
	{"", "extend=owner", "none", "", "ttl=3..5 margin=1..3 max-wait=0..2 max-hold=0..4 work=0..2", false,
		func(s seconds) bool { // its clock is read with the replies
			v := s["ttl"] - s["margin"]
			return min(min(s["max-wait"]+s["work"], v)+s["max-hold"], v+s["work"]) >= s["ttl"]
		}},
	{"", "extend=owner", "none", "mutual-exclusion", "ttl=3..5 margin=1..3 max-wait=0..2 max-hold=0..5", false,
		func(s seconds) bool { return checked(s)+min(s["max-wait"], s["ttl"]-s["margin"]) >= s["ttl"] }},
	{"", "extend=reacquire", "none", "", "ttl=3..5 margin=1..3 max-wait=0..2 max-hold=0..5", false,
		func(s seconds) bool { return checked(s)+min(s["max-wait"], s["ttl"]-s["margin"]) >= s["ttl"] }},
	{"", "extend=owner", "clock-jump=1", "", "ttl=3..4 margin=1..3 max-wait=0..1 max-hold=0..4 max-jump=0..3", false,
		func(s seconds) bool { return checked(s)+s["max-jump"] >= s["ttl"] }},
	{"", "extend=owner pauses=after-check", "pause=1", "", "ttl=3..4 margin=1..2 max-wait=0..1 max-hold=2..4 max-pause=1..4", false, never},
}

// oldest is the age that renewed keys can reach without a fault, if the interval counts from the replies.
func oldest(s seconds) int64 { return s["max-wait"] + s["renew"] + s["travel"] }

// The parameters of a loop around node-redlock's extend, without retries, and of its using.
const (
	refusing = "check=none late-renewal=refused"
	using    = refusing + " validity-from=first-attempt renew-from=request"
)

func validity(s seconds) int64 { return s["ttl"] - s["margin"] }

// latestFirstRenewal is the time from the first attempt of using until it renews: when that is due,
// or else as soon as it has the lock.
func latestFirstRenewal(s seconds) int64 { return max(s["renew"], s["retry-time"]+s["max-wait"]) }

// TestRedlockRenewalFormulas says when a job that may take any time is unsafe under a watchdog.
func TestRedlockRenewalFormulas(t *testing.T) {
	name := func(f formula) string { return f.params + " " + f.faults }
	for _, f := range effort.NamedRows(t, redlockRenewalFormulas, name, " none") {
		t.Run(name(f), func(t *testing.T) {
			t.Parallel()
			f.spec, f.params = "redlock", "nodes=3 renewal=checked "+f.params
			f.check(t)
		})
	}
}

var redlockRenewalFormulas = []formula{
	// A renewal can be too late without any fault.
	{"", "", "none", "", "ttl=5..6 max-wait=0..2 travel=0..1 renew=1..5", false,
		func(s seconds) bool { return oldest(s) >= s["ttl"] }},
	{"", "", "pause=1", "", "ttl=5..6 max-wait=0..1 renew=1..2 max-pause=0..5", false,
		func(s seconds) bool { return oldest(s)+s["max-pause"] >= s["ttl"] }},
	{"", "", "pause=2", "", "ttl=7..8 max-wait=0..1 renew=1..2 max-pause=0..4", false,
		func(s seconds) bool { return oldest(s)+2*s["max-pause"] >= s["ttl"] }},
	{"", "", "freeze=1", "", "ttl=5..6 max-wait=0..1 renew=1..2 max-pause=0..5", false,
		func(s seconds) bool { return oldest(s)+s["max-pause"] >= s["ttl"] }},
	{"", "", "delay=1", "", "ttl=5..6 max-wait=0..1 renew=1..2 max-delay=0..5", false,
		func(s seconds) bool { return oldest(s)+s["max-delay"] >= s["ttl"] }},
	{"", "", "clock-jump=1", "", "ttl=5..6 max-wait=0..1 renew=1..2 max-jump=0..5", false,
		func(s seconds) bool { return oldest(s)+s["max-jump"] >= s["ttl"] }},
	{"", "", "loss=1", "", "ttl=7..8 max-wait=0..1 renew=1..4", false,
		func(s seconds) bool { return 2*oldest(s) >= s["ttl"] }},
	{"", "drift=10% max-wait=0s", "pause=1", "", "ttl=7..8 renew=1..2 max-pause=0..7", false,
		func(s seconds) bool { return 99*s["max-pause"] >= 90*s["ttl"]-110*s["renew"] }},
	{"", "renew-from=request", "pause=1", "", "ttl=5..6 max-wait=0..1 renew=2..3 max-pause=0..5", false,
		func(s seconds) bool { return s["renew"]+s["max-pause"] >= s["ttl"] }},
	// A client that refuses late renewals has only its validity, which its retries may have used up.
	{"", refusing, "none", "", "ttl=6..7 margin=1..2 max-wait=0..1 renew=3..6", false,
		func(s seconds) bool { return s["max-wait"]+s["renew"] >= validity(s) }},
	{"", refusing, "pause=1", "", "ttl=6..7 margin=1..2 max-wait=0..1 travel=0..1 renew=1..2 max-pause=0..5", false,
		func(s seconds) bool { return oldest(s)+s["max-pause"] >= validity(s) }},
	{"", refusing, "loss=1", "", "ttl=7..8 margin=1..2 max-wait=0..1 renew=1..4", false,
		func(s seconds) bool { return 2*oldest(s) >= validity(s) }},
	{"", refusing + " validity-from=first-attempt", "pause=1", "", "ttl=7..8 margin=1..1 max-wait=0..1 renew=1..2 retry-time=0..2 max-pause=0..5", false,
		func(s seconds) bool { return s["retry-time"]+oldest(s)+s["max-pause"] >= validity(s) }},
	{"", using, "none", "", "ttl=6..7 margin=1..2 max-wait=0..1 renew=2..3 retry-time=2..6", false,
		func(s seconds) bool { return latestFirstRenewal(s) >= validity(s) }},
	{"", using, "pause=1", "", "ttl=7..7 margin=1..2 max-wait=0..1 renew=2..3 retry-time=0..3 max-pause=0..4", false,
		func(s seconds) bool { return latestFirstRenewal(s)+s["max-pause"] >= validity(s) }},
	{"", using, "freeze=1", "", "ttl=7..7 margin=1..2 max-wait=0..0 renew=2..3 retry-time=2..3 max-pause=1..4", false,
		func(s seconds) bool { return latestFirstRenewal(s)+s["max-pause"] >= validity(s) }},
	{"", using + " retries=unlimited job-time=1s", "none", "", "ttl=5..6 margin=1..1 max-wait=0..1 renew=1..2 job-time=3..7", false,
		func(s seconds) bool { return s["max-wait"]+s["job-time"] >= s["ttl"] }},
	{"", using + " retries=unlimited check=final watch-validity=on", "none", "", "ttl=5..6 margin=1..2 renew=1..2", false, never},
	{"", "extend=reacquire", "pause=1", "", "ttl=5..6 max-wait=0..1 renew=1..2 max-pause=0..5", false,
		func(s seconds) bool { return oldest(s)+s["max-pause"] >= s["ttl"] }},
	// A job that ends before its first renewal has the rest of the lease for a pause.
	{"", "job-time=1s", "pause=1", "", "ttl=6..7 max-wait=0..1 renew=3..4 job-time=1..2 max-pause=0..6", false,
		func(s seconds) bool { return s["max-wait"]+s["job-time"]+s["max-pause"] >= s["ttl"] }},
	// Once the renewals fail, only the job's end or the holder's own clock stops it in time.
	{"", "job-time=1s", "renewal-stops=1", "", "ttl=5..6 max-wait=0..1 renew=1..2 job-time=1..6", false,
		func(s seconds) bool { return s["max-wait"]+s["job-time"] >= s["ttl"] }},
	{"", "job-time=1s", "partition=1", "", "ttl=5..6 max-wait=0..1 renew=1..2 job-time=1..6", false,
		func(s seconds) bool { return s["max-wait"]+s["job-time"] >= s["ttl"] }},
	{"", "watch-validity=on", "renewal-stops=1,partition=1", "", "ttl=5..6 margin=1..2 renew=1..2", false, never},
	{"", "watch-validity=on restart=delayed", "restart=1", "", "ttl=5..6 margin=1..2 renew=1..2 away=2..6", false,
		func(s seconds) bool { return s["ttl"]-s["margin"] >= s["away"] }},
}
