fenced-lock:
  - {verdict: unsafe, violated: [no-stale-write], length: 10, states: 37438, transitions: 251250, depth: 44, seconds: 0.2}
  - {faults: none, verdict: safe, states: 16, transitions: 41, depth: 9, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 26, transitions: 63, depth: 10, unreached: [a late write is attempted]}
  - {faults: loss, verdict: safe, states: 18, transitions: 47, depth: 9, unreached: [a late write is attempted]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 11, states: 1356, transitions: 4321, depth: 32}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 10, states: 2924, transitions: 11106, depth: 34}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 10, states: 1720, transitions: 6213, depth: 32}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 9, states: 477, transitions: 1721, depth: 26}
  - {faults: loss, params: {retry: new-id}, verdict: unsafe, violated: [recoverable], length: 2, states: 32, transitions: 74, depth: 10}

fenced-lock-checked:
  - {verdict: safe, states: 21612, transitions: 145354, depth: 31, seconds: 0.1}
  - {faults: none, verdict: safe, states: 16, transitions: 41, depth: 9, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 764, transitions: 2441, depth: 20}
  - {faults: delay, verdict: safe, states: 1680, transitions: 6413, depth: 21}
  - {faults: partition, verdict: safe, states: 976, transitions: 3545, depth: 20}
  - {faults: crash, verdict: safe, states: 26, transitions: 63, depth: 10, unreached: [a late write is attempted]}
  - {faults: loss, verdict: safe, states: 18, transitions: 47, depth: 9, unreached: [a late write is attempted]}
  - {faults: reap, verdict: safe, states: 272, transitions: 984, depth: 16}
  - {faults: pause, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 6, states: 764, transitions: 2441, depth: 20}
