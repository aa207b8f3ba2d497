# Edits that a user might make to starter.murphi, each with the result that it must have.
# cmd/internal/cli/starter_edits_test.go explains the fields. Write a row's expectations before you run it.

- name: check the row again in a step of its own
  why: The pause can come between the check and the write.
  replace:
    - ["ready, writing", "ready, checked, writing"]
    - ["phase[c] = ready & !paused[c] &", "phase[c] = checked & !paused[c] &"]
    - - "  rule \"Release\""
      - |-
        rule "Recheck"  --! line C6
          phase[c] = ready & !paused[c] ==> begin phase[c] := holds(c) ? checked : done; end;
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
    - ["if GUARD = none | sent[c].token >= newest then", "if holds(c) & sent[c].token = version then"]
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
    - ["version := version + 1; ", ""]
    - [" & version < TOP", ""]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: increment the version only when the holder changes
  why: A client that acquires the row again keeps its token, so its delayed write can undo its next one.
  replace:
    - ["  stale: boolean; ", "  last: client;  --! owner service\n  stale: boolean; "]
    - ["version := version + 1; ", "if isundefined(last) | last != c then version := version + 1; end; last := c; "]
  checks:
    - {flags: --fencing --faults delay=1, violates: no-stale-write}
    - {flags: "--fencing --faults pause,crash"}

- name: a crashed client never restarts, and the goal says so
  why: The lock is not stuck if nobody is left to acquire it.
  replace:
    - ["  stale: boolean; ", "  dead: array [client] of boolean;  --! owner environment\n  stale: boolean; "]
    - ["stale := false;", "stale := false; clear dead;"]
    - ["==> begin reset(c); end;", "==> begin reset(c); dead[c] := true; end;"]
    - ["phase[c] = idle &", "phase[c] = idle & !dead[c] &"]
    - ["do turn[c] != 0 end", "do turn[c] != 0 | dead[c] end"]
  checks:
    - {flags: --fencing}

- name: storage does not remember the token
  why: The check compares with 0, so it rejects nothing.
  replace:
    - ["newest := its_token; ", ""]
  checks:
    - {flags: --fencing, violates: no-stale-write}

- name: leave the lease to expire
  why: The next client waits longer, but the row still becomes free.
  replace:
    - ["if holds(c) then undefine holder; end; reset(c);", "reset(c);"]
  checks:
    - {flags: --faults none}
    - {flags: --fencing}

- name: release without checking the holder
  why: A late release frees the next holder's row. Fencing still keeps the writes in order.
  replace:
    - ["if holds(c) then undefine holder; end; reset(c);", "undefine holder; reset(c);"]
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: acquire with SELECT and then UPDATE
  why: Two clients can both see a free row, without any fault.
  replace:
    - ["idle, working", "idle, selected, working"]
    - ["phase[c] = idle & !paused[c] & isundefined(holder) &", "phase[c] = selected & !paused[c] &"]
    - - "  rule \"Work\""
      - |-
        rule "Select"  --! line C0
          phase[c] = idle & !paused[c] & isundefined(holder) ==> begin phase[c] := selected; end;
        rule "Work"
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: storage checks the token and then writes
  why: The newer holder can write between the two statements.
  replace:
    - ["begin phase[c] := ready; end;", "begin phase[c] := token[c] >= newest ? ready : done; end;"]
    - ["if GUARD = none | sent[c].token >= newest then", "if true then"]
  checks:
    - {flags: "", violates: no-stale-write, warns: no-wrong-refusal}

- name: write twice
  why: The second write has the same token, which storage accepts until it has seen a higher one.
  replace:
    - ["writing, done", "writing, between, done"]
    - ["then phase[c] := done;", "then phase[c] := between;"]
    - - "  rule \"Release\""
      - |-
        rule "Again"  --! line C6
          phase[c] = between & !paused[c] ==> begin phase[c] := ready; end;
        rule "Finish"  --! line C7
          phase[c] = between & !paused[c] ==> begin phase[c] := done; end;
        rule "Release"
  checks:
    - {flags: --faults none}
    - {flags: "", violates: no-stale-write}
    - {flags: --fencing}

- name: write twice, and reject an equal token
  why: Storage then rejects the second write of the current holder.
  replace:
    - ["sent[c].token >= newest", "sent[c].token > newest"]
    - ["writing, done", "writing, between, done"]
    - ["then phase[c] := done;", "then phase[c] := between;"]
    - - "  rule \"Release\""
      - |-
        rule "Again" phase[c] = between & !paused[c] ==> begin phase[c] := ready; end;
        rule "Finish" phase[c] = between & !paused[c] ==> begin phase[c] := done; end;
        rule "Release"
  checks:
    - {flags: --fencing --faults none, violates: no-wrong-refusal}

- name: a column busy, which only a release clears
  why: A dead holder's lease expires and the row has no holder, but nobody can acquire it.
  replace:
    - ["  stale: boolean; ", "  busy: boolean;  --! owner service\n  stale: boolean; "]
    - ["stale := false;", "stale := false; busy := false;"]
    - ["& isundefined(holder) &", "& isundefined(holder) & !busy &"]
    - ["holder := c;", "holder := c; busy := true;"]
    - ["end; reset(c);", "end; busy := false; reset(c);"]
  checks:
    - {flags: --fencing --faults crash, violates: recoverable}

- name: check the row in the condition of Write
  why: The client can pause between that check and the arrival of its write.
  replace:
    - ["phase[c] = ready & !paused[c] &", "phase[c] = ready & !paused[c] & holds(c) &"]
  checks:
    - {flags: --faults pause, violates: no-stale-write, steps: 11}

- name: check the row in the condition of Accept, on purpose
  why: Storage makes the check, and the mark says that the user means it.
  replace:
    - ["in_flight(c) & !paused[c] ==>", "in_flight(c) & !paused[c] & holds(c) ==>"]
    - ["line D1", "line D1 atomic"]
  checks:
    - {flags: --faults pause}

- name: rewrite Acquire and leave out the turns
  why: Without them no write is ever stale, so the model must say what is missing.
  replace:
    - [" & version < TOP & turns < TOP", ""]
    - ["version := version + 1; token[c] := version; phase[c] := working;\n    turns := turns + 1; turn[c] := turns;", "phase[c] := working;"]
  checks:
    - {flags: "", violates: no-run-time-error, warns: no-wrong-refusal}
    - {flags: --property no-stale-write, violates: no-run-time-error}

- name: take the row by force, without a turn
  why: The new holder would look older than the last one.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Seize"  --! line C6
          phase[c] = idle & !paused[c] & version < TOP ==>
        begin holder := c; version := version + 1; token[c] := version; phase[c] := working; end;
        rule "Work"
  checks:
    - {flags: --fencing, violates: no-run-time-error}

- name: take the row by force, with a turn
  why: The old holder is not told, but its token is lower.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Seize"  --! line C6
          phase[c] = idle & !paused[c] & version < TOP & turns < TOP ==>
        begin
          holder := c; version := version + 1; token[c] := version; phase[c] := working;
          turns := turns + 1; turn[c] := turns;
        end;
        rule "Work"
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}

- name: acquire a lost row again, and keep the old turn
  why: The turn of the first acquisition would make the new holder look older than the last one.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Regain"  --! line C6
          phase[c] = working & !paused[c] & isundefined(holder) & version < TOP ==>
        begin holder := c; version := version + 1; token[c] := version; end;
        rule "Work"
  checks:
    - {flags: --fencing, violates: no-run-time-error}

- name: rewrite apply and leave out the comparison of the turns
  why: Nothing can set stale any more, so the SAFE must be marked.
  replace:
    - ["  if its_turn < last_writer then stale := true; end;\n", ""]
  checks:
    - {flags: "", warns: no-stale-write}

- name: rewrite apply and do not record the writer
  why: No turn is below 0, so the SAFE must be marked.
  replace:
    - [" last_writer := its_turn;", ""]
  checks:
    - {flags: "", warns: no-stale-write storage receives a late write a pause alone makes a write late}

- name: add timers, and leave the condition of Expire
  why: The lease then begins with the pause, and the limit misses the 4 s of work before it.
  replace:
    - ["--! repair", "--! duration LEASE 12s \"lease\"\n--! duration MAX_PAUSE 1s \"pause\"\n--! repair"]
    - ["line C1", "line C1 delay [0, inf)"]
    - ["line C2", "line C2 delay [0, 4s] while phase[c] = working"]
    - ["line C3", "line C3 delay [0, 0]"]
    - ["line D1", "line D1 delay [0, 0]"]
    - ["line C4", "line C4 delay [0, inf)"]
    - ["line C5", "line C5 delay [0, 0]"]
    - ["line S1", "line S1 delay [LEASE, LEASE]"]
    - ["\"Resume\"  --!", "\"Resume\"  --! delay [0, MAX_PAUSE]"]
  checks:
    - {flags: "", limit: 12s, warns: Expire}
    - {flags: --timing bounded --faults none --lease 3s, warns: Expire}

- name: add a slow network that Expire does not know
  why: A write that is held up can outlast the lease, which the model rules out, so the SAFE must be marked.
  replace:
    - ["  stale: boolean;", "  slow: array [client] of boolean;\n  stale: boolean;"]
    - ["reset(c); paused[c] := false;", "reset(c); paused[c] := false; slow[c] := false;"]
    - ["in_flight(c) & !paused[c] ==>", "in_flight(c) & !paused[c] & !slow[c] ==>"]
    - - "  rule \"Resume\""
      - |-
        rule "Slow"  --! fault partition
          !slow[c] ==> begin slow[c] := true; end;
        rule "Fast" slow[c] ==> begin slow[c] := false; end;
        rule "Resume"
  checks:
    - {flags: --faults partition, warns: Expire}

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
    - {flags: --faults pause, warns: Resume}
    - {flags: "", violates: no-stale-write}

- name: have one client
  why: Its delayed write can undo its next one. Overtake postpones a write, and does not cancel it.
  replace:
    - &oneClient ["CLIENTS: 2;", "CLIENTS: 1;"]
  checks:
    - {flags: --faults delay, violates: no-stale-write}
    - {flags: --fencing --faults delay}

- name: never deliver an overtaken write
  why: Overtake then cancels it, so the SAFE must be marked.
  replace:
    - *oneClient
    - ["if passed[c].turn != 0 then sent[c] := passed[c]; clear passed[c]; end;", ""]
  checks:
    - {flags: --faults delay, warns: Overtake}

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
          phase[c] = writing & !paused[c] ==> begin send(c); end;
        rule "Release"
  checks:
    - {flags: --fencing, violates: no-run-time-error}

- name: release deletes the row, so the version starts again
  why: Ranks cannot follow a counter that is reset, so the error must say how to model it.
  replace:
    - ["if holds(c) then undefine holder; end; reset", "if holds(c) then undefine holder; version := 0; end; reset"]
  checks:
    - {flags: --fencing, error: choose an earlier token}

- name: the write joins on the owner only
  why: The client can acquire the row again while its old write is on the way, and the owner then matches.
  replace:
    - ["if GUARD = none | sent[c].token >= newest then", "if holds(c) then"]
  checks:
    - {flags: --faults delay, violates: no-stale-write}

- name: a write-behind queue after the token check
  why: The next holder can write before the queue is flushed.
  replace:
    - ["  stale: boolean; ", "  queued: array [client] of write_t;\n  stale: boolean; "]
    - ["stale := false;", "stale := false; clear queued;"]
    - ["apply(sent[c].token, sent[c].turn);", "newest := sent[c].token; queued[c] := sent[c];"]
    - ["  rule \"Release\"", "  rule \"Flush\" queued[c].turn != 0 ==> begin apply(queued[c].token, queued[c].turn); clear queued[c]; end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing --faults none, violates: no-stale-write}

- name: an upload after the fenced write, if still the holder
  why: A real client can pause between its check and the upload. The test must see that, although the upload repeats the last token.
  replace:
    - ["writing, done }", "writing, done, uploading }"]
    - ["then phase[c] := done; end;  --", "then phase[c] := uploading; end;  --"]
    - ["  rule \"Release\"", "  rule \"Upload\" phase[c] = uploading & !paused[c] ==> begin if holds(c) then apply(token[c], turn[c]); end; phase[c] := done; end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing, warns: Upload}

- name: the client polls the row, and the write waits for a good poll
  why: The write stays in its variable but can never arrive, which is the same as cancelling it. It also blocks the next write.
  replace:
    - ["    in_flight(c) & !paused[c] ==>", "    in_flight(c) & !paused[c] & phase[c] = writing ==>"]
    - ["paused[c] ==> begin paused[c] := false; end;", "paused[c] ==> begin paused[c] := false; if believes(c) & !holds(c) then phase[c] := done; end; end;"]
  checks:
    - {flags: --faults pause --property no-stale-write, warns: Resume}
    - {flags: --faults pause, violates: recoverable}

- name: a cache is filled after the fenced write
  why: An old holder can overwrite the cache, which the invariant does not see. The rule has no role that marks it as a write.
  replace:
    - ["writing, done }", "writing, done, caching }"]
    - ["  stale: boolean; ", "  cache: token_t; --! owner storage\n  stale: boolean; "]
    - ["stale := false;", "stale := false; cache := 0;"]
    - ["then phase[c] := done; end;  --", "then phase[c] := caching; end;  --"]
    - ["  rule \"Release\"", "  rule \"Cache\" phase[c] = caching & !paused[c] ==> begin cache := token[c]; phase[c] := done; end;\n  rule \"Release\""]
  checks:
    - {flags: --fencing, warns: Cache}

# Three extensions, each in a correct form and with a natural bug.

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
  why: A late renewal extends the next holder's lease, and tells the old holder that it has one.
  replace:
    - - "  rule \"Release\""
      - |-
        rule "Renew"  --! line C6
          believes(c) & !paused[c] ==> begin expired[c] := false; end;
        rule "Release"
  checks:
    - {flags: --fencing, violates: grant-exclusion}

- name: retry a delayed write
  why: Both copies carry the same token and turn.
  replace:
    - &first ["  stale: boolean; ", "  first: array [client] of write_t;  --! owner network\n  stale: boolean; "]
    - &noFirst ["stale := false;", "stale := false; clear first;"]
    - &retry
      - "  rule \"Release\""
      - |-
        rule "Retry"  --! line C6
          phase[c] = writing & !paused[c] & sent[c].delayed & first[c].turn = 0 ==>
        begin first[c] := sent[c]; clear sent[c]; send(c); end;
        rule "AcceptFirst"  --! line D2 role deliver
          first[c].turn != 0 ==>
        begin
          if GUARD = none | first[c].token >= newest then apply(first[c].token, first[c].turn); else reject(first[c].turn); end;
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
  why: Each resource checks and remembers tokens by itself.
  replace:
    - &target ["delayed: boolean; end;", "delayed, second: boolean; end;"]
    - &second ["  stale: boolean; ", "  newest2: token_t;  --! owner storage\n  last_writer2: turn_t;  --! owner environment\n  stale: boolean; "]
    - &noSecond ["stale := false;", "stale := false; newest2 := 0; last_writer2 := 0;"]
    - &accept2
      - "    if GUARD = none |"
      - |-
        if sent[c].second then
          if GUARD = none | sent[c].token >= newest2 then
            if sent[c].turn < last_writer2 then stale := true; end;
            newest2 := sent[c].token; last_writer2 := sent[c].turn;
          else reject(sent[c].turn); end;
        elsif GUARD = none |
    - &write2
      - "  rule \"Release\""
      - |-
        rule "Write2"  --! line C6
          phase[c] = ready & !paused[c] & !in_flight(c) ==> begin send(c); sent[c].second := true; phase[c] := writing; end;
        rule "Release"
  checks:
    - {flags: --fencing}

- name: write a second resource, and check the token of the first
  why: The next holder may have written only the second.
  replace: [*target, *second, *noSecond, *accept2, *write2, [">= newest2", ">= newest"]]
  checks:
    - {flags: --fencing, violates: no-stale-write}
