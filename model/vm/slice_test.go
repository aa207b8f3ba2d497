package vm

import (
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// The invariant reads only the target. Every other variable changes, and so takes bits.
const sliceable = `type digit: 0..2; pair: record left, right: digit; end;
var target, source, index, noise: digit; unset: digit; row: array [digit] of digit; one, two: pair; gaps: array [digit] of digit;
function same(x: digit): digit; begin return x; end;
procedure put_into(var x: digit; y: digit); begin x := y; end;
startstate begin target := 0; source := 0; index := 0; noise := 0; clear row; clear one; clear two; end;
rule begin source := 1; index := 1; noise := 1; unset := 1; gaps[1] := 1; row[1] := 1; one.left := 1; one.right := 1; two.left := 1; two.right := 1; end;
rule var local: digit; pairs: pair; begin %s end;
invariant target < 2;`

func TestSliceKeepsWhatFlowsIntoAPropertyOrCanFail(t *testing.T) {
	for body, want := range map[string]string{
		"target := source; noise := target;":                                       "source target",
		"target := same(source); noise := same(index);":                            "source target",
		"local := index; local := source; target := local;":                        "source target",
		"target := row[index];":                                                    "index row target",
		"noise := row[index]; target := 1;":                                        "target",
		"row[index] := source; target := row[1];":                                  "index row source target",
		"two := one; target := two.left;":                                          "one.left one.right target two.left",
		"if index = 1 then target := 1; else noise := source; end;":                "index target",
		"if index = 1 then noise := source; end; target := 1;":                     "target",
		"noise := source + 1; target := 1;":                                        "source target", // it can overflow
		"noise := unset; target := 1;":                                             "target unset",
		"if !isundefined(unset) then noise := unset; end; target := 1;":            "target", // see dropProven
		"undefine pairs; pairs.right := source; target := pairs.right;":            "source target",
		"noise := gaps[index]; target := 1;":                                       "gaps index target",
		"for i: digit do if i = index then target := source; end; end;":            "index source target",
		"assert source != index; target := 1;":                                     "index source target",
		"local := 0; while local < index do local := local + 1; end; target := 1;": "index target",
		"if index = 2 then target := source; end; target := 1;":                    "target", // index is never 2
		"put_into(local, source); target := local;":                                "source target",
	} {
		for _, lim := range []limits{defaultLimits, general} {
			p := load(t, fmt.Sprintf(sliceable, body), Options{limits: lim})
			slice, ok := p.Slice(nil).(*Program)
			if !ok && lim == general { // a call that is not inlined may read anything
				continue
			} else if !ok {
				t.Fatalf("%s: no slice", body)
			}
			kept := map[string]bool{}
			for i, v := range p.Decode(make([]uint64, p.Words())) {
				if name, _, _ := strings.Cut(v.Path, "["); slice.main.layout.fields[i].mask != 0 {
					kept[name] = true
				}
			}
			if got := strings.Join(slices.Sorted(maps.Keys(kept)), " "); got != want {
				t.Errorf("%s with %+v: kept %s, want %s", body, lim, got, want)
			}
		}
	}
}

// The guard is always true, so the slice drops n. It must not then read as 0.
func TestErasedVariableReadsAsOneOfItsValues(t *testing.T) {
	whole := searchAll(t, load(t, `var n: 0..2; done: boolean;
		startstate begin n := 1; done := false; end;
		rule begin n := 2; end;
		rule n != 0 ==> done := true; end;
		invariant !done;`, Options{}))
	compareWithProjection(t, "never 0", whole, whole.Slice(nil).(*Program))
}

// Each client keeps a copy of the last token, and may work only if it has one.
const copiesTokens = `const TOP: 7;
type client: scalarset(2);
     token: 0..TOP; --! ordinal
var last, other: token; chosen: client; works, unread: boolean;
    copy, spare: array [client] of record value: token; end;
startstate begin last := 0; other := 0; works := false; unread := false; clear copy; clear spare; end;
ruleset c: client do
  rule last < TOP ==> last := last + 1; copy[c].value := last; unread := true; end;
  rule true ==> chosen := c; copy[c].value := 0; end;
  rule copy[c].value != 0 ==> works := !works; end;
  rule true ==> %s end;
end;
cover !works & last != 0;
cover works & other != last;`

func TestSliceCapsOrdinalsThatAreOnlyComparedWithZero(t *testing.T) {
	for body, wantCapped := range map[string]bool{
		"": true,
		"if !isundefined(chosen) then copy[chosen].value := last; end;": true,
		"unread := copy[c].value = last;":                               true,
		"works := copy[c].value = last;":                                false,
		"works := copy[c].value < last;":                                false,
		"other := copy[c].value;":                                       false,
		"assert copy[c].value <= last;":                                 false,
		"spare[c].value := last; copy[c] := spare[c];":                  false,
	} {
		text := fmt.Sprintf(copiesTokens, body)
		whole := searchAll(t, load(t, text, Options{}))
		slice := whole.Slice(nil).(*Program)
		if capped := len(slice.opt.capped) > 0; capped != wantCapped {
			t.Errorf("%q: capped %v", body, slice.opt.capped)
		}
		compareWithProjection(t, body, whole, slice)
	}
}

// The first layout of this slice has no room for an eighth rank, and the last step needs one.
func TestTightSliceAsksForRoom(t *testing.T) {
	const text = `const TOP: 9;
		type token: 0..TOP; --! ordinal
		var last: token; old: array [1..6] of token; n: 0..7; unread: boolean;
		startstate begin last := 0; clear old; n := 0; unread := false; end;
		rule n < 6 & last < TOP ==> n := n + 1; last := last + 1; old[n] := last; unread := true; end;
		rule n >= 6 & last < TOP ==> n := 7; last := last + 1; end;
		invariant forall i: 1..6 do old[i] <= last end;`
	whole := searchAll(t, load(t, text, Options{}))
	slice := whole.Slice(nil).(*Program)
	if part := searchAll(t, slice); part.room == 0 {
		t.Error("the slice needed no more room")
	}
	compareWithProjection(t, "tight", whole, slice)
}

// compareWithProjection checks that a slice has the verdicts and the projected states of the whole model.
func compareWithProjection(t *testing.T, name string, whole *searcher, slice *Program) {
	t.Helper()
	part := searchAll(t, slice)
	if batched := searchWith(t, part.Program, true); !maps.Equal(batched.seen, part.seen) {
		t.Errorf("%s: the slice has %d states, but %d in batches", name, len(part.seen), len(batched.seen))
	}
	project := part.Projection(whole.Program)
	projected := map[string]bool{}
	for state := range whole.seen {
		words := make([]uint64, whole.Words())
		_, _ = binary.Decode([]byte(state), binary.LittleEndian, words)
		projected[key(project(words))] = true
	}
	if !slices.Equal(part.Verdicts, whole.Verdicts) || !slices.Equal(part.Covers, whole.Covers) || !maps.Equal(projected, part.seen) {
		t.Errorf("%s: %v in %d states, but %v in the %d of the slice", name, whole.Verdicts, len(projected), part.Verdicts, len(part.seen))
	}
}

// A variable that nothing reads must not change what a search finds, and projecting the states of
// the whole model must give those of the slice.
func TestSliceIsTheProjectionOfTheWhole(t *testing.T) {
	const noise = `var unread: boolean; rule "Noise" begin unread := true; end;`
	all, sliced := maps.Clone(models), 0
	maps.Copy(all, ordinals)
	maps.DeleteFunc(all, func(name, _ string) bool { return name == "lease" || strings.Contains(name, "instructions") }) // too slow
	for name, text := range all {
		whole := searchAll(t, load(t, text+"\n"+noise, Options{}))
		slice, ok := whole.Slice(nil).(*Program)
		if !ok || whole.Tree.Ordinals != nil && whole.failures != nil { // a slice without tokens omits the check of how they are issued
			continue
		}
		sliced++
		compareWithProjection(t, name, whole, slice)
	}
	if sliced < len(models)/2 {
		t.Errorf("only %d models have a slice", sliced)
	}
}

// Code for each instance of a large ruleset must not end the inlining, since a real call prevents a slice.
func TestLargeRulesetLeavesTheSlice(t *testing.T) {
	text := fmt.Sprintf(`var x, noise: 0..9;
procedure long(); begin %s end;
startstate begin x := 0; noise := 0; end;
ruleset i: 0..9 do rule x = i ==> begin %s end; end;
rule begin long(); noise := 1; end;
ruleset i: 0..9 do rule begin x := i; end; end;
invariant x < 9;`, strings.Repeat("if x = 1 then x := 2; end;", 10), strings.Repeat("if x = 3 then x := i; end;", 20))
	roomy := defaultLimits
	roomy.unroll, roomy.code = 20, 200
	crowded := roomy
	crowded.total = 1600

	var sizes []int
	for _, lim := range []limits{roomy, crowded} {
		p := load(t, text, Options{limits: lim})
		if p.Slice(nil) == nil {
			t.Errorf("no slice with %+v", lim)
		}
		sizes = append(sizes, len(p.main.code))
	}
	if sizes[0] < 2*sizes[1] {
		t.Errorf("%d instructions with room and %d without, so both treat the ruleset alike", sizes[0], sizes[1])
	}
}
