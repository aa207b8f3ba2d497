package vm

import (
	"os"
	"slices"
	"testing"

	"lockcheck/model"
	"lockcheck/model/murphi"
)

// The token of the second model is a parameter that rules choose.
func TestRestrictedProgramsHaveTheSameSteps(t *testing.T) {
	for _, w := range []workload{
		{file: "redlock.murphi", params: "nodes=3", faults: "crash,loss,partition"},
		{file: "ttl.murphi", params: "guard=reject-lower,token=random", faults: "crash,loss,partition"},
	} {
		all, _ := w.search(t, 1)
		for _, faults := range []string{"none", "loss", "crash,loss"} {
			m, _, ok := murphi.WithFaults(all.Tree, all.Settings, mustFaults(t, faults))
			if !ok {
				t.Fatalf("%s: cannot switch to %s", w.file, faults)
			}
			own, err := Compile(m, Options{})
			if err != nil {
				t.Fatal(err)
			}
			restricted := all.RestrictTo(m)
			if got, want := search(t, restricted), search(t, own); got != want {
				t.Errorf("%s with %s: got %+v, want %+v", w.file, faults, got, want)
			}
			if restricted.RestrictTo(all.Tree) != nil || own.RestrictTo(all.Tree) != nil {
				t.Errorf("%s with %s: a program gains a rule that it lacks", w.file, faults)
			}
		}
	}
}

// A model that counts every kind of fault stands for those that count only some.
func TestRestrictedProgramsHaveTheSameClocks(t *testing.T) {
	timed := func(faults string) *Program {
		p, diags := Load(os.DirFS("../../specs"), "ttl.murphi", Options{Faults: mustFaults(t, faults), Bounded: true})
		if diags.HasErrors() {
			t.Fatal(diags)
		}
		return p
	}
	all := timed("pause=1,delay=1,clock-jump=1,crash=1")
	for _, faults := range []string{"none", "delay=1", "pause=1,clock-jump=1"} {
		m, _, ok := murphi.WithFaults(all.Tree, all.Settings, mustFaults(t, faults))
		if !ok {
			t.Fatalf("cannot switch to %s", faults)
		}
		restricted, own := all.RestrictTo(m), timed(faults)
		if got, want := search(t, restricted), search(t, own); got != want {
			t.Errorf("%s: got %+v, want %+v", faults, got, want)
		}
		if !slices.EqualFunc(restricted.Clocks(), own.Clocks(), func(a, b model.Clock) bool { return a.Rule == b.Rule && slices.Equal(a.Args, b.Args) }) {
			t.Errorf("%s: got the clocks %v, want %v", faults, restricted.Clocks(), own.Clocks())
		}
	}
	for _, faults := range []string{"pause", "pause=2", "loss=1"} {
		if _, _, ok := murphi.WithFaults(all.Tree, all.Settings, mustFaults(t, faults)); ok {
			t.Errorf("%s has a budget that the model lacks", faults)
		}
	}
}

// Each program leaves values in the cache that may be wrong for the next.
func TestSharedValuesGiveTheSameCode(t *testing.T) {
	all, _ := workload{file: "ttl.murphi", params: "guard=reject-lower", faults: "crash,loss,restart"}.search(t, 1)
	values := new(ValueCache)
	for _, faults := range []string{"none", "loss", "crash,loss,restart"} {
		m, _, _ := murphi.WithFaults(all.Tree, all.Settings, mustFaults(t, faults))
		for _, opt := range []Options{{Properties: []string{"no-stale-write"}}, {}, {Symmetry: Off}, {Ranks: Off}, {Generic: true}} {
			own, err := Compile(m, opt)
			if err != nil {
				t.Fatal(err)
			}
			opt.Values = values
			sharing, err := Compile(m, opt)
			if err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(sharing.main.code, own.main.code) {
				t.Errorf("%s, %+v: the code differs", faults, opt)
			}
		}
	}
}
