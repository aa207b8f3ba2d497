# Clients that wait for the lock.

- name: poll for the lock
  why: A waiter tries until the lock is free.
  needs: [owner]
  murphi:
    replace: [["runs(c, idle) &", "runs(c, waiting) &"]]
    before: waiting
    rules: |-
      rule "Request"  $step
        runs(c, idle) ==> begin phase[c] := waiting; note_request(c); end;
  go:
    replace: [["runs(s, phaseIdle) &&", "runs(s, phaseWaiting) &&"]]
    before: phaseWaiting
    steps: [[starts to wait, "runs(s, phaseIdle) && s.Observer.MayAcquire(c)", "$phase = phaseWaiting\ns.Observer.Request(c)"]]
  checks: [{flags: --fencing}]

- name: a queue that keeps the entry of a crashed waiter
  why: The service grants in order, and that entry stays at the head.
  always: true
  needs: [owner]
  murphi:
    like: [the grant's response is a step of its own]
    replace:
      - ["runs(c, idle) &", "phase[c] = queued & !has_stopped[c] & length > 0 & queue[1] = c &"]
      - ["role acquire ", ""]
      - ["note_grant(c);", "note_grant(c); dequeue(c);"]
    before: queued
    vars: |-
      queue: array [1..CLIENTS] of client;  --! owner service
      length: 0..CLIENTS;                   --! owner service
    start: "length := 0;"
    functions: |-
      procedure dequeue(c: client);
      var kept: 0..CLIENTS;
      begin
        kept := 0;
        for i: 1..CLIENTS do
          if i <= length & queue[i] != c then kept := kept + 1; queue[kept] := queue[i]; end;
        end;
        for i: 1..CLIENTS do if i > kept then undefine queue[i]; end; end;
        length := kept;
      end;
    rules: |-
      rule "Enqueue"  $step role acquire
        runs(c, idle) & !in_flight(c) ==>
      begin dequeue(c); length := length + 1; queue[length] := c; phase[c] := queued; note_request(c); end;
  go:
    like: [the grant's response is a step of its own]
    replace:
      - ["runs(s, phaseIdle) &&", "runs(s, phaseQueued) && s.Queue[0] == id &&"]
      - [$grant, "$grant\ndequeue(s)"]
      - ['"fmt"', "\"fmt\"\n\"slices\""]
      - ["reset := func", "dequeue := func(s *lockState) { _ = slices.DeleteFunc(s.Queue[:], func(x uint8) bool { return x == id }) }\nreset := func"]
    before: phaseQueued
    vars: Queue [lockClients]uint8
    steps:
      - - joins the queue
        - runs(s, phaseIdle) && s.Observer.MayAcquire(c)
        - "dequeue(s)\ns.Queue[slices.Index(s.Queue[:], 0)] = id\n$phase = phaseQueued\ns.Observer.Request(c)"
  checks:
    - {flags: --faults none}
    - {flags: --fencing --faults crash, violates: recoverable}

- name: a queue
  why: The service grants in order, and removes a crashed waiter. A client that has yet to hear of its grant has not finished.
  always: true
  needs: [owner]
  murphi: {like: [a queue that keeps the entry of a crashed waiter], replace: [[$crash, "$crash dequeue(c);"]]}
  go: {like: [a queue that keeps the entry of a crashed waiter], replace: [[$end, "$end\ndequeue(s)"]]}
  checks:
    - {flags: --faults none}
    - {flags: --fencing}
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: --fencing --fair --faults none}
    - {flags: --fencing --fair --faults delay=2, needs: [delay]}

- name: a queue that keeps its first entry
  why: Nobody else ever comes to the head.
  needs: [owner]
  murphi: {like: [a queue], replace: [["note_grant(c); dequeue(c);", "note_grant(c);"]]}
  go: {like: [a queue that keeps the entry of a crashed waiter], replace: [["$grant\ndequeue(s)", $grant]]}
  checks: [{flags: --fencing --faults none, violates: recoverable}]

- name: sleep in the step that finds the lock taken
  why: No release can come between the two, and each release or expiry wakes every waiter.
  needs: [owner]
  murphi:
    replace: [[$release, "wake(); $release"], ["note_expiry(c);", "note_expiry(c); wake();"]]
    before: asleep
    functions: "procedure wake(); begin for d: client do if phase[d] = asleep then phase[d] := idle; end; end; end;"
    rules: |-
      rule "Refuse"  $step say "{c} finds the lock taken"
        runs(c, idle) & !isundefined($owner) ==> begin phase[c] := asleep; note_request(c); end;
  go:
    replace: [[$release, "wake(s)\n$release"], [$expiry, "$expiry\nwake(s)"]]
    before: phaseAsleep
    functions: |-
      wake := func(s *lockState) {
      for d := range s.Client {
      if s.Client[d].Phase == phaseAsleep {
      s.Client[d].Phase = phaseIdle
      }
      }
      }
    steps: [[finds the lock taken, "runs(s, phaseIdle) && s.Owner != 0 && s.Observer.MayAcquire(c)", "$phase = phaseAsleep\ns.Observer.Request(c)"]]
  checks:
    - {flags: --fencing}
    - {flags: --fencing --faults none --clients 3 --deadlock stuck, needs: [murphi]}
  gate: {ttl: fails} # a key that Redis loses wakes nobody, and a table has those faults too

- name: an expiry wakes no waiter
  why: The lease of a crashed holder ends in silence.
  needs: [owner]
  murphi: {like: [sleep in the step that finds the lock taken], replace: [["note_expiry(c); wake();", "note_expiry(c);"]]}
  go: {like: [sleep in the step that finds the lock taken], replace: [["$expiry\nwake(s)", $expiry]]}
  checks:
    - {flags: --fencing --faults none}
    - {flags: --fencing --faults crash, violates: recoverable}

- name: wake only the last waiter
  why: The service remembers one, so the bug needs a holder and two waiters.
  always: true
  needs: [owner]
  murphi:
    like: [sleep in the step that finds the lock taken]
    replace:
      - ["begin for d: client do if phase[d] = asleep then phase[d] := idle; end; end; end;", "begin if !isundefined(last) & phase[last] = asleep then phase[last] := idle; end; undefine last; end;"]
      - ["phase[c] := asleep;", "phase[c] := asleep; last := c;"]
    vars: "last: client;  --! owner service"
  go:
    like: [sleep in the step that finds the lock taken]
    replace: [["== phaseAsleep {", "== phaseAsleep && int(s.Last) == d {"], ["$phase = phaseAsleep", "$phase, s.Last = phaseAsleep, uint8(c)"]]
    vars: Last uint8
  checks:
    - {flags: --fencing --faults none --clients 2}
    - {flags: --fencing --faults none, violates: recoverable}

- name: start to watch in a later step
  why: The waiter misses a release between the two. The holder would wake it by locking again, but may never do so.
  needs: [owner]
  murphi:
    like: [sleep in the step that finds the lock taken]
    replace: [["phase[c] := asleep;", "phase[c] := refused;"]]
    before: refused
    rules: |-
      rule "Watch"  $step say "{c} starts to watch"
        runs(c, refused) ==> begin phase[c] := asleep; end;
  go:
    like: [sleep in the step that finds the lock taken]
    replace: [["$phase = phaseAsleep", "$phase = phaseRefused"]]
    before: phaseRefused
    steps: [[starts to watch, "runs(s, phaseRefused)", "$phase = phaseAsleep"]]
  checks:
    - {flags: --fencing --faults none, violates: recoverable, says: "B is stuck"}
    - {flags: --fencing --faults none, violates: recoverable, says: "B starts to watch [STILL STUCK]", needs: [murphi]}
    - {flags: --fencing --faults none --property no-deadlock, violates: no-deadlock, only: [default, ttl]}

- name: start to watch in a later step, and rest in another phase than idle
  why: The holder may leave from there too, so it does not wake the waiter by locking again.
  needs: [owner]
  murphi:
    like: [start to watch in a later step]
    replace: [[$release, "$release phase[c] := resting;"], ["runs(c, idle) $if_free", "(runs(c, idle) | runs(c, resting)) $if_free"]]
    after: resting
  go:
    like: [start to watch in a later step]
    replace: [[$release, "$release\n$phase = phaseResting"], ["runs(s, phaseIdle) && !inFlight", "(runs(s, phaseIdle) || runs(s, phaseResting)) && !inFlight"]]
    after: phaseResting
  checks: [{flags: --fencing --faults none, violates: recoverable, says: is stuck}]

- name: start to watch in a later step, and time out
  why: A timeout that is optional does not hide the missed release.
  needs: [owner]
  murphi:
    like: [start to watch in a later step]
    rules: |-
      rule "Timeout"  --! optional
        runs(c, asleep) ==> begin reset(c); end;
  go:
    like: [start to watch in a later step]
    steps: [[times out, "runs(s, phaseAsleep)", reset(s), optional]]
  checks: [{flags: --fencing --faults none, violates: recoverable}]

- name: start work when the watched znode is gone
  why: With three clients, the watched znode may be that of a waiter whose session expired, and the holder is still there.
  needs: [znodes]
  zkqueue: {replace: [["watched[c] := 0; phase[c] := listing;", "watched[c] := 0; phase[c] := working; note_grant(c);"]]}
  checks:
    - {flags: --faults crash --clients 2}
    - {flags: --faults crash, violates: no-stale-write}
    - {flags: --faults crash --clients 3 --property grant-exclusion, violates: grant-exclusion}
  gate: {all: fails}

- name: do not look for the client's own znode in the list
  why: A client whose session has expired finds no lower znode, and starts work beside the holder.
  needs: [znodes]
  zkqueue: {replace: [[$if_free, "& predecessor(c) = 0 "]]}
  checks:
    - {flags: --faults none}
    - {flags: --fencing --faults pause, violates: no-stale-write}

- name: poll instead of watching
  why: Listing the znodes more often costs requests, but the order of the queue is the same.
  needs: [znodes]
  zkqueue: {replace: [["connected[c] & forall d: client do znode[d] != watched[c] end ==>", "connected[c] ==>"]]}
  checks:
    - {flags: --faults crash}
    - {flags: --fencing --faults pause}

- name: a waiter whose session has expired lists the znodes for ever
  why: It hangs without ever holding the lock, although the other client can go on.
  needs: [znodes]
  zkqueue: {replace: [["phase[c] != writing &", "phase[c] != writing & phase[c] != listing &"]]}
  checks:
    - {flags: --fencing --faults pause=1, violates: recoverable}
    - {flags: --faults none}

- name: a waiter ignores that its own znode is gone
  why: It watches for ever. The run ends with its steps, although a third client has done less.
  needs: [znodes]
  zkqueue:
    replace:
      - ["(stalled(c) | !connected[c] |", "(stalled(c) | !connected[c] | phase[c] = watching |"]
      - ["phase[c] != idle & phase[c] != writing &", "(phase[c] = working | phase[c] = done) &"]
    before: spinning
    rules: |-
      rule "Spin"  $step say "{c} misses its znode, and watches again"
        (runs(c, listing) | runs(c, spinning)) & connected[c] & znode[c] = 0 ==> begin phase[c] := spinning; end;
  checks:
    - {flags: --fencing --faults none --clients 3, violates: recoverable, says: B is stuck}
    - {flags: --fencing --faults none --clients 3, violates: recoverable, says: "B misses its znode, and watches again [STILL STUCK]"}
  gate: {all: fails}
