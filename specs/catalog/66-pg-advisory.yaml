---
name: pg-advisory
aliases: [postgres, postgresql]
spec: pg-advisory.murphi
title: PostgreSQL advisory lock
keywords: [pg_try_advisory_lock, "@Transactional", unlock before commit]
family: single service
backend: SQL databases
products: [pg_advisory_lock, pg_advisory_xact_lock, MySQL GET_LOCK]
not-applicable:
  clock-jump: &no-lease
    reason: a session lock has no lease
    source: "PostgreSQL manual, Explicit Locking: Advisory Locks"
    unless: {idle-session: ends}
  renewal-stops: *no-lease
conditions:
  - {when: {pooler: session}, assumes: the pooler resets a session when its client disconnects}
  - {faults: [failover], assumes: a failover stops the old primary}
refuses:
  renew: a session lock has no lease to renew
  outage: "the lock ends with its session, so any restart frees it (--faults restart), and a partition may (--faults partition)"
verdict: unsafe
recipe: pg-advisory
language: java
notes:
  - A crash can free the lock at once, so a write in flight on another connection can land after the next holder's.
defaults-with:
  - {when: {commit: before-unlock|after-unlock}, params: {workload: rmw}}
token: &counter-row Increment a counter row on the lock's connection, and commit before you use it as the token.
repairs:
  - {params: {guard: same-session}, title: "write through the connection that holds the lock, never reconnect during a hold, and commit before you unlock"}
  - &commit-first {params: {commit: before-unlock}, title: "start the transaction after you lock, and commit before you unlock; a lock inside a @Transactional method does neither"}
  - params: {commit: before-unlock, guard: same-session}
    title: "take the lock, then start a transaction on the same connection, never reconnect, and commit before you unlock; a lock inside a @Transactional method has the wrong order"
  - {params: {guard: reject-lower}, title: storage checks a counter that is incremented and committed on the lock's connection}
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {scope: transaction}, title: "use pg_advisory_xact_lock, and keep its transaction open during the work"}
  - {params: {pooler: session}, title: run the pooler in session mode}
  - {params: {nesting: balanced}, title: unlock once for each lock call}
  - {params: {replication: synchronous}, title: fail over only to a synchronous standby}
caveats:
  - &lock-first
    kind: precondition
    when: {workload: rmw}
    assumes: the read sees every earlier commit, as it does after the lock in a new transaction or under READ COMMITTED
  - &commits-first
    kind: precondition
    when: {scope: session, commit: before-unlock, guard: same-session}
    assumes: the job commits before it unlocks
    text: Otherwise use --commit after-unlock.
  - kind: precondition
    when: {guard: reject-lower}
    assumes: each token is committed before use and comes from no cached sequence
  - kind: assumed
    when: {scope: session, idle-session: stays}
    assumes: no idle timeout ends the holder's session
    text: To drop this assumption, use --idle-session ends.
  - kind: assumed
    when: {scope: session}
    unless-fault: reap
    assumes: no pool ends the holder's session
    text: To drop this assumption, use --faults reap.
  - kind: assumed
    when: {scope: transaction, idle-transaction: stays, long-transaction: stays}
    assumes: no timeout ends the holder's transaction
    text: Give --idle_in_transaction_session_timeout or --transaction_timeout if the server has one.
  - &open-transaction
    kind: assumed
    when: {scope: session, idle-transaction: ends}
    assumes: no transaction is open on the lock's connection, since its timeout would end the session
  - {<<: *open-transaction, when: {scope: session, idle-transaction: stays, long-transaction: ends}}
  - kind: assumed
    when: {scope: transaction, long-transaction: ends}
    timed: true
    assumes: nobody waits for the lock
    text: transaction_timeout counts that wait too, so subtract it.
takeover:
  retry: 0s
  polls: {wait: polls}
  options: {tcp_keepalives_interval: 1m15s, tcp_keepalives_count: "9", client_connection_check_interval: 0s}
  assumes: the server runs on Linux, and no other timeout ends the session first
  waits:
    - {after: [kill], within: CLIENT_CONNECTION_CHECK_INTERVAL}
    # Keepalives fail after their count, or at the first probe after tcp_user_timeout. A query can
    # end just before that, and its response is then retransmitted for tcp_user_timeout. Linux
    # fires a timer up to an eighth late.
    - after: [machine]
      within: &keepalives "floor(9/8*(max(TCP_KEEPALIVES_IDLE + TCP_KEEPALIVES_COUNT*TCP_KEEPALIVES_INTERVAL, max(TCP_KEEPALIVES_IDLE, TCP_USER_TIMEOUT) + TCP_KEEPALIVES_INTERVAL) + TCP_USER_TIMEOUT), 1s) + 1s + CLIENT_CONNECTION_CHECK_INTERVAL"
    - {after: [kill], when: &unchecked {client_connection_check_interval: 0s}, within: 0s, plus: &query a query's remaining time}
    - {after: [machine], when: *unchecked, within: *keepalives, plus: *query}
    # Each of the dead machine's waiting connections is granted the lock in turn.
    - after: [machine]
      when: {scope: transaction, idle-transaction: ends}
      if-shorter: true
      within: IDLE_IN_TRANSACTION
      plus: a query's remaining time, and the idle timeout again for each of the machine's connections that waits for the lock
    - {unless: {pooler: none}, unknown: the pooler decides when the server session ends}
    - {after: [exit], within: 0s}
    - {when: {pooler: transaction, scope: session}, unknown: the lock stays with a pooled session until the pooler closes that}
  shorten:
    - {after: [kill, machine], when: {client_connection_check_interval: 0s, pooler: none}, option: client_connection_check_interval, price: queries then poll}
    - after: [machine]
      lower: [tcp-keepalives-idle, tcp_keepalives_interval, tcp_keepalives_count, tcp-user-timeout]
      price: short partitions cost the lock
    - {after: [machine], lower: [client_connection_check_interval], price: queries then poll more often}
    - {after: [machine], when: {scope: transaction, pooler: none, idle-transaction: stays}, option: idle_in_transaction_session_timeout, price: &paused a pause then costs the lock}
    - {after: [machine], lower: [idle-in-transaction], price: *paused}
    - after: [machine]
      when: {scope: session, pooler: none, idle-transaction: ends}
      option: A lock in a transaction (--scope transaction)
      to: IDLE_IN_TRANSACTION
      price: each of the machine's waiting connections adds as much again
  together:
    options:
      - {name: tcp_keepalives_idle, steps: 2}
      - {name: tcp_keepalives_interval, steps: 1}
      - {name: tcp_keepalives_count, count: 3}
      - {name: tcp_user_timeout, steps: 4}
      - {name: client_connection_check_interval, steps: 1}
    price: a short partition costs the lock
---
name: pg-advisory-same-session
spec: pg-advisory.murphi
title: Writes use the lock's own connection
keywords: [postgresql]
family: single service
backend: SQL databases
params: {guard: same-session}
verdict: safe
caveats: [*lock-first, *commits-first]
assumes: {that: the driver never reconnects silently during a hold}
repairs:
  - *commit-first
  - {params: {replication: synchronous}, title: fail over only to a synchronous standby}
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
---
name: pg-advisory-pooled
aliases: [pgbouncer]
spec: pg-advisory.murphi
title: Session lock through a transaction pooler
keywords: [stuck, deadlock, never released]
family: single service
backend: SQL databases
products: [PgBouncer in transaction mode]
params: {pooler: transaction}
faults: none
verdict: unsafe
repairs:
  - {params: {scope: transaction, guard: same-session}, title: "use pg_advisory_xact_lock, and read and write in later statements of its transaction"}
  - {params: {scope: transaction}, title: "use pg_advisory_xact_lock, and keep its transaction open during the work"}
  - {params: {pooler: session}, title: run the pooler in session mode}
---
name: mysql
aliases: [mariadb]
base: pg-advisory
title: MySQL and MariaDB GET_LOCK
versions: MySQL 5.7 and 8
recipe: version-check
params: {scope: session, idle-session: ends}
durations: {wait-timeout: 8h}
sources:
  wait-timeout: mysql/mysql-server include/mysql_com.h
omit: [idle-in-transaction, transaction-timeout]
cannot-change: [scope]
refuses:
  renew: "a session lock has no lease, and pings that restart wait_timeout are not modelled"
token: *counter-row
repairs:
  - {params: {guard: same-session}, title: "read and write through the connection that called GET_LOCK, with reconnecting off. Start a new transaction once you have the lock, and commit before you unlock"}
  - {params: {replication: synchronous}, title: "turn on semi-synchronous replication with the largest timeout, and fail over only to a replica that has applied every acknowledged commit"}
remark: "Semi-synchronous replication stops waiting after 10s. Raise rpl_semi_sync_source_timeout (MariaDB: rpl_semi_sync_master_timeout)."
not-applicable: {clock-jump: null, renewal-stops: null}
verdict: unsafe
assumes: {that: the work ends before the lock's connection has been idle for wait_timeout, untimed: true}
limits:
  - {flag: scope, value: transaction, refused: "GET_LOCK has no such scope: a commit or rollback does not release it"}
  - {flag: idle-transaction, value: ends, refused: "this is a PostgreSQL setting; use --wait_timeout"}
  - {flag: long-transaction, value: ends, refused: "this is a PostgreSQL setting; use --wait_timeout"}
takeover:
  assumes: the server's TCP keepalives do not end the session first
  waits:
    - {after: [kill], when: {pooler: none}, within: 0s, plus: &query a query's remaining time}
    - {after: [machine], unknown: "without wait_timeout, the server's TCP keepalives decide"}
    - {after: [machine], when: {idle-session: ends, pooler: none}, within: WAIT_TIMEOUT, plus: *query}
  shorten:
    - {after: [machine], lower: [wait-timeout], price: an idle holder loses the lock sooner}
