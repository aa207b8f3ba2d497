package availability

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/specs"
)

// This file finds the settings that shorten a takeover. A formula can mention a setting that
// does not move it, as in max(TTL, 300s), so each one is tried with lower values.

// shortenings returns what shortens the waits of a product, the lease first. loop is the figure
// of its loop model, if it has one.
func (v *Survey) shortenings(p *Product, loop report.Wait) (all []report.Shortening) {
	lease := specs.Shortening{Lower: []string{p.config.FlagOf("lease")}}
	for _, candidate := range append([]specs.Shortening{lease}, p.config.Entry.Takeover.Shorten...) {
		if s := v.tryShortening(p, candidate, loop); s.After != nil {
			all = append(all, s)
		}
	}
	return all
}

// tryShortening finds the stops after which a candidate shortens the wait, and lists them in
// After. A candidate either sets an option, or lowers settings that the product already has.
func (v *Survey) tryShortening(p *Product, candidate specs.Shortening, loop report.Wait) report.Shortening {
	s := report.Shortening{Option: candidate.Option, Price: candidate.Price}
	if length, err := p.length(candidate.To); err == nil {
		s.To = formatDuration(length)
	}

	for _, stop := range report.Stops() {
		w, _ := p.wait(stop, loop)
		alreadyAsShort := s.To != "" && w.Longest != "" && durationOrZero(w.Longest) <= durationOrZero(s.To)
		if alreadyAsShort || !p.applies(candidate.Case, stop) {
			continue
		}

		helps := candidate.Lower == nil // for an option to set, we rely on the catalogue
		for _, name := range candidate.Lower {
			if !v.loweringShortens(p, name, stop, w) {
				continue
			}
			helps = true
			if option := subject.OptionFor(&v.lock.Config, name).Name; !slices.Contains(s.Lowers, option) {
				s.Lowers = append(s.Lowers, option)
			}
		}
		if helps {
			s.After = append(s.After, stop)
		}
	}

	if s.Lowers != nil && candidate.Price != "" {
		s.Option = "a lower "
	}
	s.Option += strings.Join(s.Lowers, " and ")
	return s
}

// loweringShortens reports whether lowering one flag or option shortens w, the wait after a stop.
// Any gain counts for the lease. Another setting must save a tenth, to be worth its price.
func (v *Survey) loweringShortens(p *Product, name string, stop report.Stop, w report.Wait) bool {
	target := durationOrZero(w.Longest) - resolution
	if name != p.config.FlagOf("lease") {
		target -= target / 10
	}
	if target < 0 || p.values[identifier(name)] == nil {
		return false
	}

	// A cap on the setting can hide a small step, and the product can reject a large one.
	return slices.ContainsFunc([]float64{0.5, 0.1, 0.01, 0.9}, func(factor float64) bool {
		lowered, err := p.scaled(name, factor)
		if err != nil {
			return false
		}
		if w.Shortest != "" { // only a loop model gives a range
			return v.FailsOver(lowered, target) == sweep.Safe
		}
		after, _ := lowered.wait(stop, report.Wait{})
		return after.Longest != "" && durationOrZero(after.Longest) <= target
	})
}

// scaled returns the product with one flag or option multiplied by factor. The result is never
// zero, which often turns a setting off.
func (p *Product) scaled(name string, factor float64) (*Product, error) {
	value, _ := p.values[identifier(name)].Float64()
	value *= factor
	if _, err := strconv.Atoi(p.options[name]); err == nil {
		count := max(int(value), 1)
		return p.With(p.settings, map[string]string{name: strconv.Itoa(count)})
	}

	length := max(time.Duration(value).Truncate(resolution), resolution)
	if p.options[name] != "" {
		return p.With(p.settings, map[string]string{name: formatDuration(length)})
	}
	settings, err := p.settings.WithDurations(p.config.Model, map[string]*big.Rat{name: nanoseconds(length)})
	if err != nil {
		return nil, err
	}
	return p.With(settings, nil)
}
