package scaffold

import (
	"maps"
	"slices"
	"strconv"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// jobFlags are the parameters that say what a job does.
var jobFlags = []string{"workload", "reads", "writes", "registers"}

// jobsOf returns every combination of the values that a model offers for [jobFlags].
func jobsOf(params []murphi.ParamInfo) []map[string]string {
	jobs := []map[string]string{{}}
	for _, p := range params {
		if !slices.Contains(jobFlags, p.Flag) {
			continue
		}
		values := slices.Clone(p.Values)
		for n := p.Lo; p.Values == nil && n <= p.Hi; n++ {
			values = append(values, strconv.FormatInt(n, 10))
		}

		var extended []map[string]string
		for _, job := range jobs {
			for _, value := range values {
				longer := maps.Clone(job)
				longer[p.Flag] = value
				extended = append(extended, longer)
			}
		}
		jobs = extended
	}
	return jobs
}

// The library's own models get no warnings about mistakes, but their copies do. So one on an unedited copy is false.
func TestUneditedCopyHasNoWarningWithAnyJob(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	names := slices.Concat([]string{"", HeartbeatStarter}, specs.Names())
	sample := effort.FewerRows(t, []string{"row-lease"}, []string{"", HeartbeatStarter, "ttl", "redlock", "zkqueue", "row-lease", "pg-advisory", "dynamodb-lock"})
	for _, name := range effort.LargeRows(t, sample, names) {
		t.Run(name, func(t *testing.T) {
			copied, err := ModelOf(name)
			if err != nil {
				t.Fatal(err)
			}
			target := plan.FromText("mine.murphi", copied.Text)
			unchanged, err := verdict.Plan(target, request.Request{})
			if err != nil {
				t.Fatal(err)
			}
			planned := 0
			for _, job := range jobsOf(murphi.Params(unchanged.Model)) {
				for _, req := range []request.Request{{}, {Fencing: true}, {Timed: true}, {Fencing: true, Timed: true}} {
					req.Params = job
					p, err := verdict.Plan(target, req)
					if err != nil { // it does not offer this job, or has no token or no timers
						continue
					}
					planned++
					for _, warning := range warningsIfSafe(t, p) {
						t.Errorf("%v, fencing %v, timed %v: %s", job, req.Fencing, req.Timed, warning.Text)
					}
				}
			}
			if planned == 0 {
				t.Error("no job could be planned")
			}
		})
	}
}

// warningsIfSafe returns the warnings about mistakes in the model that a SAFE would get.
func warningsIfSafe(t *testing.T, p *plan.Plan) report.CaveatList {
	r := &report.Report{}
	caveat.AddWarnings(t.Context(), &p.Config, r)
	return r.CaveatList
}
