package plan

import (
	"context"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/model"
	"lockcheck/model/vm"
)

// A large search that is only about lost data waits once between two levels, while a search without
// stalls tries to prove its properties. That is sound, and changes no exit status:
//
//   - The search without stalls reaches the image of every reachable state, and fails wherever the
//     model does; see ForgetStalls in package vm. So its SAFE shows that the invariants hold, and that
//     no step fails. It is tried only if the exact search has nothing else to decide.
//   - It is a slice, which cannot notice a broken order among the tokens that it drops. So it
//     keeps all those that the exact search, which may be on a slice too, still has.
//   - Any other outcome, such as a violation, a limit or a signal, is discarded. The exact search
//     then goes on from where it waited, so its result is the one that it would have had anyway.
//   - The search without stalls has steps that the model lacks, so it cannot show that a cover is
//     reached or a fault fires. The exact search must have shown all of that by then, and so the
//     result has the warnings of a whole search.
//   - A request with a limit on states or depth may expect its INCOMPLETE, and takes no shortcut.

const (
	// shortcutSlices is the size from which a search tries the shortcut, in units of [request.Limits.SliceAfter].
	shortcutSlices = 2
	// shortcutGain is how many times smaller the search without stalls must be, at the same depth.
	shortcutGain = 4
)

// shortcutBudget returns the states that the search without stalls may visit, by the size of the
// exact search and of its last level. One that may end soon is not worth a long attempt.
func shortcutBudget(states, lastLevel int64) int64 {
	const fastGrowth, multiple = 10, 10
	if growsFast := fastGrowth*lastLevel >= states; growsFast {
		return multiple * states
	}
	return max(states/shortcutGain, 1)
}

// mayTakeShortcut reports whether the request names only properties about lost data, and the
// search may prove them without stalls.
func (s search) mayTakeShortcut() bool {
	if !s.Shortcuts || s.MaxStates > 0 || !s.mayForgetStalls() {
		return false
	}
	p := s.plan
	isLesser := func(name string) bool { return !words.LosesData(name) }
	namesProperties := len(p.Request.Properties) > 0 && !request.AllProperties(&p.Request)
	judgesCovers := s.options().Strict || p.Request.Cover != ""
	return namesProperties && !slices.ContainsFunc(p.Properties, isLesser) && !judgesCovers
}

// runWithShortcut is [search.run] for a search that [search.mayTakeShortcut].
func (s search) runWithShortcut(ctx context.Context) (*checker.Result, error) {
	var (
		before int64 // states, a level ago
		tried  bool
		proved *checker.Result
		bug    error
	)
	threshold := shortcutSlices * s.options().SliceAfter
	exact := s
	exact.enough = func(soFar *checker.Result, searched model.System, spare int64) bool {
		if !tried && soFar.States > threshold && s.awaitsOnlyProof(soFar) {
			tried = true
			attempt := s
			attempt.MaxStates = shortcutBudget(soFar.States, soFar.States-before)
			attempt.Memory = spare
			if program, isCompiled := searched.(*vm.Program); isCompiled {
				attempt.keptTokens = program.RankedTokens()
			}
			proved, bug = attempt.finishWithoutStalls(ctx, soFar)
		}
		before = soFar.States
		return proved != nil || bug != nil
	}

	res, err := exact.run(ctx)
	if err == nil && (proved != nil || bug != nil) {
		return proved, bug
	}
	return res, err
}

// awaitsOnlyProof reports whether a SAFE without stalls would settle all that is open in an
// unfinished search. That rules out liveness and deadlocks.
func (s search) awaitsOnlyProof(soFar *checker.Result) bool {
	p := s.plan
	for _, q := range soFar.Properties {
		isSearched := q.Kind == property.Invariant && slices.Contains(p.Properties, q.Name)
		isFailure := q.Kind == property.Assert || q.Kind == property.RunTime
		if !isSearched && !isFailure {
			return false
		}
	}
	p.DropUncalledCovers(soFar)
	return caveat.ExercisesAll(&p.Config, soFar)
}

// finishWithoutStalls returns soFar as a SAFE result, or nil if the search without stalls proves
// nothing. Its error is a bug in lockcheck.
func (s search) finishWithoutStalls(ctx context.Context, soFar *checker.Result) (*checker.Result, error) {
	// With few stalls to forget, a failed attempt would cost as much as the exact search.
	s.enough = func(coarse *checker.Result, _ model.System, _ int64) bool {
		return coarse.Depth <= soFar.Depth && shortcutGain*coarse.States > soFar.States
	}
	coarse, err := s.runWithoutStalls(ctx, s.plan.Properties)
	if err != nil || coarse == nil || coarse.Verdict != checker.Safe {
		return nil, checker.Bug(err)
	}

	res := &checker.Result{
		Verdict:    checker.Safe,
		Properties: soFar.Properties, Covers: soFar.Covers, Rules: soFar.Rules,
		States: coarse.States, Transitions: coarse.Transitions, Depth: coarse.Depth,
		Sliced: true, WithoutStalls: true,
	}
	for i := range res.Properties {
		res.Properties[i].Decision = checker.Holds
	}
	s.plan.SortBySeverity(res)
	return res, nil
}
