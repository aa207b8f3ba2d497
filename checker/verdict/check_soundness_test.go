package verdict_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/murphi/syntax"
)

var modes = map[string]verify.Option{"check": func(*request.Request) {}, "prove": verify.Prove(), "fair": verify.Fair(), "timed": verify.Timed()}

func withoutDeadlock(r *request.Request) { r.Deadlock = new(checker.DeadlockOff) }

// The first line of each model has the mode, the verdict and the length of the trace.
func TestSoundnessRegressions(t *testing.T) {
	files, err := filepath.Glob("testdata/soundness/*.m")
	if len(files) == 0 {
		t.Fatal("no models", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			want, _, _ := strings.Cut(string(text), "\n")
			mode, steps := strings.Fields(want)[1], 0
			res := resultOf(t, string(text), modes[mode], withoutDeadlock)
			for _, q := range res.Properties {
				steps = max(steps, q.Depth)
			}
			if got := fmt.Sprintf("-- %s %v %d", mode, res.Verdict, steps); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}

// A tree that changes after compilation stands for a bug in the compiler.
func TestSafeIsCrossChecked(t *testing.T) {
	const text = `type client: scalarset(2); var x: 0..2;
		startstate x := 0; end;
		rule "Step" --! delay [1s, 1s] while x < 3
		  x < 2 ==> x := x + 1; end;
		invariant x < 3;
		--! leads-to x = 2
		cover "ends" true;`
	for part, find := range map[string]func(*syntax.Model) syntax.Expr{
		"start":     func(m *syntax.Model) syntax.Expr { return m.Starts[0].Body[0].(*syntax.Assign).Src },
		"guard":     func(m *syntax.Model) syntax.Expr { return m.Rules[0].Guard },
		"body":      func(m *syntax.Model) syntax.Expr { return m.Rules[0].Body[0].(*syntax.Assign).Src },
		"clock":     func(m *syntax.Model) syntax.Expr { return m.Rules[0].Ann.Delay.While },
		"invariant": func(m *syntax.Model) syntax.Expr { return m.Properties[0].Expr },
	} {
		for mode, option := range modes {
			ownText := text + " -- " + mode + " " + part // equal texts would share the changed tree
			p, err := verdict.Plan(plan.FromText("m.murphi", ownText), verify.NewRequest(option, withoutDeadlock))
			if err == nil {
				err = p.Compile()
			}
			if err != nil {
				t.Fatal(err)
			}
			syntax.InspectExpr(find(p.Model), func(e syntax.Expr) bool {
				if n, ok := e.(*syntax.Int); ok {
					n.Value--
				}
				return true
			})
			_, err = plantest.Check(t.Context(), p)
			if caught := errors.As(err, new(*checker.InternalError)); caught != (part != "clock" || mode == "timed") {
				t.Errorf("%s with a wrong %s: error %v", mode, part, err)
			}
		}
	}
}

// A search that ends at a violation needs no cross-check, but the limits that its graph then gives do.
func TestGraphOfAnUnsafeCheckIsCrossChecked(t *testing.T) {
	const text = `var x: 0..2; y: 0..2;
		startstate x := 0; y := 0; end;
		rule "Step" --! delay [1s, 1s]
		  x < 2 ==> x := x + 1; end;
		rule "Late" --! delay [5s, 5s]
		  y < 2 ==> y := 2; end;
		invariant x < 1;`
	p, err := verdict.Plan(plan.FromText("graph.murphi", text), verify.NewRequest(modes["timed"], withoutDeadlock))
	if err == nil {
		err = p.Compile()
	}
	if err != nil {
		t.Fatal(err)
	}
	p.Model.Rules[1].Body[0].(*syntax.Assign).Src.(*syntax.Int).Value--

	if answer := p.Try(t.Context(), plan.Change{}, plan.Effort{First: true}); answer.Outcome() != plan.Found {
		t.Fatalf("the search: %v, error %v", answer.Outcome(), answer.Err)
	}
	if _, err := p.Graph(nil); !errors.As(err, new(*checker.InternalError)) {
		t.Errorf("got the error %v, want an internal one", err)
	}
}
