---
name: patroni
spec: patroni.murphi
title: Patroni's leader key for PostgreSQL
keywords: [split brain, two leaders]
family: single service
backend: SQL databases
products: [Patroni]
versions: Patroni 4.1
run-against: Patroni 4.1.5 with etcd 3.4
durations: {ttl: 30s, loop-wait: 10s, retry-timeout: 10s, safety-margin: 5s}
sources:
  ttl: &file patroni/patroni patroni/config.py
  loop-wait: *file
  retry-timeout: *file
  safety-margin: patroni/patroni docs/watchdog.rst
conditions:
  - {assumes: "the DCS is etcd and keeps its data, and failsafe_mode is off"}
refuses:
  workload: &no-data "it chooses the primary server, and guards no job's data"
  reads: *no-data
  guard: *no-data
  write-timeout: *no-data
  renew: "its interval is --loop_wait, which also paces the replicas"
verdict: unsafe
remark: A watchdog does not cover a pause between acquiring the key and promoting, or a frozen machine; see --faults pause,freeze.
remark-suggests: [pause, freeze]
notes:
  - A partition is UNSAFE for arbitrary timing because PostgreSQL may stop too late. Use --timing bounded with --shutdown to check your durations.
  - The default watchdog mode, automatic, runs without a watchdog if /dev/watchdog is not accessible.
  - Clock jumps and failovers of the DCS depend on the store. See etcd, consul, zkqueue and k8s-lease.
caveats:
  # etcd advises at most seven members.
  - kind: assumed
    below: {retry-timeout: 7s}
    given: {etcd-round: false}
    assumes: etcd has no more addresses than retry_timeout has seconds
    text: Each further one delays the demotion, so give their number with --etcd-addresses.
  - kind: assumed
    below: {retry-timeout: 7s}
    given: {etcd-round: true}
    assumes: "--etcd-addresses also counts each address that etcd advertises and hosts does not list"
repairs:
  - {params: {watchdog: "on"}, title: "provide a watchdog device, and set watchdog.mode to required"}
limits:
  - {flag: ttl, min: 20s}
  - {flag: retry-timeout, min: 3s}
takeover:
  retry: "max(1s, min(LOOP_WAIT, TTL - 2*RETRY_TIMEOUT))"
  waits:
    - {after: [exit], within: 0s}
