-- check unsafe 2
-- A return inside a switch leaves a undefined.
type client: scalarset(2); row: array [client] of boolean;
var a: row; picked, seen: boolean; idle: row;
startstate begin picked := false; seen := false; for c: client do idle[c] := true; end;
  switch picked case false: return; end; clear a; end;
ruleset c: client do rule "Pick" !picked ==> begin picked := true; idle[c] := false; a[c] := true; end; end;
rule "Look" picked ==> begin seen := exists c: client do a[c] end; end;
