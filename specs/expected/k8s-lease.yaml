k8s-lease:
  - {verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: clock-jump, verdict: safe}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, properties: [mutual-exclusion], verdict: safe}
  - {faults: crash, properties: [mutual-exclusion], verdict: safe}
  - {faults: pause, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: partition, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: delay, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion]}
  - {faults: none, params: {release: after-stop}, verdict: safe}
  - {faults: pause, params: {release: after-stop}, verdict: unsafe, violated: [no-stale-write]}
  - {faults: clock-jump, params: {clock: wall}, verdict: unsafe, violated: [no-stale-write]}
  - {faults: clock-jump, params: {clock: renew-time}, verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, params: {update: unconditional}, verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, params: {release: after-stop, release-check: cached-holder}, verdict: safe}
  - {faults: pause, params: {release: after-stop, release-check: cached-holder}, verdict: unsafe, violated: [no-stale-write, no-wrong-release]}

k8s-lease-fencing:
  - {verdict: safe}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: clock-jump, verdict: safe}

k8s-lease-early-release:
  - {verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, verdict: unsafe, violated: [no-stale-write]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write]}
  - {faults: crash, verdict: unsafe, violated: [no-stale-write]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write]}
