---
name: mongodb
aliases: [mongo]
spec: mongodb.murphi
title: Lock document with a unique index
family: single service
backend: MongoDB
products: [Hangfire.Mongo, lock collections]
versions: Hangfire.Mongo 1 on MongoDB 5.0 and later
durations: {lifetime: 30s, heartbeat: lifetime/5}
sources:
  lifetime: gottscj/Hangfire.Mongo src/Hangfire.Mongo/MongoStorageOptions.cs
  heartbeat: gottscj/Hangfire.Mongo src/Hangfire.Mongo/DistributedLock/MongoDistributedLock.cs
conditions:
  - {faults: [loss], assumes: retryable writes are on}
  - when: {guard: reject-lower}
    assumes: "your own code inserts the lock document and increments a counter in one transaction, and never deletes the counter"
  - given: {heartbeat: true}
    assumes: "your client sends heartbeats at that interval; Hangfire.Mongo cannot set it, and uses a fifth of the lifetime"
refuses:
  outage: it depends on how the driver and the heartbeat retry
verdict: unsafe
recipe: version-check
language: java
assumes: {that: the lock's name has a unique index, unless: {index: none}}
repairs:
  - {params: {index: unique}, title: create a unique index on the lock's name}
  - {params: {guard: in-store, release: by-owner}, title: "use a new owner per grant, and delete by owner; in each write's transaction (needs a replica set), increment a field of that owner's document; abort if none matches"}
  - {params: {guard: reject-lower, release: by-owner}, title: "write your own lock: increment a counter that storage checks in the transaction that inserts the lock document (needs a replica set), and delete by owner"}
  - {params: {write-concern: majority}, title: use the write concern majority for the lock and for each transaction}
caveats:
  - kind: assumed
    when: {guard: in-store}
    assumes: each transaction changes the lock document, as $inc does
    text: An update to the same value takes no write lock.
  - kind: assumed
    when: {write-concern: majority}
    faults: [failover]
    assumes: the write concern is majority
    text: "With an arbiter the default is w: 1; use --write-concern primary."
takeover:
  assumes: waiters delete an expired document; a TTL index would add up to 60s
  waits:
    - {within: LIFETIME}
    - {after: [exit], within: 0s}
    - {after: [kill, machine], when: {guard: in-store}, within: LIFETIME, plus: the time until the server ends a write's open transaction}
---
name: mongodb-no-index
spec: mongodb.murphi
title: Upsert without a unique index
family: single service
backend: MongoDB
params: {index: none}
durations: {lifetime: 30s}
faults: none
verdict: unsafe
repairs:
  - {params: {index: unique}, title: create a unique index on the lock's name}
