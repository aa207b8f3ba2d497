package plan_test

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/engine/crosscheck"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
	"lockcheck/specs"
)

// provedWithoutStalls reports whether the plan's first property is proved, and checks the steps of that search.
func provedWithoutStalls(t *testing.T, p *plan.Plan) bool {
	t.Helper()
	if err := p.Compile(); err != nil {
		t.Fatal(err)
	}
	whole, invariants := p.System.(*vm.Program), p.Properties[:1]
	if coarse := whole.ForgetStalls(invariants, nil); coarse != nil {
		if err := crosscheck.Simulates(coarse, whole, invariants, 3000); err != nil {
			t.Error(err)
		}
	}
	res, err := p.Run(t.Context(), plan.Settings{Method: plan.WithoutStalls, Goals: invariants, Limits: request.Limits{MaxStates: 100_000}})
	if err != nil {
		t.Fatal(err)
	}
	return res != nil && res.Verdict == checker.Safe
}

func violatesFirstProperty(t *testing.T, p *plan.Plan) bool {
	t.Helper()
	res, err := p.Run(t.Context(), plan.Settings{Limits: request.Limits{MaxStates: 200_000, Headline: true}, NoTraces: true})
	if err != nil {
		t.Fatal(err)
	}
	return res.Properties[0].Decision == checker.Violated
}

func TestLibraryRequestsWithoutStalls(t *testing.T) {
	for seed := range uint64(effort.Size(1, 4, 15, 80)) {
		random := rand.New(rand.NewPCG(125, seed))
		target, _ := plan.Library([]string{"zkqueue", "etcd", "zkqueue", "ttl", "chubby"}[seed%5])
		kinds, params := target.Peek().FaultKinds(), murphi.Params(target.Peek())
		random.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
		req := request.Request{Faults: strings.Join(kinds[:1+random.IntN(len(kinds))], ","), Params: map[string]string{"guard": "reject-lower"}}
		for range 3 {
			if param := params[random.IntN(len(params))]; param.Values != nil {
				req.Params[param.Flag] = param.Values[random.IntN(len(param.Values))]
			}
		}
		p, err := verdict.Plan(target, req)
		if err != nil {
			continue
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			if provedWithoutStalls(t, p) && violatesFirstProperty(t, p) {
				t.Errorf("%s: a violated invariant is proved", p.Command())
			}
		})
	}
}

// Each of these bugs needs a stall.
func TestPlantedBugsSurviveWithoutStalls(t *testing.T) {
	const part = "part/work-steps.murphi"
	const accepts, reject = "& accepts(c, token_of(c), stamp_of(c), work[c].sent) &", "note_reject(c, own, resource_of(work[c].sent), work[c].sent);"
	spec, _ := fs.ReadFile(specs.Files(), "zkqueue.murphi")
	steps, _ := fs.ReadFile(specs.Files(), part)
	acceptsIf := func(condition string) [2]string {
		return [2]string{accepts, "& (" + condition + " | " + strings.Trim(accepts, "&") + ") &"}
	}
	for _, edit := range [][2]string{
		acceptsIf("cut[c]"),
		acceptsIf("!(body[c] != shaken | cut[c])"),
		{reject, "if cut[c] & body[c] = shaken then note_apply(c, own, 1, 1, false); end;"},
		acceptsIf("exists d: client do d != c & body[d] = frozen end"),
	} {
		files := fstest.MapFS{"m.murphi": {Data: spec}, part: {Data: []byte(strings.Replace(string(steps), edit[0], edit[1], 1))}}
		p, err := verdict.Plan(plan.FromFS(files, "m.murphi"), request.Request{Faults: "partition,freeze,renewal-stops", Fencing: true})
		if err != nil {
			t.Fatal(err)
		}
		if provedWithoutStalls(t, p) || !violatesFirstProperty(t, p) {
			t.Errorf("the bug %q is missed", edit[1])
		}
	}
}

func TestLesserHarmLeavesOnlyLostDataDecided(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	target, _ := plan.Library("zkqueue-fencing")
	for _, c := range []struct {
		request request.Request
		want    checker.Decision
	}{
		{request.Request{}, checker.Holds},
		{request.Request{NoSymmetry: true}, checker.Undecided},
		{request.Request{Limits: request.Limits{HarmStates: 1000}}, checker.Undecided},
	} {
		c.request.Faults, c.request.Quick = "all", true
		p, err := verdict.Plan(target, c.request)
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.Check(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		for _, q := range r.Result.Properties {
			want := checker.Undecided
			if q.Name == "no-stale-write" || q.Kind == "run-time" {
				want = c.want
			}
			if q.Decision != want && q.Name != "applied-in-order" {
				t.Errorf("%s: %s is %v, want %v", p.Command(), q.Name, q.Decision, want)
			}
		}
	}
}
