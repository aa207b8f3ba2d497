package jsonout

import (
	"io"

	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
)

type (
	jsonComparison struct {
		Schema   string       `json:"schema"`
		Tool     string       `json:"tool"`
		Suite    string       `json:"suite"`
		Baseline *string      `json:"baseline"`
		Surplus  []string     `json:"surplus"`
		Tally    report.Tally `json:"tally"`
		Checks   Stream       `json:"checks"`
	}
	jsonCompared struct {
		Name        string           `json:"name"`
		At          jsonPlace        `json:"at"`
		Command     string           `json:"command"`
		Expect      jsonWanted       `json:"expect"`
		Skipped     *string          `json:"skipped"`
		Open        bool             `json:"open"`
		Differences []jsonDifference `json:"differences"`
		Result      *Document        `json:"result"`
		Diagnosis   *jsonDiagnosis   `json:"diagnosis,omitempty"`
	}
	jsonPlace struct {
		File   string `json:"file"`
		Line   int    `json:"line"`
		Column int    `json:"column"`
	}
	jsonWanted struct {
		Verdict    *string           `json:"verdict"`
		Properties map[string]string `json:"properties"`
	}
	jsonDifference struct {
		Severity string  `json:"severity"`
		From     string  `json:"from"`
		Kind     string  `json:"kind"`
		Name     *string `json:"name"`
		Want     string  `json:"want"`
		Got      string  `json:"got"`
		IfRead   string  `json:"verdict_if_read,omitempty"`
	}
)

// Comparison writes a comparison with the result of each check.
func Comparison(w io.Writer, c *report.Comparison) error {
	j := jsonComparison{
		Schema: comparisonSchema, Tool: c.Tool, Suite: c.Suite, Baseline: Optional(c.Baseline),
		Surplus: append([]string{}, c.Surplus...), Tally: c.Tally(),
	}
	return EncodeStream(w, j, len(c.Checks), func(i int) any { return comparedOf(c.Checks[i].Unabridged()) })
}

func comparedOf(k *report.Compared) *jsonCompared {
	j := &jsonCompared{
		Name: k.Name, At: jsonPlace(k.At), Command: k.Command,
		Expect:  jsonWanted{Optional(k.Wanted.Verdict), map[string]string{}},
		Skipped: Optional(k.Skipped), Open: k.Open(), Differences: []jsonDifference{},
		Diagnosis: diagnosisOf(describe.Diagnosed{Diagnosis: k.Diagnosis, Suite: k.At.File}),
	}
	for _, p := range k.Wanted.Properties {
		j.Expect.Properties[p.Name] = p.Decision
	}
	for _, d := range k.Differences {
		j.Differences = append(j.Differences, jsonDifference{d.Severity.String(), d.From, d.Kind, Optional(d.Name), d.Want, d.Got, d.Trial.Verdict()})
	}
	if k.Report != nil {
		j.Result = resultOf(k.Report)
	}
	return j
}
