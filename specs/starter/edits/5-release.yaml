# How a hold ends: by a release, an expiry or a crash.

- name: release frees nothing
  why: The lease still expires, so only the assertion notices.
  always: true
  murphi: {replace: [[$release, "reset(c);"]]}
  go: {replace: [[$release, reset(s)]]}
  checks:
    - {flags: $safe, violates: release-frees, says: "If your clients leave the lock to expire on purpose, delete the", except: [zkqueue]}
    # A session does not expire, so the lock is stuck too.
    - {flags: --fencing --faults none, violates: recoverable, only: [zkqueue]}
    - {flags: --faults none --property grant-exclusion, violates: release-frees, only: [zkqueue]}

- name: leave the lock to expire
  why: The next client waits longer, but the lock still becomes free. A znode stays as long as its session.
  murphi: {replace: [[$release$assert, "reset(c);"]]}
  go: {replace: [[$release$assert, reset(s)]]}
  checks:
    - {flags: --faults none --clients 2, needs: [lease]}
    - {flags: $safe --clients 2, needs: [lease]}
    - {flags: --faults pause, violates: no-stale-write, needs: [lease]}
    - {flags: "", limit: 18s, needs: [heartbeat]}
    - {flags: --fencing --faults none, violates: recoverable, needs: [znodes]}

- name: release without checking the holder
  why: A late release frees the next holder's lock. Fencing still keeps the writes in order.
  cannot: {zkqueue: "A client deletes its znode by name, so it cannot hit another's."}
  murphi: {replace: [[$release, "$delete reset(c);"]]}
  go: {replace: [[$unlock, s.Owner = 0]]}
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion, needs: [tokens]}
    - {flags: --pause 1s, violates: no-stale-write, needs: [heartbeat]}
    - {flags: --fencing --property no-stale-write, limit: none, needs: [heartbeat]}

- name: release with a read and then a delete
  why: The lease may end after the write, so between the two requests, and the delete then frees the next holder's lock.
  always: true
  cannot: {zkqueue: "A client deletes its znode by name, so it cannot hit another's."}
  murphi:
    replace: [[$release$assert, "if holds(c) then phase[c] := deleting; else $unlock reset(c); end;"]]
    after: deleting
    rules: |-
      rule "Delete"  $step
        runs(c, deleting) ==> begin $delete reset(c); end;
  go:
    replace: [[$release$assert, "if holds(*s) {\n$phase = phaseDeleting\n} else {\nreset(s)\n}"]]
    after: phaseDeleting
    steps: [[deletes the lock, "runs(s, phaseDeleting)", "s.Owner = 0\nreset(s)"]]
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing --faults none, violates: grant-exclusion, needs: [tokens]}

- name: the release's response is a step of its own
  why: The client has given its lease back, so the next grant is no second one.
  murphi:
    replace: [[$release, "$unlock phase[c] := released; note_expiry(c);"]]
    after: released
    rules: |-
      rule "Released"  $step
        runs(c, released) ==> begin reset(c); end;
  go:
    replace: [[$release, "$unlock\n$phase = phaseReleased\n$expiry"]]
    after: phaseReleased
    steps: [[hears of its release, "runs(s, phaseReleased)", reset(s)]]
  checks: [{flags: $safe}]

- name: release each node in a request of its own
  why: The client no longer acts as the holder meanwhile.
  always: true
  needs: [quorum]
  redlock:
    replace: [[$release$assert, "phase[c] := releasing; note_expiry(c);"]]
    after: releasing
    rules: |-
      ruleset n: node do
        rule "Delete"  $step
          runs(c, releasing) & has_key(n, c) ==> begin undefine key[n]; end;
      end;
      rule "Finish"  $step
        runs(c, releasing) & forall n: node do !has_key(n, c) end ==> begin reset(c);$assert end;
  checks:
    - {flags: $safe}
    - {flags: --faults none --property mutual-exclusion}

- name: release in two requests, of which the first ends the job
  why: The client may leave between the two, and the second keeps the others out.
  needs: [owner]
  murphi:
    replace: [[$if_free, "$if_free & forall d: client do !owes[d] end "], [$release, "owes[c] := true; $release"]]
    vars: "owes: array [client] of boolean;  --! owner service"
    start: "clear owes;"
    rules: |-
      rule "Second"  $step
        runs(c, phase[c]) & owes[c] ==> begin owes[c] := false; end;
  go:
    replace: [[$if_free, "$if_free s.Owes == [lockClients]bool{} &&"], [$release, "s.Owes[c] = true\n$release"]]
    vars: "Owes [lockClients]bool"
    steps: [[sends the second request, "!s.Left[c] && s.Owes[c]", "s.Owes[c] = false"]]
  checks: [{flags: --fencing --faults none, violates: recoverable}]

- name: release in two requests, as the starter says
  why: The job lasts until the second, so only a crash comes between the two.
  needs: [owner]
  murphi:
    like: ["release in two requests, of which the first ends the job"]
    replace: [[$release, "$unlock phase[c] := owing; note_expiry(c);"], ["owes[c] := false;", "owes[c] := false; reset(c);"]]
    after: owing
  go:
    like: ["release in two requests, of which the first ends the job"]
    replace: [[$release, "$unlock\n$phase = phaseOwing\n$expiry"], ["s.Owes[c] = false", "s.Owes[c] = false\nreset(s)"]]
    after: phaseOwing
  checks:
    - {flags: --fencing --faults pause}
    - {flags: --fencing --faults crash, violates: recoverable}

- name: release early if there is nothing to write
  why: A client that has released does not hold the lock, whatever is left of its lease.
  murphi:
    rules: |-
      rule "Skip"  $step
        runs(c, working) ==> begin $unlock reset(c); end;
  go:
    steps: [[has nothing to write, "runs(s, phaseWorking)", $release]]
  checks:
    - {flags: --faults none}
    - {flags: $safe}

- name: free the lock before the write
  why: The client works on beside the next holder.
  murphi: {replace: [["begin send(c);", "begin $unlock send(c);"]]}
  go: {replace: [["s.Sent[c] = $new_write", "$unlock\ns.Sent[c] = $new_write"]]}
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing --faults none, violates: grant-exclusion, needs: [tokens]}

- name: release, and then send an email as the holder
  why: The client acts as the holder although its job is over for the observer.
  murphi:
    replace: [[$release, "$release phase[c] := mailing;"]]
    during: mailing
    rules: |-
      rule "Mail"  $step
        runs(c, mailing) ==> begin phase[c] := idle; end;
  go:
    replace: [[$release, "$release\n$phase = phaseMailing"]]
    during: phaseMailing
    steps: [[sends an email, "runs(s, phaseMailing)", "$phase = phaseIdle"]]
  checks: [{flags: --faults none --property mutual-exclusion, violates: mutual-exclusion}]

- name: release, and then write a log line
  why: The same steps as with the email are harmless if the client does not act as the holder.
  murphi: {like: ["release, and then send an email as the holder"], replace: [[", mailing: return during_work", ": return during_work"], ["case done", "case mailing, done"]]}
  go: {like: ["release, and then send an email as the holder"], replace: [[", phaseMailing:", ":"], ["case phaseDone", "case phaseMailing, phaseDone"]]}
  checks:
    - {flags: --faults none --property mutual-exclusion}
    - {flags: $safe}

- name: never reach the release
  why: Each client writes once and then hangs.
  murphi: {replace: [["runs(c, done)", "false"]]}
  go: {replace: [["runs(s, phaseDone)", "false"]]}
  checks: [{flags: $safe, violates: recoverable}]

- name: retry the release of an expired lock for ever
  why: That client hangs, although the other one can go on.
  murphi: {replace: [[$release, "if holds(c) | !in_job(c) then $unlock reset(c); end;"]]}
  zkqueue: {replace: [["phase[c] != writing &", "phase[c] != writing & phase[c] != done &"]]}
  go: {replace: [[$release, "if holds(*s) {\ns.Owner = 0\nreset(s)\n}"]]}
  checks: [{flags: $safe, violates: recoverable}]

- name: stop after the write, and say so
  why: Each client writes once, and its lease expires.
  needs: [lease]
  murphi: {replace: [["then phase[c] := done;", "then phase[c] := gone; note_stop(c);"]], after: gone}
  go: {replace: [["${respond}phaseDone", "${respond}phaseGone\ns.Left[c] = true\ns.Observer.Stop(c)"]], after: phaseGone}
  checks: [{flags: --faults none}]

- name: fail without releasing
  why: The client never ends its job, so the UNSAFE must say what to change.
  needs: [lease]
  murphi:
    during: broken
    rules: |-
      rule "Fail"  $step
        runs(c, working) ==> begin phase[c] := broken; end;
  go: {during: phaseBroken, steps: [[fails, "runs(s, phaseWorking)", "$phase = phaseBroken"]]}
  checks:
    - {flags: --faults none, violates: recoverable, warns: Fail}
  gate: {all: fails}

- name: fail without releasing, and say so
  why: It no longer acts as the holder, so its lease expires.
  needs: [lease]
  murphi: {like: [fail without releasing], replace: [["phase[c] := broken;", "phase[c] := broken; note_stop(c);"], ["!has_left(c);", "!has_stopped[c];"]]}
  go: {like: [fail without releasing], replace: [["$phase = phaseBroken", "$phase = phaseBroken\ns.Left[c] = true\ns.Observer.Stop(c)"]]}
  checks: [{flags: --faults none}]

- name: the lock never expires
  why: A crashed holder keeps it for ever.
  murphi: {replace: [[$overdue, "false"]]}
  go: {replace: [[$overdue, "$overdue false &&"]]}
  checks:
    - {flags: --faults none}
    - {flags: --faults crash, violates: recoverable}
    - {flags: $safe, violates: recoverable}

- name: expiry does not free the lock
  why: The lease is over, but the lock still has its owner.
  cannot: {redlock: "Its expiry does nothing else, so that is the row before."}
  murphi: {replace: [["begin undefine holder; note_expiry", "begin note_expiry"]]}
  ttl: {replace: [["$unlock\n    note_expiry(c);", "note_expiry(c);"]]}
  zkqueue: {replace: [["znode[c] := 0; note_expiry(c);", "note_expiry(c);"]]}
  go: {replace: [["s.Owner = 0\n$expiry", $expiry]]}
  checks: [{flags: --fencing, violates: recoverable}]

- name: an old timer expires the next holder's lease
  why: That lease is still valid.
  needs: [owner]
  murphi:
    rules: |-
      rule "Reap"  --! line S9
        believes(c) & !holds(c) ==> begin $delete end;
  go:
    steps: [[has its old timer fire, "believes(s) && !holds(s)", s.Owner = 0]]
  checks: [{flags: --fencing, violates: grant-exclusion}]

- name: a paused lease never expires
  why: No pause can then make a write late, so a SAFE for pauses would mean nothing.
  murphi: {replace: [["($stalled | ", "("]]}
  heartbeat: {replace: [["TIMED | paused[c] | ", "TIMED | "]]}
  zkqueue: {replace: [["(stalled(c) | !connected[c] | ", "("]]}
  go: {replace: [[$pause, "!s.Left[c] }, func(*lockState) {})"]]}
  checks:
    - {flags: --fencing, incomplete: true, warns: a pause alone makes a write late, says: no fault led to the hazard, only: [default]}
    - {flags: --faults pause, incomplete: true, says: no fault led to the hazard, only: [default, zkqueue]}
    # The check with the durations overturns the SAFE.
    - {flags: --faults pause, violates: no-stale-write, only: [heartbeat]}
    # A clock jump still reaches their hazards, so only a baseline notices.
    - {flags: --faults pause, only: [redlock, ttl]}
    - {flags: --faults pause, says: never changed the state, only: [go]}
  gate: {default: fails, ttl: fails, zkqueue: fails, go: fails}

- name: a pause never ends
  why: The client hangs with its job.
  cannot: {go: "Its pause is one step, which ends with the lease."}
  murphi: {replace: [["    paused[c] ==>", "    false ==>"]]}
  ttl: &neverResumes {replace: [["status[c] = paused ==>", "false ==>"]]}
  redlock: *neverResumes
  zkqueue: *neverResumes
  checks:
    - {flags: --fencing, violates: recoverable, needs: [tokens]}
    - {flags: --faults pause, violates: recoverable}
    - {flags: --property no-stale-write, warns: storage receives a late write, incomplete: true, needs: [heartbeat]}

- name: a crashed client stays down, and says so
  why: The lock is not stuck if nobody is left to acquire it.
  needs: [restarts]
  murphi: {replace: [[$crash, "!paused[c] ==> begin note_stop(c);"], ["& !has_left(c); end;", "& !has_stopped[c]; end;"]]}
  go: {replace: [[$crash, "!s.Left[c] }, func(s *lockState) {\ns.Left[c] = true\ns.Observer.Stop(c)\n})"]]}
  checks:
    - {flags: --fencing}
    - {flags: --faults crash --property mutual-exclusion}

- name: a crashed client stays down, and does not say so
  why: Nobody is left to acquire the lock, which the observer cannot tell from a lock that refuses everybody.
  murphi:
    replace: [[$crash, "$crash dead[c] := true;"], ["runs(c, idle) &", "runs(c, idle) & !dead[c] &"]]
    vars: "dead: array [client] of boolean;  --! owner environment"
    start: "clear dead;"
  ttl: &silent {replace: [[$crash, "note_end(c);"]]}
  redlock: *silent
  zkqueue: *silent
  go: {replace: [[$crash, "!s.Left[c] }, func(s *lockState) {\nreset(s)\ns.Left[c] = true\n})"]]}
  checks: [{flags: $safe, violates: recoverable}]

- name: a re-entrant lock that lasts as long as its session
  why: Each release undoes one acquire, and a crash ends the session.
  needs: [restarts]
  cannot: {heartbeat: Its row expires whenever the heartbeats stop.}
  default:
    replace:
      - [$if_free, "& (isundefined(holder) | holds(c) & depth < 2) "]
      - ["holder := c;", "holder := c; depth := depth + 1;"]
      - [$release$assert, "if holds(c) then depth := depth - 1; if depth = 0 then undefine holder; end; end; reset(c);"]
      - ["note_expiry(c);", "note_expiry(c); depth := 0;"]
      - [" | !needs_lease(c) & !in_flight(c))", ")"]
      - [$crash, "!paused[c] ==> begin if holds(c) then undefine holder; depth := 0; end; reset(c);"]
    vars: "depth: 0..2;  --! owner service"
    start: "depth := 0;"
  go:
    replace:
      - [$if_free, "(s.Owner == 0 || holds(s)) &&"]
      - ["s.Owner = id\n", "s.Owner = id\ns.Depth++\n"]
      - [$release$assert, "if holds(*s) {\nif s.Depth--; s.Depth == 0 {\ns.Owner = 0\n}\n}\nreset(s)"]
      - [$expiry, "$expiry\ns.Depth = 0"]
      - [$overdue, "$overdue believes(s) &&"]
      - [$crash, "!s.Left[c] }, func(s *lockState) {\nif holds(*s) {\nexpire(s)\n}\nreset(s)\n})"]
    vars: Depth uint8
  checks: [{flags: --fencing --clients 2}]

- name: a keep-alive leaks a count of a re-entrant lock
  why: Nothing releases it, and the session lives on.
  needs: [restarts]
  cannot: {heartbeat: Its row expires whenever the heartbeats stop.}
  default:
    like: [a re-entrant lock that lasts as long as its session]
    rules: |-
      rule "KeepAlive"  $step
        runs(c, ready) & holds(c) & depth < 2 ==> begin depth := depth + 1; end;
  go:
    like: [a re-entrant lock that lasts as long as its session]
    steps: [[sends a keep-alive, "believes(s) && holds(s) && s.Depth < 3", s.Depth++]]
  checks: [{flags: --fencing --faults none, violates: recoverable}]
