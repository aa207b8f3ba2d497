package subject

import (
	"maps"

	"lockcheck/specs"
)

// OptionFor returns the product's option that sets a flag and changes nothing else in the check.
// Redisson's leaseTime, for example, also turns renewal off. Of several such options it takes the
// one that implies most, and without any it returns the flag itself.
func OptionFor(p *Config, flag string) specs.Option {
	current := Merged(Merged(p.Values(), p.Entry.Durations), p.Request.Params) // with formulas as written
	best := specs.Option{Name: flag, Flag: flag}
	mostImplied := -1
	for _, option := range p.Entry.Options() {
		if option.Flag != flag || len(option.Sets) <= mostImplied {
			continue
		}
		changesNothingElse := maps.Equal(Merged(current, option.Sets), current)
		if changesNothingElse {
			best = option
			mostImplied = len(option.Sets)
		}
	}
	return best
}
