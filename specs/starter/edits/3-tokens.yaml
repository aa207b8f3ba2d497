# Where a fencing token comes from, and what storage does with it.

- name: the token never rises
  why: Every holder has the same token, so storage cannot tell them apart.
  needs: [counter]
  murphi: {replace: [[$issue, ""], [$may_grant, ""]]}
  go: {replace: [[$issue, s.Issued = 1]]}
  checks: &stale [{flags: --fencing, violates: no-stale-write}]

- name: acquire returns no token
  why: Every write has the token 0.
  needs: [tokens]
  murphi: {replace: [[$take_token, ""]]}
  go: {replace: [[$take_token, ""]]}
  checks: *stale

- name: the token is the client's id
  why: The order of the clients is not that of their grants.
  needs: [numbers]
  go: {replace: [[$take_token, ", Token: id"]]}
  checks: *stale

- name: the token comes from storage
  why: Two holders get the same one if the first has yet to write.
  needs: [tokens]
  murphi: {replace: [[$take_token, "token[c] := $highest;"]]}
  go: {replace: [[$take_token, ", Token: s.Highest + 1"]]}
  checks: *stale

- name: take the token in a second request
  why: A client that is held up between the two gets a higher token than its successor.
  always: true
  needs: [counter]
  murphi:
    replace: [[$issue, ""], [$take_token, ""], [$may_grant, ""], [$begin_work, "phase[c] := counting;"]]
    before: counting
    rules: |-
      rule "Count"  $quick
        runs(c, counting) $may_grant ==> begin $counter := $counter + 1; token[c] := $counter; phase[c] := working; end;
  go:
    replace: [[$issue, ""], [$take_token, ""], [$begin_work, "Phase: phaseCounting"]]
    before: phaseCounting
    steps: [[gets a token, "runs(s, phaseCounting)", "s.Issued++\ns.Client[c] = lockClient{phaseWorking, s.Issued}"]]
  checks:
    - {flags: --fencing --faults pause, violates: no-stale-write}
    - {flags: --fencing --faults delay, violates: no-stale-write, needs: [delay]}
    - {flags: --fencing --faults crash}

- name: a client keeps its first token
  why: Its later job then looks older than another client's earlier one.
  needs: [tokens]
  murphi: {replace: [[$take_token, "if token[c] = 0 then $take_token end;"], ["idle; token[c] := 0;", "idle;"]]}
  go: {replace: [[$issue, "$issue\nif s.First[c] == 0 {\ns.First[c] = s.Issued\n}"], [$take_token, ", Token: s.First[c]"]], vars: "First [lockClients]uint8"}
  checks: *stale

- name: a client fetches the token again after a pause
  why: It gets its successor's.
  needs: [tokens]
  murphi: {replace: [[$resume, "$resume if believes(c) then token[c] := $counter; end;"]]}
  go:
    steps: [[fetches the token again, "runs(s, phaseWorking) && !holds(s)", "s.Client[c].Token = s.Issued"]]
  checks: *stale

- name: the write has no token
  why: Storage compares 0 with 0.
  needs: [tokens]
  murphi: {replace: [["sent[c].token := token[c];", ""]]}
  go: {replace: [["Token: s.Client[c].Token, ", ""]]}
  checks: *stale

- name: send the newest token
  why: An old holder that reads the counter again gets its successor's token, which storage accepts.
  needs: [tokens]
  murphi: {replace: [["begin send(c);", "begin token[c] := $counter; send(c);"]]}
  go: {replace: [["Token: s.Client[c].Token", "Token: s.Issued"]]}
  checks:
    - {flags: --fencing --faults pause, violates: no-stale-write}
    - {flags: --fencing, limit: 18s, needs: [heartbeat]}

- name: the counter rises only on release
  why: The successor of a holder whose lease has expired gets the same token.
  needs: [counter]
  murphi: {replace: [[$issue, ""], [$may_grant, ""], ["runs(c, done)", "runs(c, done) $may_grant"], [$release, "$counter := $counter + 1; $release"]]}
  go: {replace: [[$issue, ""], [$release, "s.Issued++\n$release"]]}
  checks: *stale

- name: the counter rises only when the holder changes
  why: A client that acquires the lock again keeps its token, so its delayed write can undo its next one.
  needs: [overtaking]
  murphi: {replace: [[$issue, "if isundefined(last) | last != c then $issue end; last := c;"]], vars: "last: client;  --! owner service"}
  go: {replace: [[$issue, "if s.Last != id {\n$issue\n}\ns.Last = id"]], vars: Last uint8}
  checks:
    - {flags: --fencing --faults delay=1, violates: no-stale-write}
    - {flags: "--fencing --faults pause,crash"}

- name: release deletes the counter
  why: A later holder can then get the token of an old one.
  needs: [counter]
  murphi: {replace: [[$release, "if holds(c) then $counter := 0; end; $release"]]}
  go: {replace: [[$release, "if holds(*s) {\ns.Issued = 0\n}\n$release"]]}
  checks:
    - {flags: --fencing, violates: no-stale-write, needs: [overtaking]}
    - {flags: --fencing --faults pause, violates: no-wrong-refusal}

- name: expiry deletes the counter
  why: The next holder gets the token of the old one.
  needs: [counter]
  murphi: {replace: [["note_expiry(c);", "note_expiry(c); $counter := 0;"]]}
  go: {replace: [[$expiry, "$expiry\ns.Issued = 0"]]}
  checks: *stale

- name: a token is used again after its release
  why: A delayed write still has it.
  needs: [numbers]
  go: {replace: [[$release, "if holds(*s) {\ns.Issued--\n}\n$release"]]}
  checks: *stale

- name: the counter wraps around
  why: The third token is below the second.
  needs: [numbers]
  go: {replace: [[$issue, "s.Issued = s.Issued%2 + 1"]]}
  checks: *stale

- name: tokens have gaps
  why: Only their order matters.
  needs: [numbers]
  go: {replace: [[$issue, "s.Issued += 10"]]}
  checks: [{flags: --fencing}]

- name: a renewal changes the token
  why: As with a revision in NATS. If the holder repeats a delayed write after a renewal, storage rejects the first copy.
  always: true
  needs: [overtaking]
  murphi:
    rules: |-
      rule "Renew"  $step role renew
        (runs(c, working) | runs(c, ready)) & version < TOP ==>
      begin if holds(c) then version := version + 1; token[c] := version; else phase[c] := done; end; end;
  go:
    steps: [[renews, "runs(s, phaseWorking) && holds(s) && s.Issued < 3", "s.Issued++\ns.Client[c].Token = s.Issued"]]
  checks:
    - {flags: --fencing, violates: no-wrong-refusal}
    - {flags: --fencing --faults pause}

- name: storage checks nothing
  why: That is the lock without fencing.
  needs: [tokens]
  murphi: {replace: [["t >= $highest", "true"]]}
  go: {replace: [[$check, "true"]]}
  checks: *stale

- name: storage rejects only a repeated token
  why: An old holder's token differs from its successor's.
  needs: [tokens]
  murphi: {replace: [["t >= $highest", "t != $highest"]]}
  go: {replace: [[$check, "w.Token != s.Highest"]]}
  checks: *stale

- name: storage accepts any token while the lock is free
  why: The successor may have written and released.
  needs: [tokens]
  murphi: {replace: [["t >= $highest", "t >= $highest | forall d: client do !holds(d) end"]]}
  go: {replace: [[$check, "$check || s.Owner == 0"]]}
  checks: *stale

- name: storage accepts the previous token too
  why: That is the old holder's.
  needs: [numbers]
  go: {replace: [[$check, "w.Token+1 >= s.Highest"]]}
  checks: *stale

- name: storage compares the wrong way round
  why: It rejects every holder.
  needs: [tokens]
  murphi: {replace: [["t >= $highest", "t <= $highest"]]}
  go: {replace: [[$check, "w.Token <= s.Highest"]]}
  checks:
    - {flags: --fencing, violates: no-wrong-refusal, warns: no-stale-write Accept, says: "storage rejects A's write with token 1 [VIOLATION]", except: [ttl, zkqueue]}
    - {flags: --fencing, violates: no-wrong-refusal, warns: no-stale-write, says: "storage rejects A's write, token 1", only: [ttl, zkqueue]}

- name: storage accepts only the first token
  why: It rejects every later holder.
  needs: [tokens]
  murphi: {replace: [["t >= $highest", "$highest = 0 | t = $highest"]]}
  go: {replace: [[$check, "s.Highest == 0 || w.Token == s.Highest"]]}
  checks: &lockedOut [{flags: --fencing, violates: no-wrong-refusal}]

- name: storage allows no gap between tokens
  why: A holder that crashes before its write leaves one.
  needs: [numbers]
  go: {replace: [[$check, "w.Token == s.Highest || w.Token == s.Highest+1"]]}
  checks: *lockedOut

- name: storage rejects an equal token
  why: That is harmless while a holder uses its token once, but it rejects a repeated write.
  needs: [tokens]
  murphi: {replace: [["t >= $highest", "t > $highest"]]}
  go: {replace: [[$check, "w.Token > s.Highest"]]}
  checks:
    - {flags: --fencing --faults pause, except: [default]}
    # A fenced read uses the token too.
    - {flags: --fencing --faults pause, violates: no-wrong-refusal, warns: no-stale-write, only: [default]}
    - {flags: --fencing --faults pause --workload write, only: [default]}
    - {flags: --fencing --faults delay, violates: no-wrong-refusal, needs: [overtaking]}
    # A restart can lose several grants, so a new holder gets a lower token than an old one that has yet to write.
    - {flags: --fencing --faults restart --property no-stale-write, violates: no-stale-write, only: [ttl]}
    - {flags: --fencing --faults failover=1 --property no-stale-write, violates: no-stale-write, only: [ttl]}

- name: storage does not remember the token
  why: The check compares with 0, so it rejects nothing.
  needs: [tokens]
  murphi: {replace: [[$remember, ""]]}
  go: {replace: [[$remember, ""]]}
  checks: *stale

- name: storage keeps its first token
  why: The second and third holder both pass.
  needs: [tokens]
  murphi: {replace: [[$remember, "if $highest = 0 then $remember end;"]]}
  go: {replace: [[$remember, "if s.Highest == 0 {\n$remember\n}"]]}
  checks: *stale

- name: storage remembers a rejected token too
  why: The next late write then passes.
  needs: [tokens]
  murphi: {replace: [["note_reject(sent[c].stamp);", "note_reject(sent[c].stamp); $remember"]]}
  go: {replace: [["} else {", "} else {\n$remember"]]}
  checks: *stale

- name: storage keeps a token for each client
  why: It never compares an old holder's with its successor's.
  needs: [tokens]
  murphi:
    replace: [["t >= $highest", "exists d: client do sent[d].token = t & t >= last[d] end"], [$remember, "last[c] := sent[c].token;"]]
    vars: "last: array [client] of $token_type;  --! owner storage"
    start: "clear last;"
  go: {replace: [[$check, "w.Token >= s.Last[c]"], [$remember, "s.Last[c] = w.Token"]], vars: "Last [lockClients]uint8"}
  checks: *stale

- name: storage counts writes instead
  why: A repeated write takes the count beyond the holder's token.
  needs: [numbers]
  go: {replace: [[$remember, "s.Highest = min(s.Highest+1, 5)"]]}
  checks: *lockedOut

- name: storage counts holders instead
  why: It falls behind if a holder never writes.
  needs: [numbers]
  go: {replace: [[$remember, "s.Highest = min(s.Highest+1, w.Token)"]]}
  checks: *stale

- name: acquire clears storage's token
  why: A late write then passes.
  needs: [tokens]
  murphi: {replace: [["note_grant(c);", "note_grant(c); $highest := 0;"]]}
  go: {replace: [[$grant, "$grant\ns.Highest = 0"]]}
  checks: *stale

- name: release clears storage's token
  why: A late write then passes.
  needs: [tokens]
  murphi: {replace: [[$release, "$highest := 0; $release"]]}
  go: {replace: [[$release, "s.Highest = 0\n$release"]]}
  checks: *stale

- name: expiry clears storage's token
  why: A late write then passes.
  needs: [tokens]
  murphi: {replace: [["note_expiry(c);", "note_expiry(c); $highest := 0;"]]}
  go: {replace: [[$expiry, "$expiry\ns.Highest = 0"]]}
  checks: *stale

- name: the client checks the token instead of storage
  why: The newer holder can write between the check and the write.
  needs: [tokens]
  murphi:
    replace: [["t >= $highest", "true"], ["send(c); phase[c] := writing;", "if token[c] >= $highest then send(c); phase[c] := writing; else phase[c] := done; end;"]]
  go: {replace: [[$check, "true"], ["s.Sent[c] = $new_write", "if s.Client[c].Token < s.Highest {\n$phase = phaseDone\nreturn\n}\ns.Sent[c] = $new_write"]]}
  checks: *stale

- name: storage checks a token from one counter outside the lock
  why: It orders the holders, so storage can reject the older one. Two clients can still both hold the lock.
  needs: [quorum]
  redlock: {replace: [[$accept, "if !is_late(sent[c].stamp, data) then $accept end;"]]}
  checks:
    - {flags: --faults pause}
    - {flags: --faults clock-jump, violates: grant-exclusion}
