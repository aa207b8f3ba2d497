package batch

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/model/effort"
)

// A repository holds the texts of some files by name.
type repository map[string]string

func (r repository) write(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(r)) {
		writeFile(t, name, r[name])
	}
}

// gated writes a repository to a new working directory, and pins a suite with some checks.
func (r repository) gated(t *testing.T, checks string) {
	t.Chdir(t.TempDir())
	r.write(t)
	writeFile(t, "lockcheck.yaml", "version: 1\nchecks:\n"+checks)
	updatePins(t, "")
}

// runGate returns the differences from the pins, and the name, files and verdict of each check.
func runGate(t *testing.T) (pins []report.Difference, checks string) {
	t.Helper()
	s, b := loadGate(t)
	if err := b.Validate(t.Context()); err != nil {
		checks = "invalid: "
	}
	must(t, b.Run(t.Context(), nil))
	var lines []string
	for i, check := range b.Comparison.Checks {
		pins = append(pins, slices.DeleteFunc(check.Differences, func(d report.Difference) bool { return d.Kind != "pin" })...)
		lines = append(lines, fmt.Sprintf("%s %v %s", check.Name, arguments(s.Checks[i].Request.ConfigFiles), check.Verdict()))
	}
	return pins, checks + strings.Join(lines, "; ")
}

// outcomes lists the line and the verdict of each trial. A star marks one that --update-pins=read cannot accept.
func outcomes(pins []report.Difference) string {
	var all []string
	for _, d := range pins {
		if d.Trial == nil {
			continue
		}
		text := fmt.Sprintf("%s:%d %s", d.At.File, d.At.Line, cmp.Or(d.Trial.Verdict(), "none"))
		if d.Trial.Obstacle != "" {
			text += "*"
		}
		all = append(all, text)
	}
	return strings.Join(all, ", ")
}

func lockIn(function, key, lease string) string {
	return fmt.Sprintf("def %s():\n    with r.lock(%q, timeout=%s):\n        pass\n", function, key, lease)
}

func scheduled(name, limit string) string {
	return fmt.Sprintf("@SchedulerLock(name = %q, lockAtMostFor = %q)\nvoid %s() {}\n", name, limit, name)
}

const (
	client     = "import redis\nr = redis.Redis()\n"
	ofLocks    = "- {name: a, protocol: redis-py, config: a.py, pause: 5s, durations: {job-time: 1s}, expect: safe}\n"
	ofChart    = "- {name: a, protocol: bullmq, config: [values.yaml, values-prod.yaml], pause: 30s, expect: safe}\n"
	ofJobs     = "- {name: a, protocol: shedlock-redis, config: 'J.java#a', pause: 5s, durations: {job-time: 1m}, expect: safe}\n"
	baseValues = "app: {lockDuration: 80s}\n"
	bothValues = "a [values.yaml values-prod.yaml] safe"

	ofSpring    = "- {name: a, protocol: shedlock-redis, config: [J.java, application.yml], pause: 5s, durations: {job-time: 1m}, expect: safe}\n"
	withProfile = "a [J.java application.yml] safe; a with application-prod.yml [J.java application.yml application-prod.yml]"
)

var (
	someLocks  = repository{"a.py": client + lockIn("a", "a", "60"), "old.py": client + lockIn("old", "old", "60")}
	someValues = repository{"values.yaml": baseValues, "values-prod.yaml": "app: {lockDuration: 90s}\n"}
	someJobs   = repository{"J.java": scheduled("a", "1h") + scheduled("b", "2h")}
	springJob  = repository{"J.java": scheduled("a", "${jobs.hold}"), "application.yml": "jobs: {hold: 1h}\n"}
)

func TestGateJudgesAChange(t *testing.T) {
	for name, c := range map[string]struct {
		before  repository
		checks  string
		edit    repository
		trials  string
		ifRead  string // the checks after --update-pins=read, if that is offered
		ignores int    // the warnings of --update-pins=ignored about values that fail
	}{
		"two new locks": {
			someLocks, ofLocks, repository{"a.py": someLocks["a.py"] + lockIn("b", "b", "90") + lockIn("c", "c", "2")},
			"a.py:7 safe, a.py:10 unsafe", "a [a.py] unsafe", 1,
		},
		"two new source files": {
			someLocks, ofLocks, repository{"b.py": client + lockIn("b", "b", "2"), "c.py": client + lockIn("c", "c", "90")},
			"b.py:4 unsafe, c.py:4 safe", "a [a.py b.py c.py] unsafe", 1,
		},
		"an ignored lease that fails": {
			someLocks, ofLocks, repository{"old.py": client + lockIn("old", "old", "2")},
			"old.py:4 unsafe", "a [a.py old.py] unsafe", 1,
		},
		"an ignored lease that passes": {
			someLocks, ofLocks, repository{"old.py": client + lockIn("old", "old", "90")},
			"old.py:4 safe", "a [a.py] safe", 0,
		},
		"a lease that is computed": {
			someLocks, ofLocks, repository{"a.py": someLocks["a.py"] + lockIn("b", "b", "lease()")},
			"a.py:7 incomplete*", "", 1,
		},
		"another environment": {
			someValues, ofChart, repository{"values-test.yaml": "app:\n  lockDuration: 20s\n  lockRenewTime: 1s\n"},
			"values-test.yaml:2 unsafe, values-test.yaml:3 unsafe", bothValues + "; a with values-test.yaml [values.yaml values-test.yaml] unsafe", 2,
		},
		"an overlay of an overlay": {
			someValues, ofChart, repository{"values-prod-eu.yaml": "app: {lockRenewTime: 1s}\n"},
			"values-prod-eu.yaml:1 safe", bothValues + "; a with values-prod-eu.yaml [values.yaml values-prod.yaml values-prod-eu.yaml] safe", 0,
		},
		"another program's file": {
			someValues, ofChart, repository{"other.yaml": "b: {lockDuration: 20s}\n"},
			"other.yaml:1 incomplete", bothValues + "; a with other.yaml [values.yaml values-prod.yaml other.yaml] incomplete", 1,
		},
		"another component": {
			repository{"values.yaml": baseValues}, strings.Replace(ofChart, ", values-prod.yaml", "", 1),
			repository{"values.yaml": baseValues + "hook: {lockDuration: 20s}\n"},
			"values.yaml:2 incomplete", "a [values.yaml] incomplete", 1,
		},
		"an argument with another value": {
			someValues, ofChart, repository{"values-prod.yaml": "app:\n  lockDuration: 90s\n  extraArgs: [--lock-duration=20s]\n"},
			"values-prod.yaml:3 incomplete", "a [values.yaml values-prod.yaml] incomplete", 1,
		},
		"a misspelled key": {
			someValues, ofChart, repository{"values-prod.yaml": "app: {lockDuration: 90s, lockRenewTme: 5s}\n"},
			"values-prod.yaml:1 none*", "", 1,
		},
		"a value that the product rejects": {
			someValues, ofChart, repository{"values-test.yaml": "app: {lockDuration: 0s}\n"},
			"values-test.yaml:1 none", "invalid: " + bothValues + "; a with values-test.yaml [values.yaml values-test.yaml] ", 1,
		},
		"an ignored overlay, as a whole": {
			repository{"values.yaml": baseValues, "values-prod.yaml": "", "values-test.yaml": "app:\n  lockDuration: 40s\n  lockRenewTime: 1s\n"}, ofChart,
			repository{"values-test.yaml": "app:\n  lockDuration: 40s\n  lockRenewTime: 2s\n"},
			"values-test.yaml:3 safe", bothValues, 0,
		},
		"an ignored overlay that fails as a whole": {
			repository{"values.yaml": baseValues, "values-prod.yaml": "", "values-test.yaml": "app:\n  lockDuration: 40s\n  lockRenewTime: 1s\n"}, ofChart,
			repository{"values-test.yaml": "app:\n  lockDuration: 40s\n  lockRenewTime: 15s\n"},
			"values-test.yaml:3 unsafe", bothValues + "; a with values-test.yaml [values.yaml values-test.yaml] unsafe", 1,
		},
		"a part of two files": {
			repository{"values.yaml": baseValues, "values-prod.yaml": "app: {port: 1}", "b.yaml": "b: {port: 1}"},
			"- {name: a, protocol: bullmq, config: ['values.yaml#app', 'values-prod.yaml#app', 'b.yaml#b'], pause: 30s, expect: any}\n",
			repository{"values.yaml": baseValues + "hook: {lockDuration: 90s}\n"},
			"values.yaml:2 safe", "a [values.yaml#app values-prod.yaml#app b.yaml#b] safe; a with values-prod.yaml#hook [values.yaml#hook values-prod.yaml#hook b.yaml#b] safe", 0,
		},
		"a new job": {
			someJobs, ofJobs + strings.ReplaceAll(strings.Replace(ofJobs, "#a", "#b", 1), "name: a", "name: b"), repository{"J.java": someJobs["J.java"] + scheduled("c", "1s")},
			"J.java:5 unsafe", "a [J.java#a] safe; a with J.java#c [J.java#c] unsafe; b [J.java#b] safe", 1,
		},
		"a profile that fills in a placeholder": {
			springJob, ofSpring, repository{"application-prod.yml": "jobs: {hold: 1s}\n"},
			"application-prod.yml:1 unsafe", withProfile + " unsafe", 1,
		},
		"a harmless one": {
			springJob, ofSpring, repository{"application-prod.yml": "jobs: {hold: 2h}\n"},
			"application-prod.yml:1 safe", withProfile + " safe", 0,
		},
		"an ignored one that now fails": {
			repository{"J.java": springJob["J.java"], "application.yml": springJob["application.yml"], "application-prod.yml": "jobs: {hold: 2h}\n"},
			ofSpring, repository{"application-prod.yml": "jobs: {hold: 1s}\n"},
			"application-prod.yml:1 unsafe", withProfile + " unsafe", 1,
		},
		"the worse of two checks": {
			someLocks, ofLocks + strings.NewReplacer("name: a", "name: b", "5s", "20s").Replace(ofLocks), repository{"b.py": client + lockIn("b", "b", "10")},
			"b.py:4 unsafe", "a [a.py b.py] safe; b [a.py b.py] unsafe", 1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "another environment" {
				effort.SkipBelow(t, effort.Standard)
			}
			c.before.gated(t, c.checks)
			c.edit.write(t)
			pinned := readFile(t, "lockcheck.yaml")
			if pins, _ := runGate(t); outcomes(pins) != c.trials {
				t.Errorf("got the trials %s, want %s\n%v", outcomes(pins), c.trials, pins)
			}

			warnings := updatePins(t, suite.Ignored)
			if got := strings.Count(strings.Join(warnings, "\n"), "the gate now ignores"); got != c.ignores {
				t.Errorf("ignoring it has the warnings %q", warnings)
			}

			if c.ifRead == "" {
				return
			}
			writeFile(t, "lockcheck.yaml", pinned)
			warnings = updatePins(t, suite.Read)
			leavesDoubt := strings.Contains(c.ifRead, "incomplete")
			if pins, checks := runGate(t); len(pins) > 0 || checks != c.ifRead || (warnings != nil) != leavesDoubt {
				t.Errorf("after reading it: got %s, want %s\n%v %q", checks, c.ifRead, pins, warnings)
			}
		})
	}
}

func TestLockThatTheUserIgnores(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	someLocks.gated(t, ofLocks)
	withMarker := func(lease string) string { return someLocks["a.py"] + lockIn("b", "b", lease) }
	writeFile(t, "a.py", withMarker("2"))
	updatePins(t, suite.Ignored)

	writeFile(t, "a.py", withMarker("2")+"def c():\n    r.lock('c', timeout=90, sleep=1)\n")
	if pins, _ := runGate(t); outcomes(pins) != "a.py:10 safe, a.py:10 safe" {
		t.Errorf("beside it, a new lock has the trials %s", outcomes(pins))
	}

	writeFile(t, "a.py", withMarker("3"))
	updatePins(t, suite.Read)
	if _, checks := runGate(t); checks != "a [a.py] unsafe" {
		t.Errorf("its new lease is not read: %s", checks)
	}
}

func TestTrialsAreBounded(t *testing.T) {
	someLocks.gated(t, ofLocks)
	code := client
	for i := range maxTrials + 1 {
		code += lockIn(fmt.Sprint("f", i), "k", "60")
	}
	writeFile(t, "b.py", code)
	pins, _ := runGate(t)
	if last := pins[len(pins)-1].Trial; strings.Count(outcomes(pins), " safe") != maxTrials || !last.Fails() {
		t.Errorf("got %s", outcomes(pins))
	}
}

func TestLockCallThatOnlyMoves(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	two := client + lockIn("a", "x", "60") + "    r.lock('y', timeout=60).acquire(sleep=1)\n"
	ofTwoFiles := strings.Replace(ofLocks, "a.py", "[a.py, b.py]", 1)
	ofTwoChecks := strings.Replace(ofLocks, "a.py", "'a.py#A'", 1) + strings.NewReplacer("name: a", "name: b", "a.py", "'a.py#B'").Replace(ofLocks)
	class := func(name, body string) string { return "class " + name + ":\n  def f():\n    r.lock('k', 60)\n" + body }
	for name, c := range map[string]struct {
		before repository
		checks string
		edit   repository
		differ int
	}{
		"a new name":           {someLocks, ofLocks, repository{"a.py": client + lockIn("b", "a", "60")}, 0},
		"a new name, ignored":  {someLocks, ofLocks, repository{"old.py": client + lockIn("b", "old", "60")}, 0},
		"another key in place": {someLocks, ofLocks, repository{"a.py": client + lockIn("a", "b", "60")}, 0},
		"the first of two":     {repository{"a.py": two}, ofLocks, repository{"a.py": client + lockIn("b", "x", "60") + "def a():\n    with r.lock('y', timeout=60):\n        pass\n"}, 1},
		"with its arguments":   {repository{"a.py": two}, ofLocks, repository{"a.py": strings.Replace(two, "def a", "def b", 1)}, 0},
		"to another file of the check": {
			repository{"a.py": someLocks["a.py"], "b.py": ""}, ofTwoFiles, repository{"a.py": "", "b.py": someLocks["a.py"]}, 0,
		},
		"the second in place of the first": {
			repository{"a.py": client + "def a():\n    r.lock('x', 60)\n    r.lock('y', 60)\n"}, ofLocks, repository{"a.py": client + "def a():\n    r.lock('y', 60)\n"}, 1,
		},
		"a variable of code": {
			repository{"a.js": "const a = new Worker(q, f, {lockDuration: 80000})"}, strings.Replace(ofValues, "values.yaml", "a.js", 1),
			repository{"a.js": "const options = {lockDuration: 80000}\nconst b = new Worker(q, f, options)"}, 0,
		},
		"a service": {
			repository{"values.yaml": "services: {a: {environment: [LOCK_DURATION=80s]}}"}, ofValues,
			repository{"values.yaml": "services: {b: {environment: [LOCK_DURATION=80s]}}"}, 0,
		},

		"another key":           {someLocks, ofLocks, repository{"a.py": client + lockIn("b", "b", "60")}, 2},
		"another ignored lease": {someLocks, ofLocks, repository{"old.py": client + lockIn("b", "old", "90")}, 2},
		"a condition":           {someLocks, ofLocks, repository{"a.py": client + "def b():\n  if x:\n    r.lock('a', timeout=60)\n"}, 2},
		"a key of no call": {
			repository{"values.yaml": "a: {" + baseValues + "}", "values-prod.yaml": ""}, ofChart, repository{"values.yaml": "b: {" + baseValues + "}"}, 2,
		},
		"a copy":           {someLocks, ofLocks, repository{"a.py": client + lockIn("b", "a", "60") + lockIn("c", "a", "60")}, 1},
		"out of the check": {someLocks, ofLocks, repository{"a.py": "", "b.py": someLocks["a.py"]}, 2},
		"into the check":   {someLocks, ofLocks, repository{"a.py": someLocks["a.py"] + lockIn("old", "old", "60"), "old.py": ""}, 2},
		"to another check": {
			repository{"a.py": client + class("A", "  def g():\n    r.lock('m', 60)\n") + class("B", "")}, ofTwoChecks,
			repository{"a.py": client + class("A", "") + class("B", "  def g():\n    r.lock('m', 60)\n")}, 2,
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.before.gated(t, c.checks)
			c.edit.write(t)
			if pins, _ := runGate(t); len(pins) != c.differ {
				t.Errorf("got %v, want %d differences\n%s", pins, c.differ, readFile(t, "lockcheck.yaml"))
			}
		})
	}
}

func TestAnswersMoveWithTheirLock(t *testing.T) {
	for name, code := range map[string]string{
		"an ignored lock": oneLock + endless,
		"a doubt":         strings.Replace(oneLock, "30", "30, fair=True", 1),
	} {
		t.Run(name, func(t *testing.T) {
			startGate(t, gateOfJobs, code)
			updatePins(t, suite.Ignored)
			writeFile(t, "jobs.py", strings.ReplaceAll(code, "def ", "def run_"))
			expectGate(t, "after the move", "passes", 0)

			writeFile(t, "jobs.py", oneLock)
			want := map[string]string{"an ignored lock": "fails", "a doubt": "passes"}[name]
			expectGate(t, "without it", want, 0)
		})
	}
}

func TestPinsOfVersion3(t *testing.T) {
	const mysql = "- {name: a, protocol: mysql, config: a.yaml, faults: crash, expect: any}\n"
	const sample = "apiVersion: v1\nkind: ConfigMap\ndata:\n  _example: |\n    lockDuration: 9s\n    a: 1\n"
	marked := client + lockIn("a", "a", "60") + lockIn("renamed", "b", "2")
	for name, c := range map[string]struct {
		files  repository
		checks string
		pins   string
		differ int
	}{
		"a lock that has moved": {
			someLocks, ofLocks, "redis-py: {a.py: {b.r.lock.timeout: read}, old.py: {b.r.lock.timeout: ignored 1m (in no check)}}", 0,
		},
		"a marker without its key": {
			repository{"a.py": marked}, ofLocks, "redis-py: {a.py: {a.r.lock.timeout: read, b.r.lock.timeout: ignored 2s}}", 2,
		},
		"an ignored sample": {
			repository{"values.yaml": "lockDuration: 60s", "values-prod.yaml": sample}, ofChart,
			"bullmq: {values.yaml: {lockDuration: read}, values-prod.yaml: {ConfigMap data._example.lockDuration: ignored 9s}}", 0,
		},
		"a sample that was read": {
			repository{"values.yaml": "lockDuration: 60s", "values-prod.yaml": sample}, ofChart,
			"bullmq: {values.yaml: {lockDuration: read}, values-prod.yaml: {ConfigMap data._example.lockDuration: read}}", 1,
		},
		"a password": {
			repository{"a.yaml": "url: Password = hunter2;wait_timeout=300"}, mysql, "mysql: {a.yaml: {url.hunter2;wait_timeout: read}}", 0,
		},
		"another key beside a password": {
			repository{"a.yaml": "url: Password = hunter2;wait_timeout=300"}, mysql, "mysql: {a.yaml: {old.wait_timeout: read, url.port: read}}", 3,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			c.files.write(t)
			writeFile(t, "lockcheck.yaml", "version: 1\nchecks:\n"+c.checks+"pins: {"+c.pins+"}\npins-version: 3\n")
			if pins, _ := runGate(t); len(pins) != c.differ {
				t.Errorf("got %v, want %d differences", pins, c.differ)
			}
		})
	}
}

func TestGateWatchesWhetherAPatchApplies(t *testing.T) {
	const base = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: app}\nspec: {selector: {}}\n"
	const kustomization = "resources: [base.yaml]\npatches:\n- {path: slow.yaml, target: {name: app}}\n"
	files := repository{
		"base.yaml": base, "kustomization.yaml": kustomization,
		"slow.yaml": "- {op: add, path: /spec/template/spec/containers/0/args/-, value: --lease-duration=90s}",
	}
	for _, edit := range []repository{
		{"kustomization.yaml": "resources: [base.yaml]\n"},
		{"kustomization.yaml": strings.Replace(kustomization, "name: app", "name: web", 1)},
		{"base.yaml": strings.Replace(base, "name: app", "name: web", 1)},
	} {
		files.gated(t, "- {name: a, protocol: k8s, config: [base.yaml, slow.yaml], pause: 30s, expect: safe}\n")
		expectGate(t, "at first", "passes", 0)
		edit.write(t)
		expectGate(t, fmt.Sprint(edit), "fails", 0)
		if warnings := updatePins(t, ""); warnings == nil || !strings.Contains(warnings[0], "compare the rendered output") {
			t.Errorf("%v is accepted with the warnings %q", edit, warnings)
		}
	}
}
