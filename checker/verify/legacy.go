package verify

import (
	"context"
	"io"
	"path/filepath"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// Shims for callers that have not moved to Plan yet.

type Prepared = Plan
type Question struct {
	Variant, Faults, Cover, Timing, Ranks, Symmetry string
	Properties                                      []string
	Deadlock                                        checker.Deadlock
	DeadlockSet                                     bool
}
type Choices struct {
	*Question
	Params map[string]string
}
type ShownError struct{ Err error }

func (e *ShownError) Error() string { return e.Err.Error() }

var (
	ShellWord = phrase.Shell
	PlainWord = phrase.Quote
	OneLine   = phrase.OneLine
	Unknown   = phrase.Unknown
	FlagsText = phrase.Flags
	AsFlags   = phrase.FlagNames
	BaseName  = filepath.Base
	Checksum  = checksum
)

func Prepare(t *Target, c Choices, w io.Writer, warn bool) (*Plan, error) {
	p, err := Configure(t, c, w, warn)
	if err != nil {
		return nil, err
	}
	return p, p.Compile()
}
func Configure(t *Target, c Choices, w io.Writer, warn bool) (*Plan, error) {
	r := Request{Variant: c.Variant, Params: c.Params, Faults: c.Faults, Properties: c.Properties, Cover: c.Cover, Timed: c.Timing == "bounded", NoRanks: c.Ranks == "off", NoSymmetry: c.Symmetry == "off"}
	if c.DeadlockSet {
		r.Deadlock = &c.Deadlock
	}
	p, err := t.Plan(r)
	if err != nil {
		return nil, err
	}
	p.Bounded = r.Timed
	if warn && p.Warnings != nil {
		err = p.Warnings.Render(w)
	}
	return p, err
}
func FirstViolated(res *checker.Result) *checker.PropertyResult {
	return (&report.Report{Result: res}).Violation()
}
func (t *Target) Usual(d murphi.DurationInfo) string { return t.Default(d) }
func (t *Target) Diagnostics() murphi.Diagnostics {
	if e, ok := t.Err().(*ModelError); ok {
		return e.Diagnostics
	}
	return nil
}
func (p *Plan) Judge(*Question) *checker.Judge              { return p.NewJudge() }
func (p *Plan) Deadlocks(*Question) checker.Deadlock        { return p.Deadlock }
func (p *Plan) Order(r *checker.Result)                     { p.sortBySeverity(r) }
func (p *Plan) GravestRow(j *checker.Judge, rows []int) int { return p.MostSevere(j, rows) }
func (p *Plan) OneRun(j *checker.Judge, t *checker.Trace, row int, o report.Origin) *report.Report {
	return p.TraceReport(j, t, row, o)
}
func (p *Plan) WithBranches(r *report.Report, _ *checker.Trace) error { return p.AddBranches(r) }
func (p *Plan) Choose([]string) ([]string, error)                     { err := p.selectProperties(); return p.Properties, err }
func (p *Plan) Claims() (names, covers []string) {
	for _, q := range murphi.Properties(p.Model, p.Settings) {
		names = append(names, q.Name)
	}
	return names, p.covers()
}
func (p *Plan) Remedies(ctx context.Context, _ any, _ Choices, res *checker.Result) ([]report.Remedy, error) {
	r := &report.Report{Result: res}
	err := p.AddRepairs(ctx, r)
	return r.Remedies, err
}
func (p *Plan) Counterfactual(_ Choices, _ []report.Remedy, q *checker.PropertyResult) (*report.Counterfactual, error) {
	r := &report.Report{Result: &checker.Result{Properties: []checker.PropertyResult{*q}}}
	err := p.AddRepairs(context.Background(), r)
	return r.Counterfactual, err
}
func (t *Target) Load() (*murphi.Model, murphi.Diagnostics) { return load(t.Fsys, t.File, nil) }
func (t *Target) Params(map[string]string) (map[string]string, error) {
	return merged(t.entry().Params, t.entry().Durations), nil
}
func DefaultsOf(*murphi.Model) map[string]string       { return nil }
func ConfigError(_ string, d murphi.Diagnostics) error { return d.Err() }
func (p *Plan) Findings(_ io.Writer, d murphi.Diagnostics, _ bool) error {
	if d.HasErrors() {
		return p.Target.modelError(p.Model, d)
	}
	if len(p.Model.Starts) == 0 {
		return nil
	}
	q, err := p.Target.Plan(Request{})
	if err == nil {
		*p = *q
	}
	return err
}
