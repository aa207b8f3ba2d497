package availability

import (
	"testing"
	"time"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func configOf(t *testing.T, name string) *subject.Config {
	t.Helper()
	entry, _ := specs.Find(name)
	model, _ := murphi.Load(specs.Files(), entry.Spec)
	settings, diags := murphi.Configure(model, murphi.Config{Params: subject.Merged(entry.Params, entry.Durations), Bounded: true})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return &subject.Config{Name: name, Entry: entry, Library: true, Model: model, Settings: settings}
}

func TestUnknownTakeoverMeetsNoRequirement(t *testing.T) {
	p, err := TakeoverOf(configOf(t, "postgres"))
	if err != nil {
		t.Fatal(err)
	}
	if met, err := p.meets(5 * time.Hour); met || err == nil {
		t.Errorf("got %t, %v", met, err)
	}
}

// With a lease of 12s, a real takeover took 23s.
func TestOptionCanMakeATakeoverUnknown(t *testing.T) {
	for lockType, known := range map[string]bool{"spin_lock": true, "pub_sub_lock": false, "unknown": false} {
		c := configOf(t, "spring-redis")
		c.Request.LoopOptions = map[string]string{"redisLockType": lockType}
		p, err := TakeoverOf(c)
		if err != nil {
			t.Fatal(err)
		}
		if met, err := p.meets(61 * time.Second); met != known || (err == nil) != known {
			t.Errorf("%s: got %t, %v", lockType, met, err)
		}
		if met, err := p.meets(59 * time.Second); met || err != nil {
			t.Errorf("%s, within less than the lease: got %t, %v", lockType, met, err)
		}
	}
}
