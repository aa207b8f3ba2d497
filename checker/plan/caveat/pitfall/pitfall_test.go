package pitfall

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// lock has no pitfall. Its pause strikes in every phase but the first.
const lock = `--! protocol p "P"
type
  client: scalarset(2);
  phase_t: enum { idle, working, checked, done, retrying, stopped };
  status_t: enum { running, paused, cut, down };
var
  holder: client;
  phase: array [client] of phase_t;
  status: array [client] of status_t;
function holds(c: client): boolean; begin return !isundefined(holder) & holder = c; end;
function runs(c: client; at: phase_t): boolean; begin return phase[c] = at & status[c] = running; end;
startstate begin undefine holder; clear phase; clear status; end;
ruleset c: client do
  rule "Acquire"  --! line S1
    runs(c, idle) & isundefined(holder) ==> begin holder := c; phase[c] := working; end;
  rule "Denied"  --! line C1 delay [0, inf)
    runs(c, idle) & !isundefined(holder) & !holds(c) ==> begin end;
  rule "Check"  --! line C2 delay [0, 0]
    runs(c, working) ==> begin phase[c] := holds(c) ? checked : done; end;
  rule "Write"  --! line C3 delay [0, inf)
    runs(c, checked) ==> begin phase[c] := done; end;
  rule "Release"  --! line S2
    runs(c, done) ==> begin if holds(c) then undefine holder; end; phase[c] := idle; end;
  rule "Expire"  --! line S3 delay [30s, 30s]
    holds(c) ==> begin undefine holder; end;
  rule "Pause"  --! fault pause
    phase[c] != idle & status[c] = running ==> begin status[c] := paused; end;
  rule "Resume"  --! delay [0, 5s]
    status[c] = paused ==> begin status[c] := running; end;
  rule "Cut"  --! fault partition
    status[c] = running ==> begin status[c] := cut; end;
  rule "Heal"
    status[c] = cut ==> begin status[c] := running; end;
  -- more
end;
`

const (
	everyPhase = "phase[c] != idle & status[c] = running ==>"
	notChecked = "phase[c] != checked & " + everyPhase
	spelledOut = "phase[c] = checked & status[c] = running ==>"
	slowWrite  = "line C3 delay [0, 2s]"
	freeWrite  = "line C3 delay [0, inf)"
	retry      = `rule "Lost"
		runs(c, working) & lost ==> begin phase[c] := retrying; end;
		rule "Retry"  --! line C4 delay [0, inf)
		runs(c, retrying) ==> begin phase[c] := working; end;
		rule "Drop"  --! fault loss
		!lost ==> begin lost := true; end;`
)

func TestFind(t *testing.T) {
	withRetry := []string{"-- more", retry, "  holder: client;", "holder: client; lost: boolean;", "clear phase;", "clear phase; lost := false;"}
	draws := func(guard string) []string {
		return []string{"type\n", "type token: 0..3;  --! ordinal\n", "-- more", `ruleset t: token do rule "Draw"  --! delay [0, 2s]
			` + guard + ` & status[c] = running ==> begin phase[c] := idle; end; end;`}
	}
	for _, c := range []struct {
		name, faults string
		edits        []string // old and new texts
		want         string
	}{
		{"first steps and the end of a fault are no gaps", "all", nil, ""},
		{"one pause", "pause=1", nil, ""},
		{"an excluded phase", "all", []string{everyPhase, notChecked}, "gap Write"},
		{"an excluded phase, one pause", "pause=1", []string{everyPhase, notChecked}, "gap Write"},
		{"listed phases", "pause", []string{everyPhase, "runs(c, working) ==>"}, "gap Write; gap Release"},
		{"no pause is enabled", "partition", []string{everyPhase, notChecked}, ""},
		{"no pause fires", "pause", []string{everyPhase, "false ==>"}, ""},
		{"atomic on purpose", "pause", []string{everyPhase, notChecked, "line C3", "line C3 atomic"}, ""},
		{"a delivery is no gap, but follows a check", "pause", []string{everyPhase, notChecked, freeWrite, "line D1 role deliver"}, "checked Check before Write"},
		{"a step without a label", "pause", []string{everyPhase, notChecked, "--! " + freeWrite, ""}, "gap Write"},
		{"a step that ignores the pause", "pause", []string{everyPhase, notChecked, "runs(c, checked) ==>", "phase[c] = checked ==>"}, "gap Write"},
		{"a step of the service", "pause", []string{everyPhase, notChecked, freeWrite, "line S4", "runs(c, checked) ==>", "phase[c] = checked ==>"}, ""},
		{"clients are numbers", "pause", []string{everyPhase, notChecked, "scalarset(2)", "1..2"}, "gap Write"},
		{"a plain model", "pause", []string{everyPhase, notChecked, `--! protocol p "P"`, ""}, "gap Write"},
		{"the pause forgets the phase", "pause", []string{
			everyPhase + " begin status[c] := paused;", "phase[c] = working | phase[c] = checked ==> begin phase[c] := stopped;",
			"status[c] = paused ==> begin status[c] := running;", "phase[c] = stopped ==> begin phase[c] := working;",
		}, "diverted Write; gap Release"},
		{"the pause is one step", "pause", []string{"begin status[c] := paused;", "begin if holds(c) then undefine holder; end;", "runs(c, checked) ==>", "runs(c, checked) & holds(c) ==>"}, ""},
		{"a retry after another fault", "pause,loss", append([]string{everyPhase, "phase[c] != retrying & " + everyPhase}, withRetry...), "gap Retry"},
		{"a retry that a pause precedes", "pause,loss", withRetry, ""},
		{"a step after the only pause", "pause=1", []string{
			"status[c] = paused ==> begin status[c] := running;", "status[c] = paused ==> begin status[c] := running; phase[c] := phase[c] = working ? retrying : phase[c];",
			"-- more", "rule \"Look\"  --! line C4 delay [0, inf)\n runs(c, retrying) ==> begin phase[c] := working; end;",
		}, ""},
		{"a retry after the only pause", "pause=1", []string{
			"holds(c) ==> begin undefine", "holds(c) & status[c] = paused ==> begin undefine", "? checked : done", "? checked : retrying",
			"-- more", "rule \"Retry\"  --! line C4 delay [0, inf)\n runs(c, retrying) ==> begin phase[c] := idle; end;",
		}, "late Expire: holds(c) & (TIMED | status[c] = paused)"},
		{"a pause that ends in two steps", "pause", []string{
			"status[c] = paused ==> begin status[c] := running;", "status[c] = paused ==> begin status[c] := down;",
			"-- more", "rule \"Wake\"  --! line C4 delay [0, 0]\n status[c] = down ==> begin status[c] := running; end;",
		}, ""},

		{"a pause restarts a timer", "pause", []string{freeWrite, slowWrite, "runs(c, checked) ==>", spelledOut}, "pause restarts Write while phase[c] = checked"},
		{"the rule chooses a token", "pause", draws("phase[c] = done"), "pause restarts Draw while phase[c] = done"},
		{"its guard tests the token", "pause", draws("phase[c] = done & t = 0"), "pause restarts Draw"},
		{"the pause is preferred", "all", []string{freeWrite, slowWrite}, "pause restarts Write"},
		{"a partition restarts a timer", "partition", []string{freeWrite, slowWrite, "runs(c, checked) ==>", spelledOut}, "partition restarts Write while phase[c] = checked"},
		{"a guard with alternatives", "pause", []string{freeWrite, slowWrite, "runs(c, checked) ==>", "runs(c, checked) | runs(c, done) & holds(c) ==>"},
			"pause restarts Write"},
		{"a guard that cannot be split", "pause", []string{freeWrite, slowWrite, "runs(c, checked) ==>", "(status[c] = running ? phase[c] = checked : false) ==>"},
			"pause restarts Write"},
		{"the timer has a condition", "all", []string{freeWrite, slowWrite + " while phase[c] = checked"}, ""},
		{"the condition tests the partition", "all", []string{freeWrite, slowWrite + " while phase[c] = checked & status[c] != cut"}, ""},
		{"the condition tests the pause", "all", []string{freeWrite, slowWrite + " while phase[c] = checked & status[c] != cut & status[c] != paused"},
			"pause restarts Write while phase[c] = checked & status[c] != cut"},
		{"the restart is declared", "pause", []string{freeWrite, slowWrite, "delay [0, 5s]", `delay [0, 5s] restarts "Write"(c)`}, ""},
		{"a freeze", "freeze", []string{freeWrite, slowWrite, "fault pause", "fault freeze"}, ""},
		{"a crash", "crash", []string{freeWrite, slowWrite, "fault pause", "fault crash"}, ""},
		{"a fault that ends the lease", "reap", []string{"-- more", "rule \"Reap\"  --! fault reap\n holds(c) ==> begin undefine holder; phase[c] := idle; end;"}, ""},
		{"a pause that ends the lease", "pause", []string{"begin status[c] := paused;", "begin if holds(c) then undefine holder; end; phase[c] := idle;"}, ""},
		{"a message that is sent again", "loss", []string{freeWrite, slowWrite, "-- more", `rule "Drop"  --! fault loss
			phase[c] = checked ==> begin phase[c] := retrying; end;
			rule "Resend" phase[c] = retrying ==> begin phase[c] := checked; end;`}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := load(t, c.faults, c.edits...)
			if got := describe(Find(t.Context(), p.Tree, p.Settings, Options{Safe: true, Timed: true, Ranks: true})); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

// Edits that turn lock into one with other traps, or the means to make them.
var (
	withData   = []string{"  holder: client;", "holder: client;\n data: boolean;  --! owner storage\n", "clear phase;", "clear phase; data := false;"}
	writesData = append([]string{"runs(c, checked) ==> begin", "runs(c, checked) ==> begin data := true;"}, withData...)
	inFlight   = []string{"runs(c, checked) ==> begin phase[c] := done;", `runs(c, checked) ==> begin phase[c] := stopped; end;
		rule "Arrive"  --! line D1
		phase[c] = stopped ==> begin phase[c] := done;`}
	delivered = slices.Concat(withData, inFlight, []string{"stopped ==> begin", "stopped ==> begin data := true;"})
	givesUp   = []string{"-- more", "rule \"GiveUp\"  --! role optional\n phase[c] != idle ==> begin phase[c] := done; end;"}
	heldUp    = []string{
		"holder: client;\n", "holder: client;\n held: array [client] of boolean;\n", "clear status;", "clear status; clear held;",
		"phase[c] = stopped ==> begin", "phase[c] = stopped & !held[c] ==> begin held[c] := false;",
		"-- more", `rule "Hold" phase[c] = stopped ==> begin held[c] := true; end;
		rule "Forward" phase[c] = stopped & held[c] ==> begin held[c] := false; end;`,
	}
	flushed = []string{
		"holder: client;\n", "holder: client;\n bad: boolean;  --! history\n", "clear status;", "clear status; bad := false;", "data := true;", "data := true; bad := !holds(c);",
		"-- more", "rule \"Flush\"  --! line D2\n runs(c, done) ==> begin data := false; end;\n invariant \"clean\" !bad;",
	}
	gated   = []string{"holds(c) ==> begin undefine", "holds(c) & status[c] = paused ==> begin undefine"}
	renewed = []string{"  holder: client;", "holder: client; lossy: array [client] of boolean;", "clear phase;", "clear phase; clear lossy;", "-- more", `
		rule "Renew"  --! delay [9s, 9s] while phase[c] != idle restarts "Expire"(c)
		phase[c] != idle & status[c] != paused ==> begin end;
		rule "Jam"  --! fault loss
		!lossy[c] ==> begin lossy[c] := true; end;
		rule "Unjam" lossy[c] ==> begin lossy[c] := false; end;`}
	blockedRenewal = []string{"status[c] != paused ==>", "status[c] != paused & !lossy[c] ==>"}
)

func TestOtherPitfalls(t *testing.T) {
	const timed, untimed = true, false
	checks := []string{"runs(c, checked) ==>", "runs(c, checked) & holds(c) ==>"}
	for _, c := range []struct {
		name, faults string
		timed        bool
		edits        [][]string
		want         string
	}{
		{"a check before the write", "pause", timed, [][]string{writesData}, ""},
		{"a check in the write's guard", "pause", timed, [][]string{writesData, checks}, "checked Write"},
		{"a check in the write's body", "pause", timed, [][]string{writesData, {"data := true;", "if holds(c) then data := true; end;"}}, "checked Write"},
		{"a check on purpose", "pause", timed, [][]string{writesData, checks, {"line C3", "line C3 atomic"}}, ""},
		{"a check that a constant switches off", "pause", timed, [][]string{writesData, {"runs(c, checked) ==>", "runs(c, checked) & (true | holds(c)) ==>"}}, ""},
		{"a check by storage", "pause", timed, [][]string{writesData, checks, {"line C3", "line D1"}}, "checked Write in storage"},
		{"a check without a pause", "partition", timed, [][]string{writesData, checks}, ""},
		{"a test that only serves a property", "pause", timed, [][]string{writesData, {
			"data := true;", "data := true; if !holds(c) then late := true; end;", "data := false;", "data := false; late := false;", "holder: client;\n", "holder: client; late: boolean;\n",
		}}, ""},
		{"a write in flight", "pause", timed, [][]string{inFlight}, ""},
		{"a check as the write is sent", "pause", timed, [][]string{inFlight, checks}, "checked Write before Arrive"},
		{"a pause can hold up that write", "pause", timed, [][]string{inFlight, checks, {"phase[c] = stopped ==>", "runs(c, stopped) ==>"}}, ""},

		{"a client gives up its write", "none", untimed, [][]string{delivered, givesUp}, "GiveUp withdraws phase"},
		{"storage aborts it", "none", untimed, [][]string{delivered, givesUp, {"role optional", "atomic"}}, ""},
		{"it is lost", "loss", untimed, [][]string{delivered, givesUp, {"role optional", "fault loss"}}, ""},
		{"a step that is no fault holds it up", "none", untimed, [][]string{delivered, heldUp}, ""},
		{"the client sends it again", "none", untimed, [][]string{delivered, heldUp, {`"Forward"`, "\"Forward\"  --! role write\n"}}, "Hold withdraws held"},
		{"it waits for a pause to end", "all", untimed, [][]string{delivered, {"phase[c] = stopped ==>", "runs(c, stopped) ==>"}}, ""},
		{"it is dropped when a pause ends", "pause", untimed, [][]string{delivered, {"phase[c] = stopped ==>", "runs(c, stopped) ==>",
			"paused ==> begin status", "paused ==> begin if !holds(c) then phase[c] := idle; end; status"}}, "Resume withdraws phase"},
		{"an expiry cancels it", "none", untimed, [][]string{delivered, {"holds(c) ==> begin undefine", "holds(c) ==> begin phase[c] := idle; undefine"}}, "Expire withdraws phase"},
		{"a second write that the invariant does not see", "none", untimed, [][]string{delivered, flushed}, "unobserved Flush"},
		{"a second write that it sees", "none", untimed, [][]string{delivered, flushed, {"data := false; end;", "data := false; bad := !holds(c); end;"}}, ""},

		{"a lease that a pause starts", "pause", timed, [][]string{gated}, "late Expire: holds(c) & (TIMED | status[c] = paused)"},
		{"the same without faults", "none", timed, [][]string{gated}, "late Expire: holds(c) & (TIMED | status[c] = paused)"},
		{"a lease that cannot end outside a pause", "pause", timed, [][]string{gated, {"[30s, 30s]", "[30s, 30s] while holds(c)"}}, "late Expire: holds(c) & (TIMED | status[c] = paused)"},
		{"a lease that only an impossible pause would start", "pause", timed, [][]string{{
			"holds(c) ==> begin undefine", "holds(c) | phase[c] = stopped ==> begin undefine",
			"phase[c] != idle & status[c] = running ==> begin status[c] := paused;", "holds(c) & status[c] = running ==> begin status[c] := paused; phase[c] := stopped;",
			"status[c] = paused ==> begin status[c] := running;", "status[c] = paused ==> begin status[c] := running; phase[c] := done;",
			"line C2", "line C2 atomic", "line C3", "line C3 atomic",
		}}, ""},
		{"a pause that starts it on purpose", "pause", timed, [][]string{gated, {"fault pause", `fault pause restarts "Expire"(c)`}}, ""},
		{"a lease that may end at once", "pause", timed, [][]string{gated, {"[30s, 30s]", "[0, inf)", "line C1 delay [0,", "line C1 delay [1s,"}}, ""},

		{"an expiry that ignores a partition", "partition", untimed, [][]string{gated}, "unexpired partition"},
		{"an expiry for any fault", "partition", untimed, [][]string{{"holds(c) ==> begin undefine", "holds(c) & status[c] != running ==> begin undefine"}}, ""},
		{"a fault that leaves the renewal alone", "loss,partition", untimed, [][]string{gated, renewed}, ""},
		{"a fault that stops the renewal", "loss", untimed, [][]string{gated, renewed, blockedRenewal}, "unexpired loss: holds(c) & (status[c] = paused | lossy[c])"},
		{"an expiry after a missed renewal", "loss", untimed, [][]string{renewed, blockedRenewal, {
			"holds(c) ==> begin undefine", "holds(c) & (status[c] = paused | phase[c] = stopped) ==> begin undefine",
			`rule "Unjam"`, `rule "Miss" lossy[c] & phase[c] != idle ==> begin phase[c] := stopped; end; rule "Unjam"`,
		}}, ""},

		{"a renewal", "loss", timed, [][]string{renewed}, ""},
		{"a renewal that fails in its body", "loss", timed, [][]string{renewed, {"paused ==> begin end;", "paused ==> begin if lossy[c] then lossy[c] := false; end; end;"}}, "unconditional Renew lossy"},
		{"a renewal that finds the lock lost", "loss", timed, [][]string{renewed, {"paused ==> begin end;", "paused ==> begin if !holds(c) then phase[c] := idle; end; end;"}}, ""},
		{"a renewal that waits for the fault to end", "loss", timed, [][]string{renewed, blockedRenewal}, "overdue Renew while phase[c] != idle & !lossy[c]"},
		{"a renewal that is repeated later", "loss", timed, [][]string{renewed, blockedRenewal, {"while phase[c] != idle", "while phase[c] != idle & !lossy[c]"}}, ""},

		{"an invariant about what no rule sets", "none", untimed, [][]string{withData, {"-- more", `invariant "clean" !data;`}}, "inert clean data"},
		{"an invariant with a false premise", "none", untimed, [][]string{writesData, {"-- more", `invariant "clean" 1 > 2 -> !data;`}}, "constant clean"},
		{"an invariant with a true premise", "none", untimed, [][]string{writesData, {"-- more", `invariant "clean" true -> !data & true;`}}, ""},
		{"an invariant that a constant switches off", "none", untimed, [][]string{writesData, {"startstate", "const LAX: true; startstate"}, {"-- more", `invariant "clean" LAX | !data;`}}, ""},
		{"an invariant about what a rule sets", "none", untimed, [][]string{writesData, {"-- more", `invariant "clean" !data;`}}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := load(t, c.faults, slices.Concat(c.edits...)...)
			opt := Options{Safe: true, Timed: c.timed, Ranks: true, Properties: []string{"clean"}}
			if got := describe(Find(t.Context(), p.Tree, p.Settings, opt)); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestEndedContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	p := load(t, "all", everyPhase, notChecked)
	if found := Find(ctx, p.Tree, p.Settings, Options{Safe: true, Timed: true, Stuck: true, Ranks: true}); !found.Interrupted || describe(found) != "" {
		t.Errorf("got %+v", found)
	}
}

// Wherever the search stops, a model without a gap gets none, and a gap is marked as uncertain.
func TestPartialGraph(t *testing.T) {
	sound, flawed := load(t, "all"), load(t, "all", everyPhase, notChecked)
	uncertain := 0
	for limit := 1; limit < 200; limit++ {
		if found := find(t.Context(), sound.Tree, sound.Settings, Options{Safe: true, Ranks: true}, limit); found.Gaps != nil {
			t.Errorf("limit %d: %s", limit, describe(found))
		}
		if found := find(t.Context(), flawed.Tree, flawed.Settings, Options{Safe: true, Ranks: true}, limit); found.Gaps != nil && found.States > 0 {
			uncertain++
		}
	}
	if uncertain == 0 {
		t.Error("no partial graph shows the gap")
	}
}

func load(t testing.TB, list string, edits ...string) *vm.Program {
	t.Helper()
	text := lock
	for i := 0; i < len(edits); i += 2 {
		if strings.Count(text, edits[i]) != 1 {
			t.Fatalf("%q is not unique", edits[i])
		}
		text = strings.Replace(text, edits[i], edits[i+1], 1)
	}
	faults, err := murphi.ParseFaults(list)
	if err != nil {
		t.Fatal(err)
	}
	p, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", vm.Options{Faults: faults, Bounded: true})
	if err := diags.Err(); err != nil {
		t.Fatal(err)
	}
	return p
}

func describe(found Findings) string {
	var all []string
	for _, g := range found.Gaps {
		all = append(all, map[bool]string{false: "gap ", true: "diverted "}[g.Diverted]+g.Step.Name)
	}
	for _, r := range found.Restarts {
		text := fmt.Sprintf("%s restarts %s", r.Fault.Ann.Fault.Kind, r.Timer.Name)
		if r.While != nil {
			text += " while " + syntax.PrintExpr(r.While)
		}
		all = append(all, text)
	}
	add := func(text string, separator string, e syntax.Expr) {
		if e != nil {
			text += separator + syntax.PrintExpr(e)
		}
		all = append(all, text)
	}
	for _, x := range found.CheckedWrites {
		text := "checked " + x.Check.Name + map[bool]string{true: " in storage"}[x.InStorage]
		if x.Delivery != nil {
			text += " before " + x.Delivery.Name
		}
		all = append(all, text)
	}
	for _, x := range found.LateStarts {
		add("late "+x.Timer.Name, ": ", x.Guard)
	}
	for _, x := range found.Unexpired {
		add("unexpired "+x.Fault.Ann.Fault.Kind, ": ", x.Guard)
	}
	for _, x := range found.Unconditional {
		all = append(all, "unconditional "+x.Renewal.Name+" "+x.Tested.Name)
	}
	for _, x := range found.Overdue {
		add("overdue "+x.Renewal.Name, " while ", x.While())
	}
	for _, x := range found.Withdrawn {
		all = append(all, x.Step.Name+" withdraws "+x.Message.Name)
	}
	for _, x := range found.Unobserved {
		all = append(all, "unobserved "+x.Write.Name)
	}
	for _, x := range found.Inert {
		if x.Variable == nil {
			all = append(all, "constant "+x.Property.Name)
			continue
		}
		all = append(all, "inert "+x.Property.Name+" "+x.Variable.Name)
	}
	return strings.Join(all, "; ")
}
