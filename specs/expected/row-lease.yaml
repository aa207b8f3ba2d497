row-lease:
  - {verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: clock-jump, verdict: safe}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write]}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write]}
  - {faults: clock-jump, params: {clock: client}, verdict: unsafe, violated: [no-stale-write]}
  - {faults: none, params: {unlock: unchecked}, verdict: safe}
  - {faults: pause, params: {unlock: unchecked}, verdict: unsafe, violated: [no-stale-write, no-wrong-release]}
  - {faults: none, params: {hold: overruns}, verdict: unsafe, violated: [no-stale-write]}

row-lease-in-store:
  - {verdict: safe}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: clock-jump, verdict: safe}
