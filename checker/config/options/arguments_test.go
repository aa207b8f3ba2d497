package options

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/specs"
)

const (
	javaLock  = "import org.redisson.api.*;\nRFencedLock l;\n"
	phpCache  = "<?php use Illuminate\\Support\\Facades\\Cache;\n"
	jsRedlock = "import Redlock from 'redlock'\nconst redlock = new Redlock(clients)\n"
	goRedsync = "import \"github.com/go-redsync/redsync/v4\"\nvar rs *redsync.Redsync\n"
	goLocker  = "import \"github.com/bsm/redislock\"\nvar c *redislock.Client\n"
	springs   = "import org.springframework.integration.support.locks.*;\nDistributedLock l;\n"
)

// fullCalls has each entry of the catalogue, and each method that acquires a lock object, with all
// parameters. § follows the last argument, and ¶ the last member of an object of options.
var fullCalls = []scenario{
	django("cache.lock('a', 1, 9, 0.1, True, 5, None, True§)", ""),
	redisPy(pythonClient+"r.lock('a', 9, 0.1, True, 5, None, True, True§)", ""),
	redisPy("from redis.lock import Lock\nLock(r, 'a', 9, 0.1, True, 5, True, True§)", ""),
	redisPy(pythonClient+"held = r.lock('a', 9)\nheld.acquire(0.1, True§)", ""),
	one("laravel", "a.php", phpCache+"Cache::lock('a', 9, null§)->get($job§);", ""),
	one("laravel", "a.php", phpCache+"$l = Cache::lock('a', 9);\n$l->block(5, $job§);", ""),
	one("laravel", "a.php", phpCache+"Cache::withoutOverlapping('a', $job, 9, 5, null§);", ""),
	laravel("return [new WithoutOverlapping('a', 5, 9§)];", ""),
	one("symfony", "a.php", "<?php $f = new LockFactory($s);\n$f->createLock('a', 9, false§)->acquire(true§);", ""),
	one("redlock-rb", "a.rb", "m.lock('a', 9000, {extend_only_if_locked: true¶}§)", ""),
	one("spring-redis", "A.java", springs+"l.lock(Duration.ofSeconds(9)§);", ""),
	one("spring-redis", "A.java", springs+"l.tryLock(wait, Duration.ofSeconds(9)§);", ""),
	one("redisson", "A.java", javaLock+"l.lockAsync(9, SECONDS, null§);", ""),
	one("redisson", "A.java", javaLock+"l.tryLockAsync(1, 9, SECONDS, null§);", ""),
	one("redisson", "A.java", javaLock+"l.lockAndGetToken(9, SECONDS§);", ""),
	one("redisson", "A.java", javaLock+"l.lockAndGetToken();", "").and("b.yml", "lockWatchdogTimeout: 9000"),
	redisson("RFencedLockRx l;\nl.lockAndGetToken(9, SECONDS§);", ""),
	one("shedlock-redis", "A.java", `@SchedulerLock(name = "a", lockAtMostFor = "9m", lockAtLeastFor = "1m"§)`, ""),
	one("shedlock-redis", "A.java", "import shedlock.core.*;\nnew LockConfiguration(now, \"a\", Duration.ofMinutes(9), least§);", ""),
	nodeRedlock(jsRedlock+"redlock.acquire(['a'], 9000, {driftFactor: 0.01¶}§)", ""),
	nodeRedlock(jsRedlock+"redlock.using(['a'], 9000, {automaticExtensionThreshold: 500¶}, job§)", ""),
	one("redsync", "a.go", goRedsync+"rs.NewMutex(k, redsync.WithExpiry(time.Minute), redsync.WithTries(1)§).LockContext(ctx§)", ""),
	one("redislock", "a.go", goLocker+"redislock.Obtain(ctx, client, k, time.Minute, &redislock.Options{Metadata: m¶}§)", ""),
	one("redis", "a.py", pythonClient+"r.set(k, t, 9, None, nx=True, xx=False, keepttl=False, get=False, exat=None, pxat=None§)", ""),
	one("redis", "a.py", pythonClient+"r.setnx(k, t§)\nr.eval(script)", "").with("--EX=9"),
	one("redis", "a.py", pythonClient+"r.execute_command('SET', k, t, 'NX', 'EX', 9§)", ""),
	one("redis", "a.js", nodeClient+"r.set(k, t, 'NX', 'EX', 9§)", ""),
	one("redis", "a.js", connected+"r.set(k, t, {NX: true, EX: 9¶}§)", ""),
	one("redis", "a.js", nodeClient+"r.setnx(k, t, done§)\nr.eval(script)", "").with("--EX=9"),
	one("redis", "a.js", connected+"r.sendCommand(['SET', k, t, 'NX', 'EX', '9'§]§)", ""),
	one("redis", "a.go", goClient+"r.SetNX(ctx, k, t, time.Minute§)", ""),
	one("redis", "a.go", goClient+"r.SetNX(k, t, time.Minute)", ""),
	one("redis", "a.go", goClient+"r.SetArgs(ctx, k, t, redis.SetArgs{Mode: \"NX\", TTL: time.Minute¶}§)", ""),
	one("redis", "a.go", goClient+"r.Do(ctx, \"SET\", k, t, \"NX\", \"EX\", 9§)", ""),
}

// unknownForms holds the ways to pass an argument that no library has, by extension.
var unknownForms = map[string][]string{
	".py":   {"mystery=1", "*more", "**more", "**{'mystery': 1}"},
	".php":  {"mystery: 1", "...$more"},
	".rb":   {"mystery: 1", ":mystery => 1", "**more"},
	".java": {"mystery = 1"},
	".js":   {"{mystery: 1}", "{mystery}", "{[key]: 1}", "...more"},
	".ts":   {"{mystery: 1}", "...more"},
	".go":   {"redsync.WithMystery(1)", "more..."},
}

var unknownMembers = map[string][]string{
	".rb": {"mystery: 1", "**more"}, ".go": {"Mystery: 1"},
	".js": {"mystery: 1", "'mystery': {}", "mystery", "[key]: 1", "...more"}, ".ts": {"mystery: 1", "...more"},
}

// withArgument returns a scenario in which one mark is an argument, and the others are gone.
func (s scenario) withArgument(mark int, text string) scenario {
	name := strings.Fields(s.args)[0]
	code := s.files[name]
	if mark >= 0 {
		code = code[:mark] + ", " + text + code[mark:]
	}
	s.files = map[string]string{name: strings.NewReplacer("§", "", "¶", "").Replace(code), "b.yml": s.files["b.yml"]}
	return s
}

// leavesOpen reports whether no check can be SAFE without a further step. A flag for the lease is
// such a step for an argument that may be the lease, and the result then states its assumption.
func (s scenario) leavesOpen() bool {
	settings, err := s.read(strings.Fields(s.args))
	if err != nil {
		return !strings.Contains(err.Error(), "no option found")
	}
	isUnknown := func(d Doubt) bool { return d.Flags == nil }
	isAboutArguments := func(c specs.Caveat) bool { return strings.Contains(c.Text, "arguments which lockcheck cannot read") }
	return slices.ContainsFunc(generalDoubts(settings), isUnknown) || slices.ContainsFunc(settings.Caveats, isAboutArguments)
}

func TestUnknownArgumentIsADoubtInEveryCall(t *testing.T) {
	found := map[*specs.Call]bool{}
	for _, s := range fullCalls {
		name := strings.Fields(s.args)[0]
		plain := s.withArgument(-1, "")
		f, err := new(Settings).parse(File{Name: name, Text: []byte(plain.files[name])})
		if err != nil || plain.leavesOpen() {
			t.Errorf("%q is in doubt as it is: %v", plain.files[name], err)
		}
		for _, call := range f.Locks {
			found[call.Spec] = true
		}

		extension := name[strings.IndexByte(name, '.'):]
		for mark, r := range s.files[name] {
			forms := map[rune][]string{'§': append([]string{"mystery", `"MYSTERY"`, "mystery()"}, unknownForms[extension]...), '¶': unknownMembers[extension]}
			for _, form := range forms[r] {
				if changed := s.withArgument(mark, form); !changed.leavesOpen() {
					t.Errorf("no doubt about %q", changed.files[name])
				}
			}
		}
	}
	for _, call := range specs.Calls() {
		if !found[call] && !call.Session {
			t.Errorf("no sample has %v of %v in %v", call.Names, call.Entries, call.Languages)
		}
	}
}

const (
	noDoubt    = " | !doubt"
	cannotSee  = " | has arguments that lockcheck cannot see | alternatives: unknown."
	blind      = " | may give two holders the same value; check that with --release blind | alternatives: --release blind --ttl 9s."
	heldForNow = pythonClient + "def f():\n    held = r.lock('a', timeout=9)\n    "
)

func redsync(text, want string) scenario   { return one("redsync", "a.go", goRedsync+text, want) }
func redislock(text, want string) scenario { return one("redislock", "a.go", goLocker+text, want) }

var knownArguments = []scenario{
	// The waiter's sleep is read, by position or name, wherever it is passed.
	redisPy(pythonClient+"r.lock('a', 9, 8)", "--ttl 9s | loop: --sleep 8s"+noDoubt),
	redisPy(heldForNow+"held.acquire(sleep=8)", "--ttl 9s | loop: --sleep 8s | a.py:5: sleep 8 counts"),
	redisPy(heldForNow+"held.acquire(0.5)", "--ttl 9s | loop: --sleep 500ms"),
	redisPy(heldForNow+"held.acquire(False)", "--ttl 9s | !loop"+noDoubt),
	redisPy(heldForNow+"held.acquire(sleep=nap())", "--ttl 9s | loop: --sleep unknown"),
	redisPy(heldForNow+"held.sleep = 8\n    held.acquire()", "--ttl 9s | loop: --sleep 8s"),
	redisPy(heldForNow+"held.acquire(sleep=8)", "--ttl 9s | loop: --sleep 1s").with("--sleep=1"),
	redisPy(heldForNow+"held.acquire(sleep=8)", "--ttl 9s | !loop").pinned("read f.held.r.lock.timeout", "ignored f.held.lock.sleep, in a lock call"),
	redisPy(heldForNow+"wait(held)\ndef wait(l):\n    l.acquire(sleep=8)\n    mutex.acquire(True, timeout=1)", "--ttl 9s | loop: --sleep 8s"+noDoubt),
	one("redis-py", "a.py#f.held", heldForNow+"held.acquire(sleep=8)", "--ttl 9s | loop: --sleep 8s"),
	one("redis-py", "a.py#g", heldForNow+"wait(held)\ndef g():\n    wait(r.lock('b', 9))\ndef wait(l):\n    l.acquire(sleep=8)", "--ttl 9s | loop: --sleep 8s"),
	one("redis-py", "a.py#L6", heldForNow+"held.acquire(sleep=8)\n    r.lock('b', 9).acquire()", "--ttl 9s | !loop"),
	redisPy(heldForNow+"held.acquire(sleep=", "--ttl 9s | !loop"),
	redisPy(heldForNow+"held.acquire()\n    other.acquire(sleep=8)", "--ttl 9s | !loop"),
	redisPy(heldForNow+"held.acquire(blocking=False, blocking_timeout=5, token=None)", "--ttl 9s"+noDoubt),

	// A known argument is a doubt only where it matters.
	redisPy(heldForNow+"held.acquire(token=host)", "?a.py:5: token"+blind),
	redisPy(heldForNow+"held.acquire(token=host)", "--release blind --ttl 9s"+noDoubt).with("--release=blind"),
	laravel("Cache::lock('a', 9, owner: $id)->get();", "?a.php:1: owner"+blind),
	redisPy(pythonClient+"r.lock('a', 9, lock_class=Mine)", "?a.py:3: lock_class replaces | alternatives: unknown."),
	one("redlock-rb", "a.rb", "m.lock('a', 9000, extend: held)", "?a.rb:1: extend sets | alternatives: --extend reacquire --ttl 9s."),
	one("redlock-rb", "a.rb", "m.lock('a', 9000, extend: held, extend_only_if_locked: false)", "?a.rb:1: extend sets"),
	one("redlock-rb", "a.rb", "m.lock('a', 9000, extend: held, extend_only_if_locked: true, &job)", "--ttl 9s"+noDoubt),
	one("redlock-rb", "a.rb", "m.lock('a', 9000, retry_delay: 5000)", "--ttl 9s | retry_delay changes | affects: takeover"),
	nodeRedlock("const retryDelay = wait()\nlocks.acquire(['a'], 9000, {retryDelay})", "--ttl 9000ms | a.ts:2: retryDelay changes | affects: takeover"),
	nodeRedlock("locks.acquire(['a'], 9000, {driftFactor: 0})", "--ttl 9000ms | give yours with --margin | affects: safety"),
	redsync("rs.NewMutex(k, redsync.WithGenValueFunc(os.Hostname))", " | a.go:3: WithGenValueFunc may give | affects: safety"),
	redsync("rs.NewMutex(k, WithExpiry(time.Minute), WithTries(1))", "--ttl 1m"+noDoubt),
	redsync("rs.NewMutex(k, redsync.WithValue(v)).Extend()", " | WithValue lets | affects: safety"),
	redsync("rs.NewMutex(k, redsync.WithExpiry(time.Minute)).Lock()\nrs.NewMutex(k, redsync.WithValue(v)).Unlock()", "--ttl 1m"+noDoubt),
	redislock("c.Obtain(ctx, k, time.Minute, &redislock.Options{RetryStrategy: mine})", "--ttl 1m | give yours with --retry-delay | affects: takeover"),
	redislock("c.Obtain(ctx, k, time.Minute, &redislock.Options{RetryStrategy: redislock.LinearBackoff(d)})", "--ttl 1m | LinearBackoff changes | !RetryStrategy sets"),
	redislock("c.Obtain(ctx, k, time.Minute, &redislock.Options{RetryStrategy: redislock.NoRetry()})", "--ttl 1m"+noDoubt),
	redislock("c.Obtain(ctx, k, time.Minute, &redislock.Options{RetryStrategy: slow || redislock.NoRetry()})", "--ttl 1m | RetryStrategy sets"),
	one("redisson", "A.java", javaLock+"l.lockAsync(9, SECONDS, 1);", "--renewal off --ttl 9s | threadId lets | affects: safety"),
	one("redisson", "A.java", javaLock+"l.lockAsync(1);", "--ttl 9s | threadId lets").and("b.yml", "lockWatchdogTimeout: 9000"),
	one("redisson", "A.java", javaLock+"l.tryLock(1, SECONDS);", "--ttl 9s"+noDoubt).and("b.yml", "lockWatchdogTimeout: 9000"),
	one("redis", "a.js", nodeClient+"r.set(k, t, 'NX', 'EX', 9, 'get')", "--ttl 9s | makes the reply empty | affects: safety"),
	one("redis", "a.py", "r.set(k, t, nx=True, ex=9, get=os.getenv('GET', False))", "--ttl 9s | makes the reply empty"),
	one("redis", "a.js", nodeClient+"function done() {}\nr.set(k, t, 'NX', 'EX', 9, done)\nr.set(k, t, 'NX', 'EX', 9, (e) => f(e))", "--ttl 9s"+noDoubt),

	// An unknown one is named only if it is no string, and no flag settles it.
	redisPy(pythonClient+"r.lock('a', 9, fair=True)", "?a.py:3: this lock gets fair, which lockcheck does not know").with("--ttl=5s"),
	one("redis", "a.js", nodeClient+"r.set(k, t, 'NX', 'EX', 9, 'hunter2')", "?a.js:3: this lock gets a word,"),
	one("redis", "a.js", connected+"r.set(k, t, {NX: true, EX: 9, 'hunter2!': 1})", "?a.js:4: this lock gets an option,"),
	one("symfony", "a.php", "<?php $f->createLock('a', 9, true, 'hunter2');", "?a.php:1: this lock gets argument 4,"),
	redsync("rs.NewMutex(k, redsync.WithMystery())", "?a.go:3: this lock gets WithMystery,"),
	one("redis-py", "a.py#b", pythonClient+"def a():\n    r.lock('a', 9, fair=True)\ndef b():\n    r.lock('b', 9)", "--ttl 9s"+noDoubt),
	redisPy(pythonClient+"def a():\n    r.lock('a', 9, fair=True)\ndef b():\n    r.lock('b', 9)", "?a.py:4: | if it does not apply, add --config 'a.py#not:a'"),
	redisPy("locks.lock('a', lock_timeout=9)", "--ttl 9s"+noDoubt),
	one("redis", "a.py", "cache.set('a', 1, timeout=9, nx=True)", "--ttl 9s"+noDoubt).with("--ttl=9s"),

	// The file may show what a variable or a spread holds.
	redisPy(pythonClient+"r.lock('a', 9, **more)", "?a.py:3:"+cannotSee+" | give that with --lock_timeout"),
	redisPy(pythonClient+"r.lock('a', 9, **more)", "--ttl 9s | change nothing but the lease"+noDoubt).with("--ttl=9s"),
	redisPy(pythonClient+"MORE = {'blocking': False, 'sleep': 8}\nr.lock('a', 9, **MORE)", "--ttl 9s | loop: --sleep 8s"+noDoubt),
	redisPy(pythonClient+"MORE = {'blocking': False}\nMORE['sleep'] = 8\nr.lock('a', 9, **MORE)", "--ttl 9s | loop: --sleep 8s"+noDoubt),
	redisPy(pythonClient+"MORE = {'blocking': False}\nMORE[name] = 8\nr.lock('a', 9, **MORE)", "?a.py:5:"+cannotSee),
	redisPy(pythonClient+"MORE = {'blocking': False}\nMORE.update(other)\nr.lock('a', 9, **MORE)", "?a.py:5:"+cannotSee),
	redisPy(pythonClient+"MORE = [8]\nr.lock('a', 9, *MORE)", "?a.py:4:"+cannotSee),
	redislock("o := redislock.Options{Metadata: m}\nl, _ := c.Obtain(ctx, k, time.Minute, &o)\nl.Refresh(ctx, time.Minute, &o)", "--ttl 1m"+noDoubt),
	redislock("o := &redislock.Options{}\no.Token = host\nc.Obtain(ctx, k, time.Minute, o)", "--ttl 1m | a.go:4: Token lets"),
	redislock("o := &redislock.Options{}\nconfigure(o)\nc.Obtain(ctx, k, time.Minute, o)", "?a.go:5:"+cannotSee),
	redislock("o := &redislock.Options{}\nlog.Print(o, o.Metadata)\nc.Obtain(ctx, k, time.Minute, o)", "--ttl 1m"+noDoubt),
	redislock("o := &redislock.Options{Metadata: f("+strings.Repeat("a, ", 30)+")}\nc.Obtain(ctx, k, time.Minute, o)", "--ttl 1m"+noDoubt),
	one("redis", "a.js", connected+"const short = {EX: 1}\nr.set(k, t, {NX: true, EX: 9, ...short})", "?a.js:4:"+cannotSee),
	one("redis", "a.js", connected+"const o = {NX: true, EX: 9}\nif (fast) o.EX = 1\nr.set(k, t, o)", "?a.js:5:"+cannotSee),
	one("redis", "a.py", "r.set(k, t, nx=True, ex=9, px=5)", "?a.py:1:"+cannotSee),
	nodeRedlock("const o = {driftFactor: 0.01} as const\nlocks.acquire(['a'], 9000, o)", "--ttl 9000ms"+noDoubt),
}

func TestArgumentsOfLockCalls(t *testing.T) { checkAll(t, knownArguments...) }

func TestDefaultInAnotherSpelling(t *testing.T) {
	for _, text := range []string{"locks.acquire(['a'], 9000, {driftFactor: §})", "const D = §\nnew Redlock(c, {driftFactor: D}).acquire(['a'], 9000)"} {
		for _, same := range []string{".01", "0.010", "1e-2", ".1e-1"} {
			nodeRedlock(strings.Replace(text, "§", same, 1), "--ttl 9000ms"+noDoubt).check(t)
		}
		for _, other := range []string{".001", "-.01", ".01 / 2", "a.01", "1e-3", "01"} {
			nodeRedlock(strings.Replace(text, "§", other, 1), "--ttl 9000ms | give yours with --margin").check(t)
		}
	}
}

func TestZeroValueOfOptions(t *testing.T) {
	const declared, obtain = "var o redislock.Options\n", "l, _ := c.Obtain(ctx, k, time.Minute, &o)\n"
	const hidden = "?a.go:" + cannotSee
	local := func(body, want string) scenario { return redislock("func f() {\n"+body+"}", want) }
	checkAll(t,
		local(declared+obtain+"l.Refresh(ctx, time.Minute, &o)\n", "--ttl 1m"+noDoubt),
		local(declared+"o.Metadata = m\n"+obtain, "--ttl 1m"+noDoubt),
		local("var o *redislock.Options\nc.Obtain(ctx, k, time.Minute, o)\n", "--ttl 1m"+noDoubt),
		local(declared+"o.Token = host\n"+obtain, "--ttl 1m | Token lets"),
		local("var o redislock.Options = load()\n"+obtain, hidden),
		local("var o mine.Options\n"+obtain, hidden),
		redislock(declared+"func f() {\n"+obtain+"}", hidden),
		redislock("func f() {\n"+declared+"}\nfunc g() {\n"+obtain+"}", hidden),
	)
	for _, change := range []string{"configure(&o)", "o = load()", "o, err = load()", "p := &o", `flag.StringVar(&o.Token, "t", "", "")`, "o.Token, err = host()"} {
		local(declared+change+"\n"+obtain, hidden).check(t)
	}
}

func TestTypeOfLease(t *testing.T) {
	const asString, asDuration = " | gets its lease as a string, which its library drops or misreads; pass a plain number", " | as a duration, which"
	js := func(text, want string) scenario { return one("redis", "a.js", text, want) }
	checkAll(t,
		js(upstash+"r.set(k, t, {nx: true, ex: '30'})", "?a.js:3:"+asString),
		js(upstash+"r.set(k, t, {nx: true, ex: '30'})", "?a.js:3:"+asString).with("--EX=30"),
		js("const TTL = '30'\nkv.set(k, t, {nx: true, ex: (TTL)})", "?a.js:2:"+asString),
		js(upstash+"r.set(k, t, {nx: true, ex: process.env.TTL || 30})", "?a.js:3:"+asString),
		js(upstash+"r.set(k, t, {nx: true, ex: Number(process.env.TTL) || 30})", "--ttl 30s"+noDoubt),
		js(upstash+"r.set(k, t, {nx: true, ex: Number(process.env.TTL ?? '30')})", "--ttl 30s"+noDoubt),
		js(connected+"r.set(k, t, {NX: true, EX: '30'})", "--ttl 30s"+noDoubt),
		js(nodeClient+"r.set(k, t, 'NX', 'EX', '30s')", "?a.js:3:"+asString),
		one("redlock-rb", "a.rb", "m.lock('a', 30.seconds)", "?a.rb:1:"+asDuration),
		one("redis", "a.go", `r.Do(ctx, "SET", k, t, "NX", "EX", 30*time.Second)`, "?a.go:1:"+asDuration),
		redisPy("r.lock('a', timeout=timedelta(seconds=9))", "?a.py:1:"+asDuration),
	)
}

func TestExpiryOfAnotherKey(t *testing.T) {
	const second, leased = "--ttl 9s | in a second command, on line ", "LOCK_EX = 9\nLock(r, 'job', ex=LOCK_EX)\n"
	py := func(text, want string) scenario { return one("redis", "a.py", pythonClient+leased+text, want) }
	const marker = "?a.py:5: this lock never expires | \n--ttl 9s; | !second command | --config 'a.py#not:setnx'"
	checkAll(t,
		py("r.setnx('seen:' + id, 1)\nr.expire('hits', 9)", marker),
		py("r.setnx('seen', 1)\nr.expire('seen:' + id, 9)", marker),
		py("r.setnx(f'seen:{id}', 1)\nr.execute_command('EXPIRE', 'seen', 9)", marker),
		py("r.setnx(SEEN, 1)\nr.expire('hits', 9)\nSEEN = 'seen'", marker),
		one("redis", "a.py#Lock", pythonClient+leased+"r.setnx('seen', 1)\nr.expire('hits', 9)", "--ttl 9s"+noDoubt),
		py("r.setnx('job', 1)\nr.expire('hits', 9)\nr.expire(other, 9)\nr.expire('job', 9)", second+"8"),
		py("r.setnx('job:' + id, 1)\nr.expire('hits', 9)\nr.expire('job:7', 9)", second+"7"),
		py("r.setnx('job', 1)\nr.execute_command('EXPIRE', 'job', 9)", second+"6"),
		py("r.setnx('job:7', 1)\nr.eval(script)\nr.expire(f'job:{id}', 9)", second+"7"),
		py("r.setnx('job', 1)\n"+strings.Repeat("r.expire('hits', 9)\n", 101), second+"106"),
		one("redis", "a.go", goClient+"r.SetNX(ctx, \"a\", t, 0)\nr.Expire(ctx, \"b\", ttl)", "a.go:3:"+never),
	)
}

func TestKnownBugIsNamedFirst(t *testing.T) {
	s := one("redis", "a.js", nodeClient+"r.set(a, t, 'NX', 'EX', 9, 'GET', more)\nr.set(b, t, 'NX', 'EX', '9s')", "")
	settings, err := s.read([]string{s.args})
	if err != nil || len(settings.Doubts) != 3 || !strings.Contains(settings.Doubts[0].Why, "as a string") {
		t.Errorf("got %+v, %v", settings.Doubts, err)
	}
}

func TestManyDoubtsOfOneKindHideNoOther(t *testing.T) {
	many := strings.Repeat("c.Obtain(ctx, k, time.Minute, &redislock.Options{RetryStrategy: s})\n", maxValues+5)
	redislock(many+"c.Obtain(ctx, k, time.Minute, &redislock.Options{Token: host})", "--ttl 1m | Token lets | !a.go:103:").check(t)
	many = strings.Repeat("f(redsync.WithRetryDelay(d))\n", maxValues+5)
	redsync(many+"rs.NewMutex(k, redsync.WithGenValueFunc(f))", " | WithGenValueFunc may | !a.go:103:").check(t)
}
