package matrix

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

// A goModel is the model of a column that has no [plan.Target]. It has no parameters and no
// durations, so its cells differ only in their faults.
type goModel struct {
	name    string
	check   suite.GoModel
	outline *report.Report // of its start states; it lists the faults and the assumptions
}

// openGoModel validates a model and the table's settings, by checking only the start states.
// That refuses every setting which needs Murphi, so no other code here meets one in a Go column.
func openGoModel(name string, check suite.GoModel, req request.Request) (*column, error) {
	req.Faults = "all"
	request.SetCell(&req, true)
	req.MaxDepth = new(0)
	outline, err := check(context.Background(), req)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return &column{goModel: &goModel{name, check, outline}}, nil
}

func (c *column) name() string {
	if c.goModel != nil {
		return c.goModel.name
	}
	return c.Name
}

// FaultKinds is [plan.Target.FaultKinds] for a column of either language.
func (c *column) FaultKinds() []string { return c.FaultKindsWith(nil) }

// FaultKindsWith is [plan.Target.FaultKindsWith] for a column of either language.
func (c *column) FaultKindsWith(params map[string]string) (kinds []string) {
	if c.goModel == nil {
		return c.Target.FaultKindsWith(params)
	}
	for _, fault := range c.goModel.outline.Config.Faults {
		kinds = append(kinds, fault.Kind)
	}
	return kinds
}

// Exempts is [plan.Target.Exempts] for a column of either language.
func (c *column) Exempts(kind string) bool { return c.goModel == nil && c.Target.Exempts(kind) }

// addGoRow adds the cells of a Go model. A note states its bounds, because no command can list them.
func (t *Table) addGoRow(target *column) {
	m := target.goModel
	r := &row{column: target, MatrixRow: &report.MatrixRow{Family: m.name, Protocol: m.name, GoModel: true}}
	t.addCells(r, nil, t.faults.of(target.FaultKinds()), nil)
	for _, c := range r.cells {
		t.Suite.Checks = append(t.Suite.Checks, c.request)
	}
	t.rows = append(t.rows, r)
	bounds := m.name + " assumes: " + strings.Join(m.outline.Assumptions, "; ") + "."
	t.Notes = append(t.Notes, bounds)
	t.Restated = append(t.Restated, bounds)
}

// goCell returns the cell of a Go model under one set of faults.
func (t *Table) goCell(m *goModel, faults string) *cell {
	check := suite.Check{GoModel: m.check, Request: t.req.Request}
	check.Protocol.Text = m.name
	check.At.File = m.outline.Model.File
	check.Request.Faults = faults
	request.SetCell(&check.Request, true)
	return &cell{request: check}
}

// recordGoFindings keeps what a Go cell's own search has found, before other evidence replaces its report.
func (c *cell) recordGoFindings() {
	r := c.result.Report
	if r == nil || !r.GoModel {
		return
	}
	c.Findings = baseline.Findings(r)

	// As a SAFE would be INCOMPLETE, a lesser violation must not vouch for the other properties.
	unreached := slices.IndexFunc(r.Result.Covers, func(cover checker.CoverResult) bool { return !cover.Reached })
	vouches := r.Result.Verdict == checker.Unsafe && r.UpholdsSomething()
	if c.request.Request.Strict && vouches && unreached >= 0 {
		c.openHarm = fmt.Sprintf("%q is never reached", r.Result.Covers[unreached].Name)
		c.result.Pending = c.openHarm
		c.missesReachable = true
	}
}

// noteGrowth repeats, once for each Go model, the note that names a field which keeps growing.
func (t *Table) noteGrowth() {
	hasNote := func(c *cell) bool { return c.result.Report != nil && c.result.Report.Notes != nil }
	for _, r := range t.rows {
		first := slices.IndexFunc(r.cells, hasNote)
		if r.GoModel && first >= 0 {
			t.Notes = append(t.Notes, r.Name()+": "+strings.Join(r.cells[first].result.Report.Notes, " "))
		}
	}
}

// noteSafeGoals says once what a goal may rely on, if a SAFE cell of a Go model has one.
func (t *Table) noteSafeGoals() {
	isGoal := func(p checker.PropertyResult) bool { return p.Kind == "liveness" && p.Decision == checker.Holds }
	hasSafeGoal := func(c *cell) bool {
		r := c.result.Report
		return r != nil && r.Result.Verdict == checker.Safe && slices.ContainsFunc(r.Result.Properties, isGoal)
	}
	if slices.ContainsFunc(t.rows, func(r *row) bool { return r.GoModel && slices.ContainsFunc(r.cells, hasSafeGoal) }) {
		t.Notes = append(t.Notes, words.NoteOnSafeGoal(t.req.Fair))
	}
}
