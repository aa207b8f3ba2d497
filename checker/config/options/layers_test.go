package options

import (
	"strings"
	"testing"
)

func deployment(name, containers string) string {
	return "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " + name + "}\nspec: {template: {spec: {containers: [" + containers + "]}}}\n"
}

func service(text string) string { return "services:\n  web:\n    " + text }

func configMap(text string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: m}\ndata:\n  c.yaml: |\n    " + text + "\n"
}

func TestLayers(t *testing.T) {
	const k8s, base = "k8s-lease", "election:\n  leaseDuration: 60s\n  renewDeadline: 40s\n"
	args := "{name: m, args: [--leader-elect-lease-duration=60s]}"
	for _, s := range []scenario{
		two(k8s, ".yaml", base, "election: {leaseDuration: 90s}", "--lease-duration 90s --renew-deadline 40s | a.yaml:2: leaseDuration 60s is overridden by b.yaml:1"),
		two(k8s, ".yaml", "leaseDuration: hunter2", "leaseDuration: 90s", "--lease-duration 90s | a.yaml:1: leaseDuration is overridden"),
		two(k8s, ".yaml", base, "election: {leaseDuration: '{{ .x }}'}", "b.yaml:1: leaseDuration is an unresolved placeholder"),
		two(k8s, ".env", "LEASE_DURATION=60s", "LEASE_DURATION=90s", "--lease-duration 90s"),
		two(k8s, ".json", `{"a": {"leaseDuration": "60s"}}`, `{"a": {"leaseDuration": "90s"}}`, "--lease-duration 90s"),
		two(k8s, ".yaml", "leaderElect: false\n"+base, "leaderElect: true", "default / --lease-duration 60s --renew-deadline 40s"),
		two("patroni", ".yml", "db: {ttl: 30, loop_wait: 5}", "db: {ttl: 60}", "--loop-wait 5s --ttl 1m"),
		two("redisson", ".yml", "lockWatchdogTimeout: ${t.ms}\nt: {ms: 1000}", "t: {ms: 9000}", "--ttl 9s | (from b.yml:1)"),
		{k8s, map[string]string{"a.yml": "x: {leaseDuration: 20s}", "b.properties": "x.leaseDuration=30s", "c.toml": "[x]\nleaseDuration = '40s'"},
			"a.yml b.properties c.toml", "--lease-duration 40s | 20s is overridden by c.toml:2 | 30s is overridden by c.toml:2"},

		// Any other difference is a conflict.
		two(k8s, ".yaml", base, "other: {leaseDuration: 90s}", "--lease-duration 60s --renew-deadline 40s / --lease-duration 90s / --lease-duration 90s --renew-deadline 40s"),
		two(k8s, ".yaml", base, "election: {lease-duration: 90s}", "--lease-duration 60s --renew-deadline 40s / --lease-duration 90s --renew-deadline 40s"),
		two(k8s, ".yaml", deployment("a", args), deployment("b", strings.Replace(args, "60", "90", 1)), "--lease-duration 60s / --lease-duration 90s"),
		two(k8s, ".yaml", deployment("'{{ .a }}'", args), deployment("'{{ .a }}'", strings.Replace(args, "60", "90", 1)), "--lease-duration 60s / --lease-duration 90s"),
		two(k8s, ".yaml", deployment("a, namespace: x", args), deployment("a, namespace: y", strings.Replace(args, "60", "90", 1)), "--lease-duration 60s / --lease-duration 90s"),
		two(k8s, ".yaml", "- leaseDuration: 60s", "- leaseDuration: 90s", "--lease-duration 60s / --lease-duration 90s"),
		two(k8s, ".go", "c := C{LeaseDuration: time.Minute}", "c := C{LeaseDuration: time.Hour}", "--lease-duration 1m / --lease-duration 1h"),
		two(k8s, ".sh", "run --lease-duration=60s", "run --lease-duration=90s", "--lease-duration 60s / --lease-duration 90s"),
		two(k8s, ".xml", "<r><b id='x'><leaseDuration>60s</leaseDuration></b></r>", "<r><b id='y'><leaseDuration>90s</leaseDuration></b></r>", "--lease-duration 60s / --lease-duration 90s"),

		// Helm does not split a dotted key. Spring does, and ignores case and dashes.
		two(k8s, ".yaml", base, "election.leaseDuration: 90s", "--lease-duration 60s --renew-deadline 40s / --lease-duration 90s / --lease-duration 90s --renew-deadline 40s | !#L"),
		two(k8s, ".yaml", "election.leaseDuration: 20s", "election: {leaseDuration: 90s}", "--lease-duration 20s / --lease-duration 90s"),
		two(k8s, ".yaml", "election: {renewDeadline: 9s}", "election.leaseDuration: 90s", "--renew-deadline 9s / --lease-duration 90s / --lease-duration 90s --renew-deadline 9s"),
		two(k8s, ".yaml", "election.leaseDuration: 20s", "election.leaseDuration: 90s", "--lease-duration 90s"),
		two("redisson", ".yml", "spring: {a: 1}\nr: {lockWatchdogTimeout: 9000}", "r.lock_watchdog_timeout: 1000", "--ttl 1s | 9000 is overridden by b.yml:1"),
		{"redisson", map[string]string{"application.yml": "myApp: {lockWatchdogTimeout: 9000}", "application-eu.properties": "my-app.lock-watchdog-timeout=1000"},
			"application.yml application-eu.properties", "--ttl 1s"},

		// Compose fills in a variable before any container exists.
		one(k8s, "a.yml", service("environment: {T: 90s, LEASE_DURATION: '${T:-20s}'}"), "--lease-duration 20s | is only a default"),
		one(k8s, "a.yml", service("command: run --lease-duration=${T}\n  db: {environment: [T=90s]}"), "a.yml:3: lease-duration is an unresolved placeholder"),
		{k8s, map[string]string{"a.yml": service("environment: ['LEASE_DURATION=${T:-20s}']"), ".env": "T=40s"}, "a.yml .env", "--lease-duration 40s"},
		{k8s, map[string]string{"a.yml": service("{env_file: web.env, command: '--lease-duration=${T:-20s}'}"), "web.env": "T=40s"}, "a.yml web.env", "--lease-duration 20s / --lease-duration 40s"},
		two(k8s, ".yml", "leaseDuration: ${T:20s}", service("environment: [T=40s]"), "--lease-duration 40s"),
		two(k8s, ".yml", service("environment: [LEASE_DURATION=60s]"), service("environment: [LEASE_DURATION]"), "b.yml:3: LEASE_DURATION is an unresolved placeholder"),
		two(k8s, ".yml", service("environment: [OPTS=-DleaseDuration=60s]"), service("environment: [OPTS]"), "b.yml:3: services.web.environment.OPTS is an unresolved placeholder"),
		one(k8s, "a.yml", deployment("a", "{name: m, args: [--lease-duration=$(T)]}, {name: n, env: [{name: T, value: 90s}]}"), "a.yml:4: | placeholder"),
		one(k8s, "a.yml", deployment("a", "{name: m, args: [--lease-duration=$(T)], env: [{name: T, value: 90s}]}"), "--lease-duration 90s"),

		// A list or string is replaced as a whole, and null removes a key.
		two(k8s, ".yaml", "args: [--lease-duration=60s, --retry-period=5s]", "args: [--lease-duration=90s]", "--lease-duration 90s | retry-period 5s is dropped, because b.yaml:1 replaces args"),
		two(k8s, ".yaml", "extraEnv: [{name: LEASE_DURATION, value: 60s}]", "extraEnv: []", " | is dropped | so the default applies"),
		two(k8s, ".yaml", configMap("{leaseDuration: 60s, retryPeriod: 5s}"), configMap("leaseDuration: 90s"), "--lease-duration 60s --retry-period 5s / --lease-duration 90s / --lease-duration 90s --retry-period 5s"),
		two(k8s, ".yaml", base, "election: {renewDeadline: null}", "--lease-duration 60s | because b.yaml:1 removes renewDeadline"),
		two(k8s, ".yaml", base, "election: ~", " | because b.yaml:1 removes election"),
		two(k8s, ".yaml", base, "election: {}", "--lease-duration 60s --renew-deadline 40s"),
		two(k8s, ".yaml", base, "election:\n#  leaseDuration: 1s", "b.yaml:1: election is empty"),

		// Kubernetes merges named items, and Compose an environment.
		two(k8s, ".yaml", deployment("a", args), deployment("a", "{name: m, image: i}, {name: n}"), "--lease-duration 60s"),
		two(k8s, ".yaml", deployment("a", args), deployment("a, namespace: y", "{name: m, args: [--leader-elect-lease-duration=90s]}"), "--lease-duration 60s / --lease-duration 90s"),
		two(k8s, ".yaml", deployment("a", "{name: m, env: [{name: LEASE_DURATION, value: 60s}, {name: RETRY_PERIOD, value: 5s}]}"),
			deployment("a", "{name: m, env: [{name: LEASE_DURATION, value: 90s}]}"), "--lease-duration 60s --retry-period 5s / --lease-duration 90s / --lease-duration 90s --retry-period 5s"),
		two(k8s, ".yml", service("environment: [LEASE_DURATION=60s, RETRY_PERIOD=5s]"), service("environment: {LEASE_DURATION: 90s}"), "--lease-duration 90s --retry-period 5s"),
		two(k8s, ".yml", service("environment: [LEASE_DURATION=60s, RETRY_PERIOD=5s]"), service("environment: !override [LEASE_DURATION=90s]"), "--lease-duration 90s"),
		two(k8s, ".yml", service("environment: [LEASE_DURATION=60s, OPTS=-Xmx1g -DretryPeriod=5s]"), service("environment: [OPTS=-Xmx2g]"), "--lease-duration 60s"),
		two(k8s, ".yml", service("command: run --lease-duration 60s"), service("command: [run]"), " | replaces command"),
	} {
		s.check(t)
	}
}

func TestPrecedence(t *testing.T) {
	const k8s = "k8s-lease"
	const jobs = "@EnableSchedulerLock(defaultLockAtMostFor = \"10m\")\nclass A {\n  @SchedulerLock(lockAtMostFor = \"2h\", name = \"backup\")\n  fun a() {}\n"
	for _, s := range []scenario{
		// Merge keys.
		one("patroni", "a.yml", "x-dcs: &d {ttl: 25, loop_wait: 5}\ndcs: {<<: *d, ttl: 70}", "--loop-wait 5s --ttl 25s / --loop-wait 5s --ttl 1m10s | !template"),
		one(k8s, "a.yml", "web: &w {leaseDuration: 20s}\napi: {<<: *w, leaseDuration: 90s}", "--lease-duration 20s / --lease-duration 90s"),
		one(k8s, "a.yml#web", "web: &w {leaseDuration: 20s}\napi: {<<: *w, leaseDuration: 90s}", "--lease-duration 20s"),
		one(k8s, "a.yml", "_a: &a {leaseDuration: 20s}\n_b: &b {leaseDuration: 30s}\nc: {<<: [*a, *b]}", "--lease-duration 20s / --lease-duration 30s"),
		one(k8s, "a.yml", "_a: &a {leaseDuration: 20s}\n_b: &b {<<: *a}\nc: {<<: *b, leaseDuration: 40s}", "--lease-duration 20s / --lease-duration 40s"),
		one(k8s, "a.yml", "base: &b {e: {leaseDuration: 20s, retryPeriod: 5s}}\nc: {<<: *b, e: {leaseDuration: 40s}}", "--lease-duration 20s --retry-period 5s / --lease-duration 40s / --lease-duration 40s --retry-period 5s"),
		one(k8s, "a.yml", "base: &b {leaseDuration: 20s}\nc: {<<: *b}\nd: {<<: *b, leaseDuration: 40s}", "--lease-duration 20s / --lease-duration 40s"),
		one(k8s, "a.yml", "services:\n  a: &a {leaseDuration: 20s}\n  b: {<<: *a, leaseDuration: 40s}", "--lease-duration 20s / --lease-duration 40s"),
		one("symfony", "a.yml", "lock: &l {ttl: 20}\ncache: {<<: *l, ttl: 900}", "--ttl 20s"),

		// A job and its default.
		one("shedlock-jdbc", "A.kt", jobs+"}", "--lock-at-most-for 2h | of the job backup | !caveat | is not used, because each job has a value of its own"),
		one("shedlock-jdbc", "A.kt", jobs+"  @SchedulerLock(name = \"mail\")\n  fun b() {}\n}", "--lock-at-most-for 10m / --lock-at-most-for 2h"),
		one("sqs", "a.yml", "provider: {timeout: 600}\nfunctions: {a: {timeout: 9}, b: {handler: h}}", "--work 10m / --work 9s"),
		one("shedlock-jdbc", "A.kt#mail", jobs+"  @SchedulerLock(name = \"mail\")\n  fun b() { c.usingDbTime() }\n}", "--clock database --lock-at-most-for 10m"),
		one("shedlock-jdbc", "A.kt#EnableSchedulerLock", jobs+"}", "--lock-at-most-for 10m"),
		two("shedlock-redis", ".java", `@EnableSchedulerLock(defaultLockAtMostFor = "10m")`, `@SchedulerLock(name = "x", lockAtMostFor = "1m")`, "--ttl 1m | is not used, because each job has a value of its own"),
		one("shedlock-jdbc", "a.yml", "shedlock: {defaults: {lock-at-most-for: 10m}}\nmail: {lock-at-most-for: 1m}", "--lock-at-most-for 1m / --lock-at-most-for 10m"),
		one("sqs", "a.yml", "provider: {timeout: 6}\nfunctions: {f: {timeout: 20, events: [{sqs: {maximumBatchingWindow: 3}}]}}", "--buffer 3s --work 20s | is not used, because each job has a value of its own"),
		one("sqs", "a.tf", "resource \"aws_lambda_event_source_mapping\" \"m\" {\n  maximum_batching_window_in_seconds = 3\n}", "--buffer 3s"),

		// An exact key and a longer one.
		one(k8s, "a.yml", "e: {retryPeriod: 5s}\nprobeRetryPeriod: 9s", "--retry-period 5s / --retry-period 9s"),
		one(k8s, "a.yml", "retryPeriod: 5s\nprobeRetryPeriod: hunter2", "a.yml:2: probeRetryPeriod: want a duration with its unit, such as 30s or PT30S | --config 'a.yml#not:probe'"),
		one(k8s, "a.yml", "args: [--leader-elect-retry-period=5s, --probe-retry-period=9s]", "--retry-period 5s / --retry-period 9s"),
		one(k8s, "a.yml", "e: {leaseDuration: 60s}\nprobeRetryPeriod: 9s", "--retry-period 9s / --lease-duration 60s / --lease-duration 60s --retry-period 9s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\nREDISSON_LOCK_WATCHDOG_TIMEOUT: 1000", "--ttl 1s / --ttl 9s"),

		// A switch belongs to its component.
		one(k8s, "a.yml", "a: {leaderElection: {leaseDuration: 60s}}\nb: {leaderElection: {enabled: false}}", "?a.yml:2: leaderElection.enabled: must be true, because without it there is no lock | \n--lease-duration 60s; | --config 'a.yml#not:b'"),
		one(k8s, "a.yml", deployment("a", "{args: [--lease-duration=60s]}")+"---\n"+deployment("b", "{args: [--leader-elect=false]}"), "?a.yml:9: leader-elect: must be true, because without it there is no lock | \n--lease-duration 60s; | --config 'a.yml#not:Deployment/b'"),
		one(k8s, "a.yml", "a: {args: [--leader-elect=false], config: {leaseDuration: 60s}}", "?a.yml:1: leader-elect: must be true, because without it there is no lock | \n--lease-duration 60s; | --config 'a.yml#not:a.args'"),
		one(k8s, "a.yml", "leaderElect: false\na: {leaseDuration: 60s}", "?a.yml:1: leaderElect: must be true, because without it there is no lock | \n--lease-duration 60s; | --config 'a.yml#not:leaderElect'"),
		one(k8s, "a.yml", "leaderElection: {leaseDuration: 60s}\ncontroller: {leaderElection: {enabled: false}}", "?a.yml:2: leaderElection.enabled: must be true, because without it there is no lock | \n--lease-duration 60s; | --config 'a.yml#not:controller'"),
		one(k8s, "a.yml", "leaderElection: {leaseDuration: 60s}\nwebhook: {leaderElection: {enabled: false}}", "?a.yml:2: leaderElection.enabled: must be true, because without it there is no lock | \n--lease-duration 60s; | --config 'a.yml#not:webhook'"),

		// Other software has ticks and session limits too.
		one("curator", "a.properties", "zk.session.timeout.ms=30000\nphysics.tickTime=20", "--session-timeout 30s"),
		one("curator", "a.properties", "zookeeper.session.timeout.ms=30000\ngroup.max.session.timeout.ms=9000", "--session-timeout 30s"),
		one("curator", "a.yml", "x: {tickTime: 500, initLimit: 5}", "--max-session-timeout 10s --min-session-timeout 1s --tick 500ms"),
		one("curator", "a.yml", "x: {tickTime: 500, sessionTimeoutMs: 9000}", "--max-session-timeout 10s --min-session-timeout 1s --session-timeout 9s --tick 500ms"),
		one("curator", "a.yml", "x: {env: [{name: ZOO_TICK_TIME, value: 500}]}", "--max-session-timeout 10s --min-session-timeout 1s --tick 500ms"),
		one("curator", "a.yml", "spec: {config: {tickTime: 500}}", "--max-session-timeout 10s --min-session-timeout 1s --tick 500ms"),

		one("patroni", "a.yml", "ttl: 0100", "a.yml:1: ttl: a number with a leading 0"),
		one("pg-advisory", "a.conf", "tcp_keepalives_idle = 010", "a.conf:1: tcp_keepalives_idle: a number with a leading 0"),
		one("patroni", "a.yml", "loop_wait: 05", "--loop-wait 5s"),
		one("bullmq", "a.yml", "a: {stalledInterval: 1000}\nb: {stalledInterval: 9000}", "default / default"),
		one(k8s, "a.yml", "e: {retryPeriod: 5s}\nprobeLeaseDuration: 9s\nprobeRenewDeadline: 3s", "--retry-period 5s / --lease-duration 9s --renew-deadline 3s / --lease-duration 9s --renew-deadline 3s --retry-period 5s"),
		one(k8s, "a.go", "c := C{RetryPeriod: time.Second}\nd := D{ProbeLeaseDuration: time.Minute}", "--retry-period 1s / --lease-duration 1m / --lease-duration 1m --retry-period 1s"),
		one(k8s, "a.yml", "retryPeriod: 5s\nrenewRetryPeriod: 9s", "--retry-period 5s / --retry-period 9s"),
		one(k8s, "a.go", "const leaseDuration = time.Minute\nvar c = C{LeaseDuration: time.Minute, RetryPeriod: time.Second}", "--lease-duration 1m / --lease-duration 1m --retry-period 1s"),
		one("shedlock-jdbc", "A.kt", strings.Replace(jobs, "10m", "2h", 1)+"}", "--lock-at-most-for 2h | !is the default"),
	} {
		s.check(t)
	}
}

func TestVariables(t *testing.T) {
	const k8s, unresolved = "k8s-lease", "a.yml:1: | unresolved placeholder"
	yaml := func(text, want string) scenario { return one(k8s, "a.yml", text, want) }
	checkAll(t,
		yaml("leaseDuration: ${t:5s}\nt: 9s", "--lease-duration 9s"),
		yaml("leaseDuration: ${t:5s}\ncache: {t: 9s}", "--lease-duration 5s"),
		yaml("leaseDuration: ${t:5s}\nt: {a: 9s}", "--lease-duration 5s"),
		yaml("leaseDuration: ${T:5s}\nnote: try T=9s", "--lease-duration 5s"),
		yaml("leaseDuration: ${T:5s}\nenv: {T: 9s}", "--lease-duration 9s"),
		yaml("leaseDuration: ${APP_T:5s}\nx: {app: {t: 9s}}", "--lease-duration 9s"),
		yaml("leaseDuration: ${T:5s}\nenv: {T: '${T}'}", "--lease-duration 5s"),
		yaml("leaseDuration: ${T:5s}\nenv: {T: '${U}'}", unresolved),
		yaml("leaseDuration: ${a.t}\na: {t: '${U:9s}'}", "--lease-duration 9s | is only a default"),
		yaml("leaseDuration: ${a.t}\na: {t: '${U:9s}'}\nenv: {U: 8s}", "--lease-duration 8s"),
		yaml("leaseDuration: ${a.t}\na: {t: '${a.u:9s}', u: '${a.t:9s}'}", unresolved),
		yaml("leaseDuration: ${T:5s}\na: {T: 9s}\nb: {T: 9s}", "--lease-duration 9s"),
		yaml("leaseDuration: ${T:5s}\na: {T: 9s}\nb: {T: 8s}", "--lease-duration 8s / --lease-duration 9s"),
		yaml("leaseDuration: ${T:5s}", unresolved).and("b.py", "T = '9s'"),
		yaml(service("command: --lease-duration=${T:-5s}\nT: 9s"), "--lease-duration 5s"),
		yaml(service("command: --lease-duration=${T:-5s}"), "--lease-duration 5s").and("b.ini", "[a]\nT=9s"),
		yaml(service("command: --lease-duration=${T:-5s}"), "--lease-duration 5s").and(".env", "t=9s"),
		yaml(deployment("a", "{name: m, args: [--lease-duration=$(T)]}")+"---\n"+configMap("T: 9s"), "--lease-duration 9s"),
		yaml(service("command: --lease-duration=${a.t:5s}\na: {t: 9s}"), "--lease-duration 9s"),
		yaml("containers: [{name: m, args: [--lease-duration=$(T)]}, {name: n, env: {T: 9s}}]", "--lease-duration 9s"),
		yaml("containers: [{name: m, args: [--lease-duration=$(T)]}, {name: n, env: {T: 9s}}]\napiVersion: v1\nkind: Pod", unresolved),
		yaml("containers: [{name: m, args: [--lease-duration=$(T)]}]\ninitContainers: [{name: n, env: {T: 9s}}]\napiVersion: v1\nkind: Pod", unresolved),
		yaml("leaseDuration: ${T:5s}", "--lease-duration 5s").and("b.py", "x.T()"),
	)
}
