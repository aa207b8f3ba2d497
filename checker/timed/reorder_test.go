package timed

import (
	"math/rand/v2"
	"reflect"
	"testing"
	"testing/fstest"

	"lockcheck/model/interpreter"
	"lockcheck/model/interpreter/retell"
	"lockcheck/model/murphi"
	"lockcheck/model/vm"
)

// A reordered random walk keeps its length and meets all time bounds.
func TestReorderedWalksMeetTheirBounds(t *testing.T) {
	const length = 8
	models := usualModels()
	changed := 0
	for seed := range uint64(models) {
		text, list := randomTimed(seed)
		faults, err := murphi.ParseFaults(list)
		if err != nil {
			t.Fatal(err)
		}
		p, ds := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", vm.Options{Faults: faults, Bounded: true})
		if ds.HasErrors() {
			continue
		}
		start, err := interpreter.StartStep(p.Tree, 0, true)
		if err != nil {
			t.Fatal(err)
		}
		walk, err := interpreter.NewWalk(p.Tree, start, true)
		if err != nil {
			t.Fatal(err)
		}
		random := rand.New(rand.NewPCG(seed, 0))
		for steps := walk.Enabled(); len(steps) > 0 && walk.Len() < length; steps = walk.Enabled() {
			if err := walk.Take(steps[random.IntN(len(steps))]); err != nil {
				t.Fatal(err)
			}
		}
		steps, times, ok := retell.Reorder(walk.Run(), nil, p.Settings.Delay)
		if !ok {
			continue
		}
		run, err := interpreter.Rerun(p.Tree, start, steps, true)
		if err == nil {
			err = run.CheckTimes(p.Settings.Delay, times)
		}
		if err != nil || len(steps) != walk.Len() {
			t.Fatalf("seed %d: %d of %d steps: %v\n%s", seed, len(steps), walk.Len(), err, text)
		}
		if !reflect.DeepEqual(steps, walk.Steps()) && times[len(times)-1].Sign() > 0 {
			changed++
		}
	}
	if changed < models/10 {
		t.Errorf("only %d walks that take time were reordered", changed)
	}
}
