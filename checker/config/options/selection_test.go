package options

import (
	"errors"
	"strings"
	"testing"

	"lockcheck/checker/report"
)

const (
	components = "api:\n  election: {leaseDuration: 60s, retryPeriod: 5s}\nweb:\n  election: {leaseDuration: 30s}\n"
	profiles   = "lockWatchdogTimeout: 9000\n---\nspring: {config: {activate: {on-profile: dev}}}\nlockWatchdogTimeout: 600000\n" +
		"---\nspring.config.activate.on-profile: [prod, eu-west]\nport: 1\n"
	onKubernetes = "---\nspring.config.activate.on-cloud-platform: kubernetes\nlockWatchdogTimeout: 2000\n"
)

func TestSelectors(t *testing.T) {
	const k8s = "k8s-lease"
	documents := deployment("a", "{name: m, args: [--lease-duration=20s]}, {name: n, args: [--lease-duration=25s]}") + "---\n" + deployment("b.v2", "{args: [--lease-duration=30s]}")
	overlay := map[string]string{"a.yml": components, "b.yml": "web: {election: {leaseDuration: 45s}}"}
	for _, s := range []scenario{
		one(k8s, "a.yml#api", components, "--lease-duration 60s --retry-period 5s | nothing sets leader-elect-renew-deadline"),
		one(k8s, "a.yml#.web.election", components, "--lease-duration 30s | left out: a.yml:2: leaseDuration 60s and a.yml:2: retryPeriod 5s"),
		one(k8s, "a.yml#web", "web: {leaseDuration: 30s}\nx: {web: {leaseDuration: 9s}}", "--lease-duration 30s"),
		one(k8s, "a.yml#wbe", components, "a.yml#wbe: no key, document, profile or job has that name; the options are in api.election and web.election"),
		one(k8s, "a.yml#.", components, "a.yml#.: no key"),
		one(k8s, "a.yml#image", components+"image: {tag: x}", "a.yml#image: no option found"),
		one(k8s, "a.yml#L1", components, "a.yml#L1: line 1 sets no option"),
		one(k8s, "a.yml#L4", components, "--lease-duration 30s"),
		one(k8s, "a.yml#2", documents, "--lease-duration 30s"),
		one(k8s, "a.yml#b.v2", documents, "--lease-duration 30s"),
		one(k8s, "a.yml#deployment/a/n", documents, "--lease-duration 25s"),
		one(k8s, "a.yml#m", documents, "--lease-duration 20s"),
		one(k8s, "a.yml#all[1]", "all: [{leaseDuration: 20s}, {leaseDuration: 30s}]", "--lease-duration 30s"),
		one(k8s, "a.env#WEB", "WEB_LEASE_DURATION=20s\nWEBHOOK_LEASE_DURATION=30s", "--lease-duration 20s"),
		one(k8s, "a.yml#web", "web: {leaseDuration: 30s}\nnote: set retryPeriod=9s\nx: {renewDeadlin: 5s}", "--lease-duration 30s"),
		one(k8s, "a.yml#web", "web: {leaseDuration: '${all.lease}'}\nall: {lease: 30s}", "--lease-duration 30s"),
		{k8s, overlay, "a.yml#web b.yml#web", "--lease-duration 45s"},
		{k8s, overlay, "a.yml#api b.yml#api", "--lease-duration 60s --retry-period 5s"},
		{k8s, overlay, "a.yml#web b.yml", "--lease-duration 45s"},

		// Pointing makes a generic name count.
		one("symfony", "a.yml", "report: {ttl: 20, cache: {ttl: 900}}", "a.yml: no option found | FILE#PATH"),
		one("symfony", "a.yml#report", "report: {ttl: 20, cache: {ttl: 900}}", "--ttl 20s"),
		one("symfony", "a.yml#report.cache.ttl", "report: {ttl: 20, cache: {ttl: 900}}", "--ttl 15m"),

		// Profiles.
		one("redisson", "a.yml", profiles, "--ttl 9s / --ttl 10m"),
		one("redisson", "a.yml#dev", profiles, "--ttl 10m | a.yml:1: lockWatchdogTimeout 9000 is overridden by a.yml:4"),
		one("redisson", "a.yml#eu-west", profiles, "--ttl 9s"),
		one("redisson", "a.yml#default", profiles, "--ttl 9s"),
		one("redisson", "a.yml#qa", profiles, "a.yml#qa: no key | the profiles are dev, eu-west, prod and default"),
		one("redisson", "a.yml", strings.Replace(profiles, "600000", "9000", 1), "--ttl 9s"),
		one("redisson", "a.yml", "spring.profiles: prod\nlockWatchdogTimeout: 9000", "--ttl 9s"),
		one("redisson", "a.yml", "port: 1\n---\nspring.profiles: dev\nlockWatchdogTimeout: 9000", "default / --ttl 9s"),
		one("redisson", "a.yml#default", "port: 1\n---\nspring.profiles: dev\nlockWatchdogTimeout: 9000", " | so the default applies"),
		one("redisson", "a.yml", "spring.profiles.active: dev\nlockWatchdogTimeout: 9000", "--ttl 9s"),
		one("redisson", "a.yml#prod", "lockWatchdogTimeout: 9000\n---\nspring.profiles: '!prod'\nlockWatchdogTimeout: 1000", "--ttl 9s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: ${t.ms:9000}\n---\nspring.profiles: dev\nt.ms: 1000", "--ttl 1s / --ttl 9s"),
		one("redisson", "a.yml#dev", "lockWatchdogTimeout: ${t.ms}\nt.ms: 9000\n---\nspring.profiles: dev\nt.ms: 1000", "--ttl 1s"),
		one("redisson", "a.properties#dev", "lockWatchdogTimeout=9000\n#---\nspring.config.activate.on-profile=dev\nlockWatchdogTimeout=1000", "--ttl 1s"),
		one("redisson", "a.properties", "port=1\n%dev.lockWatchdogTimeout=1000", "default / --ttl 1s"),
		one("redisson", "a.properties#dev", "%dev,test.r.lockWatchdogTimeout=1000\nr.lockWatchdogTimeout=9000", "--ttl 1s"),
		one("redisson", "a.yml#test", "lockWatchdogTimeout: 9000\n'%test': {lockWatchdogTimeout: 1000}", "--ttl 1s"),
		one("redisson", "a.yml", configMap("port: 1\n    ---\n    spring.profiles: dev\n    lockWatchdogTimeout: 9000"), "default / --ttl 9s"),
		{"redisson", map[string]string{"a.yml": "lockWatchdogTimeout: 9000\n---\nspring.profiles: a & b\nlockWatchdogTimeout: 1000"}, "a.yml#a a.yml#b", "--ttl 1s"},
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\n---\nspring.profiles: a & b\nlockWatchdogTimeout: 1000", "--ttl 1s / --ttl 9s"),

		// Of two active profiles, the later document wins.
		{"redisson", map[string]string{"a.yml": profiles + "lockWatchdogTimeout: 1000"}, "a.yml#prod a.yml#dev", "--ttl 1s / --ttl 10m"},

		// A profile turns on its group and what is included, and the cloud platform is a separate choice.
		one("redisson", "a.yml#prod", profiles+"---\nspring.profiles.group: {prod: [eu], eu: 'x, dev'}", "--ttl 10m"),
		one("redisson", "a.yml#all", profiles+"---\nspring.profiles.group.all: dev", "--ttl 10m"),
		one("redisson", "a.yml#default", profiles+"---\nspring.profiles.group.all: dev", "--ttl 9s"),
		one("redisson", "a.yml#default", profiles+"---\nspring.profiles.default: dev", "--ttl 10m"),
		one("redisson", "a.yml#prod", profiles+"---\nspring.profiles.group.prod: dev\n---\nspring.profiles.group.prod: x", "--ttl 9s"),
		one("redisson", "a.yml", "spring: {profiles: {include: [dev]}}\n"+profiles, "--ttl 10m"),
		one("redisson", "a.properties#default", "spring.profiles.include[0]=a\nlockWatchdogTimeout=9000\n#---\nspring.profiles=a\nlockWatchdogTimeout=1000", "--ttl 1s"),
		one("redisson", "a.yml#prod", "spring.profiles.include: ${MORE}\n"+profiles, "a.yml:5: | if the placeholder at a.yml:1 turns on its profile"),
		one("redisson", "a.yml#prod", profiles+onKubernetes, "--ttl 2s / --ttl 9s"),
		one("redisson", "a.yml#kubernetes", onKubernetes+"---\nspring.profiles: dev\nlockWatchdogTimeout: 1000", "--ttl 1s / --ttl 2s"),

		// No selector is offered if one program may get both values.
		one(k8s, "a.yml", "election: {leaseDuration: 20s}\nargs: [--lease-duration=30s]", "--lease-duration 20s / --lease-duration 30s | !--config"),
		one(k8s, "a.conf", "leaseDuration=20s\nleaseDuration=30s", "--lease-duration 20s / --lease-duration 30s | !--config"),
		two(k8s, ".yml", "leaderElection: {renewDeadline: 50s}", "controller: {extraArgs: [--leader-elect-renew-deadline=10s]}", "--renew-deadline 50s / --renew-deadline 10s | !--config"),
		// A choice keeps every file.
		two(k8s, ".yml", "leaderElection: {retryPeriod: 5s}\nmetricsPush: {retryPeriod: 9s}", "leaderElection: {leaseDuration: 4s}", "--retry-period 9s / --lease-duration 4s --retry-period 5s / --lease-duration 4s --retry-period 9s"),
	} {
		s.check(t)
	}
}

func suggestions(err error) [][]string {
	if e, ok := errors.AsType[*report.SourceError](err); ok {
		return e.Choices
	}
	return nil
}

func TestWhatASelectionLeavesOut(t *testing.T) {
	const k8s, lease = "k8s-lease", "--lease-duration 60s"
	const twoLocks = "private RLock l;\nvoid a() {\n  l.lock();\n}\nvoid b() {\n  l.lock(9, SECONDS);\n}"
	const sameImage = "services:\n  a: {image: p, environment: [PATRONI_TTL=50]}\n  b: {image: p}\n  c: {image: p, environment: [PATRONI_TTL=40]}"
	const dev = "\n---\nspring.profiles: dev\n"
	checkAll(t,
		one(k8s, "a.yml#x", deployment("a", "{name: m, args: [--lease-duration=60s]}"), "a.yml#x: no key | the options are in Deployment/a"),
		one(k8s, "a.yml#x", "leaseDuration: 60s\nretryPeriod: 1s", "a.yml#x: no key | !the options are in"),
		one(k8s, "a.yml#web", "web: {leaseDuration: 60s}", "b.yml#api: no key").and("b.yml#api", "web: {port: 1}"),
		one(k8s, "a.yml#L1", "port: 1", "a.yml#L1: line 1 sets no option").and("b.yml", "leaseDuration: 60s"),
		one(k8s, "a.yml#e.leaseDuration", "e: {leaseDuration: 60s, retryPeriod: 5s}\nf: {renewDeadline: 9s}", lease+" --retry-period 5s"),
		one(k8s, "a.yml#L2", "a:\n  leaseDuration: 60s\n  retryPeriod: 5s\nb: {leaseDuration: 9s, renewDeadline: 1s}", lease+" --retry-period 5s"),
		one(k8s, "a.env#WEB", "WEB_LEASE_DURATION=60s\nWEB=1\nWEBS_RETRY_PERIOD=1s", lease),
		one(k8s, "a.yml#web", "webLeaseDuration: 60s\nwebhookRetryPeriod: 1s\nWEBRenewDeadline: 1s", lease),
		one(k8s, "a.go#LeaseDuration", "const LeaseDuration = time.Minute\nvar c = C{LeaderElection: true}", "--lease-duration 1m"),
		one("symfony", "a.yml#report", "report: {cache_ttl: 900}", "a.yml#report: no option found"),
		one("redisson", "A.java#a", twoLocks, "A.java:3: the lock in a has no leaseTime"),
		one("redisson", "A.java#L3", twoLocks, "--ttl 5s | left out: the lock at A.java:6 (b)").and("b.yml", "lockWatchdogTimeout: 5000"),
		one("redisson", "A.java#b", twoLocks, "--renewal off --ttl 9s | left out: the lock at A.java:3 (a)"),
		one("patroni", "a.yml#services.a", sameImage, "--ttl 50s | alternatives: none."),
		redisPy("r.lock('a', 9); r.lock('b', 5)", "--ttl 5s / --ttl 9s | !#L1"),

		// Profiles need to agree only on what changes the check.
		one("redisson", "a.yml", profiles, "--ttl 5s").with("--ttl=5s"),
		one("redisson", "a.yml#prod", "spring.profiles.include: ${MORE}\n"+profiles, "--ttl 5s").with("--ttl=5s"),
		one(k8s, "a.yml", "leaseDuration: 60s"+dev+"leaderElect: true", lease),
		one(k8s, "a.yml", "leaseDuration: 60s"+dev+"leaderElect: false", "?a.yml:4: leaderElect: must be true, because without it there is no lock | \n--lease-duration 60s; | --config 'a.yml#not:leaseDuration'"),
		one(k8s, "a.yml", "leaseDuration: 60s"+dev+"leaseDuratoin: 9s\nretryPeriood: 9s", "?a.yml:5: retryPeriood resembles leader-elect-retry-period but cannot be read as it | \n--lease-duration 60s; | --config 'a.yml#not:leaseDuration'"),
		one("terraform", "a.yml", "lock-timeout: 9s"+dev+"lock-timeout: 1s", " | has no effect"),
		one("bullmq", "a.yml", "lockDuration: 9000"+dev+"stalledInterval: 1000", "--ttl 9s / --ttl 9s"),
		one("bullmq", "a.yml", "lockDuration: 9000"+dev+"skipStalledCheck: true", "--ttl 9s"),
		one("redisson", "a.yml#dev", "spring.profiles: dev\nlockWatchdogTimeout: 1000\n---\nlockWatchdogTimeout: 9000", "--ttl 1s / --ttl 9s"),
		one(k8s, "a.yml#a", "a: {leaseDuration: 60s, b: {retryPeriod: 1s}}", "--retry-period 1s / --lease-duration 60s / --lease-duration 60s --retry-period 1s").with("a.yml#a.b"),
		one(k8s, "a.yml", "a: {leaseDuration: 60s}\nb: {leaseDuration: 9s}\nc: {leaseDuration: soon}", "?a.yml:3: leaseDuration: want a duration with its unit, such as 30s or PT30S | \n--lease-duration 9s / --lease-duration 60s; | !#c | --config 'a.yml#not:c'"),
		one(k8s, "a.yml", "a: {b: {c: {d: [{leaseDuration: 60s, x: 1}, {leaseDuration: 9s, x: 1}]}}}", "--lease-duration 9s / --lease-duration 60s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\n---\nspring.profiles: a & b\nlockWatchdogTimeout: 9000", "--ttl 9s"),
		one("redisson", "a.yml#default", "spring.profiles: dev\nspring.profiles.include: a\n---\nlockWatchdogTimeout: 9000\n---\nspring.profiles: a\nlockWatchdogTimeout: 1", "--ttl 9s"),
		one("redisson", "a.yml#default", "spring.profiles.include: ${MORE}\n---\nspring.profiles: a\nlockWatchdogTimeout: 1", "a.yml:4: | turns on its profile"),
		one("redisson", "a.yml#none", "lockWatchdogTimeout: 9000\n"+onKubernetes+dev+"port: 1", "--ttl 9s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000", "default / --ttl 9s").and("b.yml", "spring.config.activate.on-cloud-platform: a\nlockWatchdogTimeout: null"),
		one("redis-py", "a.py#L1", "x = 1", "a.py#L1: line 1 sets no option").and("b.py", "r.lock('a')"),
	)
}

func TestSelectedKeyKeepsTheOtherOptionsOfItsPart(t *testing.T) {
	const containers = "{name: m, args: [--lease-duration=60s], env: [{name: RETRY_PERIOD, value: 3s}]}, {name: n, args: [--renew-deadline=9s]}"
	one("k8s-lease", "a.yml#m.args.lease-duration", deployment("a", containers), "--lease-duration 60s --retry-period 3s | left out: a.yml:4: renew-deadline").check(t)
}
