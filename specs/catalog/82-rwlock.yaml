---
name: rwlock
spec: rwlock.murphi
title: Read-write lock with leases
family: shared
backend: Any store
products: [Redisson RReadWriteLock with a lease time]
versions: Redisson 3.52
language: java
durations: {ttl: 30s}
not-applicable:
  renewal-stops: {reason: the lock is never renewed, source: specs/rwlock.murphi}
refuses:
  workload: &own-job "readers and writers are its two jobs, and a writer that reads first is not modelled"
  reads: *own-job
  write-timeout: its model has no write that outlives its sender
  renew: &not-renewed its model has only leases that are never renewed
  outage: *not-renewed
  guard compare-version: *own-job
verdict: unsafe
notes:
  - Unlike the exclusive locks, this checks mutual-exclusion by default. To compare it with them, pass --property mutual-exclusion.
assumes: {that: the work finishes within the lease, untimed: true}
repairs:
  - {params: {reader-expiry: own}, title: give each reader its own lease}
  - {params: {waiters: expire}, title: let the entries of waiters expire}
  - {params: {guard: in-store}, title: each write checks the write lock}
takeover:
  waits:
    - {within: TTL}
    - {after: [exit], within: 0s}
    - {after: [kill, machine], when: {reader-expiry: never}, never: true}
