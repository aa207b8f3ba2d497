package options

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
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
		js("const t = {lockDuration: 5}", "{lockDuration: 9000, ...t}", "?a.ts:2: the spread on line 2 may replace lockDuration 9000 | \n--ttl 5ms / --ttl 9s;"),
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
	const both, unknown = "--ttl 2s / --ttl 1m", "a.py: | gets a value from local.py:1 that lockcheck cannot compute"
	py := func(text, local, want string) scenario { return redisPy(text, want).beside("local.py", local) }
	checkOnDisk(t,
		py("LIMIT = 60\n"+star+use, "LIMIT = 2", both+" | checks the lock at a.py:3"),
		py("LIMIT = 60\n"+star+use, "LIMIT = 2", both).with("local.py"),
		py("LOCK_TIMEOUT = 60\ntry:\n    from .local import *\nexcept ImportError:\n    pass", "LOCK_TIMEOUT = 2", both),
		py("LOCK = {'timeout': 60}\n"+star, "LOCK = {'timeout': 2}", both),
		py("LOCK = {'timeout': 60}\n"+star, "LOCK = {}", unknown),
		py("LIMIT = 60\n"+star+use, "LIMIT = None", unknown),
		py("LIMIT = 6\n"+star+"r.lock('a', timeout=LIMIT * 10)", "LIMIT = 0.5", unknown),
		py("A = 6\nB = 2\n"+star+"r.lock('a', timeout=A * B)", "A = 3\nB = 1", unknown),
		py("LIMIT = 60\n"+star+use+"\nr.lock('b', timeout=30)", "LIMIT = 2", "--ttl 2s / --ttl 30s / --ttl 1m"),
		py("LIMIT = 60\n"+star+use, "from deep.down import *", both).beside("deep/down/__init__.py", "LIMIT = 2"),
		one("redis-py", "p/s/a.py", "LIMIT = 60\nfrom p.s.local import *\nfrom ..up import *\n"+use, "--ttl 2s / --ttl 3s / --ttl 1m").
			beside("p/s/local.py", "LIMIT = 2").beside("p/up.py", "LIMIT = 3"),
		py("LOCK_TIMEOUT = 60\ntry:\n    from .local import LOCK_TIMEOUT\nexcept ImportError:\n    pass", "LOCK_TIMEOUT = 2", both),
		py("LIMIT = 60\nfrom local import DEBUG, LIMIT\n"+use, "LIMIT = 2", both),
		py(star+"if DEBUG:\n    LOCK_TIMEOUT = 60", "LOCK_TIMEOUT = 2", both),

		py("LIMIT = 60\n"+star+use, "LIMIT = 2", "--ttl 1m"+noDoubt).with("local.py#not:LIMIT"),
		py("LIMIT = 60\n"+star+use, "LIMIT = 2", "--ttl 1m"+noDoubt).with("local.py#not:"),
		py("LIMIT = 60\nDEBUG = 0\nfrom local import DEBUG\n"+use, "LIMIT = 2", "--ttl 1m"+noDoubt),
		py(star+"LIMIT = 60\n"+use, "LIMIT = 2", "--ttl 1m"+noDoubt),
		py(star+"LOCK_TIMEOUT = 60", "LOCK_TIMEOUT = 2", "--ttl 1m"+noDoubt),
		py("LIMIT = 60\n"+star+use, "LIMIT = 60\ndef f():\n    LIMIT = 2\n    r.lock('b', timeout=2)", "--ttl 1m"+noDoubt),
		py("LIMIT = 60\n"+star+use, "LIMIT = 2", "--ttl 5s"+noDoubt).with("--ttl=5s"),
		py("LIMIT = 60\nfrom local import LIMITS\n"+use, "LIMIT = 2", "--ttl 1m"+noDoubt),
		redisPy("LIMIT = 60\n"+star+use, "--ttl 1m | import * names a file that was not read"+noDoubt),
		redisPy(star+"LIMIT = 60\n"+use, "--ttl 1m | !not read"),
		redisPy("r.lock('a', timeout=60)\nfrom local import a as", "--ttl 1m | !not read"),
		redisPy(star+"r.lock('a', timeout=60)", "--ttl 1m | !not read"),
	)
}

func TestSourcedFile(t *testing.T) {
	const run, plain = "\nrun --lease-duration=$T", "--lease-duration 60s" + noDoubt
	const both = "--lease-duration 20s / --lease-duration 60s"
	sh := func(text, env, want string) scenario {
		return one("k8s-lease", "d/a.sh", text, want).beside("d/env.sh", env)
	}
	checkOnDisk(t,
		sh("source env.sh"+run, "T=60s", plain),
		sh("T=60s\nsource env.sh"+run, "T=20s", both),
		sh("source env.sh\nT=60s"+run, "T=20s", both),
		sh("T=60s\n[ -f x ] && . ./env.sh"+run, "export T=20s", both),
		sh("T=60s\nif true; then source \"$(dirname \"$0\")/env.sh\"; fi"+run, "T=20s", both),
		sh("export LEASE_DURATION=60s\n. ${HERE}/env.sh", "LEASE_DURATION=20s", both),
		sh("source d/env.sh\nrun --lease-duration=${T:-60s}", "T=20s", both),
		sh("source env.sh\nrun --lease-duration=${T:-60s}", "T=${T:-20s}", both),
		sh("T=${T:-20s}\nrun --lease-duration=${T:-60s}", "", both),
		sh("T=60s\nsource env.sh"+run, "T=$(compute)", "d/a.sh:3: lease-duration is an unresolved placeholder"),

		sh("T=60s\nsource env.sh"+run, "T=20s", plain).with("d/env.sh#not:"),
		sh("T=60s\nsource other.sh"+run, "", plain+" | source names a file that was not read"),
		sh("source other.sh\nrun --lease-duration=60s", "", plain+" | !not read"),
		sh("T=60s\n# source other.sh\necho open source other.sh. Done"+run, "", plain+" | !not read"),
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
		files("application-prod.yml application-eu.yml application.yml", "--ttl 1s / --ttl 2s / --ttl 3s"),
		files("application-eu.yml application.yml application-prod.yml", "--ttl 1s / --ttl 2s / --ttl 3s"),
		files("application.properties application.yml", "--ttl 4s"),
		files("application.yml application.properties", "--ttl 4s"),
		files("application-prod.yml application.properties", "--ttl 2s"),
		files("application-prod.yml config/application.yml", "--ttl 2s / --ttl 9s"),
		files("config/application-prod.yml application.yml", "--ttl 9s"),
		files("application-prod.yml src/main/resources/application.yml", "--ttl 2s"),
		files("src/main/resources/application-prod.yml application.yml", "--ttl 1s / --ttl 9s"),
		files("application-prod.yml bootstrap.yml", "--ttl 2s / --ttl 9s"),
		files("values-prod.yml values.yml", "--ttl 9s | values-prod.yml:1: lockWatchdogTimeout 9000 is overridden"),
		files("application-prod.yml application.yml lock.yml", "--ttl 9s"),
		files("application-prod.yml application.yml lock.yml", "--ttl 2s / --ttl 9s").beside("application.yml", "spring.config.import: lock.yml"),
	)
}

func TestComponentWhoseOptionsAreDropped(t *testing.T) {
	const k8s, both = "k8s-lease", "{command: [--lease-duration=90s, --renew-deadline=60s]}"
	const base = "services:\n  a: " + both + "\n  b: " + both
	checkAll(t,
		two(k8s, ".yml", base, "services: {b: {command: [-v]}}", "default / --lease-duration 90s --renew-deadline 60s"),
		two(k8s, ".yml", "a: {leaseDuration: 90s}\nb: {leaseDuration: 90s}", "b: null", "default / --lease-duration 90s"),
		two(k8s, ".yml", base, "services: {b: "+both+"}", "--lease-duration 90s --renew-deadline 60s"+noDoubt),
		two(k8s, ".yml", base, "services: {a: {command: []}, b: {command: []}}", noDoubt),
		two(k8s, ".yml", "global: {leaseDuration: 90s}\nb: {args: [--lease-duration=90s]}", "b: {args: []}", "default / --lease-duration 90s"+noDoubt),
		two(k8s, ".yml", "global: {leaseDuration: 90s}\nb: {leaseDuration: 90s}", "global: null", "default / --lease-duration 90s"+noDoubt),
		two(k8s, ".yml", "x-base: {leaseDuration: 90s}\nb: {leaseDuration: 90s}", "x-base: null", "default / --lease-duration 90s"+noDoubt),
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
		shedlock("?application-prod.yml:1: | \n--ttl 1h; | alternatives: --ttl 2m. | --config 'application-prod.yml#not:'"),
		shedlock("?application-prod.yml:1: | alternatives: --ttl 2m.").and("b.yml", "port: 1"),
		watchdog("5", "--renewal off --ttl 5s / --ttl 30s"),
		watchdog("30", "--renewal off --ttl 30s / --ttl 30s"),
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
	places, _, err := Occurrences(t.Context(), []Check{{settings, files}}, Folder{Dir: "."})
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
		places, _, err := Occurrences(t.Context(), []Check{{settings, files}}, Folder{})
		if err != nil || !strings.HasPrefix(strings.Join(places[0].Selectors, " ")+" ", s.want+" ") {
			t.Errorf("%q: got %+v, %v", s.files, places, err)
		}
	}
}
