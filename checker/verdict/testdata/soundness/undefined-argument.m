-- check safe 0
-- Passing a part of an alias does not read it.
type rec: record a: 0..1; end;
var r: rec;
function copy(): rec; begin return r; end;
function unset(n: 0..1): boolean; begin return isundefined(n); end;
startstate begin end;
alias v: copy() do invariant unset(v.a); end;
