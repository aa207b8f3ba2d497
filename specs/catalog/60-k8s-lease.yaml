---
name: k8s-lease
aliases: [kubernetes, k8s, client-go, controller-runtime]
spec: k8s-lease.murphi
title: Leader election with a Lease (client-go)
keywords: [split brain, two leaders]
family: single service
backend: Kubernetes
products: [client-go leaderelection]
versions: client-go 0.34 to 0.37
run-against: client-go 0.36.0 and 0.37.1
durations: {lease-duration: 15s, renew-deadline: 10s, retry-period: 2s}
sources:
  lease-duration: &file kubernetes/client-go tools/leaderelection/leaderelection.go
  renew-deadline: *file
  retry-period: *file
faults: "pause,crash"
token: Give each term a new identity. Wrap the lock's Create and Update, and use the term's first leaseTransitions as the token.
not-applicable:
  clock-jump: {reason: client-go times the Lease on a monotonic clock, source: *file}
refuses:
  renew: its interval is --leader-elect-retry-period, which also paces the waiters and the retries
verdict: unsafe
recipe: version-check
notes:
  - A partition is UNSAFE for arbitrary timing because cancelled work may stop too late. Use --timing bounded with --shutdown to check your durations.
  - With ReleaseOnCancel, a leader that cannot renew releases before it cancels its work, and that call can take another RenewDeadline.
  - The release can empty a successor's Lease. For client-go 0.38, which fixes that, use --release-check current-holder.
repairs:
  - {params: {guard: reject-lower}, title: storage checks the leaseTransitions that the leader wrote when it acquired}
  - {params: {release: after-stop}, title: release only after the work has stopped}
  - {params: {release: never}, title: turn ReleaseOnCancel off}
  - {params: {identity: unique}, title: add a random suffix to the identity for each term}
  - {params: {release-check: current-holder}, title: "use client-go 0.38, whose release checks the current holder"}
  - {params: {clock: monotonic}, title: time the Lease on the follower's monotonic clock}
  - {params: {update: conditional}, title: check the resourceVersion on takeover}
caveats:
  - {kind: assumed, when: {release: after-stop}, assumes: the work stops before you cancel the context, text: Otherwise use --release before-stop.}
takeover:
  retry: 2.2*RETRY_PERIOD # a waiter sleeps for the period, plus a jitter of up to 1.2 times that
  waits:
    - {after: [exit], unless: {release: never}, within: 0s}
  shorten:
    - {after: [exit], when: {release: never}, option: ReleaseOnCancel, to: 2.2*RETRY_PERIOD, price: a partition can then leave two leaders}
---
name: k8s-lease-fencing
spec: k8s-lease.murphi
title: Storage checks leaseTransitions
family: single service
backend: Kubernetes
params: {guard: reject-lower}
durations: {lease-duration: 15s, renew-deadline: 10s, retry-period: 2s}
sources:
  lease-duration: &file kubernetes/client-go tools/leaderelection/leaderelection.go
  renew-deadline: *file
  retry-period: *file
verdict: safe
assumes: {that: "the Lease is never deleted, each term has its own identity, and the token is taken once"}
remark: client-go does not return leaseTransitions. Wrap the lock's Create and Update, and keep the number that started the term.
repairs:
  - {params: {release-check: current-holder}, title: "use client-go 0.38, whose release checks the current holder"}
  - {params: {token: acquired}, title: keep the number that started the term}
  - {params: {identity: unique}, title: add a random suffix to the identity for each term}
  - {params: {update: conditional}, title: check the resourceVersion on takeover}
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
  - {params: {token: reread}, title: the leader reads the token again, faults: pause=1, violated: [no-stale-write]}
---
name: k8s-lease-early-release
spec: k8s-lease.murphi
title: ReleaseOnCancel while the work still runs
family: single service
backend: Kubernetes
params: {release: before-stop}
durations: {lease-duration: 15s, renew-deadline: 10s, retry-period: 2s}
sources:
  lease-duration: &file kubernetes/client-go tools/leaderelection/leaderelection.go
  renew-deadline: *file
  retry-period: *file
faults: none
verdict: unsafe
repairs:
  - {params: {release: after-stop}, title: release only after the work has stopped}
