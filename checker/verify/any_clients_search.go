package verify

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/proof"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/internal/search/views"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
)

// A budget is a limit on states, by what depends on the search.
type budget struct {
	verdict int64 // that of a single check
	cell    int64 // the verdict of one of a table's many cells
	harm    int64 // only whether an UNSAFE is worse than is known
}

var (
	proofBudget  = budget{verdict: 2_500_000, cell: 1_000_000, harm: 100_000}
	searchBudget = budget{verdict: 1_000_000, cell: 100_000, harm: 100_000} // for each further number of clients
)

// A timed run has two or three clients, because each further one multiplies the zones.
const fewestTimedClients, mostTimedClients = 2, 3

// A generalization extends the result for the default number of clients to any number. To
// [report.Decide], a proof is a search with more runs than the request, and one size a search with fewer.
type generalization struct {
	report.Evidence
	plan     *Plan
	settings searchSettings

	sizes    map[*checker.Result]int // the number of clients in each exact search
	searched int                     // the most clients with which a search gave a verdict
	proof    checker.Proof           // of the last attempt
	unproved *checker.Limit          // why the first attempt failed
	stopped  *checker.Limit          // a signal, a timeout or a lack of memory
}

// generalize decides a request with AnyClients. own is its result for the default number.
func (p *Plan) generalize(ctx context.Context, own *checker.Result, s searchSettings, qualify bool) (*checker.Result, error) {
	g := &generalization{Evidence: p.evidence(awaitingProof(own)), plan: p, settings: s}
	g.MustHold = p.Request.MustHold
	g.sizes = map[*checker.Result]int{g.Own: p.clients()}
	g.proof.Type = proof.ClientType(p.Model)
	if own.Verdict != checker.Incomplete {
		g.searched = p.clients()
	}
	if own.Verdict == checker.Incomplete || !report.Reproducible(own) {
		g.stopped = own.Limit
		return g.result(), nil
	}
	if own.Verdict == checker.Unsafe && !qualify {
		return g.result(), nil
	}

	if err := g.proveOrRefute(ctx); err != nil {
		return nil, err
	}
	return g.withFewestClients(ctx, g.result())
}

// isSafety reports whether a proof can decide a property.
func isSafety(q checker.PropertyResult) bool {
	return q.Kind == property.Invariant || q.Kind == property.Assert || q.Kind == property.RunTime
}

// awaitingProof returns res with the safety properties that hold made undecided.
func awaitingProof(res *checker.Result) *checker.Result {
	res = new(*res)
	res.Properties = slices.Clone(res.Properties)
	for i, q := range res.Properties {
		if q.Decision == checker.Holds && isSafety(q) {
			res.Properties[i].Decision = checker.Undecided
			res.Properties[i].Unproved = true
		}
	}
	return res
}

// proveOrRefute attempts a proof of all that holds. If that fails, it searches with more clients, and
// then tries to prove what they leave intact, and at last only that no data is lost.
func (g *generalization) proveOrRefute(ctx context.Context) error {
	goals := g.goals()
	if !g.needsProof(goals) {
		return nil
	}
	proved, err := g.prove(ctx, goals)
	if proved || err != nil {
		return err
	}
	if err := g.searchMoreClients(ctx); err != nil {
		return err
	}

	intact := g.goals()
	aboutData := slices.DeleteFunc(slices.Clone(intact), func(name string) bool { return !words.LosesData(name) })
	for _, fewer := range [][]string{intact, aboutData} {
		mayHelp := len(fewer) > 0 && len(fewer) < len(goals) && g.unproved.Kind != checker.LimitStates
		if !mayHelp || g.stopped != nil || !g.needsProof(fewer) {
			continue
		}
		goals = fewer
		if proved, err := g.prove(ctx, goals); proved || err != nil {
			return err
		}
	}
	return nil
}

// goals returns the invariants that hold with the default number, and that no search has violated since.
func (g *generalization) goals() []string {
	goals := []string{} // nil would stand for all
	for _, q := range g.Own.Properties {
		if q.Unproved && q.Kind == property.Invariant && !g.isRefuted(q.Name) {
			goals = append(goals, q.Name)
		}
	}
	return goals
}

func (g *generalization) isRefuted(name string) bool {
	return slices.ContainsFunc(g.Further, func(f report.Finding) bool { return probe.Of(g.plan.Model, f.Result).Violates(name) })
}

// needsProof reports whether a proof of some invariants could tell the caller anything. Nothing is worse
// than lost data, so after that only one who wants every property gains from it.
func (g *generalization) needsProof(goals []string) bool {
	res, _ := report.Decide(g.Evidence)
	if res.Verdict != checker.Unsafe {
		return true
	}
	return len(goals) > 0 && (g.mayBeWorse() || !g.settings.Quick)
}

// mayBeWorse reports whether more clients could cause a violation that outranks the known ones.
func (g *generalization) mayBeWorse() bool {
	res, _ := report.Decide(g.Evidence)
	return g.MustHold != nil || !slices.ContainsFunc(probe.Of(g.plan.Model, res).Violated(), words.LosesData)
}

// usesDurations reports whether the properties must hold in timed runs too.
func (g *generalization) usesDurations() bool {
	return g.plan.Request.Timed || g.Own.Zones > 0 || g.plan.durationNeed() == report.Required
}

// maxStates returns the user's limit on states, or else that of a budget, in which a state has this cost.
func (g *generalization) maxStates(b budget, cost int64) int64 {
	given, fixed := g.settings.MaxStates, b.verdict
	if g.settings.InTable { // MaxStates may be the table's own, for a much cheaper search
		given, fixed = g.settings.TableStates, b.cell
	}
	if res, _ := report.Decide(g.Evidence); res.Verdict == checker.Unsafe {
		fixed = b.harm
	}
	return cmp.Or(given, fixed/cost)
}

// prove attempts a proof of some invariants, and that no step fails.
func (g *generalization) prove(ctx context.Context, goals []string) (proved bool, err error) {
	res, err := g.attempt(ctx, goals)
	if err != nil {
		return false, err
	}
	if res.Verdict == checker.Safe {
		g.Further = append(g.Further, report.Finding{Result: res, Runs: report.MoreRuns})
		g.proof.Width, g.proof.Model, g.proof.Views = res.Proof.Width, res.Proof.Model, res.States
		return true, nil
	}
	if !report.Reproducible(res) {
		g.stopped = res.Limit
	}
	g.unproved = cmp.Or(g.unproved, res.Limit)
	return false, nil
}

// attempt returns the outcome of one proof. With durations, that is about faults of any length.
func (g *generalization) attempt(ctx context.Context, goals []string) (*checker.Result, error) {
	const needsTiming = "a lock whose safety may depend on its durations"
	unsupported := func(what string) (*checker.Result, error) {
		limit := &checker.Limit{Kind: checker.LimitUnsupported, Value: what, Depth: -1}
		return &checker.Result{Verdict: checker.Incomplete, Limit: limit}, nil
	}
	p := g.plan
	if !proof.VariesClients(p.Model, p.Target.clientsFlag()) {
		return unsupported("a model whose clients are not a type `client: scalarset(N)`")
	}
	onlyLiveness := len(goals) == 0 && (len(p.Properties) > 0 || p.requestsDeadlock())
	if onlyLiveness {
		return unsupported("a check of liveness alone")
	}
	if g.usesDurations() {
		p = p.ForAllDurations()
		if p == nil || slices.ContainsFunc(goals, func(name string) bool { return !slices.Contains(p.Properties, name) }) {
			return unsupported(needsTiming)
		}
	}

	opt := p.proofOptions(g.settings.Limits)
	opt.MaxStates = g.maxStates(proofBudget, 1)
	if g.settings.InTable {
		opt.Cache = p.proofCache(goals)
	}
	res, err := proof.Invariants(request.BeginSearch(ctx), p.subject(), goals, opt)
	switch {
	case probe.Bug(err) != nil:
		return nil, err
	case err != nil: // the model refuses a number of clients
		return unsupported("this model: " + phrase.OneLine(err.Error()))
	case g.usesDurations() && res.Limit != nil && res.Limit.Kind == checker.LimitAbstraction: // the durations may rule that step out
		return unsupported(needsTiming)
	}
	return res, nil
}

// proofCache returns the programs that the proofs of a table's row share.
func (p *Plan) proofCache(goals []string) *views.Cache {
	key := fmt.Sprintf("%q %q", goals, p.Properties)
	for _, fault := range p.Settings.Faults {
		if hasBudget(fault) {
			key += " " + fault.String()
		}
	}
	cache, _ := p.family.proofs.LoadOrStore(key, new(views.Cache))
	return cache.(*views.Cache)
}

// searchMoreClients looks for a worse violation with one more client at a time, until a search is too large.
func (g *generalization) searchMoreClients(ctx context.Context) error {
	if g.plan.clients() == 0 {
		return nil
	}
	most := min(mostClients(&g.plan.Request), proof.ManyClients)
	cost := int64(1)
	if g.usesDurations() {
		most = min(most, mostTimedClients)
		cost = probe.ZoneCost
	}
	for n := g.plan.clients() + 1; n <= most && g.stopped == nil && g.mayBeWorse(); n++ {
		res, err := g.search(ctx, n, g.maxStates(searchBudget, cost))
		if res == nil {
			return err
		}
		g.sizes[res] = n
		g.Further = append(g.Further, report.Finding{Result: res, Runs: report.FewerRuns})
		if _, worse := report.Decide(g.Evidence); worse >= 0 || res.Limit != nil {
			break
		}
		g.searched = n
	}
	return nil
}

// search checks the request with n clients. It returns nil if the model does not exist in that size.
func (g *generalization) search(ctx context.Context, n int, maxStates int64) (*checker.Result, error) {
	exact, err := g.plan.withClients(n)
	if err != nil {
		return nil, nil
	}
	s := g.settings
	s.MaxStates = maxStates
	s.Strict = false

	// A table has a cell for each fault alone. Other checks try those if all together are too many.
	triesSingleFaults := !s.InTable
	exact.Request.Headline = true
	res, err := exact.decide(ctx, s, triesSingleFaults)
	if err != nil {
		return nil, probe.Bug(err)
	}
	if !report.Reproducible(res) {
		g.stopped = res.Limit
	}
	return res, nil
}

// result returns all that the evidence shows.
func (g *generalization) result() *checker.Result {
	res, source := report.Decide(g.Evidence)
	shown := g.Own
	if source >= 0 {
		shown = g.Further[source].Result
	}
	return g.finish(res, shown)
}

// finish adds the proof and the limit to res, whose traces and counts are those of the search shown.
func (g *generalization) finish(res, shown *checker.Result) *checker.Result {
	res.Proof = new(g.proof)
	res.Proof.Asked = g.plan.Request.AnyClients
	res.Proof.Default = g.plan.clients()
	res.Proof.Clients = g.searched
	if res.Verdict == checker.Unsafe {
		res.Proof.Clients = g.sizes[shown]
	}

	var unproved *checker.Limit
	for i, q := range res.Properties {
		awaited := slices.ContainsFunc(g.Own.Properties, func(own checker.PropertyResult) bool { return own.Name == q.Name && own.Unproved })
		res.Properties[i].Unproved = awaited && q.Decision == checker.Undecided
		if res.Properties[i].Unproved {
			unproved = cmp.Or(g.unproved, &checker.Limit{Kind: checker.LimitBudget, Depth: -1})
		}
	}
	res.Limit = cmp.Or(g.stopped, unproved, shown.Limit, g.Own.Limit)
	if timeout := g.settings.Timeout; res.Limit != nil && res.Limit.Kind == checker.LimitTime && timeout > 0 {
		res.Limit.Value = timeout.String()
	}
	return res
}

// withFewestClients returns res with a run of fewer clients than the default, if its violation has one.
// A table shows no runs, and without a parameter no command could repeat the smaller check.
func (g *generalization) withFewestClients(ctx context.Context, res *checker.Result) (*checker.Result, error) {
	shown := (&report.Report{Result: res}).Violation()
	hasDefaultSize := res.Proof.Clients == g.plan.clients()
	if shown == nil || !hasDefaultSize || g.settings.InTable || g.plan.Target.clientsFlag() == "" {
		return res, nil
	}

	// All traces of a result have one size, so a caller that wants every violation may need the larger one.
	needed := probe.Of(g.plan.Model, res).Violated()
	if g.settings.Quick {
		needed = needed[:slices.Index(needed, shown.Name)+1]
	}
	fewest := 1
	if res.Zones > 0 {
		fewest = fewestTimedClients
	}

	for n := fewest; n < g.plan.clients() && g.stopped == nil; n++ {
		small, err := g.search(ctx, n, g.settings.MaxStates)
		if err != nil {
			return nil, err
		}
		isMissing := func(name string) bool { return !probe.Of(g.plan.Model, small).Violates(name) }
		if small != nil && !slices.ContainsFunc(needed, isMissing) {
			g.sizes[small] = n
			return g.finish(withRunsOf(small, res), small), nil
		}
	}
	return g.result(), nil
}

// withRunsOf changes the result for fewer clients so that only those properties hold that do in whole.
func withRunsOf(small, whole *checker.Result) *checker.Result {
	known := probe.Answer{Result: whole}
	small.Limit = nil
	for i, q := range small.Properties {
		switch {
		case q.Decision == checker.Violated:
		case known.Holds(q.Name):
			small.Properties[i].Decision = checker.Holds
		default:
			small.Properties[i].Decision = checker.Undecided
			small.Limit = &checker.Limit{Kind: checker.LimitBudget, Depth: -1}
		}
	}
	return small
}
