package matrix

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/request"
	"lockcheck/model/effort"
)

// raceModel loses data after a pause in 4 steps, and after a delay in 3, of which one waits for
// the lease. A crash and a freeze do no harm.
const raceModel = `--! protocol race "A lock"
--! duration TTL 5s "lease"
var n: 0..9; stale: boolean;
startstate begin n := 0; stale := false; end;
--! fault pause
rule "Pause" n = 0 ==> begin n := 1; end;
rule "Step" n = 1 | n = 2 ==> begin n := n + 1; end;
--! fault delay
rule "Delay" n = 0 ==> begin n := 5; end;
--! delay [TTL, TTL]
rule "Expire" n = 5 ==> begin n := 3; end;
--! fault crash
rule "Crash" n = 0 ==> begin n := 9; end;
--! fault freeze
rule "Freeze" n = 0 ==> begin n := 8; end;
rule "Write" n = 3 ==> begin stale := true; n := 9; end;
--! severity 1
invariant "no-stale-write" !stale;
`

// pursuedRace returns a timed cell of raceModel whose own search has left its harm undecided, after the further ones.
func pursuedRace(ctx context.Context, t *testing.T, faults string) *cell {
	t.Helper()
	c := cellOf(faults, undecidedHarm())
	file := writeModel(t, "race", raceModel)
	c.request.Protocol.Text = "./" + file
	c.request.Request = request.Request{Faults: faults, Timed: true}
	c.Why = ""

	table := namedTable(withShortcuts())
	table.openInquiries(rowIn(columnOf(t, file), c), nil)
	if err := table.pursue(ctx, batch.New(&table.Suite, batch.Options{Jobs: 1}), []*cell{c}); err != nil {
		t.Fatal(err)
	}
	return c
}

func withShortcuts() Request { return Request{Request: request.Request{Shortcuts: true}} }

func TestCellShowsTheShortestSingleFault(t *testing.T) {
	t.Chdir(t.TempDir())
	for faults, want := range map[string]string{
		"pause,delay":  "delay",
		"pause,crash":  "pause",
		"crash,freeze": "",
	} {
		c := pursuedRace(t.Context(), t, faults)
		if want == "" && (c.result.Report.LosesData() || c.Why != "") {
			t.Errorf("%s: the cell loses data, by %q", faults, c.result.Command)
		}
		if want != "" && (!strings.Contains(c.result.Command, "--faults "+want+" ") || c.Why != inheritedFrom(want)) {
			t.Errorf("%s: got %q and %q, want the run under %s", faults, c.result.Command, c.Why, want)
		}
	}
}

func TestCutSingleFaultLeavesTheHarmToTheLongSearch(t *testing.T) {
	t.Chdir(t.TempDir())
	cuts := 0
	eachCut(t, func(ctx context.Context) func(int64) {
		c := pursuedRace(ctx, t, "pause,delay")
		return func(cut int64) {
			if !c.result.Report.LosesData() {
				t.Errorf("with search %d cut, the cell keeps its data", cut)
			} else if c.Why == "" {
				cuts++
			} else if c.Why != inheritedFrom("delay") {
				t.Errorf("with search %d cut, the cell is %s", cut, c.Why)
			}
		}
	})
	if cuts < 2 {
		t.Errorf("%d cuts left the harm to the long search", cuts)
	}
}

func TestGatesTryNoSingleFaults(t *testing.T) {
	for name, change := range map[string]func(*Request){
		"--fail-on":    func(r *Request) { r.Shortcuts = false },
		"--expect":     func(r *Request) { r.Expect = "unsafe" },
		"--baseline":   func(r *Request) { r.Baseline = true },
		"--strict":     func(r *Request) { r.Strict = true },
		"--max-states": func(r *Request) { r.MaxStates = 100 },
		"--max-depth":  func(r *Request) { r.MaxDepth = new(100) },
	} {
		req := withShortcuts()
		change(&req)
		if demandOf(namedTable(req), rowOf("m").column).Shortcuts {
			t.Errorf("%s tries single faults", name)
		}
	}
}

func TestSingleFaultsChangeNoCell(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	taken := 0
	for seed := range uint64(effort.Size(0, 0, 1, 8)) {
		random := rand.New(rand.NewPCG(183, seed))
		pick := func(values ...string) string { return values[random.IntN(len(values))] }
		req := tableOf("all", []string{"ttl", "redlock", "ttl-fencing", "redisson"}[seed%4])
		req.Timed = true
		req.Params = map[string]string{"ttl": pick("10s", "30s"), "workload": pick("write", "rmw")}
		t.Run(fmt.Sprint(req.Protocols, req.Params), func(t *testing.T) {
			long, _ := runTable(t, req)
			req.Shortcuts = true
			short, _ := runTable(t, req)
			for i, got := range short.rows[0].cells {
				want := long.rows[0].cells[i]
				sameHarm := got.Worst == want.Worst && got.Harm == want.Harm && got.Property == want.Property
				if got.Verdict != want.Verdict || !sameHarm && want.Worst != checker.Undecided {
					t.Errorf("got %+v\nwant %+v", got.MatrixCell, want.MatrixCell)
				}
				if got.Command != want.Command {
					taken++
				}
			}
		})
	}
	if taken == 0 {
		t.Error("no cell shows a single fault")
	}
}
