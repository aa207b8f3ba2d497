-- prove unsafe 0
-- The invariant applies only to more clients than the file has.
const N: 2; type client: scalarset(N); var x: boolean;
startstate x := false; end;
--! when N > 2
invariant "set" x;
