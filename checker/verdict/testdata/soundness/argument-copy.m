-- check unsafe 1
-- The second argument changes the first after it was copied.
type rec: record a: 0..1; end;
var r: rec; seen: 0..1;
function set(): boolean; begin r.a := 1; return true; end;
function first(q: rec; b: boolean): 0..1; begin return q.a; end;
startstate begin r.a := 0; seen := 1; end;
rule begin seen := first(r, set()); end;
invariant "one" seen = 1;
