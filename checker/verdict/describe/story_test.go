package describe_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/interpreter/retell"
)

func checkLibrary(t testing.TB, name string, options ...verify.Option) (*plan.Plan, *report.Report) {
	t.Helper()
	target, err := plan.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	req := verify.NewRequest(options...)
	req.Quick = true
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	return p, r
}

// calls formats steps as "Grant:A", with the time wherever it changes.
func calls(t *checker.Trace) string {
	var words []string
	for i, s := range t.Steps {
		if t.Times != nil && i > 0 && t.Times[i].Cmp(t.Times[i-1]) != 0 {
			ns, _ := t.Times[i].Float64()
			words = append(words, fmt.Sprintf("%gs", ns/1e9))
		}
		if len(s.Args) > 0 {
			s.Rule += ":" + s.Args[0].Value
		}
		words = append(words, s.Rule)
	}
	return strings.Join(words, " ")
}

const (
	holdOfA = "Ask:A Grant:A Learn:A "
	holdOfB = " Expire:A Ask:B Grant:B Learn:B Write:B Apply:B "
)

func TestNaturalOrder(t *testing.T) {
	pause := func(d string) []verify.Option {
		return []verify.Option{verify.Timed(), verify.Faults("pause=1"), verify.Param("max-pause", d)}
	}
	for _, c := range []struct {
		name    string
		options []verify.Option
		want    string
	}{
		{"ttl", nil, holdOfA + "Pause:A" + holdOfB + "Resume:A Write:A Apply:A"},
		{"ttl", []verify.Option{verify.Faults("delay")}, holdOfA + "Write:A Delay:A" + holdOfB + "Undelay:A Apply:A"},
		{"ttl", []verify.Option{verify.Properties("mutual-exclusion")}, holdOfA + "Pause:A Expire:A Ask:B Grant:B Learn:B"},
		{"ttl", pause("40s"), holdOfA + "Pause:A 30s" + holdOfB + "Resume:A Write:A Apply:A"},
		{"ttl-watchdog", pause("21s"), holdOfA + "9s Pause:A 30s" + holdOfB + "Resume:A Write:A Apply:A"},
		// The clocks rule out the best untimed order, in which B reads after the pause.
		{"k8s-lease", pause("14s"), "Get:B 1s Pause:A 15s Expire:B Acquire:B Lead:B Write:B Apply:B Resume:A Write:A Apply:A"},
		{"k8s-lease", append(pause("4s"), verify.Faults("pause=1,partition=1")), "Write:B Apply:B Resume:A Write:A Apply:A"},
		{"mongodb", nil, "Acquire:A Learn:A Pause:A"},
		{"redlock", []verify.Option{verify.Param("nodes", 3), verify.Faults("delay")}, "Begin:c1 Write:c1 Delay:c1 Expire:c1"},
	} {
		_, r := checkLibrary(t, c.name, c.options...)
		if got := calls(r.Violation().Trace); !strings.Contains(got, c.want) {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

func TestNextListsEachOrderOnce(t *testing.T) {
	const model = `--! protocol p "p"
type client: scalarset(2); --! names A B
var at: array [client] of 0..2;
startstate for c: client do at[c] := 0; end; end;
ruleset c: client do
  rule "Ask" --! line C1
    at[c] = 0 ==> at[c] := 1; end;
  rule "Grant" --! line S1
    at[c] = 1 ==> at[c] := 2; end;
end;
invariant "one" exists c: client do at[c] != 2 end;`
	for next, want := range []string{"Ask:A Grant:A Ask:B Grant:B", "Ask:A Ask:B Grant:B Grant:A", "Ask:A Ask:B Grant:A Grant:B"} {
		r := plantest.CheckWith(t, model, func(r *request.Request) { r.Next = int64(next) })
		if got := calls(r.Violation().Trace); got != want {
			t.Errorf("number %d is %s, want %s", next, got, want)
		}
	}
}

func TestExampleIsTheSurvivedRace(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for name, guard := range map[string]string{"ttl-fencing": "fencing", "ttl-in-store": "--guard in-store", "k8s-lease-fencing": "fencing"} {
		for _, options := range [][]verify.Option{{verify.Faults("pause")}, {verify.Timed(), verify.Faults("pause=1"), verify.Param("max-pause", "40s")}} {
			p, r := checkLibrary(t, name, options...)
			q, err := advice.Example(t.Context(), p, r)
			if err != nil || q == nil {
				t.Fatalf("%s: %v, %v", name, q, err)
			}
			got, before := calls(q.Trace), "Apply:B"
			if p.Request.Timed {
				before = "40s" // the pause has its full length
			}
			if !strings.Contains(got, "Apply:B") || !strings.HasSuffix(got, before+" Resume:A Write:A Refuse:A") || !strings.HasPrefix(q.Name, "without "+guard) || (q.Trace.Times != nil) != p.Request.Timed {
				t.Errorf("%s: %s: %s", name, q.Name, got)
			}
		}
	}
}

func TestStuckTraceContinues(t *testing.T) {
	_, r := checkLibrary(t, "ttl-zombie-renewal")
	q := r.Violation()
	if got, want := calls(q.Trace.Continued), calls(q.Trace)+" Ask:B Deny:B"; got != want || q.Depth != len(q.Trace.Steps) {
		t.Errorf("got %s at depth %d, want %s", got, q.Depth, want)
	}
	// B would get the lock on the leaked session, which does not look stuck.
	if _, r = checkLibrary(t, "pg-advisory-pooled", verify.Properties("recoverable")); r.Violation().Trace.Continued != nil {
		t.Errorf("continued as %s", calls(r.Violation().Trace.Continued))
	}
}

func TestTokensAppearWhereTheyMatter(t *testing.T) {
	for _, c := range []struct {
		guard, property string
		want            bool
	}{{"none", "no-stale-write", false}, {"none", "tokens-increase", true}, {"reject-lower", "no-stale-write", true}} {
		_, r := checkLibrary(t, "ttl", verify.Faults("failover"), verify.Param("guard", c.guard), verify.Properties(c.property))
		trace := r.Violation().Trace
		said := slices.ContainsFunc(trace.Steps, func(s checker.Step) bool { return strings.Contains(s.Say, "token") })
		if said != c.want || trace.HideTokens == c.want {
			t.Errorf("%+v: in a sentence: %v, hidden: %v", c, said, trace.HideTokens)
		}
	}
}

func BenchmarkReorder(b *testing.B) {
	for _, name := range []string{"ttl", "redlock"} {
		p, r := checkLibrary(b, name)
		run, err := engine.Replay(r.Violation().Trace, p.Model, p.Ranks)
		if err != nil {
			b.Fatal(err)
		}
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				retell.Reorder(run, nil, nil)
			}
		})
	}
}
