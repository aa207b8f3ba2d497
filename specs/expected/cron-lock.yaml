cron-lock:
  - {verdict: unsafe, violated: [runs-once]}
  - {faults: none, verdict: unsafe, violated: [runs-once]}
  - {faults: clock-jump, verdict: unsafe, violated: [runs-once]}
  - {params: {key: firing}, verdict: safe}
  - {properties: [mutual-exclusion], verdict: safe}
