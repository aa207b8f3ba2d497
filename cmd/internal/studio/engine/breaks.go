package engine

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/model/murphi"
	"lockcheck/out"
	"lockcheck/specs"
)

// The budget of the search for breaking changes. It counts states, so that results
// are reproducible.
const (
	statesPerChange = 30_000
	statesForAll    = 300_000
	timedStateCost  = 5 // a timed state counts as this many
	maxChanges      = 100
)

// breaks finds single changes that violate a property of a safe setup. It reports one
// value per parameter. The table of faults cannot answer this, because most changes are to
// parameters, and each needs the counterexample that its sentence describes.
func (e *Engine) breaks(ctx context.Context, r *CheckRequest) (*Breaks, error) {
	p, err := e.plan(r)
	if err != nil {
		return nil, err
	}
	result := &Breaks{Breaks: []Break{}}
	asItIs, err := verdict.Try(ctx, p, p.Request.Limits, verdict.FirstHarm)
	if err != nil || asItIs.Outcome() != plan.Clear {
		return result, err
	}
	base := asItIs.Describe(ctx)
	ctx, cancel := plan.WithTimeout(ctx, e.Timeout)
	defer cancel()
	if err := advice.AddMargin(ctx, p, base); err != nil {
		return nil, err
	}
	var held []string
	for _, q := range base.Result.Properties {
		held = append(held, q.Name)
	}
	budget, broken := int64(statesForAll), map[string]bool{}
	for _, c := range singleChanges(p, r, base.Margin) {
		if broken[c.param] {
			continue
		}
		result.Tried++
		if budget <= 0 || result.Tried > maxChanges || ctx.Err() != nil {
			result.Undecided++
			continue
		}
		q, err := e.plan(&CheckRequest{Setup: c.Setup, Timing: c.Timing, Properties: c.Properties, MaxStates: r.MaxStates})
		if err != nil {
			result.Tried-- // the change contradicts another setting
			continue
		}
		cost := int64(1)
		if q.Request.Timed {
			cost = timedStateCost
		}
		q.Request.MaxStates = min(q.Request.MaxStates, statesPerChange/cost)
		changed, err := verdict.Try(ctx, q, q.Request.Limits, verdict.FirstHarm)
		if err != nil {
			return nil, err
		}
		budget -= changed.Result.States * cost
		if c.Property = report.Classify(changed.Result, held).Property; slices.Contains(held, c.Property) {
			c.Answer = out.AnswerOf(changed.Describe(ctx)).Clause
			result.Breaks = append(result.Breaks, c)
			broken[c.param] = c.param != ""
		} else if changed.Result.Limit != nil {
			result.Undecided++
		}
	}
	return result, nil
}

// singleChanges lists the changes to try, the most telling first: crossing the margin,
// undoing a choice, dropping the time bounds, one more fault, any other value.
func singleChanges(p *plan.Plan, r *CheckRequest, margin *report.Margin) []Break {
	same := Break{Setup: r.Setup, Timing: r.Timing, Properties: r.Properties}
	var changes, others []Break
	if margin != nil && margin.FirstUnsafe != "" {
		changes = append(changes, same.withParam(p, margin.Flag, margin.FirstUnsafe, "the smallest value found unsafe"))
	}
	unused := p.UnusedFlags()
	for _, info := range murphi.Params(p.Target.Peek()) {
		current, values := p.Settings.Params[info.Flag], info.Values
		if n, err := strconv.ParseInt(current, 10, 64); err == nil && n < info.Hi {
			values = []string{strconv.FormatInt(n+1, 10)}
		}
		for _, value := range values {
			switch {
			case value == current || slices.Contains(unused, info.Flag):
			case value == info.Default:
				changes = append(changes, same.withParam(p, info.Flag, value, info.Help))
			default:
				others = append(others, same.withParam(p, info.Flag, value, info.Help))
			}
		}
	}
	if p.Request.Timed {
		c := same
		c.Timing, c.Flags, c.Title = "any", "--timing any", "pauses and delays have no upper bound"
		changes = append(changes, c)
	}
	for _, kind := range p.Model.FaultKinds() {
		if !slices.ContainsFunc(p.Settings.Faults, func(f murphi.FaultBudget) bool { return f.Kind == kind }) {
			c := same
			c.Setup.Faults = faultList(append(slices.Clip(p.Settings.Faults), murphi.FaultBudget{Kind: kind, Max: 1}))
			fault := faultOf(p.Model, cmp.Or(p.Target.Entry, &specs.Entry{}).Backend, kind)
			c.Flags, c.Title = "--faults "+c.Setup.Faults, fault.Name+": "+fault.Help
			changes = append(changes, c)
		}
	}
	return append(changes, others...)
}

// withParam changes one parameter. If p's protocol fixes it, the result names the
// spec's general protocol and spells out everything else.
func (c Break) withParam(p *plan.Plan, flag, value, title string) Break {
	params := map[string]string{}
	entry := cmp.Or(p.Target.Entry, &specs.Entry{})
	if _, fixed := entry.Fixed(flag); fixed {
		c.Setup.Protocol, c.Setup.Faults = specName(entry), faultList(p.Settings.Faults)
		maps.Copy(params, entry.Params)
		maps.Copy(params, entry.Durations)
		if len(entry.Properties) > 0 {
			c.Properties = p.Properties
		}
	}
	maps.Copy(params, c.Setup.Params)
	params[flag] = value
	c.Setup.Params, c.param, c.Flags, c.Title = params, flag, "--"+flag+" "+value, title
	return c
}
