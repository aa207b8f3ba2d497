package verify

import (
	"errors"
	"testing"

	"lockcheck/checker/request"
)

func TestRequestErrors(t *testing.T) {
	target := must(Library("ttl-fencing"))
	for flag, option := range map[string]Option{
		"faults": Faults("reorder"), "property": Properties("no-lost-update"),
		"guard": Param("guard", "none"), "clients": Param("clients", 0), "renew": Param("renew", "1h"),
		"variant": func(r *request.Request) { r.Variant = "other" }, "resume": func(r *request.Request) { r.Resume = true },
		"": MaxStates(-1),
	} {
		_, err := target.Plan(NewRequest(Faults("pause"), Param("writes", 2), option))
		if e, ok := errors.AsType[*request.RequestError](err); !ok || e.Flag != flag {
			t.Errorf("%s: got %#v", flag, err)
		}
	}
	if _, err := target.Plan(NewRequest(Invariant("nothing = 1"))); !errors.As(err, new(*request.ModelError)) {
		t.Errorf("an invalid invariant gives %v", err)
	}
}

// BenchmarkPlan measures the fixed cost of a check, before its search.
func BenchmarkPlan(b *testing.B) {
	for _, name := range []string{"ttl", "etcd", "redlock", "zkqueue"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if err := plan(name).Compile(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
