package murphi

import (
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"

	"lockcheck/model/murphi/syntax"
)

// Parse reads a value of the duration from a command line, as --FLAG: its
// error names that flag.
func (d DurationInfo) Parse(text string) (*big.Rat, error) {
	v, problem, _ := d.parse(text)
	if problem != "" {
		return nil, errors.New(problem)
	}
	return v, nil
}

// Text writes a value of that dimension as people write it: nanoseconds as in
// 1m30s, a fraction as in 1%. One that needs more digits than can be read is
// "about" what is written.
func (d Dimension) Text(v *big.Rat) string { return quantityText(v, d) }

// WithDurations settles anew the durations of a model that Configure made s
// of: those in values, by flag, instead of what they were; what was given
// stays, and derived defaults follow. Nothing else of s or of the model
// changes, so what was compiled of it still holds. The error is one line and
// says why the values make no sense.
func (s Settings) WithDurations(m *syntax.Model, values map[string]*big.Rat) (Settings, error) {
	t := newTiming(m)
	if len(t.diags) > 0 {
		return s, errors.New(t.diags[0].Message)
	}
	given := map[string]*big.Rat{}
	again := s
	again.Durations = slices.Clone(s.Durations)
	known := map[string]bool{}
	for i := range again.Durations {
		d := &again.Durations[i]
		known[d.Flag] = true
		if v := values[d.Flag]; v != nil {
			if problem := outside(v, d.Dimension); problem != "" {
				return s, fmt.Errorf("--%s: %s %s", d.Flag, quantityText(v, d.Dimension), problem)
			}
			d.Given, d.Value = true, v
		}
		if d.Given {
			given[d.Ann.Name] = d.Value
		}
	}
	for _, flag := range slices.Sorted(maps.Keys(values)) {
		if !known[flag] {
			return s, fmt.Errorf("there is no duration --%s", flag)
		}
	}
	settled, err := t.settle(given)
	if err != nil {
		return s, err
	}
	again.delays = settled.delays
	for i := range again.Durations {
		d := &again.Durations[i]
		v := settled.values[d.Ann.Name]
		if values[d.Flag] != nil || v.Cmp(s.Durations[i].Value) != 0 {
			d.Value, d.Text = v, quantityText(v, d.Dimension)
		}
	}
	return again, nil
}

// Retime returns the settings that [Configure] would give for cfg. m must have been
// configured with s, from a Config that differs at most in faults and in durations that are
// plain values. The model is not modified. Retime reports false if the durations are invalid.
func Retime(m *syntax.Model, s Settings, cfg Config) (Settings, bool) {
	c := &configurer{model: m, settings: s}
	c.settings.Durations = nil
	params := maps.Clone(c.withVariant(cfg))
	for _, d := range Durations(m) {
		if text, given := params[d.Flag]; given {
			if _, err := d.Parse(text); err != nil { // a formula, which the model has already
				delete(params, d.Flag)
			}
		}
	}
	c.setDurations(params)
	return c.settings, !c.diags.HasErrors()
}
