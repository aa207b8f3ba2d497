package options

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/specs"
)

func TestKeyIsShownBesideTheLease(t *testing.T) {
	const noKey = " | !its key"
	for _, s := range keyedCalls {
		s.check(t)
	}
	for _, s := range []scenario{
		one("redis", "a.py", "r.set(key, 'hunter2', nx=True, ex=9)", "--ttl 9s"+noKey),
		one("redis", "a.py", "r.set(os.getenv('K', 'hunter2'), t, nx=True, ex=9)", "--ttl 9s"+noKey),
		one("redis", "a.py", "r.set(f'{a}{b}', t, nx=True, ex=9)", "--ttl 9s"+noKey),
		one("redis", "a.js", "const CMD = ['SET', 'hunter2', t, 'NX', 'EX', '9']\nr.sendCommand(CMD)", "--ttl 9s"+noKey),
		nodeRedlock("redlock.acquire([], 9000)", "--ttl 9000ms"+noKey),
	} {
		s.check(t)
	}
}

// keyedCalls has each way to write a key. No scenario may show hunter2.
var keyedCalls = []scenario{
	one("redis", "a.py", `r.set(f"seen:{event.id}", "hunter2", nx=True, ex=9)`, "--ttl 9s | is --ttl 9s; its key is seen:*"),
	one("redis", "a.py", `r.set(value="hunter2", name="job", nx=True, ex=9)`, "--ttl 9s | its key is job"),
	one("redis", "a.py", "r.set('a:%s:b' % id, t, nx=True, ex=9)", "--ttl 9s | its key is a:*:b"),
	one("redis", "a.py", "KEY = 'hunter2'\nr.set(KEY, t, nx=True, ex=9)", "--ttl 9s | its key is {KEY} | !hunter2"),
	nodeRedlock("const KEYS = ['hunter2']\nredlock.acquire(KEYS, 9000)", "--ttl 9000ms | its key is {KEYS} | !hunter2"),
	one("redis", "a.go", "const F = \"hunter2%d\"\nr.SetNX(ctx, fmt.Sprintf(F, id), t, time.Minute)", "--ttl 1m | its key is {F} | !hunter2"),
	one("redis", "a.py", "r.execute_command('SET', 'job', 'hunter2', 'NX', 'EX', 9)", "--ttl 9s | its key is job"),
	one("redis", "a.py", "r.set('redis://me:hunter2@host/job', t, nx=True, ex=9)", "--ttl 9s | @host/job"),
	one("redis", "a.py", "r.set('"+strings.Repeat("é", 99)+"', t, nx=True, ex=9)", "--ttl 9s | is "+strings.Repeat("é", 60)+"*"),
	one("redis", "a.js", "const P = 'hunter2'\nr.set(P + id + ':run', 'hunter2', 'EX', 9, 'NX')", "--ttl 9s | its key is {P}*:run | !hunter2"),
	one("redis", "a.js", "const K = 'hunter2'\nr.set('job:' + K, t, 'EX', 9, 'NX')", "--ttl 9s | its key is job:{K}"),
	one("redis", "a.js", "r.set(`job:${sign({id}, 'hunter2')}`, t, 'EX', 9, 'NX')", "--ttl 9s | its key is job:*"),
	one("redis", "a.js", "r.sendCommand(['SET', 'job', 'hunter2', 'NX', 'EX', '9'])", "--ttl 9s | its key is job"),
	one("redis", "a.go", `r.SetNX(ctx, fmt.Sprintf("job:%d", id), "hunter2", 9*time.Second)`, "--ttl 9s | its key is job:*"),
	one("redis", "a.go", "import \"github.com/go-redis/redis\"\nr.SetNX(\"job\", \"hunter2\", time.Minute)", "--ttl 1m | its key is job"),
	one("redis", "a.go", `r.SetArgs(ctx, "job", "hunter2", redis.SetArgs{Mode: "NX", TTL: time.Minute})`, "--ttl 1m | its key is job"),
	one("redis", "a.go", `r.Do(ctx, "SET", "job", "hunter2", "NX", "EX", 9)`, "--ttl 9s | its key is job"),
	one("redislock", "a.go", `l.ObtainMulti(ctx, []string{"job", b}, time.Minute, nil)`, "--ttl 1m | its key is job"),
	redisson(`redisson.getLock("job").lock(9, SECONDS);`, "--renewal off --ttl 9s | its key is job"),
	redisson("RLock l = redisson.getLock(\"job:\" + id);\nl.lock(9, SECONDS);", "--renewal off --ttl 9s | its key is job:*"),
	redisson("RLock l = find(\"hunter2\");\nl.lock(9, SECONDS);", "--renewal off --ttl 9s | !its key"),
	one("redisson", "A.java", "redisson.getLock(\"a\");\nvoid f(RLock l) { l.lock(9, SECONDS); }", "--renewal off --ttl 9s | !its key"),
	one("redsync", "a.go", `rs.NewMutex("a job", redsync.WithExpiry(time.Minute))`, `--ttl 1m | its key is "a job"`),
	one("redlock-rb", "a.rb", `m.lock("job:#{id}", 9000)`, "--ttl 9s | its key is job:*"),
	nodeRedlock("redlock.acquire([`job:${id}`], 9000)", "--ttl 9000ms | its key is job:*"),
	laravel(`Cache::lock("job:$id:" . $part, 9, 'hunter2');`, "?a.php:1: owner | its key is job:*:*"),
	redisPy("from redis.lock import Lock\nLock(r, 'job', 9)", "--ttl 9s | its key is job"),
	redisPy("r.lock('a', 5)\nr.lock('b', 9)", "--ttl 5s / --ttl 9s | its key is a | its key is b"),
}

const (
	nodeRedis = "import {createClient} from 'redis'\nconst r = createClient()\n"
	upstash   = "import {Redis} from '@upstash/redis'\nconst r = Redis.fromEnv()\n"
	connected = nodeRedis + "await r.connect()\n"
)

// misusedCalls has the calls that are not the modelled lock, and their correct neighbours.
var misusedCalls = func() []scenario {
	const (
		ignored      = " | node-redis does not accept since version 4, so | !--"
		maybeIgnored = " | node-redis does not accept since version 4; if your client does | --ttl 9s"
		shared       = " | has a constant Token | !--"
	)
	js := func(text, want string) scenario { return one("redis", "a.js", text, want) }
	obtain := func(before, options, want string) scenario {
		return one("redislock", "a.go", before+"\nl.Obtain(ctx, key, time.Minute, "+options+") // redislock", want)
	}
	return []scenario{
		js(connected+"r.set(k, t, 'NX', 'EX', 9)", "a.js:4:"+ignored),
		js(connected+"r.set(k, t, 'NX', 'EX', limit())", "a.js:4:"+ignored),
		js(connected+"r.set(k, t, ['NX', 'EX', 9])", "a.js:4:"+ignored),
		js(connected+"r.set(k, t, {nx: true, ex: 9})", "a.js:4:"+ignored),
		js(connected+"r.set(k, t, {EX: 9}, {NX: true})", "a.js:4:"+ignored),
		js("const redis = require('redis')\nconst r = await redis.createClient().on('error', f).connect()\nr.set(k, t, 'NX', 'EX', 9)", "a.js:3:"+ignored),
		js(nodeRedis+"r.set(k, t, 'NX', 'EX', 9)", "?a.js:3:"+maybeIgnored),
		js(nodeRedis+"db.connect()\nr.set(k, t, 'NX', 'EX', 9)", "?a.js:4:"+maybeIgnored),
		js(strings.Replace(connected, "()", "({legacyMode: true})", 1)+"r.set(k, t, 'NX', 'EX', 9)", "?a.js:4:"+maybeIgnored),
		js(connected+"function f(other) { other.set(k, t, 'NX', 'EX', 9) }", "?a.js:4:"+maybeIgnored),
		js(connected+"r.set(k, t, {NX: true, EX: 9})", "--ttl 9s | !caveat"),
		js(connected+"r.set(commandOptions({isolated: true}), k, t, {NX: true, EX: 9})", "?a.js:4: | cannot see | !does not accept"),
		js(connected+"r.set(k, t, {condition: 'NX', expiration: {type: 'EX', value: 9}})", "--ttl 9s | !caveat"),
		js(connected+"r.sendCommand(['SET', k, t, 'NX', 'EX', '9'])", "--ttl 9s | !caveat"),
		js(nodeClient+"await r.connect()\nr.set(k, t, 'NX', 'EX', 9)", "--ttl 9s | !caveat"),
		js(connected+"import Redis from 'ioredis'\nnew Redis().set(k, t, 'NX', 'EX', 9)", "--ttl 9s | !caveat"),
		js("r.set(k, 'constant', 'NX', 'EX', 9)", "--ttl 9s | !caveat"),
		one("redis", "a.js#b", connected+"function a() {\n  r.set(k, t, 'NX', 'EX', 5)\n}\nfunction b() {\n  r.set(k, t, {NX: true, EX: 9})\n}", "--ttl 9s | !caveat"),

		js(nodeClient+"r.set(k, t, {NX: true, EX: 9})", "a.js:3: | ioredis does not accept, so"),
		js(upstash+"r.set(k, t, {NX: true, EX: 9})", "a.js:3: | @upstash/redis does not accept, so"),
		js(upstash+"r.set(k, t, {nx: true, EX: 9})", "a.js:3: | @upstash/redis does not accept, so"),
		js(upstash+"r.set(k, t, 'NX', 'EX', 9)", "a.js:3: | @upstash/redis does not accept, so"),
		js(upstash+"r.set(k, t, {nx: true, ex: 9})", "--ttl 9s | !caveat"),

		obtain("", `&redislock.Options{Token: "hunter2"}`, "a.go:2:"+shared),
		obtain(`const owner = "hunter2"`, `&redislock.Options{Token: owner, Metadata: host}`, "a.go:2:"+shared),
		obtain(`o := &redislock.Options{Token: "hunter2"}`, "o", "a.go:2:"+shared),
		obtain(`o := &redislock.Options{Token: "hunter2"}; o.Token = random()`, "o", "--ttl 1m"),
		obtain("", `&redislock.Options{Token: ""}`, "--ttl 1m | !caveat"),
		obtain("", `&redislock.Options{Token: "job-" + random()}`, "--ttl 1m | Token lets in every client | affects: safety"),
		obtain("", `&redislock.Options{Metadata: "hunter2"}`, "--ttl 1m | !caveat"),
	}
}()

func TestCallsThatAreNotTheModelledLock(t *testing.T) {
	for _, s := range misusedCalls {
		s.check(t)
		if !strings.HasPrefix(s.want, "a.") {
			continue
		}
		lease := specs.Entry{Name: s.product}.Options()[0].Name
		if err := s.readWith([]string{lease}); err == nil {
			t.Errorf("%q: --%s lifts the refusal", s.files, lease)
		}
	}
}

// readGiven reads a scenario's files with a flag for the lease, so that they need none.
func (s scenario) readGiven(t *testing.T) *Settings {
	t.Helper()
	name, selector, _ := strings.Cut(s.args, "#")
	options := specs.Entry{Name: s.product}.Options()
	settings, _ := Vocabulary{Options: options, product: s.product}.Translate(map[string]string{options[0].Name: "9s"})
	if err := settings.ReadFiles([]File{{Name: name, Text: []byte(s.files[name]), Selector: selector}}); err != nil && !strings.Contains(err.Error(), "no option found") {
		t.Fatalf("%q: %v", s.files, err)
	}
	return settings
}

const fairAndPlain = `import org.redisson.api.*;
class A {
  void fair() {
    RLock l = client.getFairLock(a);
    l.lock(9, SECONDS);
  }
  void plain() {
    RLock l = client.getLock(a);
    l.lock(9, SECONDS);
  }
}`

func TestExpiryInASecondCommand(t *testing.T) {
	const twoSteps = "--ttl 9s | in a second command, on line "
	set := func(name, text, want string) scenario { return one("redis", name, text, want).with("--ttl=9s") }
	checkAll(t,
		set("a.py", pythonClient+"if r.setnx(k, t):\n    r.expire(k, 9)", twoSteps+"4 | affects: expiry"),
		set("a.py", "r.eval(release)\nr.set(k, t, nx=True)\nr.pexpire(k, 9)", twoSteps+"3"),
		set("a.go", goClient+"r.SetNX(ctx, k, t, 0)\nr.Expire(ctx, k, ttl)", twoSteps),
		set("a.py", pythonClient+"from locks import Lock\nr.setnx(k, t)\nr.expire(k, 9)\nLock(r, k, ex=9)", twoSteps),
		set("a.py", pythonClient+"r.setnx(k, t)\nr.eval(script)", "--ttl 9s | !doubt"),
		set("a.py", pythonClient+"r.set(k, t, nx=True, ex=9)\nr.expire(k, 9)", "--ttl 9s | !doubt"),
	)
}

// uncoveredUses has each feature of the catalogue. Its want is the start of the doubt.
var uncoveredUses = []scenario{
	redisson("RLock of() {\n  return client.getFairLock(a);\n}", "A.java:3: getFairLock creates a fair lock"),
	redisson("client.getSpinLock(a).lock();", "A.java:2: getSpinLock"),
	redisson("client.getReadWriteLock(a).readLock().lock();", "A.java:2: readLock"),
	redisson("import org.redisson.RedissonRedLock;\nnew RedissonRedLock(a, b).lock();", "A.java:3: RedissonRedLock"),
	one("spring-redis", "A.java", "registry.setRenewalTaskScheduler(s);", "A.java:1: setRenewalTaskScheduler"),
	one("spring-redis", "A.kt", "registry.setIdleBetweenTries(d)", "A.kt:1: setIdleBetweenTries"),
	one("redislock", "a.go", "o := redislock.Options{RetryStrategy: redislock.LinearBackoff(d)}", "a.go:1: LinearBackoff"),
	laravel("Cache::lock('a', 9)->betweenBlockedAttemptsSleepFor(900)->block(5);", "a.php:1: betweenBlockedAttemptsSleepFor"),
	one("redis-semaphore", "a.js", "new Mutex(c, k, {retryInterval: 8000})", "a.js:1: retryInterval"),
	one("symfony", "a.php", "<?php $lock->acquireRead();", "a.php:1: acquireRead"),
	one("redsync", "a.go", "f(redsync.WithRetryDelay(d))\nf(redsync.WithRetryDelayFunc(g))", "a.go:1: WithRetryDelay "),
	one("redsync", "a.go", "f(redsync.SetRetryDelay(d))", "a.go:1: SetRetryDelay "),
	one("redsync", "a.go", "o = append(o, redsync.WithGenValueFunc(os.Hostname))", "a.go:1: WithGenValueFunc"),
	nodeRedlock("new Redlock(clients, {driftFactor: 0})", "a.ts:1: driftFactor"),
	one("redsync", "a.go", "f(redsync.WithFailFast(true))", "a.go:1: WithFailFast"),
	one("redsync", "a.go", "f(redsync.WithSetNXOnExtend())", "a.go:1: WithSetNXOnExtend"),
	one("redsync", "a.go", "f(redsync.WithDriftFactor(0))", "a.go:1: WithDriftFactor"),
	one("redsync", "a.go", "f(redsync.WithTimeoutFactor(1))", "a.go:1: WithTimeoutFactor"),
	nodeRedlock("new Redlock(clients, {retryDelay: 5000})", "a.ts:1: retryDelay"),
	nodeRedlock("new Redlock(clients, {retryCount: -1})", "a.ts:1: retryCount"),
	one("redlock-rb", "a.rb", "Redlock::Client.new(urls, :retry_jitter => 900)", "a.rb:1: retry_jitter"),
	one("curator", "A.java", "new InterProcessReadWriteLock(c, p).readLock().acquire();", "A.java:1: readLock"),
	one("redis-semaphore", "a.yaml", "lock:\n  lockTimeout: 9000\n  retryInterval: 8000", "a.yaml:3: retryInterval"),
	one("redis-semaphore", "a.env", "JOB_LOCK_TIMEOUT=9000\nJOB_RETRY_INTERVAL=8000", "a.env:2: JOB_RETRY_INTERVAL"),
	one("kazoo", "a.py", "zk.ReadLock(path)", "a.py:1: ReadLock"),
	one("redlock-rb", "a.rb", "Redlock::Client.new(urls, redis_timeout: 2)", "a.rb:1: redis_timeout"),
	one("pg-advisory", "a.conf", "tcp_keepalives_idle = 9\nsynchronous_commit = off", "a.conf:2: synchronous_commit lets a restart"),
	one("pg-advisory", "a.yaml", "tcp_keepalives_idle: 9\ndb: {args: [-c, synchronous_commit=local]}", "a.yaml:2: synchronous_commit lets a commit"),
	one("mysql", "a.cnf", "wait_timeout = 9\ninnodb_flush_log_at_trx_commit = 2", "a.cnf:2: innodb_flush_log_at_trx_commit"),
}

func TestUncoveredNames(t *testing.T) {
	var found []*specs.Uncovered
	for _, s := range uncoveredUses {
		doubts := s.readGiven(t).Doubts
		if doubts == nil || !strings.HasPrefix(doubts[0].Why, s.want) {
			t.Fatalf("%q: got %v, want %s", s.files, doubts, s.want)
		}
		found = append(found, doubts[0].Feature)
	}
	for _, feature := range specs.AllUncovered() {
		if !slices.Contains(found, feature) {
			t.Errorf("no sample has %v of %v", feature.Names, feature.Entries)
		}
	}

	for _, s := range []scenario{
		redisson("new ReentrantReadWriteLock().readLock().lock();", "another library's"),
		nodeRedlock("http({retryDelay: 5000})", "another library's"),
		nodeRedlock("new Redlock(clients, {\n  driftFactor: 0.01\n})", "at its default"),
		nodeRedlock("const driftFactor = 0.01\nnew Redlock(clients, {driftFactor})", "at its default"),
		one("redsync", "a.go", "f(redsync.WithTimeoutFactor(0.05))", "at its default"),
		one("redis-semaphore", "a.yaml", "lock: {lockTimeout: 9000}\nhttp: {retryInterval: 8000}", "another library's"),
		redisson("// getFairLock(a)\nlog(\"getFairLock(a)\");", "no code"),
		redisson("f(redsync.WithRetryDelay(d));", "another product's"),
		one("pg-advisory", "a.conf", "tcp_keepalives_idle = 9\nsynchronous_commit = ON", "at its default"),
		one("redisson", "A.java#plain", fairAndPlain, "not selected"),
	} {
		if doubts := s.readGiven(t).Doubts; slices.ContainsFunc(doubts, func(d Doubt) bool { return d.Feature != nil }) {
			t.Errorf("%q: got %v, but the name is %s", s.files, doubts, s.want)
		}
	}
}

func TestOnlyCodeIsCalledUnchecked(t *testing.T) {
	for args, want := range map[string]int{"a.py": 1, "a.py b.py c.yml": 1, "c.yml": 0} {
		s := scenario{"redis-py", map[string]string{"a.py": "r.lock('a', 9)", "b.py": "x = 1", "c.yml": "lock_timeout: 9"}, args, ""}
		settings, err := s.read(strings.Fields(args))
		notes := slices.DeleteFunc(settings.Caveats, func(c specs.Caveat) bool { return c.Kind != "code" })
		if err != nil || len(notes) != want || want > 0 && strings.Contains(notes[0].Text, "c.yml") {
			t.Errorf("%s: got %v, %v", args, notes, err)
		}
	}
}

func TestLockThatEndsWithItsObject(t *testing.T) {
	const lost, kept = "--ttl 30s | doubt: a.php:3: createLock gives a lock that is released at once", "--ttl 30s" + noDoubt
	symfony := func(body, want string) scenario {
		return one("symfony", "a.php", "<?php\nfunction run(LockFactory $f) {\n    "+strings.ReplaceAll(body, "\n", "\n    ")+"\n}", want)
	}
	checkAll(t,
		symfony("if ($f->createLock('a', 30)->acquire()) { work(); }", lost),
		symfony("$isHeld = $f->createLock('a', 30, true)->acquire();", lost),
		symfony("$l = $f->createLock('a', 30);\nreturn $l->acquire();", lost),

		symfony("$f->createLock('a', 30, false)->acquire();", kept),
		symfony("$f->createLock('a', 30, autoRelease: false)->acquire();", kept),
		symfony("$l = $f->createLock('a', 30);\nif ($l->acquire()) { work(); }", kept),
		symfony("$this->l = $f->createLock('a', 30);\nreturn $this->l->acquire();", kept),
		symfony("return $f->createLock('a', 30);", kept),
	)
}

func TestOlderNamesOfExtendOnlyIfLocked(t *testing.T) {
	checkAll(t,
		one("redlock-rb", "a.rb", "m.lock('a', 9000, extend: held, extend_life: true)", "? | doubt: a.rb:1: extend_life has no effect"),
		one("redlock-rb", "a.rb", "m.lock('a', 9000, extend: held, extend_only_if_life: true)", "? | doubt: a.rb:1: extend_only_if_life has no effect"),
		one("redlock-rb", "a.rb", "m.lock('a', 9000, extend: held, extend_life: true, extend_only_if_locked: true)", "--ttl 9s"+noDoubt),
	)
}
