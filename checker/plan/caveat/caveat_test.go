package caveat_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

var says, edited, library = plantest.Says, plantest.Text, plantest.Library

const small = `--! protocol small "Small"
--! leaves-out "lost responses"
--! leaves-out "slow disks" concerns crash
--! restricted clients=3 "three only" concerns crash
const
  CLIENTS: 2;  --! param clients 1..3 "number of clients"
  NODES: 1;  --! param nodes 1..5 "number of nodes"
  QUORUM: NODES / 2 + 1;  --! role quorum
  SPARE: false;  --! param spare "has no effect"
type client: scalarset(CLIENTS);
var down: array [client] of boolean;
startstate begin clear down; end;
ruleset c: client do
  rule "Crash"  --! fault crash
    !down[c] ==> begin down[c] := true; end;
  rule "Run" true ==> begin down[c] := false; end;
  rule "Lose"  --! fault loss
    false ==> begin end;
end;
invariant "sane" forall c: client do down[c] -> exists d: client do down[d] end end;
cover "danger" false;  --! hazard
cover "someone is down" exists c: client do down[c] end;
`

func TestSafeIsMarkedByTheFaultsThatFired(t *testing.T) {
	m := edited(small)
	says(t, m, "faults=crash", "(incomplete) mark()") // no fault reaches its hazard
	says(t, edited(strings.Replace(small, `"danger" false`, `"danger" true`, 1)), "faults=crash", "(safe) mark()", "!vacuous", "leaves out slow disks.", "!lost responses", "!three only")
	says(t, m, "faults=loss", "mark(untested: loss never fired)", "loss never fired with", "leaves out lost responses.", "!slow disks")
	says(t, m, "faults=crash,loss", "mark(partial: loss never fired)", "lost responses; slow disks")
	says(t, m, "faults=crash clients=3", "mark(restricted: three only)")
	says(t, m, "faults=loss clients=3", "!three only")
	says(t, library("zkqueue"), "faults=clock-jump", "mark(n/a: ", "!never fired")
}

func TestSafeIsVacuousWithoutARival(t *testing.T) {
	const vacuous, missed = `never reached "danger"`, "never exercised: someone is down"
	says(t, edited(small), "faults=none", "!"+vacuous, missed)
	says(t, edited(small), "faults=crash clients=1", "one client cannot race", "!"+missed)
	says(t, edited(small, "--! fault loss", "--! role accept"), "faults=crash", report.NoWrite)
	faultless := []string{"--! fault crash", "", "--! fault loss", ""}
	says(t, edited(small, faultless...), "faults=none", vacuous)
	says(t, edited(small, append(faultless, `"danger" false`, `"danger" true`)...), "faults=none", "!"+vacuous)
}

func TestQuorumNoteCountsTheNodesThatMayBeDown(t *testing.T) {
	for nodes, want := range []string{"1 of 1 node, so none", "2 of 2 nodes, so none", "2 of 3 nodes, so 1", "3 of 4 nodes, so 1", "3 of 5 nodes, so 2"} {
		says(t, edited(small), fmt.Sprint("faults=none nodes=", nodes+1), "A client needs "+want+" may be down.")
	}
	says(t, edited(small, "--! role quorum", "--! role token-bound"), "faults=crash nodes=4", "mark(restricted: 4 nodes and tokens up to 3)", "!may be down")
}

func TestSettingWithoutAnEffectIsNamed(t *testing.T) {
	says(t, edited(small), "faults=crash spare=true", "--spare true has no effect here", "!--clients", "!may matter")
}

func TestSettingWithoutAnEffectNamesAFaultThatUsesIt(t *testing.T) {
	usedByCrash := edited(small, "begin down[c] := true;", "begin down[c] := !SPARE;")
	says(t, usedByCrash, "faults=loss spare=true", "the verdict is the same without it. It may matter with --faults crash.")
	says(t, usedByCrash, "faults=crash spare=true", "!no effect")

	// A table recognises the caveat in each cell by its text.
	usedByBoth := edited(small, "    false ==> begin end;", "down[c] ==> begin down[c] := SPARE; end;", "clear down;", "for c: client do down[c] := false; end;")
	for _, faults := range []string{"none", "crash", "loss"} {
		says(t, usedByBoth, "spare=true faults="+faults, "It may matter with --faults crash,loss.")
	}
}

func TestOneJumpOrPauseIsNoFalseAlarm(t *testing.T) {
	lease := plantest.Model("lease")
	says(t, lease, "timed faults=clock-jump=1 max-jump=5s", "(unsafe)", "!over-approximates", "!each timer drifts")
	says(t, lease, "pause=5s drift=1%", "(unsafe)", "!over-approximates", "each timer drifts on its own, by up to 1%")
}

func TestAssumptionsEndWhereTheRequestLiftsThem(t *testing.T) {
	const inTime, atomic, defaults = "assumes that the work finishes within the lease", "storage checks the token atomically", "values that you did not give"
	ttl := library("ttl")
	says(t, ttl, "faults=none", inTime, "use --hold overruns", "!"+atomic, "!"+defaults)
	says(t, ttl, "faults=none hold=overruns guard=reject-lower", "!"+inTime, atomic)
	says(t, ttl, "faults=none guard=reject-lower token=snowflake ticks=short", "generated atomically with the grant")
	says(t, ttl, "faults=none guard=reject-lower token=snowflake ticks=short taken=later", "!generated atomically")
	says(t, ttl, "pause=1s", defaults+": --ttl ", "!--max-pause", "!--max-delay")
	says(t, ttl, "pause=1s ttl=20s", defaults, "!--ttl")
}

func TestScopeDescribesTheRequest(t *testing.T) {
	scope := func(name, words string) *report.Report { return describe.Request(plantest.Plan(library(name), words)) }
	if c := scope("ttl-fencing", "").Config; c.Timing != "any" || !c.Unbounded || c.Durations != nil {
		t.Errorf("untimed: %+v", c)
	}
	for words, want := range map[string]report.Job{
		"pause=1s ttl=10s work=9s":              {Time: "9s", Steps: 1, Flag: "work", Step: "9s"},
		"pause=1s ttl=10s work=10s":             {Time: "10s", Steps: 1, Flag: "work", Step: "10s", Outlasts: "10s"},
		"pause=1s ttl=10s work=6s workload=rmw": {Time: "12s", Steps: 2, Flag: "work", Step: "6s", Outlasts: "10s"},
	} {
		if r := scope("ttl", words); *r.Job != want || r.Config.Timing != "bounded" || r.Product != nil {
			t.Errorf("%s: got %+v, want %+v", words, r.Job, want)
		}
	}
	plain, changed := scope("redisson", ""), scope("redisson", "ttl=1m release=blind")
	if strings.HasSuffix(plain.Model.Title, "modified") || !strings.HasSuffix(changed.Model.Title, ", modified") ||
		!strings.Contains(fmt.Sprint(plain.Product.Values), "{ttl ") || strings.Contains(fmt.Sprint(changed.Product.Values), "{ttl ") {
		t.Errorf("%q has %v, and %q has %v", plain.Model.Title, plain.Product, changed.Model.Title, changed.Product)
	}
}

func TestMistakeInAModelGetsAWarningWithItsFix(t *testing.T) {
	const accept = "if accepts(sent[c].token) then"
	starter := func(pairs ...string) *plan.Target { return edited(specs.HeartbeatStarter, pairs...) }
	says(t, starter(), "pause=1s", "(safe)", "!(line ")
	says(t, starter(accept, "if sent[c].token < newest then", "note_reject(sent[c].stamp);", ""), "faults=pause", "storage never accepts a write", "rule Accept (line ")
	says(t, starter(accept, "if holds(c) then"), "faults=pause", "precondition: SAFE assumes that the check of the lock in rule Accept")
	says(t, starter(" while renews(c)", ""), "pause=1s", "untested: The fault pause restarts the timer of rule Heartbeat", "running, add `while renews(c)`")
	says(t, starter(" while renews(c)", ""), "pause=1m", "approximate: The fault pause restarts")
	says(t, starter("(TIMED | paused[c]", "(paused[c]"), "pause=1s", "untested: The timer of rule Expire", "change the guard to `")
	says(t, starter("!paused[c] ==> begin paused[c] := true", "phase[c] = idle & !paused[c] ==> begin paused[c] := true"), "faults=pause",
		"a pause never comes directly before", "strike there too", "!in the first")
}

func TestFixFitsHowTheTimerIsWritten(t *testing.T) {
	starter := func(pairs ...string) *plan.Target { return edited(specs.HeartbeatStarter, pairs...) }
	const late, expiry = "(TIMED | paused[c]", "[TTL - SKEW, TTL + SKEW]"
	says(t, starter("while renews(c)", "while renews(c) & !paused[c]"), "pause=1s clients=1", "makes the `while` false", "change it to `while renews(c)`")
	says(t, starter(" while renews(c)", "", "[HEARTBEAT, HEARTBEAT]", "[0, HEARTBEAT]"), "pause=1s clients=1", "approximate: The fault pause restarts")
	says(t, starter(late, "(paused[c]"), "pause=1s clients=1", "starts only with a fault", "!Even when")
	says(t, starter(late, "(paused[c]", expiry, expiry+" while holds(c)"), "pause=1s clients=1", "Even when its time is up")
	says(t, starter(late, "(paused[c]"), "pause=1m", "(unsafe)", "approximate: The timer of rule Expire")
}

func TestClientThatStopsForGoodMayBeAFalseAlarm(t *testing.T) {
	m := edited(specs.HeartbeatStarter, "idle, working,", "idle, dead, working,", `rule "Work"`, "rule \"Stop\" phase[c] = working ==> begin phase[c] := dead; end;\n  rule \"Work\"",
		"case working,", "case dead, working,", "renews(c) & !paused[c] ==>", "renews(c) & phase[c] != dead & !paused[c] ==>")
	says(t, m, "faults=none clients=1", "(unsafe)", "a client does nothing more", "call note_stop")
}

func TestClientThatHasNotStoppedInTheLockIsNoFalseAlarm(t *testing.T) {
	crashed := edited(specs.HeartbeatStarter, "has_stopped_renewing(c)", "believes(c) & !renews(c)")
	says(t, crashed, "faults=crash", "(unsafe)", "!false alarm")

	failing := edited(specs.Starter, "    respond(c);", "    assert newest = 0; respond(c);")
	says(t, failing, "faults=none", "(unsafe)", "!false alarm")
}

func TestTitleOfAModifiedProductStatesNoParameter(t *testing.T) {
	r := plantest.Must(plantest.Check(t.Context(), plantest.Plan(plantest.Library("python-etcd3"), "faults=none renewal=checked")))
	plantest.Equal(t, "title", r.Model.Title, "python-etcd3 Lock, modified")
}
