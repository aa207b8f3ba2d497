package crosscheck

import (
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

const stallingModel = `
var cut: boolean;  --! role stall
  n: 0..3;
startstate begin cut := false; n := 0; end;
rule "Cut" !cut ==> begin cut := true; end;
rule "Count" !cut & n < 3 ==> begin n := n + 1; end;
rule "Reset" cut & n = 2 ==> begin n := 0; end;
rule "Assert" n = 1 ==> begin assert n != 1; end;
invariant "low" n < 3;
`

func compileText(t *testing.T, text string) *vm.Program {
	t.Helper()
	m, diags := murphi.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi")
	diags = append(diags, murphi.Check(m, murphi.CheckOptions{})...)
	if diags.HasErrors() {
		t.Fatal(diags.Err())
	}
	p, err := vm.Compile(m, vm.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// Each abstraction is that of a slightly different model, and breaks one step of the argument in
// model/vm/README.md.
func TestSimulatesRefusesWrongAbstractions(t *testing.T) {
	const noStep, noHarm = "no step leads", "a failure or violation is missing"
	invariants := []string{"low"}
	whole := compileText(t, stallingModel)
	if err := Simulates(whole.ForgetStalls(invariants, nil), whole, invariants, 1000); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct{ name, old, edited, want string }{
		{"a guard is stronger", "cut & n = 2", "cut & n = 3", noStep},
		{"an effect differs", "begin n := 0", "begin n := 1", noStep},
		{"an effect no longer fails", "assert n != 1", "assert n != 2", noHarm},
		{"a rule that writes is dropped", "begin n := 0;", "begin", noStep},
		{"an invariant is weaker", `"low" n < 3`, `"low" n != 1`, noHarm},
	} {
		coarse := compileText(t, strings.Replace(stallingModel, c.old, c.edited, 1)).ForgetStalls(invariants, nil)
		err := Simulates(coarse, whole, invariants, 1000)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.name, err, c.want)
		}
	}
}
