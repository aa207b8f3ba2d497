-- check unsafe 0
-- A property passes its parameter by reference.
var x: 0..1;
function zero(var n: 0..1): boolean; begin return n = 0; end;
startstate x := 0; end;
ruleset i: 0..1 do invariant zero(i); end;
