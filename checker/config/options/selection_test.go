package options

import (
	"errors"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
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
		one(k8s, "a.yml#api", components, "--lease-duration 60s --retry-period 5s | a.yml#api does not set leader-elect-renew-deadline"),
		one(k8s, "a.yml#.web.election", components, "--lease-duration 30s | api.election.retryPeriod is outside the selection"),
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
		one("redisson", "a.yml", profiles, "a.yml:4: lockWatchdogTimeout 600000 does not hold in every profile | 'a.yml#dev' | 'a.yml#prod' | 'a.yml#eu-west' | 'a.yml#default'"),
		one("redisson", "a.yml#dev", profiles, "--ttl 10m | a.yml:1: lockWatchdogTimeout 9000 is overridden by a.yml:4"),
		one("redisson", "a.yml#eu-west", profiles, "--ttl 9s"),
		one("redisson", "a.yml#default", profiles, "--ttl 9s"),
		one("redisson", "a.yml#qa", profiles, "a.yml#qa: no key | the profiles are dev, eu-west, prod and default"),
		one("redisson", "a.yml", strings.Replace(profiles, "600000", "9000", 1), "--ttl 9s"),
		one("redisson", "a.yml", "spring.profiles: prod\nlockWatchdogTimeout: 9000", "--ttl 9s"),
		one("redisson", "a.yml", "port: 1\n---\nspring.profiles: dev\nlockWatchdogTimeout: 9000", "a.yml:4: | every profile"),
		one("redisson", "a.yml#default", "port: 1\n---\nspring.profiles: dev\nlockWatchdogTimeout: 9000", " | so the default applies"),
		one("redisson", "a.yml", "spring.profiles.active: dev\nlockWatchdogTimeout: 9000", "--ttl 9s"),
		one("redisson", "a.yml#prod", "lockWatchdogTimeout: 9000\n---\nspring.profiles: '!prod'\nlockWatchdogTimeout: 1000", "--ttl 9s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: ${t.ms:9000}\n---\nspring.profiles: dev\nt.ms: 1000", "a.yml:1: | every profile"),
		one("redisson", "a.yml#dev", "lockWatchdogTimeout: ${t.ms}\nt.ms: 9000\n---\nspring.profiles: dev\nt.ms: 1000", "--ttl 1s"),
		one("redisson", "a.properties#dev", "lockWatchdogTimeout=9000\n#---\nspring.config.activate.on-profile=dev\nlockWatchdogTimeout=1000", "--ttl 1s"),
		one("redisson", "a.properties", "port=1\n%dev.lockWatchdogTimeout=1000", "a.properties:2: | every profile"),
		one("redisson", "a.properties#dev", "%dev,test.r.lockWatchdogTimeout=1000\nr.lockWatchdogTimeout=9000", "--ttl 1s"),
		one("redisson", "a.yml#test", "lockWatchdogTimeout: 9000\n'%test': {lockWatchdogTimeout: 1000}", "--ttl 1s"),
		one("redisson", "a.yml", configMap("port: 1\n    ---\n    spring.profiles: dev\n    lockWatchdogTimeout: 9000"), "a.yml:9: | every profile"),
		{"redisson", map[string]string{"a.yml": "lockWatchdogTimeout: 9000\n---\nspring.profiles: a & b\nlockWatchdogTimeout: 1000"}, "a.yml#a a.yml#b", "--ttl 1s"},
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\n---\nspring.profiles: a & b\nlockWatchdogTimeout: 1000", "a.yml:4: | every profile"),

		// Of two active profiles, the later document wins.
		{"redisson", map[string]string{"a.yml": profiles + "lockWatchdogTimeout: 1000"}, "a.yml#prod a.yml#dev", "--ttl 1s"},

		// A profile turns on its group and what is included, and the cloud platform is a separate choice.
		one("redisson", "a.yml#prod", profiles+"---\nspring.profiles.group: {prod: [eu], eu: 'x, dev'}", "--ttl 10m"),
		one("redisson", "a.yml#all", profiles+"---\nspring.profiles.group.all: dev", "--ttl 10m"),
		one("redisson", "a.yml#default", profiles+"---\nspring.profiles.group.all: dev", "--ttl 9s"),
		one("redisson", "a.yml#default", profiles+"---\nspring.profiles.default: dev", "--ttl 10m"),
		one("redisson", "a.yml#prod", profiles+"---\nspring.profiles.group.prod: dev\n---\nspring.profiles.group.prod: x", "--ttl 9s"),
		one("redisson", "a.yml", "spring: {profiles: {include: [dev]}}\n"+profiles, "--ttl 10m"),
		one("redisson", "a.properties#default", "spring.profiles.include[0]=a\nlockWatchdogTimeout=9000\n#---\nspring.profiles=a\nlockWatchdogTimeout=1000", "--ttl 1s"),
		one("redisson", "a.yml#prod", "spring.profiles.include: ${MORE}\n"+profiles, "a.yml:5: | if the placeholder at a.yml:1 turns on its profile"),
		one("redisson", "a.yml#prod", profiles+onKubernetes, "a.yml:10: | does not hold on every cloud platform"),
		one("redisson", "a.yml#kubernetes", onKubernetes+"---\nspring.profiles: dev\nlockWatchdogTimeout: 1000", "a.yml:6: | does not hold in every profile"),

		// No selector is offered if one program may get both values.
		one(k8s, "a.yml", "election: {leaseDuration: 20s}\nargs: [--lease-duration=30s]", "a.yml:2: | remove one of them | !--config"),
		one(k8s, "a.conf", "leaseDuration=20s\nleaseDuration=30s", "a.conf:2: | remove one of them | !--config"),
		two(k8s, ".yml", "leaderElection: {renewDeadline: 50s}", "controller: {extraArgs: [--leader-elect-renew-deadline=10s]}", "b.yml:1: | remove one of them | !--config"),
		// A choice keeps every file.
		two(k8s, ".yml", "leaderElection: {retryPeriod: 5s}\nmetricsPush: {retryPeriod: 9s}", "leaderElection: {leaseDuration: 4s}", "a.yml:2: | --config 'a.yml#leaderElection' --config b.yml"),
	} {
		s.check(t)
	}
}

// TestSuggestionsSettleConflicts follows every suggestion.
func TestSuggestionsSettleConflicts(t *testing.T) {
	const k8s = "k8s-lease"
	job := func(name, limit string) string {
		return "  @SchedulerLock(name = \"" + name + "\", lockAtMostFor = \"" + limit + "\")\n  void run() {}\n"
	}
	for _, s := range []scenario{
		one(k8s, "a.yml", components, "a.yml#api: --lease-duration 60s --retry-period 5s | a.yml#web: --lease-duration 30s"),
		one(k8s, "a.yml", components+"global: {renewDeadline: 20s}", "a.yml#api a.yml#global: --lease-duration 60s --renew-deadline 20s --retry-period 5s | "+
			"a.yml#web a.yml#global: --lease-duration 30s --renew-deadline 20s"),
		two(k8s, ".yml", components, "api: {election: {leaseDuration: 90s}}", "a.yml#web b.yml#web: --lease-duration 30s | a.yml#api b.yml#api: --lease-duration 90s --retry-period 5s"),
		one(k8s, "a.yml", deployment("a", "{name: m, args: [--lease-duration=20s]}, {name: n, args: [--lease-duration=25s]}")+"---\n"+deployment("b", "{name: m, args: [--lease-duration=30s]}"),
			"a.yml#Deployment/a.m: --lease-duration 20s | a.yml#Deployment/a.n: --lease-duration 25s | a.yml#Deployment/b: --lease-duration 30s"),
		two(k8s, ".yml", components, strings.ReplaceAll(components, "0s", "5s"), "a.yml#api b.yml#api: --lease-duration 65s --retry-period 5s | a.yml#web b.yml#web: --lease-duration 35s"),
		one(k8s, "a.yml", "leaseDuration: 20s\n---\nleaseDuration: 30s", "a.yml#1: --lease-duration 20s | a.yml#2: --lease-duration 30s"),
		one(k8s, "a.env", "A_LEASE_DURATION=20s\nA_RETRY_PERIOD=1s\nB_LEASE_DURATION=30s", "a.env#A: --lease-duration 20s --retry-period 1s | a.env#B: --lease-duration 30s"),
		one(k8s, "a.go", "func (s *S) fast() {\n\trun(C{LeaseDuration: time.Second})\n}\nfunc slow() {\n\trun(C{LeaseDuration: time.Hour})\n}", "a.go#fast: --lease-duration 1s | a.go#slow: --lease-duration 1h"),
		one("bullmq", "a.ts", "const mail = new Worker(q, f, {\n  lockDuration: 1000,\n})\nconst video = new Worker(q, f, {lockDuration: 9000})", "a.ts#mail: --ttl 1s | a.ts#video: --ttl 9s"),
		one("kazoo", "a.py", "def a():\n    KazooClient(a, timeout=5)\ndef b():\n    KazooClient(b, timeout=9)", "a.py#a: --session-timeout 5s | a.py#b: --session-timeout 9s"),
		one("redisson", "a.yml", "a: {lockWatchdogTimeout: 9000}\nlock: {leaseTime: 5s}", "a.yml#a: --ttl 9s | a.yml#lock: --renewal off --ttl 5s"),
		one("shedlock-jdbc", "A.java", "class A {\n"+job("daily report", "1h")+job("mail", "1m")+"  Object p = b.usingDbTime();\n}",
			"A.java#daily report: --clock database --lock-at-most-for 1h | A.java#mail: --clock database --lock-at-most-for 1m"),
		one("sqs", "a.yml", "functions:\n  a: {timeout: 5}\n  b: {timeout: 9}\nresources: {q: {VisibilityTimeout: 60}}", "a.yml#a: --visibility-timeout 1m --work 5s | a.yml#b: --visibility-timeout 1m --work 9s"),
		one("sqs", "a.yml", "functions:\n  a: {timeout: 5}\nq: {VisibilityTimeout: 60}\nr: {VisibilityTimeout: 9}", "a.yml#q: --visibility-timeout 1m --work 5s | a.yml#r: --visibility-timeout 9s --work 5s"),
		one("sqs", "a.yml#q", "functions:\n  a: {timeout: 5}\n  b: {timeout: 9}\nq: {VisibilityTimeout: 60}\nr: {VisibilityTimeout: 9}",
			"a.yml#q a.yml#a: --visibility-timeout 1m --work 5s | a.yml#q a.yml#b: --visibility-timeout 1m --work 9s"),
		one("redisson", "a.yml", "spring.profiles: jobs\njobs: {a: {lockWatchdogTimeout: 1000}, b: {lockWatchdogTimeout: 2000}}", "a.yml#jobs.a: --ttl 1s | a.yml#jobs.b: --ttl 2s"),
		one(k8s, "a.yml", "leaseDuration: 20s\nretryPeriod: 1s\nweb: {leaseDuration: 30s}", "a.yml#leaseDuration: --lease-duration 20s --retry-period 1s | a.yml#web: --lease-duration 30s"),
		one(k8s, "a.yml", components+"cron: {renewDeadline: 20s}", "a.yml#api: --lease-duration 60s --retry-period 5s | a.yml#web: --lease-duration 30s"),
		one("redisson", "a.yml#prod", profiles+onKubernetes, "a.yml#kubernetes a.yml#prod: --ttl 2s | a.yml#none a.yml#prod: --ttl 9s"),
		one("redisson", "a.yml", profiles, "a.yml#dev: --ttl 10m | a.yml#eu-west: --ttl 9s | a.yml#prod: --ttl 9s | a.yml#default: --ttl 9s"),
		one("redisson", "a.yml#dev", "spring.profiles: dev\na.lockWatchdogTimeout: 1000\nb.lockWatchdogTimeout: 2000\n---\nspring.profiles: x", "a.yml#dev a.yml#a: --ttl 1s | a.yml#dev a.yml#b: --ttl 2s"),
	} {
		_, err := s.read(strings.Fields(s.args))
		if err == nil {
			t.Errorf("%q: no conflict", s.files)
			continue
		}
		var got []string
		for _, args := range suggestions(err) {
			settings, err := s.read(args)
			if err != nil {
				t.Errorf("%q with %s: %v", s.files, args, err)
			}
			got = append(got, strings.Join(args, " ")+": "+phrase.Flags(settings.Flags()))
		}
		if strings.Join(got, " | ") != s.want {
			t.Errorf("%v:\ngot  %s\nwant %s", err, strings.Join(got, " | "), s.want)
		}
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
		one("redisson", "A.java#L3", twoLocks, "--ttl 5s | not selected: A.java:6 (b)").and("b.yml", "lockWatchdogTimeout: 5000"),
		one("redisson", "A.java#b", twoLocks, "--renewal off --ttl 9s | not selected: A.java:3 (a)"),
		one("patroni", "a.yml#services.a", sameImage, "--ttl 50s | alternatives: none."),
		redisPy("r.lock('a', 9); r.lock('b', 5)", "?a.py:1: | --ttl 5s; | !#L1"),

		// Profiles need to agree only on what changes the check.
		one("redisson", "a.yml", profiles, "--ttl 5s").with("--ttl=5s"),
		one("redisson", "a.yml#prod", "spring.profiles.include: ${MORE}\n"+profiles, "--ttl 5s").with("--ttl=5s"),
		one(k8s, "a.yml", "leaseDuration: 60s"+dev+"leaderElect: true", lease),
		one(k8s, "a.yml", "leaseDuration: 60s"+dev+"leaderElect: false", "a.yml:4: | every profile"),
		one(k8s, "a.yml", "leaseDuration: 60s"+dev+"leaseDuratoin: 9s\nretryPeriood: 9s", "a.yml:5: retryPeriood resembles"),
		one("terraform", "a.yml", "lock-timeout: 9s"+dev+"lock-timeout: 1s", " | has no effect"),
		one("bullmq", "a.yml", "lockDuration: 9000"+dev+"stalledInterval: 1000", "a.yml:4: | every profile"),
		one("bullmq", "a.yml", "lockDuration: 9000"+dev+"skipStalledCheck: true", "a.yml:4: | every profile"),
		one("redisson", "a.yml#dev", "spring.profiles: dev\nlockWatchdogTimeout: 1000\n---\nlockWatchdogTimeout: 9000", "a.yml:4: | conflicts"),
		one(k8s, "a.yml#a", "a: {leaseDuration: 60s, b: {retryPeriod: 1s}}", "?a.yml:1: | is not set beside").with("a.yml#a.b"),
		one(k8s, "a.yml", "a: {leaseDuration: 60s}\nb: {leaseDuration: 9s}\nc: {leaseDuration: soon}", "a.yml:2: | 'a.yml#a' | !#c"),
		one(k8s, "a.yml", "a: {b: {c: {d: [{leaseDuration: 60s, x: 1}, {leaseDuration: 9s, x: 1}]}}}", "a.yml:1: | 'a.yml#a.b.c.d.0' | 'a.yml#a.b.c.d.1'"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000\n---\nspring.profiles: a & b\nlockWatchdogTimeout: 9000", "--ttl 9s"),
		one("redisson", "a.yml#default", "spring.profiles: dev\nspring.profiles.include: a\n---\nlockWatchdogTimeout: 9000\n---\nspring.profiles: a\nlockWatchdogTimeout: 1", "--ttl 9s"),
		one("redisson", "a.yml#default", "spring.profiles.include: ${MORE}\n---\nspring.profiles: a\nlockWatchdogTimeout: 1", "a.yml:4: | turns on its profile"),
		one("redisson", "a.yml#none", "lockWatchdogTimeout: 9000\n"+onKubernetes+dev+"port: 1", "--ttl 9s"),
		one("redisson", "a.yml", "lockWatchdogTimeout: 9000", "a.yml:1: | on every cloud platform | 'b.yml#none'").and("b.yml", "spring.config.activate.on-cloud-platform: a\nlockWatchdogTimeout: null"),
		one("redis-py", "a.py#L1", "x = 1", "a.py#L1: line 1 sets no option").and("b.py", "r.lock('a')"),
	)
}
