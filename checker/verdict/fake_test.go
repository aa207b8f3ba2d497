package verdict_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/internal/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// The properties of every fake check, the most severe first.
const (
	lostData     = "no-stale-write"
	grantedTwice = "grant-exclusion"
	stuck        = "recoverable"
	failedStep   = "no-run-time-error" // most outcomes omit it and those that follow
	asserted     = "release-frees"
	deadlock     = "no-deadlock"
)

// A script gives the outcomes of each search by its name, such as "own" or "3/timed" for the timed
// search with three clients. A search that is repeated takes the next outcome after a "|".
//
// An outcome has a letter for each property: H holds, V is violated, ? is undecided, and - is not
// checked. The kind of a limit may follow. It can also be "error", "bug", "broken tokens" or "nil".
type script map[string]string

var (
	errModel        = errors.New("the model refuses that")
	errBrokenTokens = errors.New("a token does not rise")
)

// A world plays a script, and records the searches.
type world struct {
	t      *testing.T
	script script

	coversDurations bool // the check's own search has the runs of all durations
	hasWorstTiming  bool // a variant has those
	lacksTimedForm  bool
	refusesTiming   bool
	worstLacksGoals bool
	gaps            []checker.Gap
	// The searches with the numbers from cutFrom to cutTo end at the limit cutBy. The first has number 1.
	cutFrom, cutTo int
	cutBy          string

	searches   []string                 // with their limits on states, as "timed@20000"
	received   map[string]plan.Settings // by the last search of each name
	goals      [][]string               // of each proof
	attributed int
}

// fake implements [Engine] for one variant of a world's check.
type fake struct {
	*world
	name  string // "" for the user's own check
	check *plan.Plan
}

func (w *world) newCheck(name string, facts plan.Plan) *plan.Plan {
	facts.Engine = fake{w, name, &facts}
	return &facts
}

func (f fake) variant(name string, change func(*plan.Plan)) *plan.Plan {
	facts := *f.check
	change(&facts)
	return f.newCheck(f.below(name), facts)
}

func (f fake) below(name string) string { return strings.TrimPrefix(f.name+"/"+name, "/") }

func (f fake) play(name string, maxStates int64) (*checker.Result, error) {
	record := name
	if maxStates > 0 {
		record += fmt.Sprintf("@%d", maxStates)
	}
	f.searches = append(f.searches, record)
	if number := len(f.searches); number >= f.cutFrom && number <= f.cutTo {
		return parseOutcome("??? "+f.cutBy, false), nil
	}

	outcomes, isScripted := f.script[name]
	if f.cutBy != "" && (!isScripted || outcomes == "") { // the limit has led to another search
		return parseOutcome("??? "+checker.LimitStates, false), nil
	}
	if !isScripted {
		f.t.Fatalf("the script lacks the last of these searches: %v", f.searches)
	}
	outcome, rest, hasMore := strings.Cut(outcomes, "|")
	if hasMore {
		f.script[name] = rest
	}
	switch outcome {
	case "nil":
		return nil, nil
	case "error":
		return nil, errModel
	case "broken tokens":
		return nil, errBrokenTokens
	case "bug":
		return nil, &checker.InternalError{Reason: "planted"}
	}
	res := parseOutcome(outcome, f.check.Request.Timed)
	if res.Limit != nil && res.Limit.Kind == checker.LimitTokens {
		res.PlainTypes = []string{"token"}
	}
	return res, nil
}

// searchedDepth is how far every search gets before its limit.
const searchedDepth = 7

func parseOutcome(outcome string, timed bool) *checker.Result {
	letters, limit, _ := strings.Cut(outcome, " ")
	res := &checker.Result{Verdict: checker.Safe, States: 1000}
	if timed {
		res.Zones = 1000
	}
	if limit != "" {
		res.Verdict = checker.Incomplete
		res.Limit = &checker.Limit{Kind: limit, Depth: searchedDepth}
	}

	all := []checker.PropertyResult{
		{Name: lostData, Kind: property.Invariant},
		{Name: grantedTwice, Kind: property.Invariant},
		{Name: stuck, Kind: property.Liveness},
		{Name: failedStep, Kind: property.RunTime},
		{Name: asserted, Kind: property.Assert},
		{Name: deadlock, Kind: property.Deadlock},
	}
	for i, letter := range letters {
		q := all[i]
		switch letter {
		case '-':
			continue
		case 'H':
			q.Decision = checker.Holds
		case 'V':
			q.Decision, q.Trace = checker.Violated, new(checker.Trace)
			res.Verdict = checker.Unsafe
		}
		res.Properties = append(res.Properties, q)
	}
	return res
}

func (f fake) Run(_ context.Context, s plan.Settings) (*checker.Result, error) {
	name := cmp.Or(f.name, "own")
	f.received[name] = s
	return f.play(name, s.MaxStates)
}

func (f fake) RunWithoutStalls(_ context.Context, _ []string, s plan.Settings) (*checker.Result, error) {
	return f.play(f.below("no stalls"), s.MaxStates)
}

func (f fake) RunUnderFault(_ context.Context, fault string, _ []string, maxStates int64) (*checker.Result, error) {
	return f.play(f.below("only "+fault), maxStates)
}

func (f fake) Prove(_ context.Context, invariants []string, s plan.Settings) (*checker.Result, error) {
	return f.playProof(f.below("proof"), invariants, s)
}

// ProveWithoutStalls finds stalls only in a model whose script has that proof.
func (f fake) ProveWithoutStalls(_ context.Context, invariants []string, s plan.Settings) (*checker.Result, error) {
	name := f.below("coarse proof")
	if f.script[name] == "" {
		return nil, nil
	}
	return f.playProof(name, invariants, s)
}

func (f fake) playProof(name string, invariants []string, s plan.Settings) (*checker.Result, error) {
	f.goals = append(f.goals, invariants)
	res, err := f.play(name, s.MaxStates)
	if res != nil {
		isNoGoal := func(q checker.PropertyResult) bool {
			return q.Kind == property.Invariant && !slices.Contains(invariants, q.Name)
		}
		res.Properties = slices.DeleteFunc(res.Properties, isNoGoal)
		res.Proof = &checker.Proof{Width: 2}
	}
	return res, err
}

func (f fake) Attribute(context.Context, *checker.Result) error {
	f.attributed++
	return nil
}

func (f fake) Gaps(context.Context, *checker.Result) ([]checker.Gap, *checker.Limit) {
	return f.gaps, nil
}

func (f fake) SearchBehind(_ context.Context, assumed request.Trust, promise verdict.Promise) (*checker.Result, error) {
	name := map[request.Trust]string{request.TrustClients: "third client", request.TrustWorkload: "reads", request.TrustProperties: "stuck"}[assumed]
	f.goals = append(f.goals, promise)
	res, err := f.play(name, 0)
	if res != nil && res.Verdict == checker.Unsafe {
		res.Varied = &checker.Variation{Stuck: assumed == request.TrustProperties}
	}
	return res, err
}

func (f fake) TryLongJob(_ context.Context, promise verdict.Promise) ([]checker.Gap, *checker.Limit, error) {
	f.goals = append(f.goals, promise)
	res, err := f.play("long job", 0)
	switch {
	case res == nil:
		return nil, nil, err
	case res.Verdict == checker.Unsafe:
		return []checker.Gap{{Kind: checker.GapJobTime}}, nil, nil
	}
	return nil, res.Limit, nil
}

func (f fake) CoversAllDurations() bool { return f.coversDurations }

func (f fake) Timed(bool) (*plan.Plan, error) {
	if f.refusesTiming {
		return nil, errModel
	}
	if f.lacksTimedForm {
		return nil, nil
	}
	return f.variant("timed", func(c *plan.Plan) { c.Request.Timed, c.Durations = true, report.NotNeeded }), nil
}

func (f fake) ForAllDurations() *plan.Plan {
	if !f.hasWorstTiming {
		return nil
	}
	return f.variant("worst", func(c *plan.Plan) {
		c.Request.Timed = false
		if f.worstLacksGoals {
			c.Properties = nil
		}
	})
}

func (f fake) WithFaults(list string) (*plan.Plan, error) {
	return f.variant(list, func(c *plan.Plan) { c.SingleFaults = nil }), nil
}

// WithClients refuses a size that the script does not mention, as a model does one outside its range.
func (f fake) WithClients(n int) (*plan.Plan, error) {
	name := fmt.Sprint(n)
	if f.script[name] == "" {
		return nil, errModel
	}
	return f.variant(name, func(c *plan.Plan) { c.Request.AnyClients, c.IsCell = "", true }), nil
}

func (f fake) WithPlainTokens(failed error) *plan.Plan {
	if !errors.Is(failed, errBrokenTokens) {
		return nil
	}
	return f.variant("plain", func(*plan.Plan) {})
}

// A scenario is a check, with the arguments of its verdict.
type scenario struct {
	*world
	check    plan.Plan
	settings plan.Settings
	extent   verdict.Extent
}

type option func(*scenario)

func givenDurations(s *scenario)   { s.check.Durations = report.Required }
func defaultDurations(s *scenario) { s.check.Durations = report.BestEffort }
func timed(s *scenario)            { s.check.Request.Timed = true }
func worstTiming(s *scenario)      { s.hasWorstTiming = true }
func coveredDurations(s *scenario) { s.coversDurations = true }
func twoFaults(s *scenario)        { s.check.SingleFaults = []string{"pause", "crash"} }
func firstHarm(s *scenario)        { s.extent = verdict.FirstHarm }
func quick(s *scenario)            { s.settings.Quick = true }
func gatesLiveness(s *scenario)    { s.settings.GatesLiveness = true }

func cell(s *scenario) {
	s.check.IsCell = true
	s.settings.Headline, s.settings.InTable = true, true
}

func anyClients(s *scenario) {
	s.check.Request.AnyClients = "any"
	s.check.Clients = verdict.Clients{Default: 2, Most: math.MaxInt, Provable: true, HasFlag: true}
}

func maxStates(n int64) option {
	return func(s *scenario) { s.settings.MaxStates, s.check.Request.MaxStates, s.check.GivenStates = n, n, n }
}

func mustHold(name string) option {
	return func(s *scenario) { s.check.Request.MustHold = []string{name} }
}

// A rule says which searches a check takes, and what follows from their outcomes.
type rule struct {
	name     string
	options  []option
	script   script
	searches string
	want     string // the verdict and an outcome, or "error"
}

func (r rule) scenario(t *testing.T) *scenario {
	s := &scenario{world: &world{t: t, script: maps.Clone(r.script), received: map[string]plan.Settings{}}, extent: verdict.WorstHarm}
	s.check.Properties = []string{lostData, grantedTwice, stuck}
	for _, apply := range r.options {
		apply(s)
	}
	return s
}

func (s *scenario) reach() (*checker.Result, error) {
	return verdict.Reach(s.t.Context(), s.newCheck("", s.check), s.settings, s.extent)
}

// mustReach is [scenario.reach] for a script without errors.
func (s *scenario) mustReach() *checker.Result {
	s.t.Helper()
	res, err := s.reach()
	if err != nil {
		s.t.Fatal(err)
	}
	return res
}

// summarize is the inverse of parseOutcome, with the verdict in front.
func summarize(res *checker.Result, err error) string {
	if err != nil {
		return "error"
	}
	text := strings.ToUpper(res.Verdict.String()) + " "
	for _, q := range res.Properties {
		text += map[checker.Decision]string{checker.Holds: "H", checker.Violated: "V", checker.Undecided: "?"}[q.Decision]
	}
	if res.Limit != nil {
		text += " " + res.Limit.Kind
	}
	for _, gap := range res.Gaps {
		text += ", " + string(gap.Kind)
	}
	if res.Durations == checker.DurationsUntested {
		text += ", durations untested"
	}
	if res.Proof != nil && res.Verdict == checker.Unsafe {
		text += fmt.Sprintf(", with %d", res.Proof.Clients)
	}
	return text
}

func checkRules(t *testing.T, rules []rule) {
	for _, r := range rules {
		t.Run(r.name, func(t *testing.T) {
			s := r.scenario(t)
			res, err := s.reach()
			if got := summarize(res, err); got != r.want {
				t.Errorf("got %q, want %q", got, r.want)
			}
			if err == nil && claimsUnsearchedDepth(res.Limit) {
				t.Errorf("no search has reached the depth of %+v", res.Limit)
			}
			if got := strings.Join(s.searches, ", "); got != r.searches {
				t.Errorf("searched %q, want %q", got, r.searches)
			}
			checkEarlyEnds(t, r)
		})
	}
}

func claimsUnsearchedDepth(limit *checker.Limit) bool {
	return limit != nil && limit.Depth >= 0 && limit.Depth != searchedDepth
}

// checkEarlyEnds ends a rule's first search early, then its second, and so on.
func checkEarlyEnds(t *testing.T, r rule) {
	whole := r.scenario(t)
	known, err := whole.reach()
	if err != nil {
		return
	}
	for _, kind := range []string{checker.LimitInterrupt, checker.LimitTime, checker.LimitMemory} {
		for i, search := range whole.searches {
			s := r.scenario(t)
			s.cutFrom, s.cutTo, s.cutBy = i+1, math.MaxInt, kind
			res, err := s.reach()
			if err != nil {
				t.Fatalf("after the limit %q in %s: %v", kind, search, err)
			}
			looksSafer := res.Verdict == checker.Unsafe && slices.ContainsFunc(known.Violated(), res.Holds)
			// A cache or a baseline would take a reproducible result for all that can be known.
			if res.Verdict == checker.Safe || looksSafer || !res.CutShort() {
				t.Errorf("after the limit %q in %s: got %s", kind, search, summarize(res, err))
			}

			// After a limit on memory, a later search may well succeed.
			s = r.scenario(t)
			s.cutFrom, s.cutTo, s.cutBy = i+1, i+1, kind
			if res, err = s.reach(); err == nil && res.Verdict == checker.Safe && known.Verdict == checker.Unsafe {
				t.Errorf("after the limit %q in %s alone: got %s", kind, search, summarize(res, err))
			}
		}
	}
}
