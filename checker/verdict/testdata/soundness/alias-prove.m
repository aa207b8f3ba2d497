-- prove unsafe 4
-- An invariant over an alias fails with three clients.
type client: scalarset(3);
var inside: array [client] of boolean; n: 0..3;
startstate begin clear inside; n := 0; end;
ruleset c: client do
  rule "Enter" !inside[c] & n < 3 ==> begin inside[c] := true; n := n + 1; end;
end;
var third: boolean;
rule "Notice" n = 3 ==> begin third := true; end;
alias full: !isundefined(third) do invariant "at-most-two" !full; end;
