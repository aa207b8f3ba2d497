package verify

import (
	"context"

	"lockcheck/checker/internal/advice/diagnose"
	"lockcheck/checker/report"
)

// Checked is a check that reads config files and should be SAFE.
type Checked struct {
	Name    string
	Target  *Target
	Request Request                 // with its files, not resolved
	Places  map[string]report.Place // where each of Request.Params is written, if anywhere
	FailOn  []report.CaveatKind     // with such a caveat, a SAFE does not pass
	Report  *report.Report          // SAFE or UNSAFE; nil if the request is invalid
}

// Diagnose returns, for each check that failed, the settings at fault and edits with which it
// passes. The entry of a check that passed is nil; such a check is given so that the edits keep
// it SAFE. Only the first twenty failures are diagnosed, each within its request's timeout.
func Diagnose(ctx context.Context, checks ...Checked) []*report.Diagnosis {
	all := make([]diagnose.Check, len(checks))
	for i, c := range checks {
		t, req := c.Target, c.Request
		req.Config, req.ConfigFiles = "", nil
		for _, f := range configFiles(&c.Request) {
			if f.Pins == nil { // each trial would otherwise search the neighbouring files
				f.Pins = map[string]bool{}
			}
			req.ConfigFiles = append(req.ConfigFiles, SplitConfig(f))
		}
		req.RunDir, req.Resume, req.AllShortest, req.Next, req.CacheStats = "", false, false, 0, nil
		all[i] = diagnose.Check{
			Name: c.Name, Request: req, Places: c.Places, FailOn: c.FailOn, Report: c.Report,
			Model: t.Peek(), Entry: t.entry(), Resolve: t.Resolve,
			Plan: func(req Request) (diagnose.Plan, error) {
				p, err := t.Plan(req)
				if err != nil {
					return diagnose.Plan{}, err
				}
				return diagnose.Plan{Check: p.subject(), Run: p.Check, Tolerances: p.Tolerances}, nil
			},
		}
	}
	return diagnose.All(ctx, all)
}
