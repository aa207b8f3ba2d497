package options

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"lockcheck/specs"
)

const (
	pythonClient = "import redis\nr = redis.Redis()\n"
	nodeClient   = "import Redis from 'ioredis'\nconst r = new Redis()\n"
	goClient     = "import \"github.com/redis/go-redis/v9\"\nvar r *redis.Client\n"
	never        = " | never expires, so a crash leaves it stuck | row-lease --expiry never"
	mayNever     = " | has no lease that lockcheck can read, and may never expire"
	hidden       = " | has arguments that lockcheck cannot see"
)

func redisPy(text, want string) scenario     { return one("redis-py", "a.py", text, want) }
func nodeRedlock(text, want string) scenario { return one("node-redlock", "a.ts", text, want) }
func laravel(text, want string) scenario     { return one("laravel", "a.php", "<?php "+text, want) }

const djangoCaches = "from django.core.cache import caches\n"

func django(text, want string) scenario {
	return redisPy("from django.core.cache import cache\n"+text, want)
}

func spring(text, want string) scenario {
	return one("spring-redis", "A.java", "import org.springframework.integration.support.locks.*;\n"+text, want)
}

func redisson(text, want string) scenario {
	return one("redisson", "A.java", "import org.redisson.api.*;\n"+text, want)
}

// leaseCalls has each entry of the catalogue that is a lock, and each way to give its lease.
var leaseCalls = []scenario{
	redisPy("r.lock('a', 9)", "--ttl 9s"),
	redisPy("from redis.lock import Lock as Lock\nLock(r, 'a', 9)", "--ttl 9s | a.py:2: Lock.timeout 9"),
	redisPy("from redis.lock import Lock as Held\nHeld(r, 'a', 9)", "--ttl 9s | a.py:2: Held.timeout 9"),
	laravel("use Illuminate\\Queue\\Middleware\\WithoutOverlapping as Alone;\nreturn [new Alone($id, 5, 9)];", "--ttl 9s"),
	one("shedlock-jdbc", "A.kt", "import shedlock.core.LockConfiguration as C\nrun(C(now(), \"a\", Duration.ofMinutes(9), least))", "--lock-at-most-for 9m"),
	nodeRedlock("class Locks extends Redlock {\n  a() { return this.acquire(keys, 9000) }\n}", "--ttl 9000ms"),
	one("redis", "a.py", "r.set(key, token, nx=1, ex=9)", "--ttl 9s"),
	one("redis", "a.js", "r.set(key, token, {NX: exclusive, EX: 9})", "--ttl 9s"),
	redisPy("r.lock(f("+strings.Repeat("a, ", 30)+"), 9)", "--ttl 9s"),

	django("cache.lock('a', timeout=9)", "--ttl 9s | !caveat"),
	django("cache.lock('a', 2, 9)", "--ttl 9s | !caveat"),
	redisPy(djangoCaches+"caches['b'].lock('a', 2, 9)", "--ttl 9s | !caveat"),
	redisPy(djangoCaches+"caches['b'].client.get_client().lock('a', 9)", "--ttl 9s"),
	redisPy("clients[0].lock('a', 9)", "--ttl 9s"),
	redisPy("import redis\ncaches = {'b': redis.Redis()}\ncaches['b'].lock('a', 9)", "--ttl 9s"),
	spring("DistributedLock l = find();\nl.lock(Duration.ofSeconds(9));", "--ttl 9s | without a lease gets that of its registry"),
	spring("static final Duration TTL = Duration.ofSeconds(9);\nregistry.obtain(a).tryLock(WAIT, TTL);", "--ttl 9s"),
	spring("find().tryLock(Duration.ZERO, Duration.ofSeconds(9));", "--ttl 9s"),

	laravel("Cache::store('redis')->lock('a', seconds: 9);", "--ttl 9s"),
	laravel("return [(new WithoutOverlapping($id))->releaseAfter(5)->expireAfter(60 * 3)->shared()];", "--ttl 180s"),
	laravel("return [new WithoutOverlapping($id, 5, 9)];", "--ttl 9s"),
	laravel("return [new WithoutOverlapping($id, 5, 7)->expireAfter(9)];", "--ttl 9s"),
	laravel("Cache::withoutOverlapping('a', fn () => run(), lockFor: 9);", "--ttl 9s"),
	one("symfony", "a.php", "<?php $factory->createLock('a', 9);", "--ttl 9s"),
	one("redlock-rb", "a.rb", "manager.lock('a', 9000)", "--ttl 9s"),

	redisson("l.lockInterruptibly(9, TimeUnit.SECONDS);", "--renewal off --ttl 9s"),
	redisson("l.tryLockAndGetToken(1, 9, TimeUnit.MINUTES);", "--renewal off --ttl 9m"),
	redisson("RFencedLockRx l;\nl.lockAndGetToken(9, TimeUnit.MINUTES);", "--renewal off --ttl 9m"),
	redisson("l.lockAndGetToken(9, TimeUnit.MINUTES);", "?A.java:2: lockAndGetToken ignores its leaseTime"),
	one("shedlock-redis", "A.java", `@SchedulerLock(name = "a", lockAtMostForString = "PT9S")`, "--ttl 9s"),
	one("shedlock-jdbc", "A.kt", "import shedlock.core.*\nrun(LockConfiguration(now(), \"a\", Duration.ofMinutes(9), Duration.ZERO))", "--lock-at-most-for 9m | lockAtLeastFor, is not read"),

	nodeRedlock("await locks.acquire(['a', b], 9000, {retryCount: 0})", "--ttl 9000ms | !leaves out"),
	nodeRedlock("const TTL = 9 * 1000\nawait this.redlock?.lock(key, TTL)", "--ttl 9000ms | (from TTL on line 1)"),
	nodeRedlock("await redlock.using<Order>(keys, 9000, async (signal) => { f(1, 2) })", "--ttl 9000ms | using: it renews the lock, which the check leaves out"),
	nodeRedlock("const lock = await redlock.acquire(keys, 9000)\nawait lock.extend(100)", "?a.ts:2: extend | alternatives: --ttl 100ms."),
	nodeRedlock("const MARGIN = 2 + 3\nredlock.acquire(keys, (10 * 60 - MARGIN - 1) * 1000 + 1)", "--ttl 594001ms"),
	nodeRedlock("redlock.acquire(keys, 30 * 24 * 3600 * 1000)", "--ttl 2592000000ms"),
	redisPy("LIMIT = 60\nr.lock('a', timeout=LIMIT + 5)", "--ttl 1m5s"),
	one("node-redlock", "stdin", "import Redlock from \"redlock\";\nredlock.acquire(keys, 9000)", "--ttl 9000ms"),

	one("redsync", "a.go", "rs.NewMutex(name, redsync.WithTries(1), redsync.WithExpiry(9*time.Second))", "--ttl 9s"),
	one("redsync", "a.go", "rs.NewMutex(name, redsync.SetExpiry(time.Minute))", "--ttl 1m"),
	one("redislock", "a.go", "locker.Obtain(ctx, key, 9*time.Second, nil)", "--ttl 9s"),
	one("redislock", "a.go", "redislock.Obtain(ctx, client, key, time.Minute, &redislock.Options{RetryStrategy: s})", "--ttl 1m"),
	one("redislock", "a.go", "locker.Obtain(ctx, key, 30, nil)", "--ttl 30ns"), // as Go reads it

	one("redis", "a.py", "r.set(key, token, nx=True, ex=9)", "--ttl 9s"),
	one("redis", "a.py", "r.set(key, token, ex=None, px=9000, nx=True)", "--ttl 9000ms"),
	one("redis", "a.py", "r.set(key, token, timedelta(minutes=9), nx=True)", "--ttl 9m"),
	one("redis", "a.py", "r.execute_command('SET', key, token, 'NX', 'PX', 9000)", "--ttl 9000ms"),
	one("redis", "a.js", "r.set(key, token, 'px', 9000, 'nx')", "--ttl 9000ms"),
	one("redis", "a.js", "r.set(key, token, ['NX', 'EX'], '9')", "--ttl 9s"),
	one("redis", "a.js", "const EX = 9\nr.set(key, token, {NX: true, EX})", "--ttl 9s"),
	one("redis", "a.js", "const options = {nx: true, ex: 9}\nr.set(key, token, options)", "--ttl 9s"),
	one("redis", "a.js", "r.set(key, token, {condition: 'NX', expiration: {type: 'PX', value: 9000}})", "--ttl 9000ms"),
	one("redis", "a.js", "r.sendCommand(['SET', key, token, 'NX', 'EX', '9'])", "--ttl 9s"),
	one("redis", "a.go", "r.SetNX(ctx, key, token, 9*time.Second).Result()", "--ttl 9s"),
	one("redis", "a.go", "import \"github.com/go-redis/redis\"\nr.SetNX(key, token, time.Minute)", "--ttl 1m"),
	one("redis", "a.go", "r.SetArgs(ctx, key, token, redis.SetArgs{Mode: \"NX\", TTL: time.Minute})", "--ttl 1m"),
	one("redis", "a.go", "const ttl = time.Minute\nconn.Do(\"SET\", key, token, \"NX\", \"EX\", int(ttl.Seconds()))", "--ttl 1m"),
	one("redis", "a.go", "const ttl = time.Minute\nconn.Do(\"SET\", key, token, \"PX\", int64(ttl/time.Millisecond), \"NX\")", "--ttl 1m"),
}

// callsWithoutLease has each meaning of a missing lease, and each reason to doubt that it is missing.
var callsWithoutLease = []scenario{
	redisPy(pythonClient+"r.lock('a', blocking_timeout=5)", "a.py:3:"+never+" | !--lock_timeout | !version"),
	redisPy(pythonClient+"r.lock('a', timeout=None)", "a.py:3:"+never),
	redisPy(pythonClient+"NO_LIMIT = 0\nr.lock('a', NO_LIMIT)", "a.py:4:"+never),
	redisPy("from redis.asyncio import Redis\nasync def f(r: Redis):\n    r.lock('a')", "a.py:3: the lock in f"+never),
	redisPy("import redis as kv\nclass A:\n    def __init__(self):\n        self.r = kv.from_url(u)\n    def f(self):\n        self.r.lock('a')", "a.py:6:"+never),
	redisPy("from redis import lock\nlock.Lock(r, 'a')", "a.py:2:"+never),
	django("LOCK_TIMEOUT = 60\ncache.lock('a', blocking_timeout=LOCK_TIMEOUT)", "a.py:3:"+never),
	django("cache.lock('a', 9)", "a.py:2:"+never+" | pass timeout="), // which is the key's version
	redisPy(djangoCaches+"caches['b'].lock('a', 9)", "a.py:2:"+never),
	redisPy(djangoCaches+"c = caches['b']\nc.lock('a', 9)", "a.py:3:"+never),
	one("redis", "a.py", "cache.set('a', 1, timeout=9, nx=True)", "a.py:1:"+mayNever+" | give the value with --ttl"),
	laravel("use Illuminate\\Support\\Facades\\{Cache, DB};\nCache::lock('a')->get();", "a.php:2:"+never),
	laravel("return \\Cache::lock('a', 0);", "a.php:1:"+never),
	laravel("return [(new WithoutOverlapping('a'))->releaseAfter(60)];", "a.php:1:"+never),
	one("redis", "a.py", pythonClient+"r.setnx(key, token)", "a.py:3:"+never+" | !--PX"),
	one("redis", "a.js", nodeClient+"r.set(key, token, 'NX')", "a.js:3:"+never),
	one("redis", "a.js", "const {createClient} = require('redis')\nconst r = await createClient().connect()\nr.setNX(key, token)", "a.js:3:"+never),
	one("redis", "a.go", goClient+"func f() { r.SetNX(ctx, key, token, 0) }", "a.go:3:"+never),
	one("redis", "a.go", goClient+"type S struct {\n\tredis *redis.Client\n}\nfunc (s *S) f() { s.redis.SetNX(ctx, key, token, 0) }", "a.go:6:"+never),

	// The file must show whose the receiver is.
	redisPy("from app import redis\nredis.lock('a')", "a.py:2:"+mayNever),
	redisPy("from app.cache import cache\ncache.lock('a')", "a.py:2:"+mayNever),
	redisPy("from app import Redis\nRedis().lock('a')", "a.py:2:"+mayNever),
	redisPy(pythonClient+"def f(r):\n    r.lock('a')", "a.py:4:"+mayNever),
	redisPy(pythonClient+"if test:\n    r = Fake()\nr.lock('a')", "a.py:5:"+mayNever),
	redisPy(pythonClient+"if test: r = Fake()\nr.lock('a')", "a.py:4:"+mayNever),
	redisPy(pythonClient+"def f():\n    global r\n    r = Fake()\nr.lock('a')", "a.py:6:"+mayNever),
	redisPy("import redis\ndef f():\n    r = redis.Redis()\ndef g():\n    r.lock('a')", "a.py:5:"+mayNever),
	redisPy("import redis\nr = Tenant(redis.Redis())\nr.lock('a')", "a.py:3:"+mayNever),
	redisPy("a = b\nb = a\na.lock('a')", "a.py:3:"+mayNever),
	laravel("use App\\Cache;\nCache::lock('a');", "a.php:2:"+mayNever),
	one("redis", "a.js", "import redis from './redis'\nredis.setnx(key, token)", "a.js:2:"+mayNever),

	// Every argument must be visible.
	redisPy(pythonClient+"r.lock('a', **options)", "a.py:3:"+hidden),
	django("cache.lock('a', **options)", "a.py:2:"+hidden+" | write its lease in the call"),
	redisPy(pythonClient+"r.lock(*args)", "a.py:3:"+hidden),
	redisPy(pythonClient+"r.lock('a', lock_class=Timed)", "a.py:3:"+hidden),
	one("redis", "a.py", pythonClient+"r.set(key, token, nx=True, exat=end)", "a.py:3:"+hidden),
	one("redis", "a.js", nodeClient+"r.set(key, token, unit, n, 'NX')", "a.js:3:"+hidden),
	one("redis", "a.js", nodeRedis+"r.set(key, token, {NX: true, ...more})", "a.js:3:"+hidden),
	one("redis", "a.js", nodeRedis+"r.set(key, token, {condition: 'NX', expiration: limit})", "a.js:3:"+hidden),
	one("redis", "a.js", nodeRedis+"const o = {NX: true}\nadd(o)\nr.set(key, token, o)", "a.js:5:"+hidden),
	one("redis", "a.go", goClient+"r.SetArgs(ctx, key, token, redis.SetArgs{Mode: \"NX\", ExpireAt: end})", "a.go:3:"+hidden),
	one("redsync", "a.go", "redsync.New(pool).NewMutex(name, options...)", "a.go:1:"+hidden),
	one("redsync", "a.go", "redsync.New(pool).NewMutex(name, expiry)", "a.go:1:"+hidden),

	// No later call may set an expiry.
	one("redis", "a.py", pythonClient+"r.setnx(key, token)\nr.expire(key, 9)", "a.py:3: | second command, on line 4"),
	one("redis", "a.go", goClient+"r.SetNX(ctx, key, token, 0)\nr.Do(ctx, \"PEXPIRE\", key, 9)", "a.go:3: | second command, on line 4"),
	redisPy(pythonClient+"l = r.lock('a')\nl.timeout = 9", "a.py:3: | line 4 may set one"),
	laravel("$m = new WithoutOverlapping('a');\n$m->expireAfter(9);", "a.php:1: | line 2 may set one"),
	laravel("return new WithoutOverlapping('a');", "a.php:1: | other code may set one"),
	laravel("return [new WithoutOverlapping('a'),\n(new WithoutOverlapping('b'))->expireAfter(9)];", "?a.php:1: this lock never expires"),

	// A lock object may be acquired unless the file has all its uses.
	redisPy(pythonClient+"def f():\n    l = r.lock('a')\n    if not l.locked():\n        l.acquire()", "a.py:4:"+never),
	redisPy(pythonClient+"def f():\n    l = r.lock('a')\n    l.locked()\n    return l", "a.py:4:"+never),
	redisPy(pythonClient+"def f():\n    with r.lock('a') as l:\n        l.owned()", "a.py:4:"+never),
	redisPy(pythonClient+"def f():\n    k = l = r.lock('a')\n    l.owned()", "a.py:4:"+never),
	redisPy(pythonClient+"def f(self):\n    self.l = r.lock('a')\n    self.l.locked()", "a.py:4:"+never),
	redisPy(pythonClient+"l = r.lock('a')\nl.locked()", "a.py:3:"+never),
	redisPy(pythonClient+"class A:\n    l = r.lock('a')\n    l.locked()", "a.py:4:"+never),

	// A default is checked only if no other file can set it.
	one("symfony", "a.php", "<?php $factory->createLock('a', null)->acquire();", " | a.php:1: this lock has no ttl, so it gets the default"),
	one("symfony", "a.php", "<?php $factory->createLock('a', ttl: 0)->acquire();", " | a.php:1: this lock has no ttl, so it gets the default"),
	one("redsync", "a.go", "import sync \"github.com/go-redsync/redsync/v4\"\nsync.New(pool).NewMutex(name, sync.WithTries(1))", " | so it gets the default"),
	one("redsync", "a.go", "import \"github.com/go-redsync/redsync/v4\"\nrs := redsync.New(pool)\nrs.NewMutex(name, redsync.WithTries(1))", " | a.go:3: this lock has no WithExpiry, so it gets the default"),
	one("redsync", "a.go", "import \"github.com/go-redsync/redsync/v4\"\nlocks.NewMutex(name)", "a.go:2: | does not show whose NewMutex | with --expiry"),
	redisson("RLock l = find();\nl.tryLock(5, TimeUnit.SECONDS);", "A.java:3: | it is renewed | with --lockWatchdogTimeout"),
	redisson("RFencedLock l = find();\nl.lockAndGetToken();", "A.java:3: | it is renewed"),
	redisson("RReadWriteLock rw = find();\nLock l = rw.writeLock();\nl.lock();", "A.java:4: | it is renewed"),
	redisson("var l = redissonClient.getFairLock(name);\nl.lock();", "A.java:3: | it is renewed"),
	redisson("l.tryLock(0, -1, TimeUnit.SECONDS);", " | A.java:2: this lock has no leaseTime, so it is renewed"),
	redisson("RLock l = find();\nl.lock();\nredisson.setRetryAttempts(3);", " | A.java:3: this lock has no leaseTime"),
	redisson("RLock l = find();\nl.lock(5, limits.get());", "A.java:3: lock.leaseTime is computed"),
	redisson("RLock l = find();\nl.lock();\nc.setLockWatchdogTimeout(9000);", "--ttl 9s | !caveat"),
	one("shedlock-jdbc", "A.java", `@SchedulerLock(name = "a", lockAtLeastFor = "1m")`, "A.java:1: the job a has no lockAtMostFor | with --defaultLockAtMostFor"),
}

func TestLockCalls(t *testing.T) {
	for _, s := range slices.Concat(leaseCalls, callsWithoutLease) {
		s.check(t)
	}
}

func TestEveryCallHasASample(t *testing.T) {
	found := map[*specs.Call]bool{}
	for _, s := range slices.Concat(leaseCalls, callsWithoutLease) {
		f, err := new(Settings).parse(File{Name: s.args, Text: []byte(s.files[s.args])})
		if err != nil {
			t.Fatal(err)
		}
		for _, call := range f.Locks {
			found[call.Spec] = true
		}
	}
	for _, call := range specs.Calls() {
		if !found[call] && !call.Session {
			t.Errorf("no sample has %v of %v in %v", call.Names, call.Entries, call.Languages)
		}
	}
}

func TestCallsThatAreNoLock(t *testing.T) {
	const none = ": no option found"
	for _, s := range []scenario{
		redisson("Lock l = new ReentrantLock();\nl.lock();", "A.java"+none),
		redisson("helper.tryLock(key);", "A.java"+none),
		one("redisson", "A.java", "l.lock();", "A.java"+none),
		spring("registry.obtain(a).tryLock(9, TimeUnit.SECONDS);", "A.java"+none),
		spring("TimeUnit U;\nregistry.obtain(a).tryLock(9, U);\nregistry.obtain(a).tryLock(9, p.getUnit());", "A.java"+none),
		spring("service.lock(key);\nservice.tryLock(key, Duration.ofSeconds(9));", "A.java"+none),
		one("spring-redis", "A.java", "DistributedLock mine;\nmine.lock(Duration.ofSeconds(9));", "A.java"+none),
		redisPy("import portalocker\nportalocker.lock(file)", "a.py"+none),
		redisPy("from threading import Lock\nLock(a, b)", "a.py"+none),
		redisPy("class A:\n    def lock(self, name): pass\n    def f(self):\n        self.lock('a')", "a.py"+none),
		redisPy("from threading import Lock as Held\nHeld(a, b)", "a.py"+none),
		nodeRedlock("semaphore.acquire(1, 5)", "a.ts"+none),
		nodeRedlock("import 'redlock'\nconst s = new Semaphore(3)\ns.acquire(1, 5)", "a.ts"+none),
		nodeRedlock("import 'redlock'\nqueue.acquire(['a'], () => run())", "a.ts"+none),
		one("redislock", "a.go", "pool.Obtain(ctx, key, time.Second, wait)", "a.go"+none),
		laravel("Cache::get('a');\nDB::table('a')->lock('for update');", "a.php"+none),
		one("redis", "a.py", "r.set(key, value, ex=9)\nr.set(key, value, nx=False, ex=9)\nr.set(key, value, nx=0, ex=9)", "a.py"+none),
		one("redis", "a.go", "const ttl = 1500 * time.Millisecond\nc.Do(\"SET\", k, v, \"NX\", \"EX\", int(ttl/time.Second))", "a.go:2: Do.EX is computed"),
		one("redis", "a.go", "const ttl = time.Minute\nc.Do(\"SET\", k, v, \"NX\", \"PX\", int(ttl/time.Second))", "a.go:2: Do.PX is computed"),

		nodeRedlock("let margin = 5\nredlock.acquire(keys, 9000 - margin)", "a.ts:2: acquire.duration is computed"),
		nodeRedlock("const A = B + 1, B = A + 1\nredlock.acquire(keys, A)", "a.ts:2: acquire.duration is computed"),
		nodeRedlock("redlock.acquire(keys, 5 - 9)", "a.ts:1: acquire.duration is computed"),
		nodeRedlock("redlock.acquire(keys, '5' + 9000)", "a.ts:1: acquire.duration is computed"),

		// A check reads either SET NX or the calls of a lock library.
		one("redis", "a.py", "r.set(seen, 1, nx=True, ex=9)\nr.lock('a', 5)", "?a.py:2: | that of the product redis-py | \n--ttl 9s;"),
		redisPy("r.set(seen, 1, nx=True, ex=9)\nr.lock('a', 5)", "?a.py:1: | \n--ttl 5s; | --config 'a.py#not:set'"),
		one("redis", "a.py", "r.lock('a', 5)", "a.py"+none+" | for the lock at a.py:1, check redis-py"),
	} {
		s.check(t)
	}
}

func TestValuesThatAreNoLease(t *testing.T) {
	const fileLock = "import filelock; filelock.FileLock(path, timeout=120)\n"
	for _, s := range []scenario{
		redisPy(fileLock+"r.lock('a', 9)", "--ttl 9s | a.py:1: FileLock.timeout is not the lease"),
		redisPy(pythonClient+fileLock+"r.lock('a')", "a.py:4:"+never),
		redisPy(pythonClient+"LOCK_TIMEOUT = 120\nfrom filelock import FileLock as F; F(path, LOCK_TIMEOUT)\nr.lock('a')", "a.py:5:"+never),
		redisPy(pythonClient+"LOCK_TIMEOUT = 120\nr.lock('a')", "a.py:4:"+never),
		redisPy(pythonClient+"LOCK_TIMEOUT = 120\nr.lock('a').acquire(True, LOCK_TIMEOUT)", "a.py:4:"+never),
		redisPy("r.lock('a', 9)\nconnect(db_lock_timeout=2)", "--ttl 2s / --ttl 9s | --config 'a.py#not:connect'"),
		redisPy("r.lock('a', 9)\napp_lock('b', timeout=9)", "--ttl 9s | !caveat"),
		redisPy(fileLock+"def f(timeout):\n    r.lock('a', timeout=timeout)", "a.py:3: lock.timeout is computed"),
		redisPy("import portalocker\nportalocker.lock(file, 2)\nr.lock('a', 9)", "--ttl 9s"),
		redisPy("LOCK_TIMEOUT = 5\nr.lock('a', 9, blocking_timeout=LOCK_TIMEOUT)", "--ttl 9s | LOCK_TIMEOUT is not the lease"),
		nodeRedlock("await redlock.acquire(keys, 9000)\nlog({lockDuration: now() - start})", "--ttl 9000ms"),

		one("redislock", "a.go", "lock, err := locker.Obtain(ctx, key, 9*time.Second, nil)\nleft, err := lock.TTL(ctx)", "--ttl 9s"),
		redisPy("def f():\n    ttl = 9\ndef g():\n    for name, ttl in jobs:\n        r.lock(name, ttl)", "a.py:5: | is computed"),
		redisPy("TTL = 9\nfor job in load(a, TTL):\n    r.lock(job, TTL)", "--ttl 9s"),

		// These may reach the lock, or there is no call to say otherwise.
		redisPy(fileLock, "--ttl 2m"),
		redisPy("def my_lock(name, timeout):\n    return r.lock(name, timeout=timeout)\nmy_lock('a', timeout=9)", "--ttl 9s | timeout is a variable"),
		redisPy("r.lock('a', lock_timeout=9)", "--ttl 9s"),
		one("redis-py", "a.py#L1", fileLock+"r.lock('a', 9)", "--ttl 2m"),
		one("node-redlock", "a.ts#LOCK_DURATION", "const LOCK_DURATION = 9000\nredlock.acquire(keys, LOCK_DURATION)", "--ttl 9s"),
		nodeRedlock("const LOCK_DURATION = 9\nredlock.acquire(keys, LOCK_DURATION * 1000)", "--ttl 9000ms"),
		nodeRedlock("const LOCK_DURATION = 9000\nredlock.acquire(keys, limit ?? LOCK_DURATION)", "?a.ts:2: this lock has a lease that lockcheck cannot compute | --ttl 9s"),
	} {
		s.check(t)
	}
}

func TestLocksThatAreNeverAcquired(t *testing.T) {
	const held = pythonClient + "r.lock('a', 9)\n"
	for _, s := range []scenario{
		redisPy(held+"r.lock('a').locked()", ""),
		redisPy(held+"r.lock('a', timeout=None).locked()", ""),
		redisPy(held+"r.lock('a', timeout=1).owned()", ""),
		redisPy(held+"def f():\n    l = r.lock('a')\n    l.local.token = t\n    l.release()\ndef g(l):\n    l.acquire()", ""),
		redisPy(held+"def f():\n    l: Lock = r.lock('a')\n    return l.locked()", ""),
		redisPy(held+"def f():\n    lock = r.lock('a')\n    return lock.locked()", ""),
		laravel("Cache::lock('a', 9)->get();\nCache::lock('a')->forceRelease();", ""),
		laravel("Cache::lock('a', 9)->get();\nfunction f() {\n  $l = Cache::lock('a', 0, $owner);\n  $l?->release();\n}", ""),
		one("redsync", "a.go", "rs := redsync.New(p)\nrs.NewMutex(a, redsync.WithExpiry(9*time.Second))\nrs.NewMutex(a).Unlock()", ""),
		redisPy(pythonClient+"app_lock('a', timeout=9)\nr.lock('a').locked()", ""),
		one("redis", "a.py", pythonClient+"r.set(k, v, nx=True, ex=9)\nr.lock('a').locked()", ""),
	} {
		s.want = "--ttl 9s | !caveat"
		s.check(t)
		if settings, _ := s.read([]string{s.args}); len(generalDoubts(settings)) > 0 {
			t.Errorf("%q has another lock", s.files)
		}
	}
}

// unreadUses has ways to acquire or change a lock without a plain call.
var unreadUses = []scenario{
	redisPy(pythonClient+"r.lock('a', 9)\nmake = partial(redis.Redis().lock, timeout=2)", "?a.py:4: this lock has no plain call of lock"),
	redisPy("store.lock('a', 9)\nmake = store.lock", "?a.py:2: | no plain call"),
	redisPy("from redis.lock import Lock\nr.lock('a', 9)\nclass Mine(Lock): pass", "?a.py:3: | no plain call of Lock"),
	redisPy("def f():\n    l = r.lock('a', 9)\n    l.timeout = 2", "?a.py:3: the lock in f gets another lease through timeout"),
	redisPy("def f():\n    with r.lock('a', 9) as l:\n        l.timeout /= 2", "?a.py:3: | gets another lease"),
	redisson("RLock l = find();\nl.lock(9, SECONDS);\nall.forEach(RLock::lock);", "?A.java:4: | no plain call"),
	redisson("l.lock(9, SECONDS);\nclient.getLock(b).withLock { work() }", "?A.java:3: | may be acquired by other code"),
	redisson("l.lock(9, SECONDS);\nvoid f() {\n  RLock m = client.getLock(b);\n  runLocked(m, job);\n}", "?A.java:4: | may be acquired by other code"),
	one("redlock-rb", "a.rb", "a.lock('a', 9000)\n@other.lock! 'b', 2000 do\nend", "?a.rb:2: | no plain call"),
	one("redsync", "a.go", "rs := redsync.New(p)\nrs.NewMutex(a, redsync.WithExpiry(time.Hour))\nrun(rs.NewMutex)", "?a.go:3: | no plain call"),

	nodeRedlock("redlock.acquire(keys, 9000)\nconst take = redlock.acquire.bind(redlock)", "?a.ts:2: | no plain call | 'a.ts#not:take' | --duration"),
	one("redis", "a.py", "r.set(a, t, nx=True, ex=9)\nto_thread(r.set, b, t, nx=True, ex=2)", "?a.py:2: | no plain call of set"),
	one("redis", "a.py", "r.set(a, t, nx=True, ex=9)\nr.setnx(b, t)\nr.expire(b, 2)", "--ttl 9s | second command, on line 3 | affects: expiry | which is not read | affects: safety"),
	laravel("$m = new WithoutOverlapping('a', 5, 9);\n$m->expireAfter(2);", "?a.php:2: | gets another lease through expireAfter"),
	redisPy("r.lock('a', 9)\nr.lock('b', 5)\nr.lock('c', **options)", "?a.py:3:"+hidden),
}

func TestUsesThatAreNoPlainCall(t *testing.T) {
	for _, s := range unreadUses {
		s.check(t)
	}

	// These only have the name of a lock call.
	for _, s := range []scenario{
		redisPy("r.lock('a', 9)\nwith self.lock, job.lock: pass\nsock.timeout = 2", "--ttl 9s"),
		redisPy("from redis.lock import Lock\ndef f(a: Lock, b: Union[Lock, None]) -> Lock:\n    return r.lock('a', 9)", "--ttl 9s"),
		redisson("RedissonProperties p;\nl.lock(9, SECONDS);\nf(p.lock);", "--renewal off --ttl 9s"),
		redisson("void f() {\n  RLock l = client.getLock(a);\n  l.lock(9, SECONDS);\n  release(l);\n}", "--renewal off --ttl 9s"),
		redisson("RLock of() {\n  return client.getLock(a);\n}\nof().lock(9, SECONDS);\nclient.getLock(a).forceUnlock();", "--renewal off --ttl 9s"),
		one("redlock-rb", "a.rb", "a.lock('a', 9000)\nUser.lock.find(1)\nf(User.lock, 1)", "--ttl 9s"),
		one("redis", "a.js", nodeClient+"r.set(a, t, 'EX', 9, 'NX')\npromisify(r.set)", "--ttl 9s"),
		one("shedlock-jdbc", "A.java", "import a.SchedulerLock;\n@SchedulerLock(name = \"a\", lockAtMostFor = \"9m\")", "--lock-at-most-for 9m"),
	} {
		s.want += " | !caveat"
		s.check(t)
	}
}

func TestSeveralLocks(t *testing.T) {
	const (
		twoLeases = "def a():\n    r.lock('a', timeout=9)\ndef b():\n    r.lock('b', timeout=5)\n"
		mixed     = "class A {\n  RLock l;\n  void a() {\n    l.lock(600, SECONDS);\n  }\n  void b() {\n    l.lock();\n  }\n}"
		jobs      = "@SchedulerLock(name = \"a\", lockAtMostFor = \"1h\", lockAtLeastFor = \"30m\")\n@SchedulerLock(name = \"b\")\n"
	)
	for _, c := range []struct {
		scenario
		others string // the flags of the alternatives
	}{
		{redisPy(twoLeases, "--ttl 5s / --ttl 9s"), ""},
		{redisPy(twoLeases+"r.lock('c', 9)\nr.lock('d', 5)", "--ttl 5s / --ttl 9s"), ""},
		{one("redis-py", "a.py#a", twoLeases, "--ttl 9s | left out: the lock at a.py:4 (b)"), ""},
		{one("redis-py", "a.py#L2", twoLeases, "--ttl 9s | left out: the lock at a.py:4 (b)"), ""},
		{redisPy(twoLeases+"def c():\n    r.lock('c', f())", "?a.py:6: the lock in c has a lease that lockcheck cannot compute (key c) | \n--ttl 5s / --ttl 9s; | --config 'a.py#not:c'"), "unknown"},
		{redisPy(pythonClient+"r.lock('a', 9)\nr.lock('b')", "?a.py:4: this lock never expires | --ttl 9s; | !another lock"), "unknown"},
		{one("redis-py", "a.py#L4", pythonClient+"r.lock('a', 9)\nr.lock('b')", "a.py:4:"+never), ""},
		{two("redis-py", ".py", "r.lock('a', 9)", "r.lock('b', 5)", "--ttl 5s / --ttl 9s"), ""},
		{one("redis", "a.js", "r.set(a, t, 'EX', 9, 'NX')\nr.set(b, t, 'PX', 9000, 'NX')", "--ttl 9s | !caveat"), ""},
		{one("redsync", "a.go", "rs := redsync.New(p)\nrs.NewMutex(a, redsync.WithExpiry(time.Hour))\nrs.NewMutex(b)", "default / --ttl 1h | gets the default"), ""},

		{one("redisson", "A.java", mixed, "default / --renewal off --ttl 600s"), ""},
		{one("redisson", "A.java", strings.Replace(mixed, "lock()", "lock(-1, SECONDS)", 1), "default / --renewal off --ttl 600s"), ""},
		{one("redisson", "A.java", strings.Replace(mixed, "l.lock()", "other.lock()", 1), "?A.java:7:"), "unknown"},
		{one("redisson", "A.java#b", mixed, "A.java:7: | with --lockWatchdogTimeout"), ""},
		{one("redisson", "A.java", mixed, "--ttl 9s / --renewal off --ttl 600s").and("a.yml", "lockWatchdogTimeout: 9000"), ""},

		{one("shedlock-redis", "A.java", jobs, "?A.java:2: the job b has no lockAtMostFor | --ttl 1h;"), "unknown"},
		{one("shedlock-jdbc", "A.java", jobs+`@EnableSchedulerLock(defaultLockAtMostFor = "10m")`, "--lock-at-most-for 10m / --lock-at-least-for 30m --lock-at-most-for 1h | --lock-at-least-for 30m --lock-at-most-for 1h;"), ""},

		{one("symfony", "a.php", "<?php $f->createLock('a', 900);\n$f->createLock('b', null);", "default / --ttl 15m | gets the default"), ""},
		{redisPy("store.lock('a', 9)\nstore.lock('b', timeout=None)", "?a.py:2:"+mayNever), "unknown"},
		{one("redis", "a.py", "r.set(a, t, nx=True, ex=9)\nr.setnx(b, t)", "?a.py:2:"+mayNever), "unknown"},
		{one("redis", "a.py", pythonClient+"LOCK_EX = 9\nr.set(a, t, nx=True, ex=9)\nr.setnx(b, t)", "?a.py:5: this lock never expires"), "unknown"},
		{one("redis", "a.py", pythonClient+"LOCK_EX = 9\nr.setnx(b, t)", "a.py:4:"+never), ""},

		// A value that may reach a lock through an unknown function is checked too.
		{redisPy("from app import app_lock\nr.lock('a', 9)\napp_lock('b', timeout=2)", "--ttl 2s / --ttl 9s"), ""},
		{redisPy("LOCK_TIMEOUT = 2\nr.lock('a', 9)\nguard('b', LOCK_TIMEOUT)", "--ttl 2s / --ttl 9s"), ""},
		{redisPy("import filelock\nLOCK_TIMEOUT = 2\nr.lock('a', 9)\nfilelock.FileLock(p, timeout=LOCK_TIMEOUT)\nguard(LOCK_TIMEOUT)", "--ttl 2s / --ttl 9s"), ""},
		{redisPy("r.lock('a', 9)\nredis_lock('b', timeout=f())", "?a.py:2: redis_lock.timeout is computed, not a plain literal | \n--ttl 9s; | --config 'a.py#not:redis_lock.timeout'"), "unknown"},
		{nodeRedlock("redlock.acquire(keys, 9000)\nwithLock(key, {duration: 2000})", "--ttl 2s / --ttl 9000ms"), ""},
		{nodeRedlock("export const LOCK_DURATION = 2000\nredlock.acquire(keys, 9000)", "--ttl 2s / --ttl 9000ms"), ""},

		// A call that only the catalogue identifies never conflicts with a value that has the option's name.
		{spring("new RedisLockRegistry(f, a, 60000).obtain(b)\n  .lock(Duration.ofSeconds(3));", "--ttl 3s / --ttl 1m"), ""},
		{one("redislock", "a.go", "l.Obtain(ctx, key, time.Second, nil)", "--ttl 1s / --ttl 9s").and("a.yml", "lock: {ttl: 9s}"), ""},
		{one("redislock", "a.go", "l.Obtain(ctx, key, config.TTL, nil)", "?a.go:1: | cannot compute | --ttl 9s;").and("a.yml", "lock: {ttl: 9s}"), "unknown"},
		{one("shedlock-redis", "A.java", "@EnableSchedulerLock(defaultLockAtMostFor = \"10m\") // shedlock\nnew LockConfiguration(now, a, Duration.ofMinutes(1), least);", "--ttl 1m"), ""},
	} {
		c.check(t)
		settings, _ := c.read(strings.Fields(c.args))
		if got := describeAlternatives(settings); got != cmp.Or(c.others, "none") {
			t.Errorf("%q: the alternatives are %q, want %q", c.files, got, c.others)
		}
	}
}

// FuzzLockCalls checks that no call makes the reader panic, that a source points at its text, and
// that the flags which a refusal names lift it.
func FuzzLockCalls(f *testing.F) {
	samples := slices.Concat(leaseCalls, callsWithoutLease, unreadUses, severalLeases, keyedCalls, misusedCalls, uncoveredUses, knownArguments)
	for i, s := range samples {
		f.Add(uint(i), s.files[s.args], "f")
	}
	f.Fuzz(func(t *testing.T, n uint, text, selector string) {
		sample := samples[n%uint(len(samples))]
		s := one(sample.product, sample.args, text, "")
		_, _ = s.read([]string{s.args + "#" + selector}) // must not panic
		settings, err := s.read([]string{s.args})
		for _, source := range settings.Sources {
			if source.Column > 0 && isPlainASCII(text) && rewrite(text, source, source.Text) != text {
				t.Errorf("%+v is not in %q", source, text)
			}
		}
		if flags := namedFlags(err); flags != nil {
			// Another kind of mistake may remain, but not the same one.
			if next := s.readWith(flags); next != nil && next.Error() == err.Error() {
				t.Errorf("after %v\n%v gives %v", err, flags, next)
			}
		}
	})
}

func TestUnreadGoFlags(t *testing.T) {
	const (
		define = "\tflag.DurationVar(&lease, \"lease-duration\", time.Minute, \"\")\n"
		unread = "?a.go: | nothing in the file uses"
		read   = "--lease-duration 1m"
	)
	program := func(declaration, body, want string) scenario {
		return one("k8s-lease", "a.go", declaration+"\nfunc main() {\n"+body+"}", want)
	}
	for _, s := range []scenario{
		program("var lease time.Duration", define, unread),
		program("var (\n\ta, lease, b time.Duration\n)", define, unread),
		program("var lease = flag.Duration(\"lease-duration\", time.Minute, \"\")", "", unread),
		program("var leaseDuration time.Duration", strings.Replace(define, "&lease", "&leaseDuration", 1), unread),

		program("var lease time.Duration", define+"\trun(lease)\n", read),
		program("var lease time.Duration", define+"\tlog.Print(lease)\n", unread),
		program("var lease time.Duration", define+"\trun(flag.Lookup(\"lease-duration\"))\n", read),
		program("var lease time.Duration", define+"\tviper.BindPFlags(flags)\n", read),
		program("var Lease time.Duration", strings.Replace(define, "&lease", "&Lease", 1), read),
		program("var o options", strings.Replace(define, "&lease", "&o.lease", 1), read),
		one("k8s-lease", "a.go", "var lease time.Duration\nfunc init() {\n"+define+"}", read), // for the package's other files
	} {
		s.check(t)
	}
}

// A value with the lease's name stays out of the check only if no lock can get it.
func TestValuesBesideLockCalls(t *testing.T) {
	const unused, fileLock = "LOCK_TIMEOUT = 2\n", "import filelock\nfilelock.FileLock(p, timeout=2)\n"
	checkAll(t,
		redisPy(unused+"r.lock('a', 9)", "--ttl 2s / --ttl 9s"),
		redisPy(unused+"r.lock('a', 9)", "--ttl 2s / --ttl 9s").pinned("read LOCK_TIMEOUT", "read r.lock.timeout"),
		redisPy(unused+"r.lock('a', **options)", "?a.py:2:"+hidden+" | \n--ttl 2s;"),
		redisPy(pythonClient+unused+"l = r.lock('a')\nl.timeout = f()", "?a.py:4: | line 5 may set one | \n--ttl 2s;"),
		redisPy(pythonClient+unused+"r.lock('a')", "a.py:4:"+never).pinned("read LOCK_TIMEOUT"),
		redisPy(unused+"r.lock('a')", "?a.py:2: | \n--ttl 2s;").pinned("read LOCK_TIMEOUT"),
		redisPy(fileLock+"r.lock('a', **options)", "a.py:3:"+hidden),
		redisPy(fileLock+"r.lock('a', **options)", "a.py:3:"+hidden).pinned("read filelock.FileLock.timeout"),
		redisPy(fileLock+"r.lock('a', 9)", "--ttl 9s | alternatives: none.").pinned("read filelock.FileLock.timeout", "read r.lock.timeout"),
		redisPy(unused+"r.lock('a', 9)\nprint(LOCK_TIMEOUT)", "--ttl 9s | alternatives: none."),
		redisPy(unused+"r.lock('a', 9)\nr.lock(LOCK_TIMEOUT, 9)", "--ttl 9s | alternatives: none."),
		one("redis-py", "a.py#L1", "r.lock('a', 9)\napp_lock('b', timeout=2)", "--ttl 9s | alternatives: none."),
		redisPy("r.lock('a', 9)", "--ttl 2s / --ttl 9s").and("b.yml", "lock_timeout: 2"),
		redisPy("lock = r.lock('a', 9)\nlock.extend(5)", "--ttl 9s | a.py:2 renews the lock"),
		redisPy("lock = r.lock('a', 9)\nitems.extend(b)", "--ttl 9s | !renews"),
		redisPy("lock = r.lock('a', 9)\nlock.extend(5)", "--renewal checked --ttl 9s | !renews").with("--renewal=checked"),
		one("redis", "a.py", "r.set(a, t, nx=True, ex=9)\nr.set(b, t, nx=True, ex=f())", "?a.py:2: | \n--ttl 9s; | cannot compute | --config 'a.py#not:L2'"),
		one("redis", "a.py", "r.set(a, t, nx=True, ex=9)\nr.set(b, t, nx=True, ex=f())", "?a.py:2: | cannot compute | \n--ttl 9s;").and("b.yml", "EX: 9"),
		one("redis", "a.py", "r.set(a, t, nx=True, ex=9)\nr.set(b, t, nx=True, **o)", "--ttl 5s / --ttl 9s").with("--ttl=5s"),
		one("node-redlock", "a.ts#L1", "const LOCK_DURATION = 9000\nredlock.acquire(a, 5000)\nredlock.acquire(b, LOCK_DURATION)", "--ttl 9000ms | left out: the lock at a.ts:2"),
		one("redis-py", "a.py#L3", "r.lock('a', 5)\nr.lock('b',\n  timeout=9)", "--ttl 9s | left out: the lock at a.py:1"),
		one("redis-py", "a.py#L1", "app_lock('b', timeout=2)\nr.lock('a', **options)", "--ttl 2s | left out: the lock at a.py:2"),
		one("redis", "a.py#L1", "r.set(a, t, nx=True, ex=9)\napp_lock('b', ex=2)", "--ttl 9s | alternatives: none."),
		redisPy("r.lock('a', 9)\nLOCK_TIMEOUT = 'soon'\nprint(LOCK_TIMEOUT)", "--ttl 9s | !caveat"),
		redisPy("lock = r.lock('a', 9)\nf(lock.extend, lock, extend(1))", "--ttl 9s | !renews"),
		nodeRedlock("const lock = await redlock.acquire(keys, 9000)\nlock.extend(9000)", "--extend checked --ttl 9000ms | !renews").with("--extend=checked"),
		redisson("RLock l;\nl.lock();", " | so the default applies").and("a.yml", "lockWatchdogTimeout: 9000").and("b.yml", "lockWatchdogTimeout: null"),
		one("redis", "a.py", "r.set('job', t, nx=True, px=100)\nr.set('b', t, nx=True, ex=9)", "--ttl 100ms / --ttl 9s").and("b.yml", "EX: 9").pinned("read EX"),
		redisPy("x = 1", "a.py, A.java: no option found | !check redisson").and("A.java", "import org.redisson.*;\nall.forEach(RLock::lock);"),
		nodeRedlock("export const LOCK_DURATION = 9000\nredlock.acquire(keys, limit())", "?a.ts:2: | cannot compute | \n--ttl 9s;"),
	)
}

func TestDoubtAboutLockSaysWhatToDo(t *testing.T) {
	checkAll(t,
		django("cache.lock('a', timeout=9)\ncache.lock('b', 9)", "?a.py:3: | \n--ttl 9s; | --config 'a.py#not:L3'"),
		redisPy(pythonClient+"r.lock('a', 9)\nr.lock('b')", "?a.py:4: | \n--ttl 9s;"),
		one("symfony", "a.php", "<?php $f->createLock('a', 9);\n$f->createLock('b', null);", "default / --ttl 9s"),
	)
}

const fencedLock = "RFencedLock l = find();\n"

func TestLeaseThatTheLibraryIgnores(t *testing.T) {
	const (
		ignoring = fencedLock + "l.lockAndGetToken(10, MINUTES);\n"
		warns    = "?A.java:3: lockAndGetToken ignores its leaseTime"
		none     = " | alternatives: none."
		honoured = "--renewal off --ttl 10m | !caveat"
	)
	checkAll(t,
		redisson(ignoring, warns+" | \n; | nothing sets lockWatchdogTimeout"+none),
		redisson(ignoring, warns+" | \n--ttl 9s;"+none).and("b.yml", "lockWatchdogTimeout: 9000"),
		redisson(ignoring, warns+" | \n--ttl 9s;"+none).with("--ttl=9s"),
		redisson(ignoring+"l.lockAndGetToken(5, SECONDS);\nl.lock();", warns+" | The same goes for A.java:4. | \n;"+none),
		redisson(fencedLock+"l.lockAndGetToken(f(), g());", warns+" | \n;"+none),
		redisson(fencedLock+"l.lockAndGetToken(LEASE_TIME, SECONDS);\nstatic final long LEASE_TIME = 5;", warns+" | \n;"+none),
		one("redisson", "A.kt", "\n\nfind().lockAndGetToken(10, MINUTES)", "?A.kt:3: lockAndGetToken ignores | \n;"),
		redisson(ignoring, warns+" | \n;").pinned("read l.lockAndGetToken.leaseTime"),

		// Beside another lease, its failure is the result, and no refusal.
		redisson(ignoring+"l.lock(5, MINUTES);", warns+" | \ndefault / --renewal off --ttl 5m;"),
		one("redisson", "A.java#L3", "import org.redisson.api.*;\n"+ignoring+"l.lock(5, MINUTES);", warns+" | \n;"+none),
		one("redisson", "A.java#L4", "import org.redisson.api.*;\n"+ignoring+"l.lock(5, MINUTES);", "--renewal off --ttl 5m | !ignores"),

		// The argument's own flag is ignored too, so a SAFE must also hold for the default.
		redisson(ignoring, warns+" | \n;").with("--leaseTime=10m"),
		redisson(ignoring, warns+" | \n--ttl 9s / ").with("--leaseTime=10m").and("b.yml", "lockWatchdogTimeout: 9000"),

		// The other forms use their lease, and so do the reactive clients.
		redisson(fencedLock+"l.lockAndGetTokenAsync(10, MINUTES);", honoured),
		redisson(fencedLock+"l.tryLockAndGetToken(1, 10, MINUTES);", honoured),
		redisson("RFencedLockReactive l = find();\nl.lockAndGetToken(10, MINUTES);", honoured),
		redisson("RedissonClient c = find();\nvar l = c.rxJava().getFencedLock(a);\nl.lockAndGetToken(10, MINUTES);", honoured),
		redisson(ignoring+"RFencedLockRx other;", warns),
	)
}
