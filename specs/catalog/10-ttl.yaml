name: ttl
spec: ttl.murphi
title: Lock with a lease at one lock service, no guard at the storage
family: single service
backend: Redis
products: ["Redis SET NX PX", "ShedLock"]
params: {}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a token lower than one it has seen}
  - {params: {guard: token-sequence}, title: "storage takes each token and number once, in order"}
  - {params: {renewal: checked}, title: a watchdog renews the lease}
  - {params: {guard: in-store}, title: lock and data are in one store; the write looks at the lock}
  - {params: {reads: fenced}, title: reads carry the token too}
---
name: ttl-fencing
spec: ttl.murphi
title: Lock with a lease and fencing tokens that storage checks
family: single service
backend: Redis
products: ["Redis with a counter as token and a conditional write"]
params: {guard: reject-lower}
durations: {ttl: 30s}
verdict: safe
repairs:
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {guard: token-sequence}, title: "storage takes each token and number once, in order"}
  - {params: {release: compare}, title: the service compares the hold before it frees the lock}
  - {params: {renewal: checked}, title: the service compares the hold before it prolongs the lease}
weakened:
  - {params: {guard: none}, title: storage does not look at the token, violated: [no-stale-write]}
  - {params: {release: blind}, title: the service frees the lock without comparing, violated: [grant-exclusion, no-false-start, no-wrong-release]}
  - {params: {renewal: unchecked}, title: the service prolongs the lease without comparing, violated: [no-wrong-release]}
---
name: ttl-fencing-strict
spec: ttl.murphi
title: Lock with a lease and fencing tokens that storage takes once each
family: single service
backend: Redis
products: ["Redis with a counter as token and a write that must raise it"]
params: {guard: reject-lower-or-equal}
durations: {ttl: 30s}
verdict: safe
repairs:
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {guard: token-sequence}, title: "storage takes each token and number once, in order"}
weakened:
  - {params: {guard: none}, title: storage does not look at the token, violated: [no-stale-write]}
  - {faults: duplicate, params: {guard: reject-lower}, title: storage lets an equal token in again, violated: [applied-in-order]}
---
name: ttl-watchdog
spec: ttl.murphi
title: Lock with a lease that a watchdog renews, no guard at the storage
family: single service
backend: Redis
products: ["Redisson RLock", "BullMQ"]
params: {renewal: checked}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a token lower than one it has seen}
  - {params: {guard: token-sequence}, title: "storage takes each token and number once, in order"}
  - {params: {guard: in-store}, title: lock and data are in one store; the write looks at the lock}
  - {params: {reads: fenced}, title: reads carry the token too}
---
name: ttl-in-store
spec: ttl.murphi
title: "Lock with a lease in the store of the data: a write is conditional on the lock"
family: single service
backend: Redis
products: ["Redis, one script that looks at the lock and writes"]
params: {guard: in-store}
durations: {ttl: 30s}
verdict: safe
repairs:
  - {params: {guard: in-store-sequence}, title: "the write also checks its number"}
weakened:
  - {params: {guard: none}, title: "the write does not look at the lock", violated: [no-stale-write]}
---
name: ttl-failover
spec: ttl.murphi
title: "Lock on a server whose replica may lack the last grant"
family: single service
backend: Redis
products: ["Redis with asynchronous replication"]
params: {}
durations: {ttl: 30s}
faults: failover
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a token lower than one it has seen}
  - {params: {guard: token-owner}, title: "storage refuses an equal token from another client"}
  - {params: {counter: durable}, title: "the counter survives a restart"}
---
name: ttl-fencing-failover
spec: ttl.murphi
title: "Fencing tokens from a server whose replica may lack the last grant"
family: single service
backend: Redis
products: ["Redis with a counter as token and asynchronous replication"]
params: {guard: reject-lower}
durations: {ttl: 30s}
faults: failover
properties: [no-stale-write, no-false-start, no-wrong-release, recoverable]
verdict: unsafe
repairs:
  - {params: {guard: token-owner}, title: "storage refuses an equal token from another client"}
  - {params: {guard: reject-lower-or-equal}, title: "storage takes each token once"}
---
name: ttl-fencing-restart
spec: ttl.murphi
title: "Fencing tokens from a counter that a restart sets back"
family: single service
backend: Redis
products: ["Redis without persistence"]
params: {guard: reject-lower}
durations: {ttl: 30s}
faults: restart
properties: [no-stale-write, tokens-increase, no-wrong-refusal, no-false-start, no-wrong-release, recoverable]
verdict: unsafe
repairs:
  - {params: {counter: durable}, title: "the counter survives a restart"}
  - {params: {guard: token-owner}, title: "storage refuses an equal token from another client"}
---
name: ttl-second-command
spec: ttl.murphi
title: "Fencing tokens that the holder counts by a command of its own, after the grant"
family: single service
backend: Redis
products: ["Redis, INCR after SET"]
params: {token: second-command, guard: reject-lower}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {token: counter}, title: "the service counts in the step that makes the grant"}
---
name: ttl-snowflake
spec: ttl.murphi
title: "Time-based ids as fencing tokens"
family: single service
backend: Redis
products: ["Snowflake ids", "ULID"]
params: {token: snowflake, guard: reject-lower}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {generators: "1", backwards: waits}, title: "one generator, which refuses to go back"}
---
name: ttl-two-resources
spec: ttl.murphi
title: "Fencing tokens for two resources, each with a mark of its own"
family: single service
backend: Redis
params: {guard: reject-lower, workload: two-resources}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {registers: shared}, title: "both resources share one mark"}
  - {params: {guard: seal}, title: "a new holder raises both marks before it works"}
---
name: ttl-borrowed-token
spec: ttl.murphi
title: "Fencing tokens that a holder looks up before it writes"
family: single service
backend: Redis
params: {guard: reject-lower, shows: present-token}
durations: {ttl: 30s}
verdict: unsafe
repairs:
  - {params: {shows: own-token}, title: "a holder shows the token of its own grant"}
---
name: ttl-zombie-renewal
spec: ttl.murphi
title: "Lock with a lease; the watchdog may outlive its owner"
family: single service
backend: Redis
products: ["Redisson before its watchdog ended with its thread"]
params: {renewal: checked, renewer-ends: never}
durations: {ttl: 30s}
faults: crash
verdict: unsafe
repairs:
  - {params: {renewer-ends: with-owner}, title: "the watchdog ends with its owner"}
