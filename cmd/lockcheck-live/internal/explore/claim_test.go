package explore

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func TestClaimIsComparedWithTheMajority(t *testing.T) {
	const ms, missing = time.Millisecond, time.Duration(-1)
	for name, c := range map[string]struct {
		expiries []time.Duration // on each server; the validity ends at 1s
		want     string
	}{
		"exact":                   {[]time.Duration{1000 * ms}, ""},
		"rounded to milliseconds": {[]time.Duration{998 * ms}, ""},
		"drift is added":          {[]time.Duration{990 * ms}, "0.01s after its key expires"},
		"key was removed":         {[]time.Duration{missing}, ""},
		"one old key":             {[]time.Duration{1001 * ms, 600 * ms, 1002 * ms}, ""},
		"two old keys":            {[]time.Duration{500 * ms, 1001 * ms, 600 * ms}, "0.4s after its majority expires"},
		"an old and a missing":    {[]time.Duration{missing, 600 * ms, 1002 * ms}, ""},
		"half of four":            {[]time.Duration{500 * ms, 1001 * ms, 600 * ms, 1001 * ms}, "0.4s after its majority expires"},
	} {
		r, start := history("1 A acquired until=1000", 0), time.Unix(1e9, 0)
		r.Upstreams, r.traits.otherKeys = make([]string, len(c.expiries)), []string{":token"}
		var servers []map[string]time.Time
		for _, expiry := range c.expiries {
			keys := map[string]time.Time{":token": start.Add(time.Hour)}
			if expiry != missing {
				keys[""], keys[":signal"] = start.Add(expiry), start
			}
			servers = append(servers, keys)
		}
		r.recordClaim(r.find("A", acquired), start.Add(time.Second), servers)
		tr := newTrials(Schedule{workload: plain})[0]
		tr.record(r)
		if v := tr.violations[MutualExclusion]; (v == nil) != (c.want == "") || v != nil && !strings.Contains(v.Summary, c.want) {
			t.Errorf("%s: got %+v, want %q", name, v, c.want)
		}
		if p := tr.obstacle(); p != "" {
			t.Errorf("%s: the test stops early because of %s", name, p)
		}
	}
}

func TestKeyWithoutTTLIsNotCompared(t *testing.T) {
	r, now := history("1 A acquired until=1000", 0), time.Now()
	r.recordClaim(r.find("A", acquired), now, []map[string]time.Time{{"": now.AddDate(1, 0, 0)}})
	if len(r.claims) > 0 {
		t.Error("the report would say that until was compared with an expiry")
	}
}

func TestSteppedClockDiscardsAFalseClaim(t *testing.T) {
	for step, suspected := range map[time.Duration]bool{time.Millisecond: true, time.Second: false, -time.Second: false} {
		r, now := history("1 A acquired until=1000", 0), time.Now()
		r.Upstreams = make([]string, 1)
		r.recordClaim(r.find("A", acquired), now.Add(time.Second), []map[string]time.Time{{"": now}})
		r.discardIfStepped(step)
		tr := newTrials(Schedule{workload: plain})[0]
		if tr.record(r); tr.suspected() != suspected || (r.failure == nil) != suspected {
			t.Errorf("step of %v: got %v and the failure %v", step, tr.violations, r.failure)
		}
	}
}

func TestRefusedLeaseIsNoViolation(t *testing.T) {
	for name, refuse := range map[string]func(*run){
		"prints an error": func(r *run) { r.err = errors.New("unexpected line") },
		"exits":           func(r *run) { r.fail(errors.New("ended early")) },
		"keeps trying":    func(r *run) { r.stuck = r.find("A", blocked) },
		"cannot renew":    func(r *run) { r.clients[0].grant, r.traits.Explicit = &event{until: never}, true },
	} {
		r := history("8900 A blocked", 0)
		r.ctx, r.schedule = t.Context(), Schedule{workload: longHold, lease: FractionalLease}
		refuse(r)
		r.blameLease()
		tr := newTrials(r.schedule)[0]
		if tr.record(r); r.err != nil || tr.suspected() || !tr.refusesLease() {
			t.Errorf("%s: got the error %v, %v, and the problem %q", name, r.err, tr.violations, tr.problem)
		}
	}
}
