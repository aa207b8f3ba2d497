# How a client gets the lock.

- name: nothing is edited
  why: A pause breaks any lease, and a token saves the data.
  always: true
  murphi: {}
  go: {}
  checks:
    - {flags: $safe}
    - {flags: --faults none}
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: --faults delay, violates: no-stale-write, needs: [delay]}
    - {flags: --fencing --clients 3, only: [go]}

- name: a step is renamed
  why: Names change no run.
  murphi: {replace: [['rule "Release"', 'rule "Unlock"'], ["{c} pauses", "{c} stalls"]]}
  go: {replace: [[" acquires the lock", " runs SET NX"]]}
  checks: [{flags: $safe}]

- name: a variable is added
  why: No condition reads it.
  murphi: {replace: [["note_grant(c);", "note_grant(c); used := true;"]], vars: "used: boolean;  --! owner service", start: "used := false;"}
  go: {replace: [[$grant, "$grant\ns.Used = true"]], vars: Used bool}
  checks: [{flags: $safe}]

- name: undefined is assigned
  why: That means the same as undefine.
  always: true
  needs: [murphi]
  cannot: {zkqueue: It has no variable that can be undefined.}
  murphi: {replace: [[$release, "if holds(c) then holder := undefined; end; reset(c);"]]}
  ttl: {replace: [["begin undefine key; has_ttl := false; end;", "begin key := undefined; has_ttl := false; end;"]]}
  redlock: {replace: [[$unlock, "for n: node do if has_key(n, c) then key[n] := undefined; end; end;"]]}
  checks:
    - {flags: $safe}
    - {flags: --faults pause, violates: no-stale-write}

- name: acquire ignores the holder
  why: Two clients work at once without any fault. Fencing keeps their writes in order only if the tokens follow the grants.
  murphi: {replace: [[$if_free, ""]]}
  zkqueue: {replace: [[$if_free, "& znode[c] != 0 "]]}
  go: {replace: [[$if_free, ""]]}
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion, needs: [counter]}
    - {flags: --fencing, violates: no-stale-write, needs: [znodes]}

- name: acquire does not record the holder
  why: The lock still looks free.
  cannot:
    zkqueue: A client that has no znode never starts work.
  murphi: {replace: [["$owner := c;", ""]]}
  redlock: {replace: [["key[n] := c;", ""]]}
  go: {replace: [["s.Owner = id\n", ""]]}
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion, needs: [tokens]}

- name: acquire takes the lock from a paused holder
  why: Its lease may still be valid.
  needs: [owner]
  cannot: {go: "Its pause is one step, which ends with the lease."}
  murphi: {replace: [[$if_free, "& (isundefined(holder) | paused[holder]) "]]}
  ttl: {replace: [[$if_free, "& (isundefined(key) | stalled(key)) "]]}
  checks: [{flags: --fencing, violates: grant-exclusion}]

- name: acquire with a read and then a write
  why: Two clients can both see a free lock, without any fault.
  needs: [owner]
  murphi:
    replace: [["runs(c, idle) $if_free", "runs(c, selected) "]]
    before: selected
    rules: |-
      rule "Select"  $step
        runs(c, idle) $if_free ==> begin phase[c] := selected; note_request(c); end;
  go:
    replace: [["runs(s, phaseIdle) &&", "runs(s, phaseSelected) &&"], [$if_free, ""]]
    before: phaseSelected
    steps: [[sees a free lock, "runs(s, phaseIdle) && s.Owner == 0 && s.Observer.MayAcquire(c)", "$phase = phaseSelected\ns.Observer.Request(c)"]]
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: let the owner acquire its own lock
  why: After a crash, it need not wait for its old lease.
  needs: [restarts]
  murphi: {replace: [[$if_free, "& (isundefined(holder) | holds(c)) "]]}
  go: {replace: [[$if_free, "(s.Owner == 0 || holds(s)) &&"]]}
  checks:
    - {flags: --fencing}
    - {flags: --timing bounded --faults crash, needs: [heartbeat]}

- name: take the lock by force
  why: The old holder is not told, but its token is lower.
  needs: [owner]
  murphi:
    rules: |-
      rule "Seize"  $step
        runs(c, idle) $may_grant ==>
      begin $owner := c; $counter := $counter + 1; token[c] := $counter; phase[c] := working; note_grant(c); end;
  go:
    steps:
      - - seizes the lock
        - runs(s, phaseIdle) && s.Observer.MayAcquire(c)
        - "s.Owner = id\ns.Issued++\ns.Client[c] = lockClient{phaseWorking, s.Issued}\ns.Observer.Grant(c) // forced"
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: steal from a healthy holder, and report its expiry
  why: The observer takes a steal for an expiry, so only mutual-exclusion shows it.
  needs: [owner]
  murphi: {replace: [[$if_free, ""], ["$owner := c;", "if !isundefined($owner) then note_expiry($owner); end; $owner := c;"]]}
  go: {replace: [[$if_free, ""], ["s.Owner = id\n", "if s.Owner != 0 {\ns.Observer.Expire(int(s.Owner) - 1)\n}\ns.Owner = id\n"]]}
  checks:
    - {flags: --fencing --faults none}
    - {flags: --fencing --faults none --property mutual-exclusion, violates: mutual-exclusion}
  gate: {all: fails, go: passes} # a table's baseline notices two holders without a fault

- name: work although the lock is taken
  why: That is the lock's bug, whichever properties are selected.
  murphi:
    rules: |-
      rule "Timeout"  $step
        runs(c, idle) & $taken ==> begin phase[c] := working; end;
  go:
    steps: [[works anyway, "runs(s, phaseIdle) && s.Owner != 0 && !holds(s)", "$phase = phaseWorking"]]
  checks:
    - {flags: $safe, violates: no-write-without-lock, says: a client can write without the lock, except: [zkqueue]}
    - {flags: --faults none --property grant-exclusion, violates: no-write-without-lock, says: wrote without the lock. If it did acquire the lock}
  gate: {zkqueue: fails}

- name: send an email as the holder, although the lock is taken
  why: The client has no grant and writes nothing, so only its phase shows the second holder.
  murphi:
    during: notifying
    rules: |-
      rule "Timeout"  $step
        runs(c, idle) & $taken ==> begin phase[c] := notifying; end;
      rule "Notify"  $step
        runs(c, notifying) ==> begin phase[c] := idle; end;
  go:
    during: phaseNotifying
    steps:
      - [times out, "runs(s, phaseIdle) && s.Owner != 0 && !holds(s)", "$phase = phaseNotifying"]
      - [sends an email, "runs(s, phaseNotifying)", "$phase = phaseIdle"]
  checks: [{flags: --faults none --property mutual-exclusion, violates: mutual-exclusion}]

- name: a flag busy, which only a release clears
  why: After a crash the lock looks free, but nobody can acquire it.
  murphi:
    replace:
      - [$may_grant, $may_grant & !busy]
      - ["note_grant(c);", "note_grant(c); busy := true;"]
      - [$release, "if in_job(c) then busy := false; end; $release"]
    vars: "busy: boolean;  --! owner service"
    start: "busy := false;"
  go: {replace: [[$if_free, "$if_free !s.Busy &&"], [$grant, "$grant\ns.Busy = true"], [$release, "s.Busy = false\n$release"]], vars: Busy bool}
  checks:
    - {flags: --faults none}
    - {flags: --faults crash, violates: recoverable}
    - {flags: $safe, violates: recoverable}

- name: the grant's response is a step of its own
  why: Before the work, only a fault ends a lease.
  always: true
  murphi:
    replace: [[$begin_work, "phase[c] := unaware;"]]
    before: unaware
    rules: |-
      rule "Hear"  $quick
        runs(c, unaware) ==> begin phase[c] := working; end;
  go:
    replace: [[$begin_work, "Phase: phaseUnaware"]]
    before: phaseUnaware
    steps: [[hears of its grant, "runs(s, phaseUnaware)", "$phase = phaseWorking"]]
  checks:
    - {flags: --faults none}
    - {flags: --faults none --property mutual-exclusion}
    - {flags: $safe}
    - {flags: --faults delay --property mutual-exclusion, violates: mutual-exclusion, needs: [delay]}

- name: the grant's response is lost, and the client tries again
  why: The client is idle and does not know of its grant, so the lease expires and a retry succeeds.
  needs: [owner]
  murphi:
    rules: |-
      rule "LoseResponse"  --! fault loss
        runs(c, idle) $if_free $may_grant & !in_flight(c) ==>
      begin $owner := c; $counter := $counter + 1; note_grant(c); end;
  ttl:
    rules: |-
      rule "LoseResponse"  --! fault loss
        runs(c, idle) $if_free $may_grant ==> begin key := c; has_ttl := true; counter := counter + 1; note_grant(c); end;
  go:
    steps: [[never hears of its grant, "runs(s, phaseIdle) && s.Owner == 0 && s.Observer.MayAcquire(c)", "s.Owner = id\ns.Issued++\n$grant", loss]]
  checks: [{flags: "--fencing --faults loss,crash --clients 2"}]

- name: the grant's response is lost, and the client asks again
  why: A client that asks for another grant has given up the first, so that lease expires.
  needs: [owner]
  murphi:
    like: [the grant's response is a step of its own]
    replace: [["runs(c, idle) &", "(runs(c, idle) | runs(c, retrying)) &"]]
    before: retrying
    rules: |-
      rule "LoseResponse"  --! fault loss
        runs(c, unaware) ==> begin phase[c] := retrying; note_request(c); end;
  go:
    like: [the grant's response is a step of its own]
    replace: [["runs(s, phaseIdle) &&", "(runs(s, phaseIdle) || runs(s, phaseRetrying)) &&"]]
    before: phaseRetrying
    steps: [[times out, "runs(s, phaseUnaware) && s.Observer.MayAcquire(c)", "$phase = phaseRetrying\ns.Observer.Request(c)", loss]]
  checks: [{flags: --faults loss --clients 2}]

- name: set the expiry in a second request
  why: A client that crashes between the two keeps the lock for ever.
  needs: [owner]
  murphi:
    replace: [[$begin_work, "phase[c] := inserted; expires := false;"], [$overdue, "expires & $overdue"]]
    before: inserted
    vars: "expires: boolean;  --! owner service"
    start: "expires := false;"
    rules: |-
      rule "SetExpiry"  $quick
        runs(c, inserted) ==> begin expires := true; phase[c] := working; end;
  go:
    replace: [[$begin_work, "Phase: phaseInserted"], [$grant, "$grant\ns.Expires = false"], [$overdue, "$overdue s.Expires &&"]]
    before: phaseInserted
    vars: Expires bool
    steps: [[sets the expiry, "runs(s, phaseInserted)", "s.Expires = true\n$phase = phaseWorking"]]
  checks:
    - {flags: --faults none}
    - {flags: --fencing --faults crash, violates: recoverable}

- name: load the input in a further phase
  why: The client acts as the holder there, so its lease does not end without a fault.
  murphi:
    replace: [[$begin_work, "phase[c] := loading;"]]
    during: loading
    rules: |-
      rule "Load"  $step
        runs(c, loading) ==> begin phase[c] := working; end;
  go:
    replace: [[$begin_work, "Phase: phaseLoading"]]
    during: phaseLoading
    steps: [[loads its input, "runs(s, phaseLoading)", "$phase = phaseWorking"]]
  checks:
    - {flags: --faults none}
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: $safe}

- name: add a phase, and list it nowhere
  why: Any guess about the phase could hide a race, so no check may pass.
  always: true
  murphi: {like: [load the input in a further phase], replace: [[", loading: return", ": return"]]}
  go: {like: [load the input in a further phase], replace: [[", phaseLoading:", ":"]]}
  checks:
    - {flags: $safe, error: "loading is in phase_t, but the function stage does not list it", needs: [murphi]}
    - {flags: $safe, error: the function stage does not list the phase with the number 3, only: [go]}

- name: a failover restores an earlier holder, and keeps the counter
  why: The lock can be granted during a valid lease, but the tokens still rise.
  needs: [owner]
  cannot: {ttl: "It has a failover of its own, which also loses the counter."}
  murphi:
    vars: "copy: client;  --! owner service"
    rules: |-
      rule "Replicate"
        true ==> begin undefine copy; if !isundefined(holder) then copy := holder; end; end;
      rule "Failover"  --! fault failover
        true ==> begin undefine holder; if !isundefined(copy) then holder := copy; end; end;
  go:
    vars: Copy uint8
    steps: [[sees its grant replicated, holds(s), s.Copy = s.Owner], [sees a failover, "true", s.Owner = s.Copy, failover]]
  checks:
    - {flags: --fencing --faults failover --property all --clients 2, violates: grant-exclusion}
    - {flags: "--fencing --faults failover,pause --property no-stale-write --clients 2"}
