package plan_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
)

func TestFlagWarnings(t *testing.T) {
	for _, c := range []struct {
		options []verify.Option
		want    string
	}{
		{[]verify.Option{verify.Param("renewer-ends", "never"), verify.Param("renewal", "off")}, "--renewer-ends never makes no difference here, but may with --renewal checked"},
		{[]verify.Option{verify.Param("renew", "10s"), verify.Param("renewal", "off")}, "--renew 10s makes no difference here, but may with --renewal checked"},
		{[]verify.Option{verify.Faults("renewal-stops")}, "--faults renewal-stops makes no difference here, but may with --renewal checked"},
		{[]verify.Option{verify.Param("max-delay", "1s"), verify.Faults("pause")}, "--max-delay 1s makes no difference here, but may with --faults delay"},
		{[]verify.Option{verify.Param("reads", "fenced")}, "--reads fenced makes no difference here, but may with --guard reject-lower --workload rmw"},
		{[]verify.Option{verify.Param("renewer-ends", "never"), verify.Param("renew", "10s"), verify.Param("renewal", "checked"), verify.Param("clients", 3)}, ""},
		{[]verify.Option{verify.Param("reads", "plain"), verify.Faults("all")}, ""},
	} {
		got := strings.Join(plantest.PlanWith("ttl", c.options...).FlagWarnings(), "\n")
		if !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// Each rule body uses P in a way that is easy to miss, or not at all.
func TestUnusedParameter(t *testing.T) {
	const model = `const P: false; --! param p "p"
type row: array [0..1] of boolean; box: record f: boolean; end;
var x, off: boolean; a, b: row; r: box;
procedure set(var v: boolean); begin v := true; end;
function effect(v: boolean): boolean; begin x := v; return true; end;
function checked(v: boolean): boolean; begin assert v "v"; return true; end;
function early(): boolean; begin if !off then return x; end; return P; end;
startstate begin x := false; off := false; r.f := true; for i: 0..1 do a[i] := false; b[i] := true; end; end;
`
	for body, unused := range map[string]bool{
		"x := P & off":                                 true,
		"x := early()":                                 true,
		"switch off case true: x := P; end":            true,
		"x := P & off; off := true":                    false,
		"x := early(); set(off)":                       false,
		"x := P & off; alias o: off do o := true; end": false,
		"x := P & a[0]; a := b":                        false,
		"x := P | r.f; clear r":                        false,
		"a[P ? 0 : 1] := true":                         false,
		"for i: 0..(P ? 0 : 1) do a[i] := true; end":   false,
		"b[0] := effect(P)":                            false,
		"b[0] := P | effect(true)":                     false,
		"b[0] := checked(P)":                           false,
		"b[0] := P | checked(false)":                   false,
	} {
		if got := plantest.PlanWith(model + "rule begin " + body + "; end;").UnusedFlags(); (len(got) == 1) != unused {
			t.Errorf("%s: unused flags %q", body, got)
		}
	}
}

// The search confirms every claim of the analysis.
func TestUnusedFlagsChangeNothing(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	if testing.Short() {
		t.Skip("runs many searches; run it without -short")
	}
	confirmed := 0
	for _, name := range effort.FewerRows(t, []string{"ttl", "etcd"}, []string{"ttl", "chubby", "etcd", "zkqueue", "redlock"}) {
		base := []verify.Option{verify.Faults("pause=1"), verify.MaxStates(1500)}
		p := plantest.PlanWith(name, base...)
		want, unused := plantest.Must(plantest.Check(t.Context(), p)).Result, p.UnusedFlags()
		for _, info := range murphi.Params(p.Model) {
			for _, value := range info.Values {
				if !slices.Contains(unused, info.Flag) || value == p.Settings.Params[info.Flag] {
					continue
				}
				q, err := p.With(plan.Change{Params: map[string]string{info.Flag: value}})
				if err != nil && name == "redlock" && info.Flag == "token" { // it refuses a token that nothing checks
					continue
				}
				got := plantest.Must(plantest.Check(t.Context(), plantest.Must(q, err))).Result
				if confirmed++; got.Verdict != want.Verdict || got.States != want.States || !reflect.DeepEqual(got.Rules, want.Rules) {
					t.Errorf("%s: --%s %s changes the search", name, info.Flag, value)
				}
			}
		}
	}
	if confirmed < 10 {
		t.Errorf("only %d flags are unused", confirmed)
	}
}

// A judge without a compiled system has the same rows as one with it.
func TestNewJudge(t *testing.T) {
	claims := func(j *engine.Judge) (all []string) {
		for row := range j.Rows() {
			name, kind := j.Claim(row)
			all = append(all, name+" "+kind)
		}
		return all
	}
	for _, properties := range [][]string{nil, {"all"}, {"mutual-exclusion", "grant-exclusion"}} {
		p := plantest.PlanWith("zkqueue", verify.Properties(properties...), func(r *request.Request) { r.Deadlock = new(checker.DeadlockStuck) })
		if err := p.Compile(); err != nil {
			t.Fatal(err)
		}
		got, want := p.NewJudge(), engine.NewJudge(p.System, p.TraceOptions())
		if !slices.Equal(claims(got), claims(want)) || got.Covers() != want.Covers() || got.Statement(0) != want.Statement(0) {
			t.Errorf("%q: rows %q, want %q", properties, claims(got), claims(want))
		}
	}
}

func TestPauseIsTheLikeliestFault(t *testing.T) {
	for faults, want := range map[string]string{"crash,failover,pause": "pause", "pause,crash": "pause", "crash": "crash"} {
		plantest.Equal(t, faults, leasePlan("faults=" + faults).FaultsByLikelihood()[0].Kind, want)
	}
}

func TestCoverOfAnUnusedProcedureIsDropped(t *testing.T) {
	p := plantest.PlanWith(tinyLock + `procedure note_read(); begin end;
cover "a read"  --! when-called note_read
  stale;
cover "calm" !stale;`)
	res := &checker.Result{Covers: []checker.CoverResult{{Name: "a read"}, {Name: "calm"}}}
	p.DropUncalledCovers(res)
	if len(res.Covers) != 1 || res.Covers[0].Name != "calm" {
		t.Errorf("got %+v", res.Covers)
	}
}
