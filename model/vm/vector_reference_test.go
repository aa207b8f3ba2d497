package vm

import (
	"slices"
	"testing"

	"lockcheck/model/vm/internal/bitslice"
)

// messageModel has start states with every mix of defined and undefined fields.
const messageModel = `
type message: record kind: 1..3; body: -1..1; end;
var box: array [0..2] of message; at: 0..2; open: boolean;
function swapped(m: message): message; var r: message;
begin r := m; if !isundefined(m.body) then r.body := 0 - m.body; end; return r; end;
ruleset i: 0..2; kind: 0..3; body: -2..1 do startstate begin
  at := i; open := true; box[2].kind := 2; box[2].body := 1;
  if kind > 0 then box[0].kind := kind; end;
  if body > -2 then box[0].body := body; end;
end; end;
`

func TestVectorRunsRecordsAndLoops(t *testing.T) {
	for name, effect := range map[string]string{
		"copy in the state": "box[at] := box[2 - at]",
		"through a local":   "m := box[at]; m.kind := 1; box[1] := m",
		"undefined local":   "m.body := 0; box[at] := m",
		"result":            "box[1] := swapped(box[at])",
		"undefine":          "undefine box[at]",
		"test a reference":  "open := isundefined(box[at].kind)",
		"local array":       "all := box; all[at].kind := 3; box[1] := all[0]; box[0].kind := all[at].kind",
		"while":             "while isundefined(box[at].kind) do at := at + 1; open := !open; end",
	} {
		t.Run(name, func(t *testing.T) {
			text := messageModel + "rule var m: message; all: array [0..2] of message; begin " + effect + "; end;"
			agree(t, text)

			p := load(t, text, Options{})
			m, starts := newMachine(p), successorsOf(p)
			m.Starts(starts)
			compareStream(t, name, m, slices.Collect(slices.Chunk(starts.States, p.Words())))

			b := newBatch(p)
			b.run(&p.main.chains[ruleChain].blocks[0], b.load(starts.States), nil)
			if !b.aside.Empty() {
				t.Error("states are set aside")
			}
		})
	}
}

func TestVectorLeavesFailuresToTheMachine(t *testing.T) {
	agree(t, messageModel+"rule begin open := box[at].kind = 1; end;")
	agree(t, messageModel+"rule var all: array [0..2] of message; begin all := box; open := all[at].kind = 1; end;")
	agree(t, `var x: 0..1;
ruleset i: 0..1 do startstate begin x := i; end; end;
rule begin while x = 1 do x := 1; end; end;`)
}

// Leaves of one type can have different codes, since a layout leaves out the values that never occur.
func TestMoveBetweenLeavesKeepsTheValue(t *testing.T) {
	from := field{mask: 3, bias: 1, shift: 2}
	for _, tt := range []struct {
		name     string
		from, to field
		code     uint64 // in from
		want     uint64 // in to, which was 2
		aside    bool
	}{
		{name: "the same codes", from: from, to: field{mask: 3, bias: 1}, code: 1, want: 1},
		{name: "another bias", from: from, to: field{mask: 3, bias: -1}, code: 1, want: 3},
		{name: "fewer bits", from: field{mask: 7, shift: 2}, to: field{mask: 3}, code: 5, aside: true},
		{name: "no code for undefined", from: field{mask: 3, shift: 2, undef: true}, to: field{mask: 3}, aside: true},
		{name: "erased", from: from, to: field{mask: 3, bias: 1, erased: true}, code: 1, want: 2},
	} {
		code := &bytecode{layout: &layout{leaves: make([]leaf, 2), fields: []field{tt.to, tt.from}}}
		v, state := vector{code: code, work: make([][64]bitslice.Plane, 1), written: make([]uint64, 1)}, bitslice.FirstStates(1)
		(&bitslice.Column{tt.code<<2 | 2}).Transpose(&v.work[0])
		v.move(0, 1, state)

		got := v.work[0][1].Words()[0]<<1 | v.work[0][0].Words()[0]
		if aside := !v.aside.Empty(); aside != tt.aside || !aside && got != tt.want {
			t.Errorf("%s: got the code %d, set aside: %t", tt.name, got, aside)
		}
	}
}
