package ticks

import (
	"fmt"
	"math"
	"math/big"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Bounds are those of a rule's delay, in ticks. The clocks of the rule matter unless
// both bounds say nothing.
type Bounds struct {
	earliest, latest uint32
	forced           bool // there is a latest bound
}

func (b Bounds) matter() bool { return b.forced || b.earliest > 0 }

// most is the value from which on nothing changes any more.
func (b Bounds) most() uint32 {
	if b.forced {
		return max(b.earliest, b.latest)
	}
	return b.earliest
}

func boundsInTicks(rule *syntax.Rule, d murphi.Delay, tick *big.Rat) (b Bounds, err error) {
	round := func(bound *big.Rat, up bool) uint32 {
		q := new(big.Rat).Quo(bound, tick)
		n, rest := new(big.Int).QuoRem(q.Num(), q.Denom(), new(big.Int))
		if up && rest.Sign() > 0 {
			n.Add(n, big.NewInt(1))
		}
		if n.Sign() < 0 {
			return 0
		}
		if n.Cmp(big.NewInt(math.MaxInt32)) > 0 {
			err = fmt.Errorf("rule %s: %s ns are more than %d ticks of %s ns", rule.Title, bound.RatString(), math.MaxInt32, tick.RatString())
			return 0
		}
		return uint32(n.Int64())
	}
	b.earliest = round(d.Earliest, false)
	if d.Latest != nil {
		b.forced, b.latest = true, round(d.Latest, true)
	}
	return b, err
}

// BoundsOf returns the bounds of each rule. Earliest ones are rounded down to the tick, and latest ones up.
// The delays and the tick are in nanoseconds.
func BoundsOf(m *syntax.Model, delay func(*syntax.Rule) murphi.Delay, tick *big.Rat) ([]Bounds, error) {
	var all []Bounds
	for _, rule := range m.Rules {
		b, err := boundsInTicks(rule, delay(rule), tick)
		if err != nil {
			return nil, err
		}
		all = append(all, b)
	}
	return all, nil
}
