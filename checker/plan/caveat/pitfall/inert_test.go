package pitfall

import (
	"testing"
)

// An inert invariant fails a gate, so a false alarm costs as much as a miss.
func TestInertInvariants(t *testing.T) {
	const (
		declarations = `var
			stale: boolean;                   --! history
			late: array [client] of boolean;  --! history
			turn, last: 0..3;                 --! owner environment
			remote: boolean;                  --! owner environment
			function always(): boolean; begin return true; end;
			function unset(b: boolean): boolean; begin return isundefined(b); end;
			startstate begin turn := 0; last := 0; remote := true; `
		fresh     = "stale := false;"
		sometimes = "if !remote then stale := true; end;"
		step      = "true ==> begin turn := 1; "
	)

	for _, c := range []struct{ name, start, rule, invariant, want string }{
		{"it is only cleared", fresh, step + "clear stale;", "!stale", "inert clean stale"},
		{"it starts cleared", "clear stale;", step + fresh, "!stale", "inert clean stale"},
		{"it is assigned to itself", fresh, step + "stale := stale;", "!stale", "inert clean stale"},
		{"its rule is disabled", fresh, "false & remote ==> begin stale := true;", "!stale", "inert clean stale"},
		{"an array is only reset", "clear late;", step + "late[c] := false;", "!late[c]", "inert clean late"},
		{"its function is a stub", fresh, step + "stale := true;", "always()", "constant clean"},
		{"it allows both values", fresh, step + "stale := true;", "!stale | stale", "constant clean"},
		{"it implies itself", fresh, step + "stale := true;", "stale & turn = 1 -> stale", "constant clean"},
		{"it compares a client both ways", fresh, step + "stale := true;", "forall d: client do c = d | !stale | c != d end", "constant clean"},
		{"it compares a value with itself", fresh, step + "stale := true;", "stale = stale", "constant clean"},
		{"its condition lost a record", fresh, step + "if turn < last then stale := true; end;", "!stale", "inert clean last"},
		{"its value lost a record", fresh, step + "stale := stale | turn < last;", "!stale", "inert clean last"},

		{"an array is set", "clear late;", step + "late[c] := true;", "!late[c]", ""},
		{"it compares two clients", "clear late;", step + "late[c] := true;", "forall d: client do !late[c] | late[d] end", ""},
		{"its quantifiers are separate", "clear late;", step + "late[c] := true;", "forall d: client do late[d] end | forall d: client do !late[d] end", ""},
		{"clearing changes it", "stale := true;", step + "clear stale;", "stale", ""},
		{"it depends on the setup", fresh, step + "if remote & turn = 2 then stale := true; end;", "!stale", ""},
		{"its rule tests a fixed number", fresh, step + "if last = 0 then turn := 2; end; stale := turn = 3;", "!stale", ""},
		{"it may start undefined", sometimes, step + "stale := true;", "isundefined(stale)", ""},
		{"a function tests for undefined", sometimes, step + "stale := true;", "unset(stale)", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := load(t, "none",
				"startstate begin", declarations+c.start,
				"-- more", `rule "Record" `+c.rule+` end; invariant "clean" `+c.invariant+";",
			)

			found := Find(t.Context(), p.Tree, p.Settings, Options{Properties: []string{"clean"}})
			if got := describe(found); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

// A fault that this check leaves out may still violate the invariant in another.
func TestDisabledFaultIsNotInert(t *testing.T) {
	p := load(t, "none", "-- more", `invariant "clean" status[c] != cut;`)
	found := Find(t.Context(), p.Tree, p.Settings, Options{Properties: []string{"clean"}})
	if found.Inert != nil {
		t.Errorf("got %q", describe(found))
	}
}
