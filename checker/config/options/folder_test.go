package options

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/specs"
)

func TestFilesThatAreLoadedButNotGiven(t *testing.T) {
	const k8s, app, low = "k8s-lease", "application.yml", "r: {lockWatchdogTimeout: 1000}"
	const both, warns = "--ttl 1s / --ttl 9s;", "--ttl 9s; application.yml:2: spring.config.import loads"
	const bothTimeouts = "--wait-timeout 5s / --wait-timeout 10m;!"
	imports := func(location string, others ...string) []string {
		return append([]string{app, "r: {lockWatchdogTimeout: 9000}\nspring: {config: {import: " + location + "}}"}, others...)
	}
	compose := func(text string, others ...string) []string {
		return append([]string{"d/c.yml", service(text)}, others...)
	}
	const variable, plain = "environment: ['LEASE_DURATION=${T:-60s}']", "--lease-duration 60s;"
	for _, c := range []struct {
		product string
		files   []string // names and texts
		args    string   // $ is the first file
		want    string   // a part of the result, which ends in !
	}{
		{"redisson", imports("lock.yml", "lock.yml", low), "$", both},
		{"redisson", imports("'optional:file:./lock.yml'", "lock.yml", low), "$", both},
		{"redisson", imports("['vault://a', 'classpath:/lock.yml']", "lock.yml", low), "$", warns},
		{"redisson", imports("'db.yml, lock.yml'", "lock.yml", low, "db.yml", ""), "$", both},
		{"redisson", imports("db.yml", "db.yml", "spring.config.import: [lock.yml, db.yml]", "lock.yml", low), "$", both},
		{"redisson", imports("db.yml", "db.yml", "spring.config.import: db.yml"), "$", "--ttl 9s;!"},
		{"redisson", imports("lock.yml", "lock.yml", low), "$ lock.yml", both},
		{"redisson", imports("lock.yml", "lock.yml", low), "lock.yml $", both},
		{"redisson", imports("lock.yml", "lock.yml", "r: {lockWatchdogTimeout: 9000}"), "$", "--ttl 9s;!"},
		{"redisson", imports("'file:/etc/shop/lock.yml'", "ops/lock.yml", low), "$ ops/lock.yml", both},
		{"redisson", imports("'optional:lock.yml'"), "$", warns},
		{"redisson", imports("'configserver:http://u:hunter2@h'"), "$", warns},
		{"redisson", imports("'${MORE}'"), "$", warns},
		{"redisson", []string{"a.properties", "r.lockWatchdogTimeout=${T:9000}\nspring.config.import=optional:file:.env[.properties]", ".env", "T=1000"}, "$",
			both},

		{"mysql", []string{"my.cnf", "wait_timeout=600\n!include d/x.cnf"}, "$", "my.cnf:2: include names a file that was not found"},
		{"mysql", []string{"my.cnf", "wait_timeout=600\n!include d/x.cnf", "d/x.cnf", "wait_timeout=5"}, "$", bothTimeouts},
		{"mysql", []string{"my.cnf", "wait_timeout=600\n!includedir d", "d/x.cnf", "wait_timeout=5"}, "$", bothTimeouts},
		{"mysql", []string{"my.cnf", "wait_timeout=600\n!include d/x.cnf", "d/x.cnf", "wait_timeout=5"}, "$ d/x.cnf", bothTimeouts},
		{"mysql", []string{"my.cnf", "!include d/x.cnf\nwait_timeout=600", "d/x.cnf", "wait_timeout=5"}, "$", bothTimeouts},
		{"mysql", []string{"my.cnf", "wait_timeout=600\n!includedir /etc/mysql/conf.d/\n# !include x.cnf"}, "$", "--wait-timeout 10m;!"},
		{"pg-advisory", []string{"p.conf", "idle_session_timeout = 9s\ninclude = 'x.conf' # more"}, "$", "p.conf:2: include names a file that was not found"},
		{"pg-advisory", []string{"p.conf", "idle_session_timeout = 9s\ninclude_if_exists 'x.conf'"}, "$", " 9s;!"},
		{"redisson", []string{"a.conf", "lockWatchdogTimeout = 9000\ninclude \"x\""}, "$", "--ttl 9s;!"},

		{k8s, compose(variable, "d/.env", "T=20s"), "$", "d/.env:1: T 20s"},
		{k8s, []string{"a.yml", "e: {leaseDuration: 60s}", "b.yml", "e: null"}, "$", "b.yml:1: e is in a file that was not given"},
		{k8s, []string{"a.yml", "args: [--lease-duration=60s]", "b.yml", "args: [--v=2]"}, "$", "b.yml:1: args is in a file that was not given"},
		{k8s, []string{"a.yml", deployment("a", "{name: m, args: [--lease-duration=60s]}"), "b.yml", "- {op: remove, path: /spec/template/spec/containers/0/args}"}, "$", "if you deploy it, check the output of `kustomize build`"},
		{"redisson", []string{"a.yml", "lockWatchdogTimeout: 9000", "below/b.yml", low, "notes.md", low,
			"suite.yml", "version: 1\nchecks: [{protocol: redisson, durations: {lockWatchdogTimeout: 1000}}]",
			"result.json", `{"schema": "lockcheck/result/v1", "lockWatchdogTimeout": 1000}`}, "$", "--ttl 9s;!"},
		{k8s, compose(variable, "d/.env", "T=20s"), "$ d/.env", "--lease-duration 20s;"},
		{k8s, compose(variable, "d/.env", "T=20s", "prod.env", "T=30s"), "$ prod.env", "--lease-duration 30s;"},
		{k8s, compose(variable, "d/.env", "T=60s\nRETRY_PERIOD=9s"), "$", plain},
		{k8s, compose(variable, ".env", "T=20s"), "$", plain},
		{k8s, compose("{env_file: [w.env], environment: [LEASE_DURATION=60s]}", "d/w.env", "RETRY_PERIOD=9s"), "$", "--lease-duration 60s --retry-period 9s;"},
		{k8s, compose("{env_file: [{path: w.env}], environment: [LEASE_DURATION=60s]}", "d/w.env", "RETRY_PERIOD=9s"), "$", "--lease-duration 60s --retry-period 9s;"},
		{k8s, compose("{env_file: w.env, environment: [LEASE_DURATION=60s]}", "d/w.env", "LEASE_DURATION=9s\nTZ=UTC"), "$", "--lease-duration 9s / " + plain},
		{k8s, compose("{env_file: w.env, environment: [LEASE_DURATION=60s]}"), "$", "env_file names a file that was not found"},
	} {
		writeFiles(t, c.files...)
		var files []File
		for name := range strings.FieldsSeq(strings.ReplaceAll(c.args, "$", c.files[0])) {
			files = append(files, File{Name: name})
		}
		if got := filepath.ToSlash(readText(c.product, files...)) + "!"; !strings.Contains(got, c.want) || strings.Contains(got, "hunter2") {
			t.Errorf("%q, --config %s:\ngot  %s\nwant %s", c.files, c.args, got, c.want)
		}
	}
}

// Text that is in no folder, such as standard input, has no files beside it.
func TestTextLoadsNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("lock.yml", []byte("lockWatchdogTimeout: 1000"), 0o600); err != nil {
		t.Fatal(err)
	}
	one("redisson", "a.yml", "lockWatchdogTimeout: 9000\nspring.config.import: lock.yml", "?a.yml:2: spring.config.import names a file that was not found").check(t)
}

func TestOnlyFilesWithAWholeNameAreParsed(t *testing.T) {
	for text, want := range map[string]bool{
		`{"release": 1, "duration": 2}`: false, "RELEASE_DURATION=1": false, "lease: 1": false, "throttle: 1\nttls: 2": false,
		"LEASE_DURATION=1": true, "myLeaseDuration: 1": true, "leaseduration: 1": true, "lease: {name: a, duration: 1}": true,
		"-Dlease.duration=1": true, `"a\nleaseDuration: 1"`: true, "lease-duraton: 1": true, "İ: {lockTTLSeconds: 1}": true, "ttl": true,
	} {
		if got := mentionsAny([]byte(text), []string{"leaseDuration", "ttl"}); got != want {
			t.Errorf("%q: got %v", text, got)
		}
	}
}

func TestSearchNamesWhatItCannotReadAndCanBeStopped(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{"a.yml": "leaseDuration: 9s", "binary.yml": "\x00\x00\x00", "large.yml": strings.Repeat("#", 4<<20+1)} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s, _ := Vocabulary{Options: specs.Entry{Name: "k8s-lease"}.Options()}.Translate(nil)
	checks := []Check{{s, []File{{Name: "a.yml"}}}}
	_, caveats, err := Occurrences(t.Context(), checks, Folder{Dir: "."})
	for _, got := range []string{strings.Join(caveats.Texts(), ""), readText("k8s-lease", File{Name: "a.yml"})} {
		if err != nil || !strings.Contains(got, "binary.yml (not a text file") || !strings.Contains(got, "large.yml (file too large") {
			t.Errorf("got %s, %v", got, err)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, _, err := Occurrences(ctx, checks, Folder{Dir: ".", Skip: func(string) bool { cancel(); return false }}); !errors.Is(err, context.Canceled) {
		t.Errorf("a cancelled search returns %v", err)
	}
}

// writeFiles moves to a new folder with some files, each given as its name and then its text.
func writeFiles(t *testing.T, files ...string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for file := range slices.Chunk(files, 2) {
		if err := os.MkdirAll(filepath.Dir(file[0]), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file[0], []byte(file[1]), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// A neighbour that may be an overlay is a doubt. Any other gets only a warning.
func TestValuesOfOtherFiles(t *testing.T) {
	const k8s, warns, silent = "k8s-lease", "?A file that was not checked has another value | alternatives: none.", "--lease-duration 60s | alternatives: none."
	beside := func(other, want string) scenario {
		return scenario{k8s, map[string]string{"a.yml": "e: {leaseDuration: 60s}", "b.yml": other}, "a.yml", want}
	}
	compose := func(text, name, other, want string) scenario {
		return scenario{k8s, map[string]string{"a.yml": service(text), name: other}, "a.yml", want}
	}
	const overlay, unknown = "?b.yml: | is in a file that was not given", " | alternatives: unknown."
	const loads = "{env_file: w.env, environment: [LEASE_DURATION=60s]}"
	checkOnDisk(t,
		beside("e: {leaseDuration: 9s}", overlay+" | add --config b.yml, | add --config 'b.yml#not:' | alternatives: --lease-duration 9s."),
		beside("e: {leaseDuration: 9s}", overlay).and("c.yml", "replicas: 2"),
		beside("e: {leaseDuration: 9s}", silent+" | left out: all of b.yml").with("b.yml#not:"),
		beside("other: {leaseDuration: 9s}", warns),
		beside("e: {leaseDuration: 60s}\nargs: [--lease-duration=9s]", overlay+" | alternatives: --lease-duration 9s."),
		beside("e: {leaseDuration: 9s, retryPeriod: '${T}'}", overlay+unknown),
		scenario{k8s, map[string]string{"a.yml": "e: {leaseDuration: 60s}", "b.yml": "f: {leaseDuration: 9s}"}, "a.yml#e", warns},
		scenario{k8s, map[string]string{"a.yml": deployment("a", "{name: m, args: [--lease-duration=60s]}"), "b.yml": deployment("b", "{name: m, args: [--lease-duration=9s]}")}, "a.yml", warns},
		scenario{"redisson", map[string]string{"a.yml": "lockWatchdogTimeout: 9000", ".env": "REDISSON_LOCK_WATCHDOG_TIMEOUT=1000"}, "a.yml", "?.env:1: | alternatives: --ttl 1s."},
		scenario{k8s, map[string]string{"a-prod.yml": "e: {leaseDuration: 60s}", "a.yml": "e: {leaseDuration: 9s}"}, "a-prod.yml", silent},
		scenario{k8s, map[string]string{"a-prod.yml": "e: {leaseDuration: 60s}", "a.yml": "e: {retryPeriod: 9s}"}, "a-prod.yml", "?a.yml:1: | add --config a.yml first"},
		scenario{k8s, map[string]string{"a.yml": "e: {leaseDuration: 60s}\nf: {leaseDuration: 5s}", "b.yml": "e: {leaseDuration: 9s}"}, "a.yml#e", overlay + " | alternatives: --lease-duration 9s."},
		beside("e: {leaseDuration: 1m}", silent),
		beside("e: {leaseDuration: '${T}'}", overlay+unknown),
		beside("e: {leaseDuration: 9s}", silent).with("--lease-duration=60s"),
		beside("e: {leaseDuration: 9s}", silent).pinned("read e.leaseDuration"),
		beside("e: {retryPeriod: 9s}", overlay),
		beside("e: {retryPeriod: null}", silent),
		beside("e: {leaderElect: false}", overlay+unknown),
		beside("leaderElect: true", silent),
		compose(loads, "w.env", "RETRY_PERIOD=9s\nRENEW_DEADLINE=20s", "--lease-duration 60s --renew-deadline 20s --retry-period 9s"),
		compose(loads, "w.env", "LEADER_ELECT=false", "w.env:1: LEADER_ELECT: must be true"),
		compose("environment: ['LEASE_DURATION=${T:-60s}']", ".env", "T=9s", "?.env:1: | alternatives: --lease-duration 9s."),
		compose("environment: ['LEASE_DURATION=${T:-60s}']", ".env", "T=", silent),
		beside("e:", overlay),
		beside("e: null", overlay+" | alternatives: default."),
		beside("leaderElect: null", silent),
		beside("leaderElect: ${ON}", silent),
		beside("version: 1\nchecks: [a]\ne: {leaseDuration: 9s}", overlay),
		beside("version: 1\nprotocol: a\ne: {leaseDuration: 9s}", overlay),
		scenario{"bullmq", map[string]string{"a.yml": "lockDuration: 9000", "b.yml": "stalledInterval: 1"}, "a.yml", overlay},
		scenario{"terraform", map[string]string{"a.yml": "lock-timeout: 9s", "b.yml": "lock-timeout: 1s"}, "a.yml", " | has no effect"},
		scenario{"bullmq", map[string]string{"a.yml": "lockDuration: 9000\nspring.config.import: d/b.yml", "d/b.yml": "lockDuration: 1"}, "a.yml", "--ttl 1ms / --ttl 9s"},
		scenario{"bullmq", map[string]string{"a.yml": "spring.config.import: d/b.yml", "d/b.yml": "lockDuration: 1"}, "a.yml", "--ttl 1ms | !nothing was read"},
		scenario{"bullmq", map[string]string{"a.yml": "lockDuration: 9000\nspring.config.import: a.yml"}, "a.yml", "--ttl 9s | !caveat"},
		scenario{"bullmq", map[string]string{"a.yml": "lockDuration: 9000\nspring.config.import: ${F:b.yml}", "b.yml": "a: 1"}, "a.yml", "--ttl 9s | loads settings that were not read"},
		scenario{"bullmq", map[string]string{"a.yml": "lockDuration: 9000\n---\nspring.profiles: dev\nspring.config.import: b.yml"}, "a.yml#default", "--ttl 9s | !caveat"},
		scenario{k8s, map[string]string{"a.yml": service("environment: [LEASE_DURATION=60s]\n  db: {env_file: w.env}")}, "a.yml#web", silent + " | !env_file"},
		compose("environment: ['LEASE_DURATION=${T:-60s}']", "b.yml", "env: {T: 9s}", silent),
		compose("environment: ['LEASE_DURATION=${T:-60s}']", "b.env", "T=${T:-9s}", silent),
	)
}
