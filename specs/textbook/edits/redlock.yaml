# Edits that a user might make to redlock.murphi, each with the result that it must have.
# cmd/internal/cli/starter_edits_test.go explains the fields. Write a row's expectations before you run it.

- name: check the keys again before writing
  why: The pause can come between the check and the write.
  replace:
    - ["working, writing", "working, checked, writing"]
    - - "    runs(c, working) & !in_flight(c) ==> begin send(c); phase[c] := writing; end;"
      - |-
        runs(c, checked) & !in_flight(c) ==> begin send(c); phase[c] := writing; end;
        rule "Recheck"  --! line C5
          runs(c, working) ==> begin phase[c] := holds(c) & valid[c] ? checked : done; end;
  checks:
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: --faults none}

- name: check the validity time in the step that starts the write
  why: The client can still pause before storage has the write.
  replace:
    - ["send(c); phase[c] := writing;", "if valid[c] then send(c); phase[c] := writing; else phase[c] := done; end;"]
  checks:
    - {flags: --faults pause, violates: no-stale-write}

- name: leave the keys to expire
  why: The next client waits longer, but the keys still go away.
  replace:
    - ["for n: node do if has_key(n, c) then undefine key[n]; end; end; reset(c);", "reset(c);"]
  checks:
    - {flags: --faults none}
    - {flags: --faults crash}

- name: never reach the release after a write
  why: Each client writes once and stops. Its keys expire all the same.
  replace:
    - ["runs(c, done) | runs(c, acquiring)", "runs(c, acquiring)"]
  checks:
    - {flags: --faults none}

- name: release with a plain DEL
  why: A client that failed to acquire deletes the holder's keys, and acquires at its next attempt.
  replace:
    - ["if has_key(n, c) then undefine key[n]; end; end; reset(c);", "undefine key[n]; end; reset(c);"]
  checks:
    - {flags: --faults none, violates: no-stale-write}

- name: accept half of the nodes
  why: Two halves of an even number of nodes do not overlap. With three nodes nothing changes.
  replace:
    - ["2 * count > NODES", "2 * count >= NODES"]
  checks:
    - {flags: --faults none --nodes 2, violates: no-stale-write}
    - {flags: --faults none}

- name: require every node
  why: The holder's other keys block the next client after one node has lost its key. A pause still outlasts them all.
  replace:
    - ["2 * count > NODES", "count = NODES"]
  checks:
    - {flags: --faults clock-jump=1}
    - {flags: --faults restart=2}
    - {flags: --faults pause, violates: no-stale-write}

- name: skip the check of the elapsed time
  why: Acquiring can take longer than the TTL, and the client then counts keys that have expired.
  replace:
    - ["majority(granted[c]) & valid[c] & turns", "majority(granted[c]) & turns"]
  checks:
    - {flags: --faults none, violates: no-stale-write}

- name: a restarted node waits until its old key would have expired
  why: The node then grants nothing that the lost key would have blocked.
  replace:
    - ["without {c}'s key\"\n      has_key(n, c) ==>", "without {c}'s key\"\n      has_key(n, c) & !valid[c] ==>"]
  checks:
    - {flags: "--faults restart,crash"}

- name: storage checks a token from one counter
  why: A counter outside Redis orders the holders, so storage can reject the older one. Two clients can still both hold the lock.
  replace:
    - ["apply(sent[c]);", "if sent[c] >= last_writer then apply(sent[c]); end;"]
  checks:
    - {flags: --faults pause}
    - {flags: --faults clock-jump, violates: grant-exclusion}

- name: storage checks the keys as part of the write
  why: A client whose keys have expired can no longer write, and nobody acquires while it has a majority.
  replace:
    - ["apply(sent[c]);", "if holds(c) then apply(sent[c]); end;"]
  checks:
    - {flags: --faults pause, warns: Accept}

- name: read before writing
  why: A further phase changes nothing without a fault, and is one more place for a pause.
  replace:
    - ["working, writing", "reading, working, writing"]
    - ["begin phase[c] := working; turns", "begin phase[c] := reading; turns"]
    - - "  rule \"Write\""
      - |-
        rule "Read"  --! line C5
          runs(c, reading) ==> begin phase[c] := working; end;
        rule "Write"
  checks:
    - {flags: --faults crash}
    - {flags: --faults pause, violates: no-stale-write}

- name: set no TTL
  why: A crashed client's keys stay forever.
  replace:
    - ["has_key(n, c) & !valid[c] ==>", "false ==>"]
  checks:
    - {flags: --faults crash, violates: recoverable}
    - {flags: --faults pause}

- name: rewrite Check and leave out the turns
  why: Without them no write is ever stale, so the model must say what is missing.
  replace:
    - [" & turns < TOP", ""]
    - ["working; turns := turns + 1; turn[c] := turns;", "working;"]
  checks:
    - {flags: "", violates: no-run-time-error}

- name: keep the keys of a split vote until the time is up
  why: Nobody has a majority, but the keys expire.
  replace:
    - ["!(majority(granted[c]) & valid[c]) ==>", "!valid[c] ==>"]
  checks:
    - {flags: --faults none --nodes 2}

- name: release early if there is nothing to write
  why: The next request starts afresh, whatever the release has left.
  replace:
    - - "  rule \"Release\""
      - |-
        rule "Skip"  --! line C3
          runs(c, working) ==> begin for n: node do if has_key(n, c) then undefine key[n]; end; end; phase[c] := idle; end;
        rule "Release"
  checks:
    - {flags: --faults none}

- name: exit after the write
  why: The keys should expire, but believes is true in the new phase, so the UNSAFE must say what to change.
  replace:
    - ["writing, done }", "writing, done, gone }"]
    - ["phase[c] := done;", "phase[c] := gone;"]
  checks:
    - {flags: --faults none, violates: recoverable, warns: Accept}

- name: the write has the remaining validity as its client-side timeout
  why: A timeout does not stop a write that was sent. The model says that storage checks it, and so must the result.
  replace:
    - ["in_flight(c) & !stalled(c) ==> begin apply(sent[c]); respond", "in_flight(c) & !stalled(c) ==> begin if valid[c] then apply(sent[c]); end; respond"]
  checks:
    - {flags: --faults pause, warns: Accept}

- name: upload after the write, if still the holder
  why: The second write has no role and no variable in storage, but it sets the same record as the first.
  replace:
    - ["writing, done }", "writing, done, uploading }"]
    - ["begin apply(sent[c]); respond", "begin if holds(c) then apply(sent[c]); end; respond"]
    - ["then phase[c] := done; end; end;", "then phase[c] := uploading; end; end;"]
    - ["  rule \"Release\"", "  rule \"Upload\" runs(c, uploading) ==> begin if holds(c) then apply(turn[c]); end; phase[c] := done; end;\n  rule \"Release\""]
  checks:
    - {flags: --faults pause, warns: Accept Upload}

- name: a flag busy, which only a release clears
  why: After a crash the lock looks free, but nobody can acquire it.
  replace:
    - ["  stale: boolean; ", "  busy: boolean;  --! owner service\n  stale: boolean; "]
    - ["stale := false;", "stale := false; busy := false;"]
    - ["& turns < TOP", "& turns < TOP & !busy"]
    - ["turn[c] := turns;", "turn[c] := turns; busy := true;"]
    - ["for n: node do if has_key(n, c) then undefine", "if turn[c] != 0 then busy := false; end; for n: node do if has_key(n, c) then undefine"]
  checks:
    - {flags: --faults crash, violates: recoverable}
