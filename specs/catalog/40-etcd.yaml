name: etcd
spec: etcd.murphi
title: "etcd lock, no guard at the storage"
family: queue
backend: etcd
products: ["etcd client v3 concurrency.Mutex", "etcdctl lock"]
params: {}
durations: {ttl: 60s}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a create revision lower than one it has seen}
  - {params: {guard: in-store}, title: "data in etcd, written only if the create revision of the own key is still the same"}
  - {params: {guard: token-sequence}, title: "storage takes each revision and number once, in order"}
  - {params: {guard: in-store-sequence}, title: the same transaction also checks the number of the write}
  - {params: {leader-check: always}, title: a server makes sure that it leads before it revokes or prolongs a lease}
  - {params: {release: by-revision}, title: the service deletes the key only if it has the revision that the client was told}
---
name: etcd-fencing
spec: etcd.murphi
title: etcd lock with the create revision as a token that storage checks
family: queue
backend: etcd
products: ["etcd client v3 with a store that keeps the highest revision"]
params: {guard: reject-lower}
durations: {ttl: 60s}
verdict: safe
repairs:
  - {params: {reads: fenced}, title: reads carry the revision too}
  - {params: {guard: token-sequence}, title: "storage takes each revision and number once, in order"}
  - {params: {recheck: "yes"}, title: a client that has waited looks at its own key}
  - {params: {session: fresh}, title: a session for each attempt}
weakened:
  - {params: {guard: none}, title: storage does not look at the token, violated: [no-stale-write]}
  - {params: {recheck: "no"}, title: a client that has waited does not look at its own key, violated: [no-false-start]}
  - {params: {exit: leaves}, title: keep-alives go on for a client that has ended, violated: [recoverable]}
  - {params: {leader-check: never}, title: a deposed leader revokes leases by its old table, faults: stale-leader, violated: [grant-exclusion]}
  - {params: {session: kept}, title: a client keeps its session, faults: delay, violated: [grant-exclusion, no-false-start, no-wrong-release]}
---
name: etcd-in-store
spec: etcd.murphi
title: "etcd lock for data in etcd: each write is a transaction that compares the create revision of the own key"
family: queue
backend: etcd
products: ["etcd client v3 concurrency.Mutex.IsOwner"]
params: {guard: in-store}
durations: {ttl: 60s}
verdict: safe
repairs:
  - {params: {guard: in-store-sequence}, title: the transaction also checks the number of the write}
  - {params: {recheck: "yes"}, title: a client that has waited looks at its own key}
  - {params: {session: fresh}, title: a session for each attempt}
  - {params: {leader-check: always}, title: a server makes sure that it leads before it revokes or prolongs a lease}
weakened:
  - {params: {guard: none}, title: the transaction does not compare, violated: [no-stale-write]}
  - {params: {recheck: "no"}, title: a client that has waited does not look at its own key, violated: [no-false-start]}
  - {params: {exit: leaves}, title: keep-alives go on for a client that has ended, violated: [recoverable]}
  - {params: {leader-check: never}, title: a deposed leader revokes leases by its old table, faults: stale-leader, violated: [grant-exclusion, no-wrong-refusal]}
  - {params: {session: kept}, title: a client keeps its session, faults: delay, violated: [grant-exclusion, no-wrong-refusal, no-false-start, no-wrong-release]}
---
name: etcd-no-recheck
spec: etcd.murphi
title: "etcd lock, a client that has waited believes without a look at its own key; faults hit waiting clients only"
family: queue
backend: etcd
products: ["etcd client v3 as of 3.4.3"]
params: {recheck: "no", hits: waiters}
durations: {ttl: 60s}
verdict: unsafe
repairs:
  - {params: {recheck: "yes"}, title: a client that has waited looks at its own key}
---
name: etcd-recheck
spec: etcd.murphi
title: "etcd lock, faults hit waiting clients only"
family: queue
backend: etcd
products: ["etcd client v3 with a look at the own key after the wait"]
params: {hits: waiters}
durations: {ttl: 60s}
verdict: safe
repairs:
  - {params: {leader-check: always}, title: a server makes sure that it leads before it revokes or prolongs a lease}
weakened:
  - {params: {recheck: "no"}, title: a client that has waited does not look at its own key, violated: [no-stale-write, no-false-start]}
  - {params: {hits: anyone}, title: faults hit holders too, violated: [no-stale-write]}
  - {params: {exit: leaves}, title: keep-alives go on for a client that has ended, violated: [recoverable]}
---
name: etcd-deposed-leader
spec: etcd.murphi
title: "etcd lock, a deposed leader revokes leases and answers keep-alives"
family: queue
backend: etcd
products: ["etcd servers without a check of leadership"]
params: {leader-check: never}
durations: {ttl: 60s}
faults: stale-leader
verdict: unsafe
repairs:
  - {params: {leader-check: always}, title: a server makes sure that it leads before it revokes or prolongs a lease}
---
name: etcd-shared-session
spec: etcd.murphi
title: "etcd lock, one session shared by all clients"
family: queue
backend: etcd
products: ["etcd client v3, one Session for several workers"]
params: {session: shared-by-all}
durations: {ttl: 60s}
faults: none
properties: [no-stale-write, grant-exclusion, tokens-increase, no-wrong-release, mutual-exclusion]
verdict: unsafe
repairs:
  - {params: {session: fresh}, title: a session for each attempt}
  - {params: {session: kept}, title: a session for each client}
---
name: etcd-kept-session
spec: etcd.murphi
title: "etcd lock, a client keeps its session and does not wait for the answer to its deletion"
family: queue
backend: etcd
products: ["etcd client v3, one Session for each process"]
params: {session: kept, guard: token-sequence}
durations: {ttl: 60s}
faults: delay
verdict: unsafe
repairs:
  - {params: {session: fresh}, title: a session for each attempt}
  - {params: {release: by-revision}, title: the service deletes the key only if it has the revision that the client was told}
---
name: etcd-mixed-revisions
spec: etcd.murphi
title: "etcd lock, some holders show the create revision of their key, some the revision of an answer"
family: queue
backend: etcd
products: ["etcd client v3, Mutex.Header and Mutex.Key"]
params: {token: mixed, guard: reject-lower}
durations: {ttl: 60s}
faults: none
verdict: unsafe
repairs:
  - {params: {token: header}, title: all show the revision of the answer that made them holders}
  - {params: {token: counter}, title: all show the create revision of their key}
---
name: etcd-left-behind
spec: etcd.murphi
title: "etcd lock, keep-alives go on for a client that has ended"
family: queue
backend: etcd
products: ["etcd client v3, a Session that outlives its worker"]
params: {exit: leaves, guard: reject-lower}
durations: {ttl: 60s}
faults: none
verdict: unsafe
repairs:
  - {params: {exit: closes}, title: a client that ends closes its session}
