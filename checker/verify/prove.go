package verify

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/crosscheck"
	"lockcheck/checker/internal/property"
	"lockcheck/checker/internal/views"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// The effort of a proof. Limits.MaxStates replaces both numbers of states.
const (
	abstractStates = 50_000_000
	concreteStates = 1_000_000 // for each number of clients
	fewClients     = 2         // searched before the abstraction, to find most bugs at once
	manyClients    = 12        // searched if the abstraction fails
)

// Prove decides the safety properties for any number of clients, as "lockcheck
// prove" does. SAFE is a proof, and UNSAFE has a concrete counterexample.
func Prove() Option {
	return func(r *Request) { r.Prove = true }
}

// validateProof rejects the settings that a proof cannot honour.
func (r *Request) validateProof() error {
	if !r.Prove {
		return nil
	}
	return firstConflict("a proof",
		conflict{r.Timed, "timing", " bounded"},
		conflict{r.NoRanks, "ranks", " off"},
		conflict{r.Deadlock != nil && *r.Deadlock != checker.DeadlockOff, "deadlock", ""},
		conflict{r.Cover != "", "cover", ""},
		conflict{r.Strict, "strict", ""},
		conflict{r.MaxDepth != nil, "max-depth", ""},
		conflict{r.RunDir != "", "run-dir", ""},
		conflict{slices.Contains(r.Properties, "no-deadlock"), "property", " no-deadlock"},
	)
}

// conflict is a flag that a kind of check does not support, if it is given.
type conflict struct {
	given       bool
	flag, value string
}

func firstConflict(with string, conflicts ...conflict) error {
	for _, c := range conflicts {
		if c.given {
			return &RequestError{Flag: c.flag, Err: fmt.Errorf("%s cannot be combined with --%s%s", with, c.flag, c.value)}
		}
	}
	return nil
}

// ProofObstacle names the construct that rules out the requested proof, without
// searching. [Plan.Check] can then still find a counterexample. It returns "" if
// there is no such construct, or no proof is requested.
func (p *Plan) ProofObstacle() string {
	if !p.Request.Prove {
		return ""
	}
	err := views.Supported(views.Problem{Load: p.loadClients, Properties: p.Properties})
	if u, ok := errors.AsType[*views.Unsupported](err); ok {
		return u.Error()
	}
	return ""
}

// prove searches small instances, then the abstraction, and then, if that leaves
// the result open, larger instances.
func (p *Plan) prove(ctx context.Context, l Limits) (*checker.Result, error) {
	res := &checker.Result{Verdict: checker.Incomplete, Proof: &checker.Proof{}}
	judge := p.NewJudge()
	for row := range judge.SpecRow() {
		if name, kind := judge.Claim(row); kind != property.Liveness { // it may share an invariant's name
			res.Properties = append(res.Properties, checker.PropertyResult{Name: name, Kind: kind})
		}
	}
	c, err := findClients(p.Model)
	if err != nil {
		res.Limit = &checker.Limit{Kind: checker.LimitUnsupported, Value: err.Error(), Depth: -1}
		return res, nil
	}
	res.Proof.Type = c.decl.Name
	if err := p.refute(ctx, l, res, 1, fewClients); err != nil || res.Verdict == checker.Unsafe {
		return res, err
	}
	if err := p.abstract(ctx, l, res); err != nil || res.Verdict == checker.Safe {
		return res, err
	}
	return res, p.refute(ctx, l, res, fewClients+1, manyClients)
}

// refute searches a range of numbers of clients until it finds a violation, which
// then replaces res, or reaches a limit.
func (p *Plan) refute(ctx context.Context, l Limits, res *checker.Result, from, to int) error {
	l.MaxStates = cmp.Or(l.MaxStates, concreteStates)
	for n := from; n <= to; n++ {
		q, err := p.withClients(n, false)
		if err != nil || q.Compile() != nil { // the model does not exist in this size
			continue
		}
		found, err := q.searchUntimed(ctx, l)
		if err != nil {
			return err
		}
		found.Covers = p.ownCovers(q, found.Covers)
		switch {
		case found.Verdict == checker.Unsafe:
			found.Proof = &checker.Proof{Type: res.Proof.Type, Clients: n}
			for i := range found.Properties {
				if q := &found.Properties[i]; q.Decision == checker.Holds { // only for n clients
					q.Decision = checker.Undecided
				}
			}
			*res = *found
			return nil
		case !report.Reproducible(found):
			res.Limit, found.Limit.Depth = found.Limit, -1
			return nil
		case found.Limit != nil && found.Limit.Kind != checker.LimitCovers:
			return nil
		case res.Proof.Clients == n-1:
			res.Proof.Clients = n
		}
		// A cover that is missed here may be reached with more clients.
		res.Covers = slices.DeleteFunc(found.Covers, func(c checker.CoverResult) bool { return !c.Reached })
	}
	return nil
}

// abstract attempts the proof, and records in res that it holds or why it may not.
func (p *Plan) abstract(ctx context.Context, l Limits, res *checker.Result) error {
	problem := views.Problem{
		Load: p.loadClients, Properties: p.Properties,
		MaxStates: cmp.Or(l.MaxStates, abstractStates), Memory: cmp.Or(l.Memory, DefaultMemory()),
		Workers: p.options(l).Workers,
	}
	if show := p.Request.Progress; show != nil {
		problem.Progress = func(s *views.Stats) {
			show(Progress{checker.Progress{Phase: checker.PhaseSearch, States: s.States, Memory: s.Memory}, "proof"})
		}
	}
	stats, err := views.Prove(ctx, problem)
	res.States, res.Proof.Width = stats.Views, stats.Width
	if stats.Width > 0 {
		res.Proof.Model = p.overlay()
		if err := p.countSteps(res, stats.Taken); err != nil {
			return err
		}
	}
	limit := func(kind, value string) { res.Limit = &checker.Limit{Kind: kind, Value: value, Depth: -1} }
	switch {
	case err == nil:
		res.Verdict, res.Limit = checker.Safe, nil
		for i := range res.Properties {
			res.Properties[i].Decision = checker.Holds
		}
	case errors.As(err, new(*views.Alarm)):
		limit(checker.LimitAbstraction, err.Error())
	case errors.As(err, new(*views.Unsupported)):
		limit(checker.LimitUnsupported, err.Error())
	case errors.Is(err, views.ErrStates):
		limit(checker.LimitStates, strconv.FormatInt(problem.MaxStates, 10))
	case errors.Is(err, views.ErrMemory):
		limit(checker.LimitMemory, strconv.FormatInt(problem.Memory, 10))
	case errors.As(err, new(*crosscheck.Difference)):
		return &checker.InternalError{Model: p.Target.Name, Reason: err.Error()}
	case ctx.Err() != nil:
		res.Limit = p.interruption(ctx)
	default:
		return err
	}
	return nil
}

// countSteps records the steps of the abstraction under the rules of p's own model.
func (p *Plan) countSteps(res *checker.Result, taken []uint64) error {
	for _, n := range taken {
		res.Transitions += int64(n)
	}
	var restated *syntax.Model
	if res.Proof.Model != "" {
		var err error
		if restated, _, err = p.loadClients(fewClients); err != nil {
			return err
		}
	}
	for i, r := range p.Model.Rules {
		if restated != nil {
			i = slices.IndexFunc(restated.Rules, func(q *syntax.Rule) bool { return q.Title == r.Title })
		}
		res.Rules = append(res.Rules, checker.RuleCount{Name: r.Title, Off: r.Off, Enabled: int64(taken[i]), Taken: int64(taken[i])})
	}
	return nil
}

// TracePlan returns the plan on whose model the traces of res run. That is p,
// unless res refutes a proof and so has its own number of clients.
func (p *Plan) TracePlan(res *checker.Result) (*Plan, error) {
	if res.Proof == nil || res.Verdict != checker.Unsafe {
		return p, nil
	}
	return p.withClients(res.Proof.Clients, false)
}

// describeProof sets the number of clients that the result of a proof is about.
func (p *Plan) describeProof(r *report.Report) {
	r.DecideWith = ""
	c, err := findClients(p.Model)
	if err != nil {
		return
	}
	value := "any"
	if r.Result.Verdict == checker.Unsafe {
		value = strconv.Itoa(r.Result.Proof.Clients)
		// A property may apply to that number of clients but not to the file's.
		r.Skipped = slices.DeleteFunc(slices.Clone(r.Skipped), func(s report.Skipped) bool { return violates(r.Result, s.Name) })
	}
	for i, param := range r.Config.Params {
		if param.Flag == c.flag() {
			r.Config.Params[i].Value = value
		}
	}
}
