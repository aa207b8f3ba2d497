-- timed unsafe 2
-- Restarting an instance that does not exist restarts no other clock.
var late: boolean;
startstate late := false; end;
ruleset i: 0..0 do rule "Idle" --! delay [1s, 1s]
  false ==> begin end; end;
rule "Expire" --! delay [2s, 2s]
  !late ==> late := true; end;
rule "Renew" --! delay [1s, 1s] restarts "Idle"(1)
  true ==> begin end;
invariant !late;
