---
name: fenced-lock
aliases: [hazelcast]
spec: fenced-lock.murphi
title: FencedLock whose fence nobody checks
keywords: [stuck, never released]
family: single service
backend: Hazelcast
products: [Hazelcast FencedLock]
versions: Hazelcast 5.3 to 5.7
durations: {session-ttl: 300s, heartbeat-interval: 5s}
sources:
  session-ttl: &file hazelcast/hazelcast hazelcast/src/main/java/com/hazelcast/config/cp/CPSubsystemConfig.java
  heartbeat-interval: *file
notes:
  - From 5.5, FencedLock needs an Enterprise licence.
conditions:
  - {when: {mode: cp}, faults: [failover], assumes: the CP group keeps its majority and its data}
  - when: {failed-unlock: retries}
    faults: [partition, failover]
    properties: [recoverable]
    assumes: you call unlock() again if it times out
    text: Otherwise the client's heartbeats keep the lock.
refuses:
  outage: it depends on how the client reconnects
verdict: unsafe
recipe: version-check
language: java
token: Use the fence from lockAndGetFence() as the token.
repairs:
  - {params: {guard: reject-lower, mode: cp}, title: "set cp-member-count to 3 or more, and let storage check the fence from lockAndGetFence()"}
  - {params: {guard: reject-lower}, title: storage checks the fence from lockAndGetFence()}
  - {params: {failed-unlock: retries}, title: "call unlock() again, from the same thread, if it throws OperationTimeoutException"}
  - {params: {retry: same-id}, title: leave retries to the client library}
  - {params: {mode: cp}, title: set cp-member-count to 3 or more}
takeover:
  # The leader looks for expired sessions every second.
  retry: 0s
  polls: {wait: polls}
  waits:
    - {within: SESSION_TTL + 1s}
    - {after: [exit], within: 0s}
---
name: fenced-lock-checked
spec: fenced-lock.murphi
title: FencedLock whose fence storage checks
family: single service
backend: Hazelcast
params: {guard: reject-lower, failed-unlock: retries}
durations: {session-ttl: 300s, heartbeat-interval: 5s}
sources:
  session-ttl: &file hazelcast/hazelcast hazelcast/src/main/java/com/hazelcast/config/cp/CPSubsystemConfig.java
  heartbeat-interval: *file
verdict: safe
assumes: {that: "no member fails, because the default mode has no CP members", unless: {mode: cp}}
repairs:
  - {params: {mode: cp}, title: set cp-member-count to 3 or more}
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
  - {params: {failed-unlock: gives-up}, title: an unlock that times out is not retried, violated: [recoverable]}
