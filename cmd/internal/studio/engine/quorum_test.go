package engine

import (
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// Each setting that the page offers for Redlock has a schedule in which both clients write.
func TestRedlockSchedules(t *testing.T) {
	for _, params := range effort.SampleInputs(t, 3, []string{
		"nodes=3 guard=reject-lower", "nodes=3 guard=reject-lower token=highest-counter", "nodes=3 guard=reject-lower token=written-back",
		"nodes=2 guard=compare-version workload=rmw", "nodes=1 writes=2", "nodes=1 hold=overruns",
	}) {
		for _, script := range []string{"pause 20s", "none jump 15s x1"} {
			r, err := new(Engine).run(&RunRequest{Setup{Protocol: "redlock", Params: paramsOf(params)}, read(script)})
			if err != nil {
				t.Errorf("%s, %s: %v", params, script, err)
			} else if len(r.Writes) < 2 {
				t.Errorf("%s, %s: writes %+v", params, script, r.Writes)
			}
		}
	}
}

func TestRedlockSurvivesAShortJump(t *testing.T) {
	r := askFor[Run](t, OpRun, RunRequest{Setup{Protocol: "redlock", Params: paramsOf("ttl=10s")}, Script{Stop: "none", Jump: "1s", Nodes: 2}})
	last := r.Moments[len(r.Moments)-1]
	if len(r.Violations) > 0 || last.Accepted != 2 || len(last.Quorum.Nodes) != 5 {
		t.Errorf("violations %v, and in the end %+v", r.Violations, last)
	}
	if !strings.Contains(r.Intro, "the clocks of nodes A and B jump ahead by 1 s, which expires nothing") {
		t.Errorf("the story lacks the jump: %s", r.Intro)
	}
	for step, m := range r.Moments {
		var jumped []string
		for _, n := range m.Quorum.Nodes {
			if n.Clock == "jumped" {
				jumped = append(jumped, n.Name)
			}
			if step == r.Jump.Step && n.Clock == "jumped" && n.Owner != "c1" {
				t.Errorf("the clock of %s jumps without the holder's key", n.Name)
			}
		}
		if hasJumped := step >= r.Jump.Step; hasJumped && len(jumped) != 2 || !hasJumped && jumped != nil {
			t.Errorf("after step %d, the clocks of %v have jumped; the jump follows step %d", step, jumped, r.Jump.Step)
		}
	}
}

func TestOnlyAJumpWithoutAStepIsHarmless(t *testing.T) {
	for jump, want := range map[string]string{
		"15s": "the service's clock jumps ahead by 15 s. The lock expires",
		"1s":  "the service's clock jumps ahead by 1 s, which expires nothing before A is done.",
		"":    "Client A acquires the lock. B acquires",
	} {
		r := askFor[Run](t, OpRun, RunRequest{Setup{Protocol: "ttl", Params: paramsOf("ttl=10s job-time=5s")}, Script{Stop: "none", Jump: jump}})
		if !strings.Contains(r.Intro, want) || (r.Jump != nil) != (jump == "1s") {
			t.Errorf("%q: the harmless jump is %+v in: %s", jump, r.Jump, r.Intro)
		}
	}
}
