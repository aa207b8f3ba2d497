package murphi

import (
	"strings"
	"testing"
	"testing/fstest"
)

const withTimeout = `
--! duration TTL 4s "lease"
--! duration TIMEOUT never "timeout"
--! requires TIMEOUT < TTL "too long"
--! variant hasty timeout=1s "hasty"
var x: boolean;
startstate begin x := true; end;
rule "Expire"  --! delay [TTL, TTL]
  x ==> begin end;
rule "GiveUp"  --! delay [2*TIMEOUT, inf)
  x ==> begin end;
ruleset b: boolean do
  rule "End"  --! delay [0, TIMEOUT]
    x ==> begin x := b; end;
end;
`

func TestOptionalDurationAddsItsRules(t *testing.T) {
	for value, rules := range map[string]int{"": 1, "never": 1, "1s": 3, "ttl/2": 3, "5s": 0} {
		m, diags := Load(fstest.MapFS{"m": {Data: []byte(withTimeout)}}, "m")
		cfg := Config{}
		if value != "" {
			cfg.Params = map[string]string{"timeout": value}
		}
		if _, invalid := Configure(m, cfg); !invalid.HasErrors() {
			diags = append(diags, Check(m, CheckOptions{})...)
		}
		if diags.HasErrors() || len(m.Rules) != rules {
			t.Errorf("timeout %q: %d rules, want %d; %v", value, len(m.Rules), rules, diags)
		}
	}
}

func TestOnlyDelaysAndRequirementsUseAnOptionalDuration(t *testing.T) {
	for _, line := range []string{`--! duration RETRY TIMEOUT/2 "retry"`, `--! takeover TIMEOUT "why"`} {
		_, diags := Load(fstest.MapFS{"m": {Data: []byte(line + withTimeout)}}, "m")
		if len(diags) != 1 || !strings.Contains(diags[0].Message, "TIMEOUT may be never") {
			t.Errorf("%s: got %v", line, diags)
		}
	}
}
