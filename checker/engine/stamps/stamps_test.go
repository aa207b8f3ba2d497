package stamps_test

import (
	"io/fs"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker/engine/crosscheck"
	"lockcheck/checker/engine/stamps"
	"lockcheck/model/effort"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
	"lockcheck/specs"
)

const observerFile = "part/observer.murphi"

// anyEvents reports events in any order, and keeps stamps in every kind of place. Each step that writes
// first resets lost_update, so that the flag shows how the observer has judged that step.
const anyEvents = `--! protocol events "Any events"
const TOP: 7; READS: true;
type client: scalarset(2); resource: enum { data, index };
--! include "part/observer.murphi"
type write_t: record pending: boolean; stamp: stamp_t; end;
var sent: array [client] of write_t;
  cached: array [-1..0] of array [enum { near, far }] of stamp_t;
  spare: stamp_t;
  logged: stamp_t;  --! history
procedure accept(stamp: stamp_t; r: resource); begin lost_update := false; note_accept(stamp, r); end;
startstate begin note_start(); clear sent; clear cached; clear logged; end;
ruleset c: client do
  rule "Grant" turns < TOP ==> begin note_grant(c); end;
  rule "End" in_job(c) ==> begin note_end(c); end;
  rule "Send" in_job(c) ==> begin sent[c].pending := true; sent[c].stamp := stamp_of(c); end;
  rule "Keep" sent[c].pending ==> begin spare := cached[0][far]; cached[0][far] := sent[c].stamp; logged := spare; end;
  rule "Shift" true ==> begin cached[-1] := cached[0]; undefine spare; end;
  ruleset r: resource do
    rule "Read" READS ==> begin note_read(c, r); end;
    rule "Write" in_job(c) ==> begin accept(stamp_of(c), r); end;
    rule "Deliver" sent[c].pending ==> begin
      if in_job(c) then accept(sent[c].stamp, r); return; end;
      accept(sent[c].stamp, r); note_read(c, r);
    end;
  end;
end;
var late: stamp_t;
ruleset c: client do rule "Copy" true ==> begin late := stamp_of(c); end; end;
`

func load(t *testing.T, files fstest.MapFS) *syntax.Model {
	t.Helper()
	m, diags := murphi.LoadWith(files, "m.murphi", murphi.LoadOptions{Library: specs.Files()})
	if !diags.HasErrors() {
		diags = murphi.Check(m, murphi.CheckOptions{})
	}
	if diags.HasErrors() {
		t.Fatalf("%v\n%s", diags.Err(), files["m.murphi"].Data)
	}
	return m
}

func loadText(t *testing.T, text string) *syntax.Model {
	t.Helper()
	return load(t, fstest.MapFS{"m.murphi": {Data: []byte(text)}})
}

func newWalk(t *testing.T, m *syntax.Model) *interpreter.Walk {
	t.Helper()
	w, err := interpreter.NewWalk(m, interpreter.Step{}, true)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// stateOf returns the variables of a walk's last state, by their paths.
func stateOf(w *interpreter.Walk) map[string]string {
	state := map[string]string{}
	for _, v := range w.Tail().Steps[0].State.Vars {
		state[v.Path] = v.Value
	}
	return state
}

// isStale reports whether a path is that of a read in a stamp, which its write could no longer rely on.
func isStale(state map[string]string, path string) bool {
	number := func(path string) int {
		n, _ := strconv.Atoi(state[path]) // 0 if undefined
		return n
	}
	stamp, resource, isRead := strings.Cut(path, ".read")
	if !isRead || number(path) == 0 {
		return false
	}
	if number(stamp+".turn") == number("last_writer"+resource) {
		return number("writers_read"+resource) == 0 || number(path) < number("writers_read"+resource)
	}
	return number(path) != number("current_read"+resource)
}

// compareRuns takes the same random steps in two models. The states of the second must differ only in
// that each stale read has the number outdated_read. It returns the paths that have differed.
func compareRuns(t *testing.T, original, tidied *syntax.Model, runs int) map[string]bool {
	t.Helper()
	random := rand.New(rand.NewPCG(157, 1))
	differing, losses := map[string]bool{}, 0
	for range runs {
		plain, tidy := newWalk(t, original), newWalk(t, tidied)
		for range 60 {
			enabled := plain.Enabled()
			step := enabled[random.IntN(len(enabled))]
			if plain.Take(step) != nil || tidy.Take(step) != nil || plain.Failed() != nil || tidy.Failed() != nil {
				t.Fatalf("the last of the steps %v is impossible, or fails", plain.Steps())
			}

			want, got := stateOf(plain), stateOf(tidy)
			if want["lost_update"] == "true" {
				losses++
			}
			for path, value := range want {
				if isStale(want, path) {
					value = want["outdated_read"]
					differing[path] = differing[path] || want[path] != value
				}
				if got[path] != value {
					t.Fatalf("after %v, %s is %s instead of %s", plain.Steps(), path, got[path], value)
				}
			}
		}
	}
	if losses == 0 {
		t.Error("no run has lost an update")
	}
	return differing
}

func TestTidyingChangesOnlyTheNumbersOfStaleReads(t *testing.T) {
	m := loadText(t, anyEvents)
	tidied := compareRuns(t, m, stamps.Tidy(m), effort.Size(20, 200, 200, 3000))
	for _, stamp := range []string{"job_stamp[c1]", "sent[c2].stamp", "cached[-1][far]", "cached[0][far]", "spare", "logged", "late"} {
		if !tidied[stamp+".read[data]"] || !tidied[stamp+".read[index]"] {
			t.Errorf("%s is never tidied", stamp)
		}
	}
}

func TestRuleThatReturnsEarlyTidiesToo(t *testing.T) {
	const inIf = "if in_job(c) then accept(sent[c].stamp, r); return; end;"
	for _, body := range []string{
		"switch r case data: accept(sent[c].stamp, r); return; end;",
		"alias s: sent[c].stamp do accept(s, r); return; end;",
		"for q: resource do accept(sent[c].stamp, q); return; end;",
		"while in_job(c) do accept(sent[c].stamp, r); return; end;",
	} {
		t.Run(body, func(t *testing.T) {
			m := loadText(t, strings.Replace(anyEvents, inIf, body, 1))
			compareRuns(t, m, stamps.Tidy(m), 4)
		})
	}
}

func TestCompilerAgreesWithInterpreter(t *testing.T) {
	for _, opt := range []vm.Options{{}, {Generic: true}} {
		program, err := vm.Compile(stamps.Tidy(loadText(t, anyEvents)), opt)
		if err != nil {
			t.Fatal(err)
		}
		if compared, err := crosscheck.Reachable(program, true, 600_000); err != nil || compared < 5 {
			t.Errorf("compared %d states: %v", compared, err)
		}
	}
}

func TestModelThatCouldNoticeIsLeftAlone(t *testing.T) {
	inRule := func(body string) string { return "ruleset c: client do rule true ==> " + body + " end; end;" }
	for code, wantTidied := range map[string]bool{
		`invariant is_late(cached[0][far], data);`:                                                             true,
		`invariant forall c: client do sent[c].pending = in_job(c) end;`:                                       true,
		inRule(`sent[c] := sent[c]; clear late; note_reject(sent[c].stamp);`):                                  true,
		`invariant late = spare;`:                                                                              false,
		`invariant forall c: client do stamp_of(c) != late end;`:                                               false,
		`invariant forall c: client do sent[c] = sent[c] end;`:                                                 false,
		`invariant cached[0] = cached[-1];`:                                                                    false,
		`invariant late.read[data] < spare.read[data];`:                                                        false,
		`invariant late.read = spare.read;`:                                                                    false,
		`invariant isundefined(late.turn);`:                                                                    false,
		`invariant last_read != 0;`:                                                                            false,
		`assume late = spare;`:                                                                                 false,
		`rule late = spare ==> begin end;`:                                                                     false,
		`alias n: late.read do rule true ==> clear n; end; end;`:                                               false,
		`ruleset n: read_number_t do rule true ==> begin end; end;`:                                            false,
		`function same(a, b: stamp_t): boolean; begin return a = b; end;`:                                      false,
		inRule(`late.turn := job_stamp[c].turn;`):                                                              false,
		inRule(`clear last_writer;`):                                                                           false,
		inRule(`current_read := writers_read;`):                                                                false,
		`var own: record turn: turn_t; read: array [resource] of read_number_t; end;` + inRule(`own := late;`): false,
		inRule(`note_start();`):                                                                                false,
		`ruleset c: client do startstate begin note_start(); clear sent; clear cached; note_read(c, data); end; end;`: false,
	} {
		m := loadText(t, anyEvents+code)
		if tidied := stamps.Tidy(m) != m; tidied != wantTidied {
			t.Errorf("%s: tidied is %v, want %v", code, tidied, wantTidied)
		}
	}
}

func TestResourcesMayBeAScalarset(t *testing.T) {
	m := loadText(t, strings.Replace(anyEvents, "enum { data, index }", "scalarset(2)", 1))
	if differing := compareRuns(t, m, stamps.Tidy(m), 4); !differing["sent[c1].stamp.read[r2]"] {
		t.Error("the second resource is never tidied")
	}
}

func TestModelWithoutReadsIsLeftAlone(t *testing.T) {
	text := strings.NewReplacer("READS: true", "READS: false", "r); note_read(c, r);", "r);").Replace(anyEvents)
	if m := loadText(t, text); stamps.Tidy(m) != m {
		t.Error("it is tidied")
	}
}

func TestPrivateObserverIsLeftAlone(t *testing.T) {
	observer, err := fs.ReadFile(specs.Files(), observerFile)
	if err != nil {
		t.Fatal(err)
	}
	beside := load(t, fstest.MapFS{"m.murphi": {Data: []byte(anyEvents)}, observerFile: {Data: observer}})
	inlined := loadText(t, strings.Replace(anyEvents, `--! include "`+observerFile+`"`, string(observer), 1))
	if stamps.Tidy(beside) != beside || stamps.Tidy(inlined) != inlined {
		t.Error("it is tidied")
	}
}

func TestModelMayUseTheObserversNames(t *testing.T) {
	m := loadText(t, strings.ReplaceAll(anyEvents, "spare", "tidy_stamp"))
	if differing := compareRuns(t, m, stamps.Tidy(m), 10); !differing["tidy_stamp.read[data]"] {
		t.Error("the model's own tidy_stamp is never tidied")
	}
	if m = loadText(t, anyEvents+"var outdated_read: boolean;"); stamps.Tidy(m) == m {
		t.Error("a model with its own outdated_read is not tidied")
	}
}
