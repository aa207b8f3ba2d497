package availability

import (
	"context"
	"fmt"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// timersModel has only what a takeover time depends on: durations, and the timers that a clock jump ends.
const timersModel = `--! protocol timers "A lease and a lock-delay"
--! duration TTL 30s "the lease" role lease
--! duration LOCKED 10s "the lock-delay"
--! duration MAX_JUMP 1h "jump of the store's clock" role max-jump
--! duration MAX_SKEW 1m "skew between two clients' clocks"
--! duration TRAVEL 0s "latency"
--! duration DRIFT 0% "error of a clock's rate" role drift
--! requires TTL >= 1s "the store counts in seconds"
const
  NODES: 5;       --! param nodes 1..7 "servers"
  LEAVES: false;  --! param leaves "whether failed attempts leave their keys"
  WALL: true;     --! param wall "whether the store's wall clock ends the lease"
  DELAYS: false;  --! param delays "whether it ends a lock-delay too"
  STEALS: false;  --! param steals "whether the clients' clocks end both"
var held: boolean;
startstate begin held := true; end;
rule "Expire"  --! fault clock-jump delay [TTL - MAX_JUMP, inf)
  WALL & held ==> begin held := false; end;
rule "Open"  --! fault clock-jump delay [LOCKED - MAX_JUMP, inf)
  DELAYS & !held ==> begin held := true; end;
rule "Steal"  --! fault clock-jump delay [TTL - MAX_SKEW, inf)
  STEALS & held ==> begin held := false; end;
rule "Enter"  --! fault clock-jump delay [LOCKED - MAX_SKEW, inf)
  STEALS & !held ==> begin held := true; end;
`

// byLease declares a lock that a clean exit releases, and that otherwise lasts for its lease.
const byLease = `retry: 0s, waits: [{within: TTL}, {after: [exit], within: 0s}]`

// declaring returns a lock of [timersModel] whose catalogue entry has these fields, in YAML, under takeover.
func declaring(t *testing.T, takeover, words string) *subject.Config {
	t.Helper()
	var entry specs.Entry
	if err := yaml.Unmarshal([]byte("{"+takeover+"}"), &entry.Takeover); err != nil {
		t.Fatal(err)
	}
	return applyWords(t, &subject.Config{Name: "timers", Library: true, Entry: entry, Model: loadTimers(t, "")}, words)
}

// annotated returns [timersModel] as a user's model, with some annotations.
func annotated(t *testing.T, annotations, words string) *subject.Config {
	t.Helper()
	return applyWords(t, &subject.Config{Name: "timers.murphi", Model: loadTimers(t, annotations+"\n")}, words)
}

func loadTimers(t *testing.T, annotations string) *syntax.Model {
	t.Helper()
	model, diags := murphi.Load(fstest.MapFS{"m.murphi": {Data: []byte(timersModel + annotations)}}, "m.murphi")
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	return model
}

// catalogued returns a lock of the library.
func catalogued(t *testing.T, name, words string) *subject.Config {
	t.Helper()
	entry, found := specs.Find(name)
	if !found {
		t.Fatalf("there is no entry %s", name)
	}
	if parsed[entry.Spec] == nil {
		parsed[entry.Spec], _ = murphi.Load(specs.Files(), entry.Spec)
	}
	return applyWords(t, &subject.Config{Name: name, Library: true, Entry: entry, Model: parsed[entry.Spec].Clone()}, words)
}

// applyWords configures a timed check with flags such as "faults=crash ttl=5s". A name that begins
// with a dot is an option that only the loops use.
func applyWords(t *testing.T, c *subject.Config, words string) *subject.Config {
	t.Helper()
	r := &c.Request
	r.Timed, r.Faults = true, "none"
	r.Params, r.LoopOptions = map[string]string{}, map[string]string{}
	fields := map[string]*string{"faults": &r.Faults, "outage": &r.Outage, "outage-kind": &r.OutageKind, "max-failover": &r.MaxFailover}
	for word := range strings.FieldsSeq(words) {
		name, value, _ := strings.Cut(word, "=")
		switch {
		case fields[name] != nil:
			*fields[name] = value
		case name[0] == '.':
			r.LoopOptions[name[1:]] = value
		default:
			r.Params[name] = value
		}
	}

	c.Defaults = map[string]string{}
	for _, info := range murphi.Params(c.Model) {
		c.Defaults[info.Flag] = info.Default
	}
	params := subject.Merged(subject.Merged(c.Entry.Params, c.Entry.Durations), r.Params)
	var diags syntax.Diagnostics
	c.Settings, diags = murphi.Configure(c.Model, murphi.Config{Params: params, Faults: noError(murphi.ParseFaults(r.Faults)), Bounded: true})
	if diags = append(diags, murphi.Check(c.Model, murphi.CheckOptions{})...); diags.HasErrors() {
		t.Fatal(words, diags)
	}
	return c
}

// faked returns a plan with the facts of a lock. It derives the real loop models, but is not searched itself.
func faked(c *subject.Config) *plan.Plan {
	target := plan.FromText("timers.murphi", timersModel)
	target.Argument = "LOCK"
	p := noError(target.Plan(request.Request{Timed: true, Faults: "none"}))
	p.Config, p.Typed = *c, c.Request
	return p
}

// loopEngine gives each search of a loop a fixed result. The figures of a survey come from its zone graph,
// so they stay real.
type loopEngine struct {
	result   *checker.Result
	searched []*plan.Plan
	settings plan.Settings // of the last search
}

func (e *loopEngine) Run(_ context.Context, loop *plan.Plan, s plan.Settings) (*checker.Result, error) {
	e.searched = append(e.searched, loop)
	e.settings = s
	return e.result, nil
}

// scriptLoops replaces the engine of every loop until the test ends. All plans share the targets of the
// loops, so that test must not be parallel.
func scriptLoops(t *testing.T, verdict checker.Verdict) *loopEngine {
	engine := &loopEngine{result: &checker.Result{Verdict: verdict}}
	lock := faked(&subject.Config{})
	for _, file := range noError(fs.Glob(specs.Loops(), "loop/*.murphi")) {
		target := noError(lock.With(plan.Change{Loop: file})).Target
		target.Engine = engine
		t.Cleanup(func() { target.Engine = nil })
	}
	return engine
}

// takeoverFigures returns the takeover times of a lock.
func takeoverFigures(t *testing.T, c *subject.Config) *report.Availability {
	t.Helper()
	a := &report.Availability{}
	NewSurvey(t.Context(), faked(c)).AddFailover(a, noError(TakeoverOf(c)))
	return a
}

// waitsText prints waits as "[exit] 0s; [kill machine] 13s..23.8s".
func waitsText(a *report.Availability) string {
	var all []string
	for _, w := range a.Waits {
		text := w.Longest
		switch {
		case w.Never:
			text = "never"
		case w.Unknown != "":
			text = "unknown"
		case w.Plus != "":
			text += " + " + w.Plus
		case w.Shortest != "":
			text = w.Shortest + ".." + text
		}
		all = append(all, fmt.Sprint(w.After, " ", text))
	}
	return strings.Join(all, "; ")
}

func noError[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// expect reports an error unless got prints as want.
func expect(t *testing.T, what string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

// expectError reports an error unless err contains want, or is nil and want is "".
func expectError(t *testing.T, what string, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("%s: got the error %v, want %q", what, err, want)
	}
}
