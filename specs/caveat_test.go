package specs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/murphi"
)

func TestCaveatConditions(t *testing.T) {
	type params = map[string]string
	for name, c := range map[string]struct {
		caveat  Caveat
		applies bool
	}{
		"unconditional":         {Caveat{}, true},
		"one fault is enabled":  {Caveat{Faults: []string{"loss", "crash"}}, true},
		"no fault is enabled":   {Caveat{Faults: []string{"loss"}}, false},
		"property is checked":   {Caveat{Properties: []string{"recoverable"}}, true},
		"property is not":       {Caveat{Properties: []string{"no-stale-write"}}, false},
		"entry's own parameter": {Caveat{When: params{"scope": "session", "guard": "in-store"}}, true},
		"one of several values": {Caveat{When: params{"guard": "seal|in-store"}}, true},
		"overridden parameter":  {Caveat{When: params{"guard": "none"}}, false},
		"all of unless":         {Caveat{Unless: params{"scope": "session", "guard": "in-store"}}, false},
		"part of unless":        {Caveat{Unless: params{"scope": "session", "guard": "none"}}, true},
		"timed":                 {Caveat{Timed: true}, false},
	} {
		base := Entry{Params: params{"scope": "session", "guard": "none"}, Caveats: []Caveat{c.caveat}}
		got := Entry{}.inherit(base).CaveatsFor(params{"guard": "in-store"}, []string{"crash"}, []string{"recoverable"}, false)
		if (len(got) == 1) != c.applies {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

// A misspelt condition would hide its caveat, and a misspelt limit would not apply.
func TestCaveatsAndLimitsMatchTheSpec(t *testing.T) {
	entries, err := Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		m, _ := murphi.Load(Files(), e.Spec)
		check := func(flag, values string) {
			for value := range strings.SplitSeq(values, "|") {
				if problem, _ := murphi.CheckParam(m, flag, value); problem != "" {
					t.Errorf("%s: %s", e.Name, problem)
				}
			}
		}
		covered := map[string]bool{}
		for _, l := range e.Limits {
			check(l.Flag, cmp.Or(l.Value, "1s"))
			covered[l.Flag] = true
		}
		for _, c := range e.Caveats {
			if !slices.Contains([]string{"assumed", "precondition", "restricted", "untested", "ignored"}, c.Kind) || !strings.HasSuffix(c.Text, ".") {
				t.Errorf("%s: invalid caveat %v", e.Name, c)
			}
		}
		for _, c := range e.Conditions {
			if c.Kind != "" || c.Assumes == "" {
				t.Errorf("%s: invalid condition %v", e.Name, c)
			}
		}
		for _, c := range slices.Concat(e.Caveats, e.Conditions) {
			for flag, values := range overlay(c.When, c.Unless) {
				check(flag, values)
				covered[flag] = true
			}
			for _, kind := range c.Faults {
				if !slices.Contains(m.FaultKinds(), kind) {
					t.Errorf("%s: the spec has no fault %s", e.Name, kind)
				}
			}
		}
		for _, flag := range e.CannotChange {
			if !covered[flag] {
				t.Errorf("%s: users cannot change --%s, but it has no limit or caveat", e.Name, flag)
			}
		}
	}
}

func TestCaveatsOfProducts(t *testing.T) {
	for _, c := range []struct{ entry, flag, value, fault, want string }{
		{"dynamodb", "guard", "none", "crash", "waits a whole lease"},
		{"dynamodb-lock-in-store", "guard", "in-store", "crash", "waits a whole lease"},
		{"dynamodb", "guard", "none", "pause", ""},
		{"liquibase", "row", "present", "pause", "--row missing"},
		{"mongodb", "guard", "in-store", "pause", "$inc"},
		{"mongodb", "write-concern", "majority", "failover", "arbiter"},
		{"mongodb", "write-concern", "majority", "crash", ""},
		{"ttl-fencing", "token", "counter", "pause", ""},
	} {
		e, _ := Find(c.entry)
		got := fmt.Sprint(e.CaveatsFor(map[string]string{c.flag: c.value}, []string{c.fault}, []string{"recoverable"}, false))
		if !strings.Contains(got, cmp.Or(c.want, "[]")) || c.want == "" && got != "[]" {
			t.Errorf("%s --%s %s --faults %s: got %s, want %q", c.entry, c.flag, c.value, c.fault, got, c.want)
		}
	}
}

func TestProductsInheritContrasts(t *testing.T) {
	for _, name := range []string{"zookeeper", "curator", "kazoo", "etcd-go", "etcdctl"} {
		if e, _ := Find(name); len(e.Contrasts) != 1 {
			t.Errorf("%s has the contrasts %v", name, e.Contrasts)
		}
	}
}
