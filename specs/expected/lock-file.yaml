lock-file:
  - {verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, params: {break: two-step}, verdict: safe}
  - {faults: crash, params: {break: two-step}, verdict: unsafe, violated: [no-stale-write]}
  - {faults: pause, params: {release: blind}, verdict: unsafe, violated: [no-stale-write, no-wrong-release]}
  - {faults: none, params: {refresh: "off"}, verdict: unsafe, violated: [no-stale-write]}
  - {params: {fence: watchdog}, verdict: safe}
  - {faults: clock-jump, params: {fence: watchdog}, verdict: unsafe, violated: [no-stale-write]}

lock-file-fenced:
  - {verdict: safe}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: clock-jump, verdict: safe}
  - {properties: [mutual-exclusion], verdict: safe}
