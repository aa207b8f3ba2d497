package plantest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// The properties of a [Script], the most severe first.
const (
	LostData     = "no-stale-write"
	GrantedTwice = "grant-exclusion"
	Stuck        = "recoverable"
	failedStep   = "no-run-time-error" // most outcomes omit it and those that follow
	asserted     = "release-frees"
	deadlock     = "no-deadlock"
)

// A Script gives the outcomes of each search by its name, such as "own" or "3/timed" for the timed
// search with three clients; see [Scenario.nameOf]. A search that is repeated takes the next outcome after a "|".
//
// An outcome has a letter for each property: H holds, V is violated, ? is undecided, and - is not
// checked. The kind of a limit may follow. It can also be "error", "bug", "broken tokens" or "nil".
type Script map[string]string

// longJob names a search that runs on a zone graph, and so bypasses the engine. The model is made to
// give its outcome, which can only have the letters H and V.
const longJob = "long job"

var errModel = errors.New("the model refuses that")

// nameOf names a search by the ways in which it differs from the check's own, joined by slashes.
func (s *Scenario) nameOf(p *plan.Plan, settings plan.Settings) string {
	own := s.Plan
	otherClients := p.Clients() != own.Clients()
	otherFaults := !slices.Equal(p.Settings.Faults, own.Settings.Faults)
	selectsProperties := !slices.Equal(p.Request.Properties, own.Request.Properties)
	faults := murphi.FaultList(p.Settings.Faults)

	var parts []string
	add := func(applies bool, part string) {
		if applies {
			parts = append(parts, part)
		}
	}
	seeksStuckLock := own.Request.Timed && slices.Equal(p.Request.Properties, []string{Stuck})
	isThirdClient := otherClients && own.Request.AnyClients == ""
	add(p.Reads(), "reads")
	add(p.Reads() && !own.Reads() && p.Request.Properties == nil, "any")
	add(seeksStuckLock, "stuck")
	add(seeksStuckLock && p.Target != own.Target, "timed rules")
	add(isThirdClient, "third client")
	add(isThirdClient && selectsProperties && !seeksStuckLock, "data")
	add(otherClients && !isThirdClient, strconv.Itoa(p.Clients()))
	add(p.Target.HasPlainTokens(), "plain")
	add(p.Request.Timed && !own.Request.Timed, "timed")
	add(p.Settings.Params["leak"] != own.Settings.Params["leak"], "no leak")

	switch {
	case !otherFaults:
	case isThirdClient || seeksStuckLock || p.Reads():
		parts = append(parts, faults)
	case selectsProperties:
		parts = append(parts, "only "+faults)
	case p.Request.Timed:
		parts = append(parts, faults)
	default:
		parts = append(parts, "worst") // the worst timing has pauses of any length
	}

	add(settings.Method == plan.WithoutStalls, "no stalls")
	add(settings.Method == plan.Proof, "proof")
	add(settings.Method == plan.ProofWithoutStalls, "coarse proof")
	return cmp.Or(strings.Join(parts, "/"), "own")
}

// run is the engine of a scenario.
func (s *Scenario) run(p *plan.Plan, settings plan.Settings) (*checker.Result, error) {
	name := s.nameOf(p, settings)
	if s.refuses(name, settings) {
		return nil, errModel
	}
	size := strconv.Itoa(p.Clients())
	isFurtherSize := strings.HasPrefix(name, size)
	if isFurtherSize && s.script[size] == "" { // the model has only the sizes that the script mentions
		return nil, errModel
	}
	if settings.Method == plan.ProofWithoutStalls && s.script[name] == "" { // and stalls only if it has that proof
		return nil, nil
	}

	s.Received[name] = settings
	outcome := s.nextOutcome(name, settings.MaxStates)
	switch outcome {
	case "nil":
		return nil, nil
	case "error":
		return nil, errModel
	case "broken tokens":
		return nil, brokenTokens(p.Model)
	case "bug":
		return nil, &checker.InternalError{Reason: "planted"}
	}

	res := ParseOutcome(outcome, p.Request.Timed)
	s.fitToPlan(res, p)
	if settings.Method == plan.Proof || settings.Method == plan.ProofWithoutStalls {
		s.Goals = append(s.Goals, settings.Goals)
		isNoGoal := func(q checker.PropertyResult) bool {
			return q.Kind == property.Invariant && !slices.Contains(settings.Goals, q.Name)
		}
		res.Properties = slices.DeleteFunc(res.Properties, isNoGoal)
		res.Proof = &checker.Proof{Width: 2}
	}
	return res, nil
}

// nextOutcome records a search, and takes its outcome from the script.
func (s *Scenario) nextOutcome(name string, maxStates int64) string {
	record := name
	if maxStates > 0 {
		record += fmt.Sprintf("@%d", maxStates)
	}
	s.searches = append(s.searches, record)
	if s.isCut() {
		return "??? " + s.cutBy
	}

	outcomes, isScripted := s.script[name]
	if s.cutBy != "" && outcomes == "" { // the limit has led to another search
		return "??? " + checker.LimitStates
	}
	if !isScripted {
		s.t.Fatalf("the script lacks the last of these searches: %s", s.Searches())
	}
	outcome, rest, hasMore := strings.Cut(outcomes, "|")
	if hasMore {
		s.script[name] = rest
	}
	return outcome
}

// isCut reports whether the latest search must end early.
func (s *Scenario) isCut() bool { return len(s.searches) >= s.cutFrom && len(s.searches) <= s.cutTo }

// Context returns the context for the scenario's searches. It records those of the long job as one, and
// can interrupt them.
func (s *Scenario) Context() (ctx context.Context) {
	ctx = request.WithSearchHook(s.t.Context(), func(search context.Context) context.Context {
		if search == ctx { // the search for mistakes in the model; only a zone graph's has a context of its own
			return search
		}
		if !slices.Contains(s.searches, longJob) {
			s.nextOutcome(longJob, 0)
		}
		if !s.isCut() {
			return search
		}
		interrupted, cancel := context.WithCancel(search)
		cancel()
		return interrupted
	})
	return ctx
}

// fitToPlan adds what a verdict reads of a result besides the decisions.
func (s *Scenario) fitToPlan(res *checker.Result, p *plan.Plan) {
	for _, rule := range p.Model.Rules {
		count := checker.RuleCount{Name: rule.Title, Taken: 1}
		if rule.Name == "Accept" { // which makes a result vacuous
			count.Taken = 0
		}
		res.Rules = append(res.Rules, count)
	}

	hasOtherFaults := !slices.Equal(p.Settings.Faults, s.Plan.Settings.Faults)
	for i := range res.Properties {
		q := &res.Properties[i]
		if p.Reads() && q.Name == LostData {
			q.Name = "no-lost-update"
		}
		isReplayed := hasOtherFaults || q.Name == Stuck && s.Plan.Request.Timed
		if isReplayed && q.Decision == checker.Violated {
			q.Trace = cmp.Or(s.realTrace(p, q.Name), q.Trace)
		}
	}
}

// realTrace returns the counterexample that the real engine finds, or nil.
func (s *Scenario) realTrace(p *plan.Plan, name string) *checker.Trace {
	scripted := p.Target.Engine
	p.Target.Engine = nil
	defer func() { p.Target.Engine = scripted }()

	for _, q := range Must(p.Run(s.t.Context(), plan.Settings{})).Properties {
		if q.Name == name {
			return q.Trace
		}
	}
	return nil
}

// brokenTokens returns the error of a search in which the model issues a token below a live one.
func brokenTokens(m *syntax.Model) error {
	err := &checker.SpecError{Failure: murphi.Failure{Kind: murphi.MintBelowLive}}
	for _, rule := range m.Rules {
		syntax.Inspect(rule.Body, func(node syntax.Node) {
			if sum, isBinary := node.(*syntax.Binary); isBinary && sum.Of().Ordinal {
				err.Failure.At = sum.Span
			}
		})
	}
	return err
}

// searchedDepth is how far every search gets before its limit.
const searchedDepth = 7

// ParseOutcome returns the result that an outcome of a [Script] stands for.
func ParseOutcome(outcome string, timed bool) *checker.Result {
	letters, limit, _ := strings.Cut(outcome, " ")
	res := &checker.Result{Verdict: checker.Safe, States: 1000}
	if timed {
		res.Zones = 1000
	}
	if limit != "" {
		res.Verdict = checker.Incomplete
		res.Limit = &checker.Limit{Kind: limit, Depth: searchedDepth}
	}
	if limit == checker.LimitTokens {
		res.PlainTypes = []string{"token_t"}
	}

	all := []checker.PropertyResult{
		{Name: LostData, Kind: property.Invariant},
		{Name: GrantedTwice, Kind: property.Invariant},
		{Name: Stuck, Kind: property.Liveness},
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

// Summarize is the inverse of ParseOutcome, with the verdict in front.
func Summarize(res *checker.Result, err error) string {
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
		if gap.KeepsData {
			text += " that keeps the data"
		}
	}
	if res.Durations == checker.DurationsUntested {
		text += ", durations untested"
	}
	for _, shortfall := range res.Shortfalls {
		text += "; " + report.ShortfallText(shortfall)
	}
	if res.Proof != nil && res.Verdict == checker.Unsafe {
		text += fmt.Sprintf(", with %d", res.Proof.Clients)
	}
	return text
}
