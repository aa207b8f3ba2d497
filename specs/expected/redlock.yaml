redlock:
  - {faults: none, verdict: safe, states: 125, transitions: 529, depth: 13, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 19, states: 15988, transitions: 89311, depth: 68}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 20, states: 5957, transitions: 31903, depth: 64}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 17, states: 946, transitions: 4094, depth: 47}
  - {faults: loss, verdict: safe, states: 527, transitions: 3339, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 527, transitions: 3308, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: crash, verdict: safe, states: 282, transitions: 1719, depth: 15, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 18229, transitions: 113920, depth: 59}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 18229, transitions: 113920, depth: 59}
  - {verdict: unsafe, violated: [no-stale-write], length: 19, states: 271181, transitions: 2167535, depth: 68, seconds: 5}
  - {faults: "pause=1,clock-jump=1,restart=1", verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 399844, transitions: 2339174, depth: 72, note: "the three together"}
  - {faults: none, properties: [mutual-exclusion], verdict: safe, states: 125, transitions: 529, depth: 13, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: pause=1, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 15, states: 29794, transitions: 141809, depth: 72}
  - {faults: freeze=1, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 15, states: 29794, transitions: 141809, depth: 72}
  - {faults: delay=1, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 15, states: 2392, transitions: 10337, depth: 46}
  - {faults: clock-jump=1, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 13, states: 1149, transitions: 4981, depth: 40}
  - {faults: restart=1, properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 13, states: 1149, transitions: 4981, depth: 40}
  - {faults: loss=1, properties: [mutual-exclusion], verdict: safe, states: 386, transitions: 1968, depth: 16, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: crash=1, properties: [mutual-exclusion], verdict: safe, states: 398, transitions: 2018, depth: 15, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: none, params: {nodes: "3"}, verdict: safe, states: 55, transitions: 181, depth: 11, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: pause, params: {nodes: "3"}, verdict: unsafe, violated: [no-stale-write], length: 18, states: 7188, transitions: 28109, depth: 59}
  - {faults: delay, params: {nodes: "3"}, verdict: unsafe, violated: [no-stale-write], length: 17, states: 5288, transitions: 22836, depth: 55}
  - {faults: clock-jump, params: {nodes: "3"}, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 15, states: 3421, transitions: 15026, depth: 46}
  - {faults: restart, params: {nodes: "3"}, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 15, states: 3421, transitions: 15026, depth: 46}
  - {faults: none, params: {nodes: "7"}, verdict: safe, states: 234, transitions: 1214, depth: 15, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: none, params: {clients: "3", nodes: "3"}, verdict: safe, states: 85, transitions: 382, depth: 12, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {params: {clients: "3", nodes: "3"}, verdict: unsafe, violated: [no-stale-write], length: 17, states: 123829, transitions: 1080508, depth: 36, seconds: 1}
  - {faults: pause, params: {check: none}, verdict: unsafe, violated: [no-stale-write], length: 20, states: 22087, transitions: 103109, depth: 67, note: "not distinguished: without real time the check proves nothing"}
  - {faults: pause, params: {check: late-timer}, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72, note: "not distinguished"}
  - {faults: pause, params: {margin-sign: added}, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72, note: "not distinguished"}
  - {faults: none, properties: [no-orphan-key], verdict: safe, states: 125, transitions: 529, depth: 13, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: loss, properties: [no-orphan-key], verdict: unsafe, violated: [no-orphan-key], length: 4, states: 527, transitions: 3339, depth: 17, note: "a lost release"}
  - {faults: restart, params: {restart: delayed}, verdict: safe, states: 1502, transitions: 8510, depth: 23, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: none, params: {partial: leaves}, verdict: safe, states: 257, transitions: 1250, depth: 23, unreached: [second client acquires after expiry, two believers, a late write is attempted], note: "what is left there only costs time"}
  - {faults: none, params: {straggler: late}, verdict: safe, states: 3785, transitions: 23969, depth: 23, unreached: [second client acquires after expiry, two believers, a late write is attempted], note: "what is left there only costs time"}

redlock-clock-jump:
  - {verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 1149, transitions: 4981, depth: 40, seconds: 0.1}
  - {properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 13, states: 1149, transitions: 4981, depth: 40}
  - {faults: none, verdict: safe, states: 125, transitions: 529, depth: 13, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: restart=1, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 1149, transitions: 4981, depth: 40, note: "the same without a clock"}
  - {faults: loss, verdict: safe, states: 527, transitions: 3339, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 527, transitions: 3308, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 19, states: 15988, transitions: 89311, depth: 68}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 20, states: 5957, transitions: 31903, depth: 64}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 17, states: 946, transitions: 4094, depth: 47}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72}
  - {faults: crash, verdict: safe, states: 282, transitions: 1719, depth: 15, unreached: [second client acquires after expiry, two believers, a late write is attempted]}

redlock-replies-after-pause:
  - {verdict: unsafe, violated: [no-stale-write], length: 20, states: 19099, transitions: 86519, depth: 67, seconds: 0.2}
  - {properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 16, states: 19099, transitions: 86519, depth: 67}
  - {faults: none, verdict: safe, states: 125, transitions: 529, depth: 13, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay=1, verdict: unsafe, violated: [no-stale-write], length: 19, states: 2312, transitions: 9956, depth: 46, note: "the same by a delay"}
  - {faults: duplicate=1, verdict: unsafe, violated: [no-stale-write], length: 20, states: 1230, transitions: 5582, depth: 36}
  - {faults: reap=1, verdict: unsafe, violated: [no-stale-write], length: 17, states: 765, transitions: 3211, depth: 42}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 18229, transitions: 113920, depth: 59}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 18229, transitions: 113920, depth: 59}
  - {faults: loss, verdict: safe, states: 527, transitions: 3339, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition=1, verdict: unsafe, violated: [no-stale-write], length: 19, states: 2336, transitions: 10382, depth: 46}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 20, states: 18463, transitions: 85313, depth: 67}
  - {faults: crash, verdict: safe, states: 282, transitions: 1719, depth: 15, unreached: [second client acquires after expiry, two believers, a late write is attempted]}

redlock-pause-after-check:
  - {verdict: unsafe, violated: [no-stale-write], length: 20, states: 2121, transitions: 8697, depth: 65, seconds: 0.1}
  - {properties: [mutual-exclusion], verdict: unsafe, violated: [mutual-exclusion], length: 15, states: 2121, transitions: 8697, depth: 65}
  - {faults: none, verdict: safe, states: 125, transitions: 529, depth: 13, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 18229, transitions: 113920, depth: 59}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 18229, transitions: 113920, depth: 59}
  - {faults: loss, verdict: safe, states: 527, transitions: 3339, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 527, transitions: 3308, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 19, states: 15988, transitions: 89311, depth: 68}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 20, states: 5957, transitions: 31903, depth: 64}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 17, states: 946, transitions: 4094, depth: 47}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 20, states: 1857, transitions: 7730, depth: 65}
  - {faults: crash, verdict: safe, states: 282, transitions: 1719, depth: 15, unreached: [second client acquires after expiry, two believers, a late write is attempted]}

redlock-delayed-restart:
  - {verdict: safe, states: 1502, transitions: 8510, depth: 23, seconds: 0.1, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 18229, transitions: 113920, depth: 59}
  - {faults: "restart=1,clock-jump=1", verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 5180, transitions: 26081, depth: 41, note: "the wait is measured by a clock, too"}
  - {faults: none, verdict: safe, states: 125, transitions: 529, depth: 13, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: loss, verdict: safe, states: 527, transitions: 3339, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 527, transitions: 3308, depth: 17, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 19, states: 15988, transitions: 89311, depth: 68}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 20, states: 5957, transitions: 31903, depth: 64}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 17, states: 946, transitions: 4094, depth: 47}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 20, states: 28724, transitions: 140577, depth: 72}
  - {faults: crash, verdict: safe, states: 282, transitions: 1719, depth: 15, unreached: [second client acquires after expiry, two believers, a late write is attempted]}

redlock-no-release:
  - {verdict: safe, states: 257, transitions: 1250, depth: 23, seconds: 0.1, unreached: [second client acquires after expiry, two believers, a late write is attempted], note: "it costs others time, not safety"}
  - {properties: [no-orphan-key], verdict: unsafe, violated: [no-orphan-key], length: 3, states: 257, transitions: 1250, depth: 23}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 20, states: 75949, transitions: 410388, depth: 72, note: "as with the release"}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 39421, transitions: 251327, depth: 62}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 39421, transitions: 251327, depth: 62}
  - {faults: loss, verdict: safe, states: 527, transitions: 3339, depth: 21, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 527, transitions: 3308, depth: 22, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 19, states: 39957, transitions: 245573, depth: 68}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 20, states: 11986, transitions: 71126, depth: 67}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 17, states: 2025, transitions: 9859, depth: 50}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 20, states: 75949, transitions: 410388, depth: 72}
  - {faults: crash, verdict: safe, states: 282, transitions: 1719, depth: 23, unreached: [second client acquires after expiry, two believers, a late write is attempted]}

redlock-late-set:
  - {verdict: safe, states: 3785, transitions: 23969, depth: 23, seconds: 0.1, unreached: [second client acquires after expiry, two believers, a late write is attempted], note: "it costs others time, not safety"}
  - {properties: [no-orphan-key], verdict: unsafe, violated: [no-orphan-key], length: 3, states: 3785, transitions: 23969, depth: 23}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 20, states: 135689, transitions: 784850, depth: 77, note: "as with the release"}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 92152, transitions: 610738, depth: 62}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 17, states: 92152, transitions: 610738, depth: 62}
  - {faults: loss, verdict: safe, states: 5234, transitions: 40083, depth: 23, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 5234, transitions: 39942, depth: 23, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 19, states: 80397, transitions: 511585, depth: 74}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 20, states: 187908, transitions: 1404812, depth: 77}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 17, states: 11949, transitions: 73767, depth: 51}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 20, states: 135689, transitions: 784850, depth: 77}
  - {faults: crash, verdict: safe, states: 3920, transitions: 25989, depth: 23, unreached: [second client acquires after expiry, two believers, a late write is attempted]}

redlock-extend:
  - {verdict: safe, states: 1044, transitions: 4628, depth: 44, seconds: 0.1, unreached: [a late write is attempted], note: "an extension that compares finds out that the keys are gone"}
  - {faults: none, verdict: safe, states: 214, transitions: 914, depth: 18, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: pause, verdict: safe, states: 1044, transitions: 4628, depth: 44, unreached: [a late write is attempted]}
  - {faults: freeze, verdict: safe, states: 1044, transitions: 4628, depth: 44, unreached: [a late write is attempted]}
  - {faults: crash, verdict: safe, states: 418, transitions: 2549, depth: 20, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 29, states: 47026, transitions: 254981, depth: 95}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 30, states: 10837, transitions: 61442, depth: 91}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 27, states: 9287, transitions: 42523, depth: 75}
  - {faults: loss, verdict: safe, states: 930, transitions: 5615, depth: 21, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 930, transitions: 5584, depth: 21, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 27, states: 96722, transitions: 627724, depth: 89}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 27, states: 96722, transitions: 627724, depth: 89}

redlock-extend-reacquire:
  - {verdict: unsafe, violated: [no-stale-write], length: 34, states: 3844, transitions: 17328, depth: 90, seconds: 0.1}
  - {faults: none, verdict: safe, states: 214, transitions: 952, depth: 18, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write], length: 34, states: 3844, transitions: 17328, depth: 90}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write], length: 34, states: 3844, transitions: 17328, depth: 90}
  - {faults: crash, verdict: safe, states: 418, transitions: 2595, depth: 20, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write], length: 29, states: 116636, transitions: 686256, depth: 92}
  - {faults: duplicate, verdict: unsafe, violated: [no-stale-write], length: 30, states: 10837, transitions: 63076, depth: 91}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write], length: 27, states: 13489, transitions: 65493, depth: 73}
  - {faults: loss, verdict: safe, states: 930, transitions: 5745, depth: 20, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: partition, verdict: safe, states: 930, transitions: 5714, depth: 20, unreached: [second client acquires after expiry, two believers, a late write is attempted]}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 27, states: 112226, transitions: 828732, depth: 85}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion], length: 27, states: 112226, transitions: 828732, depth: 85}

redlock-blind-release:
  - {verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 23, states: 8088, transitions: 36699, depth: 65, seconds: 0.2, note: "who gives up releases at nodes that said no"}
  - {faults: none, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 23, states: 8088, transitions: 36699, depth: 65}
  - {faults: pause, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 20, states: 149098, transitions: 747322, depth: 79}
  - {faults: freeze, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 20, states: 149098, transitions: 747322, depth: 79}
  - {faults: crash, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 23, states: 35887, transitions: 238178, depth: 65}
  - {faults: delay, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 19, states: 110752, transitions: 616777, depth: 78}
  - {faults: duplicate=1, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 20, states: 78754, transitions: 401768, depth: 80}
  - {faults: reap=1, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 17, states: 20031, transitions: 93279, depth: 66}
  - {faults: loss, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 23, states: 128349, transitions: 1066741, depth: 76}
  - {faults: partition=1, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 23, states: 32406, transitions: 178006, depth: 73}
  - {faults: clock-jump, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 17, states: 23312, transitions: 143722, depth: 66}
  - {faults: restart, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 17, states: 23312, transitions: 143722, depth: 66}
  - {faults: none, params: {nodes: "3"}, verdict: unsafe, violated: [no-stale-write, grant-exclusion, no-wrong-release], length: 19, states: 1949, transitions: 6024, depth: 51}
