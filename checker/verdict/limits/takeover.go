package limits

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi/syntax"
)

// The parts of the observer that finds the earliest takeover.
var (
	//go:embed observer/earliest-declarations.murphi
	earliestDeclarations string
	//go:embed observer/earliest-rules.murphi
	earliestRules string
)

// EarliestTakeover returns the least time for which a holder that crashes just after acquiring
// blocks the others, in the form of [report.Tolerances.Takeover], or the limit that left that undecided.
func EarliestTakeover(ctx context.Context, c *plan.Plan) (after string, limit *checker.Limit) {
	s := NewPlainSurvey(ctx, c, Unlimited)
	after, undecided := s.takeover()
	if undecided {
		limit, _ = s.outcome() // after an error, the model cannot tell
	}
	return after, limit
}

// CrashBlocksForGood reports whether a search finds that a holder can crash, and that no client then
// gets the lock within a day. Unlike [EarliestTakeover], it never takes a pause for the crash.
func CrashBlocksForGood(ctx context.Context, c *plan.Plan) (blocks bool, limit *checker.Limit) {
	s := NewPlainSurvey(ctx, c, Unlimited)
	after, _ := s.takeoverAfter("crash")
	decides := func(invariant string, answer sweep.Answer) bool {
		o, _ := s.takeoverOracle("crash", invariant)
		return o != nil && o.At(nil, invariant) == answer
	}

	// A model in which no holder crashes has no takeover either. Nor has one whose holder restarts
	// and takes its lock back, but that lock is not blocked.
	if after == "never" && decides("takeover-no-victim", sweep.Unsafe) && decides("takeover-no-return", sweep.Safe) {
		return true, nil
	}
	limit, _ = s.outcome()
	return false, limit
}

// takeover returns [report.Tolerances.Takeover]. It needs an exclusive lock with
// the observe function believes and a crash fault.
func (s *survey) takeover() (after string, undecided bool) {
	after, undecided = s.takeoverAfter("crash")
	if _, leased := s.check.Duration("lease"); after == "0s" && leased {
		// Some models drop a crashed client's timers, and let its lease end at any
		// time. To the service, the crash is a pause that never ends.
		return s.takeoverAfter("pause")
	}
	return after, undecided
}

// takeoverOracle adds the observer to the model, and returns the oracle for some of its invariants
// under one fault. That is nil if the model cannot tell, or if the search is undecided.
func (s *survey) takeoverOracle(fault string, invariants ...string) (o *Oracle, undecided bool) {
	believes := subject.Believes(s.check.Model)
	if believes == nil {
		return nil, false
	}
	clients := believes.Params[0].Type
	if clients.Size < 2 {
		return nil, false
	}

	change := s.withFaults()
	change.Faults = fault + "=1"
	change.Properties = invariants
	if flag := s.check.BoundFlag(fault); flag != "" { // a pause has to outlast the lease
		change.Durations = map[string]string{flag: "1000h"}
	}
	change.Extend = func(m *syntax.Model) error { return addObserver(m, clients.String(), fault) }
	observed, err := s.check.With(change)
	if err != nil { // the model has no such fault of a client
		return nil, false
	}
	o, err = s.AddOracle(observed)
	if err != nil {
		return nil, true
	}
	o.observed = true
	return o, false
}

// takeoverAfter finds how soon another client can get the lock after a fault stops its holder. It
// searches for the shortest window that violates the observer. The result is "" if the model cannot tell.
func (s *survey) takeoverAfter(fault string) (after string, undecided bool) {
	o, undecided := s.takeoverOracle(fault, "takeover-blocked", "takeover-exclusive")
	if o == nil {
		return "", undecided
	}

	limit := o.limitOf(fault, "takeover-window")
	if limit.Undecided {
		return "", true
	}

	// A second holder at once is no takeover if the lock allows several, as a semaphore does.
	if limit.LastSafe == "" {
		exclusive := o.At(nil, "takeover-exclusive")
		if exclusive == sweep.Unsafe {
			return "", false
		}
		if exclusive != sweep.Safe {
			return "", true
		}
	}
	return cmp.Or(limit.FirstUnsafe, "never"), false
}

// addObserver adds the takeover observer to an unchecked model. client names its type of clients.
func addObserver(m *syntax.Model, client, fault string) error {
	firstCaller := instrumentFaults(m, client, fault)
	if firstCaller < 0 {
		return errors.New("no client crashes")
	}

	released := "false"
	if fault == "pause" { // a holder that resumes and releases has not crashed
		released = "!believes(takeover_victim)"
	}
	declarations := subject.ParseObserver(earliestDeclarations, client)
	rules := subject.ParseObserver(strings.ReplaceAll(earliestRules, "VICTIM_RELEASED", released), client)

	m.Head.Durations = append(m.Head.Durations, declarations.Head.Durations...)
	m.Items = slices.Insert(m.Items, firstCaller, declarations.Items...)
	m.Items = append(m.Items, rules.Items...)
	return nil
}

// instrumentFaults makes each rule that injects the fault into a client call takeover_crash first.
// It returns the index of the model's first item with such a rule, or -1.
func instrumentFaults(m *syntax.Model, client, fault string) (first int) {
	first = -1
	for i := range slices.Backward(m.Items) {
		syntax.InspectRules(m.Items[i:i+1], nil, func(r *syntax.Rule, params []*syntax.Quantifier) {
			injects := r.Ann.Fault != nil && r.Ann.Fault.Kind == fault
			if !injects || len(params) == 0 {
				return
			}
			victim := params[0]
			if t, ok := victim.TypeExpr.(*syntax.TypeName); !ok || t.Name != client {
				return
			}

			call := &syntax.CallStmt{Name: "takeover_crash", Args: []syntax.Expr{&syntax.Ident{Name: victim.Name}}}
			r.Body = slices.Insert(r.Body, 0, syntax.Stmt(call))
			first = i
		})
	}
	return first
}
