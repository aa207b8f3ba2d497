package cause_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/advice/internal/cause"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
)

// Step reads RETRY under any fault, but only a loss makes that rule use it.
const retrying = `--! protocol retrying "Retrying"
--! off-by-default restart,loss
const RETRY: false;  --! param retry "whether a lost request is sent again"
var sent: 0..2; lost: 0..2; paused: boolean;
startstate begin sent := 0; lost := 0; paused := false; end;
rule "Step" begin if RETRY & lost > sent then sent := 1; end; paused := false; end;
rule "Idle" paused & !paused ==> begin lost := 2; end;
rule "Pause"  --! fault pause
  begin paused := true; end;
rule "Restart"  --! fault restart
  begin sent := 2; end;
rule "Lose"  --! fault loss
  begin lost := 1; end;
`

// completed returns the report of a check with its advice.
func completed(t *testing.T, p *plan.Plan) *report.Report {
	t.Helper()
	r := plantest.Must(plantest.Check(t.Context(), p))
	if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true, Brief: true}); err != nil {
		t.Fatal(err)
	}
	return r
}

func TestValueThatOnlyAnotherFaultExercisesGetsANote(t *testing.T) {
	for _, c := range []struct {
		target      *plan.Target
		words, want string
	}{
		{plantest.Text(retrying), "retry=true", "[--retry true does not change this verdict, but matters with --faults loss]"},
		{plantest.Text(retrying), "retry=true faults=loss", "[]"},
		{plantest.Text(retrying), "retry=false", "[]"},
		{plantest.Library("ttl"), "guard=reject-lower faults=none", "[--guard reject-lower does not change this verdict, but matters with --faults pause]"},
		{plantest.Text(retrying, "begin lost := 1", "begin lost := 0"), "retry=true", "[]"},
	} {
		r := completed(t, plantest.Plan(c.target, c.words))
		equal(t, c.words, r.Notes, c.want)
		equal(t, "caveats that could fail a gate", r.CaveatList.Of(report.CaveatIgnored, report.CaveatUntested), "[]")
	}
}

func TestResultWithFurtherPartsGetsNoNote(t *testing.T) {
	for name, edit := range map[string]func(*request.Request){
		"proof":       func(req *request.Request) { req.Prove = true },
		"fairness":    func(req *request.Request) { req.Fair = true },
		"requirement": func(req *request.Request) { req.MaxFailover = "1m" },
	} {
		p := plantest.Plan(plantest.Text(retrying), "retry=true")
		r := plantest.Must(plantest.Check(t.Context(), p))
		edit(&p.Request)
		if err := cause.NoteUnexercised(t.Context(), p, r); err != nil || len(r.Notes) > 0 {
			t.Errorf("%s: got %v and %v", name, r.Notes, err)
		}
	}
}

// A value is a parameter of a core lock, with another value than its default.
type value struct{ lock, flag, text string }

func (v value) String() string { return v.lock + " --" + v.flag + " " + v.text }

// otherValues returns every other choice of a lock's parameters, and the neighbours of its numbers.
func otherValues(lock string) (all []value) {
	standard := plantest.Plan(plantest.Library(lock), "")
	for _, param := range murphi.Params(standard.Model) {
		current := standard.Settings.Params[param.Flag]
		texts := param.Values
		if n, err := strconv.Atoi(current); err == nil {
			texts = []string{strconv.Itoa(n - 1), strconv.Itoa(n + 1)}
		}
		for _, text := range texts {
			if text != current {
				all = append(all, value{lock, param.Flag, text})
			}
		}
	}
	return all
}

// planWith plans a check of v's lock, with v unless its flag is empty. It returns nil if the lock refuses v.
func planWith(v value, faults string) *plan.Plan {
	req := request.Request{Faults: faults, Params: map[string]string{}}
	req.MaxStates = 100_000
	if v.lock == "redlock" && v.flag != "nodes" {
		req.Params["nodes"] = "3"
	}
	if v.flag != "" {
		req.Params[v.flag] = v.text
	}
	p, err := verdict.Plan(plantest.Library(v.lock), req)
	if err != nil {
		return nil
	}
	return p
}

func TestResultNamesAFaultThatExercisesEachValue(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	var all []value
	for _, lock := range []string{"ttl", "ttl-fencing", "redlock", "zkqueue"} {
		all = append(all, otherValues(lock)...)
	}
	needFault := []value{
		{"ttl", "acquire-error", "succeeds"}, {"ttl-fencing", "guard", "token-sequence"}, {"ttl-fencing", "counter", "durable"},
		{"redlock", "restart", "delayed"}, {"zkqueue", "resend", "no"}, {"zkqueue", "lost", "timer"},
	}
	sample := slices.Clone(needFault)
	for i := 0; i < len(all); i += 10 {
		sample = append(sample, all[i])
	}

	outcomes := map[*plan.Plan]string{}
	outcome := func(p *plan.Plan) string {
		if outcomes[p] == "" {
			res := plantest.Must(plantest.Verdict(t.Context(), p)).Result
			outcomes[p] = fmt.Sprint(res.Verdict, res.States)
		}
		return outcomes[p]
	}
	standards := map[[2]string]*plan.Plan{}
	changes := func(v value, faults string) bool {
		key := [2]string{v.lock, faults}
		if standards[key] == nil {
			standards[key] = planWith(value{lock: v.lock}, faults)
		}
		p := planWith(v, faults)
		return p != nil && outcome(p) != outcome(standards[key])
	}

	for _, v := range effort.LargeRows(t, sample, all) {
		p := planWith(v, "")
		if p == nil || changes(v, "") {
			if slices.Contains(needFault, v) {
				t.Errorf("%v is refused, or needs no other fault", v)
			}
			continue
		}
		exercises := func(kind string) bool { return changes(v, kind) }
		named := faultsNamedFor(v, completed(t, p))
		if slices.ContainsFunc(named, exercises) {
			continue
		}

		// The default faults do exercise such a value, but their search stops at a violation first.
		// To name another fault would mislead.
		if slices.ContainsFunc(p.Model.DefaultFaultKinds(), exercises) {
			t.Logf("%v matters under one of the default faults alone", v)
			continue
		}
		kinds := p.Model.FaultKinds()
		if i := slices.IndexFunc(kinds, exercises); i >= 0 {
			t.Errorf("%v matters with --faults %s, but the result names %v", v, kinds[i], named)
		}
	}
}

var faultsFlag = regexp.MustCompile(`--faults ([a-z-]+)`)

// faultsNamedFor returns the faults that a report names in its remarks on a value.
func faultsNamedFor(v value, r *report.Report) (kinds []string) {
	for _, text := range slices.Concat(r.Notes, r.CaveatList.Texts()) {
		if !strings.HasPrefix(text, "--"+v.flag+" "+v.text+" ") {
			continue
		}
		for _, match := range faultsFlag.FindAllStringSubmatch(text, -1) {
			kinds = append(kinds, match[1])
		}
	}
	return kinds
}
