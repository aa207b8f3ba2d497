-- check unsafe 1
-- An alias refers to a parameter that the rule changes.
var x: 0..1;
startstate x := 0; end;
ruleset i: 0..1 do alias a: i do rule i = 0 ==> i := 1; x := a; end; end; end;
invariant x = 0;
