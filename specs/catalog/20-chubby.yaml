name: chubby
spec: chubby.murphi
title: Session lock whose lock-delay outlasts nothing, no guard at the storage
family: single service
backend: Chubby
products: ["Chubby"]
params: {renewal: checked}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a sequencer lower than one it has seen}
  - {params: {guard: in-store}, title: storage asks the cell in one step with the write}
  - {params: {lock-delay: hold}, title: the lock-delay outlasts the old hold}
  - {params: {jeopardy: stops}, title: a client whose own lease has ended stops working}
  - {params: {epoch: compared}, title: a master refuses what was meant for an earlier one}
  - {params: {lock-delay: messages}, title: the lock-delay outlasts the messages of the old hold}
---
name: chubby-sequencer
spec: chubby.murphi
title: Session lock whose sequencers storage compares with the newest seen
family: single service
backend: Chubby
products: ["Chubby with sequencers"]
params: {renewal: checked, guard: reject-lower}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
verdict: safe
repairs:
  - {params: {registers: shared}, title: both servers compare with the same mark}
  - {params: {reads: fenced}, title: reads carry the sequencer too}
weakened:
  - {params: {guard: none}, title: storage does not look at the sequencer, violated: [no-stale-write]}
  - {faults: "pause", params: {workload: two-resources, registers: first-only}, title: one of two servers does not look at the sequencer, violated: [no-stale-write, no-cross-resource-stale-write]}
---
name: chubby-in-store
spec: chubby.murphi
title: Session lock whose sequencers storage checks with the cell as it writes
family: single service
backend: Chubby
products: ["Chubby with storage that holds a session"]
params: {renewal: checked, guard: in-store}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
verdict: safe
repairs:
  - {params: {guard: in-store-sequence}, title: the step also compares the number of the write}
weakened:
  - {params: {guard: none}, title: storage does not look at the sequencer, violated: [no-stale-write]}
---
name: chubby-lock-delay-messages
spec: chubby.murphi
title: Session lock whose lock-delay outlasts all messages of the old hold
family: single service
backend: Chubby
products: ["Chubby with a lock-delay and no sequencers"]
params: {renewal: checked, lock-delay: messages}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
verdict: unsafe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a sequencer lower than one it has seen}
  - {params: {lock-delay: hold}, title: the lock-delay outlasts the old hold}
  - {params: {jeopardy: stops}, title: a client whose own lease has ended stops working}
---
name: chubby-lock-delay-hold
spec: chubby.murphi
title: Session lock whose lock-delay outlasts the old hold
family: single service
backend: Chubby
params: {renewal: checked, lock-delay: hold}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
verdict: safe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a sequencer lower than one it has seen}
  - {params: {new-master: knows}, title: a new master knows of the lock-delay}
weakened:
  - {params: {lock-delay: messages}, title: the lock-delay outlasts messages only, violated: [no-stale-write]}
  - {faults: "pause,failover", params: {new-master: forgets}, title: a new master does not know of the lock-delay, violated: [no-stale-write]}
---
name: chubby-quiesce
spec: chubby.murphi
title: Session lock, lock-delay outlasts messages, clients stop in jeopardy
family: single service
backend: Chubby
products: ["Chubby with applications that quiesce in jeopardy"]
params: {renewal: checked, lock-delay: messages, jeopardy: stops}
durations: {lease: 12s, renew: 7s, grace: 45s, locked: 60s}
faults: "delay,loss,crash"
verdict: safe
repairs:
  - {params: {guard: reject-lower}, title: storage refuses a sequencer lower than one it has seen}
  - {params: {lock-delay: hold}, title: the lock-delay outlasts the old hold}
weakened:
  - {params: {jeopardy: works-on}, title: a client in jeopardy works on, violated: [no-stale-write]}
  - {faults: "delay", params: {lock-delay: brief}, title: the lock-delay outlasts nothing, violated: [no-stale-write]}
---
name: consul
spec: chubby.murphi
title: Consul lock with a session and a lock-delay, no guard at the storage
family: single service
backend: Consul
products: ["Consul sessions and locks", "Vault on Consul"]
params: {renewal: checked, release: session, new-master: forgets, lock-delay: messages}
durations: {lease: 15s, renew: 7.5s, locked: 15s}
verdict: unsafe
repairs:
  - {params: {guard: in-store}, title: storage asks the cell in one step with the write}
  - {params: {guard: reject-lower}, title: storage refuses a lower number}
  - {params: {jeopardy: stops}, title: a holder that cannot renew stops}
---
name: consul-check-session
spec: chubby.murphi
title: Consul lock, each write is a transaction that checks the session
family: single service
backend: Consul
products: ["Vault on Consul, repaired"]
params: {renewal: checked, release: session, new-master: forgets, lock-delay: messages, guard: in-store}
durations: {lease: 15s, renew: 7.5s, locked: 15s}
verdict: safe
repairs:
  - {params: {release: compare}, title: the release belongs to one hold}
weakened:
  - {params: {guard: none}, title: the write does not check the session, violated: [no-stale-write]}
---
name: consul-lock-index
spec: chubby.murphi
title: Consul lock whose key is deleted with its session, LockIndex as token
family: single service
backend: Consul
products: ["Consul, behaviour delete"]
params: {renewal: checked, release: session, new-master: forgets, lock-delay: messages, guard: reject-lower, token: lock-index}
durations: {lease: 15s, renew: 7.5s, locked: 15s}
faults: pause
verdict: unsafe
repairs:
  - {params: {token: counter}, title: a number that outlives the key (ModifyIndex)}
