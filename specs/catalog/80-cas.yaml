---
name: cas
spec: cas.murphi
title: Compare-and-set, with or without a lock
family: optimistic
backend: Any store
products: [ETags, version columns, append-only logs]
not-applicable:
  clock-jump: {reason: compare-and-set reads no clock, source: specs/cas.murphi}
conditions:
  - {assumes: versions never repeat}
  - {when: {retry: checks-id}, faults: [loss], assumes: "each update's ID is stored under a unique key, atomically with its write"}
refuses:
  workload: &own-job "its job always reads first, and --write says whether the write compares the version"
  reads: *own-job
  guard: *own-job
  write-timeout: "a write that times out is its fault loss, after which --retry says what the client does"
  renew: &one-update "its optional lease covers one update, and renewing it is not modelled"
  outage: *one-update
verdict: safe
assumes: {that: an update changes one record and has no side effects}
repairs:
  - {params: {write: conditional}, title: write only if the version is unchanged}
  - {params: {retry: checks-id}, title: "store each update's ID under a unique key, in the same transaction as its write, and retry with the same ID. Roll back if the ID exists or the version has changed"}
  - {params: {lock: lease}, title: acquire a lease first}
  - {params: {lock: epoch}, title: each new holder first stores its epoch}
weakened:
  - {params: {write: unconditional}, title: writes ignore the version, violated: [no-lost-update]}
  - {params: {retry: reapplies}, title: a lost response counts as a failure, violated: [applied-once]}
takeover:
  waits:
    - {within: TTL}
    - {after: [exit], within: 0s}
    - {when: {lock: none}, within: 0s}
