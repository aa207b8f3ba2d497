package explore

import (
	"slices"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

func TestUntriedRequests(t *testing.T) {
	var trials []*trial
	for _, lock := range []string{"lock1", "lock2"} {
		r := attempting(lock, "SET NX, DEL, PING, RENEW, RENEW, DEL", "SET NX, SET")
		sent := r.clients[0].exchanges
		sent[0].phase, sent[0].faulted = acquiring, true
		sent[2].kind = wire.Ping
		sent[3].phase, sent[3].faulted = holding, true
		sent[4].phase = releasing
		sent[5].phase, sent[5].faulted = releasing, true
		trials = append(trials, &trial{run: r, history: []*run{r}})
	}
	trials[1].run.clients[0].exchanges[1].faulted = true
	trials[1].problem = "the fault hit another request of A"

	want := []Request{{"acquire", "DEL <lock>"}, {"acquire", "SET <lock>"}}
	if got := untriedRequests(trials); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestSecondFaultWithNothingToHitIsNotReached(t *testing.T) {
	const cutOff, refused = "hold.1:delay-response:500ms+partition", "acquire.1:lose-response:400ms+refuse"
	for _, c := range []struct {
		schedule, runs string
		second         *event
		wasRefused     bool
		reached        bool
	}{
		{cutOff, "p", nil, false, false},
		{cutOff, "p", &event{}, false, true},
		{cutOff, "v", nil, false, true},
		{refused, "p", &event{}, false, false},
		{refused, "p", &event{}, true, true},
		{"acquired:pause", "p", nil, false, true},
	} {
		tr := outcomes(c.schedule, c.runs)
		tr.run.network.second, tr.run.network.wasRefused = c.second, c.wasRefused
		var result Result
		undecided := planner(1, Traits{}).listSchedules(&result, []*trial{tr})
		if undecided != "" || len(result.Ran) != count(c.reached) || len(result.NotReached) != count(!c.reached) {
			t.Errorf("%+v: ran %v, not reached %v, undecided %q", c, result.Ran, result.NotReached, undecided)
		}
	}
}

// A repaired lock may give up before the second fault, and its replay must then pass.
func TestReplayWithoutItsSecondFaultHasRun(t *testing.T) {
	tr := outcomes("hold.1:delay-response:500ms+partition", "p")
	tester := planner(1, Traits{})
	tester.Replay = &tr.schedule
	var result Result
	undecided := tester.listSchedules(&result, []*trial{tr})
	if undecided != "" || len(result.Ran) != 1 || len(result.NotReached) != 1 {
		t.Errorf("ran %v, not reached %v, undecided %q", result.Ran, result.NotReached, undecided)
	}
}

func TestOnlyAnExitDuringAnAcquireIsListed(t *testing.T) {
	for p, want := range map[phase]int{acquiring: 1, waiting: 1, holding: 0, releasing: 0, finished: 0} {
		tr := outcomes("wait.1:lose-request", "p")
		a := tr.run.clients[0]
		a.phase = p
		tr.run.exit(a, "exit status 1")

		var result Result
		planner(1, Traits{}).listSchedules(&result, []*trial{tr})
		if len(result.Exits) != want {
			t.Errorf("an exit in %s: got %v", p, result.Exits)
		}
	}
}
