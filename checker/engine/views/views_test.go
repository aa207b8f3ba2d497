package views

import (
	"fmt"
	"strings"
	"testing"
)

// TestBounds pins the number of clients that each construct depends on. A bound
// that is too low makes proofs unsound.
func TestBounds(t *testing.T) {
	for rule, want := range map[string]string{
		"true ==> set(at[c], 1)":                                           "width 1, extra 0",
		"true ==> alias x: at[c] do x := 1; end":                           "width 1, extra 0",
		"true ==> g := 1":                                                  "width 1, extra 1, solo",
		"true ==> set(at[owner], 1)":                                       "width 1, extra 1, solo",
		"true ==> c := owner; at[c] := 1":                                  "width 1, extra 1, solo",
		"true ==> top := top + 1":                                          "width 2, extra 1, solo",
		"true ==> for d: client do at[d] := 0; end":                        "width 2, extra 1, solo",
		"!some(1) ==> g := 1":                                              "width 2, extra 1, solo",
		"some(1) ==> at[c] := 1":                                           "width 2, extra 1",
		"some(1) & some(2) ==> g := 1":                                     "width 3, extra 3",
		"some(1) | some(2) ==> g := 1":                                     "width 2, extra 2",
		"some(1) -> some(2) ==> g := 1":                                    "width 3, extra 3",
		"some(1) = some(2) ==> g := 1":                                     "width 3, extra 3",
		"false & some(1) ==> g := 1":                                       "width 1, extra 0",
		"true ==> if !some(1) then return; end; g := 1":                    "width 2, extra 2",
		"true ==> switch g case 1: assume some(1); end":                    "width 2, extra 2",
		"true ==> if some(1) then bad := true; end":                        "width 2, extra 0",
		"true ==> if some(1) then end; g := 1":                             "width 2, extra 1, solo",
		"true ==> if some(1) then else at[c] := 1; end; g := 1":            "width 2, extra 2",
		"forall v: 1..2 do some(v) end ==> g := 1":                         "width 4, extra 3",
		"true ==> for v: 1..2 do bad := some(v); end":                      "width 4, extra 3",
		"forall v: 0..2 do some(v) end ==> g := 1":                         "more than 4 clients",
		"forall d: client do some(at[d]) end ==> g := 1":                   "a different client in each iteration",
		"true ==> while some(g) do g := g + 1; end":                        "a different client in each iteration",
		"true ==> for d: client do if some(1) then held[d] := 0; end; end": "a different client in each iteration",
		"true ==> for d: client do g := g + 1; end":                        "writes g, which is not indexed by d",
		"true ==> for d: client do at[c] := 1; end":                        "writes at[c], which is not indexed by d",
		"true ==> var n: 0..9; begin for d: client do n := 1; end":         "writes n, which is not indexed by d",
		"true ==> for d: client do assume true; end":                       "contains return, assume",
		"at = at ==> g := 1":                                               "whole arrays",
		"true ==> var a: array [client] of client; begin a[c] := c":        "refers to other clients",
	} {
		tree, client, _ := problemOf(t, declarations+"ruleset c: client do rule "+rule+"; end; end;").Load(2)
		trapFlags(tree, nil)
		b, err := analyze(tree, client, nil)
		if err != nil {
			if !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want %s", rule, err, want)
			}
			continue
		}
		got := fmt.Sprintf("width %d, extra %d", b.width, b.extra)
		if b.solo && b.extra > 0 {
			got += ", solo"
		}
		if got != want {
			t.Errorf("%s: %s, want %s", rule, got, want)
		}
	}
}

func TestUnselectedFlagIsDroppedOnlyIfNothingReadsIt(t *testing.T) {
	const setsFlag = `ruleset c: client do rule true ==> if some(0) then bad := true; end; end; end; invariant "low" g = 0;`
	for reader, wantProof := range map[string]bool{
		"":                          true,
		"rule bad ==> g := 1; end;": false,
		"rule true ==> if bad then g := 1; end; end;":                             false,
		"alias b: bad do rule b ==> g := 1; end; end;":                            false,
		"function f(): boolean; begin return bad; end; rule f() ==> g := 1; end;": false,
		`invariant "low" bad -> g = 1;`:                                           false,
	} {
		problem := problemOf(t, declarations+setsFlag+reader)
		problem.Properties = []string{"low"}
		if _, err := Prove(t.Context(), problem); (err == nil) != wantProof {
			t.Errorf("with %q: got %v", reader, err)
		}
		if _, b, _ := prepare(problem); wantProof && b.extra != 0 {
			t.Errorf("the unread flag takes %d further clients", b.extra)
		}
	}
}

// TestJoinTriesEveryOrder joins two clients that have two tokens each, all below
// the global one. The Delannoy number D(2, 2) counts their orders.
func TestJoinTriesEveryOrder(t *testing.T) {
	sh := &shape{globals: 1, row: 2, ordinals: []places{{globals: []int{0}, row: []int{0, 1}}}}
	from := state{4, 2, 3}
	_, e := sh.split(from, 0)
	orders := map[string]bool{}
	j := join{shape: sh, from: from, left: e, right: e, codes: make([][2]renumbering, 1), visit: func(s state) error {
		orders[string(s)] = true
		for c := range 2 {
			if part, _ := sh.split(s, c); string(part) != string(from) {
				return fmt.Errorf("%v has the part %v", s, part)
			}
		}
		return nil
	}}
	if err := j.run(0); err != nil || len(orders) != 13 {
		t.Errorf("%d orders, error %v; want 13", len(orders), err)
	}
}
