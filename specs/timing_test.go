package specs

import (
	"fmt"
	"io/fs"
	"math"
	"math/big"
	"strings"
	"testing"

	"lockcheck/checker/engine"
	"lockcheck/checker/timed"
	"lockcheck/model/effort"
	"lockcheck/model/interpreter/oracle"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// seconds are the values of durations that a formula speaks of, by flag; those
// that it does not name keep their defaults.
type seconds map[string]int64

// formula is a claim about a spec: with these parameters and faults, and
// whatever the durations within their bounds, the property can be violated
// exactly if unsafe says so.
type formula struct {
	spec     string
	params   string // FLAG=VALUE, separated by spaces
	faults   string
	property string // no-stale-write if empty
	ranges   string // FLAG=FROM..TO in seconds
	ticks    bool   // unit ticks, which are slow, confirm the first change to unsafe
	unsafe   func(s seconds) bool
}

// TestFormulas compares each formula with the checker on both sides of a
// threshold, or at the level exhaustive for all valid values of its durations.
func TestFormulas(t *testing.T) {
	name := func(f formula) string {
		return strings.TrimSpace(strings.Join([]string{f.spec, f.params, f.faults, f.property}, " "))
	}
	for _, f := range effort.NamedRows(t, formulas, name, "ttl renew=0.5s pause=1", "ttl renew=0.5s max-pause=0s delay=1", "zkqueue session-timeout=20s pause=1") {
		t.Run(name(f), func(t *testing.T) {
			t.Parallel()
			f.check(t)
		})
	}
}

func (f formula) check(t *testing.T) {
	if testing.Short() && !f.ticks {
		t.Skip("short")
	}
	if f.property == "" {
		f.property = "no-stale-write"
	}
	m, settings := f.configured(t, Files())
	program, err := vm.Compile(m, vm.Options{Properties: []string{f.property}, Bounded: true})
	if err != nil {
		t.Fatal(err)
	}
	zones := timed.NewGraph(program, engine.Options{Tree: m, Ranks: true, First: true})
	ticks := oracle.NewTicks(m, true, []string{f.property})
	byTicks := func(s murphi.Settings) bool {
		r, err := ticks.Check(s.Delay, big.NewRat(1e9, 1), 0)
		if err != nil || !r.Complete || r.Unsound || r.TopBit {
			t.Fatal(err, r)
		}
		return r.Properties[0].Decision == oracle.Violated
	}
	with := func(s seconds) (murphi.Settings, error) {
		values := map[string]*big.Rat{}
		for flag, n := range s {
			values[flag] = big.NewRat(n*1e9, 1)
		}
		return settings.WithDurations(m, values)
	}
	points := combinations(f.ranges)
	exhaustive := effort.Includes(t, effort.Exhaustive)
	if !exhaustive {
		points = f.threshold(points, func(s seconds) bool { _, err := with(s); return err == nil })
	}
	var before *murphi.Settings // the last value, if it is safe and none was unsafe
	safe, flipped := 0, !f.ticks || !exhaustive
	for _, s := range points {
		settled, err := with(s)
		if err != nil {
			continue
		}
		unsafe, limit, err := zones.Unsafe(t.Context(), settled.Delay, f.property)
		if err != nil || limit != nil {
			t.Fatal(err, limit)
		}
		if unsafe != f.unsafe(s) {
			t.Errorf("%v: unsafe is %v, not %v", s, unsafe, f.unsafe(s))
		}
		if !unsafe {
			safe++
			before = &settled
		} else if !flipped && before != nil {
			flipped = true
			if byTicks(*before) || !byTicks(settled) {
				t.Errorf("%v is not the first that is unsafe by ticks", s)
			}
		}
	}
	if safe == 0 {
		t.Error("no value is safe")
	}
}

// threshold returns two valid neighbours between which the formula changes,
// preferring those in which every duration counts because none is zero. If it
// never changes, threshold returns the last valid point.
func (f formula) threshold(points []seconds, valid func(seconds) bool) []seconds {
	var best []seconds
	fewest := math.MaxInt
	for i := len(points) - 1; i > 0; i-- {
		a, b := points[i-1], points[i]
		if best == nil && valid(b) {
			best = []seconds{b}
		}
		zeros, changed := 0, 0
		for flag, n := range b {
			if n == 0 {
				zeros++
			}
			if n != a[flag] {
				changed++
			}
		}
		if zeros < fewest && changed == 1 && f.unsafe(a) != f.unsafe(b) && valid(a) && valid(b) {
			best, fewest = []seconds{a, b}, zeros
		}
	}
	return best
}

// configured returns the spec of the formula under its parameters and faults.
func (f formula) configured(t *testing.T, files fs.FS) (*syntax.Model, murphi.Settings) {
	params := map[string]string{}
	for _, word := range strings.Fields(f.params) {
		flag, value, _ := strings.Cut(word, "=")
		params[flag] = value
	}
	faults, err := murphi.ParseFaults(f.faults)
	if err != nil {
		t.Fatal(err)
	}
	m, diags := murphi.Load(files, f.spec+".murphi")
	if err := diags.Err(); err != nil {
		t.Fatal(err)
	}
	settings, diags := murphi.Configure(m, murphi.Config{Params: params, Faults: faults, Bounded: true})
	if err := diags.Err(); err != nil {
		t.Fatal(err)
	}
	if err := murphi.Check(m, murphi.CheckOptions{Symmetry: true}).Err(); err != nil {
		t.Fatal(err)
	}
	return m, settings
}

// combinations returns all values within ranges.
func combinations(ranges string) []seconds {
	all := []seconds{{}}
	for _, word := range strings.Fields(ranges) {
		flag, bounds, _ := strings.Cut(word, "=")
		var from, to int64
		if _, err := fmt.Sscanf(bounds, "%d..%d", &from, &to); err != nil {
			panic(err)
		}
		var longer []seconds
		for _, s := range all {
			for n := from; n <= to; n++ {
				more := seconds{flag: n}
				for k, v := range s {
					more[k] = v
				}
				longer = append(longer, more)
			}
		}
		all = longer
	}
	return all
}
