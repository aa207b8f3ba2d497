package options

import "testing"

func TestSourceCode(t *testing.T) {
	const k8s, computed = "k8s-lease", " | is computed"
	js := func(text, want string) scenario { return one("bullmq", "a.ts", text, want) }
	for _, s := range []scenario{
		// Products and constants.
		js("f({lockDuration: 2 * 60 * 1_000})", "--ttl 2m"),
		js("f({lockDuration: 30e3})", "--ttl 30s"),
		js("const SECOND = 1000, MINUTE = 60 * SECOND\nf({lockDuration: (1.5 * MINUTE)})", "--ttl 1m30s | !caveat"),
		js("const LOCK_DURATION: number = 30\nf({lockDuration: LOCK_DURATION * 1000})", "--ttl 30s | (from LOCK_DURATION on line 1)"),
		js("let limit = 9000\nf({lockDuration: limit})", "--ttl 9s | is only a default"),
		one(k8s, "a.go", "var c = C{LeaseDuration: lease, RetryPeriod: time.Duration(n) * time.Second}\nconst (\n\tlease = 2 * 60 * time.Second\n\tn int64 = 5\n)", "--lease-duration 120s --retry-period 5s | !only a default"),
		one("redisson", "A.java", "class A {\n  static final long LEASE = 3L * 60;\n  void f() { l.tryLock(1, A.LEASE, TimeUnit.SECONDS); }\n}", "--renewal off --ttl 180s"),
		one("redisson", "A.java", "c.setLockWatchdogTimeout(TimeUnit.MINUTES.toMillis(2));", "--ttl 2m"),
		one("shedlock-jdbc", "A.kt", "const val N = \"x\"\nconst val LIMIT = \"PT9M\"\n@SchedulerLock(name = N, lockAtMostFor = LIMIT)", "--lock-at-most-for 9m | of the job x"),
		one("redis-py", "a.py", "class A:\n    LIMIT = 5 * 60\n    def f(self):\n        r.lock('a', timeout=self.LIMIT)", "--ttl 5m"),
		one("mongodb", "A.cs", "const int M = 2;\nvar o = new O { DistributedLockLifetime = TimeSpan.FromMinutes(M) };", "--lifetime 2m"),
		one("laravel", "a.php", "<?php\nclass A { const LIMIT = 2 * 60;\n function f() { Cache::lock('a' . $id, self::LIMIT)->block(5); } }", "--ttl 2m"),
		one("symfony", "a.php", "<?php\ndefine('LIMIT', 90);\n$lock = $factory->createLock('a', LIMIT);", "--ttl 1m30s"),
		one("symfony", "a.php", "<?php\nreturn ['cache' => ['ttl' => 900], 'lock' => ['ttl' => env('T', 9)]];", "--ttl 9s | is only a default"),
		one("redlock-rb", "a.rb", "LIMIT = 9 * 1000\nmanager.lock!('a', LIMIT) do\nend", "--ttl 9s"),
		one("patroni", "gitlab.rb", "patroni['ttl'] = 40\nconfigure :loop_wait => 5, retry_timeout: 7", "--loop-wait 5s --retry-timeout 7s / --ttl 40s / --loop-wait 5s --retry-timeout 7s --ttl 40s"),
		one("curator", "A.java", "import org.apache.curator.X;\nb.sessionTimeoutMs(9 * 1000);", "--session-timeout 9s"),
		one("curator", "A.java", "import org.apache.kafka.X;\nb.sessionTimeoutMs(9 * 1000);", "A.java: no option found"),

		// The default of a Go flag.
		one(k8s, "a.go", "d := flag.Duration(\"d\", 45*time.Second, \"hunter2\")\nc := C{LeaseDuration: *d}", "--lease-duration 45s | is only a default"),
		one(k8s, "a.go", "var leaseDuration = pflag.DurationP(\"lease\", \"l\", time.Minute, \"\")", "--lease-duration 1m | is only a default"),
		one(k8s, "a.go", "const std = time.Minute\nfunc f() {\n\tfs.DurationVar(&o.d, \"d\", std, \"\")\n}\nvar c = C{LeaseDuration: &opts.d}", "--lease-duration 1m | is only a default"),
		one(k8s, "a.go", "o := O{LeaseDuration: time.Minute}\nfs.DurationVar(&o.LeaseDuration, \"d\", o.LeaseDuration, \"\")", "--lease-duration 1m"),
		one(k8s, "a.go", "n := flag.Int(\"lease-duration\", 45, \"\")\nc := C{LeaseDuration: time.Duration(*n) * time.Second}", "--lease-duration 45s"),
		one(k8s, "a.go", "const flagLeaseDuration = \"my-lease-duration\"\nfs.DurationVar(&o.LeaseDuration, flagLeaseDuration, time.Minute, \"\")", "--lease-duration 1m"),
		one(k8s, "a.go", "c := C{LeaderElect: false, LeaseDuration: time.Minute}", "a.go:1: LeaderElect: must be true | with --leader-elect"),

		// Anything else is computed, above all a name that may have another value.
		js("f({lockDuration: 1000 + 2 * 3})", "a.ts:1:"+computed),
		js("f({lockDuration: 2 ** 16})", "a.ts:1:"+computed),
		js("f({lockDuration: 060 * 1000})", "a.ts:1:"+computed),
		js("f({lockDuration: 30 * 24 * 3600 * 1000})", "a.ts:1:"+computed),
		js("const A = B, B = A\nf({lockDuration: A})", "a.ts:2:"+computed),
		js("const T = 9000\nf({lockDuration: other.T})", "a.ts:2:"+computed),
		js("let t = 9000\nif (x) t = 1\nf({lockDuration: t})", "a.ts:3:"+computed),
		js("let t = 9000\nt *= 2\nf({lockDuration: t})", "a.ts:3:"+computed),
		js("let t = 9000\nt %= x\nf({lockDuration: t})", "a.ts:3:"+computed),
		js("let t = 9000; t++\nf({lockDuration: t})", "a.ts:2:"+computed),
		js("const t = 9000\nfunction g(t) { f({lockDuration: t}) }", "a.ts:2:"+computed),
		js("const t = 9000\nall.map(t => f({lockDuration: t}))", "a.ts:2:"+computed),
		js("const t = 9000\nfor (const t of all) f({lockDuration: t})", "a.ts:2:"+computed),
		js("const t = 9000\n{ const {t} = o; f({lockDuration: t}) }", "a.ts:2:"+computed),
		js("function g() { const t = 9000 }\nf({lockDuration: t})", "a.ts:2:"+computed),
		js("const T = 9000 as number | x\nf({lockDuration: T})", "a.ts:2:"+computed),
		one(k8s, "a.go", "d := time.Minute\nd, err = parse()\nc := C{LeaseDuration: d}", "a.go:3:"+computed),
		one(k8s, "a.go", "d := time.Minute\nload(&d)\nc := C{LeaseDuration: d}", "a.go:3:"+computed),
		one(k8s, "a.go", "const d = time.Minute\nfunc (s *S) f(d time.Duration) error {\n\treturn run(C{LeaseDuration: d})\n}", "a.go:3:"+computed),
		one(k8s, "a.go", "c := C{LeaseDuration: time.Second * time.Second}", "a.go:1:"+computed),
		one("redis-py", "a.py", "wait, t = 1, 9\nr.lock('a', timeout=t)", "a.py:2:"+computed),
		one("redis-py", "a.py", "r.lock(\n  'a',\n  timeout=9\n  if x\n  else 1,\n)", "a.py:3:"+computed),
		one("redlock-rb", "a.rb", "n = x ? 1 + lock_ttl : 9000", "a.rb: no option found"),
		one("redis-py", "a.py", "f(t=9)\nr.lock('a', timeout=t)", "a.py:2:"+computed),
		one("redis-py", "a.py", "t = 9\ndef f(t):\n    r.lock('a', timeout=t)", "a.py:3:"+computed),
		one("redisson", "A.java", "final long t = 9000;\nvoid f(long t) throws E { c.setLockWatchdogTimeout(t); }", "A.java:2:"+computed),
		one("redisson", "A.java", "@Value(\"${t}\") long t;\nvoid g() { final long t = 9000; }\nvoid f() { c.setLockWatchdogTimeout(t); }", "A.java:3:"+computed),

		// A parameter hides a constant, but a default or an argument does not.
		js("const T = 9000\nconst g = (q, T) => f({lockDuration: T})", "a.ts:2:"+computed),
		js("const T = 9000\nconst g = ({T}) => f({lockDuration: T})", "a.ts:2:"+computed),
		js("const T = 9000\nclass A { m(T: number) { f({lockDuration: T}) } }", "a.ts:2:"+computed),
		js("const lockDuration = 9000\nfunction g(lockDuration) { f({lockDuration}) }", "?a.ts:2:"+computed),
		js("const T = 9000\nfunction g(n = T) { if (T) { f({lockDuration: T}) } }", "--ttl 9s"),
		one("redis-py", "a.py", "T = 9\ndef f(self, T=1):\n    r.lock('a', timeout=T)", "a.py:3:"+computed),
		one("redis-py", "a.py", "T = 9\nf = lambda r, T: r.lock('a', timeout=T)", "a.py:2:"+computed),
		one("redis-py", "a.py", "T = 9\ndef f(n=max(T, 2 * T)):\n    for i in range(T):\n        r.lock('a', timeout=T)", "--ttl 9s"),
		one("redisson", "A.java", "static final long T = 9000;\nvoid f(long T) { c.setLockWatchdogTimeout(T); }", "A.java:2:"+computed),
		one("redisson", "A.kt", "const val T = 9000\nfun f() { retry(T) { c.setLockWatchdogTimeout(T) } }", "--ttl 9s"),
		one(k8s, "a.go", "const T = time.Minute\nfunc (s *S) f(T time.Duration) { run(C{LeaseDuration: T}) }", "a.go:2:"+computed),

		// A constant whose option was deleted sets nothing.
		one(k8s, "a.go", "var leaseDuration = time.Minute\nvar c = C{LeaderElection: true}", "?a.go:1: nothing in the file uses leaseDuration"),
		one(k8s, "a.go", "var leaseDuration time.Duration\nfs.DurationVar(&leaseDuration, \"d\", time.Minute, \"\")\nrun(C{RetryPeriod: time.Second})", "?a.go:2: nothing in the file uses"),
		one(k8s, "a.go", "const LeaseDuration = time.Minute\nconst RetryPeriod = time.Second", "--lease-duration 1m --retry-period 1s"),
		one(k8s, "a.go", "const LeaseDuration = time.Minute\nvar c = C{LeaseDuration: time.Minute}", "--lease-duration 1m"),
		js("import {Worker} from 'bullmq'\nconst LOCK_DURATION = 9000\nnew Worker(q, f)", "?a.ts:2: nothing in the file uses LOCK_DURATION"),
		js("import x from 'x'\nexport const LOCK_DURATION = 9000", "--ttl 9s"),
		js("import x from 'x'\nconst LOCK_DURATION = 9000\nexport {LOCK_DURATION}", "--ttl 9s"),

		one("redisson", "a.rs", "let lock_watchdog_timeout = 9000;", "?a.rs: lockcheck does not know Rust | --ttl 9s"),
		one("redisson", "a", "use std::time;\nlet lock_watchdog_timeout = 9000;", "?a: lockcheck does not know Rust"),
		one("redisson", "a.yml", "a.lua: |\n  --[[\n  lockWatchdogTimeout = 9000\n  ]]", "a.yml:3: lockWatchdogTimeout is only mentioned"),
	} {
		s.check(t)
	}
}
