k8s-lease:
  - {verdict: unsafe, violated: [no-stale-write], length: 13, states: 9053, transitions: 54406, depth: 54, seconds: 0.2}
  - {faults: none, verdict: safe, states: 73, transitions: 186, depth: 17, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 73, transitions: 230, depth: 14, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: safe, states: 73, transitions: 186, depth: 17, unreached: [a late write is attempted]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 13, states: 9053, transitions: 39450, depth: 63}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 12, states: 21437, transitions: 123372, depth: 58}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 13, states: 3247, transitions: 16095, depth: 62}
  - {faults: none, properties: [mutual-exclusion], verdict: safe, states: 73, transitions: 186, depth: 17, unreached: [a late write is attempted]}
  - {faults: crash, properties: [mutual-exclusion], verdict: safe, states: 73, transitions: 230, depth: 14, unreached: [a late write is attempted]}
  - {faults: pause, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 8, states: 9053, transitions: 39450, depth: 63}
  - {faults: partition, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 9, states: 3247, transitions: 16095, depth: 62}
  - {faults: delay, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 8, states: 21437, transitions: 123372, depth: 58}
  - {faults: none, params: {release: after-stop}, verdict: safe, states: 70, transitions: 168, depth: 16, unreached: [a late write is attempted]}
  - {faults: pause, params: {release: after-stop}, verdict: unsafe, violated: [no-stale-write], length: 13, states: 9655, transitions: 40199, depth: 60}
  - {faults: clock-jump, params: {clock: wall}, verdict: unsafe, violated: [no-stale-write], length: 11, states: 3986, transitions: 19122, depth: 51}
  - {faults: clock-jump, params: {clock: renew-time}, verdict: unsafe, violated: [no-stale-write], length: 11, states: 3986, transitions: 19122, depth: 51}
  - {faults: none, params: {update: unconditional}, verdict: unsafe, violated: [no-stale-write], length: 10, states: 3098, transitions: 14002, depth: 54}
  - {faults: none, params: {release: after-stop, release-check: cached-holder}, verdict: safe, states: 70, transitions: 168, depth: 16, unreached: [a late write is attempted]}
  - {faults: pause, params: {release: after-stop, release-check: cached-holder}, verdict: unsafe, violated: [no-stale-write, no-wrong-release], length: 13, states: 20029, transitions: 84244, depth: 60}

k8s-lease-fencing:
  - {verdict: safe, states: 18529, transitions: 142738, depth: 43, seconds: 0.1}
  - {faults: none, verdict: safe, states: 73, transitions: 186, depth: 17, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 5214, transitions: 22810, depth: 47}
  - {faults: delay, verdict: safe, states: 12477, transitions: 71891, depth: 41}
  - {faults: partition, verdict: safe, states: 1895, transitions: 9406, depth: 46}
  - {faults: crash, verdict: safe, states: 73, transitions: 230, depth: 14, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: safe, states: 73, transitions: 186, depth: 17, unreached: [a late write is attempted]}

k8s-lease-early-release:
  - {verdict: unsafe, violated: [no-stale-write], length: 12, states: 1637, transitions: 6199, depth: 50, seconds: 0.1}
  - {faults: none, verdict: unsafe, violated: [no-stale-write], length: 12, states: 1637, transitions: 6199, depth: 50}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 12, states: 14276, transitions: 62755, depth: 53}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 12, states: 27306, transitions: 153387, depth: 55}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 12, states: 4663, transitions: 22861, depth: 51}
  - {faults: crash, verdict: unsafe, violated: [no-stale-write], length: 12, states: 1637, transitions: 8097, depth: 48}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write], length: 12, states: 1637, transitions: 6199, depth: 50}
