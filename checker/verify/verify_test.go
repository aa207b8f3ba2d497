package verify

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/source"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/specs"
)

// must panics on an error that no test expects.
func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// plan configures a library protocol or the text of a model.
func plan(model string, options ...Option) *Plan {
	t := FromText("test.murphi", model)
	if !strings.Contains(model, ";") {
		t = must(Library(model))
	}
	return must(t.Plan(NewRequest(options...)))
}

func check(t *testing.T, model string, options ...Option) *report.Report {
	return must(plan(model, options...).Check(t.Context()))
}

const (
	header  = "--! protocol mine \"Mine\"\n"
	counter = "var x: 0..2; startstate begin x := 0; end; rule begin x := (x + 1) % 3; end;\n"
)

func TestNamesDecideNothing(t *testing.T) {
	for name := range plan("ttl").Report().Meanings {
		for _, head := range []string{"", header} {
			r := check(t, head+counter+`invariant "z" x < 2; invariant "`+name+`" x <= 1;`)
			if !probe.Of(nil, r.Result).Violates(name) || r.Violation().Name != "z" || r.Meanings[name] != (report.Meaning{Says: "x <= 1", Expression: true}) {
				t.Errorf("%s: properties %+v, meaning %v", name, r.Result.Properties, r.Meanings[name])
			}
		}
	}
}

func TestPropertySelection(t *testing.T) {
	const model = header + counter + `const ON: false; --! param on "a switch"
rule "Lose" --! fault loss
  true ==> begin x := 0; end;
invariant "plain" x < 3;
invariant "severe" x < 3; --! severity 1
invariant "optional" x < 3; --! on-request
invariant "switched" x < 3; --! when ON
invariant "lossy" x < 3; --! when-fault loss
`
	for _, c := range []struct {
		options          []Option
		checked, skipped string
	}{
		{nil, "severe plain lossy", "optional switched"},
		{[]Option{Faults("none"), Param("on", true)}, "severe plain switched", "optional lossy"},
		{[]Option{Faults("none"), Properties("all")}, "severe plain optional lossy", "switched"},
		{[]Option{Properties("Optional", "severe"), Invariant("x < 2")}, "invariant-1 optional severe", "plain switched lossy"},
	} {
		p := plan(model, c.options...)
		var skipped []string
		for _, s := range p.Report().Skipped {
			skipped = append(skipped, s.Name)
		}
		if strings.Join(p.Properties, " ") != c.checked || strings.Join(skipped, " ") != c.skipped {
			t.Errorf("checked %q and skipped %q, want %q and %q", p.Properties, skipped, c.checked, c.skipped)
		}
	}
	target := FromText("test.murphi", model)
	target.Entry = &specs.Entry{Properties: []string{"optional"}}
	if got := must(target.Plan(Request{Invariants: []string{"x < 2"}})).Properties; !slices.Equal(got, []string{"invariant-1", "optional"}) {
		t.Errorf("with a catalogue entry: checked %q", got)
	}
}

func TestUnreachedCover(t *testing.T) {
	const model = counter + `invariant "ok" x < 3; cover "never" x > 2;`
	if r := check(t, model); r.Result.Verdict == checker.Safe {
		t.Error("a plain model is SAFE with an unreached cover")
	}
	for _, r := range []*report.Report{check(t, header+model), check(t, model, Properties("ok"))} {
		if r.Result.Verdict != checker.Safe {
			t.Errorf("%s is %s", r.Model.Name, r.Result.Verdict)
		}
	}
}

func TestTraceToCover(t *testing.T) {
	r := check(t, counter+`invariant x < 1; cover "two" x = 2;`, func(r *Request) { r.Cover = "two" })
	if q := r.Violation(); q == nil || q.Name != "two" || q.Depth != 2 {
		t.Errorf("got %+v, want a trace of 2 steps", q)
	}
}

func TestVacuous(t *testing.T) {
	if r := check(t, "ttl-watchdog", Timed(), Faults("pause=1"), Param("max-pause", "12s")); r.Result.Verdict != checker.Safe || r.Vacuous != "" {
		t.Errorf("a lease that outlasts the pause: %s, vacuous %q", r.Result.Verdict, r.Vacuous)
	}
	for i, option := range []Option{Faults("pause=1"), Faults("pause=0"), Param("clients", 1)} {
		if r := check(t, "ttl-fencing", option); r.Result.Verdict != checker.Safe || (r.Vacuous != "") != (i > 0) {
			t.Errorf("case %d: %s, vacuous %q", i, r.Result.Verdict, r.Vacuous)
		}
	}
}

func TestRequestErrors(t *testing.T) {
	target := must(Library("ttl-fencing"))
	for flag, option := range map[string]Option{
		"faults": Faults("reorder"), "property": Properties("no-lost-update"),
		"guard": Param("guard", "none"), "clients": Param("clients", 0), "renew": Param("renew", "1h"),
		"variant": func(r *Request) { r.Variant = "other" }, "resume": func(r *Request) { r.Resume = true },
		"": MaxStates(-1),
	} {
		_, err := target.Plan(NewRequest(Faults("pause"), Param("writes", 2), option))
		if e, ok := errors.AsType[*RequestError](err); !ok || e.Flag != flag {
			t.Errorf("%s: got %#v", flag, err)
		}
	}
	if _, err := target.Plan(NewRequest(Invariant("nothing = 1"))); !errors.As(err, new(*ModelError)) {
		t.Errorf("an invalid invariant gives %v", err)
	}
}

// A copy finds the library's parts, and later edits do not reach its target.
func TestCopiedSpec(t *testing.T) {
	file := filepath.Join(t.TempDir(), "copy.murphi")
	if err := os.WriteFile(file, must(fs.ReadFile(specs.Files(), "ttl.murphi")), 0o644); err != nil {
		t.Fatal(err)
	}
	target := must(Open(file))
	if err := errors.Join(target.Err(), os.Remove(file)); err != nil {
		t.Fatal(err)
	}
	got, want := must(must(target.Plan(Request{})).Check(t.Context())), check(t, "ttl")
	if !reflect.DeepEqual(got.Result, want.Result) || got.Model.SHA256 != want.Model.SHA256 {
		t.Errorf("the copy gives %+v, the library %+v", got.Result, want.Result)
	}
}

func TestEncodings(t *testing.T) {
	const text = "-- caf\xe9\n" + counter + "invariant x < 2;\n"
	utf16 := []byte{0xff, 0xfe}
	for _, b := range []byte(text) {
		utf16 = append(utf16, b, 0)
	}
	for name, data := range map[string]string{"latin-1": text, "utf-16": string(utf16), "cr": strings.ReplaceAll(text, "\n", "\r")} {
		file := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(file, []byte(data), 0o644); err != nil {
			t.Fatal(err)
		}
		if r, err := Check(t.Context(), file); err != nil || r.Violation() == nil {
			t.Errorf("%s: no violation, error %v", name, err)
		}
	}
}

func TestDeclaredRepairs(t *testing.T) {
	p := plan(header + `--! repair a=true "half"
--! repair b=true "the other half"
--! repair c=true "breaks something else"
--! repair a=false "already in effect"
const
  A: false; --! param a "a"
  B: false; --! param b "b"
  C: false; --! param c "c"
` + counter + `invariant "small" x < 2 | A & B | C;
invariant "side-effect" x < 1; --! when C
`)
	e := must(p.Explain(t.Context()))
	var uses []report.Use
	for _, c := range e.Repairs.Changes {
		uses = append(uses, c.Use)
	}
	if !slices.Equal(uses, []report.Use{report.Part, report.Part, report.Mends}) || len(e.Repairs.Sets) != 1 || e.Repairs.Sets[0].Flags != "--a true --b true" {
		t.Errorf("explain: %+v", e.Repairs)
	}
	r := e.Report
	if err := p.AddRepairs(t.Context(), r); err != nil || len(r.Remedies) != 3 || !slices.Equal(r.Remedies[2].Others, []string{"side-effect"}) {
		t.Errorf("check: %+v, %v", r.Remedies, err)
	}
}

func TestInvalidRepairKeepsVerdict(t *testing.T) {
	p := plan(header + `--! repair n=0 "leaves a type empty"
const N: 1; --! param n 0..1 "n"
type t: 1..N;
` + counter + "invariant x < 2;")
	r := must(p.Check(t.Context()))
	if err := p.AddRepairs(t.Context(), r); err != nil || len(r.Notes) != 1 || !strings.HasPrefix(r.Notes[0], "cannot try --n 0: ") {
		t.Errorf("notes %q, error %v", r.Notes, err)
	}
}

// A judge without a compiled system has the same rows as one with it.
func TestNewJudge(t *testing.T) {
	claims := func(j *checker.Judge) (all []string) {
		for row := range j.Rows() {
			name, kind := j.Claim(row)
			all = append(all, name+" "+kind)
		}
		return all
	}
	for _, properties := range [][]string{nil, {"all"}, {"mutual-exclusion", "grant-exclusion"}} {
		p := plan("zkqueue", Properties(properties...), func(r *Request) { r.Deadlock = new(checker.DeadlockStuck) })
		if err := p.Compile(); err != nil {
			t.Fatal(err)
		}
		got, want := p.NewJudge(), checker.NewJudge(p.System, p.config().TraceOptions())
		if !slices.Equal(claims(got), claims(want)) || got.Covers() != want.Covers() || got.Statement(0) != want.Statement(0) {
			t.Errorf("%q: rows %q, want %q", properties, claims(got), claims(want))
		}
	}
}

// BenchmarkPlan measures the fixed cost of a check, before its search.
func BenchmarkPlan(b *testing.B) {
	for _, name := range []string{"ttl", "etcd", "redlock", "zkqueue"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if err := plan(name).Compile(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

func TestRequestedDeadlockIsChecked(t *testing.T) {
	const stuck = header + "var x: 0..1; startstate begin x := 0; end; rule x = 0 ==> begin x := 1; end;"
	if r := check(t, stuck, Properties("no-deadlock")); !probe.Of(nil, r.Result).Violates("no-deadlock") {
		t.Errorf("a model that gets stuck is %s", r.Result.Verdict)
	}
	for _, off := range []Option{Timed(), func(r *Request) { r.Deadlock = new(checker.DeadlockOff) }} {
		if _, err := must(Library("ttl")).Plan(NewRequest(Properties("no-deadlock"), off)); err == nil {
			t.Error("no-deadlock is accepted although nothing checks it")
		}
	}
}

func TestChecksumCoversAddedInvariants(t *testing.T) {
	plain := plan(counter)
	added := must(plain.Target.Plan(Request{Invariants: []string{"x < 2"}}))
	if sum := plain.checksum(); sum != source.Checksum(plain.Model) || sum == added.checksum() {
		t.Errorf("got %s without the invariant and %s with it", sum, added.checksum())
	}
}
