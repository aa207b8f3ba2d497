package options

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// beside adds a file that is not given.
func (s scenario) beside(name, text string) scenario {
	s.files[name] = text
	return s
}

// writeFiles puts a scenario's files into a new working directory.
func (s scenario) writeFiles(t *testing.T) {
	t.Helper()
	var files []string
	for name, text := range s.files {
		files = append(files, name, text)
	}
	writeFiles(t, files...)
}

func checkOnDisk(t *testing.T, all ...scenario) {
	t.Helper()
	for _, s := range all {
		s.writeFiles(t)
		s.check(t)
	}
}

func TestLaterSpread(t *testing.T) {
	const replaced, alone = " | may replace lockDuration 9000; give what you deploy with --lockDuration | alternatives: unknown.", "--ttl 9s" + noDoubt
	js := func(before, options, want string) scenario {
		return one("bullmq", "a.ts", before+"\nnew Worker(q, f, "+options+")", want)
	}
	checkAll(t,
		js("", "{lockDuration: 9000,\n...tuning}", "?a.ts:2: the spread on line 3"+replaced),
		js("const lockDuration = 9000", "{lockDuration, ...this.tuning}", "?a.ts:2:"+replaced),
		js("const o = {lockDuration: 9000}", "{...o, ...tuning}", "?a.ts:1: the spread on line 2"+replaced),
		js("", "Object.assign({lockDuration: 9000}, tuning)", "?a.ts:2:"+replaced),
		js("", "{settings: {lockDuration: 9000}, ...tuning}", "?a.ts:2:"+replaced),
		js("const t = {concurrency: 2, ...more}", "{lockDuration: 9000, ...t}", "?a.ts:2:"+replaced),
		js("const t = {[key]: 2}", "{lockDuration: 9000, ...t}", "?a.ts:2:"+replaced),
		js("const t = {}\nObject.assign(t, more)", "{lockDuration: 9000, ...t}", "?a.ts:3:"+replaced),
		js("const a = {...b}, b = {...a}", "{lockDuration: 9000, ...a}", "?a.ts:2:"+replaced),
		js("", "{lockDuration: 9000, ...(slow ? more : {})}", "?a.ts:2:"+replaced),
		js("", "{lockDuration: 9000, ...(more || slow && {})}", "?a.ts:2:"+replaced),
		js("", "{lockDuration: 9000, ...(a ? more : b ? {} : b && {})}", "?a.ts:2:"+replaced),
		js("", "{lockDuration: 9000, ...(more & {})}", "?a.ts:2:"+replaced),
		js("", "{lockDuration: 9000, ...more, ...{concurrency: 2}}", "?a.ts:2:"+replaced),
		js("const t = {lockDuration: 5}", "{lockDuration: 9000, ...t}", "a.ts:2: | conflicts"),
		js("", "{lockDuration: 9000, stalledInterval: 5, ...tuning}", "--ttl 5s | --stalledInterval unknown"+noDoubt).with("--ttl=5s"),

		js("", "{lockDuration: 9000, ...{...{...{...{...{...{}}}}}}}", "?a.ts:2:"+replaced), // too deep to follow
		js("", "{lockDuration: 9000, ...{...{...{...{...{}}}}}}", alone),
		js("const t = { run() {} }", "{lockDuration: 9000, ...t, concurrency: 2}", alone),
		js("const t: Partial<Options> = {concurrency: 2}", "{lockDuration: 9000, ...t}", alone),
		js("const t = {concurrency: 2} satisfies Options", "{lockDuration: 9000, ...t}", alone),
		js("", "{...defaults, lockDuration: 9000}", alone),
		js("const t = {concurrency: 2}\nt.limit = 3", "{lockDuration: 9000, ...t}", alone),
		js("const t = {lockDuration: 9000}", "{lockDuration: 9000, ...t}", alone),
		js("", "{lockDuration: 9000, ...(a?.b && {concurrency: 2}), ...(c ? {limit: 1} : undefined)}", alone),
		js("", "{lockDuration: 9000, connection: {...redis}}", alone),
		js("const {lockDuration = 9000, ...rest} = o", "{...rest, lockDuration: 9000}", alone),

		one("symfony", "a.php", "<?php return ['lock' => ['ttl' => 9, ...$local]];", "?a.php:1: the spread"),
		redisPy("LOCK = {'timeout': 9, **local}", "?a.py:1: the spread"),
		redisPy("LOCK = {'timeout': 9, 'a': {'sleep': 1, **local}}", "--ttl 9s | --sleep unknown"+noDoubt),
		one("redlock-rb", "a.rb", "with_lock(ttl: 9000, **local)", "?a.rb:1: the spread"),
		one("kazoo", "a.py", "KazooClient(timeout=9, **local)", "--session-timeout 9s"+noDoubt), // Python rejects a repeated keyword
	)
}

func TestStarImport(t *testing.T) {
	const star, use = "from local import *\n", "r.lock('a', timeout=LIMIT)"
	const notFound = " | import * loads a file that was not found"
	py := func(text, local, want string) scenario { return redisPy(text, want).beside("local.py", local) }
	sets := func(value string) string {
		return "?local.py:1: | is loaded by a.py; give what you deploy with --lock_timeout | alternatives: " + value + "."
	}
	checkOnDisk(t,
		py("LIMIT = 60\n"+star+use, "LIMIT = 2", sets("--ttl 2s")),
		py("LIMIT = 60\n"+star+use, "LIMIT = 2", sets("--ttl 2s")).with("local.py"),
		py("LOCK_TIMEOUT = 60\ntry:\n    from .local import *\nexcept ImportError:\n    pass", "LOCK_TIMEOUT = 2", sets("--ttl 2s")),
		py("LIMIT = 6\n"+star+"r.lock('a', timeout=LIMIT * 10)", "LIMIT = 0.5", sets("--ttl 5s")),
		py("LOCK = {'timeout': 60}\n"+star, "LOCK = {'timeout': 2}", sets("--ttl 2s")),
		py("LOCK = {'timeout': 60}\n"+star, "LOCK = {}", sets("unknown")),
		py("LIMIT = 60\n"+star+use, "LIMIT = None", sets("unknown")),
		py("LIMIT = 6\n"+star+"r.lock('a', timeout=LIMIT + 10)", "LIMIT = 3", sets("unknown")),
		py("A = 6\nB = 2\n"+star+"r.lock('a', timeout=A * B)", "A = 3\nB = 1", "?local.py:1: | unknown."),
		py("LIMIT = 60\n"+star+use+"\nr.lock('b', timeout=30)", "LIMIT = 2", "?local.py:1: | alternatives: --ttl 2s;"),
		py("LIMIT = 60\n"+star+use, "from deep.down import *", "?deep/down/__init__.py:1: | --ttl 2s.").beside("deep/down/__init__.py", "LIMIT = 2"),
		one("redis-py", "p/s/a.py", "LIMIT = 60\nfrom p.s.local import *\nfrom ..up import *\n"+use, "?p/s/local.py:1: | p/up.py:1: | --ttl 2s; --ttl 3s.").
			beside("p/s/local.py", "LIMIT = 2").beside("p/up.py", "LIMIT = 3"),
		one("k8s-lease", "a.py", star+"LEASE_DURATION = '60s'", "?local.py:2: | --lease-duration 60s --renew-deadline 5s.").
			beside("local.py", "LEASE_DURATION = '6s'\nRENEW_DEADLINE = '5s'\ndef f():\n    g(retry_period='1s')"),
		py("LOCK_TIMEOUT = 60\ntry:\n    from .local import LOCK_TIMEOUT\nexcept ImportError:\n    pass", "LOCK_TIMEOUT = 2", sets("--ttl 2s")),
		py("LIMIT = 60\nfrom local import DEBUG, LIMIT\n"+use, "LIMIT = 2", sets("--ttl 2s")),

		py("LIMIT = 60\nDEBUG = 0\nfrom local import DEBUG\n"+use, "LIMIT = 2", "--ttl 1m"+noDoubt),
		py("LIMIT = 60\nDEBUG = 0\nfrom local import DEBUG\n"+use, "from deep import *", "--ttl 1m"+noDoubt).beside("deep.py", "LIMIT = 2"),
		py(star+"LIMIT = 60\n"+use, "LIMIT = 2", "--ttl 1m"+noDoubt),
		py("LIMIT = 60\n"+star+use, "LIMIT = 60\nLOCK_TIMEOUT = 2\ndef f():\n    LIMIT = 2", "--ttl 1m"+noDoubt),
		py("LIMIT = 60\n"+star+use, "LIMIT = 2", "--ttl 5s"+noDoubt).with("--ttl=5s"),
		py("LIMIT = 60\nfrom local import LIMITS\n"+use, "LIMIT = 2", "--ttl 1m"+noDoubt),
		redisPy("LIMIT = 60\n"+star+use, "--ttl 1m"+notFound+noDoubt),
		redisPy(star+"LIMIT = 60\n"+use, "--ttl 1m | !not found"),
		redisPy("r.lock('a', timeout=60)\nfrom local import a as", "--ttl 1m | !not found"),
		redisPy(star+"r.lock('a', timeout=60)", "--ttl 1m | !not found"),
	)
}

func TestScaledConstant(t *testing.T) {
	for _, c := range [][4]string{
		{"60000", "60", "2", "2000"}, {"2m", "1m", "30s", "1m"}, {"60s", "60", "0.5", "0.5s"}, {"true", "true", "false", "false"},
		{"10", "3", "1", ""}, {"10", "0", "1", ""}, {"10", "5", "1s", ""}, {"10", "5d", "1d", ""}, {"PT1M", "5", "1", ""}, {"10", "5", "", ""},
	} {
		if got := scaled(c[0], c[1], c[2]); got != c[3] {
			t.Errorf("scaled(%q) = %q", c, got)
		}
	}
}

func TestSourcedFile(t *testing.T) {
	const run, plain = "\nrun --lease-duration=$T", "--lease-duration 60s" + noDoubt
	const loaded = "?d/env.sh:1: | is loaded by d/a.sh; give what you deploy | alternatives: --lease-duration 20s."
	sh := func(text, env, want string) scenario {
		return one("k8s-lease", "d/a.sh", text, want).beside("d/env.sh", env)
	}
	checkOnDisk(t,
		sh("T=60s\nsource env.sh"+run, "T=20s", loaded),
		sh("T=60s\n[ -f x ] && . ./env.sh"+run, "export T=20s", loaded),
		sh("T=60s\nif true; then source \"$(dirname \"$0\")/env.sh\"; fi"+run, "T=20s", loaded),
		sh("export LEASE_DURATION=60s\n. ${HERE}/env.sh", "LEASE_DURATION=20s", loaded),
		sh("source d/env.sh\nrun --lease-duration=${T:-60s}", "T=20s", loaded),
		sh("source env.sh\nrun --lease-duration=${T:-60s}", "T=${T:-20s}", loaded),
		sh("RENEW_DEADLINE=5s\nsource env.sh\nrun --lease-duration=${T:-60s}", "T=${T:-20s}", "?d/env.sh:1: | --lease-duration 20s --renew-deadline 5s."),
		sh("T=60s\nsource env.sh"+run, "T=${T:-20s}", plain),
		sh("T=60s\nsource env.sh"+run, "T=$(compute)", "?d/env.sh:1: | alternatives: unknown."),

		sh("source env.sh\nT=60s"+run, "T=20s", plain),
		sh("export LEASE_DURATION=60s\nsource env.sh", "LEASE_DURATION=${LEASE_DURATION:-20s}", plain),
		sh("T=60s\nsource other.sh"+run, "", plain+" | source loads a file that was not found"),
		sh("source other.sh\nrun --lease-duration=60s", "", plain+" | !not found"),
		sh("T=60s\n# source other.sh\necho open source other.sh. Done"+run, "", plain+" | !not found"),
	)
}

func TestSpringOrder(t *testing.T) {
	files := func(names, want string) scenario {
		s := scenario{"redisson", map[string]string{}, names, want}
		for _, name := range strings.Fields(names) {
			seconds := map[string]string{"application.yml": "1", "application-prod.yml": "2", "application-eu.yml": "3", "application.properties": "4"}[name]
			s.files[name] = "lockWatchdogTimeout: " + (seconds + "9")[:1] + "000"
		}
		return s
	}
	checkAll(t,
		files("application-prod.yml application.yml", "--ttl 2s | application.yml:1: lockWatchdogTimeout 1000 is overridden"),
		files("application-prod.yml application-eu.yml application.yml", "--ttl 3s"),
		files("application-eu.yml application.yml application-prod.yml", "--ttl 2s"),
		files("application.properties application.yml", "--ttl 4s"),
		files("application.yml application.properties", "--ttl 4s"),
		files("application-prod.yml application.properties", "--ttl 2s"),
		files("application-prod.yml config/application.yml", "--ttl 9s"),
		files("config/application-prod.yml application.yml", "--ttl 9s"),
		files("application-prod.yml src/main/resources/application.yml", "--ttl 2s"),
		files("src/main/resources/application-prod.yml application.yml", "--ttl 1s"),
		files("application-prod.yml bootstrap.yml", "--ttl 9s"),
		files("values-prod.yml values.yml", "--ttl 9s | values-prod.yml:1: lockWatchdogTimeout 9000 is overridden"),
		files("application-prod.yml application.yml lock.yml", "--ttl 9s"),
		files("application-prod.yml application.yml lock.yml", "--ttl 2s").beside("application.yml", "spring.config.import: lock.yml"),
	)
}

func TestComponentWhoseOptionsAreDropped(t *testing.T) {
	const k8s, both = "k8s-lease", "{command: [--lease-duration=90s, --renew-deadline=60s]}"
	const base = "services:\n  a: " + both + "\n  b: " + both
	checkAll(t,
		two(k8s, ".yml", base, "services: {b: {command: [-v]}}", "?b.yml:1: services.b.command drops a.yml:3: | 'a.yml#services.a' | alternatives: default."),
		two(k8s, ".yml", "a: {leaseDuration: 90s}\nb: {leaseDuration: 90s}", "b: null", "?b.yml:1: b drops a.yml:2: | alternatives: default."),
		two(k8s, ".yml", base, "services: {b: "+both+"}", "--lease-duration 90s --renew-deadline 60s"+noDoubt),
		two(k8s, ".yml", base, "services: {a: {command: []}, b: {command: []}}", noDoubt),
		two(k8s, ".yml", "global: {leaseDuration: 90s}\nb: {args: [--lease-duration=90s]}", "b: {args: []}", "--lease-duration 90s"+noDoubt),
		two(k8s, ".yml", "global: {leaseDuration: 90s}\nb: {leaseDuration: 90s}", "global: null", "--lease-duration 90s"+noDoubt),
		two(k8s, ".yml", "x-base: {leaseDuration: 90s}\nb: {leaseDuration: 90s}", "x-base: null", "--lease-duration 90s"+noDoubt),
		one(k8s, "a.yml#a", base, "--lease-duration 90s --renew-deadline 60s"+noDoubt).and("b.yml", "services: {b: {command: [-v]}}"),
	)
}

func TestSourceFileIsNoLayer(t *testing.T) {
	const job, base = `@SchedulerLock(name = "a", lockAtMostFor = "${job.limit}")`, "job: {limit: 1h}"
	shedlock := func(want string) scenario {
		return one("shedlock-redis", "A.java", job, want).and("application.yml", base).beside("application-prod.yml", "job: {limit: 2m}")
	}
	watchdog := func(lease, want string) scenario {
		return redisson("l.lock("+lease+", SECONDS);", want).and("b.yml", "lockWatchdogTimeout: 30000")
	}
	checkOnDisk(t,
		shedlock("?application-prod.yml:1: | --config A.java --config application.yml --config application-prod.yml, and otherwise use --config A.java --config - < application.yml | alternatives: --ttl 2m."),
		shedlock("?A file that was not checked"+noDoubt).and("b.yml", "port: 1"),
		watchdog("5", "?A.java:2: | \n--ttl 30s; | alternatives: --renewal off --ttl 5s instead."),
		watchdog("30", "?A.java:2: | \n--ttl 30s; | alternatives: --renewal off --ttl 30s instead."),
		watchdog("-1", "--ttl 30s"+noDoubt),
		redisPy(pythonClient+"r.lock('a', 9)", "--ttl 9s | a.py:3: lock.timeout 9 is"+noDoubt).and("b.yml", "lock_timeout: 9"),
	)
}

func TestSampleInConfigMap(t *testing.T) {
	const head, sample = "apiVersion: v1\nkind: ConfigMap\ndata:\n", "  _example: |\n    lease-duration: 90s\n    renew-deadline: 60s\n"
	checkAll(t,
		one("k8s-lease", "a.yml", head+sample, "a.yml: no option found | _example is only a sample"),
		one("k8s-lease", "a.yml", head+sample+"  lease-duration: 20s", "--lease-duration 20s"),
		one("k8s-lease", "a.yml", "config:\n"+sample, "a.yml: no option found"),
	)
}

func TestNeighbourThatCannotBeMerged(t *testing.T) {
	const given = "a: {leaseDuration: 60s, renewDeadline: 40s}"
	s := one("k8s-lease", "a.yml", given, "").beside("b.yml", "b: {leaseDuration: 30s}\nnodeLeaseDurationSeconds: 5").with("--retry-period=1s")
	s.writeFiles(t)
	settings, err := s.read(strings.Fields(s.args))
	if err != nil || len(settings.Doubts) != 1 {
		t.Fatalf("got %+v, %v", settings.Doubts, err)
	}
	d := settings.Doubts[0]
	got := phrase.Flags(d.Flags) + ", or " + phrase.Flags(d.Alone)
	if want := "--lease-duration 30s --renew-deadline 40s --retry-period 1s, or --lease-duration 30s --retry-period 1s"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

const (
	kustomization = "resources: [base.yaml]\npatches:\n- path: slow.yaml\n  target: {kind: Deployment, name: a}\n"
	jsonPatch     = "- {op: add, path: /spec/template/spec/containers/0/args/-, value: --lease-duration=90s}"
)

var workload = deployment("a", "{name: m, image: i, args: [-v]}")

func TestValueOfPatch(t *testing.T) {
	const inPatch = " | lease-duration 90s is in a patch | kustomize build | alternatives: unknown."
	const slow = "{name: m, args: [--lease-duration=90s]}"
	given := func(k, name, patch, want string) scenario {
		return one("k8s-lease", "base.yaml", workload, want).and("kustomization.yaml", k).and(name, patch)
	}
	settings := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: c}\ndata: {lease-duration: 90s}"
	checkAll(t,
		given(kustomization, "slow.yaml", jsonPatch, "?slow.yaml:1:"+inPatch),
		given("resources: []", "slow.yaml", jsonPatch, "?slow.yaml:1:"+inPatch),
		given("resources: []", "slow.yaml", deployment("b", slow), "?slow.yaml:4:"+inPatch),
		given(kustomization, "slow.yaml", settings, "?slow.yaml:4:"+inPatch),
		given("resources: []", "c.yaml", settings, "?d.yaml:4:"+inPatch).and("d.yaml", settings),
		given("patches:\n- patch: |-\n    "+jsonPatch+"\n    - {op: test}", "c.yaml", "a: 1", "?kustomization.yaml:3:"+inPatch),
		one("k8s-lease", "k.yaml", "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization", "?slow.yaml:1:"+inPatch).and("slow.yaml", jsonPatch),

		given("resources: [c.yaml]", "c.yaml", settings, "--lease-duration 90s"+noDoubt),
		given(kustomization, "c.yaml", deployment("b", "{name: m, image: i, args: [--lease-duration=90s]}"), "--lease-duration 90s"+noDoubt),
		given("configMapGenerator: [{name: c, literals: [LEASE_DURATION=90s]}]", "c.yaml", "a: 1", "--lease-duration 90s"+noDoubt),
		given(kustomization, "slow.yaml", jsonPatch, "--lease-duration 5s"+noDoubt).with("--lease-duration=5s"),
		one("k8s-lease", "base.yaml", workload, "--lease-duration 90s"+noDoubt).and("slow.yaml", jsonPatch),
	)
}

// kustomizePins returns the value of each place that decides whether a patch applies.
func kustomizePins(t *testing.T, s scenario) map[string]string {
	t.Helper()
	s.writeFiles(t)
	settings, files := s.request(strings.Fields(s.args))
	places, _, err := Occurrences(t.Context(), []Reading{{settings, files}}, Folder{Dir: "."})
	if err != nil {
		t.Fatal(err)
	}
	pins := map[string]string{}
	for _, p := range places {
		if key, isEntry := strings.CutSuffix(p.Key, report.KustomizePlace); isEntry {
			pins[p.File+": "+key] = p.Value
		}
	}
	return pins
}

func TestGatePinsTheKustomizationBesideAPatch(t *testing.T) {
	gate := func(k string) scenario {
		return one("k8s-lease", "base.yaml", workload, "").and("slow.yaml", jsonPatch).beside("kustomization.yaml", k)
	}
	pins := kustomizePins(t, gate(kustomization))
	want := []string{"base.yaml: Deployment/a", "kustomization.yaml: patches slow.yaml", "kustomization.yaml: resources base.yaml"}
	if got := slices.Sorted(maps.Keys(pins)); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	for changed, isSame := range map[string]bool{
		"images: [{name: i}]\n" + strings.Replace(kustomization, "name: a}", "name: 'a'} # ours", 1): true,
		strings.Replace(kustomization, "name: a", "name: b", 1):                                      false,
		strings.Replace(kustomization, "patches:\n", "patches:\n- path: fast.yaml\n", 1):             false,
	} {
		got := kustomizePins(t, gate(changed))
		if (got[want[1]] == pins[want[1]]) != isSame || got[want[2]] != pins[want[2]] {
			t.Errorf("%q has the pins %v, and before %v", changed, got, pins)
		}
	}

	whole := one("k8s-lease", "base.yaml", deployment("a", "{name: m, image: i, args: [--lease-duration=90s]}"), "")
	if got := kustomizePins(t, whole.beside("kustomization.yaml", kustomization)); len(got) > 0 {
		t.Errorf("a gate without a patch has the pins %v", got)
	}
}

func TestDefaultsOnTwoLinesAreOneJob(t *testing.T) {
	const job = ")\nclass A {\n  @SchedulerLock(name = \"a\")\n  void a() {}\n}"
	const most, least = `defaultLockAtMostFor = "20m"`, `defaultLockAtLeastFor = "5s"`
	for _, arguments := range []string{most + ",\n    " + least, "\n    " + least + ",\n    " + most, "\n  mode = M, " + most + ",\n  " + least} {
		s := one("shedlock-jdbc", "A.java", "@EnableSchedulerLock("+arguments+job, "")
		settings, files := s.request([]string{s.args})
		jobs, err := settings.Jobs(files)
		if err != nil || len(jobs) != 2 {
			t.Fatalf("%q: got %v, %v", arguments, jobs, err)
		}
		s.args, s.want = jobs[0].Files[0].String(), "--lock-at-least-for 5s --lock-at-most-for 20m"
		s.check(t)
	}
}

func TestInLayerOrder(t *testing.T) {
	s := one("redisson", "application-prod.yml", "a: 1", "").and("A.java", "").and("application.yml#a", "a: 2").with("application.yml#b")
	_, files := s.request(strings.Fields(s.args))
	if got := fmt.Sprint(InLayerOrder(files)); got != "[application.yml#a application.yml#b application-prod.yml A.java]" {
		t.Errorf("got %s", got)
	}
}

func TestSelectorsOfPlaces(t *testing.T) {
	for _, s := range []scenario{
		one("k8s-lease", "a.yml", "web: {election: {leaseDuration: 9s}}", "web web.election"),
		one("k8s-lease", "a.yml", "$web: [{leaseDuration: 9s}]", "leaseDuration"),
		one("k8s-lease", "a.yml", "spring.profiles: eu\nweb: {leaseDuration: 9s}", "eu web"),
		redisPy("class A:\n  def f():\n    r.lock('a', 9)", "f A A.f"),
		one("shedlock-redis", "A.java", `@SchedulerLock(name = "job", lockAtMostFor = "9m")`, "job"),
	} {
		settings, files := s.request([]string{s.args})
		places, _, err := Occurrences(t.Context(), []Reading{{settings, files}}, Folder{})
		if err != nil || !strings.HasPrefix(strings.Join(places[0].Selectors, " ")+" ", s.want+" ") {
			t.Errorf("%q: got %+v, %v", s.files, places, err)
		}
	}
}
