package murphi_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

func TestUntrackLeavesAFlagThatOthersRead(t *testing.T) {
	const model = `var flag: boolean; --! history
		startstate flag := false; end;
		rule begin flag := true; end;
		`
	for rest, stillSet := range map[string]bool{
		`invariant !flag;`:                       false,
		`cover flag; invariant !flag;`:           true,
		`rule assert flag end; invariant !flag;`: true,
		`invariant flag;`:                        true,
	} {
		m, diagnostics := murphi.Load(fstest.MapFS{"m": {Data: []byte(model + rest)}}, "m")
		if diagnostics.HasErrors() {
			t.Fatal(diagnostics)
		}
		murphi.Untrack(m, m.Items[len(m.Items)-1].(*syntax.Rule))
		if got := strings.Contains(syntax.Print(m), "flag := true"); got != stillSet {
			t.Errorf("with %s, the flag is set: %t", rest, got)
		}
	}
}
