package options

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// TestWriteBack puts a new value in the place of each source, and reads the file again.
func TestWriteBack(t *testing.T) {
	const k8s = "k8s-lease"
	for _, s := range []scenario{
		one(k8s, "a.yml#e", "e: {ünused: 60s, lease-duration: \"60s\"}", "a.yml:1:35 lease-duration 60s -> 5400s"),
		one(k8s, "a.yml", "leaseDuration:\n  1m30s", "a.yml:2:3 leaseDuration 1m30s -> 5400s"),
		one(k8s, "a.yml", "leaseDurationSeconds: 137", "a.yml:1:23 leaseDurationSeconds 137 s -> 5400"),
		one(k8s, "a.yml", "args:\n- --lease-duration\n- 2m", "a.yml:3:3 lease-duration 2m -> 90m"),
		one(k8s, "a.yml", "env:\n- name: LEASE_DURATION\n  value: 2h", "a.yml:3:10 LEASE_DURATION 2h -> 5400s"),
		one(k8s, "a.yml", configMap("leaseDuration: 9s"), "a.yml:6:20 leaseDuration 9s -> 5400s"),
		one(k8s, "a.conf", "leaseDuration = 30 seconds", "a.conf:1:17 leaseDuration 30 seconds -> 5400 seconds"),
		one(k8s, "a.xml", "<leaseDuration>\n  9s\n</leaseDuration>", "a.xml:2:3 leaseDuration 9s -> 5400s"),
		one(k8s, "a.go", "c := C{LeaseDuration: 15 * time.Second}", "a.go:1:23 LeaseDuration 15 * time.Second -> 5400 * time.Second"),
		one(k8s, "a.go", "c := C{LeaseDuration: time.Minute}", "a.go:1:23 LeaseDuration time.Minute -> 90 * time.Minute"),
		one(k8s, "a.go", "const n = 15\nvar c = C{LeaseDuration: time.Second * n}", "a.go:1:11 n 15 -> 5400"),
		one(k8s, "a.go", "d := flag.Duration(\"d\", 9*time.Second, \"hunter2\")\nc := C{LeaseDuration: *d}", "a.go:1:25 d 9*time.Second -> 5400*time.Second"),
		one("bullmq", "a.js", "f({lockDuration: 1000 * 60 * 5})", "a.js:1:18 lockDuration 1000 * 60 * 5 ms -> 1000 * 60 * 90"),
		one("bullmq", "a.js", "const MINUTE = 60_000\nf({lockDuration: 5 * MINUTE})", "a.js:2:18 lockDuration 5 * MINUTE ms -> 90 * MINUTE"),
		one("bullmq", "a.json", `{"lockDuration": 9000}`, "a.json:1:18 lockDuration 9000 ms -> 5400000"),
		one("redisson", "A.java", "l.tryLock(9, 9L, SECONDS);", "A.java:1:14 leaseTime 9L, SECONDS -> 5400L, SECONDS"),
		one("redisson", "a.properties", "lockWatchdogTimeout=${t.ms}\nt.ms=9000", "a.properties:2:6 ms 9000 ms -> 5400000"),
		one("node-redlock", "a.js", "redlock.acquire(keys, (60 - 5) * 1000)", "a.js:1:23 acquire.duration (60 - 5) * 1000 ms -> 5400000"),
		one("redislock", "a.go", "l.Obtain(ctx, key, 9*time.Second, nil)", "a.go:1:20 Obtain.ttl 9*time.Second ns -> 5400*time.Second"),
		one("redis", "a.js", "r.set(key, token, 'NX', 'EX', '9')", "a.js:1:32 set.EX 9 s -> 5400"),
		one("redis-py", "a.py", "r.lock('9', 9)", "a.py:1:13 lock.timeout 9 s -> 5400"),
		one("shedlock-jdbc", "A.java", `@SchedulerLock(name = "a", lockAtMostFor = "PT45S")`, "A.java:1:45 lockAtMostFor PT45S ms -> PT1H30M"),
		one("shedlock-jdbc", "a.yml", "lock-at-most-for: ${LIMIT:5m}", "a.yml:1:27 lock-at-most-for 5m ms -> 90m"),
		one("shedlock-jdbc", "A.java", `@SchedulerLock(lockAtMostFor = "${a.b:PT5M}")`, "A.java:1:39 lockAtMostFor PT5M ms -> PT1H30M"),
		one("mongodb", "a.json", `{"DistributedLockLifetime": "00:00:30"}`, "a.json:1:30 DistributedLockLifetime 00:00:30 -> 01:30:00"),
		one("pg-advisory", "a.conf", "tcp_user_timeout = '2min'", "a.conf:1:21 tcp_user_timeout 2min ms -> 90min"),
		one("bullmq", "a.yml", "lockDuration: !!int 9 # 9", "a.yml:1:21 lockDuration 9 ms -> 5400000"),
		one("bullmq", "a.yml", "lockDuration: &a9 9", "a.yml:1:19 lockDuration 9 ms -> 5400000"),
		one("bullmq", "a.yml", "lockDuration: &9_09z 9", "a.yml:1:22 lockDuration 9 ms -> 5400000"),
		one("sqs", "a.tf", "visibility_timeout_seconds = 30", "a.tf:1:30 visibility_timeout_seconds 30 s -> 5400"),
	} {
		const value = 90 * time.Minute
		source := onlySource(t, s)
		text, _ := source.Notation.Write(value)
		got := strings.Join(strings.Fields(fmt.Sprintf("%s:%d:%d %s %s %s -> %s", source.File, source.Line, source.Column, source.Key, source.Text, source.Unit, text)), " ")
		if got != s.want {
			t.Errorf("got  %s\nwant %s", got, s.want)
			continue
		}
		s.files[source.File] = rewrite(s.files[source.File], source, text)
		if d, _ := time.ParseDuration(onlySource(t, s).Value); d != value {
			t.Errorf("%q is read as %s", s.files, d)
		}
	}
}

func onlySource(t *testing.T, s scenario) report.Source {
	t.Helper()
	settings, err := s.read(strings.Fields(s.args))
	if err != nil || len(settings.Sources) != 1 {
		t.Fatalf("%q: %v, %+v", s.files, err, settings.Sources)
	}
	return settings.Sources[0]
}

func rewrite(text string, s report.Source, value string) string {
	lines := strings.SplitAfterN(text, "\n", s.Line)
	rest := []rune(lines[s.Line-1])
	lines[s.Line-1] = string(rest[:s.Column-1]) + value + strings.TrimPrefix(string(rest[s.Column-1:]), s.Text)
	return strings.Join(lines, "")
}

func TestNotationKeepsToItsStep(t *testing.T) {
	for text, want := range map[string]string{"45 * 1000": "", "45000": "1500", "0 * 1000": "", `"45 s"`: "", `"45s"`: "1500ms", `"PT45S"`: "PT1.5S", `"00:00:45"`: "00:00:01.500"} {
		source := onlySource(t, one("bullmq", "a.js", "f({lockDuration: "+text+"})", ""))
		if got, ok := source.Notation.Write(1500 * time.Millisecond); got != want || ok != (want != "") {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestErrorsHavePlaces(t *testing.T) {
	for _, s := range []scenario{
		one("k8s-lease", "a.yml#e", "e:\n  leaseDuration: hunter2", "a.yml:2:3 leaseDuration "),
		one("k8s-lease", "a.yml", "\nleaseDuraton: 9s", "a.yml:2:1 leaseDuraton "),
		two("k8s-lease", ".yml", service("environment: [LEASE_DURATION=60s]"), service("environment: [LEASE_DURATION]"), "b.yml:3:19 LEASE_DURATION "),
	} {
		_, err := s.read(strings.Fields(s.args))
		e, ok := errors.AsType[*report.SourceError](err)
		if !ok {
			t.Fatalf("%q: got %v", s.files, err)
		}
		if at := e.Sources[0]; fmt.Sprintf("%s:%d:%d %s %s", at.File, at.Line, at.Column, at.Key, at.Text) != s.want {
			t.Errorf("got %+v, want %s", at, s.want)
		}
	}
}

func TestBlame(t *testing.T) {
	s := two("k8s-lease", ".yml", "leaseDuration: 9s\nretryPeriod: 1s", "renewDeadline: 20s", "")
	settings, _ := s.read(strings.Fields(s.args))
	for _, c := range []struct {
		flag string
		err  error
		want string // the keys; an overlay comes first
	}{
		{"retry-period", errors.New("no"), "retryPeriod"},
		{"max-pause", errors.New("no"), ""},
		{"lease-duration", &murphi.DurationError{Flags: []string{"lease-duration", "renew-deadline"}}, "renewDeadline leaseDuration"},
	} {
		var keys []string
		if blamed := Blame(settings.Sources, c.flag, c.err); blamed != nil {
			for _, source := range blamed.Sources {
				keys = append(keys, source.Key)
			}
		}
		if got := strings.Join(keys, " "); got != c.want {
			t.Errorf("--%s: got %q, want %q", c.flag, got, c.want)
		}
	}
}

// FuzzReadFiles checks that a source points at its text, and that a suggestion can be followed.
func FuzzReadFiles(f *testing.F) {
	f.Add(components, "web: {election: null}", "web")
	f.Add(profiles, "%dev.lockWatchdogTimeout=${T:5}", "dev.a")
	f.Add("base: &b {leaseDuration: 9s}\nc: {<<: *b, leaseDuration: 5s}", deployment("a", "{name: m, args: [--lease-duration=20s]}"), "L1")
	f.Add("const T = 5 * 1000\nf({leaseDurationMs: T, lockWatchdogTimeout: 2 * T})", `@SchedulerLock(name = "a", lockAtMostFor = "5m")`, "a")
	f.Add("provider: {timeout: 6}\nfunctions: {a: {timeout: 5}, b: {timeout: 9}}", "A_LEASE_DURATION=1s\nB_LEASE_DURATION=2s", "")
	f.Add(deployment("a", "{name: m, args: [--leader-elect, --lease-duration, 20s]}"), "- {op: remove, path: /spec/template/spec/containers/0/args/2}\n- {$patch: delete}", "a")
	f.Add("services: {a: {image: p, environment: [PATRONI_TTL=${T:-5}]}, b: {image: p}}", "spring.profiles: {include: a, group: {a: [b]}}\n"+onKubernetes, "a")
	f.Add("consul: {host: a}\nttl: 30\nuse_proxies: true", "o := {LockDelay: 0, MonitorRetries: 3, MonitorRetryTime: f()}", "consul")
	f.Add("import org.redisson.api.RLock\nfun a(l: RLock) {\n  l.lock(9, SECONDS)\n}\nfun b(l: RLock) {\n  l.lock()\n}", "lockWatchdogTimeout=5000", "b")
	f.Fuzz(func(t *testing.T, a, b, selector string) {
		for _, names := range [][2]string{{"a.yml", "b.yml"}, {"a.kt", "b.properties"}, {"a.go", "b.rb"}} {
			for _, product := range []string{"k8s-lease", "redisson", "shedlock-jdbc", "sqs", "patroni", "consul-go"} {
				s := scenario{product: product, files: map[string]string{names[0]: a, names[1]: b}, args: names[0] + " " + names[1]}
				_, _ = s.read([]string{names[0] + "#" + selector, names[1]}) // must not panic
				settings, err := s.read(names[:])
				for _, source := range settings.Sources {
					text := s.files[source.File]
					if source.Column > 0 && isPlainASCII(text) && rewrite(text, source, source.Text) != text {
						t.Errorf("%+v is not in %q", source, text)
					}
				}
				if err == nil || !isPlainASCII(a+b) || strings.ContainsAny(a+b, "'") {
					continue
				}
				for _, args := range suggestions(err) {
					if _, next := s.read(args); next != nil && (next.Error() == err.Error() || strings.Contains(next.Error(), "has that name")) {
						t.Errorf("after %v\n%q gives %v", err, args, next)
					}
				}
			}
		}
	})
}

func isPlainASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r > '~' || r < ' ' && r != '\n' })
}

func TestValueIsNotFoundInsideWord(t *testing.T) {
	for text, want := range map[string]int{"9": 0, "a9 9": 3, "z9 Z9 A9 9": 9, "09 99 9": 6, "_9 9s 9": 6, "{9": 1, ":9": 1, "@9": 1, "/9": 1, "19": -1} {
		if got := indexWord(text, "9"); got != want {
			t.Errorf("%q: got %d, want %d", text, got, want)
		}
	}
}
