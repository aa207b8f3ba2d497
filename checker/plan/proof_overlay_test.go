package plan_test

import (
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

var queueLocks = []string{"zkqueue-fencing", "zkqueue-in-store", "etcd-fencing", "etcd-in-store"}

// sampledQueueLocks has each spec and each guard once.
var sampledQueueLocks = []string{"zkqueue-fencing", "etcd-in-store"}

func proofPlan(t *testing.T, name string, req request.Request) *plan.Plan {
	t.Helper()
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	req.Prove = true
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// behaviour returns the reachable states of a spec or its restatement, in a form
// that both share, and the violated properties.
func behaviour(t *testing.T, p *plan.Plan, clients int, restated bool) (states, violated map[string]bool) {
	q := plantest.Must(plan.WithProofClients(p, clients, restated))
	if err := q.Compile(); err != nil {
		t.Fatal(err)
	}
	space, err := engine.Explore(t.Context(), q.System, q.EngineOptions(request.Limits{Workers: 1}), 5_000_000)
	if space == nil {
		t.Fatalf("the search is incomplete: %v", err)
	}
	program := space.System.(*vm.Program)
	perClient := map[string]bool{}
	for _, v := range q.Model.Vars {
		perClient[v.Name] = v.Type.Index == q.Model.Scalarsets[0]
	}
	leaves := program.Decode(nil)
	groups := make([][]int, 1+clients) // the globals, then each client's leaves
	root := regexp.MustCompile(`^([^.[]+)(?:\[(\d+))?`)
	for i, leaf := range leaves {
		if match := root.FindStringSubmatch(leaf.Path); perClient[match[1]] {
			c, _ := strconv.Atoi(match[2])
			groups[1+c] = append(groups[1+c], i)
		} else if !slices.Contains([]string{"head", "overtaken", "herded"}, leaf.Path) {
			groups[0] = append(groups[0], i)
		}
	}
	states, violated = map[string]bool{}, map[string]bool{}
	values, rows := make([]int64, len(leaves)), make([]string, len(groups))
	var row []byte
	for s := range space.Levels {
		program.Unpack(space.State(s), values)
		for g, group := range groups {
			row = row[:0]
			for _, i := range group {
				row = append(row, byte(max(values[i], -1)))
			}
			rows[g] = string(row)
		}
		slices.Sort(rows[1:])
		states[strings.Join(rows, "")] = true
		for _, claim := range space.Violated[s] {
			violated[space.Claims[claim]] = true
		}
	}
	for _, step := range space.Steps {
		if step.To < 0 {
			violated[space.Claims[step.Claim]] = true
		}
	}
	return states, violated
}

// compareOverlay requires the restatement to reach every state of the spec, and to
// violate the same properties.
func compareOverlay(t *testing.T, p *plan.Plan, clients int) {
	if err := overlayDifference(t, p, clients); err != nil {
		t.Error(err)
	}
}

func overlayDifference(t *testing.T, p *plan.Plan, clients int) error {
	want, wantViolated := behaviour(t, p, clients, false)
	got, violated := behaviour(t, p, clients, true)
	if !maps.Equal(violated, wantViolated) {
		return fmt.Errorf("the restatement violates %v, the spec %v", violated, wantViolated)
	}
	if p.Target.File == "zkqueue.murphi" && p.Settings.Params["guard"] == "in-store-sequence" {
		return nil // the restatement keeps a dead mark_grant that the spec resets, so their states differ
	}
	if maps.DeleteFunc(want, func(s string, _ bool) bool { return got[s] }); len(want) > 0 {
		return fmt.Errorf("the restatement lacks %d states of the spec", len(want))
	}
	return nil
}

// Only with four clients can a waiter have three entries before its own.
func TestOverlaysAgreeWithFourClients(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, name := range []string{"zkqueue-fencing", "etcd-fencing"} {
		t.Run(name, func(t *testing.T) { compareOverlay(t, proofPlan(t, name, request.Request{Faults: "none"}), 4) })
	}
	t.Run("planted bug", func(t *testing.T) {
		effort.SkipBelow(t, effort.Exhaustive)
		const guard = "hears(c) & entry_before(at[c].key) = 0 ==>"
		p := patchedPlan(t, proofPlan(t, "etcd-fencing", request.Request{Faults: "none"}), "etcd.murphi", guard,
			"hears(c) & (entry_before(at[c].key) = 0 | entry_before(entry_before(entry_before(at[c].key))) != 0) ==>")
		if overlayDifference(t, p, 4) == nil {
			t.Error("a spec that skips a queue of three agrees with the restatement")
		}
	})
}

func TestOverlaysAgreeUnderEachFault(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	if testing.Short() {
		t.Skip("single-threaded and slow; run it without -short")
	}
	for _, name := range effort.LargeRows(t, sampledQueueLocks, queueLocks) {
		kinds := append([]string{"none", "default"}, proofPlan(t, name, request.Request{}).Model.FaultKinds()...)
		for _, faults := range effort.FewerRows(t, []string{"none", "reap"}, kinds) {
			for clients := 1; clients <= 3; clients++ {
				if clients == 3 && faults == "default" || !effort.Includes(t, effort.Exhaustive) && clients != 2 && faults != "crash" {
					continue
				}
				t.Run(fmt.Sprintf("%s/%s/%d", name, faults, clients), func(t *testing.T) {
					compareOverlay(t, proofPlan(t, name, request.Request{Faults: faults}), clients)
				})
			}
		}
	}
}

func TestOverlaysAgreeForEachParameter(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	compared := 0
	for _, name := range []string{"zkqueue", "etcd"} {
		for _, param := range murphi.Params(proofPlan(t, name, request.Request{}).Model) {
			if param.Flag != "workload" && !effort.Includes(t, effort.Exhaustive) {
				continue
			}
			for _, value := range param.Values {
				if value == param.Default {
					continue
				}
				t.Run(name+"/"+param.Flag+"="+value, func(t *testing.T) {
					params := subject.Merged(map[string]string{"guard": "reject-lower", "generators": "1"}, map[string]string{param.Flag: value})
					if strings.HasPrefix(value, "compare-") {
						params["workload"] = "rmw"
					}
					p := proofPlan(t, name, request.Request{Faults: "partition,crash", Params: params, NoSymmetry: value == "token-owner"})
					if plan.OverlayOf(p) != "" {
						compared++
						t.Run("2", func(t *testing.T) { compareOverlay(t, p, 2) })
						t.Run("3", func(t *testing.T) {
							compareOverlay(t, proofPlan(t, name, request.Request{Faults: "none", Params: params, NoSymmetry: !p.Symmetry}), 3)
						})
					}
				})
			}
		}
	}
	if compared < 2 {
		t.Errorf("only %d parameters have a restatement", compared)
	}
}

func TestOverlaysStayWithinTheirAssumptions(t *testing.T) {
	for name, req := range map[string]request.Request{
		"zkqueue-fencing":     {Variant: "no-recheck"},
		"etcd-fencing":        {Params: map[string]string{"recheck": "NO"}},
		"etcd-shared-session": {},
		"etcd-in-store":       {Invariants: []string{"true"}},
		"redlock":             {Invariants: []string{"true"}},
	} {
		if p := proofPlan(t, name, req); plan.OverlayOf(p) != "" || p.ProofObstacle() == "" {
			t.Errorf("%s with %+v is not rejected", name, req)
		}
	}
}

// requireNoProof runs the abstraction alone, without the searches that precede it.
func requireNoProof(t *testing.T, p *plan.Plan) *checker.Limit {
	res := &checker.Result{Verdict: checker.Incomplete, Proof: &checker.Proof{}}
	if err := plan.Abstract(t.Context(), p, request.Limits{}, res); err != nil || res.Verdict == checker.Safe {
		t.Fatalf("the abstraction gives %v, error %v", res.Verdict, err)
	}
	return res.Limit
}

// patchedFS replaces some files of another file system.
type patchedFS struct {
	fs.FS
	files fstest.MapFS
}

func (p patchedFS) Open(name string) (fs.File, error) {
	if p.files[name] != nil {
		return p.files.Open(name)
	}
	return p.FS.Open(name)
}

// patchedPlan returns p with a bug planted in one of its files.
func patchedPlan(t *testing.T, p *plan.Plan, file, correct, bug string) *plan.Plan {
	text, err := fs.ReadFile(p.Target.Fsys, file)
	if err != nil || !strings.Contains(string(text), correct) {
		t.Fatalf("%s lacks %q (error %v)", file, correct, err)
	}
	files := fstest.MapFS{file: {Data: []byte(strings.Replace(string(text), correct, bug, 1))}}
	broken := &plan.Target{Name: p.Target.Name, Fsys: patchedFS{p.Target.Fsys, files}, File: p.Target.File, Entry: p.Target.Entry}
	if p, err = verdict.Plan(broken, p.Request); err != nil {
		t.Fatal(err)
	}
	return p
}

func TestPlantedQueueBugsAreRefuted(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const guard = "part/guard.murphi"
	type row struct {
		name, file, correct, bug, property string
		clients                            int
	}
	rows := []row{
		{"zkqueue-fencing", guard, "mark[r] := t;", "", "no-stale-write", 2},
		{"etcd-fencing", guard, "mark[r] := t;", "", "no-stale-write", 2},
		{"zkqueue-in-store", guard, "return is_current(c, g);", "return t != 0;", "no-stale-write", 2},
		{"etcd-in-store", guard, "return is_current(c, g);", "return g != 0;", "no-stale-write", 2},
		{"zkqueue-fencing", "part/zkqueue-helpers.murphi", "at[c].ahead = g", "at[c].ahead >= g", "no-herd", 3},
		{"etcd-in-store", "etcd.murphi", "at[c].phase = checking & hears(c) & has_session(c)", "reads(c) & has_session(c)", "fifo", 2},
	}
	for _, c := range effort.NamedRows(t, rows, func(c row) string { return c.name + "/" + c.property }, "zkqueue-in-store/no-stale-write") {
		t.Run(c.name+"/"+c.property, func(t *testing.T) {
			p := proofPlan(t, c.name, request.Request{Faults: "reap", Properties: []string{c.property}})
			if r, err := plantest.Check(t.Context(), p); err != nil || r.Result.Verdict != checker.Safe || r.Result.Proof.Model == "" {
				t.Fatalf("the correct lock is not proved (error %v)", err)
			}
			p = patchedPlan(t, p, c.file, c.correct, c.bug)
			if limit := requireNoProof(t, p); !strings.Contains(limit.Value, "may violate "+c.property) {
				t.Errorf("the abstraction ends with %+v", limit)
			}
			r, err := plantest.Check(t.Context(), p)
			if err != nil {
				t.Fatal(err)
			}
			if res := r.Result; !res.Violates(c.property) || res.Proof.Clients != c.clients {
				t.Errorf("%v with %d clients, want a violation with %d", res.Verdict, res.Proof.Clients, c.clients)
			}
		})
	}
}
