package murphi

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/model/murphi/syntax"
)

const provisos = `--! assumes "always" "guarded" unless guard=none
--! assumes-untimed "slow and fenced" if guard=reject-lower,slow=true
`

func TestAssumptionsFollowTheParameters(t *testing.T) {
	parsed, _ := syntax.Parse(&syntax.Source{Name: "m", Text: provisos + configurable})
	for _, text := range []string{provisos + configurable, syntax.Print(parsed)} {
		for _, c := range []struct {
			params map[string]string
			want   []string
		}{
			{nil, []string{"always"}},
			{map[string]string{"slow": "true"}, []string{"always"}},
			{map[string]string{"guard": "reject-lower"}, []string{"always", "guarded"}},
			{map[string]string{"guard": "reject-lower", "slow": "true"}, []string{"always", "guarded", "slow and fenced"}},
		} {
			m, diags := syntax.Parse(&syntax.Source{Name: "m", Text: text})
			if diags.HasErrors() {
				t.Fatal(diags)
			}
			Configure(m, Config{Params: c.params})
			if got := slices.Concat(m.Head.Assumes, m.Head.Untimed); !slices.Equal(got, c.want) {
				t.Errorf("with %v: got %q, want %q", c.params, got, c.want)
			}
		}
	}
}

func TestAnAssumptionNamesOnlyKnownValues(t *testing.T) {
	m, _ := syntax.Parse(&syntax.Source{Name: "m", Text: `--! assumes "x" if guard=fenced` + "\n" + configurable})
	if diags := Check(m, CheckOptions{}); !diags.HasErrors() || !strings.Contains(diags[0].Message, `assumption: --guard has no value "fenced"`) {
		t.Errorf("got %v", diags)
	}
}
