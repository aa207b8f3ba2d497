package verdict

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/fallback"
	"lockcheck/checker/verdict/probe"
	"lockcheck/model/murphi"
)

// A variant is a check without one of its defaults, and the search for a violation in it.
type variant struct {
	checker.Variation
	tries  string // as a shortfall names it: "3 clients"
	budget budget.Size
	// wanted are the properties whose violation counts, or nil for all that it checks. An assertion counts
	// if it guards data, and with anyAssertion always.
	wanted       []string
	anyAssertion bool
	// judge, unless it is nil, says whether the violation of an answer is also one of the check. It may give
	// the answer another run.
	judge func(plan.Answer) (_ plan.Answer, counts bool)
}

// forPromise returns the variant in which the violations count that break a promise. If that is for all that a
// model checks by default, it includes the properties which only the variant has.
func (v variant) forPromise(p *plan.Plan, open promise) variant {
	v.anyAssertion = open.all
	if hasDefaultProperties := open.all && len(p.Request.Properties) == 0 && !p.Request.Prove; !hasDefaultProperties {
		v.wanted = open.among(p.Properties)
	}
	return v
}

func (v variant) effort() plan.Effort {
	effort := plan.Effort{Budget: v.budget, Headline: true, Sliced: v.Properties != nil}
	if v.budget != (budget.Size{}) {
		effort.MaxZonesOfState = budget.ZonesOfState
	}
	return effort
}

// sharedChange returns the change of the variant's first search, whose answer [variant.search] finds in the cache.
func (v variant) sharedChange() plan.Change {
	change := plan.ChangeOf(&v.Variation)
	change.Probe = true
	return change
}

// search looks for a violation under all of the check's faults. If that runs out, or finds only a run that
// does not count, it falls back on few faults.
func (v variant) search(ctx context.Context, p *plan.Plan) (finding, error) {
	change := plan.ChangeOf(&v.Variation)
	effort := v.effort()

	searches := &variantSearches{variant: v}
	whole := searches.try(ctx, p, change, effort)
	isViolated := v.firstViolated(whole) != ""
	switch {
	case whole.Outcome() == plan.Refused: // the model does not allow it
		return finding{}, whole.Bug()
	case isViolated && searches.counts:
		return finding{hidden: v.hiddenIn(whole)}, nil
	case whole.CutShort():
		return finding{stopped: whole.Limit}, nil
	case !isViolated && whole.Limit == nil:
		return finding{shortfall: searches.withError(nil)}, nil
	}

	few, err := fallback.Search(ctx, whole.Plan, fallback.Query{
		Change: plan.Change{Task: change.Task, Safety: true, OnlyHarms: change.OnlyHarms},
		Effort: effort,
		Try:    searches.try,
		Counts: func(plan.Answer) bool { return searches.counts },
		Wants:  func(answer plan.Answer, name string) bool { return name == v.firstViolated(answer) },
	})
	switch {
	case err != nil:
		return finding{}, err
	case few.Deciding.Result != nil:
		narrow := v
		narrow.Faults, narrow.Timed = few.Change.Faults, few.Change.Timed
		narrow.Durations = subject.Merged(v.Durations, few.Change.Durations)
		return finding{hidden: narrow.hiddenIn(few.Deciding)}, nil
	case few.CutBy != nil:
		return finding{stopped: few.CutBy}, nil
	}
	return finding{shortfall: searches.withError(shortfallOf(whole.Plan, v.tries, few.Clear))}, nil
}

// searchOrShrink is [variant.search]. If that runs out, it falls back on the clients of a default check, so
// that asking for more clients cannot hide their violation.
func (v variant) searchOrShrink(ctx context.Context, p *plan.Plan) (finding, error) {
	found, err := v.search(ctx, p)
	if err != nil || found.shortfall == nil {
		return found, err
	}

	flag := p.FlagOf("clients")
	asked, _ := strconv.Atoi(p.Settings.Params[flag]) // 0 without that parameter
	for clients := 2; clients < asked && clients <= plan.LivenessClients; clients++ {
		few := v
		few.Params = subject.Merged(v.Params, map[string]string{flag: strconv.Itoa(clients)})
		few.Flags += " --" + flag + " " + few.Params[flag]
		if smaller, err := few.search(ctx, p); err != nil || smaller.decides() {
			return smaller, err
		}
	}
	return found, nil
}

// searchLossFirst searches a variant for lost data, whose slice gets much further, and then another for any harm.
func searchLossFirst(ctx context.Context, p *plan.Plan, losing, anyHarm variant) (finding, error) {
	loss, err := losing.searchOrShrink(ctx, p)
	if err != nil || loss.decides() {
		return loss, err
	}
	other, err := anyHarm.searchOrShrink(ctx, p)
	other.shortfall = cmp.Or(other.shortfall, loss.shortfall)
	return other, err
}

// variantSearches are those of one variant, with what they have met beside its violations.
type variantSearches struct {
	variant
	counts       bool   // whether the violations of the last search are those of the check
	runTimeError string // the first, with its place
}

// try runs one search. Its answer has traces only if it violates a wanted property, or has the first run-time error.
func (s *variantSearches) try(ctx context.Context, p *plan.Plan, change plan.Change, effort plan.Effort) plan.Answer {
	hasNewError := func(answer plan.Answer) bool {
		return !s.Stuck && s.runTimeError == "" && answer.Violates(report.RunTimeError)
	}
	isShown := func(answer plan.Answer) bool { return s.firstViolated(answer) != "" || hasNewError(answer) }
	answer := probe.TraceIf(ctx, p, change, effort, isShown)
	if hasNewError(answer) {
		s.runTimeError = runTimeErrorOf(answer)
	}

	s.counts = true
	if s.judge != nil && s.firstViolated(answer) != "" {
		answer, s.counts = s.judge(answer)
	}
	return answer
}

// withError returns the shortfall that names the run-time error of the searches, if they had one.
func (s *variantSearches) withError(otherwise *checker.Shortfall) *checker.Shortfall {
	if s.runTimeError == "" {
		return otherwise
	}
	shortfall := cmp.Or(otherwise, &checker.Shortfall{With: s.tries})
	shortfall.Error = s.runTimeError
	return shortfall
}

// runTimeErrorOf returns the run-time error of an answer that has one, with its place.
func runTimeErrorOf(answer plan.Answer) string {
	i := slices.IndexFunc(answer.Properties, func(q checker.PropertyResult) bool { return q.Name == report.RunTimeError })
	f := answer.Properties[i].Trace.Why.Failure
	if f == nil {
		return "in one of its steps"
	}
	return fmt.Sprintf("%s:%d: %s", path.Base(f.At.Start.File), f.At.Start.Line, f.Detail)
}

// firstViolated returns the most severe violation of an answer that counts, or "". A run-time error is a
// limit of the model, and no harm of the lock.
func (v variant) firstViolated(answer plan.Answer) string {
	if answer.Outcome() != plan.Found {
		return ""
	}
	var counted []checker.PropertyResult
	for _, q := range answer.Properties {
		if q.Decision == checker.Violated && v.wants(answer, q) {
			counted = append(counted, q)
		}
	}
	if counted == nil {
		return ""
	}

	rank := func(q checker.PropertyResult) int {
		switch {
		case words.LosesData(q.Name):
			return 0
		case report.WritesWithoutLock(q):
			return 1
		case about(answer).GuardsData(q):
			return 2
		case q.Kind == property.Liveness: // a failed assertion ends its run, which then only seems to be stuck
			return 4
		}
		return 3
	}
	position := func(q checker.PropertyResult) uint { return uint(slices.Index(answer.Plan.Properties, q.Name)) } // assertions come last
	return slices.MinFunc(counted, func(a, b checker.PropertyResult) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(position(a), position(b)))
	}).Name
}

// wants reports whether the violation of a property counts.
func (v variant) wants(answer plan.Answer, q checker.PropertyResult) bool {
	switch {
	case v.Stuck:
		return q.Name == words.Recoverable
	case q.Kind == property.RunTime:
		return false
	case q.Kind == property.Assert:
		return v.anyAssertion || about(answer).GuardsData(q) || slices.Contains(v.wanted, q.Name)
	case about(answer).MeansStuck(q) && answer.Violates(report.RunTimeError): // the error may be what ends the run
		return false
	}
	return v.wanted == nil || slices.Contains(v.wanted, q.Name)
}

// about returns what a report knows of an answer's model, which says what its properties mean.
func about(answer plan.Answer) *report.Report {
	return &report.Report{Model: answer.Plan.Evidence(answer.Result).Model}
}

func (v variant) hiddenIn(answer plan.Answer) *checker.Result {
	return plan.Hidden(answer.Result, v.firstViolated(answer), v.Variation)
}

// shortfallOf describes a search of whole that has run out, although it was complete under some sets of faults.
func shortfallOf(whole *plan.Plan, tries string, complete []string) *checker.Shortfall {
	isLeft := func(f murphi.FaultBudget) bool { return !slices.Contains(complete, f.String()) }
	eachAlone := len(complete) > 0 && !slices.ContainsFunc(whole.Settings.Faults, isLeft)
	return &checker.Shortfall{With: tries, Clear: complete, EachAlone: eachAlone}
}
