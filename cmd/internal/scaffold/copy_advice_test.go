package scaffold

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// editedCopy returns the detailed copy of a lock, with pairs of old and new text replaced.
func editedCopy(t *testing.T, name string, edits ...string) *plan.Target {
	t.Helper()
	text := must(copyOfEntry(must(plan.Library(name)).Entry)).Text
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(text, edits[i]) {
			t.Fatalf("the copy of %s lacks %q", name, edits[i])
		}
	}
	return plan.FromText("copy.murphi", strings.NewReplacer(edits...).Replace(text))
}

// planWith plans a check with flags that are written as "faults=pause nodes=3".
func planWith(target *plan.Target, flags string) *plan.Plan {
	req := request.Request{Params: map[string]string{}}
	for word := range strings.FieldsSeq(flags) {
		flag, value, _ := strings.Cut(word, "=")
		switch flag {
		case "faults":
			req.Faults = value
		case "pause":
			req.Pause = value
		case "max-failover":
			req.MaxFailover = value
		default:
			req.Params[flag] = value
		}
	}
	return must(verdict.Plan(target, req))
}

// A copy's expiry is as late as the product's, with its lag, and the rest of the takeover is searched.
func TestCopyHasTheTakeoverOfItsOriginal(t *testing.T) {
	for _, c := range []struct {
		name, limit string
		edits       []string
		want        checker.Verdict
	}{
		{"shedlock-jdbc", "30s", nil, checker.Safe},
		{"shedlock-jdbc", "29s", nil, checker.Unsafe},
		{"consul", "40s", nil, checker.Unsafe}, // its lease and lock-delay add up to less
		{"sqs", "40s", []string{"delay [VISIBILITY_TIMEOUT, inf)", "delay [3*VISIBILITY_TIMEOUT, inf)"}, checker.Unsafe},
	} {
		r := must(plantest.Check(t.Context(), planWith(editedCopy(t, c.name, c.edits...), "max-failover="+c.limit)))
		if r.Result.Verdict != c.want {
			t.Errorf("%+v: got %v", c, r.Result.Verdict)
		}
	}
}

// Some steps exist only with a job time.
func TestCopyWithAJobTimeHasNoMistake(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, name := range []string{"chubby-lock-delay-hold", "etcd-go"} {
		r := must(plantest.Check(t.Context(), planWith(editedCopy(t, name), "pause=1s job-time=3s")))
		if r.Result.Verdict != checker.Safe {
			t.Errorf("%s: %v: %s", name, r.Result.Verdict, report.GapText(r.Result.Gaps))
		}
	}
}

// A keep-alive of etcd tests whether a message is delayed, which a loss does not cause.
func TestCopyWithLostMessagesHasNoMistake(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	r := must(plantest.Check(t.Context(), planWith(editedCopy(t, "etcd-go"), "guard=reject-lower pause=1s faults=loss=1")))
	if r.Result.Verdict != checker.Safe {
		t.Errorf("%v: %s", r.Result.Verdict, report.GapText(r.Result.Gaps))
	}
}

// adviceOf returns the verdict, caveats and repairs of a check, without the model's name.
func adviceOf(t *testing.T, target *plan.Target, flags string) map[string]any {
	t.Helper()
	p := planWith(target, flags)
	r := must(plantest.Check(t.Context(), p))
	a := map[string]any{"verdict": r.Result.Verdict, "caveats": r.CaveatList, "qualifier": r.Qualifier}
	a["two holders"] = slices.ContainsFunc(r.Result.Covers, func(c checker.CoverResult) bool {
		return c.Name == words.TwoBelievers && c.Reached && r.Violation() == nil
	})
	if r.Violation() == nil {
		return a
	}

	if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil {
		t.Fatal(err)
	}
	for _, remedy := range r.Remedies {
		a[remedy.Flags] = []any{remedy.Title, remedy.Verdict, remedy.NotFor}
	}
	e := r.Exposure
	a["replacement"] = e.Replacement
	a["without a fix"] = []any{e.NoToken, e.SameJob, e.FencingFails}
	if fix := e.Fix; fix != nil {
		a["fix"] = []string{fix.Flags, fix.After, fix.Title, fix.Token, fix.Leaves}
		a["size"] = e.Size
	}
	return a
}

func TestCopyGetsTheRepairAndCaveatsOfItsOriginal(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	checks := []string{
		"ttl faults=failover", // the original refuses to keep the data in Redis
		"ttl-fencing faults=reap",
		"redlock nodes=3 faults=pause=1",
		"redlock-extend nodes=3 faults=pause=1 pauses=anywhere", // undoing that flag assumes the fault away
		"redlock-extend nodes=3 faults=pause=1",                 // SAFE, with two holders
		"zkqueue pause=1s",
		"zkqueue-fencing faults=crash",
	}
	more := []string{"redisson faults=pause", "bullmq faults=pause", "redlock-extend nodes=3", "ttl guard=reject-lower faults=pause"}
	for _, lock := range []string{"ttl", "ttl-fencing", "redlock nodes=3", "zkqueue", "zkqueue-fencing"} {
		for _, flags := range []string{"faults=pause", "faults=crash", "faults=restart=1", "faults=pause=1 workload=rmw", "pause=1s"} {
			more = append(more, lock+" "+flags)
		}
	}

	for _, check := range effort.LargeRows(t, checks, append(more, checks...)) {
		t.Run(check, func(t *testing.T) {
			name, flags, _ := strings.Cut(check, " ")
			want := adviceOf(t, must(plan.Library(name)), flags)
			got := adviceOf(t, editedCopy(t, name), flags)
			// Only of a library model is it known that --work does not bound the job.
			namesOfWork := strings.NewReplacer("slow step outside the job", "work time")
			if diff := cmp.Diff(want, got, cmpopts.AcyclicTransformer("work", namesOfWork.Replace)); diff != "" {
				t.Errorf("(-library, +copy):\n%s", diff)
			}
		})
	}
}

// For these locks init writes a shorter model. It has fewer repairs to try, and adds its own caveats.
func TestTextbookCopyGetsTheFixAndCaveatsOfItsOriginal(t *testing.T) {
	checks := []string{
		"ttl faults=pause", "ttl faults=failover", "ttl faults=crash", "ttl faults=pause guard=reject-lower",
		"redlock nodes=3 faults=pause=1", "redlock nodes=3 faults=crash=1",
		"zkqueue faults=pause", "zkqueue faults=crash", "zkqueue faults=pause guard=reject-lower",
	}
	for _, check := range effort.SampleInputs(t, 4, checks) {
		t.Run(check, func(t *testing.T) {
			name, flags, _ := strings.Cut(check, " ")
			original := must(plan.Library(name))
			want := adviceOf(t, original, flags)
			got := adviceOf(t, plan.FromText("copy.murphi", must(ModelOf(name)).Text), flags)
			for _, key := range []string{"verdict", "two holders", "fix", "replacement"} {
				if diff := cmp.Diff(want[key], got[key]); diff != "" {
					t.Errorf("%s (-library, +copy):\n%s", key, diff)
				}
			}

			for _, caveat := range want["caveats"].(report.CaveatList) {
				same := func(c report.Caveat) bool { return c.Kind == caveat.Kind && c.Condition == caveat.Condition }
				// The catalogue's conditions depend on parameters that the shorter model lacks.
				states := func(condition specs.Caveat) bool { return condition.Assumes == caveat.Condition }
				isCondition := slices.ContainsFunc(original.Entry.Conditions, states)
				if !isCondition && !slices.ContainsFunc(got["caveats"].(report.CaveatList), same) {
					t.Errorf("the copy lacks the caveat %s", caveat)
				}
			}
		})
	}
}

// An edit can add a timer or a replica, so nothing that vouches for the original vouches for a copy.
func TestCopyInheritsNoArgumentForSafety(t *testing.T) {
	if got := planWith(must(plan.Library("ttl-fencing")), "").Coverage(nil); got != report.AllDurations {
		t.Errorf("the original has the coverage %v", got)
	}
	namesake := plan.FromText("ttl.murphi", must(ModelOf("ttl-fencing")).Text)
	if got := planWith(namesake, "").Coverage(nil); got != report.AnyLease {
		t.Errorf("a copy with the name of the spec has the coverage %v", got)
	}

	replicated := editedCopy(t, "redlock", "--! not-applicable failover", "-- ")
	if replicated.Exempts("failover") || !replicated.Exempts("stale-leader") {
		t.Error("a copy must be immune to exactly the faults that its own text names")
	}
}

func TestEditedDurationIsNoLongerAssumed(t *testing.T) {
	edited := editedCopy(t, "ttl", "duration TTL 30s", "duration TTL 12s")
	caveats := strings.Join(must(plantest.Check(t.Context(), planWith(edited, "pause=1s"))).Caveats, "\n")
	if strings.Contains(caveats, "--ttl") || !strings.Contains(caveats, "--work 0s") {
		t.Errorf("the caveats are:\n%s", caveats)
	}
}

func TestInvalidBasedOn(t *testing.T) {
	for line, want := range map[string]string{
		"based-on tll":                  "the library has no lock tll",
		"based-on ttl based-on redlock": "based on two locks",
	} {
		err := editedCopy(t, "ttl", "based-on ttl", line).Err()
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}
