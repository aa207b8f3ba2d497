package counterexample_test

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker/bfs"
	"lockcheck/checker/bfs/liveness"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/counterexample"
	"lockcheck/model"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// randomModel has clients and nodes that take random steps, some of them faults. It violates
// properties in states, guards and effects.
func randomModel(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 0))
	n := random.IntN
	var b strings.Builder
	b.WriteString(`--! protocol random "Random steps"
type client: scalarset(3); node: scalarset(2);
var at: array [client] of 0..2; up: array [node] of boolean; x: 0..10;
ruleset c: client; i: 0..1 do startstate begin clear at; clear up; at[c] := i; x := i; end; end;
`)
	effect := func() string { return fmt.Sprintf("x := (x * %d + %d) %% 11;", 1+n(3), n(3)) }
	for i := range 5 {
		fault := []string{"--! line C1", "--! line C2", "--! fault crash"}[n(3)] // only a rule with a client's line has an actor
		switch i {
		case 0, 1, 2:
			fmt.Fprintf(&b, "ruleset c: client do rule \"Client%d\" %s\n at[c] = %d ==> begin at[c] := %d; %s end; end;\n", i, fault, i, (i+1)%3, effect())
		case 3:
			fmt.Fprintf(&b, "ruleset m: node do rule \"Node\" %s\n !up[m] ==> begin up[m] := true; %s end; end;\n", fault, effect())
		default:
			fmt.Fprintf(&b, "rule \"Tick\" %s\n x %% 2 = %d ==> begin %s end;\n", fault, n(2), effect())
		}
	}
	fmt.Fprintf(&b, "ruleset c: client do rule \"Assert\" --! line C3\n x = %d & at[c] = %d ==> begin assert false \"effect\"; end; end;\n", n(11), n(3))
	fmt.Fprintf(&b, "rule \"Guard\" 1 / (x - %d) = 2 ==> begin x := 0; end;\n", n(11))
	fmt.Fprintf(&b, "invariant \"state\" x != %d | forall c: client do at[c] != %d end;\n", n(11), n(3))
	b.WriteString("invariant \"holds\" true;\n")
	return b.String()
}

// padded makes the states of a model with a variable x several words long.
func padded(text string) string {
	return strings.NewReplacer("\nvar ", "\nvar padding: array [0..2] of 0..1000000000; ", "startstate begin", "startstate begin for k: 0..2 do padding[k] := 1 + k; end;").Replace(text) +
		"\nrule \"Pad\" padding[0] = 0 ==> begin for k: 0..2 do padding[k] := 1000000000 - x; end; end;"
}

func explore(t *testing.T, text string, symmetry vm.Switch, deadlock bool) counterexample.Config {
	t.Helper()
	p, diags := vm.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi", vm.Options{Faults: murphi.FaultSet{Mode: murphi.FaultsAll}, Symmetry: symmetry})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	if strings.Contains(text, "padding") && p.Words() < 2 {
		t.Fatal("the padding takes no room")
	}
	pool := bfs.NewPool(p, property.NewTable(p, p.Tree, deadlock), 2, false)
	r, err := bfs.Run(t.Context(), pool, bfs.Options{Progress: func(*bfs.Result, int, int64, float64) {}})
	if err != nil {
		t.Fatal(err)
	}
	return counterexample.Config{Result: r, Tree: p.Tree, Progress: func(int) {}}
}

// A run is a start state's number followed by rule instances.
type run []uint32

// allRuns is the reference. It tries every sequence of steps of the least length, without symmetry.
func allRuns(c counterexample.Config, row int) (runs []run) {
	w, depth := c.Workers[0], c.Found.Violated[row]
	var follow func(prefix run, out *model.Successors)
	follow = func(prefix run, out *model.Successors) {
		for _, f := range out.Failures {
			if !f.InGuard && len(prefix) == depth && c.Table.FailureRow(&f.Failure) == row {
				runs = append(runs, append(slices.Clone(prefix), f.Instance))
			}
		}
		for i, id := range out.Instances {
			state, longer := out.States[i*c.Words:][:c.Words], append(slices.Clone(prefix), id)
			if len(prefix) < depth {
				var next model.Successors
				w.Expand(state, &next)
				follow(longer, &next)
				continue
			}
			found := property.NewFindings(c.Table)
			c.Table.Record(w.Evaluate(state), 0, &found)
			if w.Inspect(state, 0, &found); found.Violated[row] == 0 {
				runs = append(runs, longer)
			}
		}
	}
	var starts model.Successors
	w.Machine.Starts(&starts)
	follow(nil, &starts)
	return runs
}

// describe returns a run's cost, and a name that it shares with its renamings. The start states
// must be a ruleset over a client and two further values.
func describe(c counterexample.Config, r run) (faults, switches int, class string) {
	names := map[string]int{fmt.Sprint("client", r[0]/2): 0}
	class, last := fmt.Sprint(r[0]%2), ""
	for i, id := range r[1:] {
		step, actor := c.System.Instance(id), "environment"
		if len(step.Args) > 0 {
			actor = fmt.Sprint(c.Tree.Rules[step.Rule].Params[0].Type.String(), step.Args[0])
		}
		if _, ok := names[actor]; !ok {
			names[actor] = len(names)
		}
		class = fmt.Sprint(class, " ", step.Rule, ":", names[actor])
		rule := c.System.Rules()[step.Rule]
		if rule.Fault {
			faults++
		}
		if rule.Actor < 0 {
			actor = "environment"
		}
		if i > 0 && actor != last {
			switches++
		}
		last = actor
	}
	return faults, switches, class
}

// mustEqualAllRuns checks the best run, the counts and the order of the runs of each violation.
func mustEqualAllRuns(t *testing.T, text string, deadlock bool, maxDepth int) (compared int) {
	t.Helper()
	plain := explore(t, text, vm.Off, deadlock)
	searches := []counterexample.Config{plain, explore(t, text, vm.On, deadlock)}
	for row, depth := range plain.Found.Violated {
		if depth > maxDepth {
			continue
		}
		type described struct {
			run
			faults, switches int
			class            string
		}
		var runs []described
		for _, r := range allRuns(plain, row) {
			faults, switches, class := describe(plain, r)
			runs = append(runs, described{r, faults, switches, class})
		}
		slices.SortFunc(runs, func(a, b described) int {
			return cmp.Or(a.faults-b.faults, a.switches-b.switches, slices.Compare(a.run, b.run))
		})
		seen := map[string]bool{}
		var classes []run
		for _, r := range runs {
			if !seen[r.class] {
				seen[r.class], classes = true, append(classes, r.run)
			}
		}
		for _, c := range searches {
			name := fmt.Sprintf("%q with permutations of %d", c.Table.Rows[row].Name, c.System.PermSize())
			g, err := counterexample.Build(c, row)
			if err != nil {
				t.Fatal(name, err)
			}
			if best, err := g.Best(); err != nil || !slices.Equal(runOf(best), classes[0]) {
				t.Fatalf("%s: the best run is %v (%v), want %v", name, best, err, classes[0])
			}
			if n, err := g.Count(t.Context()); err != nil || n.Runs.Int64() != int64(len(runs)) || n.Classes.Int64() != int64(len(classes)) {
				t.Fatalf("%s: counted %v (%v), want %d runs in %d classes", name, n, err, len(runs), len(classes))
			}
			for n, want := range classes[:min(len(classes), 12)] {
				if got, err := g.Nth(t.Context(), n); err != nil || !slices.Equal(runOf(got), want) {
					t.Fatalf("%s: run %d is %v (%v), want %v", name, n, got, err, want)
				}
			}
			if got, err := g.Nth(t.Context(), len(classes)); err == nil {
				t.Fatalf("%s: %v follows the last run", name, got)
			}
		}
		compared++
	}
	return compared
}

func runOf(p *counterexample.Path) run { return append(run{p.Start}, p.Steps...) }

func TestRunsEqualAnEnumeration(t *testing.T) {
	compared := 0
	for seed := range uint64(20) {
		text := randomModel(seed)
		if seed%2 == 1 {
			text = padded(text)
		}
		if seed%3 == 0 { // a type that symmetry has no need to rename
			text = strings.Replace(text, "node: scalarset(2);", "node: scalarset(2); single: scalarset(1);", 1)
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) { compared += mustEqualAllRuns(t, text, false, 4) })
	}
	if compared < 30 {
		t.Errorf("only %d violations were shallow enough to compare", compared)
	}
}

const clients = `--! protocol clients "Clients that finish"
type client: scalarset(3);
var done: array [client] of boolean; x: 0..40;
`

func TestRunsAtTheEdges(t *testing.T) {
	const start = "ruleset c: client; i: 0..1 do startstate begin clear done; x := 0; %s end; end;\n"
	const finish = `ruleset c: client do rule "Finish" !done[c] ==> begin done[c] := true; end; end;` + "\n"
	var fan string // a level that is wide enough for batches
	for x := 1; x <= 40; x++ {
		fan += fmt.Sprintf("rule \"Fan%d\" x = 0 ==> begin x := %[1]d; end;\n", x)
	}
	for name, text := range map[string]string{
		"failing start state":   fmt.Sprintf(start, `assert i = 0 "start";`) + finish,
		"violating start state": fmt.Sprintf(start, "done[c] := i = 1;") + `invariant "none" forall c: client do !done[c] end;`,
		"deadlock":              fmt.Sprintf(start, "done[c] := i = 1;") + finish,
		"after a wide level":    fmt.Sprintf(start, "") + fan + finish + `invariant "late" x % 13 != 1 | forall c: client do !done[c] end;`,
		"fails in a wide level": fmt.Sprintf(start, "") + fan + `rule "Fail" x = 39 ==> begin error "late"; end;`,
	} {
		t.Run(name, func(t *testing.T) {
			if mustEqualAllRuns(t, padded(clients+text), name == "deadlock", 2) != 1 {
				t.Error("want one violation")
			}
		})
	}
}

func TestFailuresOfDifferentPropertiesStayApart(t *testing.T) {
	const start = "ruleset c: client; i: 0..1 do startstate begin clear done; x := 0; %s end; end;\n"
	const step = `ruleset c: client do rule "Step" x < 2 ==> begin %s x := x + 1; done[c] := true; end; end;` + "\n"
	for name, text := range map[string]string{
		"two in start states":      fmt.Sprintf(start, `assert i = 0 "first"; assert i = 1 "second";`),
		"a start state and a step": fmt.Sprintf(start, `assert i = 1 "start";`) + fmt.Sprintf(step, `assert x = 0 "step";`),
		"two in steps":             fmt.Sprintf(start, "") + fmt.Sprintf(step, `assert !done[c] "again"; assert x = 0 "other";`),
		"an invariant that fails":  fmt.Sprintf(start, "") + fmt.Sprintf(step, "") + `invariant "divides" 1 / (2 - x) >= 0; invariant "small" x < 1;`,
	} {
		t.Run(name, func(t *testing.T) {
			if mustEqualAllRuns(t, clients+text, false, 2) < 2 {
				t.Error("want two violations")
			}
		})
	}
}

func TestRunToAStuckState(t *testing.T) {
	c := explore(t, padded(`
var x: 0..5;
startstate begin x := 0; end;
ruleset n: 1..3 do rule "Leave" x = 0 ==> begin x := n; end; end;
rule "Return" x != 2 ==> begin x := 0; end;
liveness "returns" x = 0;
`), vm.Off, false)
	var err error
	if c.Liveness, err = liveness.Decide(t.Context(), c.Result, liveness.Limits{}, func(int, int64) {}); err != nil {
		t.Fatal(err)
	}
	g, err := counterexample.Build(c, 0)
	if err != nil {
		t.Fatal(err)
	}
	if best, err := g.Best(); err != nil || !slices.Equal(runOf(best), run{0, 1}) {
		t.Errorf("the best run is %v (%v), want the step to 2", best, err)
	}

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if n, err := g.Count(ctx); n != nil || err != nil {
		t.Errorf("an interrupted count gives %v (%v)", n, err)
	}
	if p, err := g.Nth(ctx, 0); p != nil || err != nil {
		t.Errorf("an interrupted listing gives %v (%v)", p, err)
	}
}
