---
name: lock-file
spec: lock-file.murphi
title: Lock file or job with a stale time
family: single service
backend: File systems
products: [lock files, job reapers]
durations: {stale: 10s}
conditions:
  - {assumes: file operations are atomic and visible to all clients at once}
  - {when: {guard: reject-lower}, assumes: "the lock and its number are issued in one step, which a file system cannot do"}
refuses:
  outage: it depends on whether the file system blocks or fails a refresh
verdict: unsafe
repairs:
  - {params: {fence: breaker}, title: stop the old holder and discard its writes in flight before breaking its lock}
  - {params: {fence: watchdog}, title: "a watchdog resets a holder that does not refresh, and discards its writes in flight"}
  - {params: {break: atomic}, title: check and remove a stale file in one operation}
  - {params: {release: compare}, title: remove only the client's own file}
  - {params: {refresh: "on"}, title: refresh the file while working}
takeover:
  waits:
    - {within: STALE}
    - {after: [exit], within: 0s}
    - {after: [kill, machine], when: {fence: breaker}, within: STALE, plus: the time to fence the old holder}
---
name: lock-file-fenced
spec: lock-file.murphi
title: The breaker stops the old holder first
family: single service
backend: File systems
params: {fence: breaker}
durations: {stale: 10s}
verdict: safe
assumes: {that: fencing also discards the old holder's writes in flight}
weakened:
  - {params: {fence: never}, title: the old holder keeps running, violated: [no-stale-write]}
  - {params: {break: two-step}, title: a second breaker removes the new file, violated: [no-stale-write, no-wrong-release]}
---
name: proper-lockfile
base: lock-file
title: proper-lockfile for Node.js
versions: proper-lockfile 4
language: javascript
run-against: proper-lockfile 4.1.2
params: {break: two-step, release: blind}
durations: {stale: 10s}
sources:
  stale: &file moxystudio/node-proper-lockfile lib/lockfile.js
  break: *file
  release: *file
omit: [safety-margin]
cannot-change: [fence, break, release]
replacement: {title: "no option makes it safe. Use it only to avoid duplicate work, and set stale well above your longest pause"}
verdict: unsafe
repairs:
  - {params: {fence: breaker, break: atomic}, title: "change the library itself: stop the old holder, then break its lock atomically"}
limits:
  - {flag: stale, min: 2s}
  - {flag: update, min: 1s, max: STALE/2}
caveats:
  - {kind: assumed, unless: {fence: never, break: two-step, release: blind, guard: none|compare-version}, text: "proper-lockfile has no such setting, so SAFE assumes that you change its code."}
takeover:
  # To probe the file system's precision, it dates a new lock up to 1.005s ahead.
  waits:
    - {after: [kill, machine], unless: {fence: breaker}, within: STALE + 1.005s}
