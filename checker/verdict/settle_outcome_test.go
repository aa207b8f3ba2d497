package verdict

import (
	"slices"
	"testing"

	"lockcheck/checker/config/options"
	"lockcheck/checker/request"
)

func TestPartNeedsAJobTimeOnlyIfNothingElseIsOpen(t *testing.T) {
	for _, c := range []struct {
		flag, value string
		want        options.Outcome
	}{
		{"job-time", "1s", options.Passes},
		{"job-time", "9s", options.Fails},
		{"job-time", "soon", options.Rejected},
		{"clients", "2", options.NeedsJobTime},
		{"max-delay", "1s", options.Undecided}, // it is not used
	} {
		req := request.Request{Pause: "25s", Params: map[string]string{"ttl": "30s", c.flag: c.value}}
		if got := outcomeOf(library(t, "redis"), req); got != c.want {
			t.Errorf("--%s %s: got %v, want %v", c.flag, c.value, got, c.want)
		}
	}
}

func TestNewOriginReplacesOnlyTheOldOne(t *testing.T) {
	if got := withOrigin([]string{"parts", "other", "old"}, "old", "new"); !slices.Equal(got, []string{"parts", "new", "other"}) {
		t.Errorf("got %q", got)
	}
}
