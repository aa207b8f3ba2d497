fenced-lock:
  - {verdict: unsafe, violated: [no-stale-write, recoverable], length: 9, states: 57833, transitions: 404083, depth: 40, seconds: 0.2}
  - {faults: none, verdict: safe, states: 36, transitions: 96, depth: 10, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 62, transitions: 168, depth: 11, unreached: [a late write is attempted]}
  - {faults: loss, verdict: unsafe, violated: [no-stale-write], length: 9, states: 734, transitions: 2558, depth: 26}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 11, states: 1518, transitions: 4702, depth: 32}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 10, states: 3158, transitions: 11632, depth: 34}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write, recoverable], length: 10, states: 2978, transitions: 10050, depth: 32}
  - {faults: partition, params: {failed-unlock: retries}, verdict: unsafe, violated: [no-stale-write], length: 10, states: 1902, transitions: 6676, depth: 32}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 9, states: 574, transitions: 1963, depth: 26}
  - {faults: loss, params: {retry: new-id}, verdict: unsafe, violated: [no-stale-write, recoverable], length: 9, states: 1327, transitions: 4678, depth: 28}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write], length: 9, states: 574, transitions: 1963, depth: 26}
  - {faults: failover, verdict: unsafe, violated: [no-stale-write, recoverable], length: 9, states: 2978, transitions: 11450, depth: 28}

fenced-lock-checked:
  - {verdict: safe, states: 22429, transitions: 156765, depth: 27, seconds: 0.1}
  - {faults: none, verdict: safe, states: 36, transitions: 96, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 860, transitions: 2672, depth: 20}
  - {faults: delay, verdict: safe, states: 1820, transitions: 6738, depth: 21}
  - {faults: partition, verdict: safe, states: 1084, transitions: 3826, depth: 20}
  - {faults: crash, verdict: safe, states: 62, transitions: 168, depth: 11, unreached: [a late write is attempted]}
  - {faults: loss, verdict: safe, states: 424, transitions: 1482, depth: 16}
  - {faults: reap, verdict: safe, states: 330, transitions: 1132, depth: 16}
  - {faults: pause, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 6, states: 860, transitions: 2672, depth: 20}
  - {faults: clock-jump, verdict: safe, states: 330, transitions: 1132, depth: 16}
  - {faults: failover, verdict: unsafe, violated: [no-stale-write], length: 9, states: 36783, transitions: 135863, depth: 39}
  - {faults: failover, params: {mode: cp}, verdict: safe, states: 1084, transitions: 4310, depth: 20}
