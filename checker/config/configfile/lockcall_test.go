package configfile

import (
	"strings"
	"testing"
)

var stateNames = [...]string{LeaseAbsent: "absent", LeaseHidden: "hidden", LeaseSetLater: "later", LeaseUnsure: "unsure", LeaseUnread: "unread"}

// checkLocks compares the lease of each lock call in the samples, or else its state.
func checkLocks(t *testing.T, samples []sample) {
	t.Helper()
	for _, c := range samples {
		document, err := Parse(c.name, c.text)
		var all []string
		for _, call := range document.Locks {
			if call.State == LeaseGiven {
				all = append(all, strings.TrimSpace(call.Lease.Value+kindNames[call.Lease.Kind]))
			} else {
				all = append(all, stateNames[call.State])
			}
		}
		if got := strings.Join(all, ", "); err != nil || got != c.want {
			t.Errorf("%s with %q: got %q, %v, want %q", c.name, c.text, got, err, c.want)
		}
	}
}

// A lock surely has no lease only if the file shows that it is the library's.
func TestWhoseCallItIs(t *testing.T) {
	const (
		redsync = "import \"github.com/go-redsync/redsync/v4\"\n"
		facade  = "<?php use Illuminate\\Support\\Facades\\"
	)
	checkLocks(t, []sample{
		{"a.py", "from redis import (\n  Lock,\n  Redis as R,\n)\nR().lock('a')", "absent"},
		{"a.py", "import os, redis.asyncio as kv\nkv.Redis().lock('a')", "absent"},
		{"a.py", "from .redis import Redis\nRedis().lock('a')", "unsure"},
		{"a.py", "import redis\nraise A from redis\nl = (await redis.Redis()).lock('a')", "absent"},
		{"a.py", "import redis\nr = None\nr = redis.Redis()\nr.lock('a')", "absent"},
		{"a.py", "import redis\nr = redis.Redis()\nf(r=other)\nr.lock('a')", "absent"},
		{"a.py", "import redis\nr = redis.Redis()\nfor r in all: pass\nr.lock('a')", "unsure"},
		{"a.py", "import redis\nr = redis.Redis()\nwith f() as r: pass\nr.lock('a')", "unsure"},
		{"a.py", "import redis\nr = redis.Redis()\nother.r = Fake()\nr.lock('a')", "absent"},
		{"a.py", "import redis\nr = [redis.Redis()]\nr.lock('a')", "unsure"},
		{"a.py", "import redis\nclass A:\n    r = redis.Redis()\n    def f(self):\n        self.r.lock('a')", "absent"},
		{"a.py", "import redis\nclass A:\n    def g(self):\n        r = redis.Redis()\n    def f(self):\n        self.r.lock('a')", "unsure"},
		{"a.py", "import redis\nother.r = redis.Redis()\nself.r.lock('a')", "unsure"},
		{"a.go", "import (\n\t\"fmt\"\n\trs \"github.com/go-redsync/redsync/v4\"\n)\nvar m = rs.New(p).NewMutex(a)", "absent"},
		{"a.go", redsync + "func f(redsync *redsync.Redsync) {\n\tredsync.NewMutex(a).Lock()\n}", "absent"},
		{"a.go", redsync + "func f(rs Other) {\n\trs.NewMutex(a).Lock()\n}", "unsure"},
		{"a.go", redsync + "func g(rs *redsync.Redsync) {}\nfunc f() {\n\ts.rs.NewMutex(a).Lock()\n}", "unsure"},
		{"a.php", facade + "Cache as C;\nC::lock('a')->get();", "absent"},
		{"a.php", facade + "{DB, Cache as C};\nC::lock('a')->get();", "absent"},
		{"a.js", "const Redis = require('ioredis')\nnew Redis().setnx(k, t)", "absent"},
		{"a.js", "import {Redis as R} from 'ioredis'\nconst r = new R()\nr?.setnx(k, t)", "absent"},
		{"a.js", "import {Redis as R} from 'ioredis'\nnew Redis().setnx(k, t)", "unsure"},
		{"a.ts", "import Redis from 'ioredis'\nclass A {\n  constructor(private r: Redis) {}\n  f() { this.r!.setnx(k, t) }\n}", "absent"},
		{"a.ts", "import Redis from 'ioredis'\nconst o = {r: Redis}\nr.setnx(k, t)", "unsure"},
		{"a.kt", "import org.redisson.api.RLock as L\nfun f(l: L) { l.lock() }", "absent"},
		{"a.js", "import 'redlock'\nredlock.acquire(a, {b: 1})\nredlock.acquire(a, async function() {})\nredlock.acquire(a, ...b)\nredlock.acquire(a, b = 1)", "hidden"},
		{"a.py", "import redis\ndef f():\n    return (redis.Redis()).lock('a')", "absent"},
		{"a.py", "import redis\nr = redis.Redis()\nif a: pass\nelse: r = Fake()\nr.lock('a')", "unsure"},
		{"a.py", "from . import redis\nredis.Redis().lock('a')", "unsure"},
		{"a.py", "class A:\n    def lock(self): pass\n    def f(self): a.self.lock('a', 5)", "5"},
		{"a.js", "const Redis = require(name)\nconst b = require\nnew Redis().setnx(k, t)", "unsure"},
		{"a.js", "import Other\nimport Redis from 'ioredis'\nnew Other().setnx(k, t)", "unsure"},
		{"a.js", "redlock.using<A<B> >(keys, 5, f)", "5"},
		{"a.php", "<?php class A { use App\\Cache; }\nCache::lock('a')->get();", "absent"},
		{"a.php", "<?php App\\Cache::lock('a')->get();", "unsure"},
		{"a.php", "<?php f(\\Cache::lock('a'));", "absent"},
		{"a.py", "import redis\nredis.Redis()" + strings.Repeat(".a", maxChain-3) + ".lock('a')", "absent"},
		{"a.py", "import redis\nredis.Redis()" + strings.Repeat(".a", maxChain-2) + ".lock('a')", "unsure"},
	})
}

func TestUsesOfLockObject(t *testing.T) {
	const (
		python = "import redis\nr = redis.Redis()\ndef f():\n    "
		java   = "import org.redisson.api.*;\nvoid f() {\n  "
	)
	checkLocks(t, []sample{
		{"a.py", python + "l = r.lock('a')\n    l = r.lock('b')\n    l.locked()", ""},
		{"a.py", python + "l = r.lock('a', 5)\n    l = r.lock('b', 6)\n    l.timeout = 2", "5, 6, unread"},
		{"a.py", python + "l = r.lock('a', 5)\n    l.acquire(l.timeout)", "5"},
		{"a.py", python + "if l: l.acquire()\n    l = r.lock('a')\n    l.locked()", "absent"},
		{"a.py", python + "l.acquire()\ndef g():\n    l = r.lock('a')\n    l.locked()", ""},
		{"a.py", python + "l = r.lock('a')\n    other.l.acquire()\n    l.locked()", ""},
		{"a.py", python + "if a: pass\n    else: l = r.lock('a')\n    l.locked()", ""},
		{"a.py", python + "g(l=r.lock('a'))\n    l.locked()", "absent"},
		{"a.py", python + "l = r.lock('a') or b\n    l.locked()", "absent"},
		{"a.py", python + "self.timeout = 5\n    r.lock('a').acquire()", "absent"},
		{"a.py", python + "r.lock('a').acquire()\n    g('expire')\n    expire(1)", "absent"},
		{"a.go", "import \"github.com/go-redsync/redsync/v4\"\nfunc f(rs *redsync.Redsync) {\n\tm = rs.NewMutex(a)\n\tm.Unlock()\n}", "absent"},
		{"a.go", "import \"github.com/go-redsync/redsync/v4\"\nfunc f(rs *redsync.Redsync) {\n\tm := rs.NewMutex(a)\n\tm.Unlock()\n}", ""},
		{"A.java", java + "RLock l = c.getLock(a);\n  run(l);\n}", "unread"},
		{"A.java", java + "RLock l = c.getLock(a);\n  log.info(l);\n  run(o.l, l + 1);\n}", ""},
		{"A.java", java + "this.l = c.getLock(a);\n  run(this.l);\n}", ""},
		{"A.java", java + "run(getLock(a), c.getLock, channel.getChannel().getLock(a));\n}", ""},
		{"A.java", "void f() {\n  run(c.getLock(a));\n}", ""},
		{"a.rb", "m.lock 'a', 5\nm.lock 'a'\nm.lock\nb, c = 1, 2", "unread"},
		{"a.py", python + "all[0] = r.lock('a')\n    all.locked()", "absent"},
		{"a.py", "import redis\nr = redis.Redis()\nl: Lock = r.lock('a')\nl.locked()", "absent"},
		{"a.py", "from redis.lock import Lock\nmake = Lock\nf()", "unread"},
		{"a.py", "from redis.lock import Lock\nx = Union[A, Lock, B]\nf(Lock.x)", ""},
		{"a.py", "from threading import Lock\nf(Lock)", ""},
		{"a.py", "from kazoo.client import KazooClient\nf(KazooClient)", ""},
		{"a.py", python + "g = r.set\n    all[r.set, 'NX']", ""},
		{"a.php", "<?php class A extends WithoutOverlapping {}", "unread"},
		{"a.rb", "all[0].lock('a', 5)\nf(rows[0].lock)\nm.lock , 1", "5"},
		{"A.java", java + "RLock l = c.getLock(a);\n  run(l);\n  run(l);\n}", "unread"},
	})
}

func TestArithmeticInLease(t *testing.T) {
	acquire := func(lease, want string) sample { return sample{"a.js", "redlock.acquire(keys, " + lease + ")", want} }
	checkLocks(t, []sample{
		acquire("9 - 2 - 3 + 1", "5"),
		acquire("5 - 5", "computed"),
		acquire("5 +", "computed"),
		acquire("(1) (2) + 5", "computed"),
		acquire("9007199254740992 - 1", "9007199254740991"),
		acquire("9007199254740993 - 1", "computed"),
		acquire("5"+strings.Repeat(" + 1", 18), "23"),
		acquire("5"+strings.Repeat(" + 1", 25), "computed"),
		{"a.rb", "m.lock('a', 5.seconds + 1)", "computed"},
	})
}

func TestWhereLeaseMayHide(t *testing.T) {
	const (
		node    = "import Redis from 'ioredis'\nconst r = new Redis()\n"
		redsync = "import \"github.com/go-redsync/redsync/v4\"\nvar m = redsync.New(p).NewMutex(a, "
	)
	checkLocks(t, []sample{
		{"a.js", node + "r.set(k, t, 'NX', 'EXAT', '5')", "hidden"},
		{"a.js", node + "r.set(k, t, 'NX', 'E' + unit)", "hidden"},
		{"a.js", node + "r.set(k, t, 'NX', 'EX')", "hidden"},
		{"a.js", node + "r.set(k, t, {NX: true, GET: get})", "absent"},
		{"a.js", node + "r.set(k, t, {...o}, {NX: true})", "hidden"},
		{"a.js", node + "r.set(k, t, {NX: true}, [[['EX', 5]]])", "hidden"},
		{"a.js", node + "r.call('NX', 'SET')", "absent"},
		{"a.js", "redlock.acquire(...args)", "hidden"},
		{"a.go", redsync + "redsync.Other)", "hidden"},
		{"a.go", "l.Obtain(ctx, key, *ttl, nil)", "computed"},
		{"a.go", "// redislock\nl.Obtain(ctx, key, time.Minute, options...)", "hidden"},
		{"a.go", "c.Do(\"SET\", k, v, \"NX\", \"EX\", int(ttl/time.Second))", "computed"},
		{"a.py", "r.lock('a', os.getenv('T', 0))\nr.lock('a', 'b')\nr.lock(*a, 5)", "0 default, b, hidden"},
		{"a.php", "<?php return array(new WithoutOverlapping('a'));", "absent"},
		{"a.php", "<?php f(new WithoutOverlapping('a'), 1);", "later"},
		{"a.php", "<?php return (new WithoutOverlapping('a'))->expireAfter(5);", "5"},
		{"a.php", "<?php return [(new WithoutOverlapping('a'))->expireAfter(5, 6)];", "later"},
		{"a.php", "<?php return [(new WithoutOverlapping('a'))->key];", "later"},
	})
}

func TestConstantToken(t *testing.T) {
	const obtain = "\nl.Obtain(ctx, key, time.Minute, o) // redislock"
	for text, want := range map[string]ArgumentKind{
		`o := &Options{Token: "a"}; f(o.Token)`:    ConstantArgument,
		`o := &Options{Token: "a"}; o.Token += id`: KnownArgument,
		`var t = "a"; o := &Options{Token: t}`:     KnownArgument,
	} {
		if document, err := Parse("a.go", text+obtain); err != nil || document.Locks[0].Arguments[0].Kind != want {
			t.Errorf("%q: got %+v, %v", text, document.Locks, err)
		}
	}
}

// The second argument is a version for one of Django's caches, and the lease for a Redis client.
func TestDjangoCaches(t *testing.T) {
	const caches = "from django.core.cache import caches\n"
	checkLocks(t, []sample{
		{"a.py", caches + "caches['a'].lock(k, 30)", "absent"},
		{"a.py", "from django.core.cache import (\n    cache,\n    caches,\n)\ncaches['a'].lock(k, 30)", "absent"},
		{"a.py", "from django.core.cache import caches as all\nall[names[0]].lock(k, 30)", "absent"},
		{"a.py", "from django.core import cache\ncache.caches['a'].lock(k, 30)", "absent"},
		{"a.py", caches + "class A:\n    def __init__(self):\n        self.c = caches['a']\n    def f(self):\n        self.c.lock(k, 30)", "absent"},
		{"a.py", caches + "caches['a'].client.lock(k, 30)", "absent"},
		{"a.py", "from app.util import caches\ncaches['a'].lock(k, 30)", "absent"},
		{"a.py", "from .util import caches\ncaches['a'].lock(k, 30)", "absent"},
		{"a.py", caches + "caches['a'].lock(k, 2, 30)", "30"},

		{"a.py", caches + "client = caches['a'].client.get_client()\nclient.lock(k, 30)", "30"},
		{"a.py", caches + "clients[0].lock(k, 30)\nf(clients[1].lock)", "30"},
		{"a.py", caches + "def f(caches):\n    caches['a'].lock(k, 30)", "30"},
		{"a.py", caches + "c = caches\n['a'].lock(k, 30)\nf()[0].lock(k, 30)", "30, 30"},
		{"a.py", "# import caches\ncaches['a'].lock(k, 30)", "30"},
	})
}
