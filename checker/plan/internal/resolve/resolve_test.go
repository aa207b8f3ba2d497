package resolve_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

func TestParameterLiftsExemption(t *testing.T) {
	for _, c := range []struct{ name, kind, flag, value string }{
		{"s3", "renewal-stops", "takeover", "expired"},
		{"pg-advisory-same-session", "clock-jump", "idle-session", "ends"},
	} {
		target, err := plan.Library(c.name)
		if err != nil {
			t.Fatal(err)
		}
		for _, params := range []map[string]string{nil, {c.flag: c.value}} {
			_, err := verdict.Plan(target, request.Request{Faults: c.kind, Params: params})
			listed := slices.Contains(target.FaultKindsWith(params), c.kind)
			if exempt := params == nil; listed != exempt || (err == nil) != exempt {
				t.Errorf("%s with %v: %s listed %t, error %v", c.name, params, c.kind, listed, err)
			}
		}
	}
}

func TestAProtocolThatRefusesAFlagNamesItsOwnClient(t *testing.T) {
	for name, hint := range map[string]string{"consul": "; to change that, check the product consul-go", "ttl-watchdog": ""} {
		target, _ := plan.Library(name)
		_, err := target.Plan(request.Request{Params: map[string]string{"renewal": "off"}})
		if err == nil || !strings.HasSuffix(err.Error(), "--renewal checked"+hint) {
			t.Errorf("%s: got the error %v", name, err)
		}
	}
}
