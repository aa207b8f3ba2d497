package analysis_test

import (
	"testing"

	"lockcheck/model/murphi/internal/checktest"
)

func TestConditionsBoundHistoryUpdates(t *testing.T) {
	const decls = `var r: record a, b: 0..9; end; --! history
procedure fill(); begin count := 9; end;
function filled(): boolean; begin count := 9; return true; end;
function next(k: 0..9): 0..9; begin if k = 9 then return k; end; return k + 1; end;`
	var cases []checktest.Case
	for _, stmts := range []string{
		"if count < 9 then count := count + 1; end;",
		"if 9 > count & !stale then stale := true; count := count + 1; end;",
		"if count != 9 then count := count + 1; end;",
		"if count != 0 then count := count - 1; end;",
		"if count >= 9 | stale then stale := true; else count := count + 1; end;",
		"if !(count = 9) then count := count + 1; end;",
		"if count + n <= 9 then count := count + n; end;",
		"if count >= n then count := count - n; end;",
		"count := count < 9 ? count + 1 : count;",
		"count := next(count);",
		"count := n + 5;",
		"r.a := count; if r.a < 9 then r.b := 0; r.a := r.a + 1; end;",
	} {
		cases = append(cases, checktest.Case{stmts, "", watched(decls, "n < 5", stmts)})
	}
	for _, stmts := range []string{
		"if count <= 9 then count := count + 1; end;",
		"if count < 9 then count := count + 2; end;",
		"if count != 8 then count := count + 1; end;",
		"if count > 0 then count := count - 2; end;",
		"if count < 9 | stale then count := count + 1; end;",
		"if count < 9 then stale := true; else count := count + 1; end;",
		"if count < 9 then stale := true; end; count := count + 1;",
		"if count < 9 then count := count + 1; count := count + 1; end;",
		"if count < 9 then for i: 0..1 do count := count + 1; end; end;",
		"if count < 9 then fill(); count := count + 1; end;",
		"if count < 9 & filled() then count := count + 1; end;",
		"alias k: count do if count < 9 then k := 9; count := count + 1; end; end;",
		"n := 9; count := n + 5;",
	} {
		cases = append(cases, checktest.Case{stmts, "may be outside", watched(decls, "n < 5", stmts)})
	}
	checktest.Run(t, cases)
}

func TestLoopsThatMayCountDown(t *testing.T) {
	const warning = "warning: this loop counts down if 1 > x"
	checktest.Run(t, []checktest.Case{
		{"loop", warning, checktest.Plain("", "for i := 1 to x do put i; end;")},
		{"quantifier", warning, checktest.Plain("", "put exists i := 1 to x do i = 2 end;")},
		{"explicit step", "", checktest.Plain("", "for i := 1 to x by 1 do put i; end;")},
		{"ascending by type", "", checktest.Plain("", "for i := 0 to x do put i; end;")},
		{"ascending by condition", "", checktest.Plain("", "if x > 0 then for i := 1 to x do put i; end; end;")},
	})
}
