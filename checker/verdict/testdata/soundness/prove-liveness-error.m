-- prove unsafe 3
-- A liveness property fails with three clients.
type client: scalarset(3);
var inside: array [client] of boolean; n: 0..3; u: boolean;
startstate begin clear inside; n := 0; end;
ruleset c: client do rule !inside[c] & n < 3 ==> begin inside[c] := true; n := n + 1; end; end;
liveness "l" n < 3 | u;
