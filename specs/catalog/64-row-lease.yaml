---
name: row-lease
spec: row-lease.murphi
title: Lease in a row of a lock or job table
family: single service
backend: SQL databases
products: [ShedLock on JDBC, job tables]
durations: {lock-at-most-for: 30s}
not-applicable:
  renewal-stops: {reason: nothing renews the lock in the background, source: specs/row-lease.murphi}
refuses:
  outage: it depends on how the client retries a heartbeat that has failed
conditions:
  - {when: {renewal: checked, guard: none}, not-for: [shedlock-jdbc], assumes: "your own code sends the heartbeats (--renew), and goes on after an error"}
  - {when: {unlock: checked}, is-restriction: true, assumes: clients that run at the same time have different values of locked_by}
verdict: unsafe
recipe: row-lease
language: python
assumes: &in-time
  that: the task finishes within the lease
  unless: {hold: overruns}
  untimed: true
  instead: [{when: {expiry: never}}, {when: {renewal: checked}, assumes: heartbeats come in time unless a fault stops or delays them}]
token: Increment an attempt number in the acquiring UPDATE, read it in that transaction, and never delete the row.
repairs:
  - {params: {guard: in-store}, title: "give each grant a new locked_by. Start each write's transaction after the grant, and in it check locked_by and lock_until with SELECT FOR SHARE (MariaDB: LOCK IN SHARE MODE)"}
  - {params: {guard: reject-lower}, title: storage checks an attempt number from the acquiring transaction}
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {unlock: checked}, title: "give each grant a new locked_by. Unlock only where it matches"}
  - {params: {clock: database}, title: use the database's clock in sessions whose time zone is UTC}
  - {params: {replication: synchronous}, title: fail over only to a synchronous standby}
  - {params: {renewal: checked}, title: "a heartbeat moves lock_until, if locked_by is still the holder's and lock_until has not passed"}
takeover:
  waits:
    - {within: "max(LOCK_AT_MOST_FOR, LOCK_AT_LEAST_FOR)"}
    - {after: [kill, machine], when: {guard: in-store}, within: "max(LOCK_AT_MOST_FOR, LOCK_AT_LEAST_FOR)", plus: the time until the server ends a write's open transaction}
    - {when: {expiry: never}, never: true}
    - {after: [exit], within: LOCK_AT_LEAST_FOR}
---
name: row-lease-in-store
spec: row-lease.murphi
title: Each write locks the row with FOR SHARE
family: single service
backend: SQL databases
params: {guard: in-store}
durations: {lock-at-most-for: 30s}
faults: "pause,delay,crash,clock-jump"
verdict: safe
assumes: {that: each write's transaction locks the row with FOR SHARE and checks it}
notes:
  - A holder that pauses inside the transaction blocks the takeover until the transaction ends.
repairs:
  - {params: {replication: synchronous}, title: fail over only to a synchronous standby}
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
  - {params: {guard: plain-check}, title: the check lacks FOR SHARE, violated: [no-stale-write]}
---
name: row-lease-plain-check
spec: row-lease.murphi
title: Writes check the row without locking it
family: single service
backend: SQL databases
params: {guard: plain-check}
durations: {lock-at-most-for: 30s}
faults: "pause,delay,crash"
verdict: unsafe
assumes: *in-time
repairs:
  - {params: {guard: in-store}, title: "add FOR SHARE (MariaDB: LOCK IN SHARE MODE) to the check"}
---
name: shedlock-jdbc
base: row-lease
title: ShedLock on JDBC (Java)
keywords: [NTP, clock skew]
versions: ShedLock 7
recipe: version-check
language: java
params: {clock: client, unlock: checked}
durations: {renew: lock-at-most-for/2}
fixed:
  renew: {fact: KeepAliveLockProvider always renews at half of lockAtMostFor}
sources:
  clock: &file lukas-krecan/ShedLock providers/sql/shedlock-sql-support/src/main/java/net/javacrumbs/shedlock/provider/sql/SqlStatementsSource.java
  unlock: *file
  renew: lukas-krecan/ShedLock KeepAliveLockProvider.java
omit: [expiry]
faults: "pause,delay,crash,clock-jump"
restriction: one run per host name at a time
verdict: unsafe
notes:
  - Each host uses its own clock, unless the provider is configured with usingDbTime(), which is --clock database.
  - locked_by is the host name. For two runs on one host, or for ShedLock 6 and older, use --unlock unchecked.
  - Only KeepAliveLockProvider renews the lease, which is --renewal checked. Without it, pass the job's run time as --job-time.
cannot-change: [guard, reads]
repairs:
  - {params: {guard: in-store}, title: "start each write's transaction after the grant, and in it check locked_by and lock_until with SELECT FOR SHARE (MariaDB: LOCK IN SHARE MODE); locked_by is the host, so let no two runs overlap on one host"}
  - {params: {unlock: checked}, title: "use ShedLock 7, whose unlock checks locked_by, and let no two runs overlap on one host"}
  - {params: {renewal: checked}, title: "use KeepAliveLockProvider, which renews a lockAtMostFor of 30s or more"}
limits:
  - {flag: lock-at-most-for, min: 30s, when: {renewal: checked}, refused: KeepAliveLockProvider rejects a lockAtMostFor below 30s}
caveats:
  - {kind: assumed, when: {guard: reject-lower, reads: plain|fenced}, text: "ShedLock's table has no attempt number, so SAFE assumes a lock provider of your own."}
---
name: liquibase
base: row-lease
title: Liquibase's lock row, which never expires
modified-title: Liquibase's lock row
keywords: [stuck, deadlock, never released, DATABASECHANGELOGLOCK]
versions: Liquibase 4.33
params: {expiry: never, unlock: unchecked}
sources:
  expiry: &file liquibase/liquibase liquibase-standard/src/main/java/liquibase/sqlgenerator/core/LockDatabaseChangeLogGenerator.java
  unlock: liquibase/liquibase liquibase-standard/src/main/java/liquibase/sqlgenerator/core/UnlockDatabaseChangeLogGenerator.java
omit: [lock-at-most-for, lock-at-least-for, clock, hold, max-skew, max-jump, drift, renew, renewal]
cannot-change: [guard, reads, unlock, clock, renewal]
refuses:
  renew: &no-lease its lock has no lease to renew
  renewal checked: *no-lease
not-applicable:
  clock-jump: {reason: the lock never expires, source: *file}
faults: "pause,delay,crash"
verdict: unsafe
recipe: pg-advisory
language: java
assumes: {that: nobody runs release-locks during a migration}
remark: After a crash, make sure that the migration has stopped and run liquibase release-locks. A session lock (pg-advisory, mysql) frees itself.
repairs:
  - {params: {row: present}, title: "on a new database, let one process finish a run before others start"}
caveats:
  - {kind: assumed, when: {row: present}, assumes: the lock's row exists, text: "For the first run on a new database, use --row missing."}
  - {kind: assumed, unless: {guard: none, reads: plain, unlock: unchecked, expiry: never, clock: database}, text: "Liquibase has no such setting, so SAFE assumes that you change its code."}
takeover:
  retry: 10s
  assumes: changelogLockPollRate has its default
