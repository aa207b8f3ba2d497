package verify

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// For each entry and kind, the fault fires, or it is declared inapplicable, or it
// is not modelled. A kind without a rule cannot fire and needs no search.
func TestEveryFaultFiresOrIsDeclared(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if e.Base != "" && e.Versions == "" {
			t.Errorf("the product %s names no versions", e.Name)
		}
	}
	sample := effort.EveryNth(t, 4, entries, func(e specs.Entry) string { return e.Spec })
	if testing.Short() {
		sample = effort.NamedRows(t, entries, func(e specs.Entry) string { return e.Name }, "ttl", "redisson", "etcd", "row-lease")
	}
	for _, e := range sample {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			target, err := Library(e.Name)
			if err != nil {
				t.Fatal(err)
			}
			kinds := target.FaultKinds()
			for _, kind := range slices.Concat(kinds, e.NotModelled) {
				_, exempt := e.NotApplicable[kind]
				dash := !slices.Contains(kinds, kind)
				var params map[string]string
				if e.Backend == "Chubby" && kind == "stale-leader" { // a master that compares epochs prevents it
					params = map[string]string{"epoch": "ignored"}
				}
				if fired := fires(t, target, kind, params); exempt && dash || fired == (exempt || dash) {
					t.Errorf("%s: fires %t, not-applicable %t, not-modelled %t", kind, fired, exempt, dash)
				}
			}
		})
	}
}

// fires searches until it takes the fault, or has visited every state.
func fires(t *testing.T, target *Target, kind string, params map[string]string) bool {
	p, err := target.Plan(Request{Faults: kind, Params: params, Properties: []string{"no-run-time-error"}})
	if err != nil {
		t.Fatal(err)
	}
	for states := int64(100); len(p.Settings.Faults) > 0; states *= 10 {
		res, err := p.search(within(Limits{MaxStates: states, Workers: 1})).Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if fired := probe.Of(p.Model, res).Fired(kind); fired || res.States <= states {
			return fired
		}
	}
	return false
}

func TestQualifiers(t *testing.T) {
	for _, c := range []struct {
		name, faults string
		timed        bool
		want         report.Mark
	}{
		{"etcd", "clock-jump", false, report.NotApplicable},
		{"ttl-fencing", "pause,renewal-stops", false, ""},
		{"etcd-recheck", "pause", false, report.Restricted},
		{"etcd-recheck", "pause=1", true, report.Restricted},
	} {
		r := check(t, c.name, Faults(c.faults), func(r *Request) { r.Timed = c.timed })
		if shown := strings.Join(slices.Concat(r.Caveats, r.Notes), " "); r.Qualifier.Mark != c.want || !strings.Contains(shown, r.Qualifier.Why) {
			t.Errorf("%+v: got %q with %q", c, r.Qualifier, shown)
		}
	}
}

func TestParameterLiftsExemption(t *testing.T) {
	for _, c := range []struct{ name, kind, flag, value string }{
		{"s3", "renewal-stops", "takeover", "expired"},
		{"pg-advisory-same-session", "clock-jump", "idle-session", "ends"},
	} {
		target, err := Library(c.name)
		if err != nil {
			t.Fatal(err)
		}
		for _, params := range []map[string]string{nil, {c.flag: c.value}} {
			_, err := target.Plan(Request{Faults: c.kind, Params: params})
			listed := slices.Contains(target.FaultKindsWith(params), c.kind)
			if exempt := params == nil; listed != exempt || (err == nil) != exempt {
				t.Errorf("%s with %v: %s listed %t, error %v", c.name, params, c.kind, listed, err)
			}
		}
	}
}
