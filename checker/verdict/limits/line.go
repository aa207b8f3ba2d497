package limits

import (
	"math"
	"math/big"
	"time"

	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

// line is a sequence of values of one duration: first + i*step.
type line struct {
	*Oracle
	flag        string
	first, step *big.Rat
	known       map[int]sweep.Answer // verdicts that need no check
}

// lineOf returns the values of d from zero in default steps, and the index of the last one to try.
// For a time, that is twice the lease, or enough whole days to outlast all the lock's durations
// in a row, whichever is more.
func (o *Oracle) lineOf(d murphi.DurationSetting) (l *line, last int) {
	l = &line{Oracle: o, flag: d.Flag, first: new(big.Rat), step: defaultStep[d.Dimension]}
	end, _ := l.index(defaultEnd[d.Dimension])
	if d.Dimension != murphi.TimeSpan {
		return l, end
	}

	total := new(big.Rat)
	leaseSteps := 0
	for _, other := range o.Settings.Durations {
		_, boundsFault := o.BoundedFault(other.Flag)
		if other.Dimension == murphi.TimeSpan && !boundsFault {
			total.Add(total, other.Value)
		}
		if other.Flag == o.FlagOf("lease") {
			leaseSteps, _ = l.index(other.Value)
		}
	}

	totalSteps, _ := l.index(total)
	days := totalSteps/end + 1 // the default end is one day
	return l, max(2*leaseSteps, days*end)
}

// A flip is where the verdict changes among the valid values, whose indexes run from lo to hi.
type flip struct {
	sweep.Flip
	lo, hi int
}

// find returns where the verdict flips among the valid values from index first to last, starting
// at near. grows says that a larger value is never safer. repeats says that the duration bounds a
// fault that may occur any number of times.
func (l *line) find(how sweep.Strategy, first, near, last int, grows, repeats bool) flip {
	lo, hi := sweep.Ends(first, last, near, l.valid)

	// Many short faults make for the deepest searches. If even the smallest value is unsafe,
	// trying that first avoids them.
	if repeats {
		smallest := l.verdict(lo)
		l.remember(lo, smallest)
		if smallest == sweep.Unsafe {
			near = lo
		}
	}
	return flip{how.Search(lo, hi, near, grows, l.verdict), lo, hi}
}

// remember records the verdict for value i, so that it is not checked again.
func (l *line) remember(i int, a sweep.Answer) {
	if l.known == nil {
		l.known = map[int]sweep.Answer{}
	}
	l.known[i] = a
}

func (l *line) value(i int) *big.Rat {
	v := new(big.Rat).SetInt64(int64(i))
	return v.Mul(v, l.step).Add(v, l.first)
}

// at returns value i by its flag, as an oracle takes durations.
func (l *line) at(i int) map[string]*big.Rat { return map[string]*big.Rat{l.flag: l.value(i)} }

// index returns the greatest i whose value is at most v, or false on overflow.
func (l *line) index(v *big.Rat) (int, bool) {
	q := new(big.Rat).Sub(v, l.first)
	q.Quo(q, l.step)
	i := new(big.Int).Div(q.Num(), q.Denom()) // rounds down
	const most = math.MaxInt / 4
	if i.CmpAbs(big.NewInt(most)) > 0 {
		return most, false
	}
	return int(i.Int64()), true
}

// is reports whether value i is exactly v, so that the verdict for v holds for it.
func (l *line) is(i int, v *big.Rat) bool { return l.value(i).Cmp(v) == 0 }

// verdict checks the lock with value i, unless the verdict is known.
func (l *line) verdict(i int) sweep.Answer {
	if a, ok := l.known[i]; ok {
		return a
	}
	return l.At(l.at(i), l.properties...)
}

// valid reports whether the model accepts value i together with the other durations.
func (l *line) valid(i int) bool { return l.invalid(i) == nil }

// invalid returns the reason if value i is refused.
func (l *line) invalid(i int) error { return l.Invalid(l.at(i)) }

// The default resolution and upper end of a sweep.
var (
	defaultStep = map[murphi.Dimension]*big.Rat{
		murphi.TimeSpan:   new(big.Rat).SetInt64(int64(time.Millisecond)),
		murphi.Percentage: big.NewRat(1, 10_000),
	}
	defaultEnd = map[murphi.Dimension]*big.Rat{
		murphi.TimeSpan:   new(big.Rat).SetInt64(int64(24 * time.Hour)),
		murphi.Percentage: big.NewRat(9_999, 10_000),
	}
)
