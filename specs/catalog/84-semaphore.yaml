---
name: semaphore
spec: semaphore.murphi
title: Counting semaphore with expiring permits
family: shared
backend: Any store
products: [Redisson RPermitExpirableSemaphore]
versions: Redisson 3.52
language: java
durations: {ttl: 30s}
not-applicable:
  renewal-stops: {reason: the lock is never renewed, source: specs/semaphore.murphi}
refuses:
  workload: &no-data "it admits several holders, so it guards no job's data"
  reads: *no-data
  guard: *no-data
  write-timeout: *no-data
  renew: &not-renewed its model has only leases that are never renewed
  outage: *not-renewed
verdict: unsafe
notes:
  - Unlike the exclusive locks, this checks mutual-exclusion by default. To compare it with them, pass --property mutual-exclusion.
assumes: {that: the work finishes within the lease, untimed: true, instead: [{when: {expiry: never}}]}
repairs:
  - {params: {expiry: lease}, title: give each permit a lease that ends with its release}
  - {params: {expiry: never}, title: do not let permits expire}
  - {params: {release: by-id}, title: release a permit by its ID}
takeover:
  waits:
    - {within: TTL}
    - {after: [exit], within: 0s}
    - {after: [kill, machine], when: {expiry: never}, never: true}
