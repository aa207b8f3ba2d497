package verdict_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
)

// counting is a model in which each client counts once.
const counting = `--! protocol counting "Each client counts once"
` + crowd + "ruleset c: client do rule at[c] = 0 & n < 9 ==> at[c] := 1; n := n + 1; end; end;\n"

func withClientsParam(text string) string {
	return strings.Replace(text, "N: 2;", `N: 2; --! param clients 1..2 "number of clients"`, 1)
}

func TestAnyClientsSaysWhatIsKnown(t *testing.T) {
	const shorterWithFour = `invariant "no-stale-write" n < 9; invariant "grant-exclusion" n < (N > 3 ? 1 : 3);`
	const nodesOnly = `--! protocol p "Its only scalarset is not the clients"
		type node: scalarset(2); var held: boolean; startstate begin held := false; end;
		rule "Acquire" --! role acquire
		  true ==> held := true; end; invariant held | !held;`
	for _, c := range []struct{ name, model, clients, want string }{
		{"proved", counting + "invariant n < 10;", "any", "safe 2"},
		{"proved above the range", withClientsParam(counting) + "invariant n < 10;", "20", "safe 2"},
		{"more clients", counting + "invariant n < 5;", "any", "unsafe 5"},
		{"as many as asked", counting + "invariant n < 5;", "5", "unsafe 5"},
		{"more than asked", counting + "invariant n < 5;", "4", "incomplete 4"},
		{"more than the range", withClientsParam(counting) + "invariant n < 5;", "20", "incomplete 3"},
		{"fewer than the default", withClientsParam(counting) + "invariant n < 1;", "20", "unsafe 1"},
		{"worse with more", counting + `invariant "no-stale-write" n < 4; invariant "grant-exclusion" n < 2;`, "any", "unsafe 4"},
		{"worse again", counting + `invariant "no-stale-write" n < 5; invariant "grant-exclusion" n < 3;`, "any", "unsafe 5"},
		{"only shorter with more", counting + shorterWithFour, "5", "unsafe 3"},
		{"stuck", counting + "invariant n < 10; liveness n < 2;", "any", "unsafe 2"},
		{"only liveness", counting + "liveness n > 0;", "3", "incomplete 3"},
		{"another type", nodesOnly, "3", "incomplete 0"},
	} {
		res := resultOf(t, c.model, verify.Param("clients", c.clients))
		if got := fmt.Sprint(res.Verdict, " ", res.Proof.Clients); got != c.want {
			t.Errorf("%s: got %s at %+v, want %s", c.name, got, res.Limit, c.want)
		}
	}
}

func TestOnlyAProofUpholdsAPropertyBesideAViolation(t *testing.T) {
	for bound, want := range map[int]checker.Decision{10: checker.Holds, 5: checker.Undecided} {
		model := withClientsParam(counting) + fmt.Sprintf(`invariant "no-stale-write" n < %d; invariant "grant-exclusion" n < 1;`, bound)
		res := resultOf(t, model, verify.Param("clients", "any"))
		if got := (res).Decision("no-stale-write"); got != want || res.Verdict != checker.Unsafe {
			t.Errorf("n < %d: %v, and no-stale-write is %v", bound, res.Verdict, got)
		}
	}
}

func TestAlarmIsNotCalledUnconfirmedBesideItsRun(t *testing.T) {
	for _, properties := range []string{
		`invariant "no-stale-write" n < 10; invariant "no-lost-update" n < 3;`,
		`invariant "no-stale-write" n < 3;`,
		`invariant "no-stale-write" n < 10; rule true ==> assert n < 3; end;`,
	} {
		res := resultOf(t, counting+properties, verify.Param("clients", "any"))
		if res.Verdict != checker.Unsafe || res.Limit != nil && res.Limit.Kind == checker.LimitAbstraction {
			t.Errorf("%s: got %v at %+v", properties, res.Verdict, res.Limit)
		}
	}
}

func TestLongSearchNamesAnyClientsIfAProofSupportsIt(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for name, want := range map[string]bool{"ttl-fencing": true, "pg-advisory-same-session": false} {
		req := verify.NewRequest(verify.Param("clients", 4), verify.MaxStates(400_000))
		hinted := false
		req.Progress = func(p request.Progress) { hinted = hinted || strings.Contains(p.Hint, "--clients any") }
		if reportFor(t, name, req); hinted != want {
			t.Errorf("%s: the hint is given: %t", name, hinted)
		}
	}
}

// reportFor returns nil if the lock refuses the request.
func reportFor(t *testing.T, name string, req request.Request) *report.Report {
	t.Helper()
	target, err := plan.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, req)
	if err != nil {
		return nil
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatalf("%s: %v", req.Command(name), err)
	}
	return r
}

// drawVariant returns a request with one fault and one changed choice, which often breaks the lock.
func drawVariant(t *testing.T, random *rand.Rand, name string) request.Request {
	target, err := plan.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	choices := slices.DeleteFunc(murphi.Params(target.Peek()), func(p murphi.ParamInfo) bool { return p.Values == nil })
	choice := choices[random.IntN(len(choices))]

	req := verify.NewRequest(verify.Param(choice.Flag, pick(choice.Values...)), verify.Faults(pick(target.FaultKinds()...)))
	req.Fencing = random.IntN(3) > 0
	req.Pause = pick("", "", "", "", "1s", "100s")
	return req
}

func TestThreeClientsNeverContradictAProof(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	type draw struct {
		lock string
		req  request.Request
	}
	draws := []draw{ // these take three clients
		{"zkqueue", verify.NewRequest(verify.Param("recheck", "no"), verify.Faults("crash"))},
		{"zkqueue-fencing", verify.NewRequest(verify.Param("watch", "parent"), verify.Faults("none"))},
	}
	locks := []string{"ttl", "zkqueue", "etcd", "k8s-lease", "row-lease", "lock-file", "../../specs/starter/starter.murphi"}
	for seed := range effort.Size(0, 0, len(locks), 140) {
		lock := locks[seed%len(locks)]
		draws = append(draws, draw{lock, drawVariant(t, rand.New(rand.NewPCG(135, uint64(seed))), lock)})
	}

	confirmed := 0
	for i, d := range draws {
		check := func(clients string, states int64) *report.Report {
			req := d.req
			verify.Param("clients", clients)(&req)
			req.MaxStates, req.TableStates = states, states
			req.InTable = i%2 == 0 // a table's proofs run on a program with every fault
			return reportFor(t, d.lock, req)
		}
		general := check("any", 30_000)
		if general == nil {
			continue
		}
		three := check("3", 200_000).Result
		for _, q := range general.Result.Properties {
			switch {
			case q.Decision != checker.Holds || q.Kind == "liveness":
			case three.Violates(q.Name):
				t.Errorf("%s: %s is proved, but three clients violate it", general.Command, q.Name)
			case three.Holds(q.Name):
				confirmed++
			}
		}
	}
	t.Logf("three clients confirm %d proved properties of %d requests", confirmed, len(draws))
	if confirmed < len(draws) {
		t.Error("too few properties were proved")
	}
}
