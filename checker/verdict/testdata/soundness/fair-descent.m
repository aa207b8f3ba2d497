-- fair incomplete 0
-- The only loop lowers a token, so it ends.
type token: 0..7; --! ordinal
var x: token; started: boolean;
startstate begin x := 0; started := false; end;
ruleset t: token do
  rule "Pick" !started & t != 0 ==> begin x := t; started := true; end;
  rule "Lower" t < x ==> begin x := t; end;
end;
--! leads-to x = 0
cover "ends" started;
