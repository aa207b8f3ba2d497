cron-lock:
  - {verdict: unsafe, violated: [runs-once], length: 4, states: 46, transitions: 67, depth: 10, seconds: 0.1}
  - {faults: none, verdict: unsafe, violated: [runs-once], length: 4, states: 10, transitions: 11, depth: 6}
  - {faults: clock-jump, verdict: unsafe, violated: [runs-once], length: 4, states: 46, transitions: 67, depth: 10}
  - {params: {key: firing}, verdict: safe, states: 26, transitions: 42, depth: 7}
  - {properties: [mutual-exclusion], verdict: safe, states: 46, transitions: 67, depth: 10}
