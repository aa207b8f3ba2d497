// Package runtest has the models and helpers for tests that use the reference interpreter.
package runtest

import (
	"fmt"
	"math/big"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Load returns a checked model.
func Load(t *testing.T, text string) *syntax.Model {
	t.Helper()
	m, diags := syntax.Parse(&syntax.Source{Name: "model", Text: text})
	if !diags.HasErrors() {
		diags = append(diags, murphi.Check(m, murphi.CheckOptions{})...)
	}
	if diags.HasErrors() {
		t.Fatalf("the model is wrong: %v", diags)
	}
	return m
}

// Property returns the outcome of a property.
func Property(t *testing.T, o *oracle.Outcome, name string) oracle.Property {
	t.Helper()
	for _, p := range o.Properties {
		if p.Name == name {
			return p
		}
	}
	t.Fatalf("there is no property %s", name)
	return oracle.Property{}
}

// Told returns a trace in short: "Acquire(c1) Expire Acquire(c2)".
func Told(t *testing.T, m *syntax.Model, trace *oracle.Trace, ranks bool) string {
	t.Helper()
	if trace == nil {
		return "no trace"
	}
	run, err := interpreter.Replay(m, trace.Start, trace.Steps, ranks)
	if err != nil {
		t.Fatalf("the trace does not replay: %v", err)
	}
	var steps []string
	for _, s := range run.Steps {
		steps = append(steps, s.String())
	}
	return strings.Join(steps, " ")
}

// Replay takes steps from the first start state, with ranks.
func Replay(t *testing.T, m *syntax.Model, steps ...interpreter.Step) *interpreter.Run {
	t.Helper()
	run, err := interpreter.Replay(m, interpreter.Step{}, steps, true)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// Lease returns the reference system with given parameters.
func Lease(t *testing.T, specs string, clients, rounds int, guard string) *syntax.Model {
	t.Helper()
	m, diags := murphi.Load(os.DirFS(specs), "lease.murphi")
	if !diags.HasErrors() {
		_, more := murphi.Configure(m, murphi.Config{Params: map[string]string{
			"clients": fmt.Sprint(clients), "rounds": fmt.Sprint(rounds), "guard": guard,
		}})
		diags = append(diags, more...)
	}
	if !diags.HasErrors() {
		diags = append(diags, murphi.Check(m, murphi.CheckOptions{})...)
	}
	if diags.HasErrors() {
		t.Fatalf("lease.murphi: %v", diags)
	}
	return m
}

// Steps finds rules by name: "End:2" is the instance with argument 2.
func Steps(m *syntax.Model, text string) (all []interpreter.Step) {
	for _, word := range strings.Fields(text) {
		name, arg, has := strings.Cut(word, ":")
		step := interpreter.Step{Rule: slices.IndexFunc(m.Rules, func(r *syntax.Rule) bool { return r.Name == name })}
		if has {
			n, err := strconv.ParseInt(arg, 10, 64)
			if err != nil {
				panic(err)
			}
			step.Args = []int64{n}
		}
		all = append(all, step)
	}
	return all
}

// Bounds are delays by name of the rule, in nanoseconds; a latest bound of inf
// is none. Other rules may fire at any time.
type Bounds map[string][2]int64

// Inf is the latest bound of a rule that is never due.
const Inf = -1

// Delay returns the bounds of a rule.
func (b Bounds) Delay(r *syntax.Rule) murphi.Delay {
	d := murphi.Delay{Earliest: new(big.Rat)}
	if at, ok := b[r.Name]; ok {
		d.Earliest = big.NewRat(at[0], 1)
		if at[1] != Inf {
			d.Latest = big.NewRat(at[1], 1)
		}
	}
	return d
}

// Check checks by ticks of 1 ns.
func (b Bounds) Check(t *testing.T, ticks *oracle.Ticks) *oracle.TickResult {
	t.Helper()
	r, err := ticks.Check(b.Delay, big.NewRat(1, 1), 0)
	if err != nil {
		t.Fatal(err)
	}
	if !r.Complete || r.Unsound || r.TopBit {
		t.Fatalf("got %+v", r)
	}
	return r
}

// With replaces the words of a model that are the place for variants.
func With(text string, words ...string) string {
	return strings.NewReplacer(words...).Replace(text)
}

// Once is a client that works, pauses at most once, works again and writes.
// The lease ends lazily.
const Once = `
var phase: enum { idle, before, paused, after, done }; lease, late: boolean;
startstate begin phase := idle; lease := false; late := false; end;
rule "Acquire" phase = idle ==> begin phase := before; lease := true; end;
rule "Expire" --! delay [0, inf) while lease
  lease ==> begin lease := false; end;
rule "Write" --! delay [0, 0]
  phase = before | phase = after ==> begin late := !lease; phase := done; end;
rule "Pause" phase = before ==> begin phase := paused; end;
rule "Resume" --! delay [0, 0]
  phase = paused ==> begin phase := after; end;
invariant "in time" !late;
`
