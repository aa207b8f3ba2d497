name: lease
spec: lease.murphi
title: LEASE(K,R), the small reference system for comparing engines
family: reference
backend: Reference model
params: {}
verdict: safe
weakened:
  - {params: {guard: none}, title: storage does not look at the token, violated: [no-stale-write]}
