# Edits that a user might make to heartbeat.murphi, each with the result that it must have.
# cmd/internal/cli/starter_edits_test.go explains the fields. Write a row's expectations before you run it.

- name: no edit
  why: The last heartbeat can be HEARTBEAT old when the pause begins, and the row can expire TTL - SKEW after it.
  checks:
    - {flags: "", limit: 18s}
    - {flags: --ttl 60s --heartbeat 5s --skew 1s, limit: 54s}
    - {flags: --fencing, limit: none}
    - {flags: --pause 17.999s}
    - {flags: --pause 18s, violates: no-stale-write}
    - {flags: --faults crash}
    - {flags: --timing bounded --faults none --heartbeat 28s, violates: no-stale-write}

- name: check the row again before writing
  why: The pause can come between the check and the write.
  replace:
    - ["ready, writing", "ready, checked, writing"]
    - ["at = ready", "at = ready | at = checked"]
    - ["runs(c, ready) &", "runs(c, checked) &"]
    - - "  rule \"Release\""
      - |-
        rule "Recheck"  --! line C6 delay [0, inf)
          runs(c, ready) ==> begin phase[c] := holds(c) ? checked : done; end;
        rule "Release"
  checks:
    - {flags: "", limit: 18s}
    - {flags: --faults pause, violates: no-stale-write, steps: 13}

- name: stop when a heartbeat updates no row
  why: After the pause, the write can come before the overdue heartbeat.
  replace:
    - ["renews(c) & !paused[c] ==> begin end;", "renews(c) & !paused[c] ==> begin if !holds(c) then reset(c); end; end;"]
  checks:
    - {flags: "", limit: 18s}

- name: check the row in the write's own statement
  why: If the data is in the same database, the statement locks the row and writes, so only the holder writes.
  replace:
    - ["if accepts(sent[c].token) then", "if holds(c) then"]
  checks:
    - {flags: "", limit: none, warns: Accept}

- name: send the newest token
  why: An old holder that reads the version again gets its successor's token, so fencing no longer helps.
  replace:
    - ["begin phase[c] := ready; end;", "begin token[c] := version; phase[c] := ready; end;"]
  checks:
    - {flags: --fencing, limit: 18s}

- name: use the database's clock
  why: One clock has no skew.
  replace:
    - ["[TTL - SKEW, TTL + SKEW]", "[TTL, TTL]"]
  checks:
    - {flags: "", limit: 20s}

- name: wait out the skew before taking over
  why: A client that requires expires < :now - SKEW cannot be early.
  replace:
    - ["[TTL - SKEW, TTL + SKEW]", "[TTL, TTL + 2*SKEW]"]
  checks:
    - {flags: "", limit: 20s}

- name: heartbeats can be late
  why: The last heartbeat can be 3 s older.
  replace:
    - ["[HEARTBEAT, HEARTBEAT]", "[HEARTBEAT, HEARTBEAT + 3s]"]
  checks:
    - {flags: "", limit: 15s}

- name: send no heartbeats
  why: The work has no bound, so it outlasts the row without any fault.
  replace:
    - ["renews(c) restarts \"Expire\"(c)", "renews(c)"]
  checks:
    - {flags: --timing bounded --faults none, violates: no-stale-write}

- name: send no heartbeats, and bound the work
  why: Two steps of 5 s and the pause must end within TTL - SKEW.
  replace:
    - ["renews(c) restarts \"Expire\"(c)", "renews(c)"]
    - ["line C3 delay [0, inf)", "line C3 delay [0, 5s] while phase[c] = working"]
    - ["line C4 delay [0, inf)", "line C4 delay [0, 5s] while phase[c] = ready"]
  checks:
    - {flags: "", limit: 18s}
    - {flags: --ttl 20s, limit: 8s}

- name: leave the row to expire
  why: The heartbeats stop with the work, so the row still becomes free.
  replace:
    - ["if holds(c) then undefine holder; end;\n    reset(c); assert \"release-frees\" !holds(c);", "reset(c);"]
  checks:
    - {flags: --faults none}
    - {flags: "", limit: 18s}

- name: release without checking the holder
  why: A release that comes after the row has expired frees the next holder's row.
  replace:
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "undefine holder; reset(c);"]
  checks:
    - {flags: --pause 1s, violates: no-stale-write}
    - {flags: --fencing, violates: grant-exclusion}
    - {flags: --fencing --property no-stale-write, limit: none}

- name: acquire without checking the expiry time
  why: Two clients hold the row at once. Fencing still keeps their writes in order.
  replace:
    - [" & isundefined(holder) &", " &"]
  checks:
    - {flags: --fencing --faults none, violates: grant-exclusion}

- name: set no expiry time
  why: Only a release frees the row, so a crashed holder keeps it for ever.
  replace:
    - ["holds(c) & (TIMED | paused[c] | (believes(c) ? !renews(c) : !in_flight(c)))", "false"]
  checks:
    - {flags: --faults none}
    - {flags: --faults crash, violates: recoverable}

- name: a pause never ends
  why: The old holder's write never arrives, so the SAFE must be marked.
  replace:
    - ["    paused[c] ==> begin paused[c] := false; end;", "    false ==> begin end;"]
  checks:
    - {flags: --property no-stale-write, warns: storage receives a late write, incomplete: true}
    - {flags: "", violates: recoverable}

- name: send heartbeats from another process
  why: The holder's pause no longer stops them, so its row never expires while it works.
  replace:
    - ["renews(c) & !paused[c] ==> begin end;", "renews(c) ==> begin end;"]
  checks:
    - {flags: "", limit: none}

- name: check the row in the condition of Write
  why: The client can pause between that check and the arrival of its write.
  replace:
    - ["runs(c, ready) &", "runs(c, ready) & holds(c) &"]
  checks:
    - {flags: "", limit: 18s}

- name: rewrite Acquire and leave out note_grant
  why: Without it no write is ever stale, so the model must say what is missing.
  replace:
    - ["note_grant(c);", ""]
  checks:
    - {flags: --pause 20s, violates: no-write-without-lock, warns: grant-exclusion}

- name: let the owner acquire its own row
  why: After a crash the statement sets a new expiry time, so the old one does not matter.
  replace:
    - ["& isundefined(holder) &", "& (isundefined(holder) | holds(c)) &"]
  checks:
    - {flags: --timing bounded --faults crash}

- name: retry the acquire without any delay
  why: The waiter's attempts would force the holder to finish in no time.
  replace:
    - - "  rule \"Work\""
      - |-
        rule "Retry"  --! line C6 delay [0, 0]
          runs(c, idle) & !isundefined(holder) ==> begin end;
        rule "Work"
  checks:
    - {flags: --pause 20s, error: rule "Retry" stops time}
    - {flags: "", limit: 18s, error: rule "Retry" stops time}

- name: remove TIMED from Expire
  why: The row's timer then begins with the pause, and the limit misses the time since the last heartbeat.
  replace:
    - ["(TIMED | paused[c]", "(paused[c]"]
  checks:
    - {flags: "", limit: 28s, warns: Expire}

- name: add a partition to renews
  why: It can begin 10 s after a heartbeat and last 9 s, and the next attempt can come 10 s later, which is 1 s too late.
  replace:
    - ["begin return believes(c); end;", "begin return believes(c) & !isolated[c]; end;"]
    - ["  phase: array", "  isolated: array [client] of boolean;\n  phase: array"]
    - ["note_start();", "note_start(); clear isolated;"]
    - - "  rule \"Crash\""
      - |-
        rule "Isolate"  --! fault partition
          !isolated[c] ==> begin isolated[c] := true; end;
        rule "Reconnect"  --! delay [0, 9s]
          isolated[c] ==> begin isolated[c] := false; end;
        rule "Crash"
  checks:
    - {flags: --faults partition, violates: no-stale-write}
    - {flags: --faults partition=1 --timing bounded, violates: no-stale-write}
    - {flags: --faults partition=1 --timing bounded --ttl 32s}

- name: add a partition to the condition of Heartbeat
  why: Expire does not know of it, and an overdue heartbeat succeeds as soon as it ends. The durations show the first, and a SAFE must state the second.
  replace:
    - ["renews(c) & !paused[c] ==>", "renews(c) & !paused[c] & !isolated[c] ==>"]
    - ["  phase: array", "  isolated: array [client] of boolean;\n  phase: array"]
    - ["note_start();", "note_start(); clear isolated;"]
    - - "  rule \"Crash\""
      - |-
        rule "Isolate"  --! fault partition
          !isolated[c] ==> begin isolated[c] := true; end;
        rule "Reconnect"  --! delay [0, 9s]
          isolated[c] ==> begin isolated[c] := false; end;
        rule "Crash"
  checks:
    - {flags: --faults partition, violates: no-stale-write}
    - {flags: --faults partition=1 --timing bounded, warns: Heartbeat}
    - {flags: --faults partition=1 --timing bounded --ttl 20s, violates: no-stale-write}

- name: let a heartbeat fail in its body
  why: The rule restarts the timer all the same, so each SAFE must be marked.
  replace:
    - ["renews(c) & !paused[c] ==> begin end;", "renews(c) & !paused[c] ==> begin if !isolated[c] then version := version; end; end;"]
    - ["  phase: array", "  isolated: array [client] of boolean;\n  phase: array"]
    - ["note_start();", "note_start(); clear isolated;"]
    - - "  rule \"Crash\""
      - |-
        rule "Isolate"  --! fault partition
          !isolated[c] ==> begin isolated[c] := true; end;
        rule "Reconnect"  --! delay [0, 9s]
          isolated[c] ==> begin isolated[c] := false; end;
        rule "Crash"
  checks:
    - {flags: --faults partition, warns: Heartbeat, incomplete: true}
    - {flags: --faults partition=1 --timing bounded --ttl 15s, warns: Heartbeat, incomplete: true}

- name: lose heartbeats
  why: One lost heartbeat leaves 8 s. Without timers the row cannot expire for it, so the durations must overturn that SAFE.
  replace:
    - - "  rule \"Crash\""
      - |-
        rule "Drop"  --! fault loss restarts "Heartbeat"(c) delay [HEARTBEAT, inf) while renews(c)
          renews(c) & !paused[c] ==> begin end;
        rule "Crash"
  checks:
    - {flags: --faults loss, violates: no-stale-write}
    - {flags: --faults loss=1 --timing bounded}
    - {flags: --faults loss=2 --timing bounded, violates: no-stale-write}

- name: exit instead of releasing
  why: The client never ends its job, so the UNSAFE must say what to change.
  replace:
    - ["writing, done", "writing, done, gone"]
    - ["at = done", "at = done | at = gone"]
    - ["if holds(c) then undefine holder; end;\n    reset(c); assert \"release-frees\" !holds(c);", "phase[c] := gone;"]
  checks:
    - {flags: --faults none, violates: recoverable, warns: Release}

- name: exit instead of releasing, and say so
  why: The heartbeats stop, so the row expires.
  replace:
    - ["writing, done", "writing, done, gone"]
    - ["if holds(c) then undefine holder; end;\n    reset(c); assert \"release-frees\" !holds(c);", "phase[c] := gone; note_stop(c);"]
  checks:
    - {flags: --faults none}

- name: give up at a local deadline
  why: The deadline passes 26 s after the last heartbeat, but a write that was sent before it still arrives.
  replace:
    - ["while renews(c) restarts \"Expire\"(c)", "while renews(c) restarts \"Expire\"(c) restarts \"Deadline\"(c)"]
    - - "  rule \"Work\""
      - |-
        --! delay [TTL - 2*SKEW, TTL - 2*SKEW]
        rule "Deadline"  --! role timer
          believes(c) ==> begin phase[c] := done; end;
        rule "Work"
  checks:
    - {flags: --pause 60s, violates: no-stale-write}
    - {flags: --pause 15s}
    - {flags: --pause 60s --fencing}

- name: a watchdog kills a process that stalls for 15s
  why: The process is gone 3 s before its row can expire.
  replace:
    - ["--! duration SKEW", "--! duration DOG 15s \"watchdog\"\n--! duration SKEW"]
    - ["  rule \"Release\"", "  rule \"Kill\" --! delay [DOG, DOG]\n paused[c] ==> begin reset(c); paused[c] := false; end;\n  rule \"Release\""]
  checks:
    - {flags: --pause 60s}
    - {flags: --pause 60s --dog 19s, violates: no-stale-write}

- name: a synchronous renewal just before the write
  why: The renewal buys one lease, and a longer pause can still hold up the write.
  replace:
    - ["line C4 delay [0, inf)", "line C4 delay [0, inf) restarts \"Expire\"(c)"]
    - ["begin send(c); phase[c] := writing; end;", "begin if holds(c) then send(c); phase[c] := writing; else phase[c] := done; end; end;"]
  checks:
    - {flags: --pause 40s, violates: no-stale-write}

- name: a flag busy, which only a release clears
  why: After a crash the lock looks free, but nobody can acquire it.
  replace:
    - ["  phase: array", "  busy: boolean;  --! owner service\n  phase: array"]
    - ["note_start();", "note_start(); busy := false;"]
    - ["& version < TOP", "& version < TOP & !busy"]
    - ["note_grant(c);", "note_grant(c); busy := true;"]
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "if in_job(c) then busy := false; end; if holds(c) then undefine holder; end; reset(c);"]
  checks:
    - {flags: --faults crash, violates: recoverable}

- name: retry the release of an expired lock for ever
  why: That client hangs, although the other one can go on.
  replace:
    - ["if holds(c) then undefine holder; end;\n    reset(c);", "if holds(c) then undefine holder; reset(c); end;"]
  checks:
    - {flags: --fencing --faults pause=1, violates: recoverable}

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

- name: a release that frees nothing
  why: The row still expires, so only the assertion notices.
  replace:
    - ["    if holds(c) then undefine holder; end;\n", ""]
  checks:
    - {flags: --fencing, violates: release-frees}

- name: declare that heartbeats come in time, although they are too rare
  why: The default durations break the lock, whatever the untimed check assumes.
  replace:
    - ["HEARTBEAT 10s", "HEARTBEAT 40s"]
    - ["--! repair", "--! restricted-untimed \"heartbeats come in time\"\n--! repair"]
  checks:
    - {flags: --faults crash, violates: no-stale-write}

- name: steal from a healthy holder
  why: The observer takes a steal for an expiry, so only mutual-exclusion shows it.
  replace:
    - ["runs(c, idle) & isundefined(holder) &", "runs(c, idle) &"]
    - ["    holder := c;", "    if !isundefined(holder) then note_expiry(holder); end; holder := c;"]
  checks:
    - {flags: --fencing --faults none}
    - {flags: --fencing --faults none --property mutual-exclusion, violates: mutual-exclusion}

- name: the grant's reply is lost, and the client tries again
  why: The client does not know of its grant, so it sends no heartbeat, and the row expires.
  replace:
    - - "  rule \"Crash\""
      - |-
        rule "LoseReply"  --! fault loss
          runs(c, idle) & isundefined(holder) & version < TOP & !in_flight(c) ==>
        begin holder := c; version := version + 1; note_grant(c); end;
        rule "Crash"
  checks:
    - {flags: --fencing --faults loss}

- name: the grant's reply is late, and the heartbeats wait for it
  why: The first heartbeat can come 35 s after the grant, when the row has expired.
  replace:
    - ["idle, working", "idle, granted, working"]
    - ["at = done", "at = done | at = granted"]
    - ["phase[c] := working;", "phase[c] := granted;"]
    - - "  rule \"Work\""
      - |-
        rule "Reply"  --! line C6 delay [0, 25s]
          runs(c, granted) ==> begin phase[c] := working; end;
        rule "Work"
  checks:
    - {flags: --timing bounded --faults none, violates: no-stale-write}

- name: send an email after the write, with no heartbeat by then
  why: The client still acts as the holder, wherever the phase is declared, and the row expires meanwhile.
  replace:
    - &notifying ["writing, done", "writing, notifying, done"]
    - &afterWrite ["then phase[c] := done; end;", "then phase[c] := notifying; end;"]
    - &notify
      - "  rule \"Release\""
      - |-
        rule "Notify"  --! line C6 delay [0, 60s]
          runs(c, notifying) ==> begin phase[c] := done; end;
        rule "Release"
    - ["at = ready", "at = ready | at = notifying"]
    - ["begin return believes(c); end;", "begin return believes(c) & phase[c] != notifying; end;"]
  checks:
    - {flags: --timing bounded --faults none --property mutual-exclusion, violates: mutual-exclusion}

- name: add a phase to the job, and list it nowhere
  why: Either guess about the phase could hide a race, so no check may pass.
  replace: [*notifying, *afterWrite, *notify]
  checks:
    - {flags: --timing bounded --faults none --property mutual-exclusion, violates: no-run-time-error}
    - {flags: --fencing --faults none, violates: no-run-time-error}

- name: send an email as the holder, although the row is taken
  why: The client has no grant and writes nothing, so only its phase shows the second holder.
  replace:
    - *notifying
    - ["at = ready", "at = ready | at = notifying"]
    - - "  rule \"Release\""
      - |-
        rule "Timeout"  --! line C6 delay [0, 60s]
          runs(c, idle) & !isundefined(holder) & !holds(c) ==> begin phase[c] := notifying; end;
        rule "Notify"  --! line C7 delay [0, 60s]
          runs(c, notifying) ==> begin phase[c] := idle; end;
        rule "Release"
  checks:
    - {flags: --timing bounded --faults none --property mutual-exclusion, violates: mutual-exclusion}
