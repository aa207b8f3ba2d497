---
name: rwlock
spec: rwlock.murphi
title: Read-write lock with leases
family: shared
backend: Any store
products: [Redisson RReadWriteLock with a lease time]
durations: {ttl: 30s}
verdict: unsafe
assumes: {that: the work finishes within the lease}
repairs:
  - {params: {reader-expiry: own}, title: give each reader its own lease}
  - {params: {waiters: expire}, title: let the entries of waiters expire}
  - {params: {guard: in-store}, title: each write checks the write lock}
