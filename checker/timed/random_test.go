package timed

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/big"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/model/effort"
	"lockcheck/model/grammar"
	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

var (
	modelsSeed = flag.Uint64("models.seed", 1, "seed of the first random model")
	modelsSets = flag.Int("models.n", 0, "how many random models to compare, in place of the level's number")
)

// mostModelStates bounds both searches; models with more are passed over.
const mostModelStates = 5_000

// halfSecond is the tick in ns: all delays of random models are whole ones.
const halfSecond = 500_000_000

// TestRandomModels: on random models, too, zones, with symmetry and without it,
// find what unit ticks find. A model is seen again with
// go test ./checker/timed -run RandomModels -models.seed N -models.n 1.
func TestRandomModels(t *testing.T) {
	t.Logf("seeds %d to %d", *modelsSeed, *modelsSeed+uint64(modelCount())-1)
	count := map[string]int{}
	for seed := *modelsSeed; seed < *modelsSeed+uint64(modelCount()); seed++ {
		text, faults := randomTimed(seed)
		outcome, err := compareWithTicks(t, text, faults, halfSecond, mostModelStates)
		if err != nil {
			t.Errorf("seed %d, faults %s: %v\n%s", seed, faults, err, text)
		}
		count[outcome]++
	}
	t.Logf("%v", count)
	if n := modelCount(); n >= 100 && (count["safe"] < n/10 || count["unsafe"] < n/5 || count["mistake"] > n/5 || count["refused"] > n/10) {
		t.Errorf("the generator makes too much of one kind: %v", count)
	}
}

// TestGrammarModels is TestRandomModels for models that use every construct.
func TestGrammarModels(t *testing.T) {
	count := map[string]int{}
	for seed := *modelsSeed; seed < *modelsSeed+uint64(modelCount()); seed++ {
		text := grammar.Model(seed, grammar.Options{Timed: true})
		outcome, err := compareWithTicks(t, text, "none", 2*halfSecond, 300)
		if err != nil && outcome != "refused" {
			t.Errorf("seed %d: %v\n%s", seed, err, text)
		}
		count[outcome]++
	}
	if t.Log(count); min(count["safe"], count["unsafe"]) < modelCount()/20 {
		t.Error("the models are one-sided")
	}
}

// compareWithTicks returns what came out, and what is wrong.
func compareWithTicks(t *testing.T, text, list string, tick int64, tickStates int) (string, error) {
	faults, err := murphi.ParseFaults(list)
	if err != nil {
		return "", err
	}
	var results [3]*checker.Result
	var want *oracle.TickResult
	stopsTime := false
	for i, symmetry := range []vm.Switch{vm.Off, vm.On, vm.Off} {
		p, ds := vm.Load(fstest.MapFS{"m": {Data: []byte(text)}}, "m", vm.Options{Faults: faults, Bounded: true, Symmetry: symmetry})
		if ds.HasErrors() {
			return "refused", refusal(ds.Err())
		}
		g := NewGraph(p, engine.Options{Tree: p.Tree, Ranks: true, MaxStates: mostModelStates})
		g.alwaysLookAhead = i == 2
		if i == 1 {
			g.batch = 5 // so that the batch engine runs
		}
		if want == nil {
			ticks := oracle.NewTicks(p.Tree, true, nil)
			want, err = ticks.Check(p.Settings.Delay, big.NewRat(tick, 1), tickStates)
			if err != nil {
				return "", err
			}
			if !want.Complete {
				return "too many states", nil
			}
			if !slices.ContainsFunc(want.Properties, func(p oracle.Property) bool { return p.Decision == oracle.Violated }) {
				stopsTime, _ = ticks.StopsTime(p.Settings.Delay, big.NewRat(tick, 1), tickStates) // Check took the same options
			}
		}
		r, err := g.Check(t.Context(), p.Settings.Delay)
		if spec := (*checker.SpecError)(nil); errors.As(err, &spec) && want.Unsound {
			return "mistake", nil
		}
		if stopsTime && IsTimelock(err) {
			return "timelock", nil
		}
		if err != nil || want.Unsound {
			return "", fmt.Errorf("symmetry %v: %v, a mistake by ticks: %t", symmetry, err, want.Unsound)
		}
		if r.Limit != nil {
			return "too many states", nil
		}
		if stopsTime {
			return "", fmt.Errorf("symmetry %v: time stops by ticks, but not by zones", symmetry)
		}
		if g, w := timedAnswer(r), tickAnswer(want); !maps.Equal(g, w) {
			return "", fmt.Errorf("symmetry %v:\nzones %v\nticks %v", symmetry, g, w)
		}
		if symmetry == vm.Off && r.States != int64(want.ModelStates) {
			return "", fmt.Errorf("%d states by zones, %d by ticks", r.States, want.ModelStates)
		}
		unsafe, limit, err := g.Unsafe(t.Context(), p.Settings.Delay)
		if unsafe != (r.Verdict == checker.Unsafe) || limit != nil || err != nil {
			return "", fmt.Errorf("symmetry %v: %s, but unsafe %t, %v, %v", symmetry, r.Verdict, unsafe, limit, err)
		}
		results[i] = r
		if err := compareTuning(t, g, p.Settings.Delay, r); err != nil {
			return "", fmt.Errorf("symmetry %v: %w", symmetry, err)
		}
		if symmetry == vm.On {
			if err := compareLimits(t, g, p.Settings.Delay, r, tickAnswer(want)); err != nil {
				return "", err
			}
		}
	}
	if off, on := answer(results[0]), answer(results[1]); off != on {
		return "", fmt.Errorf("without symmetry %s\nwith symmetry    %s", off, on)
	}
	if plain, ahead := answer(results[0]), answer(results[2]); plain != ahead {
		return "", fmt.Errorf("without lookahead %s\nwith lookahead    %s", plain, ahead)
	}
	return results[0].Verdict.String(), nil
}

// compareTuning checks that the whole result is the same with other workers, batches
// and cache size, on a graph that was first used for delays of other kinds.
func compareTuning(t *testing.T, g *Graph, delays Delays, want *checker.Result) error {
	opt := g.opt
	opt.Workers = 3
	other := NewGraph(g.sys, opt)
	other.tuning = tuning{batch: 1, leastSweep: 0, alwaysLookAhead: g.alwaysLookAhead}
	if want.States%2 == 0 {
		latest := []*big.Rat{nil, new(big.Rat)}[want.States/2%2]
		_, _, _ = other.Unsafe(t.Context(), func(*syntax.Rule) murphi.Delay { return murphi.Delay{Earliest: new(big.Rat), Latest: latest} })
	}
	got, err := other.Check(t.Context(), delays)
	if err != nil || !reflect.DeepEqual(got, want) {
		return fmt.Errorf("with tiny sizes: %+v, %w\nwant %+v", got, err, want)
	}
	return nil
}

// refusal is why a model was refused, unless such reasons are expected.

func refusal(err error) error {
	if strings.Contains(err.Error(), "ordinal") {
		return nil
	}
	return err
}

func TestCoverStatementsOutsideRuleBodies(t *testing.T) {
	const text = `var x: boolean;
		function never(): boolean; begin cover true "guard"; return false; end;
		startstate x := false; cover true "start"; end;
		rule "Never" --! delay [1s, 2s]
		  never() ==> x := true; end;`
	if outcome, err := compareWithTicks(t, text, "none", halfSecond, mostModelStates); outcome != "safe" {
		t.Error(outcome, err)
	}
}

func usualModels() int { return effort.Size(60, 60, 400, 2_000) }

func modelCount() int { return cmp.Or(*modelsSets, usualModels()) }
