---
name: k8s-lease
aliases: [kubernetes, k8s, client-go]
spec: k8s-lease.murphi
title: Leader election with a Lease (client-go)
family: single service
backend: Kubernetes
products: [client-go leaderelection]
durations: {lease-duration: 15s, renew-deadline: 10s, retry-period: 2s}
sources:
  lease-duration: &file kubernetes/client-go tools/leaderelection/leaderelection.go
  renew-deadline: *file
  retry-period: *file
faults: "pause,crash"
verdict: unsafe
notes:
  - A partition is UNSAFE for arbitrary timing because cancelled work may stop too late. Use --timing bounded with --shutdown to check your durations.
repairs:
  - {params: {guard: reject-lower}, title: storage checks leaseTransitions as a fencing token}
  - {params: {release: after-stop}, title: release only after the work has stopped}
  - {params: {release-check: current-holder}, title: check the holder in the record that the release replaces}
  - {params: {clock: monotonic}, title: time the Lease on the follower's monotonic clock}
  - {params: {update: conditional}, title: check the resourceVersion on takeover}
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
assumes: {that: the Lease is never deleted and each process has its own identity}
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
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
