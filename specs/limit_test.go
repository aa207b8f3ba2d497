package specs_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

func TestLimitsDependOnSettings(t *testing.T) {
	shedLock, _ := specs.Find("shedlock-redis")
	for _, c := range []struct{ renewal, atLeastFor, want string }{
		{"off", "", "[]"},
		{"unchecked", "", "[30s]"},
		{"off", "2m", "[2m]"},
	} {
		var least []string
		for _, limit := range shedLock.LimitsFor(map[string]string{"renewal": c.renewal}, map[string]string{"lockAtLeastFor": c.atLeastFor}) {
			least = append(least, limit.Min)
		}
		if got := fmt.Sprint(least); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestWhoSetsTheRenewalInterval(t *testing.T) {
	for name, want := range map[string]struct{ isFixed, takesInterval bool }{
		"redis": {false, true}, "bullmq": {false, true}, "etcd": {false, true},
		"redisson": {true, false}, "zookeeper": {true, false}, "shedlock-jdbc": {true, false},
		"spring-redis": {true, true}, "liquibase": {false, false},
	} {
		e, _ := specs.Find(name)
		if isFixed := e.FixedInterval("renew", nil) != ""; isFixed != want.isFixed || e.TakesRenewalInterval() != want.takesInterval {
			t.Errorf("%s: fixed %t, takes an interval %t", name, isFixed, e.TakesRenewalInterval())
		}
	}

	spring, _ := specs.Find("spring-redis")
	if fact := spring.FixedInterval("renew", map[string]string{"failed-release": "expires"}); fact != "" {
		t.Errorf("the interval of the user's own task is fixed: %s", fact)
	}
}

func TestRefusalOfAFlagOrOneValue(t *testing.T) {
	for _, c := range []struct{ lock, flag, value, want string }{
		{"rwlock", "workload", "rmw", "--workload"},
		{"rwlock", "guard", "compare-version", "--guard compare-version"},
		{"rwlock", "guard", "in-store", ""},
		{"k8s-lease-fencing", "renew", "1s", "--renew"}, // inherited
	} {
		e, _ := specs.Find(c.lock)
		if setting, reason := e.Refusal(c.flag, c.value); setting != c.want || (reason == "") != (c.want == "") {
			t.Errorf("%+v: got %q, %q", c, setting, reason)
		}
	}
}

// A check with the longer of two intervals covers both only if no rule has to wait for that interval.
func TestAFixedIntervalIsOnlyALatestTime(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		for flag := range e.FixedIntervals {
			protocol, _ := specs.Find(e.Base)
			if e.Durations[flag] == "" || e.Sources[flag] == "" || protocol.Name == "" || protocol.FixedIntervals != nil {
				t.Errorf("%s: --%s needs a value, a source and a protocol that has the setting", e.Name, flag)
			}

			model, _ := murphi.Load(specs.Files(), e.Spec)
			syntax.InspectRules(model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
				if r.Ann.Delay == nil {
					return
				}
				r.Ann.Delay.Earliest.Leaves(func(leaf *syntax.Bound) {
					if strings.EqualFold(leaf.Name(), flag) {
						t.Errorf("%s: the rule %s waits for --%s", e.Name, r.Name, flag)
					}
				})
			})
		}
	}
}
