package matrix

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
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

// singleFaultSearches returns a timed cell of raceModel whose harm is undecided, and its searches.
func singleFaultSearches(t *testing.T, req Request, faults string) (*cell, *followUps) {
	t.Helper()
	c := cellOf(faults, undecidedHarm())
	file := writeModel(t, "race", raceModel)
	c.request.Protocol.Text = "./" + file
	c.request.Request = verify.Request{Faults: faults, Timed: true}
	c.Why = ""
	return c, queued(namedTable(req).searchSingleFaults, rowIn(columnOf(t, file), c))
}

func withShortcuts() Request { return Request{Request: verify.Request{Shortcuts: true}} }

func TestCellShowsTheShortestSingleFault(t *testing.T) {
	t.Chdir(t.TempDir())
	for faults, want := range map[string]string{
		"pause,delay":  "delay",
		"pause,crash":  "pause",
		"crash,freeze": "",
	} {
		c, searches := singleFaultSearches(t, withShortcuts(), faults)
		if err := searches.run(t.Context(), batch.New(&searches.suite, batch.Options{})); err != nil {
			t.Fatal(err)
		}
		if want == "" && (losesData(c.result.Report) || c.Why != "") {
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
		c, searches := singleFaultSearches(t, withShortcuts(), "pause,delay")
		if err := searches.run(ctx, batch.New(&searches.suite, batch.Options{Jobs: 1})); err != nil {
			t.Fatal(err)
		}
		return func(cut int64) {
			if !losesData(c.result.Report) {
				cuts++
			} else if c.Why != inheritedFrom("delay") {
				t.Errorf("with search %d cut, the cell is %s", cut, c.Why)
			}
		}
	})
	if cuts < 2 {
		t.Errorf("%d cuts left the harm undecided", cuts)
	}
}

func TestWhichSingleFaultCounts(t *testing.T) {
	t.Chdir(t.TempDir())
	target := columnOf(t, writeModel(t, "race", raceModel))
	plan := func(faults, ttl string) *verify.Plan {
		p, err := target.Plan(verify.Request{Faults: faults, Timed: true, Params: params{"ttl": ttl}})
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	under := func(fault, ttl string) *report.Compared {
		r, err := plan(fault, ttl).Check(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return &report.Compared{Report: r}
	}
	stoppedAfter := func(steps int) *report.Compared {
		result := incompleteResult()
		result.Report.Result.Limit.Depth = steps
		return result
	}

	whole, fourSteps := plan("all", "5s"), under("pause", "5s")
	for name, c := range map[string]struct {
		other *report.Compared
		want  int
	}{
		"a shorter run":                       {under("delay", "5s"), 1},
		"one that misses the cell's deadline": {under("delay", "6s"), 0},
		"a search that rules out shorter":     {stoppedAfter(3), 0},
		"one that does not":                   {stoppedAfter(2), -1},
		"an interrupted one":                  {interrupted(incompleteResult()), -1},
		"one that did not start":              {noResult(), -1},
	} {
		if got := shortestLoss(whole, staleWrite, []*report.Compared{fourSteps, c.other}); got != c.want {
			t.Errorf("beside %s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestGatesTryNoSingleFaults(t *testing.T) {
	t.Chdir(t.TempDir())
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
		if _, searches := singleFaultSearches(t, req, "pause,delay"); len(searches.record) > 0 {
			t.Errorf("%s tries single faults", name)
		}
	}
}

// The long search may end at the lesser of two harms, and the cell would then name another one.
func TestTwoHarmsTryNoSingleFaults(t *testing.T) {
	t.Chdir(t.TempDir())
	target := columnOf(t, writeModel(t, "race", raceModel+`invariant "no-lost-update" !stale;`))
	c := cellOf("all", resultOf(undecided(staleWrite), undecided(lostUpdate), violated(twoGrants)))
	c.request.Request = verify.Request{Faults: "all", Timed: true}
	if searches := queued(namedTable(withShortcuts()).searchSingleFaults, rowIn(target, c)); len(searches.record) > 0 {
		t.Errorf("%d searches", len(searches.record))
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

func TestOnlyATimedCellWithSeveralFaultsTriesThemSingly(t *testing.T) {
	t.Chdir(t.TempDir())
	target := columnOf(t, writeModel(t, "race", raceModel))
	for _, tt := range []struct {
		request  verify.Request
		searches int
	}{
		{verify.Request{Faults: "pause,delay", Timed: true}, 2},
		{verify.Request{Faults: "pause,delay"}, 0},
		{verify.Request{Faults: "pause", Timed: true}, 0},
	} {
		c := cellOf(tt.request.Faults, undecidedHarm())
		c.request.Request = tt.request
		searches := queued(namedTable(withShortcuts()).searchSingleFaults, rowIn(target, c))
		if len(searches.record) != tt.searches {
			t.Errorf("%s, timed: %t: %d searches, want %d", tt.request.Faults, tt.request.Timed, len(searches.record), tt.searches)
		}
	}
}
