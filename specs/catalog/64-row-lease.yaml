---
name: row-lease
spec: row-lease.murphi
title: Lease in a row of a lock or job table
family: single service
backend: SQL databases
products: [ShedLock on JDBC, job tables]
durations: {lock-at-most-for: 30s}
verdict: unsafe
assumes: {that: the task finishes within the lease, unless: {hold: overruns}}
repairs:
  - {params: {guard: in-store}, title: write in a transaction that checks the lock row}
  - {params: {guard: reject-lower}, title: storage checks an attempt number}
  - {params: {unlock: checked}, title: unlock only where locked_by matches}
  - {params: {clock: database}, title: use the database's clock}
---
name: row-lease-in-store
spec: row-lease.murphi
title: Each write's transaction checks the row
family: single service
backend: SQL databases
params: {guard: in-store}
durations: {lock-at-most-for: 30s}
verdict: safe
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
---
name: shedlock-jdbc
base: row-lease
title: ShedLock on JDBC, without usingDbTime()
params: {clock: client, unlock: unchecked}
sources:
  clock: &file lukas-krecan/ShedLock providers/jdbc/shedlock-provider-jdbc-template/src/main/java/net/javacrumbs/shedlock/provider/jdbctemplate/SqlStatementsSource.java
  unlock: *file
verdict: unsafe
repairs:
  - {params: {guard: in-store, unlock: checked}, title: check the lock row in each write and in the unlock}
