package batch

import (
	"strings"
	"testing"

	"lockcheck/checker/compare/suite"
	"lockcheck/model/effort"
)

const (
	oneLock    = "import redis\nr = redis.Redis()\n\ndef a():\n    with r.lock(\"a\", 30):\n        pass\n"
	endless    = "\ndef b():\n    with r.lock(\"b\"):\n        pass\n"
	gateOfJobs = "version: 1\nchecks:\n- {name: a, protocol: redis-py, config: jobs.py, faults: crash, pause: 5s, params: {clients: 2}, durations: {job-time: 1s}, expect: safe}\n"
)

// startGate writes a suite without pins, and the code that it checks, to a new working directory.
func startGate(t *testing.T, gate, code string) {
	t.Chdir(t.TempDir())
	writeFile(t, "jobs.py", code)
	writeFile(t, "lockcheck.yaml", gate)
}

// updatePins does what --update-pins does, and returns its warnings.
func updatePins(t *testing.T, choice string) []string {
	t.Helper()
	s, b := loadGate(t)
	if choice == suite.Read {
		text, _, err := suite.WithConfigs([]byte(readFile(t, "lockcheck.yaml")), b.ConfigEdits(t.Context(), s.Gates[0]))
		must(t, err)
		writeFile(t, "lockcheck.yaml", string(text))
		s, b = loadGate(t)
	}
	pins, warnings, err := b.Repin(t.Context(), s.Gates[0], choice)
	must(t, err)
	text, err := suite.WithPins([]byte(readFile(t, "lockcheck.yaml")), pins)
	must(t, err)
	writeFile(t, "lockcheck.yaml", string(text))
	return warnings
}

// expectGate runs the suite in the working directory.
func expectGate(t *testing.T, when, want string, warnings int) {
	t.Helper()
	_, b := loadGate(t)
	must(t, b.Validate(t.Context()))
	must(t, b.Run(t.Context(), nil))
	k := &b.Comparison.Checks[0]
	if got := statusOf(k); got != want || len(b.PinWarnings()) != warnings {
		t.Errorf("%s: it %s with the warnings %q, want %q: %v %s\n%s", when, got, b.PinWarnings(), want, k.Differences, k.Untested, readFile(t, "lockcheck.yaml"))
	}
}

func TestOnlyTheUserPinsADoubtAway(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for name, c := range map[string]struct{ code, changed string }{
		"a lock without a lease": {oneLock + endless, oneLock + strings.Replace(endless, `"b"`, `"b", timeout=lease()`, 1)},
		"a shorter renewal":      {renewing("1"), renewing("2")},
	} {
		t.Run(name, func(t *testing.T) {
			startGate(t, gateOfJobs, c.code)
			expectGate(t, "without pins", "open", 0)
			if warnings := updatePins(t, ""); len(warnings) != 1 {
				t.Errorf("the first pins have the warnings %q", warnings)
			}
			expectNoPass(t, "without an answer")

			if warnings := updatePins(t, suite.Ignored); len(warnings) != 1 || !strings.Contains(warnings[0], "now ignores") {
				t.Errorf("the answer has the warnings %q", warnings)
			}
			expectGate(t, "after the answer", "passes", 0)
			updatePins(t, "")
			expectGate(t, "after another update", "passes", 0)

			writeFile(t, "jobs.py", c.changed)
			expectGate(t, "after a change to its line", "fails", 0)
		})
	}
}

func renewing(seconds string) string {
	return strings.Replace(oneLock, ":\n        pass", " as held:\n        held.extend("+seconds+", replace_ttl=True)", 1)
}

func expectNoPass(t *testing.T, when string) {
	t.Helper()
	s, _ := loadGate(t)
	if statusOf(&run(t, s, Options{}).Checks[0]) == "passes" {
		t.Errorf("%s: it passes\n%s", when, readFile(t, "lockcheck.yaml"))
	}
}

func TestPlaceThatOlderPinsLackOnlyWarns(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const setNX = "r.set(a, t, nx=True, ex=30)\n" // only the call shows that this is a lease
	gate := strings.Replace(gateOfJobs, "redis-py", "redis", 1)
	startGate(t, gate, setNX)
	updatePins(t, "")
	expectGate(t, "at first", "passes", 0)
	current := readFile(t, "lockcheck.yaml")

	writeFile(t, "other.py", setNX)
	expectGate(t, "with a new lock", "fails", 0)

	writeFile(t, "lockcheck.yaml", strings.Replace(current, suite.PinsVersionLine, "pins-version: 2", 1))
	expectGate(t, "with older pins", "passes", 1)

	// The pin of a lease shows that its writer knew such places.
	writeFile(t, "lockcheck.yaml", strings.Replace(current, suite.PinsVersionLine, "", 1))
	expectGate(t, "without a version", "passes", 1)
	writeFile(t, "jobs.py", setNX+"r.set(b, t, nx=True, px=40000)\n")
	expectGate(t, "with a new lease", "fails", 1)

	writeFile(t, "lockcheck.yaml", gate+"pins: {}\n")
	expectGate(t, "with the oldest pins", "passes", 3)
	updatePins(t, "")
	expectGate(t, "after their update", "passes", 0)

	// A stored pin counts in any version.
	writeFile(t, "lockcheck.yaml", strings.Replace(readFile(t, "lockcheck.yaml"), suite.PinsVersionLine, "pins-version: 2", 1))
	writeFile(t, "other.py", strings.Replace(setNX, "30", "3", 1))
	expectGate(t, "with a changed lease", "fails", 0)
}
