row-lease:
  - {verdict: unsafe, violated: [no-stale-write], length: 11, states: 33347, transitions: 211691, depth: 46, seconds: 0.1}
  - {faults: none, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 19, transitions: 35, depth: 10, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 11, states: 1081, transitions: 2864, depth: 33}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 11, states: 905, transitions: 2316, depth: 33}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 11, states: 836, transitions: 2306, depth: 33}
  - {faults: clock-jump, params: {clock: client}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 214, transitions: 493, depth: 27}
  - {faults: none, params: {unlock: unchecked}, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, params: {unlock: unchecked}, verdict: unsafe, violated: [no-stale-write, no-wrong-release], length: 11, states: 2262, transitions: 6087, depth: 33}
  - {faults: none, params: {hold: overruns}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 269, transitions: 662, depth: 27}

row-lease-in-store:
  - {verdict: safe, states: 20651, transitions: 129925, depth: 32, seconds: 0.1}
  - {faults: none, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 739, transitions: 1919, depth: 22}
  - {faults: delay, verdict: safe, states: 611, transitions: 1540, depth: 22}
  - {faults: partition, verdict: safe, states: 564, transitions: 1525, depth: 22}
  - {faults: crash, verdict: safe, states: 19, transitions: 35, depth: 10, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
