name: lease
spec: lease.murphi
title: LEASE(K,R), for comparing model checkers
family: reference
backend: Reference model
verdict: safe
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
