package resolve_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/specs"
)

func TestNamesDecideNothing(t *testing.T) {
	for name := range describe.Request(plantest.Must(verdict.Plan(plantest.Library("ttl"), request.Request{}))).Meanings {
		for _, head := range []string{"", plantest.Header} {
			r := plantest.CheckWith(t, head+plantest.Counter+`invariant "z" x < 2; invariant "`+name+`" x <= 1;`)
			if !r.Result.Violates(name) || r.Violation().Name != "z" || r.Meanings[name] != (report.Meaning{Says: "x <= 1", Expression: true}) {
				t.Errorf("%s: properties %+v, meaning %v", name, r.Result.Properties, r.Meanings[name])
			}
		}
	}
}

func TestPropertySelection(t *testing.T) {
	const model = plantest.Header + plantest.Counter + `const ON: false; --! param on "a switch"
rule "Lose" --! fault loss
  true ==> begin x := 0; end;
invariant "plain" x < 3;
invariant "severe" x < 3; --! severity 1
invariant "optional" x < 3; --! on-request
invariant "switched" x < 3; --! when ON
invariant "lossy" x < 3; --! when-fault loss
`
	for _, c := range []struct {
		options          []verify.Option
		checked, skipped string
	}{
		{nil, "severe plain lossy", "optional switched"},
		{[]verify.Option{verify.Faults("none"), verify.Param("on", true)}, "severe plain switched", "optional lossy"},
		{[]verify.Option{verify.Faults("none"), verify.Properties("all")}, "severe plain optional lossy", "switched"},
		{[]verify.Option{verify.Properties("Optional", "severe"), verify.Invariant("x < 2")}, "invariant-1 optional severe", "plain switched lossy"},
	} {
		p := plantest.PlanWith(model, c.options...)
		var skipped []string
		for _, s := range describe.Request(p).Skipped {
			skipped = append(skipped, s.Name)
		}
		if strings.Join(p.Properties, " ") != c.checked || strings.Join(skipped, " ") != c.skipped {
			t.Errorf("checked %q and skipped %q, want %q and %q", p.Properties, skipped, c.checked, c.skipped)
		}
	}
	target := plan.FromText("test.murphi", model)
	target.Entry = &specs.Entry{Properties: []string{"optional"}}
	if got := plantest.Must(verdict.Plan(target, request.Request{Invariants: []string{"x < 2"}})).Properties; !slices.Equal(got, []string{"invariant-1", "optional"}) {
		t.Errorf("with a catalogue entry: checked %q", got)
	}
}

func TestTraceToCover(t *testing.T) {
	r := plantest.CheckWith(t, plantest.Counter+`invariant x < 1; cover "two" x = 2;`, func(r *request.Request) { r.Cover = "two" })
	if q := r.Violation(); q == nil || q.Name != "two" || q.Depth != 2 {
		t.Errorf("got %+v, want a trace of 2 steps", q)
	}
}

func TestRequestedDeadlockIsChecked(t *testing.T) {
	const noDeadlock = "no-deadlock"
	const stuck = plantest.Header + "var x: 0..1; startstate begin x := 0; end; rule x = 0 ==> begin x := 1; end;"
	if r := plantest.CheckWith(t, stuck, verify.Properties(noDeadlock)); !r.Result.Violates(noDeadlock) {
		t.Errorf("a model that gets stuck is %s", r.Result.Verdict)
	}
	for _, off := range []verify.Option{verify.Timed(), func(r *request.Request) { r.Deadlock = new(checker.DeadlockOff) }} {
		if _, err := verdict.Plan(plantest.Must(plan.Library("ttl")), verify.NewRequest(verify.Properties(noDeadlock), off)); err == nil {
			t.Error("no-deadlock is accepted although nothing checks it")
		}
	}
}
