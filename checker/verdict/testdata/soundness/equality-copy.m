-- check unsafe 1
-- The right operand changes the left one after it was evaluated.
type rec: record a: 0..1; end;
var r: rec; same: boolean;
function set(): rec; begin r.a := 1; return r; end;
startstate r.a := 0; same := true; end;
rule begin same := r = set(); end;
invariant same;
