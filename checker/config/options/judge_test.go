package options

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/report"
)

// needsAMinute stands for a check that passes with a lease of a minute, which no product has by default. Like
// Kubernetes, it rejects a renew deadline that is not below the lease, and fails if they are too close.
func needsAMinute(values Values) Outcome {
	length := func(flags ...string) time.Duration {
		for _, flag := range flags {
			if d, err := time.ParseDuration(values.Flags[flag]); err == nil {
				return d
			}
		}
		return 0
	}
	lease := cmp.Or(length("lease-duration", "ttl", "lock-at-most-for", "session-timeout", "visibility-timeout"), 15*time.Second)
	lease = min(lease, cmp.Or(length("max-session-timeout"), lease))
	switch rest := lease - length("renew-deadline", "work"); {
	case rest <= 0:
		return Rejected
	case lease < time.Minute || rest < 20*time.Second:
		return Fails
	}
	return Passes
}

// verdict returns that of [needsAMinute] for the scenario's files, and the lines that come with it.
func (s scenario) verdict(args []string) (verdict, text string) {
	settings, err := s.read(args)
	if err != nil {
		return "refused", err.Error()
	}
	judgement := settings.Judge(needsAMinute)
	open := judgement.Open
	for _, d := range generalDoubts(settings) {
		if !d.HasValues() {
			open = append(open, d)
		}
	}
	for _, d := range InOneStep(open) {
		text += d.Why + "; " + d.Fix() + "\n"
	}
	text += judgement.Origin + "\n" + strings.Join(settings.Echo, "\n")

	switch {
	case needsAMinute(judgement.Values) != Passes:
		return "UNSAFE", text
	case len(open) > 0:
		return "INCOMPLETE", text
	}
	return "SAFE", text
}

var printedStep = regexp.MustCompile(`(?:does not apply|applies), add((?: --config '[^']*')+)`)

// stepIn returns the arguments of the first exclusions that a text offers.
func stepIn(text string) []string {
	match := printedStep.FindStringSubmatch(text)
	if match == nil {
		return nil
	}
	return strings.Fields(strings.NewReplacer("--config", "", "'", "").Replace(match[1]))
}

// judgeAll compares each verdict with the start of want, and looks for its other texts. An INCOMPLETE must
// become SAFE with the one step that it prints.
func judgeAll(t *testing.T, all ...scenario) {
	t.Helper()
	for _, s := range all {
		s.writeFiles(t)
		args, wants := strings.Fields(s.args), strings.Split(s.want, " | ")
		verdict, text := s.verdict(args)
		ok := verdict == wants[0]
		for _, want := range wants[1:] {
			part, absent := strings.CutPrefix(want, "!")
			ok = ok && strings.Contains(text, part) != absent
		}
		if !ok {
			t.Errorf("%s --config %s with %q:\ngot  %s %s\nwant %s", s.product, s.args, s.files, verdict, text, s.want)
		}
		if next, nextText := s.verdict(append(args, stepIn(text)...)); verdict == "INCOMPLETE" && next != "SAFE" {
			t.Errorf("%q: after %s\ngot %s %s", s.files, text, next, nextText)
		}
	}
}

func TestEachPartIsALock(t *testing.T) {
	const k8s, long = "k8s-lease", "{name: m, args: [--leader-elect, --lease-duration=90s]}"
	resources := func(containers, want string) scenario {
		return one(k8s, "a.yml", deployment("a", long)+"---\n"+deployment("b", containers), want)
	}
	yaml := func(text, want string) scenario { return one(k8s, "a.yml", text, want) }
	judgeAll(t,
		resources("{name: m, args: [--lease-duration=2m]}", "SAFE | checks 2 locks, at a.yml:4 (Deployment/a, container m) and a.yml:9 (Deployment/b, container m)"),
		resources("{name: m, args: [--v=1]}", "SAFE | checks the lock at a.yml:4"),
		resources("{name: m, command: [run, --leader-elect]}", "INCOMPLETE | a.yml:9: the lock in Deployment/b, container m fails with the default | 'a.yml#not:Deployment/b'"),
		resources("{name: m, args: [--leader-election-namespace=x]}", "INCOMPLETE"),
		resources("{name: m, args: [--leader-elect=false]}", "INCOMPLETE | must be true"),
		resources("{name: m, args: [--lease-duration=$(T)]}", "INCOMPLETE | unresolved placeholder"),
		resources("{name: m, args: [--lease-duraton=9s]}", "INCOMPLETE | resembles"),
		resources("{name: m, args: [--leader-elect], env: [{name: LEASE_DURATION, value: 2m}]}", "SAFE"),
		resources("{name: m, args: [--lease-duration=2m], env: [{name: LEASE_DURATION, value: 9s}]}", "INCOMPLETE | 'a.yml#not:Deployment/b.env'"),
		resources("{name: m, args: [--lease-duration=2m], env: [{name: STATS_LEADER_ELECTION_ENABLED, value: 'true'}]}", "INCOMPLETE | prefix stats"),
		resources("{name: m, args: [--lease-duration=2m,\n --stats.leader-elect]}", "INCOMPLETE | 'a.yml#not:L10' | !stats"),
		resources("{name: m, args: [--lease-duration=9s]}, {name: n, args: [--lease-duration=8s]}", "INCOMPLETE | if none of the 2 places named here applies"),
		one(k8s, "a.yml", configMap("leaderElection: {leaseDuration: 90s}")+"---\n"+deployment("b", "{name: m, args: [--leader-elect]}"), "INCOMPLETE"),
		one(k8s, "a.yml", deployment("a", "{name: m, args: [--leader-elect]}"), "UNSAFE"),

		// Mappings, services and prefixes.
		yaml("a: {leaseDuration: 9s}\nb: {leaseDuration: 8s}", "UNSAFE | the result is about a.yml:2 (b) with leaseDuration 8s; it also fails with the other values"),
		yaml("a: {leaderElection: {enabled: true, leaseDuration: 90s}}", "SAFE | checks the lock at a.yml:1 (a.leaderElection)"),
		yaml("a: {leaderElection: {leaseDuration: 90s}}\nb:\n  leaderElection:", "INCOMPLETE | 'a.yml#not:b'"),
		yaml("a: {leaderElection: {leaseDuration: 90s}}\nb: {leaderElection: {}}", "INCOMPLETE"),
		yaml("a: {leaderElection: {leaseDuration: 90s}}\nb: {leaderElection: {namespace: x}}", "INCOMPLETE"),
		yaml("a: {leaseDuration: 90s}\nb:\n  config:", "SAFE"),
		yaml("set: [leaseDuration: 90s, renewDeadline: 30s]", "SAFE | checks the lock"),
		yaml("leaseDuration: 90s\nprobeLeaseDuration: 9s", "INCOMPLETE | 'a.yml#not:probe'"),
		yaml("services:\n  a: {image: p, environment: [LEASE_DURATION=90s]}\n  b: {image: p}", "INCOMPLETE | 'a.yml#not:b'"),
		yaml("services:\n  a: {image: p, environment: [LEASE_DURATION=90s]}\n  b: {image: q}", "SAFE"),
		yaml("x-a: &a {command: [--leader-elect]}\nservices:\n  a: {<<: *a, environment: [LEASE_DURATION=90s]}", "SAFE"),
		yaml("x-a: &a {environment: [LEASE_DURATION=90s]}\nservices:\n  a: *a\n  b: {<<: *a, environment: [TZ=UTC]}", "INCOMPLETE | 'a.yml#not:services.b'"),
		yaml("services:\n  a: {env_file: a.env, command: [--leader-elect]}", "SAFE").beside("a.env", "LEASE_DURATION=90s"),
		yaml("services:\n  a: {env_file: a.env}\n  b: {env_file: [a.env, b.env]}", "INCOMPLETE").beside("a.env", "LEASE_DURATION=90s").beside("b.env", "LEASE_DURATION=9s"),
		one(k8s, "a.env", "A_LEASE_DURATION=90s\nA_RETRY_PERIOD=4s\nB_RETRY_PERIOD=4s", "INCOMPLETE | 'a.env#not:B'"),
		one(k8s, "a.properties", "leader.election.enabled=true\nleader.election.lease.duration=90s", "SAFE | checks the lock"),
		one(k8s, "a.sh", "a --leader-elect --lease-duration=90s &&\nb --leader-elect", "INCOMPLETE | 'a.sh#not:L2'"),
		one("patroni", "a.yml", "bootstrap: {dcs: {ttl: 90}}\nwatchdog: {mode: required}", "SAFE | checks the lock"),

		// A name beside a value.
		yaml("leaseDuration: 90s\nset: [{option: leaseDuration, value: 9s}]", "INCOMPLETE"),
		yaml("set: [{option: leaseDuration, value: 90s}, {option: renewDeadline, value: 30s}]", "SAFE | checks the lock"),
		yaml("leaseDuration: 90s\nset: [{knob: leaseDuration, value: 9s, type: text}]", "INCOMPLETE"),
		one(k8s, "a.yml", deployment("a", long)+"---\n"+deployment("'${N}'", "{args: [--leader-elect]}"), "INCOMPLETE"),
		one(k8s, "a.yml", configMap("leaseDuration: 90s")+"---\n"+deployment("'${N}'", "{args: [--leader-elect]}"), "INCOMPLETE | 'a.yml#not:Deployment'"),

		// Mappings that have one address.
		one(k8s, "a.toml", "[[c]]\nleaseDuration = '90s'\n[[c]]\nleaderElect = true", "INCOMPLETE | 'a.toml#not:"),
		one(k8s, "a.toml", "[[c]]\nleaderElect = true\nleaseDuration = '90s'\n[[c]]\nleaseDuration = '2m'", "SAFE | checks 2 locks"),
		one(k8s, "a.tf", "c {\n leaseDuration = \"90s\"\n}\nc {\n leaderElect = true\n}", "INCOMPLETE"),
		one(k8s, "a.xml", "<a><c leaseDuration='90s'/>\n<c leaderElect='true'/></a>", "INCOMPLETE"),
		one(k8s, "a.xml", "<a><p name='leaseDuration' value='90s'/>\n<p name='leaderElect' value='true'/></a>", "SAFE | checks the lock"),
		yaml("- {name: c, leaseDuration: 90s}\n- {name: c, leaderElect: true}", "INCOMPLETE"),

		// Code.
		one(k8s, "a.go", "func a() {\n\tf(O{LeaseDuration: time.Hour})\n}\nfunc b() {\n\tf(O{LeaderElection: on})\n}", "INCOMPLETE | 'a.go#not:b'"),
		one(k8s, "a.go", "func a() {\n\to.LeaseDuration = time.Hour\n\to.RenewDeadline = time.Minute\n}", "SAFE | checks the lock"),
		one(k8s, "a.go", "func a() {\n\to.LeaseDuration = time.Hour\n}\nfunc b() {\n\to.RetryPeriod = time.Second\n}", "INCOMPLETE"),
		one(k8s, "a.go", "func main() {\n\tvar on bool\n\tvar renew time.Duration\n\tflag.BoolVar(&on, \"leader-elect\", false, \"\")\n"+
			"\tflag.DurationVar(&renew, \"renew-deadline\", time.Minute, \"\")\n\tf(O{LeaderElection: on, LeaseDuration: time.Hour, RenewDeadline: &renew})\n}", "SAFE | checks the lock"),
		one(k8s, "a.go", "func runWithLeaderElection(c C) {\n\tf(O{LeaseDuration: time.Hour})\n}\nfunc b() {\n\terr := runWithLeaderElection(c, d)\n}", "SAFE | checks the lock"),
		one(k8s, "a.go", "func a() {\n\tf(O{LeaseDuration: time.Hour})\n}\nfunc b() {\n\terr := runWithLeaderElection(c, d)\n}", "INCOMPLETE"),
		one(k8s, "a.go", "var o = O{LeaderElection: c.Config{LeaseDuration: time.Hour}}", "SAFE | checks the lock"),
		one("dynamodb-lock", "A.java", "void f() {\n  var a = O.builder().withLeaseDuration(90).build();\n  var b = O.builder().withHeartbeatPeriod(3).build();\n}", "INCOMPLETE"),
		one("bullmq", "a.js", "const o = {lockDuration: 90000}\nnew Worker(a, f, {...o, lockRenewTime: 100})", "SAFE"),
		one("bullmq", "a.js", "const a = new Worker(q, f, {lockDuration: 90000})\nconst b = new Worker(q, f)", "INCOMPLETE | another Worker | 'a.js#not:b'"),
		redisPy(pythonClient+"r.lock('a', 90)\nr.lock('b', 9)\nr.lock('c', 8)", "UNSAFE | the result is about a.py:5 with lock.timeout 8; it also fails for a.py:4"),
		redisPy(pythonClient+"r.lock('a', 90)\napp_lock('b', timeout=9)", "INCOMPLETE"),
		one("redis", "a.py", pythonClient+"r.set(a, t, nx=True, ex=90)\nr.set(b, t, nx=True, ex=9)", "INCOMPLETE"),
	)
}

func TestOptionThatAPartLacks(t *testing.T) {
	const k8s, job = "k8s-lease", "@SchedulerLock(name = \"a\", lockAtMostFor = \"1h\")\nvoid a() {}\n"
	const short, spread = "@EnableSchedulerLock(defaultLockAtMostFor = \"9s\")\n", "a: {leaseDuration: 90s}\nb: {renewDeadline: 30s}"
	judgeAll(t,
		one(k8s, "a.yml", spread, "INCOMPLETE | a.yml:2: the lock in b cannot start with renewDeadline 30s and the default leaseDuration | give what you deploy"),
		one(k8s, "a.yml#a", spread, "SAFE | checks 2 locks").with("a.yml#b"),
		one(k8s, "a.yml", "a: {leaseDuration: 60s}\nb: {leaseDuration: 90s, renewDeadline: 50s}", "INCOMPLETE | the lock in a fails with leaseDuration 60s and renewDeadline 50s from a.yml:2 | 'a.yml#not:b'"),
		one(k8s, "a.yml", "a: {leaseDuration: 60s}\nb: {leaseDuration: 5m, renewDeadline: 2m}", "SAFE"), // no program starts with that mix
		one(k8s, "a.yml#Deployment/a", deployment("a", "{args: [--lease-duration=90s]}")+"---\n"+deployment("b", "{args: [--leader-elect]}"), "INCOMPLETE").with("a.yml#Deployment/b"),

		// What the catalogue marks as shared.
		one("curator", "a.yml", "zk: {sessionTimeoutMs: 90000}", "SAFE | checks the lock").and("zoo.cfg", "tickTime=6000\ninitLimit=5"),
		one("curator", "a.yml", "zk: {sessionTimeoutMs: 90000}", "UNSAFE").and("zoo.cfg", "tickTime=1000\ninitLimit=5"),
		one("curator", "a.yml", "zk: {sessionTimeoutMs: 90000}\nzoo1: {tickTime: 1000, maxSessionTimeout: 90000}\nzoo2: {tickTime: 1000}", "INCOMPLETE"),
		one("shedlock-jdbc", "A.java", short+job, "SAFE | is not used, because each job has a value of its own"),
		one("shedlock-jdbc", "A.java", short+job+"@SchedulerLock(name = \"b\")\nvoid b() {}", "UNSAFE | (the job b)"),
		one("shedlock-jdbc", "A.java", short, "UNSAFE"),
		one("shedlock-jdbc", "A.java", job, "SAFE | checks the lock").and("B.java", "void f() { c.usingDbTime(); }"),
		one("sqs", "a.yml", "provider: {timeout: 600}\nfunctions: {a: {timeout: 9}}\nVisibilityTimeout: 90", "SAFE"),
		one("sqs", "a.yml", "provider: {timeout: 600}\nfunctions: {a: {timeout: 9}, b: {handler: h}}\nVisibilityTimeout: 90", "INCOMPLETE | 'a.yml#not:provider'"),
		redisson("RLock l;\nl.lock(90, SECONDS);", "INCOMPLETE | 'b.yml#not:lockWatchdogTimeout'").and("b.yml", "lockWatchdogTimeout: 9000"),
		redisson("RLock l;\nl.lock();", "SAFE").and("b.yml", "lockWatchdogTimeout: 90000"),
	)
}

// The check of this test fails if the retry period is more than a quarter of the lease.
func TestDefaultOfAProgram(t *testing.T) {
	fails := func(values Values) Outcome {
		lease, _ := time.ParseDuration(cmp.Or(values.Flags["lease-duration"], "15s"))
		retry, _ := time.ParseDuration(cmp.Or(values.Flags["retry-period"], "2s"))
		if 4*retry > lease {
			return Fails
		}
		return Passes
	}
	for containers, want := range map[string]string{
		"{name: a, image: operator, args: [--leader-elect]}":                                      "",
		"{name: a, image: csi-attacher, args: [--leader-elect]}":                                  "csi-attacher has a default of 5s",
		"{name: a, image: cert-manager-controller, args: [--leader-elect]}":                       "",
		"{name: a, image: cert-manager-controller, args: [--leader-elect, --lease-duration=20s]}": "cert-manager-controller has a default of 40s and 15s",
		"{name: a, image: csi-attacher, args: [--leader-elect, --retry-period=3s]}":               "",
		"{name: a, image: csi-attacher, args: [--leader-elect, --lease-duration=60s]}":            "",
	} {
		s := one("k8s-lease", "a.yml", deployment("a", containers), "")
		s.writeFiles(t)
		settings, err := s.read([]string{s.args})
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(mapped(settings.Judge(fails).Open, func(d Doubt) string { return d.Why }), "\n")
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: got %q, want %q", containers, got, want)
		}
	}
}

func TestAssumptionNamesTheProgramsThatAreTried(t *testing.T) {
	for image, want := range map[string]string{
		"operator":                "has not changed the library's defaults.",
		"cert-manager-controller": "has either the library's defaults or those of cert-manager-controller.",
	} {
		s := one("k8s-lease", "a.yml", deployment("a", "{name: a, image: "+image+", args: [--leader-elect]}"), "")
		settings, err := s.read([]string{s.args})
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(settings.Caveats); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %q", image, got, want)
		}
	}
}

func TestFailureIsOpenIfAProgramsOwnDefaultsPass(t *testing.T) {
	for _, c := range []struct {
		image      string
		needs      time.Duration // the shortest lease that passes
		lease, why string
	}{
		{"cert-manager-controller", 20 * time.Second, "60s", "with which the check passes, but it fails with the library's"},
		{"cert-manager-controller", 70 * time.Second, "", "has a default of 60s, 40s and 15s"},
		{"cert-manager-controller", 10 * time.Second, "", ""},
		{"operator", 20 * time.Second, "", ""},
	} {
		s := one("k8s-lease", "a.yml", deployment("a", "{name: a, image: "+c.image+", args: [--leader-elect]}"), "")
		settings, err := s.read([]string{s.args})
		if err != nil {
			t.Fatal(err)
		}
		got := settings.Judge(func(values Values) Outcome {
			if lease, _ := time.ParseDuration(cmp.Or(values.Flags["lease-duration"], "15s")); lease < c.needs {
				return Fails
			}
			return Passes
		})
		why := strings.Join(mapped(got.Open, func(d Doubt) string { return d.Why }), "\n")
		if got.Flags["lease-duration"] != c.lease || !strings.HasSuffix(why, c.why) || (why == "") != (c.why == "") {
			t.Errorf("%s for %v: got the flags %v and the doubts %q", c.image, c.needs, got.Flags, why)
		}
	}
}

func TestPartThatNeedsTheJobTimeAsksForIt(t *testing.T) {
	s := redisson("RLock l;\nl.lock();\nl.lock(90, SECONDS);", "").and("b.yml", "lockWatchdogTimeout: 90000")
	s.writeFiles(t)
	settings, err := s.read(strings.Fields(s.args))
	if err != nil {
		t.Fatal(err)
	}
	open := settings.Judge(func(values Values) Outcome {
		if values.Flags["renewal"] == "off" {
			return NeedsJobTime
		}
		return Passes
	}).Open
	if len(open) != 1 || !strings.Contains(open[0].Fix(), "--job-time") || !strings.Contains(open[0].FixInSuite(), "{job-time: TIME}") {
		t.Errorf("got the doubts %+v", open)
	}
}

func TestFlagForAnUnknownValueHidesNoOther(t *testing.T) {
	deadline := func(known, flag, want string) scenario {
		text := "a: {leaseDuration: 90s, renewDeadline: '${T}'}\nb: {leaseDuration: 90s, renewDeadline: " + known + "}"
		return one("k8s-lease", "a.yml", text, want).with("--renew-deadline=" + flag)
	}
	judgeAll(t,
		deadline("30s", "20s", "SAFE | a.yml:1: renewDeadline is overridden | a.yml:2: renewDeadline 30s is --renew-deadline 30s"),
		deadline("80s", "20s", "INCOMPLETE | 'a.yml#not:b'"),
		one("k8s-lease", "a.yml", "a: {leaseDuration: 90s, renewDeadline: 9s}\nb: {leaseDuration: 90s, renewDeadline: 80s}", "refused | --renew-deadline would replace both").with("--renew-deadline=9s"),
		one("k8s-lease", "a.yml", "a: {leaseDuration: 90s, renewDeadline: 1m}\nb: {leaseDuration: 2m, renewDeadline: 60s}", "SAFE").with("--renew-deadline=9s"),
		one("k8s-lease", "a.yml", "a: {leaseDuration: 90s}\nb: {leaseDuration: 15, retryPeriod: 2}", "INCOMPLETE | with --leader-elect-lease-duration and --leader-elect-retry-period"),
	)
}

func TestVariableOfAVariable(t *testing.T) {
	job := func(want string) scenario {
		return one("shedlock-jdbc", "A.java", `@SchedulerLock(name = "a", lockAtMostFor = "${shop.hold}")`, want).and("application.yml", "shop: {hold: '${T:1h}'}")
	}
	judgeAll(t, job("SAFE"), job("UNSAFE").and("prod.env", "T=9s"), job("INCOMPLETE | prod.env:1").beside("prod.env", "T=9s"))
}

func TestOnlyACertainOverrideRemovesAValue(t *testing.T) {
	const k8s, short, long = "k8s-lease", "r: {lockWatchdogTimeout: 9000}\n", "r: {lockWatchdogTimeout: 90000}\n"
	spring := func(base, want string) scenario { return one("redisson", "application.yml", base, want) }
	const job = `@SchedulerLock(name = "a", lockAtMostFor = "${shop.hold}")`
	judgeAll(t,
		two(k8s, ".yml", "e: {leaseDuration: 9s}", "e: {leaseDuration: 90s}", "SAFE"),
		one(k8s, "a.yml", "args: [--lease-duration=9s, --lease-duration=90s]", "SAFE | is overridden by"),
		one(k8s, "a.yml", "args: [a, --lease-duration=9s, '&&',\n  b, --lease-duration=90s]", "INCOMPLETE"),
		one(k8s, "a.yml", "leaseDuration: 9s\nleaseDuration: 90s", "INCOMPLETE"),
		two(k8s, ".yml", deployment("a", "{name: m, image: i, args: [--lease-duration=9s]}"), deployment("a", "{name: m, image: i, args: [--lease-duration=90s]}"), "INCOMPLETE"),
		two(k8s, ".yml", "a: {leaseDuration: 9s}\nb: {leaseDuration: 90s}", "a: {leaseDuration: 8s}", "INCOMPLETE | --config 'b.yml#not:a' --config 'a.yml#not:a'"),

		spring(short, "SAFE").and("application-prod.yml", long),
		spring(short, "SAFE").and("application.properties", "r.lockWatchdogTimeout=90000"),
		spring(short+"spring.profiles.active: prod", "SAFE").and("application-prod.yml", long),
		spring(short+"spring.profiles.active: prod", "INCOMPLETE | in every profile but dev | 'application.yml#not:default'").and("application-dev.yml", long),
		spring(short+"spring.profiles.include: eu", "INCOMPLETE").and("application-dev.yml", long),
		spring(long, "INCOMPLETE | in the profile prod | 'application.yml#not:prod'").and("application-prod.yml", short).and("application-test.yml", long),
		spring("port: 1", "INCOMPLETE").and("application-prod.yml", long).and("application-test.yml", long),
		spring(short, "SAFE").and("application-prod.yml#prod", long).and("application-test.yml", long),
		spring(long, "INCOMPLETE").and("application-prod.yml#prod", long).and("application-eu.yml", short),
		spring(short, "INCOMPLETE").and("config/application.yml", long),
		spring(short+"spring.config.import: lock.yml", "INCOMPLETE").and("lock.yml", long),
		spring(long+"spring.config.import: lock.yml", "INCOMPLETE | 'lock.yml#not:r'").beside("lock.yml", short),
		spring(long+"---\nspring.config.activate.on-cloud-platform: kubernetes\n"+short, "INCOMPLETE | on kubernetes"),
		spring(long+"---\nspring.profiles: a & b & !c\n"+short, "INCOMPLETE"),
		one("k8s-lease", "a/application.yml", "e: {leaseDuration: 90s}", "INCOMPLETE").and("b/application.yml", "e: {retryPeriod: 1s}"),

		one("shedlock-jdbc", "A.java", job, "INCOMPLETE | 'application.yml#not:shop'").and("application.yml", "shop: {hold: 9s}").and("prod.env", "SHOP_HOLD=1h"),
		one("shedlock-jdbc", "A.java", job, "UNSAFE").and("application.yml", "shop: {hold: 9s}").and("prod.env", "SHOP_HOLD=8s"),
	)
}

func TestExclusions(t *testing.T) {
	const k8s, text = "k8s-lease", "a: {leaseDuration: 90s}\nb: {leaseDuration: 9s}"
	judgeAll(t,
		one(k8s, "a.yml#not:b", text, "SAFE | left out: a.yml#b"),
		one(k8s, "a.yml", text, "SAFE").with("./a.yml#not:L2"),
		one(k8s, "a.yml#not:a", text, "UNSAFE"),
		one(k8s, "a.yml#not:c", text, "refused | a.yml#not:c: no key"),
		one(k8s, "a.yml#not:", text, "refused | leaves no file to read"),
		one(k8s, "a.yml#not:a", text, "refused | no option found").with("a.yml#not:b"),
		two(k8s, ".yml", "a: {leaseDuration: 9s}", "a: {leaseDuration: 90s}\nb: 1", "UNSAFE | nothing was read from b.yml").with("b.yml#not:a"),
		one("redisson", "a.yml#not:dev", profiles, "refused | every profile is left out").with("a.yml#not:prod a.yml#not:eu-west a.yml#not:default"),
		one("redis-py", "a.py#not:b", pythonClient+"LOCK_TIMEOUT = 9\ndef a():\n    r.lock('a', 90)\ndef b():\n    r.lock('b', LOCK_TIMEOUT)", "SAFE"),
	)
}

func TestFilesThatWereNotGiven(t *testing.T) {
	const k8s, short, long = "k8s-lease", "e: {leaseDuration: 9s}\n", "e: {leaseDuration: 90s}\n"
	values := func(want string) scenario { return one(k8s, "values.yaml", long, want) }
	spring := func(base, want string) scenario { return one(k8s, "application.yml", long+base, want) }
	compose := func(want string) scenario {
		return one(k8s, "compose.yaml", service("environment: [LEASE_DURATION=90s]"), want).beside("compose.override.yaml", service("environment: [LEASE_DURATION=9s]"))
	}
	judgeAll(t,
		values("INCOMPLETE | values-prod.yaml:1").and("values-eu.yaml", "region: eu").beside("values-prod.yaml", short),
		values("INCOMPLETE").beside("prod-values.yaml", "args: [--lease-duration=9s]"),
		values("INCOMPLETE | if none of the 2 places named here applies").beside("a.yaml", short).beside("b.yaml", short),
		values("SAFE").beside("values-prod.yaml", "e: {leaseDuration: 2m}"),
		values("SAFE").beside("values.schema.json", `{"properties": {"leaseDuration": {"default": "9s"}}}`),
		values("SAFE").beside("values.yaml.example", "e: {leaseDuration: CHANGE}"),
		values("SAFE").beside("other.yaml", "f: {leaseDuration: 9s}"),
		one(k8s, "values.yaml#not:b", long+"b: {leaseDuration: 9s}", "SAFE").beside("values-prod.yaml", "b: {leaseDuration: 8s}"),

		// An overlay that has the key makes another one an alternative.
		values("SAFE").and("values-prod.yaml", long).beside("values-dev.yaml", short),
		one(k8s, "values-prod.yaml", long, "SAFE").beside("values.yaml", short).beside("values-dev.yaml", short),
		one(k8s, "values-prod.yaml", long, "INCOMPLETE").beside("values.yaml", "f: {leaseDuration: 9s}"),
		values("INCOMPLETE").and("values-prod.yaml", long).beside("values-dev.yaml", "e: {leaseDuration: 2m, renewDeadline: 80s}"),
		values("INCOMPLETE").and("values-prod.yaml", long).beside("values-prod-eu.yaml", short),
		one(k8s, ".env", "LEASE_DURATION=90s", "INCOMPLETE").and(".env.production", "LEASE_DURATION=90s").beside(".env.production.local", "LEASE_DURATION=9s"),
		one(k8s, ".env", "LEASE_DURATION=90s", "SAFE").and(".env.production", "LEASE_DURATION=90s").beside(".env.test", "LEASE_DURATION=9s"),

		// What a tool loads by itself.
		spring("", "INCOMPLETE | config/application.yml:1").beside("config/application.yml", short),
		spring("", "INCOMPLETE").and("application-prod.yml", long).beside("config/application.yml", short),
		one(k8s, "src/main/resources/application.yml", long, "INCOMPLETE").beside("config/application.yml", short),
		spring("", "SAFE").beside("config/other.yml", short),
		spring("", "INCOMPLETE").beside("application-dev.yml", short),
		spring("", "SAFE").and("application-prod.yml", long).beside("application-dev.yml", short),
		spring("", "INCOMPLETE").and("application-prod.yml", "port: 1").beside("application-dev.yml", short),
		spring("spring.profiles.active: prod", "SAFE").and("application-prod.yml", "port: 1").beside("application-dev.yml", short),
		spring("spring.profiles.active: prod,eu", "INCOMPLETE").and("application-prod.yml#prod", long).beside("application-eu.yml", short),
		compose("INCOMPLETE"),
		compose("SAFE").and("compose.prod.yaml", service("environment: [LEASE_DURATION=2m]")),

		// Another whole resource is no patch.
		one(k8s, "a.yml", deployment("a", "{name: m, image: i, args: [--lease-duration=90s]}"), "SAFE").beside("b.yml", deployment("a", "{name: m, image: i, args: [--v=1]}")),
		one(k8s, "a.yml", deployment("a", "{name: m, image: i, args: [--lease-duration=90s]}"), "INCOMPLETE").beside("b.yml", deployment("a", "{name: m, image: i, args: [--lease-duration=9s]}")),
		one(k8s, "a.yml", deployment("a", "{name: m, image: i, args: [--lease-duration=90s]}"), "INCOMPLETE | kustomize build").beside("b.yml", deployment("a", "{name: m, args: [--v=1]}")),
	)
}

func TestSchemasAreNoLocks(t *testing.T) {
	const schema = "apiVersion: v1\nkind: CustomResourceDefinition\nmetadata: {name: x}\nspec:\n"
	const lock = "---\napiVersion: v1\nkind: ConfigMap\ndata: {leaseDuration: 90s}"
	large := schema + strings.Repeat("  # a description\n", 300_000)
	judgeAll(t,
		one("k8s-lease", "a.yml", schema+"  leaderElection:\n    leaseDuration: {type: string}\n    leaderElect: {default: false}\n"+lock, "SAFE"),
		one("k8s-lease", "a.yml", schema+"  properties:\n    leaseDuration: {default: 9s}\n"+lock, "INCOMPLETE"),
		one("k8s-lease", "a.yml#2", large+lock, "SAFE | a.yml:300008"),
	)
}

func TestAProgramsDefaultsExcuseNoOtherPart(t *testing.T) {
	containers := "{name: a, image: cert-manager-controller, args: [--leader-elect]}, " +
		"{name: operator, args: [--leader-elect, --leader-elect-lease-duration=16s, --leader-elect-renew-deadline=10s, --leader-elect-retry-period=3s]}"
	s := one("k8s-lease", "a.yml", deployment("a", containers), "")
	settings, err := s.read([]string{s.args})
	if err != nil {
		t.Fatal(err)
	}
	got := settings.Judge(func(values Values) Outcome {
		if values.Flags["lease-duration"] == "60s" {
			return Passes
		}
		return Fails
	})
	if len(got.Open) != 2 || !strings.Contains(got.Open[0].Why, "16s") || !got.Open[1].isOfProgram() {
		t.Errorf("got the doubts %+v, want the operator's and the program's", got.Open)
	}
}

func TestFiguresSayWhoseDefaultsTheyAreFor(t *testing.T) {
	for image, hasOtherValues := range map[string]bool{"operator": false, "csi-attacher": true} {
		s := one("k8s-lease", "a.yml", deployment("a", "{name: a, image: "+image+", args: [--leader-elect]}"), "")
		settings, err := s.read([]string{s.args})
		if err != nil {
			t.Fatal(err)
		}
		got := settings.Judge(func(Values) Outcome { return Passes })
		if r := (report.Report{Origins: []string{got.Origin}}); r.HasOtherValues() != hasOtherValues {
			t.Errorf("%s: got the origin %q", image, got.Origin)
		}
	}
}
