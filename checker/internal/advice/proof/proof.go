// Package proof decides safety for any number of clients: it searches small instances for a
// counterexample, and proves the rest on the abstraction of package views.
package proof

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/search/crosscheck"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/internal/search/views"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// The effort of a proof. Options.MaxStates replaces both numbers of states.
const (
	abstractStates = 50_000_000
	concreteStates = 1_000_000 // for each number of clients
	fewClients     = 2         // searched before the abstraction, to find most bugs at once
	manyClients    = 12        // searched if the abstraction fails
)

// Options say how far a proof goes.
type Options struct {
	MaxStates, Memory int64
	Workers           int
	// Search checks one number of clients. It returns nil if the model does not compile.
	Search func(ctx context.Context, c subject.Check, maxStates int64) (*checker.Result, error)
}

// Obstacle names the construct that rules out a proof, or returns "".
func Obstacle(p subject.Check) string {
	if u, ok := errors.AsType[*views.Unsupported](views.Supported(problemOf(p))); ok {
		return u.Error()
	}
	return ""
}

func problemOf(p subject.Check) views.Problem {
	return views.Problem{Properties: p.Properties, Load: func(n int) (*syntax.Model, *syntax.Type, error) { return loadClients(p, n) }}
}

// Prove searches small instances, then the abstraction, and then, if that leaves
// the result open, larger instances.
func Prove(ctx context.Context, p subject.Check, l Options) (*checker.Result, error) {
	res := &checker.Result{Verdict: checker.Incomplete, Proof: &checker.Proof{}}
	judge := checker.NewRunJudge(p.Properties, p.TraceOptions())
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
	if err := Refute(ctx, p, l, res, 1, fewClients); err != nil || res.Verdict == checker.Unsafe {
		return res, err
	}
	if err := Abstract(ctx, p, l, res); err != nil || res.Verdict == checker.Safe {
		return res, err
	}
	return res, Refute(ctx, p, l, res, fewClients+1, manyClients)
}

// Refute searches a range of numbers of clients until it finds a violation, which
// then replaces res, or reaches a limit.
func Refute(ctx context.Context, p subject.Check, l Options, res *checker.Result, from, to int) error {
	for n := from; n <= to; n++ {
		q, err := WithClients(p, n, false)
		if err != nil { // the model does not exist in this size
			continue
		}
		found, err := l.Search(ctx, q, cmp.Or(l.MaxStates, concreteStates))
		if err != nil {
			return err
		} else if found == nil {
			continue
		}
		found.Covers = ownCovers(p, q, found.Covers)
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

// Abstract attempts the proof, and records in res that it holds or why it may not.
func Abstract(ctx context.Context, p subject.Check, l Options, res *checker.Result) error {
	problem := problemOf(p)
	problem.MaxStates, problem.Memory, problem.Workers = cmp.Or(l.MaxStates, abstractStates), l.Memory, l.Workers
	if p.Progress != nil {
		problem.Progress = func(s *views.Stats) {
			p.Progress(checker.Progress{Phase: checker.PhaseSearch, States: s.States, Memory: s.Memory}, "proof")
		}
	}
	stats, err := views.Prove(ctx, problem)
	res.States, res.Proof.Width = stats.Views, stats.Width
	if stats.Width > 0 {
		res.Proof.Model = Overlay(p)
		if err := countSteps(p, res, stats.Taken); err != nil {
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
		return &checker.InternalError{Model: p.Name, Reason: err.Error()}
	case ctx.Err() != nil:
		res.Limit = p.Interruption(ctx)
	default:
		return err
	}
	return nil
}

// countSteps records the steps of the abstraction under the rules of p's own model.
func countSteps(p subject.Check, res *checker.Result, taken []uint64) error {
	for _, n := range taken {
		res.Transitions += int64(n)
	}
	var restated *syntax.Model
	if res.Proof.Model != "" {
		var err error
		if restated, _, err = loadClients(p, fewClients); err != nil {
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

// Describe sets the number of clients that the result of a proof is about.
func Describe(m *syntax.Model, r *report.Report) {
	r.DecideWith = ""
	c, err := findClients(m)
	if err != nil {
		return
	}
	value := "any"
	if r.Result.Verdict == checker.Unsafe {
		value = strconv.Itoa(r.Result.Proof.Clients)
		// A property may apply to that number of clients but not to the file's.
		r.Skipped = slices.DeleteFunc(slices.Clone(r.Skipped), func(s report.Skipped) bool { return probe.Of(m, r.Result).Violates(s.Name) })
	}
	for i, param := range r.Config.Params {
		if param.Flag == c.flag() {
			r.Config.Params[i].Value = value
		}
	}
}
