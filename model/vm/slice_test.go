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
		part, project, projected := searchAll(t, slice), slice.Projection(whole.Program), map[string]bool{}
		for state := range whole.seen {
			words := make([]uint64, whole.Words())
			_, _ = binary.Decode([]byte(state), binary.LittleEndian, words)
			projected[key(project(words))] = true
		}
		if !slices.Equal(part.Verdicts, whole.Verdicts) || !slices.Equal(part.Covers, whole.Covers) || !maps.Equal(projected, part.seen) {
			t.Errorf("%s: %v in %d states, but %v in the %d of the slice", name, whole.Verdicts, len(projected), part.Verdicts, len(part.seen))
		}
	}
	if sliced < len(models)/2 {
		t.Errorf("only %d models have a slice", sliced)
	}
}
