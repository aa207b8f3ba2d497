object-store:
  - {verdict: unsafe, violated: [recoverable]}
  - {faults: none, verdict: safe}
  - {faults: crash, verdict: unsafe, violated: [recoverable]}
  - {faults: reap, verdict: unsafe, violated: [no-stale-write]}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: loss, verdict: safe}
  - {faults: none, params: {conditional: ignored}, verdict: unsafe, violated: [no-stale-write, no-wrong-release]}
  - {faults: none, params: {acquire: head-then-put}, verdict: unsafe, violated: [no-stale-write]}
  - {faults: loss, params: {retry: gives-up}, verdict: unsafe, violated: [recoverable]}
  - {faults: pause, params: {release: get-then-delete}, verdict: safe}
  - {faults: reap, params: {release: get-then-delete}, verdict: unsafe, violated: [no-stale-write, no-wrong-release]}
  - {faults: crash, params: {takeover: expired}, verdict: safe}
  - {faults: pause, params: {takeover: expired}, verdict: unsafe, violated: [no-stale-write]}

object-store-lease:
  - {verdict: safe}
  - {faults: none, verdict: safe}
  - {faults: pause, verdict: safe}
  - {faults: delay, verdict: safe}
  - {faults: partition, verdict: safe}
  - {faults: crash, verdict: safe}
  - {faults: loss, verdict: safe}
  - {faults: reap, verdict: safe}
