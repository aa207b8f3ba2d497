package jsonout

import (
	"cmp"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
)

type (
	jsonExposure struct {
		Property string             `json:"property"`
		Faults   []jsonEffect       `json:"faults"`
		Fix      *jsonFix           `json:"fix"`
		Version  *jsonVersionCheck  `json:"version_check,omitempty"`
		Other    *jsonOtherRepair   `json:"other_fix,omitempty"`
		Reading  *jsonReading       `json:"reading_job,omitempty"`
		Recipes  []string           `json:"recipes,omitempty"`
		Lease    *jsonLongerLease   `json:"longer_lease,omitempty"`
		Conflict *jsonLeaseConflict `json:"lease_conflict,omitempty"`
		Size     string             `json:"checked_with,omitempty"`
		SameJob  bool               `json:"same_job,omitempty"`
		Client   *jsonExtraClient   `json:"extra_client,omitempty"`
		Cross    *jsonReading       `json:"cross_resource,omitempty"`
	}
	jsonExtraClient struct {
		Flags    string         `json:"flags"`
		Outcome  report.Outcome `json:"outcome"`
		Violated string         `json:"violated"`
	}
	jsonLongerLease struct {
		Option       string `json:"option"`
		Value        string `json:"value"`
		Work         string `json:"work"`
		StopsRenewal bool   `json:"option_stops_renewal"`
		RenewedAt    string `json:"renewed_at,omitempty"`

		Leaves    string   `json:"leaves,omitempty"`
		Faults    []string `json:"faults,omitempty"`
		Undecided bool     `json:"undecided,omitempty"`
	}
	jsonLeaseConflict struct {
		Work        string `json:"work"`
		MaxFailover string `json:"max_failover"`
	}
	jsonFix struct {
		Flags   string       `json:"flags"`
		Title   string       `json:"title"`
		Command string       `json:"command"`
		Faults  []jsonEffect `json:"faults"`
		Reading *jsonReading `json:"reading_job,omitempty"`
		Misses  []string     `json:"misses,omitempty"`

		FailsWith     *jsonHiddenHarm `json:"fails_with,omitempty"`
		UndecidedWith []string        `json:"undecided_with,omitempty"`
	}
	jsonHiddenHarm struct {
		Flags    string `json:"flags"`
		Violated string `json:"violated"`
	}
	jsonOtherRepair struct {
		Kind    report.RepairKind `json:"kind"`
		Text    string            `json:"text"`
		Command string            `json:"command"`
		Recipe  string            `json:"recipe,omitempty"`
	}
	jsonVersionCheck struct {
		jsonFix
		First bool `json:"first"`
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
	}
)

func exposureOf(r *report.Report) *jsonExposure {
	e := r.Exposure
	if e == nil {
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
			all = append(all, jsonEffect{f.Kind, what, f.Outcome, Optional(f.Property), Optional(f.From), f.Combined, trial.UpTo, trial.Violated})
		}
		return all
	}
	j := &jsonExposure{Property: e.Property, Faults: effects(e.Faults), Reading: readingOf(e.Reading), Recipes: describe.Recipes(r)}
	j.Size = e.Size
	j.SameJob = e.SameJob
	if client := e.ExtraClient; client != nil {
		j.Client = &jsonExtraClient{client.Flags, client.Outcome, client.Property}
	}
	if order := e.CrossResource; order != nil {
		j.Cross = &jsonReading{order.Outcome, order.Flags}
	}
	if l := e.Lease; l != nil {
		j.Lease = &jsonLongerLease{l.Option, l.Value, l.Work, l.StopsRenewal, l.RenewedAt, l.Leaves, l.Faults, l.Undecided}
	}
	if e.LeaseConflict != nil {
		j.Conflict = &jsonLeaseConflict{e.LeaseConflict.Work, e.LeaseConflict.MaxFailover}
	}
	repair := func(fix *report.Fix) *jsonFix {
		title := fix.Title
		if fix.After != "" {
			title = fix.After + ", and " + title
		}
		return &jsonFix{
			Flags: fix.Flags, Title: title, Command: fix.Command, Faults: effects(fix.Faults), Reading: readingOf(fix.Reading),
			Misses: fix.Misses.Flags(), FailsWith: hiddenHarmOf(fix.FailsWith), UndecidedWith: fix.UndecidedWith,
		}
	}
	if e.Fix != nil {
		j.Fix = repair(e.Fix)
	}
	if e.Version != nil {
		j.Version = &jsonVersionCheck{*repair(e.Version), e.VersionFirst}
	}
	if other := describe.OtherRepair(r); other != nil {
		j.Other = &jsonOtherRepair{other.Kind, describe.OtherRepairText(other), other.Command, describe.OtherRepairRecipe(r.Exposure)}
	}
	return j
}

func hiddenHarmOf(harm *report.HiddenHarm) *jsonHiddenHarm {
	if harm == nil {
		return nil
	}
	return &jsonHiddenHarm{harm.Flags, harm.Property}
}

func readingOf(job *report.ReadingJob) *jsonReading {
	if job == nil {
		return nil
	}
	return &jsonReading{job.Outcome, job.Flags}
}
