name: etcd
spec: etcd.murphi
title: etcd mutex without fencing
family: queue
backend: etcd
products: ["etcd client v3 concurrency.Mutex"]
notes: ["The Go client sends a keep-alive up to 500 ms late. The product etcd-go includes that."]
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
not-applicable:
  clock-jump: {reason: "the server's expiry uses a monotonic clock in etcd 3.5 and later; a jump of the client's clock is not modelled, and can cost jetcd its lease", names-version: true, assumes: the server runs etcd 3.5 or later, more: "A jump of the client's clock is not modelled, and can cost jetcd its lease.", source: etcd-io/etcd server/lease/lease.go}
restricted-by:
  - {params: {hits: waiters}, text: faults never hit a holder}
contrasts:
  - {faults: [loss, partition, restart, failover], only-if: the fault lasts until the session expires}
conditions:
  - {faults: [restart, failover], assumes: the cluster keeps its data}
  - given: {renew: true}
    not-for: [etcd-go, etcdctl]
    assumes: "your client renews as --renew says; the Go client cannot set that, and renews at a third of the TTL (etcd-go)"
refuses:
  outage: it depends on how the client reconnects
verdict: unsafe
pretested: true
recipe: etcd-go
token: Use the create revision of your own key as the token.
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
  - {params: {guard: in-store}, title: "keep the data in the lock's store, and check the lock in each write's transaction"}
  - {params: {guard: token-sequence}, title: storage checks the token and a sequence number}
  - {params: {guard: in-store-sequence}, title: each write checks the lock and a sequence number}
  - {params: {release: by-revision}, title: the delete compares the key's revision}
shared-caveats:
  - {kind: precondition, when: {session: kept|shared-by-all}, properties: [recoverable], assumes: a client replaces its Session once that has expired}
takeover:
  # etcd grants at least 2s, and looks for expired leases every 500ms.
  retry: 0s
  waits:
    - {within: "max(TTL, 2s) + 500ms"}
    - {after: [exit], within: 0s}
    - {after: [exit, kill], when: {exit: leaves}, unknown: "the session outlives its client, and is renewed until it is closed"}
    - {after: [exit, kill], when: {session: shared-by-all}, unknown: the other clients keep the shared session alive}
---
name: etcd-fencing
spec: etcd.murphi
title: etcd mutex with revisions as tokens
family: queue
backend: etcd
products: ["etcd client v3 with a store that keeps the highest revision"]
params: {guard: reject-lower}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
verdict: safe
assumes: {that: storage checks the token atomically with every write}
repairs:
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {guard: token-sequence}, title: storage checks the token and a sequence number}
  - {params: {recheck: "yes"}, title: a waiter checks that its own key still exists}
  - {params: {session: fresh}, title: use one session per attempt}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
  - {params: {recheck: "no"}, title: a waiter does not check its own key, violated: [no-false-start]}
  - {params: {exit: leaves}, title: keep-alives continue after the client exits, violated: [recoverable]}
  - {params: {session: kept}, title: one session per client, faults: delay, violated: [grant-exclusion, no-false-start, no-wrong-release]}
---
name: etcd-in-store
spec: etcd.murphi
title: etcd mutex checked by each write
family: queue
backend: etcd
products: ["etcd client v3 concurrency.Mutex.IsOwner"]
params: {guard: in-store}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
verdict: safe
assumes: {that: every write checks the lock in the same transaction}
repairs:
  - {params: {guard: in-store-sequence}, title: each write checks the lock and a sequence number}
  - {params: {recheck: "yes"}, title: a waiter checks that its own key still exists}
  - {params: {session: fresh}, title: use one session per attempt}
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
  - {params: {recheck: "no"}, title: a waiter does not check its own key, violated: [no-false-start]}
  - {params: {exit: leaves}, title: keep-alives continue after the client exits, violated: [recoverable]}
  - {params: {session: kept}, title: one session per client, faults: delay, violated: [grant-exclusion, no-wrong-refusal, no-false-start, no-wrong-release]}
---
name: etcd-no-recheck
spec: etcd.murphi
title: etcd waiter does not recheck its key
keywords: [Election.Campaign]
family: queue
backend: etcd
products: ["etcd client v3, every 3.4 release"]
params: {recheck: "no", hits: waiters}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
not-modelled: [duplicate]
restriction: faults never hit a holder
verdict: unsafe
repairs:
  - {params: {recheck: "yes"}, title: a waiter checks that its own key still exists}
---
name: etcd-recheck
spec: etcd.murphi
title: etcd waiter rechecks its key
family: queue
backend: etcd
products: ["etcd client v3 from 3.5.0"]
params: {hits: waiters}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
not-modelled: [duplicate]
restriction: faults never hit a holder
verdict: safe
assumes: {that: faults hit only waiting clients, unless: {hits: anyone}, is-restriction: true}
weakened:
  - {params: {recheck: "no"}, title: a waiter does not check its own key, violated: [no-stale-write, no-false-start]}
  - {params: {hits: anyone}, title: faults hit holders too, violated: [no-stale-write]}
  - {params: {exit: leaves}, title: keep-alives continue after the client exits, violated: [recoverable]}
---
name: etcd-deposed-leader
spec: etcd.murphi
title: etcd with a deposed leader still serving
keywords: [split brain, two leaders]
family: queue
backend: etcd
products: ["etcd servers, seen up to 3.7.3"]
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
faults: stale-leader
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage rejects stale fencing tokens}
---
name: etcd-shared-session
spec: etcd.murphi
title: etcd session shared by all clients
family: queue
backend: etcd
products: ["etcd client v3, one Session for several workers"]
params: {session: shared-by-all}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
faults: none
properties: [no-stale-write, no-lost-update, no-cross-resource-stale-write, grant-exclusion, tokens-increase, no-wrong-release, mutual-exclusion]
verdict: unsafe
repairs:
  - {params: {session: fresh}, title: use one session per attempt}
  - {params: {session: kept}, title: use one session per client}
---
name: etcd-kept-session
spec: etcd.murphi
title: etcd session reused after a late delete
family: queue
backend: etcd
products: ["etcd client v3, one Session for each process"]
params: {session: kept, guard: token-sequence}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
faults: delay
verdict: unsafe
repairs:
  - {params: {session: fresh}, title: use one session per attempt}
  - {params: {release: by-revision}, title: the delete compares the key's revision}
---
name: etcd-mixed-revisions
spec: etcd.murphi
title: etcd with mixed revisions as tokens
family: queue
backend: etcd
products: ["etcd client v3, Mutex.Header and Mutex.Key"]
params: {token: mixed, guard: reject-lower}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
faults: none
verdict: unsafe
repairs:
  - {params: {token: header}, title: every holder uses the granting response's revision}
  - {params: {token: counter}, title: every holder uses its key's create revision}
---
name: etcd-left-behind
spec: etcd.murphi
title: etcd session that outlives its client
keywords: [stuck, deadlock, never released]
family: queue
backend: etcd
products: ["etcd client v3, a Session that outlives its worker"]
params: {exit: leaves, guard: reject-lower}
durations: {ttl: 60s}
sources: {ttl: etcd-io/etcd client/v3/concurrency/session.go}
faults: none
verdict: unsafe
repairs:
  - {params: {exit: closes}, title: an exiting client closes its session}
---
name: etcd-go
aliases: [clientv3]
base: etcd
title: concurrency.Mutex (Go)
durations: {renew: ttl/3, poll: 500ms}
fixed: &go-client
  renew: {fact: etcd's Go client always renews at a third of the TTL}
  poll: {fact: etcd's Go client always looks for due keep-alives every 500ms}
sources:
  ttl: etcd-io/etcd client/v3/concurrency/session.go
  renew: etcd-io/etcd client/v3/lease.go
  poll: etcd-io/etcd client/v3/lease.go
notes:
  - "No 3.4 release rechecks its key after waiting: --recheck no."
  - "A leader that stalls and is replaced can revoke healthy leases when it resumes, even in 3.7.3: --faults stale-leader."
  - "The client does not resend a transaction or delete that may have reached the server."
  - "If you reuse a Session after a failed Unlock: --session kept."
  - "If your token is Mutex.Header().Revision: --token header. Holders of two lock names can get the same one."
versions: etcd client 3.5 to 3.7, server from 3.5.13
run-against: etcd client 3.7.3, server 3.4
verdict: unsafe
token: Use the create revision of Mutex.Key() as the token; for data in etcd, put Mutex.IsOwner() in each transaction.
caveats:
  - {kind: assumed, when: {recheck: "yes"}, faults: [pause, freeze, partition, renewal-stops, reap], assumes: the client is 3.5 or later, text: "For 3.4, use --recheck no."}
  - {kind: assumed, when: {session: fresh}, faults: [delay, loss, partition], assumes: each attempt has a new Session, text: "If you reuse one, use --session kept."}
conditions:
  - faults: [loss, partition]
    properties: [recoverable]
    assumes: you close the Session or unlock again if Unlock fails
    text: Until then its keep-alives keep the lock.
---
name: etcdctl
base: etcd
title: etcdctl lock
params: {token: header}
durations: {ttl: 10s, renew: ttl/3, poll: 500ms}
fixed: *go-client
sources:
  token: etcd-io/etcd etcdctl/ctlv3/command/lock_command.go
  ttl: etcd-io/etcd etcdctl/ctlv3/command/lock_command.go
  renew: etcd-io/etcd client/v3/lease.go
  poll: etcd-io/etcd client/v3/lease.go
notes:
  - "A leader that stalls and is replaced can revoke healthy leases when it resumes, even in 3.7.3: --faults stale-leader."
  - "The client does not resend a transaction or delete that may have reached the server."
  - "ETCD_LOCK_REV is the revision of a response (--token header). It can exceed the next holder's create revision (--token counter), so never mix the two on one lock."
versions: etcd from 3.5.13
verdict: unsafe
token: Use the create revision of $ETCD_LOCK_KEY as the token, not ETCD_LOCK_REV.
conditions:
  - faults: [crash]
    unless-fault: renewal-stops
    assumes: the command dies with etcdctl, whose kill alone leaves it running
    text: To drop this assumption, use --faults renewal-stops.
repairs:
  - {params: {guard: reject-lower, token: counter}, title: "use the create revision from `etcdctl get $ETCD_LOCK_KEY -w fields` as the token, and let storage reject stale tokens"}
