package murphi

import "testing"

func TestConditionsBoundHistoryUpdates(t *testing.T) {
	const decls = `var r: record a, b: 0..9; end; --! history
procedure fill(); begin count := 9; end;
function filled(): boolean; begin count := 9; return true; end;
function next(k: 0..9): 0..9; begin if k = 9 then return k; end; return k + 1; end;`
	var cases []checkCase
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
		cases = append(cases, checkCase{stmts, "", watched(decls, "n < 5", stmts)})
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
		cases = append(cases, checkCase{stmts, "may be outside", watched(decls, "n < 5", stmts)})
	}
	wantChecks(t, cases)
}

func TestLoopsThatMayCountDown(t *testing.T) {
	const warning = "warning: this loop counts down if 1 > x"
	wantChecks(t, []checkCase{
		{"loop", warning, plain("", "for i := 1 to x do put i; end;")},
		{"quantifier", warning, plain("", "put exists i := 1 to x do i = 2 end;")},
		{"explicit step", "", plain("", "for i := 1 to x by 1 do put i; end;")},
		{"ascending by type", "", plain("", "for i := 0 to x do put i; end;")},
		{"ascending by condition", "", plain("", "if x > 0 then for i := 1 to x do put i; end; end;")},
	})
}

func TestComparedBooleansProveOnlyWhatFollows(t *testing.T) {
	exists := func(test string) string {
		return clients("", "some := exists c: client do "+test+" | at[c].peer = a end;")
	}
	wantChecks(t, []checkCase{
		{"= true", "", exists("isundefined(at[c].peer) = true")},
		{"!= false", "", exists("isundefined(at[c].peer) != false")},
		{"= false", "may be undefined", exists("isundefined(at[c].peer) = false")},
		{"= variable", "may be undefined", exists("isundefined(at[c].peer) = all")},
	})
}
