-- fair incomplete 0
-- The only loop raises a token below a fixed one, so it ends.
type token: 0..7; --! ordinal
var x, top: token;
startstate x := 0; top := 0; end;
ruleset t: token do
  rule top = 0 & t != 0 ==> top := t; end;
  rule x < t & t <= top ==> x := t; end;
end;
--! leads-to x = top
cover "arrives" top != 0;
