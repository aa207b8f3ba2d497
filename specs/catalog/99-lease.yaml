name: lease
spec: lease.murphi
title: LEASE(K,R), for comparing model checkers
family: reference
backend: Reference model
refuses:
  workload: &benchmark "it is a benchmark for model checkers; for a real lease, check ttl"
  reads: *benchmark
  write-timeout: *benchmark
  renew: *benchmark
  pause: *benchmark
  outage: *benchmark
  max-failover: *benchmark
  guard compare-version: *benchmark
verdict: safe
weakened:
  - {params: {guard: none}, title: storage checks nothing, violated: [no-stale-write]}
