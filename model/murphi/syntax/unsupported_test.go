package syntax

import (
	"strings"
	"testing"
)

func TestUnsupportedFeatureSaysWhatToWriteInstead(t *testing.T) {
	for text, want := range map[string]string{
		"type u: union { a, b };":                        "write a record",
		"var net: multiset [4] of boolean;":              "write an array of slots",
		"rule begin multisetadd(x, net); end;":           "write an array of slots",
		"invariant forall a: T; b: T do a = b end;":      "`forall a: T do forall b: T do ... end end`",
		"invariant exists a: T; b: T do a = b end;":      "`exists a: T do exists b: T do ... end end`",
		"rule begin for a: T; b: T do x := a; end; end;": "`for a: T do for b: T do ... end end`",
	} {
		_, diags := Parse(&Source{Name: "m.murphi", Text: text})
		if !diags.HasErrors() || !strings.Contains(diags[0].Hint, want) {
			t.Errorf("%s: want the hint %q, got %+v", text, want, diags)
		}
	}
}
