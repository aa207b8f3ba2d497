-- check unsafe 2
-- An alias of a value has undefined elements.
type client: scalarset(2); row: array [client] of boolean;
var a: row; picked, seen: boolean; idle: row;
function copy(): row; begin return a; end;
startstate begin picked := false; seen := false; for c: client do idle[c] := true; end; end;
ruleset c: client do rule "Pick" !picked ==> begin picked := true; idle[c] := false; a[c] := true; end; end;
rule "Look" picked ==> begin alias v: copy() do seen := exists c: client do v[c] end; end; end;
