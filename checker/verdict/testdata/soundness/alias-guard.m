-- check unsafe 2
-- A guard reads an alias of a value.
--! protocol demo "A lock that excludes nobody"
type client: scalarset(2);
var busy: array [client] of boolean;
startstate begin clear busy; end;
ruleset c: client do
  alias idle: !busy[c] do
    rule "Enter" idle ==> begin busy[c] := true; end;
  end;
end;
invariant "mutex" forall c: client do forall d: client do c = d | !busy[c] | !busy[d] end end;
