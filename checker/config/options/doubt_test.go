package options

import "testing"

func TestOtherCreationsMayHaveTheDefault(t *testing.T) {
	const worker, alone = "new Worker(a, f, {lockDuration: 9000})\n", "--ttl 9s"
	js := func(text, want string) scenario { return one("bullmq", "a.ts", text, want) }
	checkAll(t,
		js(worker+"new Worker(b, f, {})", "default / --ttl 9s"),
		js(worker+"new Worker<Job<Mail>>(b, f)\nnew Worker(c, f, {connection})", "default / --ttl 9s"),
		js("const o: Options = {lockDuration: 9000}\nnew Worker(a, f, o)\nnew Worker(b, f, {...o})\nnew Worker(c, f)", "default / --ttl 9s"),
		js("const mail = "+worker+"const sms = new Worker(b, f)", "default / --ttl 9s"),
		two("bullmq", ".js", worker, "new Worker(b, f)", "default / --ttl 9s"),
		js(worker+worker+"new Queue(a)", alone),
		js(worker+"new Worker(b, f)", "--ttl 5s").with("--ttl=5s"),
		one("bullmq", "a.ts#mail", "const mail = "+worker+"const sms = new Worker(b, f)", alone),
		one("bullmq", "a.ts#L1", worker+"new Worker(b, f)", alone),
		redisPy("Lock(r, 'a', timeout=9)\nthreading.Lock()", alone),
	)
}

func TestConstantThatIsOnlyLoggedIsUnused(t *testing.T) {
	const logged = "const leaseDuration = time.Minute\nlog.Printf(\"%v\", leaseDuration)\n"
	checkAll(t,
		one("k8s-lease", "a.go", logged+"run(C{RetryPeriod: time.Second})", "?a.go:1: nothing in the file uses leaseDuration"),
		one("k8s-lease", "a.go", logged+"run(leaseDuration)", "--lease-duration 1m"),
	)
}

func TestRenewalWithAnotherLease(t *testing.T) {
	const held, plain = pythonClient + "def f():\n    held = r.lock('a', timeout=10)\n    held.acquire()\n    ", "--ttl 10s"
	checkAll(t,
		redisPy(held+"held.extend(1, replace_ttl=True)", "?a.py:6: extend gives | with --lock_timeout 1s | alternatives: --ttl 1s."),
		redisPy(held+"held.extend(1, True)", "?a.py:6: | alternatives: --ttl 1s."),
		redisPy(held+"held.extend(left(), replace_ttl=True)", "?a.py:6: | alternatives: unknown."),
		redisPy(held+"held.extend(1)", plain+" | affects: takeover"),
		redisPy(held+"held.extend(1, False)", plain+" | affects: takeover"),
		redisPy(held+"held.extend(10, replace_ttl=True)", plain+" | a.py:6 renews the lock"),
		redisPy(held+"held.extend(2 * 5, replace_ttl=True)", plain),
		redisPy(held+"held.reacquire()", plain+" | a.py:6 renews the lock"),
		redisPy(held+"keep(held)\ndef keep(l):\n    l.extend(1, replace_ttl=True)", "?a.py:8: extend gives | alternatives: --ttl 1s."),
		redisPy(held+"keep(held)\ndef keep(l):\n    l.extend([1])", plain+" | !renews"),
		redisPy(held+"other.extend(1, replace_ttl=True)", plain+" | !renews"),
		redisPy(held+"locks.extend(1, True)", plain+" | !renews"),
		redisPy(held+"held.extend(1, True)", "--ttl 1s").with("--lock_timeout=1"),
		one("redislock", "a.go", "func f() {\n\tl, err := c.Obtain(ctx, k, time.Minute, nil)\n\tl.Refresh(ctx, time.Second, nil)\n}", "?a.go:3: | alternatives: --ttl 1s."),
		one("symfony", "a.php", "<?php $l = $f->createLock('a', 9);\n$l->refresh(2);", "?a.php:2: | alternatives: --ttl 2s."),
		nodeRedlock("async function f() {\n const held = await redlock.acquire(['a'], 9000)\n keep(held)\n}\nfunction keep(l) { l.extend(1000) }", "?a.ts:5: | alternatives: --ttl 1000ms."),
		nodeRedlock("async function f() {\n const held = await redlock.acquire(['a'], 9000)\n keep(held)\n}\ndayjs.extend(utc)", "--ttl 9000ms | !renews"),
		one("symfony", "a.php", "<?php $l = $f->createLock('a', 9);\n$l->refresh();", "--ttl 9s"),
	)
}

func TestCallWithTwoReadings(t *testing.T) {
	const call = "l.lockAndGetToken(9, TimeUnit.MINUTES);"
	checkAll(t,
		redisPy("get_cache().lock('a', 9)", "--ttl 9s | never expires if it calls a Django cache | affects: expiry"),
		redisPy("get_cache().lock('a', timeout=9)", "--ttl 9s | !doubt"),
		redisPy(pythonClient+"r.lock('a', 9)", "--ttl 9s | !doubt"),
		redisPy("get_cache().lock('a', 9)", "--ttl 9s | !doubt").with("--lock_timeout=9"),
		redisson("RedissonReactiveClient c;\n"+call, "?A.java:3: | if its client is not reactive | alternatives: default."),
		redisson("RFencedLockReactive l;\n"+call, "--renewal off --ttl 9m"),
	)
}

func TestFlagReplacesOnlyOneLease(t *testing.T) {
	const a, b = pythonClient + "def a():\n    r.lock('a', timeout=", ")\ndef b():\n    r.lock('b', timeout="
	const both = "a.py:4: | --ttl would replace both; select one with --config a.py --config 'a.py#not:b' or --config a.py --config 'a.py#not:a'"
	const charts = "api: {leaseDuration: 20s}\nweb: {leaseDuration: "
	const jobs = "@SchedulerLock(name = \"a\", lockAtMostFor = \"2s\")\nvoid a() {}\n@SchedulerLock(name = \"b\")\nvoid b() {}"
	checkAll(t,
		redisPy(a+"2"+b+"n)", "--ttl 2s / --ttl 7s").with("--ttl=7s"),
		redisPy(a+"2"+b+"3)", both).with("--ttl=7s"),
		redisPy(a+"m"+b+"n)", both).with("--ttl=7s"),
		redisPy(a+"2"+b+"None)", "a.py:4: | --ttl would replace both").with("--ttl=7s"),
		redisPy(a+"n"+b+"n)", "--ttl 7s").with("--ttl=7s"),
		redisPy(a+"60"+b+"6 * 10)", "--ttl 7s").with("--ttl=7s"),
		one("redis-py", "a.py#b", a+"2"+b+"n)", "--ttl 7s").with("--ttl=7s"),
		redisPy(a+"m"+b+"n)", "a.py:4: lock.timeout is computed, not a plain literal | --config 'a.py#not:b'"),
		redisPy(a+"2"+b+"n)", "?a.py:6: | \n--ttl 2s; | --config 'a.py#not:b'"),

		one("k8s-lease", "a.yml", charts+"30s}", "a.yml:1: | would replace both").with("--lease-duration=7s"),
		one("k8s-lease", "a.yml", charts+"$T}", "--lease-duration 7s / --lease-duration 20s").with("--lease-duration=7s"),
		one("k8s-lease", "a.yml", charts+"$T}", "?a.yml:2: leaseDuration is an unresolved placeholder | \n--lease-duration 20s; | --config 'a.yml#not:web'"),
		one("k8s-lease", "a.yml", charts+"30s}", "--lease-duration 20s / --lease-duration 30s | !give the value"),
		one("k8s-lease", "a.yml", charts+"20s}", "--lease-duration 7s").with("--lease-duration=7s"),

		one("shedlock-redis", "A.java", jobs, "?A.java:3: | give its lease with --defaultLockAtMostFor"),
		one("shedlock-redis", "A.java", jobs, "--ttl 2s / --ttl 1h").with("--lockAtMostFor=1h"),
		one("shedlock-redis", "A.java", jobs, "--ttl 2s / --ttl 1h").with("--defaultLockAtMostFor=1h"),
	)
}

func TestMissingImport(t *testing.T) {
	const worker, found = "services:\n  worker:\n    environment: {LEASE_DURATION: 60s}\n", "--lease-duration 60s"
	compose := func(text, want string) scenario { return one("k8s-lease", "compose.yaml", worker+text, want) }
	spring := func(target, want string) scenario {
		return one("k8s-lease", "application.yml", "leaseDuration: 60s\nspring.config.import: "+target, want)
	}
	checkAll(t,
		compose("    env_file: prod.env", "?compose.yaml:4: | --config 'compose.yaml#not:env_file' | alternatives: unknown."),
		compose("    env_file: [{path: prod.env}]", "?compose.yaml:4: | alternatives: unknown."),
		compose("    env_file: [{path: prod.env, required: false}]", found),
		compose("  db: {env_file: db.env}", found),
		compose("    env_file: prod.env", found).and("prod.env", "A=1"),
		spring("file:locks.yml", "?application.yml:2: | alternatives: unknown."),
		spring("optional:file:locks.yml", found),
		spring("configserver:http://config", found),
	)
}

func TestLeaseAsTheClientSendsIt(t *testing.T) {
	checkAll(t,
		one("redis", "a.py", "r.set(k, t, nx=True, ex=timedelta(seconds=1.9))", "--ttl 1s"),
		one("redis", "a.py", "lock.set(k, t, nx=True, ex=timedelta(seconds=1.9))", "--ttl 1s"),
		one("redis", "a.py", "r.set(k, t, nx=True, px=timedelta(seconds=1.9))", "--ttl 1.9s"),
		one("redsync", "a.go", "o := []redsync.Option{redsync.WithExpiry(time.Minute)}\nrs.NewMutex(k, o...)", "--ttl 1m"),
		one("redsync", "a.go", "o := []redsync.Option{redsync.WithExpiry(time.Minute)}\no = more(o)\nrs.NewMutex(k, o...)", "?a.go:3:"),
	)
}
