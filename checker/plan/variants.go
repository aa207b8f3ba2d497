package plan

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// ForAllDurations returns an untimed plan whose properties, if they hold, also hold for p with any
// durations. It returns nil if there is none.
func (p *Plan) ForAllDurations() *Plan {
	change := WorstTiming(&p.Config)
	change.Advisory = p.advisory
	q, err := p.With(change)
	if err != nil || q.Coverage(nil) != report.AllDurations {
		return nil
	}
	return q
}

// AsTimed returns the timed counterpart of an untimed plan whose request
// sets durations, and nil for any other plan.
func (p *Plan) AsTimed() (*Plan, error) {
	if !p.GivesDurations() || p.Request.Prove {
		return nil, nil
	}
	return p.TimedPlan(p.Request)
}

var errNoTimedProperty = errors.New("the requested properties are not checked in bounded time")

// TimedPlan plans a variation of p's request, without what a timed check cannot do.
func (p *Plan) TimedPlan(req request.Request) (*Plan, error) {
	req.Timed = true
	req.Deadlock = nil
	req.Outage = ""
	req.OutageKind = ""
	req.MaxFailover = ""
	req.RunDir = ""
	req.Resume = false
	req.AllShortest = false
	req.Next = 0
	req.Prove = false
	req.Properties = slices.DeleteFunc(slices.Clone(req.Properties), func(name string) bool {
		return slices.ContainsFunc(p.Model.Properties, func(r *syntax.Rule) bool {
			return r.Prop == syntax.Liveness && r.Title == subject.Respell(name, p.Properties)
		})
	})
	if len(req.Properties) == 0 && len(p.Request.Properties) > 0 {
		return nil, errNoTimedProperty
	}
	q, err := p.planTimed(req)
	if refused, ok := errors.AsType[*request.RequestError](err); ok && refused.Flag == "property" && slices.Contains(req.Properties, refused.Value) {
		// It has no timed form, like no-deadlock, but the other properties may.
		req.Properties = slices.DeleteFunc(req.Properties, func(name string) bool { return name == refused.Value })
		return p.TimedPlan(req)
	}
	if err == nil {
		q.Typed.Limits = p.Typed.Limits
	}
	return q, err
}

// timedForVerdict returns the plan with its durations. The probes of several faults share one timed
// program, unless they name properties, of which [Plan.TimedPlan] may have to drop some.
func (p *Plan) timedForVerdict() (*Plan, error) {
	if p.probe && p.varies && len(p.Request.Properties) == 0 {
		return p.With(Change{Timed: true, Safety: true, Probe: true})
	}
	return p.TimedPlan(p.Request)
}

// WithClients returns the plan of p's request for exactly n clients.
func (p *Plan) WithClients(n int) (*Plan, error) {
	if n == p.Clients() {
		exact := *p
		exact.Request.AnyClients, exact.Typed.AnyClients = "", ""
		return &exact, nil
	}

	req := p.Request
	req.AnyClients = ""
	change := Change{Task: "--clients " + strconv.Itoa(n)}
	if flag := p.Target.ClientsFlag(); flag != "" {
		change.Params = map[string]string{flag: strconv.Itoa(n)}
		p.OverrideParams(&req, change.Params)
	}

	var exact *Plan
	var err error
	if sized := p.Target.sizedFor(n); sized != p.Target {
		exact, err = sized.newPlan(req, change)
	} else {
		exact, err = p.With(change)
	}
	if err != nil {
		return nil, err
	}

	// Unlike a check for advice, it stands in for the user's own.
	exact.Request.MustHold = p.Request.MustHold
	exact.Used, exact.features = p.Used, p.features
	exact.Typed.Limits = p.Typed.Limits
	return exact, nil
}

// AnswersAnyClients reports whether res, which may be nil, is the result of a request with AnyClients.
func AnswersAnyClients(res *checker.Result) bool {
	return res != nil && res.Proof != nil && res.Proof.Asked != ""
}

// ExactPlan returns the plan whose search gave the traces and counts of a result. That is p, unless it has AnyClients.
func (p *Plan) ExactPlan(res *checker.Result) *Plan {
	if p.Request.AnyClients == "" || !AnswersAnyClients(res) {
		return p
	}
	if res.Verdict == checker.Unsafe {
		if exact, err := p.WithClients(res.Proof.Clients); err == nil { // only a corrupt cache fails, and its traces too
			return exact
		}
	}
	exact, _ := p.WithClients(p.Clients())
	return exact
}

// PlainAfter returns the plan with plain tokens if a search has failed because the model issues a token
// below a live one, and otherwise nil.
func (p *Plan) PlainAfter(failed error) *Plan {
	spec, ok := errors.AsType[*checker.SpecError](failed)
	searchedAlready := errors.As(failed, new(*BrokenTokensError))
	if !ok || searchedAlready || spec.Failure.Kind != murphi.MintBelowLive || p.Target.Entry != nil {
		return nil
	}
	name := ordinalAt(p.Model, spec.Failure.At)
	if name == "" {
		return nil
	}
	plain, err := p.withPlain(name)
	if err != nil {
		return nil
	}
	plain.Target.tokenError = cmp.Or(p.Target.tokenError, failed)
	plain.Target.tokenFault = tokenFaultOf(plain.Target.tokenError)
	return plain
}

// withPlain plans p's request with further types as plain ranges.
func (p *Plan) withPlain(names ...string) (*Plan, error) {
	plain, err := p.Target.withPlain(names...).Plan(p.Current())
	if err == nil {
		plain.Typed, plain.Used = p.Typed, p.Used
	}
	return plain, err
}

// ordinalAt names the type of the token that an expression of a checked model issues, or returns "".
func ordinalAt(m *syntax.Model, at syntax.Span) (name string) {
	visit := func(node syntax.Node) {
		if sum, ok := node.(*syntax.Binary); ok && sum.Span == at && sum.Of().Ordinal {
			name = sum.Of().Decl.Name
		}
	}
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) { syntax.Inspect(r.Body, visit) })
	for _, f := range m.Funcs {
		syntax.Inspect(f.Body, visit)
	}
	return name
}

// Searcher returns the plan that found a result of [verdict.Check]: p, or p with plain tokens, with its
// durations, with an exact number of clients, or without one of its defaults.
func (p *Plan) Searcher(res *checker.Result) *Plan {
	if res != nil && res.Varied != nil && !p.isVaried {
		if varied, err := p.varied(res.Varied); err == nil { // only a corrupt cache fails, and its traces too
			p = varied
		}
	}
	p = p.ExactPlan(res)
	if res != nil && len(res.PlainTypes) > len(p.Target.loaded.Plain) {
		if plain, err := p.withPlain(res.PlainTypes...); err == nil {
			plain.Target.tokenFault = tokenFault{res.PlainCause, res.PlainCounter}
			return plain
		}
	}
	if res == nil || res.Zones == 0 || p.DurationNeed() == report.NotNeeded {
		return p
	}
	timed, err := p.TimedPlan(p.Request)
	if err != nil {
		return p
	}
	timed.isVaried = p.isVaried
	return timed
}

// varied returns the plan whose search has found the violation of a result with Varied.
func (p *Plan) varied(v *checker.Variation) (*Plan, error) {
	q, err := p.With(ChangeOf(v))
	if err != nil {
		return nil, err
	}

	q.isVaried = true
	q.label = ""
	q.Typed.Limits = p.Typed.Limits
	if v.Stuck { // the result lists the properties that hold in time first
		q.Properties = slices.Concat(p.Properties, q.Properties)
		for _, d := range q.Settings.Durations { // they have decided that the run is possible
			q.Used = append(slices.Clip(q.Used), d.Flag)
		}
	}
	return q, nil
}

// WorstTiming returns the change to the untimed check with [caveat.WorstFaults].
func WorstTiming(config *subject.Config) Change {
	faults := caveat.WorstFaults(config)
	return Change{Task: "--faults " + faults, Faults: faults, Untimed: true, Safety: true, Probe: true}
}

// InTime returns the plan with its durations, or nil if none of its properties has a timed form.
// The searches of one that is only for advice skip the cross-check.
func (p *Plan) InTime(forAdvice bool) (*Plan, error) {
	timed, err := p.timedForVerdict()
	if errors.Is(err, errNoTimedProperty) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	timed.advisory = forAdvice
	return timed, nil
}

// WithFeature returns req with a feature that is off by default turned on, unless the request decides that itself.
func (t *Target) WithFeature(req request.Request, feature syntax.ParamValue) (_ request.Request, changed bool) {
	if _, isOpen := resolve.OpenFeature(t.lock(), &req, feature); !isOpen {
		return req, false
	}
	req.Params = subject.Merged(req.Params, map[string]string{feature.Flag: feature.Value})
	return req, true
}

// IsImplied reports whether the request's value of a duration has turned on that duration's feature.
func (p *Plan) IsImplied(d murphi.DurationSetting) bool {
	origin := resolve.Implication{Flag: d.Flag, Feature: d.Ann.Implies}.Origin(p.Request.Params[d.Flag])
	return slices.Contains(p.Request.Origins, origin)
}
