---
name: cron-lock
spec: cron-lock.murphi
title: Scheduled job that must run only once
keywords: [runs twice, duplicate job]
family: single service
backend: SQL databases
products: [ShedLock lockAtLeastFor]
conditions:
  - {when: {key: job}, assumes: "the database's clock times the lock, and the job ends before lockAtMostFor"}
refuses:
  workload: &no-data "it only decides whether a job runs twice; for the job's data and its lease, check shedlock-jdbc"
  reads: *no-data
  guard: *no-data
  write-timeout: *no-data
  renew: *no-data
  pause: *no-data
  outage: *no-data
verdict: unsafe
notes:
  - lockAtLeastFor is a matter of durations, so it takes effect only with --timing bounded.
repairs:
  - {params: {key: firing}, title: "insert a unique row per scheduled time, run the job only once that has committed, and keep the row"}
takeover:
  waits:
    - {unknown: "this model has no expiry; see shedlock-jdbc"}
