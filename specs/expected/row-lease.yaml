row-lease:
  - {verdict: unsafe, violated: [no-stale-write], length: 9, states: 33347, transitions: 228364, depth: 42, seconds: 0.1}
  - {faults: none, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 19, transitions: 35, depth: 10, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write], length: 9, states: 350, transitions: 953, depth: 27}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 11, states: 1081, transitions: 2864, depth: 33}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 11, states: 905, transitions: 2316, depth: 33}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 11, states: 836, transitions: 2306, depth: 33}
  - {faults: clock-jump, params: {clock: client}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 214, transitions: 493, depth: 27}
  - {faults: none, params: {unlock: unchecked}, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, params: {unlock: unchecked}, verdict: unsafe, violated: [no-stale-write, no-wrong-release], length: 11, states: 2262, transitions: 6087, depth: 33}
  - {faults: none, params: {hold: overruns}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 269, transitions: 662, depth: 27}
  - {faults: loss, verdict: safe, states: 17, transitions: 28, depth: 9, unreached: [a late write is attempted]}
  - {faults: failover, verdict: unsafe, violated: [no-stale-write], length: 9, states: 350, transitions: 953, depth: 27}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 9, states: 350, transitions: 953, depth: 27}
  - {faults: failover, params: {replication: synchronous}, verdict: safe, states: 14, transitions: 30, depth: 10, unreached: [a late write is attempted]}
  - {params: {guard: reject-lower}, verdict: safe, states: 19343, transitions: 132651, depth: 30}
  - {faults: failover, params: {guard: reject-lower}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 4677, transitions: 12826, depth: 43}
  - {faults: reap, params: {guard: reject-lower}, verdict: unsafe, violated: [no-stale-write], length: 9, states: 4677, transitions: 12826, depth: 43}
  - {faults: crash, params: {expiry: never}, verdict: unsafe, violated: [recoverable], length: 2, states: 19, transitions: 32, depth: 10}
  - {faults: loss, params: {expiry: never}, verdict: unsafe, violated: [recoverable], length: 2, states: 17, transitions: 25, depth: 10}
  - {faults: failover, params: {expiry: never}, verdict: unsafe, violated: [no-stale-write, recoverable], length: 9, states: 395, transitions: 1242, depth: 28}
  - {faults: pause, params: {expiry: never}, verdict: safe, states: 24, transitions: 42, depth: 10, unreached: [a late write is attempted]}
  - {faults: none, params: {expiry: never, row: missing}, verdict: unsafe, violated: [no-stale-write], length: 12, states: 163, transitions: 353, depth: 20}

row-lease-in-store:
  - {verdict: safe, states: 22499, transitions: 151164, depth: 35, seconds: 0.1}
  - {faults: none, verdict: safe, states: 16, transitions: 24, depth: 11, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 682, transitions: 1762, depth: 23, unreached: [a late write is attempted]}
  - {faults: delay, verdict: safe, states: 441, transitions: 1069, depth: 23, unreached: [a late write is attempted]}
  - {faults: partition, verdict: safe, states: 973, transitions: 2596, depth: 27}
  - {faults: crash, verdict: safe, states: 27, transitions: 47, depth: 12, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: safe, states: 202, transitions: 525, depth: 19, unreached: [a late write is attempted]}
  - {faults: loss, verdict: safe, states: 19, transitions: 32, depth: 11, unreached: [a late write is attempted]}
  - {faults: failover, verdict: unsafe, violated: [no-lost-write], length: 6, states: 379, transitions: 973, depth: 20}
  - {faults: reap, verdict: safe, states: 138, transitions: 334, depth: 18, unreached: [a late write is attempted]}
  - {faults: failover, params: {replication: synchronous}, verdict: safe, states: 23, transitions: 53, depth: 13, unreached: [a late write is attempted]}

row-lease-plain-check:
  - {verdict: unsafe, violated: [no-stale-write], length: 13, states: 44851, transitions: 284690, depth: 51, seconds: 0.1}
  - {faults: none, verdict: safe, states: 16, transitions: 24, depth: 11, unreached: [a late write is attempted]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 13, states: 1533, transitions: 4090, depth: 38}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 13, states: 955, transitions: 2324, depth: 38}
  - {faults: partition, verdict: unsafe, violated: [no-stale-write], length: 13, states: 1238, transitions: 3360, depth: 38}
  - {faults: crash, verdict: safe, states: 21, transitions: 41, depth: 12, unreached: [a late write is attempted]}
  - {faults: loss, verdict: safe, states: 19, transitions: 32, depth: 11, unreached: [a late write is attempted]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write], length: 11, states: 477, transitions: 1320, depth: 32}
  - {faults: failover, verdict: unsafe, violated: [no-lost-write], length: 6, states: 379, transitions: 973, depth: 20}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 11, states: 477, transitions: 1320, depth: 32}
