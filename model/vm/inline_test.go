package vm

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// largeProcedure returns a model whose rule calls a procedure above limits.unroll.
// Both have a local array of the given size.
func largeProcedure(instances, locals int) string {
	return fmt.Sprintf(`
var x: 0..3;
procedure step(); var a: array [1..%[2]d] of boolean; begin %[3]s x := (x + 1) %% 4; end;
startstate begin x := 0; end;
ruleset i: 1..%[1]d do rule x = i %% 4 ==> var b: array [1..%[2]d] of boolean; begin step(); end; end;`,
		instances, locals, strings.Repeat("if x = 2 then a[1] := true; end;\n", 400))
}

func TestInliningKeepsCodePerInstance(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	text := largeProcedure(256, 1)
	b := load(t, text, Options{}).main
	if blocks := len(b.chains[ruleChain].blocks); blocks != 256 || len(b.funcs) != 1 {
		t.Errorf("%d blocks and %d called functions, want 256 and, once the code is large, 1", blocks, len(b.funcs))
	}
	agree(t, text)
}

func TestInliningLargeFrames(t *testing.T) {
	for _, locals := range []int{10_000, 40_000} { // both frames fit in one, or do not
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		p := load(t, largeProcedure(4, locals), Options{})
		runtime.ReadMemStats(&after)
		if mib := (after.TotalAlloc - before.TotalAlloc) >> 20; mib > 200 {
			t.Errorf("%d locals: compiling allocated %d MiB", locals, mib)
		}
		if got := searchAll(t, p).States; got != 4 {
			t.Errorf("%d locals: %d states, want 4", locals, got)
		}
	}
}
