# Mistakes in the model, not in the lock. None may give a plain SAFE.

- name: leave out the report of the grant
  why: Without it no write is ever stale, so the result must say what is missing.
  murphi: {replace: [["note_grant(c);", ""]]}
  ttl: &unbounded {replace: [["note_grant(c);", ""], [" & turns < TOP", ""]]}
  redlock: *unbounded
  go: {replace: [[$grant, ""]]}
  checks:
    - {flags: $safe, violates: no-write-without-lock, warns: grant-exclusion}
    - {flags: --property no-stale-write, violates: no-write-without-lock, except: [go]} # where only grants bound the tokens

- name: leave out the report of a second way to acquire
  why: The new holder would look older than the last one.
  cannot: {redlock: "Only a majority grants its lock, which the row before covers."}
  murphi: {like: [take the lock by force], replace: [["phase[c] := working; note_grant(c); end;", "phase[c] := working; end;"]]}
  zkqueue: {replace: [["watched[c] := 0; phase[c] := listing;", "watched[c] := 0; phase[c] := working;"]]}
  go: {like: [take the lock by force], replace: [["$grant // forced", ""], ["runs(s, phaseIdle) && s.Observer.MayAcquire(c)", "runs(s, phaseIdle) && s.Issued < 3"]]}
  checks:
    - {flags: --fencing --faults none, violates: no-write-without-lock}
    - {flags: --fencing --faults none --property grant-exclusion, violates: no-write-without-lock}

- name: acquire a lost lock again, without a report
  why: The observer then takes the new holder for an old one.
  needs: [owner]
  murphi:
    rules: |-
      rule "Regain"  $step
        runs(c, working) $if_free $may_grant ==> begin $owner := c; $counter := $counter + 1; token[c] := $counter; end;
  go:
    steps: [[regains the lock, "runs(s, phaseWorking) && s.Owner == 0 && s.Issued < 4", "s.Owner = id\ns.Issued++\ns.Client[c].Token = s.Issued"]]
  checks: [{flags: --fencing --faults pause, violates: no-stale-write}]

- name: the grant's response is lost, and the client asks again without a report
  why: It still counts as on its way to the work, so its lease never ends. The result must say what is missing.
  always: true
  needs: [owner]
  murphi: {like: ["the grant's response is lost, and the client asks again"], replace: [["retrying; note_request(c);", "retrying;"]]}
  go: {like: ["the grant's response is lost, and the client asks again"], replace: [["\ns.Observer.Request(c)", ""]]}
  checks: [{flags: --faults loss, violates: recoverable, warns: LoseResponse}]

- name: leave out the report of a write
  why: The observer sees no write, so that job must not be SAFE.
  murphi: {replace: [[$accept, ""]]}
  go: {replace: [[$accept, ""]]}
  checks:
    - {flags: $safe, error: needs a rule that calls note_accept, needs: [murphi]}
    - {flags: $safe, incomplete: true, only: [go]}

- name: leave out the stamp
  why: The observer cannot tell whose write it is, so the result must say what is missing.
  murphi: {replace: [["sent[c].stamp := stamp_of(c);", ""]]}
  go: {replace: [[", Stamp: s.Observer.Stamp(c)", ""]]}
  checks: [{flags: $safe, violates: no-write-without-lock}]

- name: leave out the report of a read
  why: Nothing judges the read, so that job must not be SAFE.
  cannot: {heartbeat: &noRead "Nothing in it says that the job reads.", ttl: *noRead, redlock: *noRead, zkqueue: *noRead}
  default: {replace: [["note_read(c, data);", ""]]}
  go: {replace: [["Grants: 3", "Grants: 3, Reads: true"]]}
  checks:
    - {flags: --workload rmw --fencing, error: needs a rule that calls note_read, only: [default]}
    - {flags: --fencing, incomplete: true, only: [go]}

- name: report a read that the setup lacks
  why: No property would judge it.
  cannot: {default: &noSetup "In Murphi, the call itself adds the property.", heartbeat: *noSetup, ttl: *noSetup, redlock: *noSetup, zkqueue: *noSetup}
  go: {like: [read without a fence], replace: [[", Reads: true", ""]]}
  checks: [{flags: --fencing, error: "needs Reads: true"}]

- name: a client that has left acquires the lock
  why: The observer has excused it, so the result must say what is wrong.
  murphi: {replace: [["runs(c, idle) ", "phase[c] = idle "]]}
  go: {replace: [["runs(s, phaseIdle) &&", "$phase == phaseIdle &&"]]}
  checks:
    - {flags: --faults none, violates: no-run-time-error, says: this client has left, needs: [murphi]}
    - {flags: --fencing, error: this client has stopped for good, only: [go]}

- name: a crashed client restarts, but says that it has stopped
  why: The observer would excuse any later hang, so the result must say what is wrong.
  needs: [restarts]
  murphi: {replace: [[$crash, "$crash note_stop(c);"]]}
  go: {replace: [[$crash, "!s.Left[c] }, func(s *lockState) {\nreset(s)\ns.Observer.Stop(c)\n})"]]}
  checks:
    - {flags: --fencing --faults crash, violates: no-run-time-error, needs: [murphi]}
    - {flags: --fencing --faults crash, error: this client has stopped for good, only: [go]}

- name: send a write again before the first has arrived
  why: The second would replace the first in sent, so the result must say what is missing.
  needs: [murphi]
  murphi:
    rules: |-
      rule "Resend"  $step
        runs(c, writing) ==> begin send(c); end;
  checks: [{flags: $safe, violates: no-run-time-error}]

- name: give up after a pause, and cancel the write
  why: No client can take back a write that it has sent.
  needs: [murphi]
  murphi: {replace: [[$resume, "$resume if believes(c) & !has_lease(c) then reset(c); clear sent[c]; end;"]]}
  checks:
    - {flags: --faults pause, warns: Resume, incomplete: true}
    - {flags: --faults delay, violates: no-stale-write, needs: [delay]}

- name: the write waits for a good poll of the lock
  why: The write stays in its variable but can never arrive, which is the same as cancelling it. It also blocks the next write.
  needs: [murphi]
  cannot: {ttl: &twoRules "Storage takes a write in two rules, and the row before has the same mistake.", zkqueue: *twoRules}
  murphi:
    replace:
      - ["    in_flight(c) & !$stalled ==>", "    in_flight(c) & !$stalled & phase[c] = writing ==>"]
      - [$resume, "$resume if believes(c) & !has_lease(c) then phase[c] := done; end;"]
  checks:
    - {flags: --faults pause --property no-stale-write, warns: Resume, incomplete: true}
    - {flags: --faults pause, violates: recoverable}

- name: check the lock in the condition of Accept, on purpose
  why: Storage makes the check, and the mark says that the user means it. But an old holder never gets a response.
  needs: [murphi]
  murphi: {replace: [["    in_flight(c) & !$stalled ==>", "    in_flight(c) & !$stalled & holds(c) ==>"], ["role deliver", "atomic role deliver"]]}
  ttl: &atomic {replace: [["& accepts(sent[c].token)", "& holds(c)"], ["role deliver,accept", "atomic role deliver,accept"]]}
  zkqueue: *atomic
  checks:
    - {flags: --faults pause --property no-stale-write}
    - {flags: --faults pause, violates: recoverable}

- name: an upload after the write, if still the holder
  why: A real client can pause between its check and the upload. The upload has no role, but sets the same record as the write.
  needs: [murphi]
  murphi:
    replace: [["then phase[c] := done;", "then phase[c] := uploading;"]]
    during: uploading
    rules: |-
      rule "Upload"
        runs(c, uploading) ==> begin if holds(c) then $highest := token[c]; note_accept(stamp_of(c), data); end; phase[c] := done; end;
  redlock:
    replace: [["then phase[c] := done;", "then phase[c] := uploading;"], [$accept, "if holds(c) then $accept end;"]]
    during: uploading
    rules: |-
      rule "Upload"
        runs(c, uploading) ==> begin if holds(c) then note_accept(stamp_of(c), data); end; phase[c] := done; end;
  checks:
    - {flags: --fencing, warns: Upload, incomplete: true, needs: [tokens]}
    - {flags: --faults pause, warns: Accept Upload, incomplete: true, only: [redlock]}

- name: a cache is filled after the write, without a report
  why: An old holder can overwrite the cache, which the invariant does not see.
  needs: [murphi]
  murphi:
    replace: [["then phase[c] := done;", "then phase[c] := caching;"]]
    during: caching
    vars: "cache: client;  --! owner storage"
    rules: |-
      rule "Cache"
        runs(c, caching) ==> begin cache := c; phase[c] := done; end;
  checks: [{flags: $safe, warns: Cache, incomplete: true}]

- name: flush a buffered write, without a report
  why: The invariant does not see that write.
  needs: [murphi, tokens]
  murphi: {like: [flush a buffered write after the release], replace: [["note_accept(stamp_of(c), data);", "$highest := token[c];"]]}
  checks:
    - {flags: --faults none, warns: Flush, incomplete: true, except: [zkqueue]}
    - {flags: --faults none, warns: Flush StartOver, incomplete: true, only: [zkqueue]} # starting over drops the buffer

- name: add a slow network that the expiry does not know
  why: A write that is held up can outlast the lease, which the model rules out.
  needs: [murphi, lease]
  cannot: {heartbeat: Its heartbeats go on while a write is held up., ttl: *twoRules}
  murphi:
    replace: [["    in_flight(c) & !$stalled ==>", "    in_flight(c) & !$stalled & !slow[c] ==>"]]
    vars: "slow: array [client] of boolean;"
    start: "clear slow;"
    rules: |-
      rule "Slow"  --! fault partition
        !slow[c] ==> begin slow[c] := true; end;
      rule "Fast" slow[c] ==> begin slow[c] := false; end;
  checks:
    - {flags: --faults partition, warns: Expire, incomplete: true, only: [default]}
    - {flags: --faults partition, warns: TimeUp, incomplete: true, only: [redlock]}

- name: add timers, and leave the condition of Expire
  why: The lease then begins with the pause, and the limit misses the 4 s of work before it.
  cannot:
    heartbeat: Its form is the row "remove TIMED from Expire".
    ttl: &noTimers The guide adds timers to the default starter only.
    redlock: *noTimers
    zkqueue: *noTimers
    go: A model in Go has no timers.
  default:
    replace:
      - ["--! repair", "--! duration LEASE 12s \"lease\"\n--! duration MAX_PAUSE 1s \"pause\"\n--! repair"]
      - ["line C1", "line C1 delay [0, inf)"]
      - ["line C2", "line C2 delay [0, 4s] while phase[c] = working"]
      - ["line R1", "line R1 delay [0, 4s] while phase[c] = working"]
      - ["line R2", "line R2 delay [0, 4s] while phase[c] = working"]
      - ["line C3", "line C3 delay [0, 0]"]
      - ["line D1", "line D1 delay [0, 0]"]
      - ["line C4 say", "line C4 delay [0, inf) say"]
      - ["line C5", "line C5 delay [0, 0]"]
      - ["line S1", "line S1 delay [LEASE, LEASE]"]
      - ['"Resume"  --!', '"Resume"  --! delay [0, MAX_PAUSE]']
  checks:
    - {flags: "", limit: 12s, warns: Expire}
    - {flags: --timing bounded --faults none --lease 3s, warns: Expire, incomplete: true}

- name: have one client
  why: Its delayed write can undo its next one. Overtake postpones a write, and does not cancel it.
  needs: [murphi, overtaking]
  default: {replace: [["CLIENTS: 2;", "CLIENTS: 1;"]]}
  checks:
    - {flags: --faults delay, violates: no-stale-write}
    - {flags: --faults delay --fencing, incomplete: true}

- name: never deliver an overtaken write
  why: The two rules that set it aside then cancel it.
  needs: [murphi, overtaking]
  default: {like: [have one client], replace: [["sent[c] := passed[c];", "clear sent[c];"], ["clear passed[c];", ""]]}
  checks: [{flags: --faults delay, warns: WriteAgain Overtake, incomplete: true}]
