package grammar

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/model/vm"
)

func TestSlicesKeepTheResult(t *testing.T) {
	// A variable that nothing reads makes slicing worthwhile from the first level on.
	const unread = `var unread: 0..2;
		ruleset i: 1..2 do rule "Unread" true ==> unread := i; end; end;`
	// Of this token, a slice keeps only whether it is 0.
	const capped = `rule "Copy" true ==> copied := issued; end;
		rule "Use" copied != 0 ==> copied := 0; seen := !seen; end;`
	declareCapped := strings.NewReplacer("var issued: token;", "var issued, copied: token;", "issued := 0; seen", "issued := 0; copied := 0; seen")
	eachSeed(t, 400, "sliced", func(seed uint64) string {
		text := Model(seed, Options{Careful: seed%4 != 0}) + unread
		if seed%3 == 0 {
			text = declareCapped.Replace(text) + capped
		}
		compile := []vm.Options{{}, {}, {}, {Generic: true}, {Ranks: vm.Off, Symmetry: vm.Off}}[seed%5]
		p, err := load(text, compile)
		if err != nil {
			return "refused"
		}
		opt := engine.Options{MaxStates: 200, Workers: 1, Deadlock: checker.Deadlock(seed % 7 / 6)}
		want, err := engine.Check(t.Context(), p, opt)
		if errors.As(err, new(*checker.SpecError)) {
			return "invalid"
		} else if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		opt.SliceAfter = 1
		got, err := engine.Check(t.Context(), p, opt)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		for i, w := range want.Properties {
			if g := got.Properties[i]; w.Decision != checker.Undecided && fmt.Sprint(g.Decision, g.Trace) != fmt.Sprint(w.Decision, w.Trace) {
				t.Errorf("seed %d: %+v, want %+v\n%s", seed, g, w, text)
			}
		}
		for i, w := range want.Covers {
			if g := got.Covers[i]; g != w && (w.Reached || want.Limit == nil) {
				t.Errorf("seed %d: %+v, want %+v\n%s", seed, g, w, text)
			}
		}
		if got.Sliced {
			return "sliced"
		}
		return "whole"
	})
}
