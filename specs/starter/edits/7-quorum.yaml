# A lock on a majority of nodes.

- name: accept half of the nodes
  why: Two halves of an even number of nodes do not overlap. With three nodes nothing changes.
  needs: [quorum]
  redlock: {replace: [["2 * count > NODES", "2 * count >= NODES"]]}
  checks:
    - {flags: --faults none --nodes 2, violates: no-stale-write}
    - {flags: --faults none}

- name: require every node
  why: The holder's other keys block the next client after one node has lost its key. A pause still outlasts them all.
  needs: [quorum]
  redlock: {replace: [["2 * count > NODES", "count = NODES"]]}
  checks:
    - {flags: --faults clock-jump=1}
    - {flags: --faults restart=2}
    - {flags: --faults pause, violates: no-stale-write}
    - {flags: $safe}

- name: skip the check of the elapsed time
  why: Acquiring can take longer than the TTL, and the client then counts keys that have expired.
  always: true
  needs: [quorum]
  redlock: {replace: [["majority(granted[c]) & valid[c] & turns", "majority(granted[c]) & turns"]]}
  checks: [{flags: --faults none, violates: no-stale-write}]

- name: check the validity time in the step that starts the write
  why: The client can still pause before storage has the write.
  needs: [quorum]
  redlock: {replace: [["send(c); phase[c] := writing;", "if valid[c] then send(c); phase[c] := writing; else phase[c] := done; end;"]]}
  checks: [{flags: --faults pause, violates: no-stale-write}]

- name: the write has the remaining validity as its client-side timeout
  why: A timeout does not stop a write that was sent. The model says that storage checks it, and so must the result.
  needs: [quorum]
  redlock: {replace: [[$accept, "if valid[c] then $accept end;"]]}
  checks: [{flags: --faults pause, warns: Accept}]

- name: a restarted node waits until its old key would have expired
  why: The node then grants nothing that the lost key would have blocked.
  needs: [quorum]
  redlock: {replace: [["without {c}'s key\"\n      has_key(n, c) ==>", "without {c}'s key\"\n      has_key(n, c) & !valid[c] ==>"]]}
  checks: [{flags: "--faults restart,crash"}]

- name: keep the keys of a split vote until the time is up
  why: Nobody has a majority, but the keys expire.
  needs: [quorum]
  redlock: {replace: [["!(majority(granted[c]) & valid[c]) ==>", "!valid[c] ==>"]]}
  checks:
    - {flags: --faults none --nodes 2}
    - {flags: $safe}

- name: the last key never expires
  why: The other nodes still form a majority, so only the model's own goal sees it.
  needs: [quorum]
  redlock: {replace: [[$overdue, "$overdue & exists m: node do m != n & !isundefined(key[m]) end"]]}
  checks: [{flags: --faults crash=2, violates: no-leaked-key}]
  gate: {all: fails}
