# What a job reads and writes.

- name: check the lock in a step before the write
  why: The pause can come between the check and the write.
  murphi:
    replace: [["runs(c, $ready) & !in_flight(c)", "runs(c, checked) & !in_flight(c)"]]
    during: checked
    rules: |-
      rule "Recheck"  $step
        runs(c, $ready) ==> begin phase[c] := holds(c) ? checked : done; end;
  go:
    replace: [[$write, "runs(s, phaseChecked) && !inFlight(s)"]]
    during: phaseChecked
    steps: [[checks the lock, "runs(s, phaseWorking)", "$phase = phaseDone\nif holds(*s) {\n$phase = phaseChecked\n}"]]
  checks:
    - {flags: --faults none}
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: --faults pause, violates: no-stale-write, steps: 13, only: [default, heartbeat]}
    - {flags: $safe}
    - {flags: "", limit: 18s, needs: [heartbeat]}

- name: check the lock in the step that starts the write
  why: The client can still pause, or its write be delayed, before storage has it.
  murphi: {replace: [["send(c); phase[c] := writing;", "if holds(c) then send(c); phase[c] := writing; else phase[c] := done; end;"]]}
  go: {replace: [["s.Sent[c] = $new_write", "if !holds(*s) {\n$phase = phaseDone\nreturn\n}\ns.Sent[c] = $new_write"]]}
  checks:
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: --faults delay, violates: no-stale-write, needs: [delay]}
    - {flags: $safe}

- name: check the lock in the condition of the write
  why: The client can pause between that check and the arrival of its write.
  always: true
  murphi: {replace: [["runs(c, $ready) & !in_flight(c)", "runs(c, $ready) & holds(c) & !in_flight(c)"]]}
  go: {replace: [[$write, "$write && holds(s)"]]}
  checks:
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: "", limit: 18s, needs: [heartbeat]}

- name: write only while connected
  why: The connection can be lost after the write has started.
  needs: [znodes]
  zkqueue: {replace: [["runs(c, working) &", "runs(c, working) & connected[c] & holds(c) &"]]}
  checks: [{flags: --faults partition, violates: no-stale-write}]

- name: storage checks the lock as part of the write
  why: If the data is in the lock's store, one statement checks and writes, so only the holder writes. The result says that it assumes so.
  murphi: {replace: [[$accept, "if holds(c) & sent[c].stamp = stamp_of(c) then $accept end;"]]}
  go: {replace: [[$accept, "if holds(*s) && w.Token == s.Issued {\n$accept\n}"]]}
  checks:
    - {flags: --faults pause, warns: Accept}
    - {flags: --faults all --property no-stale-write --clients 2, warns: Accept, except: [redlock]}
    - {flags: "", limit: none, warns: Accept, needs: [heartbeat]}

- name: the write joins on the owner only
  why: The client can acquire the lock again while its old write is on the way, and the owner then matches.
  needs: [overtaking]
  murphi: {replace: [["if accepts(sent[c].token) then", "if holds(c) then"]]}
  go: {replace: [[$check, holds(s)]]}
  checks: [{flags: --fencing --faults delay, violates: no-stale-write}]

- name: storage accepts any write of a client without the lease
  why: The step says what it did, whichever condition was edited.
  needs: [tokens]
  murphi: {replace: [["if accepts(sent[c].token) then", "if accepts(sent[c].token) | !holds(c) then"]]}
  ttl: &lenient {replace: [["& accepts(sent[c].token)", "& (accepts(sent[c].token) | !holds(c))"], ["!accepts(sent[c].token)", "!accepts(sent[c].token) & holds(c)"]]}
  zkqueue: *lenient
  go: {replace: [[$check, "$check || !holds(s)"]]}
  checks: [{flags: --fencing --faults pause, violates: no-stale-write, says: "storage accepts A's write"}]

- name: give up after a pause if the lease is lost
  why: The write may have been sent before the pause, and still arrives.
  murphi: {replace: [[$resume, "$resume if believes(c) & !holds(c) then reset(c); end;"]]}
  go: {replace: [[$pause, "!s.Left[c] }, func(s *lockState) {\nexpire(s)\nreset(s)\n})"]]}
  checks:
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: $safe}

- name: write twice
  why: The second write has the same token, which storage accepts until it has seen a higher one.
  murphi:
    replace: [["then phase[c] := done;", "then phase[c] := between;"]]
    during: between
    rules: |-
      rule "Again"  $step
        runs(c, between) ==> begin phase[c] := $ready; end;
      rule "Finish"  $step
        runs(c, between) ==> begin phase[c] := done; end;
  go:
    replace: [["${respond}phaseDone", "${respond}phaseBetween"]]
    during: phaseBetween
    steps: [[goes on, "runs(s, phaseBetween)", "$phase = phaseWorking"], [finishes, "runs(s, phaseBetween)", "$phase = phaseDone"]]
  checks:
    - {flags: --faults none}
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: $safe}

- name: write twice, and reject an equal token
  why: Storage then rejects the second write of the current holder.
  needs: [tokens]
  murphi: {like: [write twice, storage rejects an equal token]}
  go: {like: [write twice, storage rejects an equal token]}
  checks: [{flags: --fencing --faults none, violates: no-wrong-refusal}]

- name: release without waiting for the response
  why: The next holder can write first, without any fault. Fencing then rejects the late write.
  murphi: {replace: [["send(c); phase[c] := writing;", "send(c); phase[c] := done;"]]}
  go: {replace: [["$phase = phaseWriting", "$phase = phaseDone"]]}
  checks:
    - {flags: --faults none, violates: no-stale-write}
    - {flags: --fencing, needs: [tokens]}
  gate: {default: fails} # its baseline notices that a delay reaches one hazard less

- name: lose a write
  why: A lost write overwrites nothing, and its timeout ends the job.
  murphi:
    rules: |-
      rule "Lose"  --! fault loss
        in_flight(c) ==> begin clear sent[c]; if phase[c] = writing then phase[c] := done; end; end;
  go:
    steps: [[loses its write, "runs(s, phaseWriting)", "s.Sent[c] = lockWrite{}\n$phase = phaseDone", loss]]
  checks: [{flags: --faults loss}]

- name: retry a delayed write with the current token
  why: The retry then has the next holder's token, or that of the client's next job.
  needs: [overtaking]
  murphi: {replace: [["clear sent[c]; phase[c] := ready;", "clear sent[c]; phase[c] := ready; token[c] := version;"]]}
  go:
    steps: [[retries, "believes(s) && delayed(s)", "w := s.Delayed[c]\nw.Token = s.Client[c].Token\nreceive(s, w)"]]
  checks: [{flags: --fencing --faults delay, violates: no-stale-write}]

- name: a write-behind queue after the token check
  why: The next holder can write before the queue is flushed.
  murphi:
    replace: [[$accept, "queued[c] := sent[c];"]]
    vars: "queued: array [client] of write_t;"
    start: "clear queued;"
    rules: 'rule "Flush" queued[c].pending ==> begin note_accept(queued[c].stamp, data); clear queued[c]; end;'
  go:
    replace: [[$accept, "s.Queued[c] = w"]]
    vars: "Queued [lockClients]lockWrite"
    steps: [[has its write flushed, "s.Queued[c] != lockWrite{}", "s.Observer.Accept(s.Queued[c].Stamp, data)\ns.Queued[c] = lockWrite{}"]]
  checks:
    - {flags: --faults none --clients 2, violates: no-stale-write}
    - {flags: $safe, violates: no-stale-write}

- name: flush a buffered write after the release
  why: It bypasses the fence, and the next holder can write first.
  murphi:
    replace: [[$release, "$unlock if in_job(c) then phase[c] := flushing; note_expiry(c); else reset(c); end;"]]
    after: flushing
    rules: |-
      rule "Flush"  --! line D2 role deliver,accept
        runs(c, flushing) ==> begin note_accept(stamp_of(c), data); reset(c); end;
  go:
    replace: [[$release, "$unlock\n$phase = phaseFlushing\n$expiry"]]
    after: phaseFlushing
    steps: [[flushes, "runs(s, phaseFlushing)", "s.Observer.Accept(s.Observer.Stamp(c), data)\nreset(s)"]]
  checks: [{flags: $safe, violates: no-stale-write}]

- name: a thread sends a queued value with the current token
  why: The value is an earlier job's, so its stamp is from when that job computed it.
  needs: [tokens]
  murphi:
    vars: "queued: array [client] of write_t;  --! owner client"
    start: "clear queued;"
    rules: |-
      rule "Queue"  $step
        runs(c, $ready) & !queued[c].pending ==> begin queued[c].pending := true; queued[c].stamp := stamp_of(c); phase[c] := done; end;
      rule "Flush"  $step
        queued[c].pending & !$stalled & token[c] != 0 & accepts(token[c]) ==>
      begin $highest := token[c]; note_accept(queued[c].stamp, data); clear queued[c]; end;
  go:
    vars: "Queued [lockClients]lockWrite"
    steps:
      - [queues its value, "runs(s, phaseWorking) && s.Queued[c] == lockWrite{}", "s.Queued[c] = $new_write\n$phase = phaseDone"]
      - [flushes, "believes(s) && s.Queued[c] != lockWrite{}", "receive(s, lockWrite{s.Client[c].Token, s.Queued[c].Stamp})\ns.Queued[c] = lockWrite{}"]
  checks: [{flags: --fencing --faults pause, violates: no-stale-write}]

- name: read without a fence
  why: The old holder's write can land between the new holder's read and its write.
  murphi:
    rules: |-
      rule "Fetch"  $step
        runs(c, $ready) ==> begin note_read(c, data); end;
  go:
    replace: [["Grants: 3", "Grants: 3, Reads: true"]]
    steps: [[reads, "runs(s, phaseWorking)", "s.Observer.Read(c, data)"]]
  checks:
    - {flags: --faults none}
    - {flags: --fencing --faults pause, violates: no-lost-update, needs: [tokens]}
    - {flags: --faults pause --property no-lost-update, violates: no-lost-update}

- name: read, and record the token
  why: Storage then rejects the old holder's write.
  needs: [tokens]
  murphi: {like: [read without a fence], replace: [["==> begin note_read(c, data); end;", "& accepts(token[c]) ==> begin $highest := token[c]; note_read(c, data); end;"]]}
  go: {like: [read without a fence], replace: [["s.Observer.Read(", "s.Highest = max(s.Highest, s.Client[c].Token)\ns.Observer.Read("]]}
  checks:
    - {flags: --fencing --clients 2}
    - {flags: --fencing --faults pause --property no-lost-update}

- name: read before acquiring
  why: The holder can write in between, without any fault.
  murphi:
    rules: |-
      rule "Peek"  $step
        runs(c, idle) ==> begin note_read(c, data); end;
  go:
    replace: [["Grants: 3", "Grants: 3, Reads: true"]]
    steps: [[reads, "runs(s, phaseIdle)", "s.Observer.Read(c, data)"]]
  checks:
    - {flags: --faults none, violates: no-lost-update}
    - {flags: --fencing --faults none, violates: no-lost-update, needs: [tokens]}

- name: the job reads first
  why: Fenced writes alone do not protect it.
  needs: [reading-job]
  default: {}
  checks:
    - {flags: --workload rmw --faults none}
    - {flags: --workload rmw --faults pause --reads fenced, violates: no-stale-write}
    - {flags: --workload rmw --fencing --faults pause, violates: no-lost-update}
    - {flags: --workload rmw --fencing --faults delay, violates: no-lost-update}
    - {flags: --workload rmw --fencing --reads fenced}
    - {flags: --property no-lost-update, error: it needs --workload rmw}

- name: the fenced read only compares its token
  why: The old holder can still write after it.
  needs: [tokens]
  murphi: {like: ["read, and record the token"], replace: [["begin $highest := token[c]; note_read", "begin note_read"]]}
  default: {replace: [["if READS = fenced then newest := token[c]; end;", ""]]}
  go: {like: [read without a fence], replace: [["{ return runs(s, phaseWorking) }", "{ return runs(s, phaseWorking) && s.Client[c].Token >= s.Highest }"]]}
  checks:
    - {flags: --fencing --faults pause, violates: no-lost-update, except: [default]}
    - {flags: --workload rmw --fencing --reads fenced --faults pause, violates: no-lost-update, only: [default]}
  gate: {default: fails}

- name: storage compares the revision that the job read
  why: An old holder may write after a newer one, but only a value that includes the newer one's.
  needs: [reading-job]
  default:
    replace:
      - ["  phase_t:", "  revision_t: 0..TOP;  --! ordinal\n  phase_t:"]
      - ["token: token_t; stamp", "token: token_t; seen: revision_t; stamp"]
      - ["note_read(c, data);", "note_read(c, data); seen[c] := revision;"]
      - ["sent[c].pending := true;", "sent[c].pending := true; sent[c].seen := seen[c];"]
      - ["token[c] := 0; note_end(c);", "token[c] := 0; note_end(c); seen[c] := 0;"]
      - ["in_flight(c) & !paused[c] ==>", "in_flight(c) & !paused[c] & revision < TOP ==>"]
      - ["if accepts(sent[c].token) then", "if sent[c].seen = revision then revision := revision + 1;"]
      - ["note_reject(sent[c].stamp);", ""]
    vars: "revision: revision_t;  --! owner storage\nseen: array [client] of revision_t;  --! owner client"
    start: "revision := 0; clear seen;"
  checks:
    - {flags: --workload rmw --faults pause, violates: no-stale-write}
    - {flags: --workload rmw --faults pause --property no-lost-update}

- name: a second resource with a token of its own
  why: Each resource is in order, which is enough if they are independent.
  needs: [tokens]
  murphi:
    replace: [["{ data }", "{ data, index }"]]
    vars: "indexed: $token_type;  --! owner storage"
    start: "indexed := 0;"
    rules: |-
      rule "Index"  $step
        runs(c, $ready) & token[c] >= indexed ==> begin indexed := token[c]; note_accept(stamp_of(c), index); end;
  go:
    replace: [["Grants: 3", "Grants: 3, Resources: 2"]]
    vars: Indexed uint8
    steps: [[writes the index, "runs(s, phaseWorking) && s.Client[c].Token >= s.Indexed", "s.Indexed = s.Client[c].Token\ns.Observer.Accept(s.Observer.Stamp(c), 1)"]]
  checks:
    - {flags: --fencing --faults pause --clients 2}
    - {flags: --fencing --faults pause --clients 2, says: after a newer holder wrote another --property no-cross-resource-stale-write, needs: [murphi]}
    - {flags: --fencing --faults pause --property no-cross-resource-stale-write, violates: no-cross-resource-stale-write}
    - {flags: --fencing --faults pause --property all, violates: no-cross-resource-stale-write}

- name: a second resource that shares the token
  why: Either write fences off the old holder.
  needs: [tokens]
  murphi: {like: [a second resource with a token of its own], replace: [["token[c] >= indexed ==> begin indexed :=", "token[c] >= $highest ==> begin $highest :="]]}
  go: {like: [a second resource with a token of its own], replace: [[">= s.Indexed", ">= s.Highest"], ["s.Indexed =", "s.Highest ="]]}
  checks: [{flags: --fencing --faults pause --property all --clients 2}]

- name: a second resource checks the token of the first
  why: The next holder may have written only the second.
  needs: [tokens]
  murphi: {like: [a second resource with a token of its own], replace: [[">= indexed", ">= $highest"]]}
  go: {like: [a second resource with a token of its own], replace: [[">= s.Indexed", ">= s.Highest"]]}
  checks: [{flags: --fencing --faults pause, violates: no-stale-write}]

- name: read two resources, and fence only the first read
  why: An old holder can still write the second one after that read.
  needs: [tokens]
  murphi:
    like: [a second resource with a token of its own, "read, and record the token"]
    replace: [["token[c]; note_read(c, data);", "token[c]; note_read(c, data); note_read(c, index);"]]
  go:
    like: ["read, and record the token", a second resource with a token of its own]
    replace: [["s.Observer.Read(c, data)", "s.Observer.Read(c, data)\ns.Observer.Read(c, 1)"]]
  checks: [{flags: --fencing --faults pause, violates: no-lost-update}]
