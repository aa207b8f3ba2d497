-- check safe 0
-- A false assume statement makes the calling assumption false.
var x: 0..1;
function zero(): boolean; begin assume x = 0; return true; end;
startstate x := 0; end;
rule begin x := 1; end;
assume zero();
invariant x = 0;
