---
name: fenced-lock
aliases: [hazelcast]
spec: fenced-lock.murphi
title: FencedLock whose fence nobody checks
family: single service
backend: Hazelcast
products: [Hazelcast FencedLock]
durations: {session-ttl: 300s, heartbeat-interval: 5s}
sources:
  session-ttl: &file hazelcast/hazelcast hazelcast/src/main/java/com/hazelcast/config/cp/CPSubsystemConfig.java
  heartbeat-interval: *file
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage rejects a lower fence}
  - {params: {retry: same-id}, title: leave retries to the client library}
---
name: fenced-lock-checked
spec: fenced-lock.murphi
title: FencedLock whose fence storage checks
family: single service
backend: Hazelcast
params: {guard: reject-lower}
durations: {session-ttl: 300s, heartbeat-interval: 5s}
sources:
  session-ttl: &file hazelcast/hazelcast hazelcast/src/main/java/com/hazelcast/config/cp/CPSubsystemConfig.java
  heartbeat-interval: *file
verdict: safe
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
