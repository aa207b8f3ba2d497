-- check unsafe 1
-- Deep calls in an assumption move the registers of a running rule.
var x: 0..2000; y: array [0..1] of boolean;
function deep(n: 0..500): boolean; begin return n = 0 | deep(n - 1); end;
startstate x := 0; clear y; end;
rule x = 0 ==> x := 1; end;
rule x = 0 ==> var l: array [0..1] of boolean; begin l[0] := true; l[1] := true; y := l; end;
assume x != 1 | deep(500);
invariant !y[0] | !y[1];
