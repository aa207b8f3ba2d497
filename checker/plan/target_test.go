package plan_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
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
			target, err := plan.Library(e.Name)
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
func fires(t *testing.T, target *plan.Target, kind string, params map[string]string) bool {
	p, err := verdict.Plan(target, request.Request{Faults: kind, Params: params, Properties: []string{"no-run-time-error"}})
	if err != nil {
		t.Fatal(err)
	}
	for states := int64(100); len(p.Settings.Faults) > 0; states *= 10 {
		res, err := p.Run(t.Context(), plan.Settings{Limits: request.Limits{MaxStates: states, Workers: 1}})
		if err != nil {
			t.Fatal(err)
		}
		if fired := subject.Fired(p.Model, res, kind); fired || res.States <= states {
			return fired
		}
	}
	return false
}

// A copy finds the library's parts, and later edits do not reach its target.
func TestCopiedSpec(t *testing.T) {
	file := filepath.Join(t.TempDir(), "copy.murphi")
	if err := os.WriteFile(file, plantest.Must(fs.ReadFile(specs.Files(), "ttl.murphi")), 0o644); err != nil {
		t.Fatal(err)
	}
	target := plantest.Must(plan.Open(file))
	if err := errors.Join(target.Err(), os.Remove(file)); err != nil {
		t.Fatal(err)
	}
	got, want := plantest.Must(plantest.Check(t.Context(), plantest.Must(verdict.Plan(target, request.Request{})))), plantest.CheckWith(t, "ttl")
	if !reflect.DeepEqual(got.Result, want.Result) || got.Model.SHA256 != want.Model.SHA256 {
		t.Errorf("the copy gives %+v, the library %+v", got.Result, want.Result)
	}
}

func TestOnlyAUsersFilesHavePaths(t *testing.T) {
	plantest.Equal(t, "a model with an include", plantest.Heartbeat().Paths(), "[m.murphi]")
	plantest.Equal(t, "a lock of the library", plantest.Library("ttl").Paths(), "[]")
}

func TestExemptFaults(t *testing.T) {
	if queue := plantest.Library("zkqueue"); !queue.Exempts("clock-jump") || queue.Exempts("pause") {
		t.Error("a pause affects a queue, and a clock jump does not")
	}
}
