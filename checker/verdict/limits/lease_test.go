package limits

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// productDefaults returns a product's check with its defaults, which cannot be searched.
func productDefaults(t *testing.T, name string) *plan.Plan {
	t.Helper()
	entry, _ := specs.Find(name)
	model, _ := murphi.Load(specs.Files(), entry.Spec)
	settings, diags := murphi.Configure(model, murphi.Config{Params: subject.Merged(entry.Params, entry.Durations), Bounded: true})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return &plan.Plan{Config: subject.Config{Entry: entry, Model: model, Settings: settings}}
}

// ZooKeeper's servers grant at most 40s.
func TestCapIsRaisedOnlyForALeaseAboveIt(t *testing.T) {
	kazoo := productDefaults(t, "kazoo")
	for value, want := range map[string]string{"40s": "", "41s": " --maxSessionTimeout 41000"} {
		lease := report.Lease{Value: value}
		if raiseCap(kazoo, &lease); lease.Option != want {
			t.Errorf("%s: got %q, want %q", value, lease.Option, want)
		}
	}
}

func TestAdviceChangesOnlyADurationThatAUserCanSet(t *testing.T) {
	for _, c := range []struct {
		name, flag string
		want       bool
	}{
		{"ttl", "renew", true}, // a protocol has no options
		{"bullmq", "renew", true},
		{"redisson", "renew", false},
	} {
		if got := adjustable(productDefaults(t, c.name), c.flag); got != c.want {
			t.Errorf("%s --%s: got %t", c.name, c.flag, got)
		}
	}
}

func TestOnlyASettingOfTheProductCanBeVaried(t *testing.T) {
	for name, want := range map[string]string{"redisson": "check the protocol ttl-watchdog", "liquibase": "no lease to renew", "bullmq": "<nil>", "dynamodb": "<nil>"} {
		lock := productDefaults(t, name)
		lock.Request.Timed = true
		if _, err := varied(lock, "renew", "--vary"); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}
