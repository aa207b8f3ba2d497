-- check unsafe 2
-- An invariant reads an alias of a value.
var x: 0..2;
startstate begin x := 0; end;
rule "Step" begin x := (x + 1) % 3; end;
alias high: x = 2 do invariant "low" !high; end;
