package jsonout

import (
	"cmp"
	"io"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/describe"
	"lockcheck/out/internal/finding"
)

// MatrixSchema identifies the format.
const MatrixSchema = "lockcheck/matrix/v1"

type (
	jsonMatrix struct {
		Schema     string          `json:"schema"`
		Tool       string          `json:"tool"`
		Properties []string        `json:"properties"`
		Stopped    *string         `json:"stopped"`
		Notes      []string        `json:"notes"`
		Rows       []jsonMatrixRow `json:"rows"`
	}
	jsonMatrixRow struct {
		Protocol string           `json:"protocol"`
		Guard    *string          `json:"guard"`
		Cells    []jsonMatrixCell `json:"cells"`
	}
	jsonMatrixCell struct {
		Faults   string  `json:"faults"`
		Verdict  *string `json:"verdict"`
		Steps    *int    `json:"steps"`
		Property *string `json:"property"`
		Why      *string `json:"why"`
		Command  string  `json:"command"`
		*caveatKeys
		Conditions []report.Condition `json:"conditions,omitempty"`
	}
)

// Matrix writes the matrix as one JSON object; schema/matrix.v1.json
// describes it.
func (v Version) Matrix(w io.Writer, m *report.Matrix) error {
	j := &jsonMatrix{
		Schema: v.schema(MatrixSchema), Tool: m.Tool, Properties: append([]string{}, m.Properties...),
		Stopped: Optional(m.Stopped), Notes: append([]string{}, m.Notes...), Rows: []jsonMatrixRow{},
	}
	if m.Gate != nil {
		j.Notes = append(j.Notes, m.Gate.Notes...)
	}
	if v >= 2 {
		j.Notes = append(j.Notes, finding.TableWarnings(m)...)
	} else if dropped := describe.DroppedFaults(m); dropped != "" {
		j.Notes = append(j.Notes, dropped)
	}
	for i := range m.Rows {
		if warning := m.Rows[i].Ambiguity; warning != "" {
			j.Notes = append(j.Notes, m.Rows[i].Name()+": "+warning)
		}
		r := jsonMatrixRow{Protocol: m.Rows[i].Protocol, Guard: Optional(m.Rows[i].Guard), Cells: []jsonMatrixCell{}}
		for _, c := range m.Rows[i].Cells {
			k := jsonMatrixCell{Faults: c.Faults, Verdict: Optional(c.Verdict), Property: Optional(c.Property), Why: Optional(cmp.Or(c.Why, c.Qualifier.String())), Command: c.Command}
			if k.caveatKeys = v.caveats(m.Rows[i].Caveats[c.Faults]); c.Verdict == words.Unsafe {
				k.Steps = &c.Steps
			}
			if v >= 2 {
				k.Conditions = describe.CellConditions(&m.Rows[i], &c)
			}
			r.Cells = append(r.Cells, k)
			for _, text := range v.withWarnings(nil, m.Rows[i].Caveats[c.Faults]) {
				if note := m.Rows[i].Name() + ": " + text; !slices.Contains(j.Notes, note) {
					j.Notes = append(j.Notes, note)
				}
			}
		}
		j.Rows = append(j.Rows, r)
	}
	return Encode(w, j)
}
