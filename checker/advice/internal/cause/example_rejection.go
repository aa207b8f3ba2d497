package cause

import (
	"context"
	_ "embed"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi/syntax"
)

// The parts of the observer that finds a run with a handover and a rejected write.
var (
	//go:embed observer/rejection-variables.murphi
	rejectionVariables string
	//go:embed observer/rejection-holders.murphi
	rejectionHolders string
)

// noteReject is the procedure of part/observer.murphi by which a rule reports a rejection.
const noteReject = "note_reject"

// rejectedWrite returns a shortest run in which the lock changes hands and storage then rejects a write, or
// nil. It shows a safeguard that no parameter removes.
func rejectedWrite(ctx context.Context, check *plan.Plan, effort plan.Effort) (*checker.PropertyResult, error) {
	hasRejectingRule := slices.ContainsFunc(check.Model.Rules, func(r *syntax.Rule) bool { return r.HasRole("reject") && !r.Off })
	reportsRejections := slices.ContainsFunc(check.Model.Funcs, func(f *syntax.Func) bool { return f.Name == noteReject })
	if !hasRejectingRule && !reportsRejections {
		return nil, nil
	}
	return runToGoal(ctx, check, addRejectionObserver, []goal{{"example-rejection", "storage rejects the late write"}}, effort)
}

// addRejectionObserver adds the observer to an unchecked model. client names its type of clients.
func addRejectionObserver(m *syntax.Model, client string) {
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if r.Kind != syntax.SimpleRule {
			return
		}
		calls := []syntax.Stmt{subject.Call("example_step")}
		if r.HasRole("deliver") || r.HasRole("write") { // storage may reject a read too
			calls = append(calls, subject.Call("example_write"))
		}
		if r.HasRole("reject") {
			calls = append(calls, subject.Call("example_reject"))
		}
		r.Body = slices.Concat(calls, r.Body)
	})
	for _, item := range m.Items {
		if f, ok := item.(*syntax.Func); ok && f.Name == noteReject {
			f.Body = slices.Insert(f.Body, 0, subject.Call("example_reject"))
		}
	}

	declarations, rules := subject.SplitRules(m)
	holders, invariants := subject.SplitRules(subject.ParseObserver(rejectionHolders, client))
	m.Items = slices.Concat(subject.ParseObserver(rejectionVariables, client).Items, declarations, holders, rules, invariants)
}
