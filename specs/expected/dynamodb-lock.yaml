dynamodb-lock:
  - {verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write]}
  - {faults: partition, properties: [mutual-exclusion], verdict: safe}
  - {faults: delay, properties: [mutual-exclusion], verdict: safe}
  - {faults: pause, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: delay, params: {holder-timer: response}, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: none, params: {holder-timer: response}, properties: [mutual-exclusion], verdict: safe}
  - {faults: delay, params: {waiter-timer: request}, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: none, params: {waiter-timer: request}, properties: [mutual-exclusion], verdict: safe}
  - {faults: partition, params: {on-unavailable: keeps-lock}, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: delay, params: {on-unavailable: keeps-lock}, properties: [mutual-exclusion], verdict: safe}

dynamodb-lock-in-store:
  - {verdict: safe}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: crash, verdict: safe}
