package grammar

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"testing/fstest"

	"lockcheck/checker/engine"
	"lockcheck/checker/engine/crosscheck"
	"lockcheck/model/effort"
	"lockcheck/model/vm"
)

var (
	firstSeed = flag.Uint64("random.seed", 1, "seed of the first random model")
	seedCount = flag.Uint64("random.n", 0, "number of random models; 0 means as many as the test needs")
)

// eachSeed runs a test on n seeds, or on those that the flags select, and counts its
// outcomes. At least a third must be the wanted one.
func eachSeed(t *testing.T, n uint64, wanted string, test func(seed uint64) string) {
	if *seedCount > 0 {
		n = *seedCount
	} else {
		n = effort.Size(n/30, n/10, n/4, n)
	}
	outcomes := map[string]uint64{}
	for i := range n {
		outcomes[test(*firstSeed+i)]++
	}
	if t.Log(outcomes); *seedCount == 0 && outcomes[wanted] < n/3 {
		t.Errorf("too few models were %s", wanted)
	}
}

func load(text string, opt vm.Options) (*vm.Program, error) {
	p, diags := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", opt)
	return p, diags.Err()
}

const stepModels = 3000

func stepOptions(seed uint64) Options { return Options{Timed: seed%8 == 0, Fair: seed%16 == 1} }

// TestStepsAgree compares single steps, so that one run-time error does not hide
// another as it does in the verdict of a search.
func TestStepsAgree(t *testing.T) {
	eachSeed(t, stepModels, "symmetric", func(seed uint64) string {
		text := Model(seed, stepOptions(seed))
		p, err := load(text, vm.Options{Bounded: stepOptions(seed).Timed})
		if err != nil {
			return "refused"
		}
		other := []vm.Options{{Generic: true}, {Ranks: vm.Off}, {Symmetry: vm.Off}, {Symmetry: vm.Off, Ranks: vm.Off, Generic: true}, {Symmetry: vm.Off, Ranks: vm.Off}}[seed%5]
		q, err := vm.Compile(p.Tree, other)
		if err == nil {
			_, err = crosscheck.Reachable(q, other.Ranks == vm.On, 10_000)
		}
		if err != nil {
			t.Errorf("seed %d, options %d: %v\n%s", seed, seed%5, err, text)
		} else if _, err := crosscheck.Reachable(p, true, 25_000); err != nil {
			t.Errorf("seed %d: %v\n%s", seed, err, text)
		}
		if p.PermSize() == 0 {
			return "asymmetric"
		}
		return "symmetric"
	})
}

func TestRewritesKeepTheResult(t *testing.T) {
	result := func(text string) string {
		// A rewrite may change what the symmetry analysis can prove, and so the counts.
		p, err := load(text, vm.Options{Symmetry: vm.Off})
		if err != nil {
			return "refused"
		}
		r, err := engine.Check(t.Context(), p, engine.Options{Tree: p.Tree, Ranks: true, MaxStates: 200, Workers: 1})
		if err != nil {
			return fmt.Sprintf("%T", err)
		}
		var properties []string
		for _, q := range r.Properties {
			properties = append(properties, fmt.Sprint(q.Name, " ", q.Decision, q.Depth))
		}
		slices.Sort(properties)
		return fmt.Sprint(r.Verdict, r.States, r.Transitions, properties)
	}
	eachSeed(t, 200, "compared", func(seed uint64) string {
		want := result(Model(seed, Options{}))
		if want == "refused" {
			return want
		}
		for _, rewrite := range []Rewrite{IntroduceAlias, ExtractFunction, Reorder} {
			text := Model(seed, Options{Rewrite: rewrite})
			if got := result(text); got != want {
				t.Errorf("seed %d, rewrite %d: %s, want %s\n%s", seed, rewrite, got, want, text)
			}
		}
		return "compared"
	})
}
