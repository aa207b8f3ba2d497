package verify

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/caveat"
	"lockcheck/checker/verify/internal/gosystem"
	"lockcheck/checker/verify/internal/resolve"
	"lockcheck/model/gomodel"
)

// CheckModel checks a protocol that is written in Go, by default under all its faults.
// The report has the verdict and a shortest counterexample for each violated property.
// For a SAFE, its Exposure says what the faults do that the options left out.
//
// It takes the options [Faults], [Properties], [Fair], [MaxStates] and [Timeout], and the fields
// MaxDepth, First, Deadlock, Workers, Memory, InMemory and Progress of a [Request]. A setting that
// needs a Murphi model, such as [Timed], gives a [*RequestError]. An invalid model, or a
// function of it that panics or is found not to be deterministic, gives an error too.
//
// A Deadlock such as new(checker.DeadlockStuck) ignores faults and optional steps. It also reports
// a run in which everyone has finished, so prefer [gomodel.Model.Recoverable].
//
// After a violation the search ends at a budget, which is larger while lost data is undecided. It
// continues if [Properties] names an undecided property or "all".
//
// Further searches qualify the verdict. After a SAFE, each other fault is tried alone and with the
// selected ones, and is listed as undecided if its search exceeds a budget. After a counterexample
// with a fault, the model is tried without any.
//
// lockcheck cannot tell whether a model's functions have changed, so a search can use the disk but
// cannot be resumed. For the same reason, the report's checksum covers only the start states and
// the sentences.
func CheckModel[S any](ctx context.Context, m *gomodel.Model[S], options ...Option) (*report.Report, error) {
	req := NewRequest(options...)
	if err := cmp.Or(refuseMurphiSettings(req), resolve.Validate(&req)); err != nil {
		return nil, err
	}
	loaded, err := gosystem.Load(m)
	if err != nil {
		return nil, err
	}
	return goCheck{model: loaded, req: req}.run(ctx)
}

func (c goCheck) run(ctx context.Context) (*report.Report, error) {
	sys, err := c.system(c.req.Faults)
	if err != nil {
		return nil, err
	}

	ctx, cancel := WithTimeout(ctx, c.req.Timeout)
	defer cancel()
	r, err := c.decide(ctx, sys)
	if err != nil {
		return nil, err
	}
	if err := c.addCaveats(sys, r); err != nil {
		return nil, err
	}
	if note := sys.NoteOnGoals(r); note != "" && !c.isCell() { // a table would repeat it for each column
		r.Notes = append(r.Notes, note)
	}
	if err := c.addAdvice(ctx, sys, r); err != nil {
		return nil, err
	}
	if c.req.Trusts != request.TrustRequest {
		r.Result = report.WithGaps(r.Result, slices.Concat(c.req.Gaps, caveat.IdleFaultGaps(&c.req, r.IdleFaults))...)
	}
	return r, nil
}

// goHarmStates limits the search for lost data after a lesser violation.
const goHarmStates = 2_000_000

// decide runs the searches for the verdict and the worst harm.
func (c goCheck) decide(ctx context.Context, sys *gosystem.System) (*report.Report, error) {
	r, err := c.search(ctx, sys, c.options())
	if err != nil {
		return nil, err
	}
	evidence := report.Evidence{Model: r.Model, Own: r.Result}

	// Two holders appear some steps before a stale write, and must not hide it. A table follows up by itself.
	harm := slices.IndexFunc(r.Result.Properties, func(p checker.PropertyResult) bool { return words.LosesData(p.Name) })
	harmIsOpen := harm >= 0 && r.Result.Properties[harm].Decision == checker.Undecided
	if harmIsOpen && endedAtLimit(r, checker.LimitBudget) && !c.isCell() {
		opt := c.options()
		opt.Decisive = r.Result.Properties[harm].Name
		opt.ViolationBudget = goHarmStates
		longer, err := c.searchAlso(ctx, c.req.Faults, opt)
		if err != nil {
			return nil, err
		}
		evidence.Further = []report.Finding{{Result: longer, Runs: report.SameRuns}}
	}

	r.Result, _ = report.Decide(evidence)
	r.Tool = Tool
	if endedAtLimit(r, checker.LimitBudget) {
		r.DecideWith = `verify.Properties("all")`
	}
	return r, nil
}

// addCaveats says what was not tested for the properties that hold, or why a search may never end.
func (c goCheck) addCaveats(sys *gosystem.System, r *report.Report) error {
	besideViolation := r.Result.Verdict == checker.Unsafe && r.UpholdsSomething()
	if r.Result.Verdict == checker.Safe || besideViolation {
		gosystem.WarnOfUnreached(r)
		return sys.WarnOfIdleSteps(r, c.isCell())
	}

	if sys.LoopsUndecided() { // the states are finite, so no field keeps growing
		r.Notes = append(r.Notes, "The search for loops did not finish. verify.Fair() needs all states and steps in memory.")
		return nil
	}
	if endedAtLimit(r, checker.LimitTime, checker.LimitStates, checker.LimitMemory, checker.LimitDisk) {
		if note := sys.GrowingField(); note != "" {
			r.Notes = append(r.Notes, note)
		}
	}
	return nil
}

// goSettings are the fields of a request that [CheckModel] obeys. RunDir is not among
// them, because a checkpoint cannot tell whether a model's functions have changed.
var goSettings = []string{
	"Faults", "Properties", "Deadlock", "Fair", "Progress", "Untimed", "NoRanks", "NoSymmetry", "Strict",
	"Gaps", "Trusts", "ImpliedFaults", "SharedFlags",
	"MaxStates", "MaxDepth", "Timeout", "First", "Headline", "Workers", "Memory", "InMemory", "CacheStats",
}

func refuseMurphiSettings(req request.Request) error {
	value := reflect.ValueOf(req)
	for _, field := range reflect.VisibleFields(value.Type()) {
		isSet := !field.Anonymous && !value.FieldByIndex(field.Index).IsZero()
		if isSet && !slices.Contains(goSettings, field.Name) {
			return &request.RequestError{Err: fmt.Errorf("the setting %s needs a Murphi model; see docs/guides/go-api.md", field.Name)}
		}
	}
	return nil
}
