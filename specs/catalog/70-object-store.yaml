---
name: object-store
aliases: [s3, gcs]
spec: object-store.murphi
title: Lock object with conditional writes
keywords: [stuck, deadlock, never released, If-None-Match]
family: single service
backend: Object stores
products: [Amazon S3, Google Cloud Storage]
not-applicable:
  clock-jump: {reason: the lock never expires, source: &file hashicorp/terraform internal/backend/remote-state/s3/client.go}
  renewal-stops: {reason: the lock is never renewed, source: *file, unless: {takeover: expired}}
conditions:
  - {when: {guard: reject-lower}, assumes: "a release marks the object as free and keeps its counter, instead of deleting it"}
refuses:
  outage: "a lock without expiry outlasts any outage, and a lease depends on how your own code retries a renewal"
verdict: unsafe
assumes: {that: the server enforces preconditions, unless: {conditional: ignored}}
caveats:
  - {kind: precondition, when: {takeover: expired, guard: none}, assumes: "your own code renews the lease (--renew), as the SDK does not"}
token: "Keep the token's counter in the lock object. Never delete it: acquire, renew and mark it as free with If-Match (GCS: ifGenerationMatch)."
repairs:
  - {params: {takeover: expired, guard: reject-lower}, title: "take over expired locks, and fence the writes with a counter in the lock object. Never delete it: acquire, renew and mark it as free with If-Match (GCS: ifGenerationMatch)"}
  - {params: {guard: reject-lower}, title: "storage checks a counter in the lock object. Never delete it: acquire, renew and mark it as free with If-Match (GCS: ifGenerationMatch)"}
  - {params: {conditional: enforced}, title: use a server that enforces preconditions}
  - {params: {acquire: if-none-match}, title: "create the object with If-None-Match, and replace it only with If-Match (GCS: ifGenerationMatch for both)"}
  - {params: {release: if-match}, title: "put a new ID in the object for each grant, and release with If-Match (GCS: ifGenerationMatch). If it has the token's counter, mark it as free instead of deleting it"}
  - {params: {retry: checks-owner}, title: read the lock ID back when a retry fails}
takeover:
  waits:
    - {within: LEASE_DURATION}
    - {when: {takeover: never}, never: true}
    - {after: [exit], within: 0s}
---
name: object-store-lease
spec: object-store.murphi
title: Lease on the blob that is written
family: single service
backend: Object stores
products: [Azure blob leases]
params: {takeover: expired, guard: in-store}
durations: {lease-duration: 60s}
not-applicable: {clock-jump: null, renewal-stops: null}
verdict: safe
assumes: {that: every write goes to the leased blob and carries the lease ID}
weakened:
  - {params: {guard: none}, title: storage accepts every write, violated: [no-stale-write]}
limits:
  - {flag: lease-duration, min: 15s, max: 60s, refused: "Azure rejects this lease; it allows 15s to 60s, or -1 for no expiry"}
takeover: &azure
  assumes: an expired lease can block a new one for a minute, as Azure documents
  waits:
    - {after: [kill, machine], unless: {takeover: never}, within: LEASE_DURATION + 1m}
---
name: azure-blob-lease
aliases: [azure]
base: object-store
title: Azure blob lease that guards other data
versions: Blob service REST API 2012-02-12 and later
params: {takeover: expired}
durations: {lease-duration: 60s}
not-applicable: {clock-jump: null, renewal-stops: null}
verdict: unsafe
recipe: version-check
language: java
token: Increment a counter in the leased blob, with a lease ID that is new for each grant, and never delete that blob.
repairs:
  - {params: {guard: in-store}, title: "write only to the leased blob, with a lease ID that is new for each grant"}
  - {params: {guard: reject-lower}, title: storage checks a counter in the leased blob}
limits:
  - {flag: lease-duration, min: 15s, max: 60s, refused: "Azure rejects this lease; it allows 15s to 60s, or -1 for no expiry"}
takeover: *azure
---
name: terraform
omit: [lease-duration, renew]
base: object-store
title: Terraform state lock on S3
keywords: [stuck, deadlock, never released, force-unlock]
versions: Terraform 1.15 with use_lockfile
run-against: Terraform 1.15.5
params: {release: get-then-delete, retry: gives-up}
sources:
  release: &file hashicorp/terraform internal/backend/remote-state/s3/client.go
  retry: *file
cannot-change: [takeover, guard, release, retry]
verdict: unsafe
remark: Terraform has no setting for expiry, fencing or a conditional delete.
replacement: {title: "serialize the runs in your CI system, so that no two overlap"}
remedies: {recoverable: "Make sure that the run which holds the lock has ended, and then free it with terraform force-unlock."}
repairs:
  - {params: {takeover: expired, guard: reject-lower, release: if-match}, title: "change Terraform itself: expire locks, fence the writes, and mark the object as free with If-Match"}
caveats:
  - {kind: assumed, unless: {takeover: never, guard: none, release: get-then-delete, retry: gives-up}, text: "Terraform has no such setting, so SAFE assumes that you change its code."}
# With -lock-timeout, a waiter doubles its delay from 1s to 16s.
takeover: {retry: 16s}
