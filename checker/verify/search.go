package verify

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice"
	"lockcheck/checker/internal/advice/proof"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/timed"
	"lockcheck/model"
	"lockcheck/model/murphi"
)

// The sizes at which [Limits.Quick] stops a search that has found a violation.
// They count work, not seconds, so that results are reproducible.
const (
	quickStates = 100_000
	quickZones  = 20_000
)

// sliceStates is the size from which a search of a protocol tries a slice, which
// starts again from the first level.
const sliceStates = 500_000

// Check searches the state space and returns the verdict, with a shortest
// counterexample for each violated property. If ctx ends or a limit is reached
// before a violation is found, the verdict is INCOMPLETE. If an untimed check is SAFE but
// the requested durations break the lock, the report is that of the timed check. If that
// check ends early, the verdict is INCOMPLETE.
//
// [Plan.Complete] is a separate step, so that a caller can show the verdict first.
func (p *Plan) Check(ctx context.Context) (*report.Report, error) {
	return p.check(ctx, within(p.Request.Limits), true)
}

// Search is [Plan.Check] for a caller that needs only the result. It skips the analyses that
// qualify one, so the report may lack caveats, and names no flag as the cause of a violation.
func (p *Plan) Search(ctx context.Context) (*report.Report, error) {
	return p.check(ctx, within(p.Request.Limits), false)
}

func (p *Plan) check(ctx context.Context, s searchSettings, qualify bool) (*report.Report, error) {
	if err := validate(&p.Request); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	if p.Request.HasRequirements() {
		return checkRequirements(ctx, p)
	}
	r, err := p.checkWithin(ctx, s, qualify)
	if plain := p.plainAfter(err); plain != nil {
		return plain.check(ctx, s, true)
	}
	return r, err
}

func (p *Plan) checkWithin(ctx context.Context, s searchSettings, qualify bool) (*report.Report, error) {
	res, err := p.decide(ctx, s, qualify)
	if err == nil && p.Request.AnyClients != "" && res.PlainTypes == nil {
		res, err = p.generalize(ctx, res, s, qualify)
	}
	if err != nil {
		return nil, err
	}
	if !qualify {
		return p.searcher(res).resultOnly(res), nil
	}

	r := p.describe(ctx, res)
	if res.Zones == 0 {
		r.AllShortest, r.Next = s.AllShortest, int(s.Next)
	}
	return r, nil
}

// decide runs the searches of a verdict, with the number of clients that the plan's model has.
func (p *Plan) decide(ctx context.Context, s searchSettings, qualify bool) (*checker.Result, error) {
	need := p.durationNeed()
	own, err := p.search(ctx, s)
	if err != nil {
		return nil, err
	}
	if own.PlainTypes != nil { // no further search could decide more
		return own, nil
	}
	if qualify {
		if own, err = p.ruleOutDataLoss(ctx, own, s); err != nil {
			return nil, err
		}
	}
	evidence, err := p.inquire(ctx, need, own, s, verdictSteps())
	if err != nil {
		return nil, err
	}
	res, _ := report.Decide(evidence)
	if !qualify {
		return res, nil
	}

	searcher := p.searcher(res)
	res, err = searcher.withSingleFaults(ctx, res, s.MaxStates)
	if err != nil || searcher != p {
		return res, err
	}
	return res, advice.Attribute(ctx, p.subject(), res)
}

// search runs the timed or the untimed engine.
func (p *Plan) search(ctx context.Context, s searchSettings) (*checker.Result, error) {
	if p.Target.plainTypes != nil {
		return p.searchPlain(request.BeginSearch(ctx), s)
	}
	return p.runEngine(request.BeginSearch(ctx), s)
}

func (p *Plan) runEngine(ctx context.Context, s searchSettings) (*checker.Result, error) {
	if res := p.searchShared(ctx, s); res != nil {
		return res, nil
	}
	if err := p.Compile(); err != nil {
		return nil, err
	}
	ctx, cancel := WithTimeout(ctx, s.Timeout)
	defer cancel()
	run := p.searchUntimed
	switch {
	case p.Request.Timed:
		run = p.searchTimed
	case p.Request.Prove:
		run = func(ctx context.Context, s searchSettings) (*checker.Result, error) {
			return proof.Prove(ctx, p.subject(), p.proofOptions(s.Limits))
		}
	case p.fairness != nil:
		run = p.searchFair
	}
	res, err := run(ctx, s)
	if err == nil && anyHolds(res.Properties) {
		err = p.crossCheck(res.Transitions)
	}
	if err != nil {
		return nil, err
	}
	if res.Limit != nil && res.Limit.Kind == checker.LimitTime && s.Timeout > 0 {
		res.Limit.Value = s.Timeout.String()
	}
	p.sortBySeverity(res)
	return res, nil
}

func (p *Plan) searchUntimed(ctx context.Context, s searchSettings) (*checker.Result, error) {
	identity := ""
	if s.RunDir != "" {
		identity = fmt.Sprintf("%s, request %.6x, by %s", p.Target.Name, sha256.Sum256([]byte(p.key(request.StateSpace))), Tool)
	}
	return searchSystem(ctx, p.System, p.options(s), s.Limits, identity)
}

func (p *Plan) searchTimed(ctx context.Context, s searchSettings) (*checker.Result, error) {
	g, err := p.newGraph(p.options(s))
	if err != nil {
		return nil, err
	}
	p.graph = g
	return g.Check(ctx, p.Settings.Delay)
}

// newGraph returns the state graph that timed checks share if they differ only
// in durations.
func (p *Plan) newGraph(opt checker.Options) (*timed.Graph, error) {
	if err := p.Compile(); err != nil {
		return nil, err
	}
	sys, ok := p.System.(model.Timed)
	if !ok {
		return nil, &checker.InternalError{Model: p.Target.Name, Reason: "the system has no clocks"}
	}
	// Sweeps take their verdicts from the graph, without calling search.
	return timed.NewGraph(sys, opt), p.crossCheck(0)
}

// engineLimits translates the limits that do not depend on the model.
func engineLimits(l Limits) checker.Options {
	memory := cmp.Or(l.Memory, DefaultMemory())
	return checker.Options{
		First: l.First, MaxStates: l.MaxStates, MaxDepth: l.MaxDepth, AllShortest: l.AllShortest, Next: int(l.Next),
		Memory: memory, Workers: cmp.Or(int(l.Workers), defaultWorkers(runtime.GOMAXPROCS(0), memory)),
	}
}

// coversRequired reports whether an unreached cover rules out SAFE even without
// Strict. In plain Murphi it does, because Rumur reports it as an error, unless
// the request names the properties to check or removes faults.
func (p *Plan) coversRequired() bool {
	return !p.Model.Annotated() && p.Request.Cover == "" && len(p.Settings.Faults) == len(p.Model.FaultKinds()) &&
		(len(p.Request.Properties) == 0 || p.allProperties())
}

// AsTimed returns the timed counterpart of an untimed plan whose request
// sets durations, and nil for any other plan.
func (p *Plan) AsTimed() (*Plan, error) {
	if !p.givesDurations() || p.Request.Prove {
		return nil, nil
	}
	return p.timedPlan(p.Request)
}

var errNoTimedProperty = errors.New("the requested properties are not checked in bounded time")

// timedPlan plans a variation of p's request, without what a timed check cannot do.
func (p *Plan) timedPlan(req Request) (*Plan, error) {
	req.Timed, req.Deadlock, req.Outage, req.OutageKind, req.MaxFailover = true, nil, "", "", ""
	req.RunDir, req.Resume, req.AllShortest, req.Next, req.Prove = "", false, false, 0, false
	req.Properties = slices.DeleteFunc(slices.Clone(req.Properties), func(name string) bool {
		return slices.ContainsFunc(p.Model.Properties, func(r *murphi.Rule) bool {
			return r.Prop == murphi.Liveness && r.Title == respell(name, p.Properties)
		})
	})
	if len(req.Properties) == 0 && len(p.Request.Properties) > 0 {
		return nil, errNoTimedProperty
	}
	q, err := p.Target.Plan(req)
	if refused, ok := errors.AsType[*RequestError](err); ok && refused.Flag == "property" && slices.Contains(req.Properties, refused.Value) {
		// It has no timed form, like no-deadlock, but the other properties may.
		req.Properties = slices.DeleteFunc(req.Properties, func(name string) bool { return name == refused.Value })
		return p.timedPlan(req)
	}
	if err == nil {
		q.asked.Limits = p.asked.Limits
	}
	return q, err
}
