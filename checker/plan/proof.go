package plan

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/engine"
	"lockcheck/checker/engine/crosscheck"
	"lockcheck/checker/engine/views"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi/syntax"
	"lockcheck/model/vm"
)

// The numbers of clients that are searched.
const (
	fewClients  = 2  // searched before the abstraction, to find most bugs at once
	ManyClients = 12 // searched if the abstraction fails
)

// examinedPerView turns a limit on views into one on all the states that a proof examines.
const examinedPerView = 20

// proofOptions say how far a proof goes.
type proofOptions struct {
	MaxStates, Memory int64
	Workers           int
	// Cache, if set, is shared with proofs that differ only in their unlimited faults.
	Cache *views.Cache
	// Search checks one number of clients. It returns nil if the model does not compile.
	Search func(ctx context.Context, c *Plan, maxStates int64) (*checker.Result, error)
}

// ProofObstacle names the construct that rules out a proof, or returns "".
func ProofObstacle(p *Plan) string {
	if u, ok := errors.AsType[*views.Unsupported](views.Supported(problemOf(p))); ok {
		return u.Error()
	}
	return ""
}

// problemOf states a check for package views, which loads the model with different numbers of clients.
func problemOf(c *Plan) views.Problem {
	return views.Problem{
		Properties: c.Properties,
		Load:       func(n int) (*syntax.Model, *syntax.Type, error) { return loadClients(c, n) },
	}
}

// prove searches small instances, then the abstraction, and then, if that does not prove the
// properties, larger instances for a counterexample.
func prove(ctx context.Context, c *Plan, opt proofOptions) (*checker.Result, error) {
	res := undecidedProof(c, c.Properties)
	clients, err := subject.FindClients(c.Model)
	if err != nil {
		res.Limit = &checker.Limit{Kind: checker.LimitUnsupported, Value: err.Error(), Depth: -1}
		return res, nil
	}
	res.Proof.Type = clients.Decl.Name

	err = refute(ctx, c, opt, res, 1, fewClients)
	if err != nil || res.Verdict == checker.Unsafe {
		return res, err
	}
	err = abstract(ctx, c, opt, res)
	if err != nil || res.Verdict == checker.Safe {
		return res, err
	}
	return res, refute(ctx, c, opt, res, fewClients+1, ManyClients)
}

// undecidedProof returns the result of a proof of some properties before any search.
func undecidedProof(c *Plan, properties []string) *checker.Result {
	res := &checker.Result{Verdict: checker.Incomplete, Proof: &checker.Proof{}}
	evaluator := engine.NewRunJudge(properties, c.TraceOptions())
	for row := range evaluator.SpecRow() {
		if name, kind := evaluator.Claim(row); kind != property.Liveness { // it may share an invariant's name
			res.Properties = append(res.Properties, checker.PropertyResult{Name: name, Kind: kind})
		}
	}
	return res
}

// proveInvariants attempts the proof alone, of some invariants of an untimed check. Its verdict is never UNSAFE.
// opt.MaxStates limits the views, which take the memory and most of the time.
func proveInvariants(ctx context.Context, c *Plan, names []string, opt proofOptions) (*checker.Result, error) {
	return solveInvariants(ctx, c, problemOf(c), names, opt)
}

// proveWithoutStalls is [proveInvariants] on a coarser model, which forgets who is paused, delayed or
// cut off. It returns nil if the model has no such stalls.
func proveWithoutStalls(ctx context.Context, c *Plan, names []string, opt proofOptions) (*checker.Result, error) {
	if !vm.HasStalls(c.Model) {
		return nil, nil
	}
	problem := problemOf(c)
	problem.WithoutStalls = true
	return solveInvariants(ctx, c, problem, names, opt)
}

func solveInvariants(ctx context.Context, c *Plan, problem views.Problem, names []string, opt proofOptions) (*checker.Result, error) {
	res := undecidedProof(c, names)
	problem.Properties = names
	problem.MaxViews = opt.MaxStates
	opt.MaxStates *= examinedPerView
	_, err := solve(ctx, c, problem, opt, res)
	return res, err
}

// shareProblem makes a problem load the rules of every fault, and switch off those that its check lacks.
func shareProblem(problem *views.Problem, c *Plan, cache *views.Cache) {
	problem.Cache = cache
	problem.Off = func(r *syntax.Rule) bool { return r.Ann.Fault != nil && !c.Enables(r.Ann.Fault.Kind) }
	problem.Load = func(n int) (*syntax.Model, *syntax.Type, error) {
		m, client, err := loadClients(c, n)
		if err != nil {
			return nil, nil, err
		}
		for _, r := range m.Rules {
			r.Off = r.Off && r.Ann.Fault == nil
		}
		return m, client, nil
	}
}

// refute searches a range of numbers of clients until it finds a violation, which then replaces
// res, or reaches a limit. Otherwise res.Proof.Clients records up to which number all are safe.
func refute(ctx context.Context, c *Plan, opt proofOptions, res *checker.Result, from, to int) error {
	for n := from; n <= to; n++ {
		instance, err := withProofClients(c, n, false)
		if err != nil { // the model does not exist in this size
			continue
		}
		found, err := opt.Search(ctx, instance, cmp.Or(opt.MaxStates, budget.ProveConcrete.States))
		if err != nil {
			return err
		}
		if found == nil {
			continue
		}
		found.Covers = ownCovers(c, instance, found.Covers)

		switch {
		case found.Verdict == checker.Unsafe:
			adoptViolation(res, found, n)
			return nil
		case found.CutShort(): // such as a timeout, which the result has to name
			res.Limit = found.Limit
			res.Limit.Depth = -1
			return nil
		case found.Limit != nil && found.Limit.Kind != checker.LimitCovers: // more clients would not fit either
			return nil
		}

		if res.Proof.Clients == n-1 {
			res.Proof.Clients = n
		}
		// A cover that is missed here may be reached with more clients.
		res.Covers = slices.DeleteFunc(found.Covers, func(cover checker.CoverResult) bool { return !cover.Reached })
	}
	return nil
}

// adoptViolation replaces res by the UNSAFE result for one number of clients. The properties that
// hold there become undecided, because more clients might violate them.
func adoptViolation(res, found *checker.Result, clients int) {
	found.Proof = &checker.Proof{Type: res.Proof.Type, Clients: clients}
	for i, p := range found.Properties {
		if p.Decision == checker.Holds {
			found.Properties[i].Decision = checker.Undecided
		}
	}
	*res = *found
}

// abstract attempts the proof, and records in res that it holds or why it may not.
func abstract(ctx context.Context, c *Plan, opt proofOptions, res *checker.Result) error {
	stats, err := solve(ctx, c, problemOf(c), opt, res)
	if err != nil || stats.Width == 0 {
		return err
	}
	return countSteps(c, res, stats.Taken)
}

// solve is [abstract] for a given problem, without the counts of steps.
func solve(ctx context.Context, c *Plan, problem views.Problem, opt proofOptions, res *checker.Result) (views.Stats, error) {
	if opt.Cache != nil {
		shareProblem(&problem, c, opt.Cache)
	}
	problem.MaxStates = cmp.Or(opt.MaxStates, budget.ProveAbstract.States)
	problem.Memory = opt.Memory
	problem.Workers = opt.Workers
	if show := c.ShowProgress(); show != nil {
		problem.Progress = func(s *views.Stats) {
			show(checker.Progress{Phase: checker.PhaseSearch, States: s.States, Memory: s.Memory}, "proof")
		}
	}

	stats, err := views.Prove(ctx, problem)
	res.States = stats.Views
	res.Proof.Width = stats.Width
	if stats.Width > 0 {
		res.Proof.Model = OverlayOf(c)
	}

	setLimit := func(kind, value string) { res.Limit = &checker.Limit{Kind: kind, Value: value, Depth: -1} }
	switch {
	case err == nil:
		res.Verdict = checker.Safe
		res.Limit = nil
		for i := range res.Properties {
			res.Properties[i].Decision = checker.Holds
		}
	case errors.As(err, new(*views.Alarm)): // not UNSAFE, because the abstraction has more runs than the model
		setLimit(checker.LimitAbstraction, err.Error())
	case errors.As(err, new(*views.Unsupported)):
		setLimit(checker.LimitUnsupported, err.Error())
	case errors.Is(err, views.ErrStates):
		setLimit(checker.LimitStates, strconv.FormatInt(cmp.Or(problem.MaxViews, problem.MaxStates), 10))
	case errors.Is(err, views.ErrMemory):
		setLimit(checker.LimitMemory, strconv.FormatInt(problem.Memory, 10))
	case errors.As(err, new(*crosscheck.Difference)), errors.Is(err, views.ErrNotSimulated):
		return stats, &checker.InternalError{Model: c.Name, Reason: err.Error()}
	case ctx.Err() != nil:
		res.Limit = c.Interruption(ctx)
	default:
		return stats, err
	}
	return stats, nil
}

// countSteps records how often the abstraction took each rule. taken is indexed by the rules of
// the proved model, which an overlay reorders, so the check's own rules are then found by title.
func countSteps(c *Plan, res *checker.Result, taken []uint64) error {
	for _, n := range taken {
		res.Transitions += int64(n)
	}

	var overlaid *syntax.Model
	if res.Proof.Model != "" {
		var err error
		overlaid, _, err = loadClients(c, fewClients)
		if err != nil {
			return err
		}
	}

	for i, r := range c.Model.Rules {
		if overlaid != nil {
			i = slices.IndexFunc(overlaid.Rules, func(other *syntax.Rule) bool { return other.Title == r.Title })
		}
		count := int64(taken[i])
		res.Rules = append(res.Rules, checker.RuleCount{Name: r.Title, Off: r.Off, Enabled: count, Taken: count})
	}
	return nil
}
