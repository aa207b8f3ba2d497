package batch

import (
	"fmt"
	"testing"

	"lockcheck/checker/compare/suite"
	"lockcheck/model/effort"
)

func TestCheckOfASuiteMustUseOnlyItsOwnBounds(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, c := range []struct {
		defaults, check string
		passes          bool
	}{
		{"", "durations: {max-delay: 60s}", false},
		{"", "durations: {max-delay: 60s}, matrix: {params: {clients: [2]}}", false},
		{"", "matrix: {durations: {max-delay: [60s]}}", false},
		{"", "durations: {write-timeout: 1s}", false},
		{"", "durations: {max-delay: 1000ms}", true},
		{"", "durations: {max-delay: 60s}, matrix: {faults: [none]}", true},
		{"", "params: {reads: fenced}", true},
		{", max-delay: 60s", "params: {clients: 2}", true},
	} {
		text := fmt.Sprintf("version: 1\ndefaults: {protocol: ttl-fencing, pause: 5s, durations: {job-time: 5s%s}}\nchecks:\n- {name: c, %s}\n", c.defaults, c.check)
		s, err := suite.Load(func(string) ([]byte, error) { return []byte(text), nil }, "suite.yaml")
		must(t, err)
		if check := run(t, s, Options{}).Checks[0]; check.Open() == c.passes {
			t.Errorf("%+v: %s, %q", c, check.Verdict(), check.Untested)
		}
	}
}
