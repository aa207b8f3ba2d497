package verdict

import (
	"cmp"
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/durations"
)

// A timed run has two clients or more.
const fewestTimedClients = 2

// A generalization extends the result for the default number of clients to any number. To
// [report.Decide], a proof is a search with more runs than the request, and one size a search with fewer.
type generalization struct {
	report.Evidence
	check    *plan.Plan
	settings plan.Settings

	sizes    map[*checker.Result]int // the number of clients in each exact search
	exact    map[int]*checker.Result // the searches beside the default one, by number of clients
	violated []string                // the properties that a search with more clients has violated
	searched int                     // the most clients with which a search gave a verdict
	next     int                     // the number of clients to search next, or 0 if that search would be too large
	last     *checker.Result         // of the search with the most clients beyond the default, or nil
	proof    checker.Proof           // of the attempt that succeeded
	unproved *checker.Limit          // why the last attempt failed, unless a search has refuted its goals since
	stopped  *checker.Limit          // why no proof or search may follow, such as a signal or a timeout

	unconfirmed *checker.Limit // why liveness is undecided, although it holds with the default number
}

// generalize decides a request with AnyClients. own is its result for the default number.
func generalize(ctx context.Context, c *plan.Plan, own *checker.Result, s plan.Settings, extent Extent) (*checker.Result, error) {
	g := &generalization{Evidence: c.Evidence(awaitingProof(own)), check: c, settings: s}
	g.MustHold = c.Request.MustHold
	g.sizes = map[*checker.Result]int{g.Own: c.Clients()}
	g.exact = map[int]*checker.Result{}
	g.proof.LivenessClients = c.Clients()
	g.proof.Type = subject.ClientType(c.Model)
	if c.Clients() > 0 {
		g.next = c.Clients() + 1
	}
	if own.Verdict != checker.Incomplete {
		g.searched = c.Clients()
	}
	if own.Verdict == checker.Incomplete || own.CutShort() {
		g.stopped = own.Limit
		return g.result(), nil
	}
	if own.Verdict == checker.Unsafe && extent == FirstHarm {
		return g.result(), nil
	}

	if err := g.searchDefaultDurations(ctx); err != nil {
		return nil, err
	}
	if err := g.proveOrRefute(ctx); err != nil {
		return nil, err
	}
	if err := g.confirmLiveness(ctx); err != nil {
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

// searchDefaultDurations tries a third client before a proof that would miss what the default durations
// break. Like the check of those with two, it may give up only at a size that lockcheck chooses.
func (g *generalization) searchDefaultDurations(ctx context.Context) error {
	if !durations.ProofIgnoresDefaults(g.check, g.Own) {
		return nil
	}
	_, err := g.searchMoreClients(ctx, durations.MostClients)
	if g.last == nil || !g.last.TooLarge() {
		return err
	}
	suspectsLoss := g.last.Durations == checker.DurationsUndecided
	if suspectsLoss || g.givenStates() > 0 {
		g.stopped = g.last.Limit
	}
	return err
}

// proveOrRefute attempts a proof of all that holds. If that fails, it searches with more clients, and
// starts again with what they leave intact.
func (g *generalization) proveOrRefute(ctx context.Context) error {
	for g.needsProof(g.goals()) {
		proved, err := g.prove(ctx, g.goals())
		if proved || err != nil {
			return err
		}
		refuted, err := g.searchMoreClients(ctx, plan.ManyClients)
		if err != nil {
			return err
		}
		if !refuted {
			return g.proveNoDataLoss(ctx)
		}
		g.unproved = nil
	}
	return nil
}

// proveNoDataLoss follows a failed proof with one of only the goals about lost data.
func (g *generalization) proveNoDataLoss(ctx context.Context) error {
	aboutData := slices.DeleteFunc(g.goals(), func(name string) bool { return !words.LosesData(name) })
	mayHelp := len(aboutData) > 0 && len(aboutData) < len(g.goals()) && g.unproved.Kind != checker.LimitStates
	if !mayHelp || !g.needsProof(aboutData) {
		return nil
	}
	_, err := g.prove(ctx, aboutData)
	return err
}

// goals returns the invariants that hold with the default number, and that no search has violated since.
func (g *generalization) goals() []string {
	goals := []string{} // nil would stand for all
	for _, q := range g.Own.Properties {
		if q.Unproved && q.Kind == property.Invariant && !slices.Contains(g.violated, q.Name) {
			goals = append(goals, q.Name)
		}
	}
	return goals
}

// known returns what the searches and proofs have shown so far.
func (g *generalization) known() *checker.Result {
	res, _ := report.Decide(g.Evidence)
	return res
}

// hasFailedStep reports whether a search has found a failed assertion or a run-time error.
func (g *generalization) hasFailedStep() bool {
	return slices.ContainsFunc(g.Own.Properties, func(q checker.PropertyResult) bool {
		violated := q.Decision == checker.Violated || slices.Contains(g.violated, q.Name)
		return violated && (q.Kind == property.Assert || q.Kind == property.RunTime)
	})
}

// needsProof reports whether a proof of some invariants could tell the caller anything. Nothing is worse
// than lost data, so after that only one who wants every property gains from it.
func (g *generalization) needsProof(goals []string) bool {
	if g.stopped != nil {
		return false
	}
	if g.known().Verdict != checker.Unsafe {
		return true
	}
	return len(goals) > 0 && (g.mayBeWorse() || !g.settings.Quick)
}

// mayBeWorse reports whether more clients could cause a violation that outranks the known ones.
func (g *generalization) mayBeWorse() bool {
	if g.MustHold != nil {
		return !slices.ContainsFunc(g.MustHold, g.known().Violates)
	}
	return !slices.ContainsFunc(g.known().Violated(), words.LosesData)
}

// usesDurations reports whether the properties must hold in timed runs too.
func (g *generalization) usesDurations() bool {
	return g.check.Request.Timed || g.Own.Zones > 0 || g.known().Zones > 0 || g.check.DurationNeed() == report.Required
}

// givenStates returns the user's limit on states, or 0.
func (g *generalization) givenStates() int64 {
	if g.settings.InTable { // MaxStates may be the table's own, for a much cheaper search
		return g.settings.TableStates
	}
	return g.settings.MaxStates
}

// maxStates returns the user's limit on states, or else that of a budget.
func (g *generalization) maxStates(b budget.Stakes, timed bool) int64 {
	fixed := b.Verdict
	if g.settings.InTable {
		fixed = b.Cell
	}
	if g.known().Verdict == checker.Unsafe {
		fixed = b.Harm
	}
	return cmp.Or(g.givenStates(), fixed.For(timed))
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
	if res.CutShort() {
		g.stopped = res.Limit
	}
	g.unproved = res.Limit
	return false, nil
}

// attempt returns the outcome of one proof. With durations, that is about faults of any length.
func (g *generalization) attempt(ctx context.Context, goals []string) (*checker.Result, error) {
	const needsTiming = "a lock whose safety may depend on its durations"
	unsupported := func(what string) (*checker.Result, error) {
		limit := &checker.Limit{Kind: checker.LimitUnsupported, Value: what, Depth: -1}
		return &checker.Result{Verdict: checker.Incomplete, Limit: limit}, nil
	}
	c := g.check
	if !subject.VariesClients(c.Model, c.Target.ClientsFlag()) {
		return unsupported("a model whose clients are not a type `client: scalarset(N)`")
	}
	if g.hasFailedStep() {
		return unsupported("a model with a failed assertion or a run-time error")
	}
	onlyLiveness := len(goals) == 0 && (len(c.Properties) > 0 || c.RequestsDeadlock())
	if onlyLiveness {
		return unsupported("a check of liveness alone")
	}
	if g.usesDurations() {
		c = c.ForAllDurations()
		if c == nil || slices.ContainsFunc(goals, func(name string) bool { return !slices.Contains(c.Properties, name) }) {
			return unsupported(needsTiming)
		}
	}

	res, err := g.runProofs(ctx, c, goals)
	switch {
	case checker.Bug(err) != nil:
		return nil, err
	case err != nil: // the model refuses a number of clients
		return unsupported("this model: " + phrase.OneLine(err.Error()))
	case g.usesDurations() && res.Limit != nil && res.Limit.Kind == checker.LimitAbstraction: // the durations may rule that step out
		return unsupported(needsTiming)
	}
	return res, nil
}

// runProofs returns the outcome of the proof of c. Fencing does not depend on who is stalled, so for goals
// about lost data it first tries the much smaller proof without stalls. If that fails, it says nothing.
func (g *generalization) runProofs(ctx context.Context, c *plan.Plan, goals []string) (*checker.Result, error) {
	isLesser := func(name string) bool { return !words.LosesData(name) }
	if len(goals) > 0 && !slices.ContainsFunc(goals, isLesser) {
		res, err := c.Run(ctx, g.proofSettings(plan.ProofWithoutStalls, goals, budget.CoarseProof))
		if checker.Bug(err) != nil {
			return nil, err
		}
		isFinal := err == nil && res != nil && (res.Verdict == checker.Safe || res.CutShort())
		if isFinal {
			return res, nil
		}
	}
	return c.Run(ctx, g.proofSettings(plan.Proof, goals, budget.Proof))
}

func (g *generalization) proofSettings(method plan.Method, goals []string, b budget.Stakes) plan.Settings {
	s := g.limitedTo(g.maxStates(b, false))
	s.Method, s.Goals = method, goals
	return s
}

// searchMoreClients adds one client at a time, up to most, until a search is too large or violates a
// further property. It reports whether one did. The next call goes on from there.
func (g *generalization) searchMoreClients(ctx context.Context, most int) (refuted bool, err error) {
	most = min(most, request.MostClients(&g.check.Request))
	if g.usesDurations() {
		most = min(most, durations.MostClients)
	}

	for !refuted && g.next > 0 && g.next <= most && g.stopped == nil && g.mayBeWorse() {
		n := g.next
		g.next = 0
		res, err := g.search(ctx, n, g.limitedTo(g.maxStates(budget.MoreClients, g.usesDurations())))
		if res == nil {
			return false, err
		}
		g.last = res
		refuted = g.addSearch(res, n)
		if res.Limit == nil {
			g.searched = n
			g.next = n + 1
		}
	}
	return refuted, nil
}

// addSearch records the result for n clients, and reports whether it violates a further property.
func (g *generalization) addSearch(res *checker.Result, n int) (refuted bool) {
	g.exact[n] = res
	known := g.known()
	for _, name := range res.Violated() {
		if !known.Violates(name) && !slices.Contains(g.violated, name) {
			g.violated = append(g.violated, name)
			refuted = true
		}
	}

	// Only a worse violation may replace one with fewer clients. Decide would also take a shorter run.
	finding := report.Finding{Result: res, Runs: report.FewerRuns}
	rivals := g.Evidence
	rivals.Own = known
	rivals.Further = []report.Finding{finding}
	if _, worse := report.Decide(rivals); worse >= 0 {
		g.sizes[res] = n
		g.Further = append(g.Further, finding)
	}
	return refuted
}

// limitedTo returns the request's settings with another limit on states.
func (g *generalization) limitedTo(maxStates int64) plan.Settings {
	s := g.settings
	s.MaxStates = maxStates
	return s
}

// search checks the request with n clients. It returns nil if the model does not exist in that size.
func (g *generalization) search(ctx context.Context, n int, s plan.Settings) (*checker.Result, error) {
	exact, err := g.check.WithClients(n)
	if err != nil {
		return nil, nil
	}
	request.SetCell(&exact.Request, true) // it is one of many
	s.Strict = false

	// A table has a cell for each fault alone. Other checks try those if all together are too many.
	extent := WorstHarm
	if s.InTable {
		extent = FirstHarm
	}
	res, err := reachForOneSize(ctx, exact, s, extent)
	for plain := exact.PlainAfter(err); plain != nil; plain = plain.PlainAfter(err) {
		res, err = reachForOneSize(ctx, plain, s, extent)
	}
	if err != nil {
		return nil, checker.Bug(err)
	}
	isBeyondRange := exact.Target.Resized && exact.Target.ClientsFlag() != ""
	if isBeyondRange && onlyFailsAtRunTime(res) { // the model never promised to work in this size
		return nil, nil
	}
	if res.CutShort() || res.PlainTypes != nil {
		g.stopped = res.Limit
	}
	return res, nil
}

// onlyFailsAtRunTime reports whether the one violation of a search is an error of the model itself.
func onlyFailsAtRunTime(res *checker.Result) bool {
	return slices.Equal(res.Violated(), []string{report.RunTimeError})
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
	res.Proof.Asked = g.check.Request.AnyClients
	res.Proof.Default = g.check.Clients()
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
	res.Limit = cmp.Or(g.stopped, unproved, g.unconfirmed, shown.Limit, g.Own.Limit)
	if timeout := g.settings.Timeout; res.Limit != nil && res.Limit.Kind == checker.LimitTime && timeout > 0 {
		res.Limit.Value = timeout.String()
	}
	return res
}

// withFewestClients returns res with a run of fewer clients than the default, if its violation has one.
// A table does not say how many it takes, and without a parameter the smaller check would have no advice.
func (g *generalization) withFewestClients(ctx context.Context, res *checker.Result) (*checker.Result, error) {
	shown := (&report.Report{Result: res}).Violation()
	hasDefaultSize := res.Proof.Clients == g.check.Clients()
	if shown == nil || !hasDefaultSize || g.settings.InTable || g.check.Target.ClientsFlag() == "" {
		return res, nil
	}

	// All traces of a result have one size, so a caller that wants every violation may need the larger one.
	needed := res.Violated()
	if g.settings.Quick {
		needed = needed[:slices.Index(needed, shown.Name)+1]
	}
	fewest := 1
	if res.Zones > 0 {
		fewest = fewestTimedClients
	}

	for n := fewest; n < g.check.Clients() && g.stopped == nil; n++ {
		small, err := g.search(ctx, n, g.settings)
		if err != nil {
			return nil, err
		}
		isMissing := func(name string) bool { return !small.Violates(name) }
		if small != nil && !slices.ContainsFunc(needed, isMissing) {
			g.sizes[small] = n
			return g.finish(withRunsOf(small, res), small), nil
		}
	}
	return g.result(), nil
}

// withRunsOf changes the result for fewer clients so that only those properties hold that do in whole.
func withRunsOf(small, whole *checker.Result) *checker.Result {
	known := whole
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
