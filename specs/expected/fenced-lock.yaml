fenced-lock:
  - {verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: loss, verdict: safe}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write]}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write]}
  - {faults: loss, params: {retry: new-id}, verdict: unsafe, violated: [recoverable]}

fenced-lock-checked:
  - {verdict: safe}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: loss, verdict: safe}
  - {faults: reap, verdict: safe}
  - {faults: pause, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
