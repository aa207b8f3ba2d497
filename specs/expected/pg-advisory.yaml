pg-advisory:
  - {verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write]}
  - {faults: crash, verdict: unsafe, violated: [no-stale-write]}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write]}
  - {faults: failover, verdict: unsafe, violated: [no-stale-write]}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write]}
  - {faults: crash, properties: [mutual-exclusion], verdict: safe}
  - {faults: partition, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: restart, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: failover, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: none, params: {pooler: session}, verdict: safe}
  - {faults: pause, params: {pooler: session}, verdict: safe}
  - {faults: none, params: {pooler: transaction, scope: transaction}, verdict: safe}
  - {faults: none, params: {nesting: balanced}, verdict: safe}
  - {faults: none, params: {nesting: unbalanced}, verdict: unsafe, violated: [recoverable]}
  - {faults: none, params: {nesting: unbalanced, scope: transaction}, verdict: safe}
  - {params: {guard: reject-lower}, verdict: safe}

pg-advisory-same-session:
  - {verdict: safe}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: restart, verdict: safe}
  - {faults: failover, verdict: safe}
  - {faults: reap, verdict: safe}

pg-advisory-pooled:
  - {verdict: unsafe, violated: [no-stale-write, recoverable]}
  - {faults: none, verdict: unsafe, violated: [no-stale-write, recoverable]}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, no-wrong-release, recoverable]}
  - {faults: failover, verdict: unsafe, violated: [no-stale-write, no-wrong-release, recoverable]}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write, no-wrong-release, recoverable]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write, recoverable]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write, recoverable]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write, recoverable]}
  - {faults: crash, verdict: unsafe, violated: [no-stale-write, recoverable]}
