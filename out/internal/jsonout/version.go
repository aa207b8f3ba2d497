package jsonout

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
)

// Version is a version of the JSON formats; 0 is 1. Version 2 has all keys of version 1.
type Version int

// schema returns the identifier that replaces one of version 1.
func (v Version) schema(id string) string {
	if v < 2 {
		return id
	}
	return strings.TrimSuffix(id, "/v1") + "/v2"
}

// caveatKeys is embedded in the objects that have caveats from version 2 on.
type caveatKeys struct {
	Caveats report.CaveatList `json:"caveats"`
}

func (v Version) caveats(list report.CaveatList) *caveatKeys {
	if v < 2 {
		return nil
	}
	return &caveatKeys{append(report.CaveatList{}, list...)}
}

// conditionKeys is embedded in the objects that have conditions from version 2 on.
type conditionKeys struct {
	Conditions []report.Condition `json:"conditions"`
}

func (v Version) conditions(r *report.Report) *conditionKeys {
	if v < 2 {
		return nil
	}
	return &conditionKeys{append([]report.Condition{}, r.Conditions()...)}
}

// withWarnings returns some sentences, never nil. Version 1 has no key for caveats, so there
// the warnings about a user's model follow them, and the note that source code was not checked.
func (v Version) withWarnings(texts []string, caveats report.CaveatList) []string {
	all := append([]string{}, texts...)
	if v < 2 {
		all = append(all, caveats.Warnings().Texts()...)
		notes := slices.DeleteFunc(caveats.Of(report.CaveatCode), report.Caveat.IsWarning)
		all = append(all, notes.Texts()...)
	}
	return all
}

// assumptions returns those of a check. In version 1, its preconditions are among them.
func (v Version) assumptions(r *report.Report) []string {
	all := r.Assumptions
	if v < 2 {
		all = slices.Concat(all, r.CaveatList.Of(report.CaveatPrecondition).Texts())
	}
	return v.withWarnings(all, r.CaveatList)
}

type (
	// resultKeys are the other keys that version 2 adds to a result.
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

func (v Version) resultKeys(r *report.Report) *resultKeys {
	if v < 2 {
		return nil
	}
	j := &resultKeys{
		Command: r.Command, Options: append([]string{}, r.Origins...), Notes: append([]string{}, r.Notes...),
		Work: jsonLimitOf(r.Work), Single: jsonLimitOf(r.Single), Answer: describe.HeadlineOf(r).Continuation(), Exposure: v.exposure(r),
		Diagnosis: v.diagnosis(describe.Diagnosed{Diagnosis: r.Diagnosis}),
	}
	j.Conditions = append([]report.Condition{}, (&report.Compared{Report: r, Caveats: r.CaveatList}).Conditions()...)
	if r.Ambiguity != "" {
		j.Notes = append(j.Notes, r.Ambiguity)
	}
	if size := describe.LivenessSize(r.Result); size != "" {
		j.Notes = append(j.Notes, size)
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
