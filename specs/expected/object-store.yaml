object-store:
  - {verdict: unsafe, violated: [recoverable], length: 2, states: 33, transitions: 78, depth: 10, seconds: 0.1}
  - {faults: none, verdict: safe, states: 14, transitions: 20, depth: 10, unreached: [a late write is attempted]}
  - {faults: crash, verdict: unsafe, violated: [recoverable], length: 2, states: 19, transitions: 32, depth: 10}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 9, states: 350, transitions: 953, depth: 27}
  - {faults: pause, verdict: safe, states: 24, transitions: 42, depth: 10, unreached: [a late write is attempted]}
  - {faults: delay, verdict: safe, states: 21, transitions: 34, depth: 10, unreached: [a late write is attempted]}
  - {faults: partition, verdict: safe, states: 24, transitions: 47, depth: 10, unreached: [a late write is attempted]}
  - {faults: loss, verdict: safe, states: 16, transitions: 24, depth: 10, unreached: [a late write is attempted]}
  - {faults: none, params: {conditional: ignored}, verdict: unsafe, violated: [no-stale-write, no-wrong-release], length: 8, states: 411, transitions: 949, depth: 25}
  - {faults: none, params: {acquire: head-then-put}, verdict: unsafe, violated: [no-stale-write], length: 10, states: 266, transitions: 588, depth: 31}
  - {faults: loss, params: {retry: gives-up}, verdict: unsafe, violated: [recoverable], length: 2, states: 18, transitions: 24, depth: 10}
  - {faults: pause, params: {release: get-then-delete}, verdict: safe, states: 30, transitions: 51, depth: 12, unreached: [a late write is attempted]}
  - {faults: reap, params: {release: get-then-delete}, verdict: unsafe, violated: [no-stale-write, no-wrong-release], length: 9, states: 1133, transitions: 3030, depth: 31}
  - {faults: crash, params: {takeover: expired}, verdict: safe, states: 19, transitions: 42, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, params: {takeover: expired}, verdict: unsafe, violated: [no-stale-write], length: 11, states: 1081, transitions: 3050, depth: 33}

object-store-lease:
  - {verdict: safe, states: 5089, transitions: 30056, depth: 32, seconds: 0.1}
  - {faults: none, verdict: safe, states: 14, transitions: 27, depth: 10, unreached: [a late write is attempted]}
  - {faults: pause, verdict: safe, states: 739, transitions: 2036, depth: 22}
  - {faults: delay, verdict: safe, states: 1336, transitions: 4530, depth: 22}
  - {faults: partition, verdict: safe, states: 1000, transitions: 3250, depth: 22}
  - {faults: crash, verdict: safe, states: 19, transitions: 42, depth: 10, unreached: [a late write is attempted]}
  - {faults: loss, verdict: safe, states: 16, transitions: 33, depth: 10, unreached: [a late write is attempted]}
  - {faults: reap, verdict: safe, states: 278, transitions: 803, depth: 18}
