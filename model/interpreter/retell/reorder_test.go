package retell_test

import (
	"slices"
	"testing"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/retell"
	"lockcheck/model/interpreter/runtest"
)

// Two clients poll in step, so time forbids the order that switches least. Both runs are well within
// the limits on steps and prefixes, but the longer one takes too much work to time.
func TestReorderLimitsTheWorkOfTiming(t *testing.T) {
	m := runtest.Load(t, `
		type client: scalarset(2);
		var over: boolean;
		startstate begin over := false; end;
		ruleset c: client do
		  rule "Poll" --! line C1
		    !over ==> begin end;
		end;
		rule "Expire" !over ==> begin over := true; end;`)
	round, expire := []interpreter.Step{{Rule: 0, Args: []int64{0}}, {Rule: 0, Args: []int64{1}}}, interpreter.Step{Rule: 1}

	for rounds, wantOrder := range map[int64]bool{8: true, 24: false} {
		run := runtest.Replay(t, m, append(slices.Repeat(round, int(rounds)), expire)...)
		if _, _, ok := retell.Reorder(run, nil, nil); !ok {
			t.Errorf("%d rounds have no order without times", rounds)
		}
		delays := runtest.Bounds{"Poll": {1, 1}, "Expire": {rounds, rounds}}
		if _, _, ok := retell.Reorder(run, nil, delays.Delay); ok != wantOrder {
			t.Errorf("%d rounds have an order with times: %t, want %t", rounds, ok, wantOrder)
		}
	}
}
