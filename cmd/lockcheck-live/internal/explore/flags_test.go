package explore

import "testing"

func TestTakeoverThatDiffersInAFlag(t *testing.T) {
	const usual, forced = "PUT 0, PUT 0", "PUT 0, PUT 0, PUT 1"
	for name, c := range map[string]struct {
		plain, contended, crash string
		want                    int
	}{
		"a number":               {usual, usual, forced, 1},
		"a boolean in SQL":       {"PUT('f'), PUT('f')", "PUT('f')", "PUT('f'), PUT('t')", 1},
		"a time in place of 0":   {usual, usual, "PUT 0, PUT 1700", 1},
		"load causes a takeover": {usual, forced, forced, 1},
		"the same flag":          {usual, usual, usual, 0},
		"a counter":              {"PUT 0, PUT 1", "PUT 0", "PUT 0, PUT 1, PUT 2", 0},
		"a time in seconds":      {"PUT 1700, PUT 1700", "PUT 1700", "PUT 1700, PUT 1701", 0},
	} {
		runs := []*run{
			attempting("lock1", "GET", c.plain), attempting("lock2", c.contended, "GET"), attempting("lock3", "GET", "GET"),
			attempting("lock4", "GET", c.crash), attempting("lock5", "GET", c.crash),
		}
		runs[0].schedule.workload = plain
		runs[1].schedule.workload = contended

		tester := planner(1, Traits{}, DefaultFaults...)
		tester.learnTakeoverPoints(runs[0], runs[1], runs[2], runs[3], runs[4])
		if got := tester.forTakeovers.reference[takingOver]; len(got) != c.want {
			t.Errorf("%s: the new requests are %v, want %d", name, got, c.want)
		}

		for _, client := range runs[0].clients {
			client.exchanges[0].faulted = true
		}
		if got := untriedRequests([]*trial{{run: runs[0], history: runs}}); len(got) != c.want {
			t.Errorf("%s: the untried requests are %v, want %d", name, got, c.want)
		}
	}
}
