package source

import (
	"testing"
)

func TestSharedPropertiesApplyByDefault(t *testing.T) {
	if all := sharedProperties(); len(all) != 15 || all[0].name != "no-stale-write" || all[2].when != "workload=two-resources" {
		t.Errorf("got %v", all)
	}
	for _, c := range []struct {
		name   string
		params map[string]string
		faults []string
		want   bool
	}{
		{"unknown", nil, nil, true},
		{"no-stale-write", nil, nil, true},
		{"mutual-exclusion", nil, nil, false},
		{"no-lost-update", map[string]string{"workload": "rmw"}, nil, true},
		{"no-lost-update", map[string]string{"workload": "write"}, nil, false},
		{"no-wrong-refusal", map[string]string{"guard": "seal"}, nil, true},
		{"no-wrong-refusal", nil, nil, false},
		{"applied-in-order", nil, []string{"pause", "reorder"}, true},
		{"applied-in-order", nil, []string{"pause"}, false},
	} {
		if got := isDefault(c.name, c.params, c.faults); got != c.want {
			t.Errorf("%s with %v and %v: %v", c.name, c.params, c.faults, got)
		}
	}
}

// TestSharedPropertiesCanBeVacuous: a property that nothing can break is told from one that holds.
func TestSharedPropertiesCanBeVacuous(t *testing.T) {
	for _, c := range []struct {
		property, flag, value, needs string
	}{
		{"no-lost-update", "workload", "write", "--workload rmw"},
		{"no-lost-update", "workload", "rmw", ""},
		{"no-lost-update", "guard", "none", ""}, // a spec without workloads
		{"no-wrong-refusal", "guard", "none", "a --guard other than none"},
		{"no-wrong-refusal", "guard", "seal", ""},
		{"mutual-exclusion", "workload", "write", ""},
		{"applied-in-order", "workload", "write", ""},
		{"a-property-of-ones-own", "workload", "write", ""},
	} {
		needs, vacuous := isVacuous(c.property, map[string]string{c.flag: c.value})
		if needs != c.needs || vacuous != (c.needs != "") {
			t.Errorf("%s with --%s %s: vacuous %v, needs %q, want %q", c.property, c.flag, c.value, vacuous, needs, c.needs)
		}
	}
}
