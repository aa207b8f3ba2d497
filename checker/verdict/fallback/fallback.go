// Package fallback searches a check with few faults, after a search with all of them has ended at a budget.
// Many faults multiply the states, so they can use up a budget long before the race that one of them causes
// alone. Without this, adding a fault could turn a failure into a pass.
package fallback

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// NoFault is the first of the [Sets].
const NoFault = "none"

// A Query says what the searches look for.
type Query struct {
	Change plan.Change // of each search, beside its faults
	Effort plan.Effort
	// Wants says whether a violation decides the query. Nil stands for the properties that a search selects,
	// which excludes its assertions.
	Wants func(answer plan.Answer, property string) bool
	// Every continues until each of the change's Properties is violated, and not only one.
	Every bool
	// Sets replaces the check's [Sets], unless it is nil.
	Sets []string
	// Try replaces [plan.Plan.Try], unless it is nil. A violation without a trace is not kept.
	Try func(context.Context, *plan.Plan, plan.Change, plan.Effort) plan.Answer
	// Counts, unless it is nil, says whether the violations of an answer count.
	Counts func(plan.Answer) bool
}

// An Outcome is what the searches have found.
type Outcome struct {
	// Violations has one for each property that some search has violated, as a run of the whole check.
	Violations []checker.PropertyResult
	// Deciding is the search that has violated a wanted property, and Change gives it. Its Result is
	// nil if there is none.
	Deciding plan.Answer
	Change   plan.Change
	// Clear has the sets of faults under which a search was complete, and found nothing that is wanted.
	Clear []string
	// CutBy is the timeout, signal or lack of memory that has ended the searches, or nil.
	CutBy *checker.Limit
}

// EachAlone returns no fault and then each of a check's faults alone, as --faults takes them. It leaves
// out the check's own set.
func EachAlone(whole *plan.Plan) (sets []string) {
	faults := whole.FaultsByLikelihood()
	if len(faults) > 0 {
		sets = append(sets, NoFault)
	}
	if len(faults) > 1 {
		for _, fault := range faults {
			sets = append(sets, fault.String())
		}
	}
	return sets
}

// Sets is [EachAlone]. For a timed check it ends with one occurrence of each fault that may repeat, because
// that search is far smaller still.
func Sets(whole *plan.Plan) []string {
	sets := EachAlone(whole)
	for _, fault := range whole.FaultsByLikelihood() {
		if whole.Request.Timed && fault.Max != 1 {
			sets = append(sets, murphi.FaultBudget{Kind: fault.Kind, Max: 1}.String())
		}
	}
	return sets
}

// Search tries each set of faults in turn, until the query is decided. A violation counts only if its run
// replays under all of the check's faults, because in a timed check another fault's deadline can rule it
// out. The error is a bug in lockcheck.
func Search(ctx context.Context, whole *plan.Plan, q Query) (Outcome, error) {
	if q.Sets == nil {
		q.Sets = Sets(whole)
	}
	if q.Try == nil {
		q.Try = func(ctx context.Context, p *plan.Plan, c plan.Change, e plan.Effort) plan.Answer {
			return p.Try(ctx, c, e)
		}
	}

	var found Outcome
	for _, faults := range q.Sets {
		if kind, _, _ := strings.Cut(faults, "="); slices.Contains(found.Clear, kind) { // it had all those runs
			continue
		}

		change := q.Change.Under(&whole.Config, faults)
		change.Task = strings.TrimSpace(q.Change.Task + " --faults " + faults)
		change.Advisory = true // only a violation counts, and that is replayed
		answer := q.Try(ctx, whole, change, q.Effort)
		if err := answer.Bug(); err != nil {
			return Outcome{}, err
		}

		isFound := answer.Outcome() == plan.Found
		isDiscounted := isFound && q.Counts != nil && !q.Counts(answer) // a longer run may count
		decides := false
		if isFound && !isDiscounted {
			decides = slices.ContainsFunc(found.keep(whole, answer, faults), q.wants(answer))
		}
		if decides {
			found.Deciding, found.Change = answer, change
			q.Change.Properties = slices.DeleteFunc(slices.Clone(answer.Plan.Properties), found.violates)
		}

		switch {
		case answer.CutShort():
			found.CutBy = answer.Limit
			return found, nil
		case decides && (!q.Every || len(q.Change.Properties) == 0):
			return found, nil
		case !decides && !isDiscounted && answer.Err == nil && answer.Limit == nil:
			found.Clear = append(found.Clear, faults)
		}
	}
	return found, nil
}

// keep adds the new violations of an answer that replay in the whole check. It returns their properties.
func (o *Outcome) keep(whole *plan.Plan, answer plan.Answer, faults string) (kept []string) {
	if overturned := answer.Zones > 0 && !whole.Request.Timed; overturned {
		if whole, _ = whole.InTime(true); whole == nil {
			return nil
		}
	}

	for _, q := range answer.Properties {
		if q.Decision != checker.Violated || q.Trace == nil || o.violates(q.Name) {
			continue
		}
		replayed, isRun := whole.Replay(q)
		if !isRun {
			continue
		}
		replayed.FoundWith = faults
		o.Violations = append(o.Violations, replayed)
		kept = append(kept, q.Name)
	}
	return kept
}

// wants returns the test for the properties that decide the query in a search.
func (q *Query) wants(answer plan.Answer) func(property string) bool {
	return func(property string) bool {
		if q.Wants != nil {
			return q.Wants(answer, property)
		}
		return slices.Contains(answer.Plan.Properties, property)
	}
}

func (o *Outcome) violates(property string) bool {
	return slices.ContainsFunc(o.Violations, func(q checker.PropertyResult) bool { return q.Name == property })
}

// AddTo returns the result of the whole check's own search, with what these searches have found.
func (o *Outcome) AddTo(whole *plan.Plan, own *checker.Result) *checker.Result {
	evidence := whole.Evidence(own)
	evidence.Replayed = o.Violations
	res, _ := report.Decide(evidence)
	if o.CutBy != nil { // so that no cache keeps the result
		res.Limit = &checker.Limit{Kind: o.CutBy.Kind, Value: o.CutBy.Value, Depth: own.Limit.Depth}
	}
	return res
}
