package options

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

func TestApplyLimits(t *testing.T) {
	const model = `
--! duration TTL 30s "a"
--! duration RENEW TTL/3 "a"
--! requires RENEW < TTL "not {TTL}"
rule "Expire" --! delay [TTL, TTL]
  true ==> begin end;
rule "Other" true ==> begin end;`
	const unchanged = "TTL/3; [TTL, TTL]; RENEW < TTL, not {TTL}"
	for _, c := range []struct {
		limit specs.Limit
		want  string // the default of RENEW, the delay and the requirements, of which ? marks a soft one; or the error
	}{
		{specs.Limit{Flag: "mode", Value: "fast", Refused: "no"}, "--mode fast: no"},
		{specs.Limit{Flag: "mode", Value: "slow", Refused: "no"}, unchanged},
		{specs.Limit{Flag: "ttl", Min: "2s", Max: "9s", Refused: "no"}, "TTL/3; [TTL, TTL]; TTL <= 9s; TTL >= 2s; RENEW < TTL, not {TTL}"},
		{specs.Limit{Flag: "ttl", Min: "2s"}, "max(TTL, 2s)/3; [max(TTL, 2s), max(TTL, 2s)]; TTL >= 2s?; RENEW < max(TTL, 2s), not {max(TTL, 2s)}"},
		{specs.Limit{Flag: "ttl", Max: "9s"}, "min(TTL, 9s)/3; [min(TTL, 9s), min(TTL, 9s)]; TTL <= 9s?; RENEW < min(TTL, 9s), not {min(TTL, 9s)}"},
	} {
		m := parseModel(model)
		err := ApplyLimits(m, []specs.Limit{c.limit}, map[string]string{"mode": "fast"})
		got := describeTiming(m)
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%+v:\ngot  %s\nwant %s", c.limit, got, c.want)
		}
	}
}

func describeTiming(m *syntax.Model) string {
	parts := []string{m.Head.Durations[1].Default.String()}
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if d := r.Ann.Delay; d != nil {
			parts = append(parts, fmt.Sprintf("[%v, %v]", d.Earliest, d.Latest))
		}
	})
	for _, r := range m.Head.Requires {
		text := fmt.Sprintf("%v %v %v", r.X, r.Op, r.Y)
		if r.Soft {
			text += "?"
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, "; ") + ", " + m.Head.Requires[len(m.Head.Requires)-1].Why
}
