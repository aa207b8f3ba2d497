name: ttl
spec: ttl.murphi
title: Lease lock without fencing
family: single service
backend: Redis
products: ["Redis SET NX PX"]
durations: {ttl: 30s}
verdict: unsafe
assumes: {that: the work finishes within the lease, unless: {hold: overruns}}
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {guard: token-sequence}, title: storage checks the token and a sequence number}
  - {params: {renewal: checked}, title: a watchdog renews the holder's own lease}
  - {params: {guard: in-store}, title: each write checks the lock in the same transaction}
  - {params: {reads: fenced}, title: reads carry the token too}
---
name: ttl-fencing
spec: ttl.murphi
title: Lease lock with fencing tokens
family: single service
backend: Redis
products: ["Redis with a counter as token and a conditional write"]
params: {guard: reject-lower}
durations: {ttl: 30s}
verdict: safe
assumes: {that: storage checks the token atomically with every write}
repairs:
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {guard: token-sequence}, title: storage checks the token and a sequence number}
  - {params: {release: compare}, title: release checks that the lock is still this acquisition's}
  - {params: {renewal: checked}, title: a watchdog renews the holder's own lease}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
  - {params: {release: blind}, title: release does not check the owner, violated: [grant-exclusion, no-false-start, no-wrong-release]}
  - {params: {renewal: unchecked}, title: renewal does not check the owner, violated: [no-wrong-release]}
---
name: ttl-fencing-strict
spec: ttl.murphi
title: Lease lock with single-use fencing tokens
family: single service
backend: Redis
products: ["Redis with a counter as token and a write that must raise it"]
params: {guard: reject-lower-or-equal}
durations: {ttl: 30s}
verdict: safe
assumes: {that: storage checks the token atomically with every write}
repairs:
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {guard: token-sequence}, title: storage checks the token and a sequence number}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
  - {faults: duplicate, params: {guard: reject-lower}, title: storage accepts an equal token again, violated: [applied-in-order]}
---
name: ttl-watchdog
spec: ttl.murphi
title: Lease lock with renewal, no fencing
family: single service
backend: Redis
products: ["Redisson RLock"]
params: {renewal: checked}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {guard: token-sequence}, title: storage checks the token and a sequence number}
  - {params: {guard: in-store}, title: each write checks the lock in the same transaction}
  - {params: {reads: fenced}, title: reads carry the token too}
---
name: ttl-in-store
spec: ttl.murphi
title: Lease lock checked by each write
family: single service
backend: Redis
products: ["Redis, one script that checks the lock and writes"]
params: {guard: in-store}
durations: {ttl: 30s}
verdict: safe
assumes: {that: every write checks the lock in the same transaction}
repairs:
  - {params: {guard: in-store-sequence}, title: each write checks the lock and a sequence number}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
---
name: ttl-failover
spec: ttl.murphi
title: Lease lock with an asynchronous replica
family: single service
backend: Redis
products: ["Redis with asynchronous replication"]
durations: {ttl: 30s}
faults: failover
verdict: unsafe
assumes: {that: the work finishes within the lease, unless: {hold: overruns}}
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {guard: token-owner}, title: storage rejects an equal token from another client}
  - {params: {counter: durable}, title: the counter survives a restart}
---
name: ttl-fencing-failover
spec: ttl.murphi
title: Fencing with an asynchronous replica
family: single service
backend: Redis
products: ["Redis with a counter as token and asynchronous replication"]
params: {guard: reject-lower}
durations: {ttl: 30s}
faults: failover
properties: [no-stale-write, no-false-start, no-wrong-release, recoverable]
verdict: unsafe
repairs:
  - {params: {guard: token-owner}, title: storage rejects an equal token from another client}
  - {params: {guard: reject-lower-or-equal}, title: storage accepts each token once}
---
name: ttl-fencing-restart
spec: ttl.murphi
title: Fencing counter that a restart resets
family: single service
backend: Redis
products: ["Redis without persistence"]
params: {guard: reject-lower}
durations: {ttl: 30s}
faults: restart
properties: [no-stale-write, tokens-increase, no-wrong-refusal, no-false-start, no-wrong-release, recoverable]
verdict: unsafe
repairs:
  - {params: {counter: durable}, title: the counter survives a restart}
  - {params: {guard: token-owner}, title: storage rejects an equal token from another client}
---
name: ttl-second-command
spec: ttl.murphi
title: Fencing token fetched after the grant
family: single service
backend: Redis
products: ["Redis, INCR after SET"]
params: {token: second-command, guard: reject-lower}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {token: counter}, title: the token is issued atomically with the grant}
---
name: ttl-snowflake
spec: ttl.murphi
title: Time-based ids as fencing tokens
family: single service
backend: Redis
products: ["Snowflake ids", "ULID"]
params: {token: snowflake, guard: reject-lower}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {generators: "1", backwards: waits}, title: "one generator, whose ids never decrease"}
---
name: ttl-two-resources
spec: ttl.murphi
title: Two resources, fenced separately
family: single service
backend: Redis
params: {guard: reject-lower, workload: two-resources}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {registers: shared}, title: both resources share one highest token}
  - {params: {guard: seal}, title: a new holder sends its token to both resources first}
---
name: ttl-borrowed-token
spec: ttl.murphi
title: Holder writes with the current token
family: single service
backend: Redis
params: {guard: reject-lower, shows: present-token}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {shows: own-token}, title: the holder sends its own token}
---
name: ttl-zombie-renewal
spec: ttl.murphi
title: Watchdog that outlives its owner
family: single service
backend: Redis
products: ["Redisson before its watchdog ended with its thread"]
params: {renewal: checked, renewer-ends: never}
durations: {ttl: 30s}
faults: crash
verdict: unsafe
repairs:
  - {params: {renewer-ends: with-owner}, title: the watchdog ends with its owner}
---
name: ttl-watchdog-stops
spec: ttl.murphi
title: Holder stops when its renewal fails
family: single service
backend: Redis
params: {renewal: checked, on-renewal-failure: stops}
durations: {ttl: 30s}
faults: "renewal-stops,loss"
verdict: safe
remark: The holder does not time its lease, so a grant or write that arrives late still breaks it (pause, delay, partition).
assumes: {that: the holder notices a failed renewal and stops before the lease expires}
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
weakened:
  - {params: {on-renewal-failure: continues}, title: the holder keeps working, violated: [no-stale-write]}
---
name: ttl-error-as-success
spec: ttl.murphi
title: Acquire error treated as success
family: single service
backend: Redis
params: {acquire-error: succeeds}
durations: {ttl: 30s}
faults: loss
verdict: unsafe
repairs:
  - {params: {acquire-error: fails}, title: an acquire error counts as failure}
---
name: redis
aliases: [valkey]
base: ttl
title: SET NX PX with compare-and-delete
notes: [Redis has no default TTL.]
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: redisson
base: ttl-watchdog
title: Redisson RLock (Java)
durations: {ttl: 30s, renew: ttl/3}
sources:
  ttl: redisson/redisson config/Config.java
  renew: redisson/redisson RedissonBaseLock.java
  renewal: redisson/redisson RedissonBaseLock.java
notes:
  - "A lock acquired with a lease time is not renewed: --renewal off."
  - "An error ends the watchdog without telling the holder: --faults renewal-stops."
  - "The owner is a thread, so an unlock that times out and arrives late can free that thread's next lock: --release compare-client."
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: redisson-fenced
base: ttl-fencing
title: Redisson RFencedLock, token checked
params: {renewal: checked}
durations: {ttl: 30s, renew: ttl/3}
sources:
  ttl: redisson/redisson config/Config.java
  renew: redisson/redisson RedissonBaseLock.java
  renewal: redisson/redisson RedissonFencedLock.java
  guard: redisson/redisson RedissonFencedLock.java
notes:
  - "getToken() returns the current token, which may be another holder's: --shows present-token."
  - "The owner is a thread, so an unlock that times out and arrives late can free that thread's next lock: --release compare-client."
verdict: safe
assumes: {that: "storage checks the token from lockAndGetToken(), and no unlock arrives after the same thread's next lock"}
---
name: bullmq
base: ttl-watchdog
title: BullMQ job lock (Node.js)
durations: {ttl: 30s, renew: ttl/2}
sources:
  ttl: taskforcesh/bullmq src/classes/worker.ts
  renew: taskforcesh/bullmq src/classes/worker.ts
  renewal: taskforcesh/bullmq src/classes/worker.ts
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: shedlock-redis
base: ttl
title: ShedLock's Redis provider (Java)
params: {release: blind}
sources:
  release: lukas-krecan/ShedLock InternalRedisLockProvider.java
notes:
  - "--ttl is lockAtMostFor. With safeUpdate, use --release compare."
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
repairs:
  - {params: {release: compare, guard: reject-lower}, title: "safeUpdate is on, and storage rejects stale fencing tokens"}
  - {params: {release: compare}, title: safeUpdate is on}
---
name: spring-redis
base: ttl
title: Spring RedisLockRegistry (Java)
durations: {ttl: 60s}
sources:
  ttl: spring-projects/spring-integration RedisLockRegistry.java
notes:
  - "Locks are renewed only with a renewal task scheduler: --renewal checked."
  - "The owner is a registry, so an unlock that arrives late can free that registry's next lock: --release compare-client."
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: redis-py
base: ttl
title: redis-py Lock with a timeout (Python)
params: {release: compare}
sources:
  release: redis/redis-py redis/lock.py
notes: ["--ttl is the timeout argument. Without one, the lock never expires."]
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: redislock
base: ttl
title: bsm/redislock (Go)
params: {release: compare}
sources:
  release: bsm/redislock redislock.go
notes: [The caller chooses the TTL.]
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: redis-semaphore
base: ttl-watchdog
title: redis-semaphore Mutex (Node.js)
durations: {ttl: 10s, renew: 4*ttl/5}
sources:
  ttl: swarthy/redis-semaphore src/misc.ts
  renew: swarthy/redis-semaphore src/Lock.ts
  renewal: swarthy/redis-semaphore src/Lock.ts
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: laravel
base: ttl
title: Laravel Cache::lock on Redis (PHP)
params: {release: compare}
sources:
  release: laravel/framework src/Illuminate/Cache/RedisLock.php
notes: ["The caller chooses the TTL. forceRelease() is --release blind."]
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: symfony
base: ttl
title: Symfony Lock on Redis (PHP)
durations: {ttl: 300s}
sources:
  ttl: symfony/symfony src/Symfony/Component/Lock/LockFactory.php
verdict: unsafe
remark: Fencing tokens are the model's addition. To use them, INCR a counter in the script that acquires the lock.
---
name: python-etcd3
base: ttl
backend: etcd
title: python-etcd3 Lock (one key, no renewal)
durations: {ttl: 60s}
sources:
  ttl: kragniz/python-etcd3 etcd3/locks.py
notes: ["The restart and failover faults lose the key, which etcd does not."]
verdict: unsafe
remark: Fencing tokens are the model's addition. The revision of the lock's key can serve as one.
