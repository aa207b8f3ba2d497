# Renewals and timers.

- name: renew the lease
  why: A client that finds the lock no longer its own stops.
  murphi:
    rules: |-
      rule "Renew"  $step
        runs(c, $ready) ==> begin if !holds(c) then phase[c] := done; end; end;
  go:
    steps: [[renews, "runs(s, phaseWorking)", "if !holds(*s) {\n$phase = phaseDone\n}"]]
  checks:
    - {flags: $safe}
    - {flags: --faults pause, violates: no-stale-write}

- name: renew the lease without checking the holder
  why: A late renewal takes the lock from the next holder, and tells the old holder that it has a lease.
  needs: [owner]
  murphi:
    rules: |-
      rule "Renew"  $step
        runs(c, $ready) & !holds(c) ==> begin $owner := c; note_grant(c); end;
  go:
    steps: [[renews, "runs(s, phaseWorking) && !holds(s) && s.Observer.MayAcquire(c)", "s.Owner = id\n$grant"]]
  checks: [{flags: --fencing --faults pause --property grant-exclusion, violates: grant-exclusion}]
  gate: {all: fails}

- name: a thread renews from the grant to the release
  why: The lease does not expire while its renewals succeed. A pause and a crash stop them.
  always: true
  cannot: &session {zkqueue: "A session renews itself, so its form of a leaked thread is the row \"leave the lock to expire\"."}
  murphi:
    replace:
      - ["note_grant(c);", "note_grant(c); beating[c] := true;"]
      - [$release, "beating[c] := false; $release"]
      - [$crash, "$crash beating[c] := false;"]
      - ["!needs_lease(c) & !in_flight(c)", "!needs_lease(c) & !in_flight(c) & !beating[c]"]
    vars: &beating "beating: array [client] of boolean;  --! owner client"
    start: "clear beating;"
  heartbeat:
    replace:
      - ["note_grant(c);", "note_grant(c); beating[c] := true;"]
      - [$release, "beating[c] := false; $release"]
      - [$crash, "$crash beating[c] := false;"]
      - [$renews, "begin return beating[c]; end;"]
    vars: *beating
    start: "clear beating;"
  go:
    replace:
      - [$grant, "$grant\ns.Beating[c] = true"]
      - [$release, "s.Beating[c] = false\n$release"]
      - [$crash, "!s.Left[c] }, func(s *lockState) {\nreset(s)\ns.Beating[c] = false // the crash\n})"]
      - ["!needsLease(s) && !inFlight(s)", "!needsLease(s) && !inFlight(s) && !s.Beating[c]"]
    vars: "Beating [lockClients]bool"
  checks:
    - {flags: $safe}
    - {flags: --faults pause, violates: no-stale-write}

- name: an exception skips the release, and the thread renews for ever
  why: The client is idle, but its lease never ends.
  always: true
  cannot: *session
  murphi:
    like: [a thread renews from the grant to the release]
    rules: &throws |-
      rule "Throw"  --! optional
        runs(c, working) ==> begin reset(c); end;
  redlock: # its reset would end the validity, which the thread extends
    like: [a thread renews from the grant to the release]
    replace: [[$overdue, "$overdue & (!beating[c] | stalled(c))"]]
    rules: *throws
  go:
    like: [a thread renews from the grant to the release]
    steps: [[throws, "runs(s, phaseWorking)", reset(s), optional]]
  checks: [{flags: $safe, violates: recoverable}]

- name: the renewals outlive a crash
  why: Another process sends them, so the lease never ends.
  always: true
  cannot: *session
  murphi: {like: [a thread renews from the grant to the release], replace: [["$crash beating[c] := false;", $crash]]}
  go: {like: [a thread renews from the grant to the release], replace: [["s.Beating[c] = false // the crash", ""]]}
  checks:
    - {flags: --faults none}
    - {flags: $safe, violates: recoverable}

- name: renew until the release, and release without checking the holder
  why: The lease does not expire after the work either, so the late release needs a pause.
  needs: [owner]
  murphi: {like: [a thread renews from the grant to the release, release without checking the holder]}
  go: {like: [a thread renews from the grant to the release, release without checking the holder]}
  checks:
    - {flags: --faults none}
    - {flags: --fencing --faults pause, violates: grant-exclusion}

- name: wait after the grant, and renew meanwhile
  why: The new holder lets its predecessor finish. It has not begun its work, and keeps its lease.
  always: true
  murphi: {like: [the grant's response is a step of its own]}
  heartbeat:
    replace: [[$begin_work, "phase[c] := grace;"], [$renews, "begin return believes(c) | phase[c] = grace; end;"]]
    before: grace
    rules: |-
      rule "Grace"  --! line C6 delay [5s, 5s] while phase[c] = grace
        runs(c, grace) ==> begin phase[c] := working; end;
  go: {like: [the grant's response is a step of its own]}
  checks:
    - {flags: --faults none}
    - {flags: $safe}

- name: the heartbeats stop before the work, and start again with it
  why: The lease can end meanwhile, although no fault strikes.
  needs: [heartbeat]
  heartbeat:
    like: ["wait after the grant, and renew meanwhile"]
    replace: [["runs(c, grace) ==> begin phase[c] := working;", "runs(c, grace) ==> begin phase[c] := warming;"]]
    before: warming
    rules: |-
      rule "WarmUp"  $quick
        runs(c, warming) ==> begin phase[c] := working; end;
  checks:
    - {flags: --faults none --timing any, violates: no-stale-write}
    - {flags: --faults none --timing bounded}

- name: the grant's response is late, and the heartbeats wait for it
  why: The first heartbeat can come 35 s after the grant, when the row has expired.
  needs: [heartbeat]
  heartbeat: {like: [the grant's response is a step of its own], replace: [[$quick, "--! line C6 delay [0, 25s]"]]}
  checks:
    - {flags: --timing bounded --faults none, violates: no-stale-write}
    - {flags: --faults none, violates: no-stale-write}

- name: send an email after the write, with no heartbeat by then
  why: The client still acts as the holder, and the row expires meanwhile.
  needs: [heartbeat]
  heartbeat:
    replace: [["then phase[c] := done;", "then phase[c] := notifying;"], [$renews, "begin return believes(c) & phase[c] != notifying; end;"]]
    during: notifying
    rules: |-
      rule "Notify"  --! line C6 delay [0, 60s]
        runs(c, notifying) ==> begin phase[c] := done; end;
  checks:
    - {flags: --faults none --property mutual-exclusion, violates: mutual-exclusion}
    - {flags: --timing bounded --faults none --property mutual-exclusion, violates: mutual-exclusion}

- name: use the durations
  why: The last heartbeat can be HEARTBEAT old when the pause begins, and the row can expire TTL - SKEW after it.
  needs: [heartbeat]
  heartbeat: {}
  checks:
    - {flags: "", limit: 18s}
    - {flags: --ttl 60s --heartbeat 5s --skew 1s, limit: 54s}
    - {flags: --fencing, limit: none}
    - {flags: --pause 17.999s}
    - {flags: --pause 18s, violates: no-stale-write}
    - {flags: --faults crash}
    - {flags: --timing bounded --faults none --heartbeat 28s, violates: no-stale-write}

- name: stop when a heartbeat updates no row
  why: After the pause, the write can come before the overdue heartbeat.
  needs: [heartbeat]
  heartbeat: {replace: [[$beat, "if !holds(c) then reset(c); end;"]]}
  checks: [{flags: "", limit: 18s}]

- name: use the database's clock
  why: One clock has no skew.
  needs: [heartbeat]
  heartbeat: {replace: [["[TTL - SKEW, TTL + SKEW]", "[TTL, TTL]"]]}
  checks: [{flags: "", limit: 20s}]

- name: wait out the skew before taking over
  why: A client that requires expires < :now - SKEW cannot be early.
  needs: [heartbeat]
  heartbeat: {replace: [["[TTL - SKEW, TTL + SKEW]", "[TTL, TTL + 2*SKEW]"]]}
  checks: [{flags: "", limit: 20s}]

- name: heartbeats can be late
  why: The last heartbeat can be 3 s older.
  needs: [heartbeat]
  heartbeat: {replace: [["[HEARTBEAT, HEARTBEAT]", "[HEARTBEAT, HEARTBEAT + 3s]"]]}
  checks: [{flags: "", limit: 15s}]

- name: send no heartbeats
  why: The work has no bound, so it outlasts the row without any fault.
  needs: [heartbeat]
  heartbeat: {replace: [['renews(c) restarts "Expire"(c)', renews(c)]]}
  checks: [{flags: --timing bounded --faults none, violates: no-stale-write}]

- name: send no heartbeats, and bound the work
  why: Two steps of 5 s and the pause must end within TTL - SKEW.
  needs: [heartbeat]
  heartbeat:
    like: [send no heartbeats]
    replace:
      - ["line C3 delay [0, inf)", "line C3 delay [0, 5s] while phase[c] = working"]
      - ["line C4 delay [0, inf)", "line C4 delay [0, 5s] while phase[c] = ready"]
  checks:
    - {flags: "", limit: 18s}
    - {flags: --ttl 20s, limit: 8s}

- name: send heartbeats from another process
  why: The holder's pause no longer stops them, so its row never expires while it works.
  needs: [heartbeat]
  heartbeat: {replace: [["renews(c) & !paused[c] ==>", "renews(c) ==>"]]}
  checks: [{flags: "", limit: none}]

- name: retry the acquire without any delay
  why: The waiter's attempts would force the holder to finish in no time.
  needs: [heartbeat]
  heartbeat:
    rules: |-
      rule "Retry"  $quick
        runs(c, idle) & !isundefined(holder) ==> begin end;
  checks:
    - {flags: --pause 20s, error: rule "Retry" stops time}
    - {flags: "", limit: 18s, error: rule "Retry" stops time}

- name: remove TIMED from Expire
  why: The row's timer then begins with the pause, and the limit misses the time since the last heartbeat.
  needs: [heartbeat]
  heartbeat: {replace: [["(TIMED | paused[c]", "(paused[c]"]]}
  checks: [{flags: "", limit: 28s, warns: Expire}]

- name: add a partition to renews
  why: It can begin 10 s after a heartbeat and last 9 s, and the next attempt can come 10 s later, which is 1 s too late.
  needs: [heartbeat]
  heartbeat:
    <<: &partition
      vars: "isolated: array [client] of boolean;"
      start: "clear isolated;"
      rules: |-
        rule "Isolate"  --! fault partition
          !isolated[c] ==> begin isolated[c] := true; end;
        rule "Reconnect"  --! delay [0, 9s]
          isolated[c] ==> begin isolated[c] := false; end;
    replace: [[$renews, "begin return believes(c) & !isolated[c]; end;"]]
  checks:
    - {flags: --faults partition, violates: no-stale-write}
    - {flags: --faults partition=1 --timing bounded, violates: no-stale-write}
    - {flags: --faults partition=1 --timing bounded --ttl 32s}

- name: add a partition to the condition of Heartbeat
  why: Expire does not know of it, and an overdue heartbeat succeeds as soon as it ends. The durations show the first, and a SAFE must state the second.
  needs: [heartbeat]
  heartbeat: {<<: *partition, replace: [["renews(c) & !paused[c] ==>", "renews(c) & !paused[c] & !isolated[c] ==>"]]}
  checks:
    - {flags: --faults partition, violates: no-stale-write}
    - {flags: --faults partition=1 --timing bounded, warns: Heartbeat}
    - {flags: --faults partition=1 --timing bounded --ttl 20s, violates: no-stale-write}

- name: let a heartbeat fail in its body
  why: The rule restarts the timer all the same, so each SAFE must be marked.
  needs: [heartbeat]
  heartbeat: {<<: *partition, replace: [[$beat, "if !isolated[c] then version := version; end;"]]}
  checks:
    - {flags: --faults partition, warns: Heartbeat, incomplete: true}
    - {flags: --faults partition=1 --timing bounded --ttl 15s, warns: Heartbeat, incomplete: true}

- name: lose heartbeats
  why: One lost heartbeat leaves 8 s. Without timers the row cannot expire for it, so the durations must overturn that SAFE.
  needs: [heartbeat]
  heartbeat:
    rules: |-
      rule "Drop"  --! fault loss restarts "Heartbeat"(c) delay [HEARTBEAT, inf) while renews(c)
        renews(c) & !paused[c] ==> begin end;
  checks:
    - {flags: --faults loss, violates: no-stale-write}
    - {flags: --faults loss=1 --timing bounded}
    - {flags: --faults loss=2 --timing bounded, violates: no-stale-write}

- name: give up at a local deadline
  why: The deadline passes 26 s after the last heartbeat, but a write that was sent before it still arrives.
  needs: [heartbeat]
  heartbeat:
    replace: [['while renews(c) restarts "Expire"(c)', 'while renews(c) restarts "Expire"(c) restarts "Deadline"(c)']]
    rules: |-
      rule "Deadline"  --! role timer delay [TTL - 2*SKEW, TTL - 2*SKEW]
        believes(c) ==> begin phase[c] := done; end;
  checks:
    - {flags: --pause 60s, violates: no-stale-write}
    - {flags: --pause 15s}
    - {flags: --pause 60s --fencing}

- name: a watchdog kills a process that stalls for 15s
  why: The process is gone 3 s before its row can expire.
  needs: [heartbeat]
  heartbeat:
    replace: [["--! duration SKEW", "--! duration DOG 15s \"watchdog\"\n--! duration SKEW"]]
    rules: |-
      rule "Kill"  --! delay [DOG, DOG]
        paused[c] ==> begin reset(c); paused[c] := false; end;
  checks:
    - {flags: --pause 60s}
    - {flags: --pause 60s --dog 19s, violates: no-stale-write}

- name: a synchronous renewal just before the write
  why: The renewal buys one lease, and a longer pause can still hold up the write.
  needs: [heartbeat]
  heartbeat:
    like: [check the lock in the step that starts the write]
    replace: [["line C4 delay [0, inf)", 'line C4 delay [0, inf) restarts "Expire"(c)']]
  checks: [{flags: --pause 40s, violates: no-stale-write}]

- name: declare that heartbeats come in time, although they are too rare
  why: The default durations break the lock, whatever the untimed check assumes.
  needs: [heartbeat]
  heartbeat: {replace: [["HEARTBEAT 10s", "HEARTBEAT 40s"], ["--! repair", "--! restricted-untimed \"heartbeats come in time\"\n--! repair"]]}
  checks: [{flags: --faults crash, violates: no-stale-write}]
