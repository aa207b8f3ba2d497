lease:
  - {params: {rounds: "1"}, verdict: safe, states: 52, transitions: 133, depth: 8}
  - {params: {rounds: "1", guard: none}, verdict: unsafe, violated: [no-stale-write], length: 7, states: 58, transitions: 142, depth: 9}
  - {verdict: safe, states: 73, transitions: 245, depth: 11, seconds: 0.1}
  - {params: {clients: "3"}, verdict: safe, states: 268, transitions: 1334, depth: 15, seconds: 0.1}
  - {faults: none, verdict: safe, states: 53, transitions: 125, depth: 11}
  - {faults: crash, verdict: safe, states: 73, transitions: 245, depth: 11}
