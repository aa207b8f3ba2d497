pg-advisory:
  - {verdict: unsafe, violated: [no-stale-write], length: 9, states: 22367, transitions: 151385, depth: 40, seconds: 0.1}
  - {faults: none, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 24, transitions: 42, depth: 10, unreached: [a late write is attempted]}
  - {faults: delay, verdict: safe, states: 21, transitions: 34, depth: 10, unreached: [a late write is attempted]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 10, states: 1238, transitions: 4042, depth: 33}
  - {faults: crash, verdict: unsafe, violated: [no-stale-write], length: 10, states: 136, transitions: 414, depth: 31}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write], length: 9, states: 350, transitions: 953, depth: 27}
  - {faults: failover, verdict: unsafe, violated: [no-stale-write], length: 9, states: 350, transitions: 953, depth: 27}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 9, states: 350, transitions: 953, depth: 27}
  - {faults: crash, properties: [mutual-exclusion], verdict: safe, states: 136, transitions: 414, depth: 31}
  - {faults: partition, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 6, states: 1238, transitions: 4042, depth: 33}
  - {faults: restart, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 5, states: 350, transitions: 953, depth: 27}
  - {faults: failover, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 5, states: 350, transitions: 953, depth: 27}
  - {faults: none, params: {pooler: session}, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, params: {pooler: session}, verdict: safe, states: 24, transitions: 42, depth: 10, unreached: [a late write is attempted]}
  - {faults: none, params: {pooler: transaction, scope: transaction}, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: none, params: {nesting: balanced}, verdict: safe, states: 22, transitions: 35, depth: 10, unreached: [a late write is attempted]}
  - {faults: none, params: {nesting: unbalanced}, verdict: unsafe, violated: [recoverable], length: 3, states: 56, transitions: 80, depth: 15}
  - {faults: none, params: {nesting: unbalanced, scope: transaction}, verdict: safe, states: 22, transitions: 35, depth: 10, unreached: [a late write is attempted]}
  - {params: {guard: reject-lower}, verdict: safe, states: 12851, transitions: 87123, depth: 28}

pg-advisory-same-session:
  - {verdict: safe, states: 14975, transitions: 99621, depth: 28, seconds: 0.1}
  - {faults: none, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 24, transitions: 42, depth: 10, unreached: [a late write is attempted]}
  - {faults: delay, verdict: safe, states: 21, transitions: 34, depth: 10, unreached: [a late write is attempted]}
  - {faults: partition, verdict: safe, states: 1000, transitions: 3153, depth: 22}
  - {faults: crash, verdict: safe, states: 82, transitions: 249, depth: 19}
  - {faults: restart, verdict: safe, states: 278, transitions: 730, depth: 18}
  - {faults: failover, verdict: safe, states: 278, transitions: 730, depth: 18}
  - {faults: reap, verdict: safe, states: 278, transitions: 730, depth: 18}

pg-advisory-pooled:
  - {verdict: unsafe, violated: [no-stale-write, recoverable], length: 8, states: 461, transitions: 1212, depth: 25, seconds: 0.1}
  - {faults: none, verdict: unsafe, violated: [no-stale-write, recoverable], length: 8, states: 461, transitions: 1212, depth: 25}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, no-wrong-release, recoverable], length: 8, states: 1577, transitions: 5312, depth: 26}
  - {faults: failover, verdict: unsafe, violated: [no-stale-write, no-wrong-release, recoverable], length: 8, states: 1577, transitions: 5312, depth: 26}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write, no-wrong-release, recoverable], length: 8, states: 1577, transitions: 5312, depth: 26}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write, recoverable], length: 8, states: 1445, transitions: 4226, depth: 26}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write, recoverable], length: 8, states: 1081, transitions: 2957, depth: 26}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write, recoverable], length: 8, states: 1445, transitions: 4854, depth: 26}
  - {faults: crash, verdict: unsafe, violated: [no-stale-write, recoverable], length: 8, states: 1106, transitions: 4899, depth: 30}
