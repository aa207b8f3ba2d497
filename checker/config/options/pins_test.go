package options

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/specs"
)

func listOccurrences(t *testing.T, product string, in Folder, files ...File) string {
	t.Helper()
	s, _ := Vocabulary{Options: specs.Entry{Name: product}.Options(), product: product}.Translate(nil)
	found, _, err := Occurrences(t.Context(), []Check{{s, files}}, in)
	if err != nil {
		t.Fatal(err)
	}
	var lines []string
	for _, o := range found {
		if o.IsDoubt {
			continue
		}
		if o.Read {
			o.Value = "read"
		}
		lines = append(lines, o.Key+" = "+o.Value)
	}
	return strings.Join(lines, "; ")
}

func TestOccurrences(t *testing.T) {
	const k8s = "k8s-lease"
	for _, c := range []struct{ product, name, text, want string }{
		{k8s, "a.yml", "all: [{e: {leaseDuration: 9s}}, {e: {leaseDuration: 9s}}]", "all.e.leaseDuration = read; all.e.leaseDuration (2) = read"},
		{k8s, "a.yml", "e: {retryPeriod: 4s, probeRetryPeriod: 1m, leaseDuraton: 9s}", "e.retryPeriod = read; e.probeRetryPeriod = read; e.leaseDuraton = 9s"},
		{k8s, "a.yml#a", "a: {retryPeriod: 4s}\nb: {retryPeriod: hunter2}", "a.retryPeriod = read; b.retryPeriod = sha256:"},
		{"redisson", "a.yml#default", "lockWatchdogTimeout: 9000\n---\nspring.profiles: dev\nlockWatchdogTimeout: 1000", "lockWatchdogTimeout = read; lockWatchdogTimeout, for dev = 1s"},
		{"redisson", "a.yml", "redisson: {lockWatchdogTimeout: 9000, retryAttempts: 4}\nhttp: {retryAttempts: 2}", "redisson.lockWatchdogTimeout = read; redisson.retryAttempts = read"},
		{k8s, "a.yml", "'https://u:hunter2@h': {retryPeriod: 4s}", "***.retryPeriod = read"},
		{k8s, "a.yml#b", "b: {leaseDuration: 9s}\nargs:\n- --retry-period={{ .Values.a }} # why", "b.leaseDuration = read; args.retry-period = .Values.a"},

		{k8s, "a.go", "if slow &&\n\tbig {\n\to.LeaseDuration = time.Hour\n} else {\n\to.RetryPeriod = time.Second\n}\no.RenewDeadline = time.Minute",
			"o.LeaseDuration, if slow&&big = read; o.RetryPeriod, if slow&&big else = read; o.RenewDeadline = read"},
		{k8s, "a.go", "switch size {\ncase 1:\ncase 2:\n\to.LeaseDuration = time.Hour\n}", "o.LeaseDuration, switch size case 2 = read"},
		{"redis-py", "a.py", "if key == 'hunter2':\n    r.lock('a', timeout=9)", "r.lock.timeout, if key==*** = read"},
		{"redis", "a.py", "if slow:\n    if r.set(k, v, nx=True, ex=9):\n        run()", "set.ex, in a lock call, if slow = read"},
		{"redis", "a.py#a", "def a():\n    r.set(k, v, nx=True, ex=9)\ndef b():\n    r.set(k, v, nx=True, ex=5)", "a.set.ex, in a lock call = read; b.set.ex, in a lock call = 5s"},
		{"redis-py", "a.py#a", "def a():\n    r.lock(k, 9)\ndef b():\n    r.lock(k, 5 + 1)", "a.r.lock.timeout = read; b.r.lock.timeout = sha256:"},
		{"redis-py", "a.py", "from filelock import FileLock\nFileLock(path, timeout=5)\nr.lock(k, 9)", "FileLock.timeout = 5s; r.lock.timeout = read"},
		{"redis-py", "a.py", "app_lock(k, timeout=5)\nr.lock(k, 9)", "app_lock.timeout = read; r.lock.timeout = read"},
		{"shedlock-jdbc", "A.java", `@SchedulerLock(name = "a", lockAtMostForString = "PT9S")`,
			"a.SchedulerLock.lockAtMostForString, in a lock call = read; a.SchedulerLock.lockAtMostForString = read"},
		{"bullmq", "a.js", "if (slow) o.lockDuration = 9000", "o.lockDuration, if (slow) = read"},
		{"bullmq", "a.js", "f({...(slow ? {lockDuration: 9000} : {})})", "lockDuration, slow ? = read"},

		{k8s, "a.yml", "args:\n{{- if .a }}\n{{- else }}\n- --lease-duration=9s\n{{- end }}\n- --retry-period=1s\nx: {{ .Values.renewDeadline }}",
			"args.lease-duration, if .a else = read; args.retry-period = read; Values.renewDeadline = sha256:"},
		{k8s, "a.yml", "leaseDuration: 9s\n---\nspring.profiles: dev\nleaseDuration: 9s", "leaseDuration = read; leaseDuration, for dev = read"},
		{k8s, "a.yml", "leaseDuration: 9s\n---\nspring.config.activate.on-cloud-platform: a\nleaseDuration: 9s", "leaseDuration = read; leaseDuration, for a = read"},
		{k8s, "a.yml#none", "leaseDuration: 9s\n---\nspring.config.activate.on-cloud-platform: a\nleaseDuration: 5s", "leaseDuration = read; leaseDuration, for a = 5s"},
		{k8s, "a.yml", "leaseDuration: 9s\n---\nspring.profiles: dev\nleaseDuration: 5s", "leaseDuration = read; leaseDuration, for dev = read"},
		{k8s, "a.yml", "leaseDuration: 9s\nleaseDurationOverride: 5s\n'-': 1", "leaseDuration = read; leaseDurationOverride = 5s"},
		{k8s, "a.yml", "a@b: {leaseDuration: 9s}", "***.leaseDuration = read"},
		{k8s, "a.yml#a", "a: {leaseDuration: 9s}\nb:\n  leaseDuration: '{{ .a }}s'", "a.leaseDuration = read; b.leaseDuration = sha256:"},
		{k8s, "a.yml#a", "a: {leaseDuration: 9s}\nb:\n  leaseDuration: '{{ f .a }}'", "a.leaseDuration = read; b.leaseDuration = sha256:"},
		{k8s, "a.yml#a", "a: {leaseDuration: 9s}\nb:\n  leaseDuration: '{{ .a }}{{ .a }}'", "a.leaseDuration = read; b.leaseDuration = sha256:"},
		{k8s, "a.yml#a", "a: {leaseDuration: 9s}\nb:\n  leaseDuration: ${T:5s}", "a.leaseDuration = read; b.leaseDuration = sha256:"},
		{"redisson", "a.yml#a", "a: {lockWatchdogTimeout: 1}\nb: {reconnectionDelay: hunter2}", "a.lockWatchdogTimeout = read; b.reconnectionDelay = sha256:"},
		{"redisson", "A.java", "l.lockAndGetToken(5, SECONDS);", "l.lockAndGetToken.leaseTime = read"},
		{"redisson", "A.java#a", "void a() {\n  l.lock(9, SECONDS);\n}\nl.lockAndGetToken(5, SECONDS);", "a.l.lock.leaseTime = read; l.lockAndGetToken.leaseTime = 5s"},
	} {
		name, selector, _ := strings.Cut(c.name, "#")
		got := listOccurrences(t, c.product, Folder{Dir: t.TempDir()}, File{Name: name, Text: []byte(c.text), Selector: selector})
		if !strings.HasPrefix(got, c.want) || strings.Count(got, ";") != strings.Count(c.want, ";") || strings.Contains(got, "hunter2") {
			t.Errorf("%q:\ngot  %s\nwant %s", c.text, got, c.want)
		}
	}
}

func TestSearchStaysInItsFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"in/a.yml", "in/deep/er/b.yml", "in/old/c.yml", "in/node_modules/d.yml", "out/e.yml"} {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(filepath.Base(name)[:1]+": {leaseDuration: 9s}"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for link, target := range map[string]string{"in/folder": "../out", "in/file.yml": "../out/e.yml"} {
		if err := os.Symlink(target, link); err != nil {
			t.Skip(err)
		}
	}
	const want = "a.leaseDuration = read; b.leaseDuration = 9s"
	if got := listOccurrences(t, "k8s-lease", Folder{Dir: "in", Exclude: []string{"in/old"}}, File{Name: "in/a.yml"}); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestValuesThatDependOnTheParser(t *testing.T) {
	const k8s = "k8s-lease"
	for _, s := range []scenario{
		one(k8s, "a.yml", "e: {leaseDuration: 90s}\nn: 2\ne: {enabled: true}", "a.yml:1: | line 3, on which YAML parsers differ"),
		one(k8s, "a.json", "{\"e\": {\"leaseDuration\": \"90s\"},\n\"e\": {}}", "a.json:1: | line 2"),
		one(k8s, "a.yml", "x: &x {leaseDuration: 20s}\ne:\n  leaseDuration: 90s\n  <<: *x", "a.yml:3: e.leaseDuration 90s may be replaced by line 4, on which YAML parsers differ"),
		one(k8s, "a.yml", "x-a: &x {env: {LEASE_DURATION: 20s}}\ne:\n  env: {}\n  <<: *x", "default / --lease-duration 20s"),
		one(k8s, "a.yml", "e: {leaseDuration: 90s}\ne: {leaseDuration: 90s}\nn: 1\nn: 2", "--lease-duration 90s"),
		one(k8s, "a.yml", "x-a: &x {retryPeriod: 4s}\ne:\n  leaseDuration: 90s\n  <<: *x", "--retry-period 4s / --lease-duration 90s --retry-period 4s"),
		one(k8s, "a.yml", "x-a: &x {env: {LEASE_DURATION: 90s}}\ne: {<<: *x, env: {TZ: UTC}}", "default / --lease-duration 90s | so the default applies"),
	} {
		s.check(t)
	}
}

func TestPinsOverruleGuesses(t *testing.T) {
	const (
		k8s     = "k8s-lease"
		limiter = "r.set(a, t, nx=True, ex=9)\nr.set(b, t, nx=True, px=100)"
		lease   = "set.ex, in a lock call"
		marker  = "set.px, in a lock call"
	)
	checkAll(t,
		one("symfony", "a.yml", "report: {ttl: 9}", "--ttl 9s").pinned("read report.ttl"),
		one("symfony", "a.yml", "ttl: 9", "a.yml: no option is pinned as read").pinned("ignored ttl"),
		one(k8s, "a.yml", components, "--lease-duration 60s --retry-period 5s").pinned("ignored web.election.leaseDuration"),
		one(k8s, "a.yml", "retryPeriod: 5s\nprobeRetryPeriod: 9s", "--retry-period 5s / --retry-period 9s").pinned("read probeRetryPeriod"),
		one(k8s, "a.yml", deployment("a", "{name: m, args: [--lease-duration=9s, --retry-period=1s]}"), "--retry-period 1s").
			pinned("ignored Deployment/a containers.m.args.lease-duration"),
		one("redis", "a.py", limiter, "--ttl 9s | alternatives: none.").pinned("read "+lease, "ignored "+marker),
		one("redis", "a.py", limiter, "--ttl 100ms / --ttl 9s").pinned("read "+lease, "read "+marker),
		redisPy("r.lock('a', 9)\nr.lock('b', 5)", "--ttl 9s | alternatives: none.").pinned("read r.lock.timeout", "ignored r.lock.timeout (2)"),

		// A suite without the pin of a call keeps its values, and a failure of that call is the result.
		one("redis", "a.py", "r.set(b, t, nx=True, px=100)", "--ttl 100ms / --ttl 9s").and("b.yml", "EX: 9").pinned("read EX"),
		one("redis", "a.py", "r.set(b, t, nx=True, px=100)", "--ttl 100ms / --ttl 9s").and("b.yml", "EX: 9").pinned("read EX", "read "+marker),
		nodeRedlock("const LOCK_DURATION = 9000\nredlock.acquire(keys, LOCK_DURATION * 2)", "--ttl 18000ms").pinned("read LOCK_DURATION"),
	)
}

// A gate fails if the value of an ignored place changes, so that value must stand for the whole place.
func TestPlacesInFolder(t *testing.T) {
	const given = "a.yml"
	workload := deployment("a", "{name: m, args: [--lease-duration=9s]}")
	const workloadPlace = "Deployment/a containers.m.args.lease-duration = read"
	for _, c := range []struct{ text, name, other, want string }{
		{"e: {leaseDuration: 9s}", "b.yml", "e: null", "e.leaseDuration = read; e = null"},
		{"e: {leaseDuration: 9s}", "b.yml", "e: {leaseDuration: '${T}'}", "e.leaseDuration = read; e.leaseDuration = $T"},
		{"e: {leaseDuration: 9s}", "b.yml", "e: {port: 1}", "e.leaseDuration = read"},
		{"e: {leaseDuration: 9s}", "b.yml", "leaseDuration: [\n# leaseDuration", "e.leaseDuration = read; leaseDuration = sha256:"},
		{"e: {leaseDuration: 9s}", "b.go", "c := C{LeaseDuration: time.Minute}", "e.leaseDuration = read; c.C.LeaseDuration = 1m"},
		{"leaseDuration: ${T:9s}", ".env", "T=5s\nU=5s", "leaseDuration = read; T = 5s"},
		{"args: [--lease-duration=9s]", "b.yml", "args: [--lease-duration=5s]", "args.lease-duration = read; args.lease-duration = 5s"},
		{workload, "b.yml", "- {op: remove, path: /spec/template}", workloadPlace + "; patch = sha256:"},
		{workload, "b.yml", "- {op: remove, path: /spec/replicas}", workloadPlace},
		{"{{- if .Values.e.on }}\nleaseDuration: 9s\n{{- end }}", "b.yml", "e: {on: true, off: false}\nf: {on: true}", "leaseDuration, if .Values.e.on = read; e.on, as a condition = true"},
		{"{{- if .Values.e.on }}\nleaseDuration: 9s\n{{- end }}", "b.yml", "e: {on: null}", "leaseDuration, if .Values.e.on = read; e.on, as a condition = null"},
		{"{{- if .Values.e.on }}\nleaseDuration: 9s\n{{- end }}", "b.yml", "e: {on: hunter2}", "leaseDuration, if .Values.e.on = read"},
		{"e: {leaseDuration: 9s}", "b.yml", "e:", "e.leaseDuration = read; e = null"},
		{"args: [--lease-duration=9s]", "b.yml", "args: [--retry-period=5s]", "args.lease-duration = read; args.retry-period = 5s; args (all) = sha256:"},
	} {
		writeFiles(t, given, c.text, c.name, c.other)
		got := listOccurrences(t, "k8s-lease", Folder{Dir: "."}, File{Name: given})
		if !strings.HasPrefix(got, c.want) || strings.Count(got, ";") != strings.Count(c.want, ";") {
			t.Errorf("%q beside %q:\ngot  %s\nwant %s", c.other, c.text, got, c.want)
		}
	}
}

func TestLocksOfOtherSourceFilesArePlaces(t *testing.T) {
	const locks = pythonClient + "def a():\n    r.lock('a', timeout=9)\ndef b():\n    r.lock('b')"
	for _, c := range []struct{ name, text, want string }{
		{"b.py", locks, "; a.r.lock.timeout = 9s; b.lock, a lock = none"},
		{"b.py", "r.lock('a', **options)", "; lock, a lock = hidden"},
		{"b.py", "LOCK_TIMEOUT = 9", "; LOCK_TIMEOUT = 9s"},
		{"b.py", "# r.lock('a')\nself.lock_timeout = limit", ""},
		{"b.py", `run("SET lock_timeout = '5s'")`, ""},
		{"test_b.py", locks, ""},
		{"vendor/b.py", locks, ""},
	} {
		writeFiles(t, "a.yml", "lock_timeout: 9", c.name, c.text)
		if got := listOccurrences(t, "redis-py", Folder{Dir: "."}, File{Name: "a.yml"}); got != "lock_timeout = read"+c.want {
			t.Errorf("%s with %q: got %s", c.name, c.text, got)
		}
	}
}

func TestDoubtIsNotAboutThePinThatLeavesOutItsPart(t *testing.T) {
	s := one("k8s-lease", "a.yml", deployment("a", "{name: csi-attacher, args: [--leader-election-namespace=a]}"), "")
	settings, files := s.request([]string{s.args})
	places, _, err := Occurrences(t.Context(), []Check{{settings, files}}, Folder{})
	if err != nil || len(places) != 2 || len(settings.Doubts) != 1 {
		t.Fatalf("got the places %v, the doubts %v and the error %v", places, settings.Doubts, err)
	}
	about := filter(places, report.Doubt{Places: settings.Doubts[0].Places}.IsAbout)
	if len(about) != 1 || strings.Contains(about[0].Key, string(withDefault)) {
		t.Errorf("the doubt is about %v", about)
	}
}
