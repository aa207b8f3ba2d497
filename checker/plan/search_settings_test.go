package plan_test

import (
	"fmt"
	"io/fs"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/bfs"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

func TestUnreachedCover(t *testing.T) {
	const model = plantest.Counter + `invariant "ok" x < 3; cover "never" x > 2;`
	if r := plantest.CheckWith(t, model); r.Result.Verdict == checker.Safe {
		t.Error("a plain model is SAFE with an unreached cover")
	}
	for _, r := range []*report.Report{plantest.CheckWith(t, plantest.Header+model), plantest.CheckWith(t, model, verify.Properties("ok"))} {
		if r.Result.Verdict != checker.Safe {
			t.Errorf("%s is %s", r.Model.Name, r.Result.Verdict)
		}
	}
}

// tinyLock has an invariant about data, one about grants, and a fault that a parameter makes harmful.
const tinyLock = plantest.Header + `const LEAK: false;  --! param leak "a crash loses the write"
var stale, twice: boolean;
startstate begin stale := false; twice := false; end;
rule "Crash"  --! fault crash
  begin stale := LEAK; end;
invariant "no-stale-write" !stale;
invariant "grant-exclusion" !twice;
`

// planFor plans a request that has no words in [plantest.Plan].
func planFor(target *plan.Target, req request.Request) *plan.Plan {
	return plantest.Must(target.Plan(req))
}

func limited(l request.Limits) plan.Settings { return plan.Settings{Limits: l} }

func TestOnlyAProtocolWithItsReductionsIsSliced(t *testing.T) {
	lock := plantest.Library("ttl")
	named := []string{plantest.LostData}
	for name, c := range map[string]struct {
		plan     *plan.Plan
		settings plan.Settings
		want     string // from which size, and whether early
	}{
		"a protocol":       {planFor(lock, request.Request{}), plan.Settings{}, "500000 false"},
		"a named property": {planFor(lock, request.Request{Properties: named}), plan.Settings{}, "500000 true"},
		"advice":           {planFor(lock, request.Request{Properties: named}), plan.Settings{NoTraces: true, Sliced: true}, "1 false"},
		"no ranks":         {planFor(lock, request.Request{NoRanks: true}), plan.Settings{}, "0 false"},
		"no symmetry":      {planFor(lock, request.Request{NoSymmetry: true}), plan.Settings{}, "0 false"},
		"fairness":         {planFor(lock, request.Request{Fair: true}), plan.Settings{}, "0 false"},
		"plain Murphi":     {plantest.PlanWith(plantest.Counter), plan.Settings{}, "0 false"},
	} {
		options := c.plan.OptionsFor(c.settings)
		plantest.Equal(t, name, fmt.Sprint(options.SliceAfter, options.SliceEarly), c.want)
	}
}

func TestStepsAreReorderedOnlyInATraceThatIsShown(t *testing.T) {
	shown := plantest.PlanWith(tinyLock)
	for p, want := range map[*plan.Plan]bool{
		shown: true,
		plantest.Must(shown.With(plan.Change{Probe: true})):                   false,
		planFor(plantest.Text(tinyLock), request.Request{HidesDetails: true}): false,
		plantest.PlanWith(plantest.Counter):                                   false,
	} {
		if got := p.OptionsFor(plan.Settings{}).NaturalOrder; got != want {
			t.Errorf("%s, hidden %t: got %t", p.Command(), p.Request.HidesDetails, got)
		}
	}
}

func TestWhenASearchStopsAfterAViolation(t *testing.T) {
	for _, c := range []struct {
		words    string
		settings plan.Settings
		want     string // whether it has a budget, and its decisive property
	}{
		{"", plan.Settings{}, "false "},
		{"", limited(request.Limits{Quick: true}), "true "},
		{"", limited(request.Limits{Selected: true}), "true "},
		{"property=all", limited(request.Limits{Selected: true}), "false "},
		{"", limited(request.Limits{Headline: true}), "false no-stale-write"},
	} {
		options := plantest.Plan(plantest.Text(tinyLock), c.words).OptionsFor(c.settings)
		plantest.Equal(t, fmt.Sprintf("%+v", c), fmt.Sprint(options.ViolationBudget > 0, " ", options.Decisive), c.want)
	}

	// The result may show a lesser violation that the user's flag causes.
	flagged, headline := libraryPlan("ttl", "release=blind"), limited(request.Limits{Headline: true})
	plantest.Equal(t, "with a suspect flag", flagged.OptionsFor(headline).Decisive, "")
	headline.NoTraces = true
	plantest.Equal(t, "without traces", flagged.OptionsFor(headline).Decisive, plantest.LostData)
}

// cluster is a [bfs.Cluster] for a search that never starts.
type cluster struct{ bfs.Cluster }

func TestWhichSearchesMayUseAnotherProgram(t *testing.T) {
	compiled := libraryPlan("ttl", "")
	if err := compiled.Compile(); err != nil {
		t.Fatal(err)
	}
	stuttering := request.Request{Deadlock: new(checker.DeadlockStuttering)}
	for name, c := range map[string]struct {
		plan     *plan.Plan
		settings plan.Settings
		want     string // the family's, and one without stalls
	}{
		"an ordinary cell":   {libraryPlan("ttl", ""), plan.Settings{}, "true true"},
		"a compiled plan":    {compiled, plan.Settings{}, "false true"},
		"a timed check":      {libraryPlan("ttl", "timed"), plan.Settings{}, "false false"},
		"a proof":            {libraryPlan("ttl", "prove"), plan.Settings{}, "false false"},
		"fairness":           {libraryPlan("ttl", "fair"), plan.Settings{}, "false false"},
		"a size for slices":  {libraryPlan("ttl", ""), limited(request.Limits{SliceAfter: 9}), "false true"},
		"a checkpoint":       {libraryPlan("ttl", ""), limited(request.Limits{RunDir: "run"}), "false false"},
		"a cluster":          {libraryPlan("ttl", ""), plan.Settings{Cluster: cluster{}}, "false false"},
		"a depth":            {libraryPlan("ttl", ""), limited(request.Limits{MaxDepth: new(3)}), "true false"},
		"a stuttering state": {planFor(plantest.Library("ttl"), stuttering), plan.Settings{}, "true false"},
	} {
		c.settings.Headline = true
		plantest.Equal(t, name, fmt.Sprint(c.plan.SuitsSharedProgram(c.settings), c.plan.MayForgetStalls(c.settings)), c.want)
	}
}

func TestStaleReadsShareANumberUnlessStatesAreCompared(t *testing.T) {
	// This needs the included observer, of which specs.Starter has only a copy.
	starter := string(plantest.Must(fs.ReadFile(specs.ShortModels(), "starter/starter.murphi")))
	for name, c := range map[string]struct {
		request request.Request
		want    bool
	}{
		"by default":         {request.Request{}, true},
		"as in an export":    {request.Request{NoRanks: true}, false},
		"to find stuttering": {request.Request{Deadlock: new(checker.DeadlockStuttering)}, false},
	} {
		c.request.Params = map[string]string{"workload": "rmw"}
		p := planFor(plantest.Text(starter), c.request)
		if got := p.SearchedModel() != p.Model; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
