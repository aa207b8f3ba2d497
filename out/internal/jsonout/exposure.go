package jsonout

import (
	"cmp"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
)

type (
	jsonExposure struct {
		Property string           `json:"property"`
		Faults   []jsonEffect     `json:"faults"`
		Fix      *jsonFix         `json:"fix"`
		Reading  *jsonReading     `json:"reading_job,omitempty"`
		Recipes  []string         `json:"recipes,omitempty"`
		Lease    *jsonLongerLease `json:"longer_lease,omitempty"`
	}
	jsonLongerLease struct {
		Option       string `json:"option"`
		Value        string `json:"value"`
		Work         string `json:"work"`
		StopsRenewal bool   `json:"option_stops_renewal"`
	}
	jsonFix struct {
		Flags   string       `json:"flags"`
		Title   string       `json:"title"`
		Command string       `json:"command"`
		Faults  []jsonEffect `json:"faults"`
		Reading *jsonReading `json:"reading_job,omitempty"`
	}
	jsonReading struct {
		Outcome report.Outcome `json:"outcome"`
		Flags   string         `json:"flags"`
	}
	jsonEffect struct {
		Fault       string         `json:"fault"`
		Description string         `json:"description"`
		Outcome     report.Outcome `json:"outcome"`
		Violated    *string        `json:"violated"`
		From        *string        `json:"from"`
		Combined    bool           `json:"combined"`
		UpTo        string         `json:"up_to,omitempty"`
		AllViolated []string       `json:"all_violated,omitempty"`
		ActsAs      string         `json:"acts_as,omitempty"`
	}
)

func (v Version) exposure(r *report.Report) *jsonExposure {
	e := r.Exposure
	if v < 2 || e == nil {
		return nil
	}
	effects := func(faults []report.FaultEffect) []jsonEffect {
		all := []jsonEffect{}
		for _, f := range faults {
			if f.Outcome == report.Breaks {
				f.Property = cmp.Or(f.Property, e.Property)
			}
			trial := cmp.Or(f.Trial, &report.Trial{})
			what := cmp.Or(r.OwnFaults[f.Kind], words.FaultOf(r.Backend, f.Kind).What)
			all = append(all, jsonEffect{f.Kind, what, f.Outcome, Optional(f.Property), Optional(f.From), f.Combined, trial.UpTo, trial.Violated, f.ActsAs})
		}
		return all
	}
	j := &jsonExposure{Property: e.Property, Faults: effects(e.Faults), Reading: (*jsonReading)(e.Reading), Recipes: describe.Recipes(r)}
	j.Lease = (*jsonLongerLease)(e.Lease)
	if fix := e.Fix; fix != nil {
		j.Fix = &jsonFix{fix.Flags, fix.Title, fix.Command, effects(fix.Faults), (*jsonReading)(fix.Reading)}
	}
	return j
}
