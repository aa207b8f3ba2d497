---
name: semaphore
spec: semaphore.murphi
title: Counting semaphore with expiring permits
family: shared
backend: Any store
products: [Redisson RPermitExpirableSemaphore]
durations: {ttl: 30s}
verdict: unsafe
assumes: {that: the work finishes within the lease}
repairs:
  - {params: {expiry: lease}, title: give each permit a lease that ends with its release}
  - {params: {expiry: never}, title: do not let permits expire}
  - {params: {release: by-id}, title: release a permit by its ID}
