package availability

import (
	"testing"
	"time"

	"lockcheck/checker/report"
	"lockcheck/specs"
)

func TestStepBackProlongsATakeover(t *testing.T) {
	const (
		quorum   = byLease + ", quorum: {nodes: nodes, unless: {leaves: true}, otherwise: keys are left}"
		blocked  = "after the holder dies, the lock can be blocked for "
		oneStep  = blocked + "35s, including 5s for a clock that steps back"
		unsized  = blocked + "30s, which assumes that no clock steps back (give its size with --clock-jump)"
		outvoted = blocked + "30s, which assumes that every node is up, so that a majority is left if a clock steps back"
	)
	for _, c := range []struct{ takeover, words, want string }{
		{byLease, "max-jump=5s", blocked + "30s"},
		{byLease, "max-jump=5s faults=clock-jump=1", oneStep},
		{byLease, "max-jump=5s faults=clock-jump", oneStep},
		{byLease, "max-jump=5s faults=clock-jump=0", blocked + "30s"},
		{byLease, "max-jump=0s faults=clock-jump", blocked + "30s"},
		{byLease, "max-jump=5s faults=clock-jump wall=false", blocked + "30s"},
		{byLease, "faults=clock-jump", unsized},
		{byLease, "max-skew=5s faults=clock-jump", unsized},
		{"waits: [{within: TTL + MAX_JUMP}]", "max-jump=5s faults=clock-jump", blocked + "35s"},

		// Each timer in a row can get a step, but a skew counts once.
		{byLease, "max-jump=5s delays=true faults=clock-jump=1", oneStep},
		{byLease, "max-jump=5s delays=true faults=clock-jump=3", blocked + "40s, including 10s for a clock that steps back 2 times, once per timer"},
		{byLease, "max-skew=5s steals=true wall=false faults=clock-jump", oneStep},
		{byLease, "max-jump=5s max-skew=2s steals=true faults=clock-jump=1", oneStep},
		{byLease, "max-jump=5s max-skew=2s steals=true faults=clock-jump", blocked + "37s, including 7s for a clock that steps back 2 times, once per timer"},

		// A step counts only on so many nodes that the others are no majority.
		{quorum, "max-jump=5s faults=clock-jump=0", blocked + "30s"},
		{quorum, "max-jump=5s faults=clock-jump=2", outvoted},
		{quorum, "max-jump=5s faults=clock-jump=3", blocked + "35s, including 5s for 3 nodes whose clocks step back"},
		{quorum, "max-jump=5s faults=clock-jump=5 delays=true", blocked + "35s, including 5s for 3 nodes whose clocks step back"},
		{quorum, "max-jump=5s faults=clock-jump=1 nodes=3", outvoted},
		{quorum, "max-jump=5s faults=clock-jump nodes=4", blocked + "35s, including 5s for 2 nodes whose clocks step back"},
		{quorum, "max-jump=5s faults=clock-jump=1 leaves=true", oneStep + " when keys are left"},
		{quorum, "max-jump=5s faults=clock-jump=1 leaves=true nodes=1", oneStep},
	} {
		expect(t, c.words, takeoverFigures(t, declaring(t, c.takeover, c.words)).FailoverText(), c.want)
	}
}

func TestUsersModelGetsOneStepForAllItsRules(t *testing.T) {
	c := annotated(t, `--! takeover TTL "it expires"`, "max-jump=5s delays=true faults=clock-jump")
	expect(t, "longest", takeoverFigures(t, c).Longest, "35s")
}

func TestMonotonicClockTakesNoStep(t *testing.T) {
	c := declaring(t, byLease, "max-jump=5s faults=clock-jump")
	c.Entry.NotApplicable = map[string]specs.Exemption{"clock-jump": {Reason: "its clock is monotonic"}}
	expect(t, "longest", takeoverFigures(t, c).Longest, "30s")
}

func TestStepBackProlongsOnlyAWaitThatAClockEnds(t *testing.T) {
	for waits, want := range map[string]string{
		"{within: 0s}":  "[exit kill machine] 0s",
		"{within: 1s}":  "[exit kill machine] 6s",
		"{never: true}": "[exit kill machine] never",
		"{after: [exit, kill, machine], within: 1s}": "[exit] 1s; [kill machine] 6s",
		"{after: [exit], within: LOCKED}":            "[exit] 15s; [kill machine] unknown",
	} {
		expect(t, waits, waitsText(takeoverFigures(t, declaring(t, "waits: ["+waits+"]", "max-jump=5s faults=clock-jump"))), want)
	}
}

func TestJumpWidensARangeAtBothEnds(t *testing.T) {
	p := &Product{step: 5 * time.Second, setback: 30 * time.Second}
	for shortest, want := range map[string]string{"20s": "[15s 1m true]", "3s": "[0s 1m true]", "0s": "[0s 1m false]"} {
		w := p.withStep(report.Wait{Shortest: shortest, Longest: "30s"})
		expect(t, shortest, []any{w.Shortest, w.Longest, w.JumpsForward}, want)
		expect(t, "without the step", withoutStep(w), "30s")
	}
	expect(t, "an unknown wait", p.withStep(report.Wait{Unknown: "why"}).Longest, "")
}

func TestTakeoverStatesItsConditions(t *testing.T) {
	const waiter, storeUp = "another client is already waiting when the holder dies", "the store stays up during a takeover"
	for _, c := range []struct {
		figures                 report.Availability
		conditions, assumptions string
	}{
		{report.Availability{}, "[" + waiter + " " + storeUp + "]", "[]"},
		{report.Availability{RenewedBy: "an election"}, "[" + waiter + "]", "[]"},
		{report.Availability{AssumesNoStepBack: true}, "[" + waiter + " " + storeUp + " no clock steps back during a takeover]",
			"[no clock steps back during a takeover (--clock-jump)]"},
		{report.Availability{OutvotesStepBack: true}, "[" + waiter + " " + storeUp + " every node is up during a takeover]",
			"[every node is up during a takeover; otherwise a clock that is set back can delay it]"},
	} {
		var texts []string
		for _, condition := range takeoverConditions(&c.figures) {
			texts = append(texts, condition.Text)
		}
		expect(t, "conditions", texts, c.conditions)
		expect(t, "assumptions", stepAssumptions(&c.figures), c.assumptions)
	}
}
