-- prove unsafe 1
-- An index into an alias of a value counts the clients.
type client: scalarset(3); table: array [boolean] of boolean;
var n: 0..3; t: table;
function bump(): boolean; begin if n < 3 then n := n + 1; end; return false; end;
function copy(): table; begin return t; end;
startstate begin n := 0; clear t; end;
rule begin n := 0; alias v: copy() do t[true] := v[exists c: client do bump() end]; end; end;
invariant "few" n < 3;
