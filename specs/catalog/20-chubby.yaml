name: chubby
spec: chubby.murphi
title: Chubby lock without sequencers
family: single service
backend: Chubby
products: ["Chubby"]
params: {renewal: checked}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
restricted-by:
  - {params: {lock-delay: hold}, text: the lock-delay outlasts every pause, untimed: true}
  - {params: {lock-delay: messages, jeopardy: stops, guard: none}, text: the lock-delay outlasts every message, untimed: true}
caveats:
  - {kind: assumed, faults: [reap], when: {guard: none}, unless: {lock-delay: absent}, assumes: "a lock is deleted only by destroying its session, which starts the lock-delay"}
refuses:
  outage: it depends on how the client retries a renewal that has failed
conditions:
  - {faults: [restart, failover], assumes: the service keeps its data}
verdict: unsafe
recipe: version-check
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {guard: in-store}, title: "keep the data in the lock's store, and check the lock in each write's transaction"}
  - {params: {lock-delay: hold}, title: the lock-delay outlasts the old holder's work}
  - {params: {jeopardy: stops}, title: a holder that cannot renew stops working}
  - {params: {epoch: compared}, title: a master rejects calls meant for an earlier one}
  - {params: {lock-delay: messages}, title: the lock-delay outlasts just the old holder's messages}
takeover:
  waits:
    - {within: LEASE + LOCKED}
    - {after: [exit], within: 0s}
    - {after: [kill, machine], when: {lock-delay: absent}, within: LEASE}
    - {after: [exit, kill], when: {renewer-ends: never}, unless: {renewal: "off"}, unknown: "the watchdog outlives its owner, and renews until it is stopped too"}
---
name: chubby-sequencer
spec: chubby.murphi
title: Chubby lock with sequencers
family: single service
backend: Chubby
products: ["Chubby with sequencers"]
params: {renewal: checked, guard: reject-lower}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
verdict: safe
assumes: {that: storage checks the token atomically with every write}
repairs:
  - {params: {registers: shared}, title: "keep both resources in one store, and check their shared highest token in each write's transaction"}
  - {params: {reads: fenced}, title: reads carry the token too}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
  - {faults: "pause", params: {workload: two-resources, registers: first-only}, title: one of two servers ignores the sequencer, violated: [no-stale-write, no-cross-resource-stale-write]}
---
name: chubby-in-store
spec: chubby.murphi
title: Chubby lock checked by each write
family: single service
backend: Chubby
products: ["Chubby with storage that holds a session"]
params: {renewal: checked, guard: in-store}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
verdict: safe
assumes: {that: every write checks the lock in the same transaction}
repairs:
  - {params: {guard: in-store-sequence}, title: each write checks the lock and a sequence number}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
---
name: chubby-lock-delay-messages
spec: chubby.murphi
title: Lock-delay that outlasts messages
family: single service
backend: Chubby
products: ["Chubby with a lock-delay and no sequencers"]
params: {renewal: checked, lock-delay: messages}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
caveats:
  - {kind: assumed, faults: [reap], when: {guard: none}, unless: {lock-delay: absent}, assumes: "a lock is deleted only by destroying its session, which starts the lock-delay"}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {lock-delay: hold}, title: the lock-delay outlasts the old holder's work}
  - {params: {jeopardy: stops}, title: a holder that cannot renew stops working}
---
name: chubby-lock-delay-hold
spec: chubby.murphi
title: Lock-delay that outlasts the old holder
family: single service
backend: Chubby
params: {renewal: checked, lock-delay: hold}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
restriction: the lock-delay outlasts every pause
caveats:
  - {kind: assumed, faults: [reap], when: {guard: none}, unless: {lock-delay: absent}, assumes: "a lock is deleted only by destroying its session, which starts the lock-delay"}
verdict: safe
assumes: {that: the lock-delay outlasts every delayed message, untimed: true}
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {new-master: knows}, title: a new master keeps the lock-delay}
weakened:
  - {params: {lock-delay: messages}, title: the lock-delay outlasts just the old holder's messages, violated: [no-stale-write]}
  - {faults: "pause,failover", params: {new-master: forgets}, title: a new master forgets the lock-delay, violated: [no-stale-write]}
---
name: chubby-quiesce
spec: chubby.murphi
title: Lock-delay, and clients stop in jeopardy
family: single service
backend: Chubby
products: ["Chubby with applications that quiesce in jeopardy"]
params: {renewal: checked, lock-delay: messages, jeopardy: stops}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
faults: "delay,loss,crash"
restriction: the lock-delay outlasts every message
caveats:
  - {kind: assumed, faults: [reap], when: {guard: none}, unless: {lock-delay: absent}, assumes: "a lock is deleted only by destroying its session, which starts the lock-delay"}
verdict: safe
assumes: {that: the lock-delay outlasts every delayed message, untimed: true, is-restriction: true}
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {lock-delay: hold}, title: the lock-delay outlasts the old holder's work}
weakened:
  - {params: {jeopardy: works-on}, title: a client in jeopardy keeps working, violated: [no-stale-write]}
  - {faults: "delay", params: {lock-delay: brief}, title: the lock-delay outlasts nothing, violated: [no-stale-write]}
---
name: consul
spec: chubby.murphi
title: Consul session lock without fencing
family: single service
backend: Consul
products: ["Consul sessions and locks", "Vault on Consul"]
notes:
  - "The server expires a session after twice its TTL (agent/consul/session_ttl.go) but promises only the TTL, which the model uses. To rely on the factor, use --lease 30s."
  - "--renew stays at 7.5s when --lease changes. In the product consul-go it is half the lease."
  - "A session also ends when its machine fails the default health check, whatever the TTL. If a pause stops only your process, or the session has no checks, use --health-check off."
params: {renewal: checked, release: session, new-master: forgets, lock-delay: messages, clock: monotonic, health-check: serf}
durations: {lease: 15s, renew: 7.5s, own-lease: 11*lease/15, locked: 15s, detection: 5s}
sources:
  lease: hashicorp/consul api/lock.go
  renew: hashicorp/consul api/session.go
  locked: hashicorp/consul agent/session_endpoint.go
  detection: hashicorp/memberlist config.go
omit: [own-lease, grace]
not-applicable:
  clock-jump: {reason: the server's expiry uses a monotonic clock, source: hashicorp/consul agent/consul/session_ttl.go}
not-modelled: [stale-leader]
caveats:
  - {kind: assumed, faults: [reap], when: {guard: none}, unless: {lock-delay: absent}, assumes: "a lock is deleted only by destroying its session, which starts the lock-delay"}
conditions:
  - when: {guard: reject-lower|reject-lower-or-equal|token-sequence|token-owner|seal, token: counter}
    assumes: the token is the ModifyIndex of the key while it has your session, not its LockIndex
  - &own-interval
    given: {renew: true}
    not-for: [consul-go]
    assumes: "your client renews as --renew says; the Go client cannot set that, and renews at half the TTL (consul-go)"
  - &default-interval
    given: {lease: true, renew: false}
    not-for: [consul-go]
    assumes: "your client renews every 7.5s (--renew); the Go client cannot set that, and renews at half the TTL (consul-go)"
recipe: consul-go
verdict: unsafe
repairs:
  - {params: {guard: in-store}, title: "keep the data in the lock's store, and check the lock in each write's transaction"}
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {jeopardy: stops}, title: a holder that cannot renew stops working}
  - {params: {health-check: "off"}, title: the session has no health check}
limits:
  - {flag: locked, max: 60s}
takeover:
  # The server waits twice the TTL. A waiter that the lock-delay refuses retries after 5s.
  retry: 0s
  waits:
    - {within: 2*LEASE + LOCKED + 5s}
    - {after: [exit], within: 0s}
---
name: consul-check-session
spec: chubby.murphi
title: Consul lock checked by each write
family: single service
backend: Consul
products: ["Vault on Consul, repaired"]
params: {renewal: checked, release: session, new-master: forgets, lock-delay: messages, clock: monotonic, health-check: serf, guard: in-store}
durations: {lease: 15s, renew: 7.5s, own-lease: 11*lease/15, locked: 15s, detection: 5s}
sources:
  lease: hashicorp/consul api/lock.go
  renew: hashicorp/consul api/session.go
  locked: hashicorp/consul agent/session_endpoint.go
  detection: hashicorp/memberlist config.go
omit: [own-lease, grace]
not-applicable:
  clock-jump: {reason: the server's expiry uses a monotonic clock, source: hashicorp/consul agent/consul/session_ttl.go}
not-modelled: [stale-leader]
conditions: [*own-interval, *default-interval]
recipe: consul-go
verdict: safe
assumes: {that: every write checks the lock in the same transaction}
repairs:
  - {params: {release: compare}, title: release the lock only if it is still this acquisition's}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
limits:
  - {flag: locked, max: 60s}
takeover:
  retry: 0s
  waits:
    - {within: 2*LEASE + LOCKED + 5s}
    - {after: [exit], within: 0s}
---
name: consul-lock-index
spec: chubby.murphi
title: LockIndex of a deleted key as token
family: single service
backend: Consul
products: ["Consul, behaviour delete"]
params: {renewal: checked, release: session, new-master: forgets, lock-delay: messages, clock: monotonic, health-check: serf, guard: reject-lower, token: lock-index}
durations: {lease: 15s, renew: 7.5s, own-lease: 11*lease/15, locked: 15s, detection: 5s}
sources:
  lease: hashicorp/consul api/lock.go
  renew: hashicorp/consul api/session.go
  locked: hashicorp/consul agent/session_endpoint.go
  detection: hashicorp/memberlist config.go
omit: [own-lease, grace]
faults: pause
not-applicable:
  clock-jump: {reason: the server's expiry uses a monotonic clock, source: hashicorp/consul agent/consul/session_ttl.go}
not-modelled: [stale-leader]
verdict: unsafe
repairs:
  - {params: {token: counter}, title: "read the key once and, if it has your session, use its ModifyIndex as the token"}
limits:
  - {flag: locked, max: 60s}
takeover:
  retry: 0s
  waits:
    - {within: 2*LEASE + LOCKED + 5s}
    - {after: [exit], within: 0s}
    - {after: [exit, kill], when: {renewer-ends: never}, unless: {renewal: "off"}, unknown: "the watchdog outlives its owner, and renews until it is stopped too"}
---
name: consul-go
base: consul
title: Consul api.Lock (Go)
durations: {renew: lease/2}
fixed:
  renew: {fact: Consul's Go client always renews at half the TTL}
sources:
  lease: hashicorp/consul api/lock.go
  renew: hashicorp/consul api/session.go
  locked: hashicorp/consul agent/session_endpoint.go
  detection: hashicorp/memberlist config.go
  health-check: hashicorp/consul api/lock.go
omit: [own-lease, grace]
notes:
  - "The server expires a session after twice its TTL but promises only the TTL, which the model uses."
  - "A session also ends when its machine fails the default health check, whatever the TTL. If a pause stops only your process, or the session has no checks, use --health-check off."
  - "api.Lock hides its session, and the one in the key may already be the next holder's. To check it, pass your own as LockOptions.Session, which api.Lock does not renew."
  - "A repeated acquire by the session that holds the lock succeeds, and needs no second release."
versions: Consul api 1.32
run-against: Consul api 1.34.5, agent 1.7.3
verdict: unsafe
token: Pass a new session as LockOptions.Session, and renew it. Read the key once and, if it has that session, use its ModifyIndex as the token.
repairs:
  - {params: {guard: in-store}, title: "keep the data in Consul, pass a new session as LockOptions.Session, renew it yourself, and check it with KVCheckSession in each write's transaction"}
limits:
  - {flag: lease, min: 10s, max: 24h, refused: "Consul rejects this session TTL (if your servers lower session_ttl_min, check the protocol consul)"}
