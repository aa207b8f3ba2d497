package availability

import (
	"math/big"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
	"lockcheck/specs"
)

// This file finds the settings that shorten a takeover. A formula can mention a setting that
// does not move it, as in max(TTL, 300s), so each one is tried with lower values.

// shortenings returns what shortens the waits of a product, the lease first. loop is the figure
// of its loop model, if it has one.
func (v *Survey) shortenings(p *Product, loop report.Wait) (all []report.Shortening) {
	lease := specs.Shortening{Lower: []string{p.config.FlagOf("lease")}}
	for _, d := range append([]specs.Shortening{lease}, p.config.Entry.Takeover.Shorten...) {
		s := report.Shortening{Option: d.Option, Price: d.Price}
		if length, err := p.length(d.To); err == nil {
			s.To = text(length)
		}
		var options []string
		for _, stop := range report.Stops() {
			w, _ := p.wait(stop, loop)
			if !p.applies(d.Case, stop) || s.To != "" && w.Longest != "" && parse(s.To) >= parse(w.Longest) {
				continue
			}
			helps := d.Lower == nil
			for _, name := range d.Lower {
				if !v.cuts(p, name, stop, w) {
					continue
				}
				helps = true
				if option := limits.OptionFor(v.lock, name).Name; !slices.Contains(options, option) {
					options = append(options, option)
				}
			}
			if helps {
				s.After = append(s.After, stop)
			}
		}
		if s.Lowers = options; options != nil && d.Price != "" {
			s.Option = "a lower "
		}
		if s.Option += strings.Join(options, " and "); s.After != nil {
			all = append(all, s)
		}
	}
	return all
}

// cuts reports whether lowering one flag or option shortens w, the wait after a stop. Any gain
// counts for the lease. Another setting must save a tenth, to be worth its price.
func (v *Survey) cuts(p *Product, name string, stop report.Stop, w report.Wait) bool {
	target := parse(w.Longest) - resolution
	if name != p.config.FlagOf("lease") {
		target -= target / 10
	}
	if target < 0 || p.values[identifier(name)] == nil {
		return false
	}
	// A cap on the setting can hide a small step, and the product can refuse a large one.
	return slices.ContainsFunc([]float64{0.5, 0.1, 0.01, 0.9}, func(factor float64) bool {
		q, err := p.scaled(name, factor)
		if err != nil {
			return false
		} else if w.Shortest != "" { // only a loop model gives a range
			return v.FailsOver(q, target) == sweep.Safe
		}
		lower, _ := q.wait(stop, report.Wait{})
		return lower.Longest != "" && parse(lower.Longest) <= target
	})
}

// scaled returns the product with one flag or option multiplied by factor. The result is never
// zero, which often turns a setting off.
func (p *Product) scaled(name string, factor float64) (*Product, error) {
	value, _ := p.values[identifier(name)].Float64()
	d := max(time.Duration(value*factor).Truncate(resolution), resolution)
	if _, err := strconv.Atoi(p.options[name]); err == nil { // a count
		return p.With(p.settings, map[string]string{name: strconv.Itoa(max(int(value*factor), 1))})
	} else if p.options[name] != "" {
		return p.With(p.settings, map[string]string{name: text(d)})
	}
	settings, err := p.settings.WithDurations(p.config.Model, map[string]*big.Rat{name: nanoseconds(d)})
	if err != nil {
		return nil, err
	}
	return p.With(settings, nil)
}
