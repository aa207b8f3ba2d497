package jsonout

import (
	"cmp"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
)

// caveatKeys is embedded in the objects that have caveats.
type caveatKeys struct {
	Caveats report.CaveatList `json:"caveats"`
}

func caveatsOf(list report.CaveatList) caveatKeys {
	return caveatKeys{append(report.CaveatList{}, list...)}
}

// conditionKeys is embedded in the objects that have conditions.
type conditionKeys struct {
	Conditions []report.Condition `json:"conditions"`
}

func conditionsOf(r *report.Report) conditionKeys {
	return conditionKeys{append([]report.Condition{}, r.Conditions()...)}
}

type (
	// resultKeys are the keys of a result that explain its verdict and give advice.
	resultKeys struct {
		Command    string             `json:"command"`
		Options    []string           `json:"options"`
		Notes      []string           `json:"notes"`
		Conditions []report.Condition `json:"conditions"`
		Repairs    []jsonRemedy       `json:"repairs,omitempty"`
		Work       *jsonLimit         `json:"work_limit,omitempty"`
		Single     *jsonLimit         `json:"single_fault_limit,omitempty"`

		Requirements []jsonRequirement `json:"requirements,omitempty"`

		Answer   string        `json:"answer"`
		Flaws    []jsonFlaw    `json:"findings,omitempty"`
		Exposure *jsonExposure `json:"other_faults,omitempty"`

		Diagnosis *jsonDiagnosis `json:"diagnosis,omitempty"`
	}
	jsonFlaw struct {
		Property string     `json:"property"`
		Text     string     `json:"text"`
		Command  string     `json:"command"`
		Repair   *string    `json:"repair"`
		Needs    []string   `json:"needed_faults,omitempty"`
		Trace    *jsonTrace `json:"trace,omitempty"`
		Size     string     `json:"size,omitempty"`
		Fix      string     `json:"fix,omitempty"`
		Verify   string     `json:"verify,omitempty"`
	}
	jsonRequirement struct {
		Flag     string `json:"flag"`
		Value    string `json:"value"`
		Property string `json:"property"`
		Text     string `json:"text"`

		Kinds []report.OutageKind `json:"outage_kinds,omitempty"`
		Risks []jsonRisk          `json:"risks,omitempty"`
	}
	jsonRemedy struct {
		Flags    string   `json:"flags"`
		Title    string   `json:"title"`
		Verdict  string   `json:"verdict"`
		Property string   `json:"property"`
		Others   []string `json:"also_violated"`
	}
	jsonLimit struct {
		Flag string `json:"flag"`
		jsonFaultLimit
	}
)

func resultKeysOf(r *report.Report) resultKeys {
	j := resultKeys{
		Command: r.Command, Options: append([]string{}, r.Origins...), Notes: append([]string{}, r.Notes...),
		Work: jsonLimitOf(r.Work), Single: jsonLimitOf(r.Single), Answer: describe.HeadlineOf(r).Continuation(), Exposure: exposureOf(r),
		Diagnosis: diagnosisOf(describe.Diagnosed{Diagnosis: r.Diagnosis}),
	}
	j.Conditions = append([]report.Condition{}, (&report.Compared{Report: r, Caveats: r.CaveatList}).Conditions()...)
	if r.Ambiguity != "" {
		j.Notes = append(j.Notes, r.Ambiguity)
	}
	if size := describe.LivenessSize(r.Result); size != "" {
		j.Notes = append(j.Notes, size)
	}
	for _, shortfall := range r.Result.Shortfalls {
		j.Notes = append(j.Notes, "checked "+report.ShortfallText(shortfall))
	}
	for i, flaw := range r.Flaws() {
		j.Flaws = append(j.Flaws, jsonFlawOf(i, flaw))
	}
	for _, q := range r.Requirements {
		outage := cmp.Or(q.Outage, &report.OutageScope{})
		j.Requirements = append(j.Requirements, jsonRequirement{q.Flag, q.Value, q.Property, q.String(), outage.Kinds, risksOf(outage.Risks)})
	}
	for _, m := range r.Remedies {
		j.Repairs = append(j.Repairs, jsonRemedy{m.Flags, m.Title, m.Verdict.String(), m.Property.String(), append([]string{}, m.Others...)})
	}
	return j
}

// jsonFlawOf converts a finding. The trace of the first is among the result's properties already.
func jsonFlawOf(index int, flaw report.Flaw) jsonFlaw {
	described := describe.FindingOf(index, flaw)
	withTrace := index > 0
	if withTrace { // a further finding has no other place for its run without a fault
		flaw.Report = flaw.Report.WithFaultlessRun()
		flaw.Claim.Command = flaw.Report.Command
	}
	j := jsonFlaw{Property: flaw.Claim.Property, Text: described.Harm, Command: flaw.Claim.Command, Needs: flaw.Report.NeededFaults}
	if flaw.Repair != nil {
		j.Repair = &flaw.Repair.Flags
	}
	if withTrace {
		j.Size = flaw.Size
		j.Fix = described.Fix
		j.Verify = described.Verify
		j.Trace = jsonTraceOf(flaw.Report.Violation().Trace)
	}
	return j
}

func jsonLimitOf(l *report.FaultLimit) *jsonLimit {
	if l == nil {
		return nil
	}
	return &jsonLimit{l.Flag, faultLimitOf(*l)}
}
