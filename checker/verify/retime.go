package verify

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"lockcheck/checker/internal/subject"
	"lockcheck/model/murphi"
)

// Retime returns a plan whose request sets these durations, by flag, instead of
// those that p's sets. It is usually much cheaper than [Target.Plan], because it
// shares p's model and, if p is compiled, its system.
func (p *Plan) Retime(durations map[string]string) (*Plan, error) {
	params := subject.Merged(p.Request.Params, durations)
	for _, d := range p.Settings.Durations {
		if _, ok := durations[d.Flag]; !ok {
			delete(params, d.Flag)
		}
	}
	s, ok := p.retimedSettings(durations)
	q := p.withSettings(s, params)
	if !ok {
		return p.Target.Plan(q.Request)
	}
	return q, nil
}

// retimedSettings reports false if the durations are invalid, or if a variant or
// a change of formula requires configuring the model again.
func (p *Plan) retimedSettings(durations map[string]string) (s murphi.Settings, ok bool) {
	defaults := p.Target.entry().Durations
	before, after := subject.Merged(defaults, p.Request.Params), subject.Merged(defaults, durations)
	s = p.Settings
	s.Durations = slices.Clone(s.Durations)
	values, handled := map[string]*big.Rat{}, 0
	for i, d := range s.Durations {
		s.Durations[i].Given = false
		if _, err := d.Parse(cmp.Or(before[d.Flag], "0")); err != nil { // a formula
			if before[d.Flag] != after[d.Flag] {
				return s, false
			}
			handled++
		} else if v, err := d.Parse(after[d.Flag]); err == nil {
			values[d.Flag] = v
			handled++
		}
	}
	s, err := s.WithDurations(p.Model, values)
	for i, d := range s.Durations {
		// Keep the spelling of a literal: "90s", not "1m30s".
		text := strings.ReplaceAll(cmp.Or(after[d.Flag], d.Ann.Default.String()), " ", "")
		if _, err := d.Parse(text); err != nil || strings.HasSuffix(text, "0") {
			text = d.Dimension.Text(d.Value)
		}
		s.Durations[i].Text = text
	}
	return s, err == nil && handled == len(after) && p.Request.Variant == "" && p.Request.singleFaults() == nil
}
