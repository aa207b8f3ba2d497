package interpreter_test

import (
	"fmt"
	"math/big"
	"strings"
	"testing"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/runtest"
)

// at reads times in nanoseconds: "0 1/2 3".
func at(text string) (times []*big.Rat) {
	for _, word := range strings.Fields(text) {
		n, _ := new(big.Rat).SetString(word)
		times = append(times, n)
	}
	return times
}

func TestCheckTimes(t *testing.T) {
	for _, row := range []struct {
		text   string
		bounds runtest.Bounds
		steps  string
		times  string
		want   string
	}{
		// The bounds of a step itself.
		{runtest.Once, runtest.Bounds{"Write": {0, 9}, "Expire": {5, runtest.Inf}}, "Acquire Expire Write", "0 5 9", "<nil>"},
		{runtest.Once, runtest.Bounds{"Write": {0, 9}, "Expire": {5, runtest.Inf}}, "Acquire Expire Write", "1/3 16/3 28/3", "<nil>"},
		{runtest.Once, runtest.Bounds{"Write": {0, 9}, "Expire": {5, runtest.Inf}}, "Acquire Expire Write", "1/3 5 28/3",
			"step 2: rule Expire fires at 5ns, but cannot fire before 16/3ns"},
		{runtest.Once, runtest.Bounds{"Write": {0, 9}, "Expire": {5, runtest.Inf}}, "Acquire Expire Write", "0 5 19/2",
			"step 3: the time is 19/2ns, but rule Write was due at 9ns"},
		// A step that is not fired is due.
		{runtest.Once, runtest.Bounds{"Write": {0, 3}, "Expire": {5, runtest.Inf}}, "Acquire Expire", "0 5",
			"step 2: the time is 5ns, but rule Write was due at 3ns"},
		{runtest.Once, runtest.Bounds{"Write": {0, 3}, "Expire": {5, runtest.Inf}}, "Acquire Pause Expire", "0 3 5", "<nil>"},
		{runtest.Once, runtest.Bounds{"Write": {0, 3}, "Expire": {5, runtest.Inf}}, "Acquire Pause", "0 4",
			"step 2: the time is 4ns, but rule Write was due at 3ns"},
		// Nothing need happen after the last step.
		{runtest.Once, runtest.Bounds{"Write": {0, 3}}, "Acquire", "8", "<nil>"},
		// The clock of a lease does not start at the pause.
		{runtest.Once, runtest.Bounds{"Write": {0, 3}, "Expire": {5, runtest.Inf}}, "Acquire Pause Expire", "0 2 5", "<nil>"},
		// Times themselves.
		{runtest.Once, nil, "Acquire Pause", "1", "1 times for 2 steps"},
		{runtest.Once, nil, "Acquire Pause", "1 2 3", "3 times for 2 steps"},
		{runtest.Once, nil, "Acquire Pause", "2 1", "step 2: the time is 1ns, which is before 2ns"},
		{runtest.Once, nil, "Acquire Pause", "-1 1", "step 1: the time is -1ns, which is before 0s"},
		{runtest.Once, nil, "Acquire Pause", "1 x", "step 2 has no time"},
		{runtest.Once, nil, "", "", "<nil>"},
		// A guard that comes true late.
		{runtest.With(late, "WHILE", "while !a"), runtest.Bounds{"Go": {5, 5}, "A": {1, 2}}, "Go A", "5 5", "<nil>"},
		{runtest.With(late, "WHILE", "while !a"), runtest.Bounds{"Go": {5, 5}, "A": {1, 2}}, "Go Late", "5 6",
			"step 2: the time is 6ns, but rule A was due at 5ns"},
		{runtest.With(late, "WHILE", ""), runtest.Bounds{"Go": {5, 5}, "A": {1, 2}}, "Go Late A", "5 6 7", "<nil>"},
		{runtest.With(late, "WHILE", ""), runtest.Bounds{"Go": {5, 5}, "A": {1, 2}}, "Go A", "5 11/2",
			"step 2: rule A fires at 11/2ns, but cannot fire before 6ns"},
		// Without a clock.
		{aside, runtest.Bounds{"A": {0, 0}}, "Late A", "3 7", "<nil>"},
		{aside, runtest.Bounds{"A": {2, 9}}, "Late A", "3 7", "step 2: rule A fires without a clock, but has a minimum delay of 2ns"},
		// A negative earliest bound is 0.
		{aside, runtest.Bounds{"A": {-2, 9}}, "A", "0", "<nil>"},
		// Restarts, of one instance only.
		{restarted, runtest.Bounds{"End": {3, 3}}, "Kick:1 End:2 End:1", "2 3 5", "<nil>"},
		{restarted, runtest.Bounds{"End": {3, 3}}, "Kick:1 End:1", "2 3",
			"step 2: rule End(1) fires at 3ns, but cannot fire before 5ns"},
		{restarted, runtest.Bounds{"End": {3, 3}}, "Kick:1 End:1", "2 5",
			"step 2: the time is 5ns, but rule End(2) was due at 3ns"},
		{restarted, runtest.Bounds{"End": {3, 4}}, "End:2 Late:1", "3 5",
			"step 2: the time is 5ns, but rule End(1) was due at 4ns"},
		// The own clock restarts.
		{beats, runtest.Bounds{"Beat": {2, 3}}, "Beat Beat Beat", "2 5 7", "<nil>"},
		{beats, runtest.Bounds{"Beat": {2, 3}}, "Beat Beat", "2 3", "step 2: rule Beat fires at 3ns, but cannot fire before 4ns"},
		{beats, runtest.Bounds{"Beat": {2, 3}}, "Beat Beat", "2 6", "step 2: the time is 6ns, but rule Beat was due at 5ns"},
		// A guard that was false in between.
		{runtest.With(switched, "WHILE", ""), runtest.Bounds{"A": {3, 3}}, "Switch Switch A", "1 2 5", "<nil>"},
		{runtest.With(switched, "WHILE", ""), runtest.Bounds{"A": {3, 3}}, "Switch Switch A", "1 2 3",
			"step 3: rule A fires at 3ns, but cannot fire before 5ns"},
		{runtest.With(switched, "WHILE", "while !a"), runtest.Bounds{"A": {3, 3}}, "Switch Switch A", "1 2 3", "<nil>"},
		// One clock for all tokens. Positions: 0 is none, 2 the first.
		{minted, runtest.Bounds{"Take": {5, 5}}, "Mint Take:2", "4 5", "<nil>"},
		{minted, runtest.Bounds{"Take": {5, 5}}, "Mint Take:2", "4 9", "step 2: the time is 9ns, but rule Take was due at 5ns"},
		{minted, runtest.Bounds{"Use": {2, runtest.Inf}}, "Mint Use:0 Use:2", "0 2 4", "<nil>"},
		{minted, runtest.Bounds{"Use": {2, runtest.Inf}}, "Mint Use:0 Use:2", "0 2 3",
			"step 3: rule Use fires at 3ns, but cannot fire before 4ns"},
		// An assume that drops a step.
		{runtest.With(assumed, "WHILE", ""), runtest.Bounds{"A": {2, 2}}, "B A", "9 11", "<nil>"},
		{runtest.With(assumed, "WHILE", ""), runtest.Bounds{"A": {2, 2}}, "B A", "9 9", "step 2: rule A fires at 9ns, but cannot fire before 11ns"},
		{runtest.With(assumed, "WHILE", "--! delay [0, 0] while !a\n"), runtest.Bounds{"A": {2, 2}}, "B A", "9 9", "<nil>"},
	} {
		t.Run(row.steps+" at "+row.times, func(t *testing.T) {
			m := runtest.Load(t, row.text)
			run, err := interpreter.Replay(m, interpreter.Step{}, runtest.Steps(m, row.steps), true)
			if err != nil {
				t.Fatal(err)
			}
			times := at(row.times)
			if got := fmt.Sprint(run.CheckTimes(row.bounds.Delay, times)); got != row.want {
				t.Errorf("got  %s\nwant %s", got, row.want)
			}
		})
	}
}

// A failing step has a time, too.
func TestCheckTimesOfAFailingStep(t *testing.T) {
	m := runtest.Load(t, `startstate begin end; rule "Fail" begin assert false; end;`)
	run, err := interpreter.Replay(m, interpreter.Step{}, []interpreter.Step{{}}, false)
	if err != nil {
		t.Fatal(err)
	}
	b := runtest.Bounds{"Fail": {3, 4}}
	for times, want := range map[string]string{
		"3": "<nil>", "4": "<nil>",
		"2": "step 1: rule Fail fires at 2ns, but cannot fire before 3ns",
		"5": "step 1: the time is 5ns, but rule Fail was due at 4ns",
	} {
		if got := fmt.Sprint(run.CheckTimes(b.Delay, at(times))); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// All times of a run, in half nanoseconds, against what its bounds say by hand.
func TestCheckTimesAgainstAFormula(t *testing.T) {
	m := runtest.Load(t, runtest.Once)
	run, err := interpreter.Replay(m, interpreter.Step{}, runtest.Steps(m, "Acquire Pause Expire Resume Write"), false)
	if err != nil {
		t.Fatal(err)
	}
	const ttl, pause, work = 2, 1, 1
	b := runtest.Bounds{"Expire": {ttl, runtest.Inf}, "Resume": {0, pause}, "Write": {0, work}}
	good := 0
	var times [5]int64
	var all func(i int)
	all = func(i int) {
		if i < len(times) {
			for times[i] = range int64(7) {
				all(i + 1)
			}
			return
		}
		var exact []*big.Rat
		want := true
		for i, n := range times {
			exact = append(exact, big.NewRat(n, 2))
			want = want && (i == 0 || times[i-1] <= n)
		}
		acquired, paused, expired, resumed, wrote := times[0], times[1], times[2], times[3], times[4]
		want = want && paused-acquired <= 2*work && expired-acquired >= 2*ttl && resumed-paused <= 2*pause && wrote-resumed <= 2*work
		if err := run.CheckTimes(b.Delay, exact); (err == nil) != want {
			t.Fatalf("%v: got %v, want %v", times, err, want)
		}
		if want {
			good++
		}
	}
	all(0)
	if good == 0 {
		t.Error("the run is never possible")
	}
}
