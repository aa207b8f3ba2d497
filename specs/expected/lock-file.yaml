lock-file:
  - {verdict: unsafe, violated: [no-stale-write], length: 11, states: 4367, transitions: 25269, depth: 44, seconds: 0.1}
  - {faults: none, verdict: safe, states: 9, transitions: 20, depth: 6, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 59, transitions: 192, depth: 14, unreached: [a late write is attempted]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 11, states: 586, transitions: 2155, depth: 31}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 10, states: 796, transitions: 3318, depth: 31}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 10, states: 586, transitions: 2315, depth: 29}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write], length: 9, states: 180, transitions: 638, depth: 23}
  - {faults: none, params: {break: two-step}, verdict: safe, states: 9, transitions: 20, depth: 6, unreached: [a late write is attempted]}
  - {faults: crash, params: {break: two-step, guard: reject-lower}, verdict: unsafe, violated: [no-wrong-release], length: 8, states: 647, transitions: 2825, depth: 34}
  - {faults: crash, params: {break: two-step}, verdict: unsafe, violated: [no-stale-write, no-wrong-release], length: 13, states: 1121, transitions: 4894, depth: 45}
  - {faults: pause, params: {release: blind}, verdict: unsafe, violated: [no-stale-write, no-wrong-release], length: 11, states: 1171, transitions: 4308, depth: 31}
  - {faults: none, params: {refresh: "off"}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 172, transitions: 455, depth: 23}
  - {params: {fence: watchdog}, verdict: safe, states: 137, transitions: 610, depth: 16, unreached: [a late write is attempted]}
  - {faults: clock-jump, params: {fence: watchdog}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 180, transitions: 638, depth: 23}

lock-file-fenced:
  - {verdict: safe, states: 508, transitions: 2528, depth: 20, seconds: 0.1, unreached: [a late write is attempted]}
  - {faults: none, verdict: safe, states: 9, transitions: 20, depth: 6, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 294, transitions: 1043, depth: 18, unreached: [a late write is attempted]}
  - {faults: delay, verdict: safe, states: 204, transitions: 723, depth: 17, unreached: [a late write is attempted]}
  - {faults: partition, verdict: safe, states: 341, transitions: 1231, depth: 17, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 114, transitions: 400, depth: 17, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: safe, states: 100, transitions: 306, depth: 13, unreached: [a late write is attempted]}
  - {properties: [mutual-exclusion], verdict: safe, states: 508, transitions: 2528, depth: 20, unreached: [a late write is attempted]}
