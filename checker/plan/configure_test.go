package plan_test

import (
	"errors"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
)

func TestRequestErrors(t *testing.T) {
	target := plantest.Must(plan.Library("ttl-fencing"))
	for flag, option := range map[string]verify.Option{
		"faults": verify.Faults("reorder"), "property": verify.Properties("no-lost-update"),
		"guard": verify.Param("guard", "none"), "clients": verify.Param("clients", 0), "renew": verify.Param("renew", "1h"),
		"variant": func(r *request.Request) { r.Variant = "other" }, "resume": func(r *request.Request) { r.Resume = true },
		"": verify.MaxStates(-1),
	} {
		_, err := verdict.Plan(target, verify.NewRequest(verify.Faults("pause"), verify.Param("writes", 2), option))
		if e, ok := errors.AsType[*request.RequestError](err); !ok || e.Flag != flag {
			t.Errorf("%s: got %#v", flag, err)
		}
	}
	if _, err := verdict.Plan(target, verify.NewRequest(verify.Invariant("nothing = 1"))); !errors.As(err, new(*request.ModelError)) {
		t.Errorf("an invalid invariant gives %v", err)
	}
}

// BenchmarkPlan measures the fixed cost of a check, before its search.
func BenchmarkPlan(b *testing.B) {
	for _, name := range []string{"ttl", "etcd", "redlock", "zkqueue"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if err := plantest.PlanWith(name).Compile(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func TestFirstOfTwoInvalidSettingsIsBlamed(t *testing.T) {
	req := request.Request{Params: map[string]string{"clients": "2", "release": "soon", "workload": "idle"}}
	_, err := plantest.Library("ttl").Plan(req)
	if e, ok := errors.AsType[*request.RequestError](err); !ok || e.Flag != "release" || !strings.Contains(e.Error(), "--release") {
		t.Errorf("got %#v", err)
	}
}

func TestPropertyOfThreeClientsMayBeProved(t *testing.T) {
	for _, words := range []string{"prove", "clients=any"} {
		plantest.Equal(t, words, libraryPlan("zkqueue", words+" property=no-herd").Properties, "[no-herd]")
	}
}
