# Edits that a user might make to starter.murphi, each with the result that it must have.
# cmd/internal/cli/starter_edits_test.go explains the fields. Write a row's expectations before you run it.

- name: check the row again in a step of its own
  why: The pause can come between the check and the write.
  replace:
    - ["ready, writing", "ready, checked, writing"]
    - ["at = ready", "at = ready | at = checked"]
    - ["runs(c, ready) &", "runs(c, checked) &"]
    - - "  rule \"Release\""
      - |-
        rule "Recheck"  --! line C6
          runs(c, ready) ==> begin phase[c] := holds(c) ? checked : done; end;
        rule "Release"
  checks:
    - {flags: --faults pause, violates: no-stale-write, steps: 13}
    - {flags: --fencing}

- name: check the row while preparing the write
  why: The pause can come between the check and the write.
  replace:
    - ["begin phase[c] := ready; end;", "begin phase[c] := holds(c) ? ready : done; end;"]
  checks:
    - {flags: --faults pause, violates: no-stale-write, steps: 11}

- name: check the row in the write's own statement
  why: If the data is in the same database, the statement locks the row and writes, so only the holder writes. The result says that it assumes so.
  replace:
    - ["if accepts(sent[c].token) then", "if holds(c) & sent[c].token = version then"]
  checks:
    - {flags: "", warns: Accept}
    - {flags: --clients 3, warns: Accept}

- name: send the newest token
  why: An old holder that reads the version again gets its successor's token, which storage accepts.
  replace:
    - ["begin phase[c] := ready; end;", "begin token[c] := version; phase[c] := ready; end;"]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: do not increment the version
  why: Every holder has the same token, so storage cannot tell them apart.
  replace:
    - ["version := version + 1;", ""]
    - [" & version < TOP", ""]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: increment the version only when the holder changes
  why: A client that acquires the row again keeps its token, so its delayed write can undo its next one.
  replace:
    - ["  phase: array", "  last: client;  --! owner service\n  phase: array"]
    - ["version := version + 1;", "if isundefined(last) | last != c then version := version + 1; end; last := c; "]
  checks:
    - {flags: --fencing --faults delay=1, violates: no-stale-write}
    - {flags: "--fencing --faults pause,crash"}

- name: a crashed client never restarts, and says so
  why: The lock is not stuck if nobody is left to acquire it.
  replace:
    - &dead ["  phase: array", "  dead: array [client] of boolean;  --! owner environment\n  phase: array"]
    - &alive ["note_start();", "note_start(); clear dead;"]
    - &dies ["==> begin reset(c); end;", "==> begin reset(c); dead[c] := true; end;"]
    - &staysDead ["runs(c, idle) &", "runs(c, idle) & !dead[c] &"]
    - ["dead[c] := true;", "dead[c] := true; note_stop(c);"]
  checks:
    - {flags: --fencing}

- name: a crashed client stops for good in the phase that it is in
  why: It no longer acts as the holder, so its lease expires.
  replace:
    - ["==> begin reset(c); end;", "==> begin note_stop(c); end;"]
    - ["& !has_left(c); end;", "& !has_stopped[c]; end;"]
  checks:
    - {flags: --fencing --faults crash}
    - {flags: --faults crash --property mutual-exclusion}

- name: storage does not remember the token
  why: The check compares with 0, so it rejects nothing.
  replace:
    - ["newest := sent[c].token;", ""]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: leave the lease to expire
  why: The next client waits longer, but the row still becomes free.
  replace:
    - ["if holds(c) then undefine holder; end;\n    reset(c); assert \"release-frees\" !holds(c);", "reset(c);"]
  checks:
    - {flags: --faults none}
    - {flags: --fencing}

- name: release without checking the holder
  why: A late release frees the next holder's row. Fencing still keeps the writes in order.
  replace:
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "undefine holder; reset(c);"]
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: acquire with SELECT and then UPDATE
  why: Two clients can both see a free row, without any fault.
  replace:
    - ["idle, working", "idle, selected, working"]
    - ["runs(c, idle) & isundefined(holder) &", "runs(c, selected) &"]
    - - "  rule \"Work\""
      - |-
        rule "Select"  --! line C0
          runs(c, idle) & isundefined(holder) ==> begin phase[c] := selected; end;
        rule "Work"
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: storage checks the token and then writes
  why: The newer holder can write between the two statements.
  replace:
    - ["begin phase[c] := ready; end;", "begin phase[c] := token[c] >= newest ? ready : done; end;"]
    - ["if accepts(sent[c].token) then", "if true then"]
  checks:
    - {flags: "", violates: no-stale-write}

- name: write twice
  why: The second write has the same token, which storage accepts until it has seen a higher one.
  replace:
    - ["writing, done", "writing, between, done"]
    - ["at = ready", "at = ready | at = between"]
    - ["then phase[c] := done;", "then phase[c] := between;"]
    - - "  rule \"Release\""
      - |-
        rule "Again"  --! line C6
          runs(c, between) ==> begin phase[c] := ready; end;
        rule "Finish"  --! line C7
          runs(c, between) ==> begin phase[c] := done; end;
        rule "Release"
  checks:
    - {flags: --faults none}
    - {flags: "", violates: no-stale-write}
    - {flags: --fencing}

- name: write twice, and reject an equal token
  why: Storage then rejects the second write of the current holder.
  replace:
    - ["t >= newest", "t > newest"]
    - ["writing, done", "writing, between, done"]
    - ["at = ready", "at = ready | at = between"]
    - ["then phase[c] := done;", "then phase[c] := between;"]
    - - "  rule \"Release\""
      - |-
        rule "Again" runs(c, between) ==> begin phase[c] := ready; end;
        rule "Finish" runs(c, between) ==> begin phase[c] := done; end;
        rule "Release"
  checks:
    - {flags: --fencing --faults none, violates: no-wrong-refusal}

- name: a column busy, which only a release clears
  why: A dead holder's lease expires and the row has no holder, but nobody can acquire it.
  replace:
    - ["  phase: array", "  busy: boolean;  --! owner service\n  phase: array"]
    - ["note_start();", "note_start(); busy := false;"]
    - ["& isundefined(holder) &", "& isundefined(holder) & !busy &"]
    - ["holder := c;", "holder := c; busy := true;"]
    - ["    reset(c);", "busy := false; reset(c);"]
  checks:
    - {flags: --fencing --faults crash, violates: recoverable}

- name: check the row in the condition of Write
  why: The client can pause between that check and the arrival of its write.
  replace:
    - ["runs(c, ready) &", "runs(c, ready) & holds(c) &"]
  checks:
    - {flags: --faults pause, violates: no-stale-write, steps: 11}

- name: check the row in the condition of Accept, on purpose
  why: Storage makes the check, and the mark says that the user means it. But an old holder never gets a response.
  replace:
    - ["in_flight(c) & !paused[c] ==>", "in_flight(c) & !paused[c] & holds(c) ==>"]
    - ["line D1", "line D1 atomic"]
  checks:
    - {flags: --faults pause --property no-stale-write}
    - {flags: --faults pause, violates: recoverable}

- name: rewrite Acquire and leave out note_grant
  why: Without it no write is ever stale, so the model must say what is missing.
  replace:
    - ["note_grant(c);", ""]
  checks:
    - {flags: "", violates: no-write-without-lock, warns: grant-exclusion}
    - {flags: --property no-stale-write, violates: no-write-without-lock}

- name: take the row by force, without note_grant
  why: The new holder would look older than the last one.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Seize"  --! line C6
          runs(c, idle) & version < TOP ==>
        begin holder := c; version := version + 1; token[c] := version; phase[c] := working; end;
        rule "Work"
  checks:
    - {flags: --fencing, violates: no-write-without-lock}

- name: take the row by force, with note_grant
  why: The old holder is not told, but its token is lower.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Seize"  --! line C6
          runs(c, idle) & version < TOP ==>
        begin
          holder := c; version := version + 1; token[c] := version; phase[c] := working;
          note_grant(c);
        end;
        rule "Work"
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: acquire a lost row again, without note_grant
  why: The observer then takes the new holder for an old one.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Regain"  --! line C6
          runs(c, working) & isundefined(holder) & version < TOP ==>
        begin holder := c; version := version + 1; token[c] := version; end;
        rule "Work"
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: rewrite Accept and leave out note_accept
  why: The observer sees no write, so that job must not be SAFE.
  replace:
    - ["note_accept(sent[c].stamp, data);", ""]
  checks:
    - {flags: "", error: needs a rule that calls note_accept}

- name: rewrite send and leave out the stamp
  why: The observer cannot tell whose write it is, so the model must say what is missing.
  replace:
    - ["sent[c].stamp := stamp_of(c);", ""]
  checks:
    - {flags: "", violates: no-write-without-lock}

- name: add timers, and leave the condition of Expire
  why: The lease then begins with the pause, and the limit misses the 4 s of work before it.
  replace:
    - ["--! repair", "--! duration LEASE 12s \"lease\"\n--! duration MAX_PAUSE 1s \"pause\"\n--! repair"]
    - ["line C1", "line C1 delay [0, inf)"]
    - ["line C2", "line C2 delay [0, 4s] while phase[c] = working"]
    - ["line R1", "line R1 delay [0, 4s] while phase[c] = working"]
    - ["line R2", "line R2 delay [0, 4s] while phase[c] = working"]
    - ["line C3", "line C3 delay [0, 0]"]
    - ["line D1", "line D1 delay [0, 0]"]
    - ["line C4", "line C4 delay [0, inf)"]
    - ["line C5", "line C5 delay [0, 0]"]
    - ["line S1", "line S1 delay [LEASE, LEASE]"]
    - ["\"Resume\"  --!", "\"Resume\"  --! delay [0, MAX_PAUSE]"]
  checks:
    - {flags: "", limit: 12s, warns: Expire}
    - {flags: --timing bounded --faults none --lease 3s, warns: Expire, incomplete: true}

- name: add a slow network that Expire does not know
  why: A write that is held up can outlast the lease, which the model rules out, so the SAFE must be marked.
  replace:
    - ["  phase: array", "  slow: array [client] of boolean;\n  phase: array"]
    - ["note_start();", "note_start(); clear slow;"]
    - ["in_flight(c) & !paused[c] ==>", "in_flight(c) & !paused[c] & !slow[c] ==>"]
    - - "  rule \"Resume\""
      - |-
        rule "Slow"  --! fault partition
          !slow[c] ==> begin slow[c] := true; end;
        rule "Fast" slow[c] ==> begin slow[c] := false; end;
        rule "Resume"
  checks:
    - {flags: --faults partition, warns: Expire, incomplete: true}

- name: give up after a pause if the lease is lost
  why: The write may have been sent before the pause, and still arrives.
  replace:
    - ["begin paused[c] := false; end;", "begin paused[c] := false; if !holds(c) then reset(c); end; end;"]
  checks:
    - {flags: "", violates: no-stale-write}
    - {flags: --fencing}

- name: give up after a pause, and cancel the write
  why: No client can take back a write that it has sent, so the SAFE must be marked.
  replace:
    - ["begin paused[c] := false; end;", "begin paused[c] := false; if !holds(c) then reset(c); clear sent[c]; end; end;"]
  checks:
    - {flags: --faults pause, warns: Resume, incomplete: true}
    - {flags: "", violates: no-stale-write}

- name: have one client
  why: Its delayed write can undo its next one. Overtake postpones a write, and does not cancel it.
  replace:
    - &oneClient ["CLIENTS: 2;", "CLIENTS: 1;"]
  checks:
    - {flags: --faults delay, violates: no-stale-write}
    - {flags: --fencing --faults delay, incomplete: true}

- name: never deliver an overtaken write
  why: Overtake then cancels it, so the SAFE must be marked.
  replace:
    - *oneClient
    - ["sent[c] := passed[c];", "clear sent[c];"]
    - ["clear passed[c];", ""]
  checks:
    - {flags: --faults delay, warns: Overtake, incomplete: true}

- name: release without waiting for the response
  why: The next holder can write first, without any fault.
  replace:
    - ["send(c); phase[c] := writing;", "send(c); phase[c] := done;"]
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing}

- name: lose a write
  why: A lost write overwrites nothing.
  replace:
    - - "  rule \"Resume\""
      - |-
        rule "Lose"  --! fault loss
          in_flight(c) ==> begin clear sent[c]; phase[c] := done; end;
        rule "Resume"
  checks:
    - {flags: --faults loss}

- name: send a write again before the first has arrived
  why: The second would replace the first in sent, so the model must say what is missing.
  replace:
    - - "  rule \"Release\""
      - |-
        rule "Resend"  --! line C6
          runs(c, writing) ==> begin send(c); end;
        rule "Release"
  checks:
    - {flags: --fencing, violates: no-run-time-error}

- name: release deletes the row, so the version starts again
  why: A later holder can then get the token of an old one.
  replace:
    - ["if holds(c) then undefine holder; end;\n    reset", "if holds(c) then undefine holder; version := 0; end; reset"]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: the write joins on the owner only
  why: The client can acquire the row again while its old write is on the way, and the owner then matches.
  replace:
    - ["if accepts(sent[c].token) then", "if holds(c) then"]
  checks:
    - {flags: --faults delay, violates: no-stale-write}

- name: a write-behind queue after the token check
  why: The next holder can write before the queue is flushed.
  replace:
    - ["  phase: array", "  queued: array [client] of write_t;\n  phase: array"]
    - ["note_start();", "note_start(); clear queued;"]
    - ["note_accept(sent[c].stamp, data);", "queued[c] := sent[c];"]
    - ["  rule \"Release\"", "  rule \"Flush\" queued[c].pending ==> begin note_accept(queued[c].stamp, data); clear queued[c]; end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing --faults none, violates: no-stale-write}

- name: an upload after the fenced write, if still the holder
  why: A real client can pause between its check and the upload. The test must see that, although the upload repeats the last token.
  replace:
    - ["writing, done }", "writing, done, uploading }"]
    - ["at = ready", "at = ready | at = uploading"]
    - ["then phase[c] := done; end;", "then phase[c] := uploading; end;"]
    - ["  rule \"Release\"", "  rule \"Upload\" runs(c, uploading) ==> begin if holds(c) then newest := token[c]; note_accept(stamp_of(c), data); end; phase[c] := done; end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing, warns: Upload, incomplete: true}

- name: the client polls the row, and the write waits for a good poll
  why: The write stays in its variable but can never arrive, which is the same as cancelling it. It also blocks the next write.
  replace:
    - ["    in_flight(c) & !paused[c] ==>", "    in_flight(c) & !paused[c] & phase[c] = writing ==>"]
    - ["paused[c] ==> begin paused[c] := false; end;", "paused[c] ==> begin paused[c] := false; if believes(c) & !holds(c) then phase[c] := done; end; end;"]
  checks:
    - {flags: --faults pause --property no-stale-write, warns: Resume, incomplete: true}
    - {flags: --faults pause, violates: recoverable}

- name: a cache is filled after the fenced write
  why: An old holder can overwrite the cache, which the invariant does not see. The rule has no role that marks it as a write.
  replace:
    - ["writing, done }", "writing, done, caching }"]
    - ["at = ready", "at = ready | at = caching"]
    - ["  phase: array", "  cache: token_t; --! owner storage\n  phase: array"]
    - ["note_start();", "note_start(); cache := 0;"]
    - ["then phase[c] := done; end;", "then phase[c] := caching; end;"]
    - ["  rule \"Release\"", "  rule \"Cache\" runs(c, caching) ==> begin cache := token[c]; phase[c] := done; end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing, warns: Cache, incomplete: true}

# Extensions, each in a correct form and with a natural bug.

- name: renew the lease
  why: A client that finds the row no longer its own stops.
  replace:
    - - "  rule \"Release\""
      - |-
        rule "Renew"  --! line C6
          believes(c) & !paused[c] ==> begin if !holds(c) then phase[c] := done; end; end;
        rule "Release"
  checks:
    - {flags: --fencing}
    - {flags: "", violates: no-stale-write}

- name: renew the lease without checking the holder
  why: A late renewal takes the row from the next holder, and tells the old holder that it has a lease.
  replace:
    - - "  rule \"Release\""
      - |-
        rule "Renew"  --! line C6
          believes(c) & !paused[c] & !holds(c) ==> begin holder := c; note_grant(c); end;
        rule "Release"
  checks:
    - {flags: --fencing --faults pause --property grant-exclusion, violates: grant-exclusion}

- name: retry a delayed write
  why: Both copies carry the same token and stamp.
  replace:
    - &first ["  phase: array", "  first: array [client] of write_t;  --! owner network\n  phase: array"]
    - &noFirst ["note_start();", "note_start(); clear first;"]
    - &retry
      - "  rule \"Release\""
      - |-
        rule "Retry"  --! line C6
          runs(c, writing) & sent[c].delayed & !first[c].pending ==>
        begin first[c] := sent[c]; clear sent[c]; send(c); end;
        rule "AcceptFirst"  --! line D2 role deliver
          first[c].pending ==>
        begin
          if accepts(first[c].token) then newest := first[c].token; note_accept(first[c].stamp, data); else note_reject(first[c].stamp); end;
          clear first[c];
        end;
        rule "Release"
  checks:
    - {flags: --fencing}

- name: retry a delayed write with the row's current version
  why: The retry then has the next holder's token.
  replace: [*first, *noFirst, *retry, ["clear sent[c]; send(c);", "clear sent[c]; token[c] := version; send(c);"]]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: write a second resource
  why: Each resource checks and remembers tokens by itself, and a read of one says nothing about the other.
  replace:
    - &resources ["enum { data }", "enum { data, index }"]
    - &target ["stamp: stamp_t;", "stamp: stamp_t; target: resource;"]
    - &second ["  phase: array", "  newest2: token_t;  --! owner storage\n  phase: array"]
    - &noSecond ["note_start();", "note_start(); newest2 := 0;"]
    - &accept2
      - "    if accepts(sent[c].token) then"
      - |-
        if sent[c].target = index then
          if GUARD = none | sent[c].token >= newest2 then
            newest2 := sent[c].token; note_accept(sent[c].stamp, index);
          else note_reject(sent[c].stamp); end;
        elsif accepts(sent[c].token) then
    - &write2
      - "  rule \"Release\""
      - |-
        rule "Write2"  --! line C6
          runs(c, ready) & !in_flight(c) ==> begin send(c); sent[c].target := index; phase[c] := writing; end;
        rule "Release"
  checks:
    - {flags: --fencing}
    - {flags: --fencing --faults pause --workload rmw --reads fenced}

- name: write a second resource, and check the token of the first
  why: The next holder may have written only the second.
  replace: [*resources, *target, *second, *noSecond, *accept2, *write2, [">= newest2", ">= newest"]]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: read both resources, and fence only the first read
  why: An old holder can still write the second one after that read.
  replace:
    - *resources
    - *target
    - *second
    - *noSecond
    - *accept2
    - *write2
    - ["note_read(c, data);", "note_read(c, data); note_read(c, index);"]
  checks:
    - {flags: --fencing --faults pause --workload rmw --reads fenced, violates: no-lost-update}

- name: wait for the row
  why: A waiter polls until the row is free.
  replace:
    - &waiting ["idle, working", "idle, waiting, working"]
    - &poll ["runs(c, idle) &", "runs(c, waiting) &"]
    - &request
      - "  rule \"Work\""
      - |-
        rule "Request"  --! line C0
          runs(c, idle) ==> begin phase[c] := waiting; note_request(c); end;
        rule "Work"
  checks:
    - {flags: --fencing}

- name: wait for a signal that only a release sends
  why: The lease of a crashed holder expires in silence. The waiter sleeps on, because later holders do not know of it.
  replace:
    - *waiting
    - *poll
    - *request
    - ["  phase: array", "  asleep, wakes: array [client] of boolean;  --! owner client\n  phase: array"]
    - ["note_start();", "note_start(); clear asleep; clear wakes;"]
    - ["runs(c, waiting) &", "runs(c, waiting) & !asleep[c] &"]
    - ["note_request(c); end;", "note_request(c); if !isundefined(holder) & holder != c then asleep[c] := true; wakes[holder] := true; end; end;"]
    - ["    reset(c);", "if wakes[c] then clear asleep; end; reset(c);"]
    - ["token[c] := 0; note_end(c);", "token[c] := 0; note_end(c); asleep[c] := false; wakes[c] := false;"]
  checks:
    - {flags: --fencing --faults none}
    - {flags: --fencing --faults crash=1, violates: recoverable}

- name: a crashed client never restarts, and does not say so
  why: Nobody is left to acquire the lock, which the observer cannot tell from a lock that refuses everybody.
  replace:
    - *dead
    - *alive
    - *dies
    - *staysDead
  checks:
    - {flags: --fencing --faults crash, violates: recoverable}

- name: retry the release of an expired lock for ever
  why: That client hangs, although the other one can go on.
  replace:
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "if holds(c) then undefine holder; reset(c); end;"]
  checks:
    - {flags: --fencing --faults pause=1, violates: recoverable}

- name: no edit, with a job that reads
  why: Fenced writes alone do not protect it.
  checks:
    - {flags: --workload rmw --faults none}
    - {flags: --workload rmw --faults pause --reads fenced, violates: no-stale-write}
    - {flags: --workload rmw --fencing --faults pause, violates: no-lost-update}
    - {flags: --workload rmw --fencing --faults delay, violates: no-lost-update}
    - {flags: --workload rmw --fencing --reads fenced}
    - {flags: --property no-lost-update, error: it needs --workload rmw}

- name: read without a fence
  why: The old holder's write can land between the new holder's read and its write.
  replace:
    - ["phase[c] := ready; end;", "note_read(c, data); phase[c] := ready; end;"]
  checks:
    - {flags: --fencing --faults pause, violates: no-lost-update}
    - {flags: --faults none}

- name: read, and record the token
  why: Storage then rejects the old holder's write.
  replace:
    - ["phase[c] := ready; end;", "if accepts(token[c]) then newest := token[c]; end; note_read(c, data); phase[c] := ready; end;"]
  checks:
    - {flags: --fencing}
    - {flags: --fencing --faults pause --property no-lost-update}

- name: the fenced read only compares its token
  why: The old holder can still write after it.
  replace:
    - ["if READS = fenced then newest := token[c]; end;", ""]
  checks:
    - {flags: --workload rmw --fencing --reads fenced --faults pause, violates: no-lost-update}

- name: read before acquiring
  why: The holder can write in between, without any fault.
  replace:
    - ["  rule \"Work\"", "rule \"Peek\" runs(c, idle) ==> begin note_read(c, data); end;\nrule \"Work\""]
  checks:
    - {flags: --fencing --faults none, violates: no-lost-update}

- name: leave out note_read
  why: Nothing judges the read, so that job must not be SAFE.
  replace:
    - ["note_read(c, data);", ""]
  checks:
    - {flags: --workload rmw --fencing, error: needs a rule that calls note_read}

- name: a failover restores an earlier holder, and keeps the counter
  why: The row can be granted during a valid lease, but the tokens still rise.
  replace:
    - ["  phase: array", "  copy: client;  --! owner service\n  phase: array"]
    - - "  rule \"Resume\""
      - |-
        rule "Replicate"
          true ==> begin undefine copy; if !isundefined(holder) then copy := holder; end; end;
        rule "Failover"  --! fault failover
          true ==> begin undefine holder; if !isundefined(copy) then holder := copy; end; end;
        rule "Resume"
  checks:
    - {flags: --fencing --faults failover --property all, violates: grant-exclusion}
    - {flags: "--fencing --faults failover,pause --property no-stale-write"}

- name: the grant's reply is a step of its own
  why: The lease can expire before the client knows of it, which is no second grant.
  replace:
    - ["idle, working", "idle, granted, working"]
    - ["at = done", "at = done | at = granted"]
    - ["phase[c] := working;", "phase[c] := granted;"]
    - - "  rule \"Work\""
      - |-
        rule "Reply"  --! line C6
          runs(c, granted) ==> begin phase[c] := working; end;
        rule "Work"
  checks:
    - {flags: --fencing --faults none}
    - {flags: --fencing}

- name: the release's reply is a step of its own
  why: The client has given its lease back, so the next grant is no second one.
  replace:
    - ["writing, done", "writing, done, released"]
    - ["at = done", "at = done | at = released"]
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "if holds(c) then undefine holder; end; phase[c] := released; note_expiry(c);"]
    - - "  rule \"Release\""
      - |-
        rule "Released"  --! line C6
          runs(c, released) ==> begin reset(c); end;
        rule "Release"
  checks:
    - {flags: --fencing}

- name: a crashed client restarts, but says that it has stopped
  why: The observer would excuse any later hang, so the model must say what is wrong.
  replace:
    - ["!paused[c] ==> begin reset(c);", "!paused[c] ==> begin reset(c); note_stop(c);"]
  checks:
    - {flags: --fencing --faults crash, violates: no-run-time-error}

# Waiters that sleep until they get a message.

- name: watch the row in the step that finds it taken
  why: No release can come between the two, and each release or expiry wakes every watcher.
  replace:
    - &watchPhases ["idle, working", "idle, refused, watching, working"]
    - &wake
      - "procedure reset("
      - |-
        procedure wake();
        begin for d: client do if phase[d] = watching then phase[d] := idle; end; end; end;
        procedure reset(
    - &releaseWakes ["if holds(c) then undefine holder; end;", "if holds(c) then undefine holder; wake(); end;"]
    - &expiryWakes ["note_expiry(c);", "note_expiry(c); wake();"]
    - &watchRules
      - "  rule \"Work\""
      - |-
        rule "Refuse"  --! line C6 say "{c} finds the row taken"
          runs(c, idle) & !isundefined(holder) ==> begin phase[c] := refused; note_request(c); end;
        rule "Watch"  --! line C7 say "{c} starts to watch"
          runs(c, refused) ==> begin phase[c] := watching; end;
        rule "Work"
    - ["phase[c] := refused;", "phase[c] := watching;"]
  checks:
    - {flags: --fencing --faults none}
    - {flags: --fencing --faults none --clients 3 --deadlock stuck}
    - {flags: --fencing}

- name: start to watch in a later step
  why: The waiter misses a release between the two. The holder would wake it by locking again, but may never do so.
  replace: [*watchPhases, *wake, *releaseWakes, *expiryWakes, *watchRules]
  checks:
    - {flags: --fencing --faults none, violates: recoverable, says: "without any fault. B is stuck"}
    - {flags: --fencing --faults none, violates: recoverable, says: "B starts to watch [STILL STUCK]"}
    - {flags: --fencing --faults none --property no-deadlock, violates: no-deadlock}

- name: start to watch in a later step, and rest in another phase than idle
  why: The holder may leave from there too, so it does not wake the waiter by locking again.
  replace:
    - ["idle, working", "idle, connected, refused, watching, working"]
    - - "procedure reset("
      - |-
        procedure wake();
        begin for d: client do if phase[d] = watching then phase[d] := connected; end; end; end;
        procedure reset(
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "if holds(c) then undefine holder; wake(); end; reset(c); phase[c] := connected;"]
    - *expiryWakes
    - ["runs(c, idle) &", "runs(c, connected) &"]
    - - "  rule \"Work\""
      - |-
        rule "Connect" runs(c, idle) ==> begin phase[c] := connected; end;
        rule "Refuse" runs(c, connected) & !isundefined(holder) ==> begin phase[c] := refused; note_request(c); end;
        rule "Watch" runs(c, refused) ==> begin phase[c] := watching; end;
        rule "Work"
  checks:
    - {flags: --fencing --faults none, violates: recoverable, says: "B is stuck"}

- name: start to watch in a later step, and time out
  why: A timeout that is optional does not hide the missed release.
  replace:
    - *watchPhases
    - *wake
    - *releaseWakes
    - *expiryWakes
    - *watchRules
    - ["  rule \"Release\"", "rule \"Timeout\" --! optional\n runs(c, watching) ==> begin reset(c); end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing --faults none, violates: recoverable}

- name: a client that has left acquires the row
  why: The observer has excused it, so the model must say what is wrong.
  replace:
    - ["runs(c, idle) & isundefined(holder)", "phase[c] = idle & isundefined(holder)"]
  checks:
    - {flags: --fencing --faults none, violates: no-run-time-error, says: this client has left}

# What the observer says, and what it does not judge.

- name: work although the row is taken
  why: That is the lock's bug, whichever properties are selected.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Timeout"  --! line C6
          runs(c, idle) & !isundefined(holder) & !holds(c) ==> begin phase[c] := working; end;
        rule "Work"
  checks:
    - {flags: --fencing, violates: no-write-without-lock, says: "a client can write without the lock"}
    - {flags: --fencing --property grant-exclusion, violates: no-write-without-lock, says: "B wrote without the lock. If it did acquire the lock, call note_grant"}

- name: storage compares the wrong way round, and says so
  why: The step names its outcome.
  replace:
    - ["t >= newest", "t <= newest"]
  checks:
    - {flags: --fencing, violates: no-wrong-refusal, warns: no-stale-write Accept, says: "storage rejects A's write with token 1 [VIOLATION]"}

- name: storage accepts any write of a client without the lease
  why: The step says what it did, whichever condition was edited.
  replace:
    - ["if accepts(sent[c].token) then", "if accepts(sent[c].token) | !holds(c) then"]
  checks:
    - {flags: --fencing --faults pause, violates: no-stale-write, says: "storage accepts A's write with token 1 [VIOLATION]"}

- name: a second resource with a token of its own
  why: Each resource is in order, which is enough if they are independent.
  replace:
    - &secondResource ["{ data }", "{ data, index }"]
    - ["  phase: array", "  indexed: token_t;  --! owner storage\n  phase: array"]
    - ["note_start();", "note_start(); indexed := 0;"]
    - - "  rule \"Release\""
      - |-
        rule "Index"  --! line C6
          runs(c, ready) & token[c] >= indexed ==> begin indexed := token[c]; note_accept(stamp_of(c), index); end;
        rule "Release"
  checks:
    - {flags: --fencing --faults pause, says: "after a newer holder wrote another --property no-cross-resource-stale-write"}
    - {flags: --fencing --faults pause --property no-cross-resource-stale-write, violates: no-cross-resource-stale-write}
    - {flags: --fencing --faults pause --property all, violates: no-cross-resource-stale-write}

- name: a second resource that shares the token
  why: Either write fences off the old holder.
  replace:
    - *secondResource
    - - "  rule \"Release\""
      - |-
        rule "Index"  --! line C6
          runs(c, ready) & accepts(token[c]) ==> begin newest := token[c]; note_accept(stamp_of(c), index); end;
        rule "Release"
  checks:
    - {flags: --fencing --faults pause --property all}

- name: write again while the first write is delayed
  why: The observer does not order a job's own writes, as the guide says.
  replace:
    - ["  rule \"Release\"", "rule \"Retry\" runs(c, done) & holds(c) & sent[c].delayed ==> begin phase[c] := working; end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing --workload rmw --reads fenced --faults delay}

- name: a thread sends a queued value with the current token
  why: The value is an earlier job's, so its stamp is from when that job computed it.
  replace:
    - ["  phase: array", "  queued: array [client] of write_t;  --! owner client\n  phase: array"]
    - ["note_start();", "note_start(); clear queued;"]
    - - "  rule \"Release\""
      - |-
        rule "Queue"  --! line C6
          runs(c, ready) & !queued[c].pending ==> begin queued[c].pending := true; queued[c].stamp := stamp_of(c); phase[c] := done; end;
        rule "Flush"  --! line C7
          queued[c].pending & !paused[c] & token[c] != 0 & accepts(token[c]) ==>
        begin newest := token[c]; note_accept(queued[c].stamp, data); clear queued[c]; end;
        rule "Release"
  checks:
    - {flags: --fencing --faults pause, violates: no-stale-write}

- name: storage compares the revision that the job read
  why: An old holder may write after a newer one, but only a value that includes the newer one's.
  replace:
    - ["  phase_t:", "  revision_t: 0..TOP;  --! ordinal\n  phase_t:"]
    - ["token: token_t; stamp", "token: token_t; seen: revision_t; stamp"]
    - ["  phase: array", "  revision: revision_t;  --! owner storage\n  seen: array [client] of revision_t;  --! owner client\n  phase: array"]
    - ["note_start();", "note_start(); revision := 0; clear seen;"]
    - ["note_read(c, data);", "note_read(c, data); seen[c] := revision;"]
    - ["sent[c].pending := true;", "sent[c].pending := true; sent[c].seen := seen[c];"]
    - ["token[c] := 0; note_end(c);", "token[c] := 0; note_end(c); seen[c] := 0;"]
    - ["in_flight(c) & !paused[c] ==>", "in_flight(c) & !paused[c] & revision < TOP ==>"]
    - ["if accepts(sent[c].token) then", "if sent[c].seen = revision then revision := revision + 1;"]
    - ["note_reject(sent[c].stamp);", ""]
  checks:
    - {flags: --workload rmw --faults pause, violates: no-stale-write}
    - {flags: --workload rmw --faults pause --property no-lost-update}

- name: a release that frees nothing
  why: The lease still expires, so only the assertion notices.
  replace:
    - ["    if holds(c) then undefine holder; end;\n", ""]
  checks:
    - {flags: --fencing, violates: release-frees}

- name: a lease that cannot expire in a pause
  why: No fault can then make a write late by a pause alone, so a SAFE for pauses means nothing.
  replace:
    - ["(paused[c] | awaits_delayed(c) | ", "("]
  checks:
    - {flags: --faults pause, incomplete: true, says: "no fault led to the hazard"}

- name: the grant's reply is lost, and the client tries again
  why: The client does not know of its grant, so the lease expires and a retry succeeds.
  replace:
    - - "  rule \"Crash\""
      - |-
        rule "LoseReply"  --! fault loss
          runs(c, idle) & isundefined(holder) & version < TOP & !in_flight(c) ==>
        begin holder := c; version := version + 1; note_grant(c); end;
        rule "Crash"
  checks:
    - {flags: --fencing --faults loss}

- name: release with SELECT and then DELETE
  why: The lease may end after the write, so between the two statements, and the DELETE then frees the next holder's row.
  replace:
    - ["writing, done", "writing, done, deleting"]
    - ["at = done", "at = done | at = deleting"]
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "undefine holder; reset(c);"]
    - ["runs(c, done) ==>", "runs(c, deleting) ==>"]
    - - "  rule \"Release\""
      - |-
        rule "Select"  --! line C6
          runs(c, done) ==> begin if holds(c) then phase[c] := deleting; else reset(c); end; end;
        rule "Release"
  checks:
    - {flags: --fencing --faults none, violates: grant-exclusion}

- name: load the input in a phase that is declared first
  why: The client acts as the holder there, so its lease does not end without a fault.
  replace:
    - &loading ["idle, working", "idle, loading, working"]
    - &loadsFirst ["phase[c] := working;", "phase[c] := loading;"]
    - &load
      - "  rule \"Work\""
      - |-
        rule "Load"  --! line C6
          runs(c, loading) ==> begin phase[c] := working; end;
        rule "Work"
    - ["at = ready", "at = ready | at = loading"]
  checks:
    - {flags: --faults none}

- name: add a phase to the job, and list it nowhere
  why: Either guess about the phase could hide a race, so no check may pass.
  replace: [*loading, *loadsFirst, *load]
  checks:
    - {flags: --fencing --faults none, violates: no-run-time-error}
    - {flags: --faults none --property mutual-exclusion, violates: no-run-time-error}

- name: release, and then send an email as the holder
  why: The client acts as the holder although its job is over for the observer.
  replace:
    - ["writing, done", "writing, done, mailing"]
    - ["at = ready", "at = ready | at = mailing"]
    - ["reset(c); assert", "reset(c); phase[c] := mailing; assert"]
    - - "  rule \"Release\""
      - |-
        rule "Mail"  --! line C6
          runs(c, mailing) ==> begin phase[c] := idle; end;
        rule "Release"
  checks:
    - {flags: --faults none --property mutual-exclusion, violates: mutual-exclusion}
