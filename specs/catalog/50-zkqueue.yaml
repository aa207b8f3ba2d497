name: zkqueue
spec: zkqueue.murphi
title: ZooKeeper's queue of sequential ephemeral znodes, no guard at the storage
family: queue
backend: ZooKeeper
products: ["Apache Curator InterProcessMutex", "kazoo Lock"]
params: {}
durations: {session-timeout: 40s}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a czxid lower than one it has seen}
  - {params: {guard: token-sequence}, title: "storage takes each token and number once, in order"}
  - {params: {guard: in-store}, title: the write is one transaction with a check of the lock node}
  - {params: {suspended: stops-in-time}, title: a holder without a connection stops before its session can end}
---
name: zkqueue-fencing
spec: zkqueue.murphi
title: ZooKeeper queue with czxids as tokens that storage checks
family: queue
backend: ZooKeeper
products: ["Apache Curator with the czxid of the lock node"]
params: {guard: reject-lower}
durations: {session-timeout: 40s}
verdict: safe
repairs:
  - {params: {reads: fenced}, title: reads carry the token too}
  - {params: {guard: token-sequence}, title: "storage takes each token and number once, in order"}
  - {params: {repair: "yes"}, title: a client that has lost an answer looks for its GUID}
  - {params: {resend: "yes"}, title: a deletion is sent until it is known to be done}
weakened:
  - {params: {guard: none}, title: storage does not look at the token, violated: [no-stale-write]}
  - {faults: loss, params: {repair: "no"}, title: a client that has lost an answer does not look for its GUID, violated: [recoverable]}
  - {faults: loss, params: {resend: "no"}, title: a deletion that was lost is not sent again, violated: [recoverable]}
---
name: zkqueue-in-store
spec: zkqueue.murphi
title: ZooKeeper queue for data in ZooKeeper, written in one transaction with a check of the lock node
family: queue
backend: ZooKeeper
products: ["ZooKeeper multi with a version check", "Kafka controller with its epoch node"]
params: {guard: in-store}
durations: {session-timeout: 40s}
verdict: safe
repairs:
  - {params: {guard: in-store-sequence}, title: the transaction also checks the number of the write}
  - {params: {recheck: "yes"}, title: a client that has waited lists again before it believes}
weakened:
  - {params: {guard: none}, title: the write does not look at the lock node, violated: [no-stale-write]}
  - {faults: none, params: {clients: "3", interrupt: deletes, recheck: "no"}, title: "a client that has waited believes when it is told, though another is first", violated: [no-false-start, fifo]}
---
name: zkqueue-sequence-token
spec: zkqueue.murphi
title: ZooKeeper queue with the suffix of the node's name as token
family: queue
backend: ZooKeeper
products: ["Apache Curator, container parents"]
params: {token: sequence, parent: container, guard: reject-lower}
durations: {session-timeout: 40s}
faults: none
verdict: unsafe
repairs:
  - {params: {parent: kept}, title: the parent is never removed}
  - {params: {token: counter}, title: the czxid is the token}
---
name: zkqueue-herd
spec: zkqueue.murphi
title: ZooKeeper queue where every waiting client watches the parent
family: queue
backend: ZooKeeper
products: ["lock recipes without predecessor watches"]
params: {watch: parent, clients: "3", guard: reject-lower}
durations: {session-timeout: 40s}
faults: none
verdict: unsafe
repairs:
  - {params: {watch: before}, title: each watches the node before its own}
---
name: zkqueue-orphan
spec: zkqueue.murphi
title: ZooKeeper queue where a node whose answer was lost is not looked for
family: queue
backend: ZooKeeper
products: ["Apache Curator before CURATOR-79", "semaphores before CURATOR-335"]
params: {repair: "no", guard: reject-lower}
durations: {session-timeout: 40s}
faults: loss
verdict: unsafe
repairs:
  - {params: {repair: "yes"}, title: a client that has lost an answer looks for its GUID}
---
name: zkqueue-interrupted
spec: zkqueue.murphi
title: ZooKeeper queue where a waiter that gives up leaves its node behind
family: queue
backend: ZooKeeper
products: ["Apache Curator before CURATOR-79"]
params: {interrupt: forgets, guard: reject-lower}
durations: {session-timeout: 40s}
faults: none
verdict: unsafe
repairs:
  - {params: {interrupt: deletes}, title: a waiter that gives up deletes its node}
  - {params: {interrupt: never}, title: nobody gives up}
---
name: zkqueue-release-forgotten
spec: zkqueue.murphi
title: ZooKeeper queue where a deletion that was lost is not sent again
family: queue
backend: ZooKeeper
params: {resend: "no", guard: reject-lower}
durations: {session-timeout: 40s}
faults: loss
verdict: unsafe
repairs:
  - {params: {resend: "yes"}, title: a deletion is sent until it is known to be done}
---
name: zkqueue-no-recheck
spec: zkqueue.murphi
title: ZooKeeper queue where a waiter believes as soon as it is told
family: queue
backend: ZooKeeper
params: {recheck: "no", hits: waiters}
durations: {session-timeout: 40s}
verdict: unsafe
repairs:
  - {params: {recheck: "yes"}, title: a client that has waited lists again before it believes}
---
name: zkqueue-suspended
spec: zkqueue.murphi
title: ZooKeeper queue where a holder without a connection stops before its session can end
family: queue
backend: ZooKeeper
products: ["Apache Curator, SUSPENDED taken as lost"]
params: {suspended: stops-in-time}
durations: {session-timeout: 40s}
faults: partition
verdict: safe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a czxid lower than one it has seen}
weakened:
  - {params: {suspended: stops}, title: the stop may come late, violated: [no-stale-write]}
  - {params: {session: recreated}, title: the holder goes on in a new session, violated: [no-stale-write]}
---
name: zkqueue-session-recreated
spec: zkqueue.murphi
title: ZooKeeper queue where the library silently opens a new session
family: queue
backend: ZooKeeper
products: ["client libraries that retry across sessions"]
params: {session: recreated, suspended: stops-in-time}
durations: {session-timeout: 40s}
faults: partition
verdict: unsafe
repairs:
  - {params: {session: keeps}, title: the client learns that its session has ended}
  - {params: {guard: reject-lower}, title: storage refuses a czxid lower than one it has seen}
---
name: zkqueue-old-path
spec: zkqueue.murphi
title: ZooKeeper queue where a client takes the node of its old session for its own
family: queue
backend: ZooKeeper
products: ["Apache Curator LeaderLatch before CURATOR-696"]
params: {lost: timer-keeps-node, guard: reject-lower}
durations: {session-timeout: 40s}
faults: partition=1
verdict: unsafe
repairs:
  - {params: {lost: timer}, title: the client looks whose session the node belongs to}
