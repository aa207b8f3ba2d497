name: redlock
spec: redlock.murphi
title: Redlock on independent nodes, no guard at the storage
family: quorum
backend: Redlock (several Redis nodes)
products: ["Redlock (Redis)", "redsync", "node-redlock", "Redisson RedissonRedLock", "RedLock.net"]
params: {}
properties: [no-stale-write, grant-exclusion, no-false-start, recoverable]
verdict: unsafe
repairs:
  - {params: {restart: delayed}, title: a node that restarts stays away until its keys have run out}
  - {params: {extend: owner}, title: the holder extends its keys before it writes}
---
name: redlock-clock-jump
spec: redlock.murphi
title: Redlock, one clock jumps (Kleppmann 2016, first counterexample)
family: quorum
backend: Redlock (several Redis nodes)
params: {}
faults: clock-jump=1
properties: [no-stale-write, grant-exclusion]
verdict: unsafe
repairs:
  - {params: {restart: delayed}, title: a node that restarts stays away until its keys have run out}
  - {params: {extend: owner}, title: the holder extends its keys before it writes}
  - {params: {nodes: "7"}, title: more nodes}
---
name: redlock-replies-after-pause
spec: redlock.murphi
title: Redlock, replies are read after a pause (Kleppmann 2016, second counterexample)
family: quorum
backend: Redlock (several Redis nodes)
params: {check: none, pauses: at-replies}
faults: pause=1
properties: [no-stale-write, grant-exclusion]
verdict: unsafe
---
name: redlock-pause-after-check
spec: redlock.murphi
title: Redlock, the holder stops after the check
family: quorum
backend: Redlock (several Redis nodes)
params: {pauses: after-check}
faults: pause=1
properties: [no-stale-write, grant-exclusion]
verdict: unsafe
repairs:
  - {params: {extend: owner}, title: the holder extends its keys before it writes}
---
name: redlock-delayed-restart
spec: redlock.murphi
title: Redlock, a node that restarts stays away for a time
family: quorum
backend: Redlock (several Redis nodes)
products: ["Redlock (Redis), crash recovery without persistence"]
params: {restart: delayed}
faults: restart
properties: [no-stale-write, grant-exclusion, no-false-start, recoverable]
verdict: safe
weakened:
  - {params: {restart: at-once}, title: a node that restarts answers at once, violated: [no-stale-write, grant-exclusion]}
---
name: redlock-no-release
spec: redlock.murphi
title: Redlock, a client without a majority keeps the keys that it got
family: quorum
backend: Redlock (several Redis nodes)
products: ["Redlock libraries that retry without a release"]
params: {partial: leaves}
faults: none
properties: [no-stale-write, grant-exclusion, no-false-start, recoverable]
verdict: safe
repairs:
  - {params: {partial: releases}, title: a client without a majority releases what it got}
weakened:
  - {replace: "replies(c) >= MAJORITY & !finds_late(c) ==>", with: "replies(c) >= MAJORITY - 1 & !finds_late(c) ==>", title: two nodes of five are taken for a majority, violated: [no-false-start]}
---
name: redlock-late-set
spec: redlock.murphi
title: Redlock, a request is applied after the release that followed it
family: quorum
backend: Redlock (several Redis nodes)
params: {straggler: late}
faults: none
properties: [no-stale-write, grant-exclusion, no-false-start, recoverable]
verdict: safe
repairs:
  - {params: {straggler: dropped}, title: a release arrives after the request that it follows}
weakened:
  - {replace: "replies(c) >= MAJORITY & !finds_late(c) ==>", with: "replies(c) >= MAJORITY - 1 & !finds_late(c) ==>", title: two nodes of five are taken for a majority, violated: [no-false-start]}
---
name: redlock-extend
spec: redlock.murphi
title: Redlock, the holder extends its keys after a stop, before it writes
family: quorum
backend: Redlock (several Redis nodes)
products: ["redsync Extend", "node-redlock extend", "redlock-rb"]
params: {extend: owner, pauses: after-check}
faults: pause
properties: [no-stale-write, grant-exclusion, no-false-start, recoverable]
verdict: safe
weakened:
  - {params: {extend: reacquire}, title: an extension takes keys anew that have run out, violated: [no-stale-write]}
  - {params: {pauses: anywhere}, title: the stop may also come after the extension, violated: [no-stale-write]}
---
name: redlock-extend-reacquire
spec: redlock.murphi
title: Redlock, an extension takes keys anew that have run out
family: quorum
backend: Redlock (several Redis nodes)
products: ["redlock-rb before its fix", "redsync with SetNX on extend"]
params: {extend: reacquire, pauses: after-check}
faults: pause
properties: [no-stale-write, grant-exclusion, no-false-start, recoverable]
verdict: unsafe
repairs:
  - {params: {extend: owner}, title: an extension prolongs only keys that still have its value}
---
name: redlock-blind-release
spec: redlock.murphi
title: Redlock, a release deletes the key whoever has it
family: quorum
backend: Redlock (several Redis nodes)
params: {release: blind}
faults: none
properties: [no-stale-write, grant-exclusion, no-false-start, no-wrong-release, recoverable]
verdict: unsafe
repairs:
  - {params: {release: compare}, title: a node compares the value before it drops its key}
