package librarycheck

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// A redlockScheme is one way to protect a job that reads and writes back, on three nodes.
type redlockScheme struct {
	name, guard, token, faults string
	replace, with              string // a planted change to the spec
	lost, stale                bool   // an update is lost; an old holder writes after a newer one
}

// countUnheard lets a write-back count on a node whose reply to the SET never arrived.
const countUnheard = `if at[c].post[n] = request & db[n].key = available & counter[n] < MAX_TOKEN then
  db[n].key := held; db[n].owner := c; counter[n] := counter[n] + 1;
end;
at[c].post[n] := request;`

var redlockSchemes = []redlockScheme{
	{name: "none", guard: "none", faults: "clock-jump=1", lost: true, stale: true},
	{name: "random", guard: "reject-lower", faults: "clock-jump=1", stale: true},
	{name: "highest", guard: "reject-lower", token: "highest-counter", faults: "clock-jump=1", lost: true, stale: true},
	{name: "written", guard: "reject-lower", token: "written-back", faults: "clock-jump=1"},
	{name: "written, delayed", guard: "reject-lower", token: "written-back", faults: "delay=1"},
	{name: "written, repeated", guard: "reject-lower", token: "written-back", faults: "clock-jump=2,duplicate=1", lost: true, stale: true},
	{name: "written, counter lost", guard: "reject-lower", token: "written-back", faults: "restart=1", lost: true, stale: true},
	{
		name: "written without the key", guard: "reject-lower", token: "written-back", faults: "clock-jump=1",
		replace: "\n        & has_key(c, n) ==>", with: " ==>", lost: true, stale: true,
	},
	{
		name: "written to an unheard node", guard: "reject-lower", token: "written-back", faults: "clock-jump=2",
		replace: "at[c].post[n] := at[c].post[n] = yes ? request : nothing;", with: countUnheard, lost: true, stale: true,
	},
	{name: "owner", guard: "compare-owner", faults: "restart=1,delay=1", stale: true},
	{name: "owner, repeated within the lease", guard: "compare-owner", faults: "duplicate=1"},
	{name: "owner, repeated", guard: "compare-owner", faults: "clock-jump=1,duplicate=1", lost: true, stale: true},
	{name: "version", guard: "compare-version", faults: "restart=1", stale: true},
	{name: "version, delayed and repeated", guard: "compare-version", faults: "delay=1,duplicate=1", stale: true},
	{
		name: "version never raised", guard: "compare-version", faults: "restart=1",
		replace: "if GUARD = compare_version then", with: "if false then", lost: true, stale: true,
	},
}

func (s redlockScheme) params() map[string]string {
	params := map[string]string{"nodes": "3", "workload": "rmw", "reads": "fenced", "guard": s.guard}
	if s.token != "" {
		params["token"] = s.token
	}
	return params
}

func (s redlockScheme) violates() map[string]bool {
	return map[string]bool{"no-lost-update": s.lost, "no-stale-write": s.stale}
}

func TestRedlockSchemes(t *testing.T) {
	redlock := specs.Entry{Name: "redlock", Spec: "redlock.murphi"}
	for _, s := range effort.NamedRows(t, redlockSchemes, func(s redlockScheme) string { return s.name }, "written", "version") {
		t.Run(s.name, func(t *testing.T) {
			for property, want := range s.violates() {
				res := checkWeakened(t, redlock, specs.Weakening{Params: s.params(), Faults: s.faults, Properties: []string{property}, Replace: s.replace, With: s.with})
				if got := violatedNames(res); slices.Contains(got, property) != want || !want && res.Verdict != checker.Safe {
					t.Errorf("%s: %s with %q violated, want violated = %v", property, res.Verdict, got, want)
				}
			}
		})
	}
}

// No trace rests on a slow clock: only a wrong check lets a client start work on expired keys.
func TestRedlockValidityCheckSeesExpiry(t *testing.T) {
	redlock := specs.Entry{Name: "redlock", Spec: "redlock.murphi"}
	for faultAndCheck, want := range map[string]checker.Verdict{"pause final": checker.Safe, "delay final": checker.Safe, "pause none": checker.Unsafe} {
		fault, check, _ := strings.Cut(faultAndCheck, " ")
		res := checkWeakened(t, redlock, specs.Weakening{
			Params: map[string]string{"nodes": "1", "clients": "1", "check": check}, Faults: fault, Properties: []string{"no-false-start"},
			Replace: "if body[c] = well & given[c] != MAJORITY then", With: "if spent[c] then",
		})
		if res.Verdict != want {
			t.Errorf("--faults %s --check %s: %s, want %s", fault, check, res.Verdict, want)
		}
	}
}
