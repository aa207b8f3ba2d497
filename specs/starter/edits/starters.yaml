# The other files here are one table of changes that a user might make, each with the verdict that it must
# have in every starter. `go doc -all ./cmd/internal/startercheck/edits` explains the fields.
# Write a row's expectations before you run it.

features:
  tokens:
    in: [default, heartbeat, ttl, zkqueue, go]
    why: Redlock has no fencing token.
  counter:
    in: [default, heartbeat, ttl, go]
    why: Redlock has no token, and ZooKeeper's is the number of a znode, which no client controls.
  owner:
    in: [default, heartbeat, ttl, go]
    why: The edit changes a server that stores one owner. Redlock has several servers, and ZooKeeper a queue of its own.
  lease:
    in: [default, heartbeat, ttl, redlock, go]
    why: A session does not expire without a fault.
  overtaking:
    in: [default, go]
    why: The other starters have one write of a client on its way at a time, so none overtakes or repeats another.
  delay:
    in: [default, ttl, redlock, zkqueue, go]
    why: The heartbeat starter assumes that a statement takes no time.
  restarts:
    in: [default, heartbeat, go]
    why: In the textbook models, a crashed client stays down.
  reading-job:
    in: [default]
    why: Only the default starter has the parameters workload and reads. The rows that add a read serve the others.
  numbers:
    in: [go]
    why: In Murphi, a token has only an order, and a client has no number.
  murphi:
    in: [default, heartbeat, ttl, redlock, zkqueue]
    why: The result rests on a warning or an annotation, and lockcheck cannot read the source of a model in Go.
  heartbeat:
    in: [heartbeat]
    why: Only the heartbeat starter has timers and a rule that renews.
  quorum:
    in: [redlock]
    why: Only Redlock has several nodes.
  znodes:
    in: [zkqueue]
    why: Only ZooKeeper's recipe has znodes and watches.

# Words that the edits replace or add:
#   safe         flags with which the starter is SAFE, and which its gate has
#   step, quick  the annotations of a client's further step; the second takes no time if the starter has timers
#   ready        the phase in which a client starts its write
#   may_grant    a part of the condition of a grant;  if_free  the part that tests whether the lock is free
#   taken        whether another client has the lock
#   begin_work   the statement with which a grant leads to the work
#   unlock       frees the lock if the client has it;  delete  frees it whoever has it
#   release      unlock and the end of the job;  assert  what follows that
#   overdue      the condition of the expiry;  stalled  whether a fault holds up the client
#   resume       the statement that ends a pause;  crash  the last one of a crash
starters:
  - name: default
    file: specs/starter/starter.murphi
    words: &default
      safe: --fencing
      step: "--! line C6"
      quick: $step
      ready: ready
      owner: holder
      counter: version
      highest: newest
      token_type: token_t
      issue: "version := version + 1;"
      take_token: "token[c] := version;"
      may_grant: "& version < TOP"
      if_free: "& isundefined(holder) "
      taken: "exists d: client do d != c & holds(d) end"
      begin_work: "phase[c] := working;"
      delete: "undefine holder;"
      unlock: "if holds(c) then $delete end;"
      release: "$unlock\n    reset(c);"
      assert: ' assert "release-frees" !holds(c);'
      overdue: "holds(c) & (paused[c] | awaits_delayed(c) | !needs_lease(c) & !in_flight(c))"
      stalled: "paused[c]"
      resume: "paused[c] := false;"
      crash: "!paused[c] ==> begin reset(c);"
      accept: "note_accept(sent[c].stamp, data);"
      remember: "$highest := sent[c].token;"
  - name: heartbeat
    file: specs/starter/heartbeat.murphi
    words:
      <<: *default
      step: "--! line C6 delay [0, inf)"
      quick: "--! line C6 delay [0, 0]"
      overdue: "holds(c) & (TIMED | paused[c] | has_stopped_renewing(c))"
      renews: "begin return believes(c); end;"
      beat: "renewed[c] := is_starting(c);"
  - name: redlock
    file: specs/textbook/redlock.murphi
    words:
      <<: *default
      safe: --faults crash
      ready: working
      may_grant: "& turns < TOP"
      if_free: "& isundefined(key[n]) "
      taken: "forall n: node do !isundefined(key[n]) & key[n] != c end"
      delete: "undefine key;"
      unlock: "for n: node do if has_key(n, c) then undefine key[n]; end; end;"
      overdue: "has_key(n, c) & !valid[c]"
      stalled: "stalled(c)"
      resume: "status[c] = paused ==> begin status[c] := running;"
      crash: "note_stop(c);"
  - name: ttl
    file: specs/textbook/ttl.murphi
    words: &ttl
      <<: *default
      ready: working
      owner: key
      counter: counter
      highest: highest
      issue: "if repeated = 0 then counter := counter + 1; end;"
      take_token: "token[c] := repeated = 0 ? counter : repeated;"
      may_grant: "& counter < TOP"
      if_free: "& isundefined(key) "
      begin_work: "phase[c] := EXPIRY = atomic ? working : setting_ttl;"
      delete: "delete_key();"
      overdue: "(holds(c) ? has_ttl : has_lease(c)) & (stalled(c) | !needs_lease(c) & !in_flight(c))"
      stalled: "stalled(c)"
      resume: "status[c] = paused ==> begin status[c] := running;"
      crash: "note_stop(c);"
  - name: zkqueue
    file: specs/textbook/zkqueue.murphi
    words:
      <<: *ttl
      token_type: number_t
      take_token: "token[c] := counter;"
      may_grant: "connected[c] & holds(c)"
      if_free: "& holds(c) "
      begin_work: "phase[c] := working;"
      unlock: "znode[c] := 0;"
      overdue: "znode[c] != 0 & (stalled(c) | !connected[c] | status[c] = crashed & !in_flight(c))"
  - name: go
    file: cmd/internal/scaffold/gostarter/lock.go
    words:
      safe: --fencing
      issue: "s.Issued++"
      take_token: ", Token: s.Issued"
      if_free: "s.Owner == 0 &&"
      may_grant: "s.Observer.MayAcquire(c) }"
      begin_work: "Phase: phaseWorking"
      grant: "s.Observer.Grant(c)"
      write: "runs(s, phaseWorking) && !inFlight(s)"
      new_write: "lockWrite{Pending: true, Token: s.Client[c].Token, Stamp: s.Observer.Stamp(c)}"
      check: "w.Token >= s.Highest"
      remember: "s.Highest = w.Token"
      accept: "s.Observer.Accept(w.Stamp, data)"
      respond: "// the response\ns.Client[c].Phase = "
      unlock: "if holds(*s) {\ns.Owner = 0\n}"
      release: "$unlock\nreset(s)"
      assert: "\ns.Kept = holds(*s)"
      end: "s.Observer.End(c)"
      expiry: "s.Observer.Expire(c)"
      overdue: "overdue := func(s lockState) bool { return"
      pause: "!s.Left[c] }, expire)"
      crash: "!s.Left[c] }, reset)"
      phase: "s.Client[c].Phase"
