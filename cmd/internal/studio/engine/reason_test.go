package engine

import (
	"strings"
	"testing"

	"lockcheck/model/effort"
)

func TestAPauseThatIsShorterThanTheLeaseHasAReason(t *testing.T) {
	type row struct{ name, protocol, params, faults, ending, waits string }
	rows := []row{
		{"a reconnect", "zookeeper", "session-timeout=10s max-pause=5s", "pause=1",
			"A's pause of 5 s is shorter than the lease of 10 s, but it begins just before a renewal, with only 7.1 s left, and the reconnect then takes 2.1 s.", "reconnect"},
		{"a renewal", "zookeeper", "session-timeout=10s max-pause=8s", "pause=1", "but it begins just before a renewal, with only 8 s left.", ""},
		{"the job", "ttl", "ttl=10s max-pause=8s job-time=5s", "pause=1", "but it begins late in the job, with only 8 s left.", ""},
		{"two pauses", "ttl", "ttl=10s max-pause=6s job-time=0s", "pause=2", "but another pause of 6 s follows.", ""},
		{"latency", "ttl", "ttl=10s max-pause=8s travel=1s job-time=0s", "pause=1", "with only 9 s left, and a message then travels for 1 s.", "travel"},
		{"a long pause", "ttl", "ttl=10s max-pause=15s job-time=5s", "pause=1", "", ""},
		{"a pause as long as the lease", "ttl", "ttl=10s max-pause=10s job-time=0s", "pause=1", "", ""},
		{"a long pause in a session", "zookeeper", "session-timeout=10s max-pause=15s", "pause=1", "", ""},
	}
	for _, c := range effort.NamedRows(t, rows, func(r row) string { return r.name }, "a reconnect", "the job", "two pauses", "latency", "a long pause") {
		setup := Setup{Protocol: c.protocol, Params: paramsOf(c.params), Faults: c.faults}
		run := askFor[Check](t, OpCheck, CheckRequest{Setup: setup, Timing: "bounded", Brief: true}).Run
		var waits []string
		for _, b := range run.Waits {
			waits = append(waits, b.Track)
		}
		if !strings.HasSuffix(run.Reason, c.ending) || c.ending == "" && run.Reason != "" || strings.Join(waits, " ") != c.waits {
			t.Errorf("%s: got %q with the waits %v, want %q", c.name, run.Reason, waits, c.ending)
		}
	}
}
