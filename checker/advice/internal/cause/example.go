package cause

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/model/interpreter"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Example returns a run that illustrates a SAFE result, or nil. That of a timed check shows one of
// its faults, if any run has one.
func Example(ctx context.Context, check *plan.Plan, r *report.Report, fallback func() *checker.PropertyResult) (*checker.PropertyResult, error) {
	if r.Result.SearchedVerdict() != checker.Safe {
		return nil, nil
	}
	check, err := check.With(plan.Change{Safety: true})
	if err != nil {
		return nil, err
	}

	effort := plan.Effort{Budget: budget.Of(max(2*r.Result.States, budget.OtherFlag.States)), Quick: true}
	example, err := usualExample(ctx, check, r, effort, fallback)
	if err != nil {
		return nil, err
	}
	goals := missingGoals(check, r, example)
	if goals == nil {
		return example, nil
	}
	if scheduled := fallback(); scheduled != nil {
		return scheduled, nil
	}
	withFault, err := runToGoal(ctx, check, addFaultObserver, goals, effort)
	return cmp.Or(withFault, example), err
}

// usualExample returns a race that the lock survives, or else the result of fallback, a rejected write or a
// run to a cover. The last two are about stale writes, so a request for other properties gets a handover instead.
func usualExample(ctx context.Context, check *plan.Plan, r *report.Report, effort plan.Effort, fallback func() *checker.PropertyResult) (*checker.PropertyResult, error) {
	asked := check.Request.Properties
	ignoresData := len(asked) > 0 && !slices.ContainsFunc(check.Properties, words.LosesData)
	aboutQueue := slices.Contains(check.Properties, "no-herd") || slices.Contains(check.Properties, "fifo")
	if aboutQueue && ignoresData {
		if example := handover(ctx, check); example != nil {
			return example, nil
		}
	}

	for _, change := range weakenings(check) {
		// Any error but a bug only means that the change does not fit the other parameters.
		example, err := survivedRace(ctx, check, r.Config.Fencing, change, effort)
		if example != nil || checker.Bug(err) != nil {
			return example, err
		}
	}

	if example := fallback(); example != nil {
		return example, nil
	}
	if ignoresData {
		if example, err := avoidedMistake(ctx, check); example != nil || err != nil {
			return example, err
		}
	}
	if ignoresData || aboutQueue && len(r.Config.Faults) == 0 {
		if example := handover(ctx, check); example != nil {
			return example, nil
		}
	}
	if example, err := rejectedWrite(ctx, check, effort); example != nil || err != nil {
		return example, err
	}
	return coverExample(ctx, check, r.Result.Covers, effort)
}

// weakenings lists the changes of one parameter that may remove a safeguard, the likeliest first:
// those that undo a declared repair, then those that restore a default. If the model declares no
// repairs, any other value may do so too.
func weakenings(check *plan.Plan) []map[string]string {
	repaired := map[string]bool{} // the flags that have the value of a repair
	for _, repair := range check.Model.Head.Repairs {
		for flag, value := range subject.ParamMap(repair.Params) {
			if check.Settings.Params[flag] == value {
				repaired[flag] = true
			}
		}
	}

	var undoRepair, restoreDefault, others []map[string]string
	for _, param := range murphi.Params(check.Model) {
		current := check.Settings.Params[param.Flag]
		standard := check.Defaults[param.Flag]
		for _, value := range param.Values {
			if value == current {
				continue
			}
			change := map[string]string{param.Flag: value}
			switch {
			case repaired[param.Flag] && (value == standard || current == standard): // any value undoes a repair that is the default
				undoRepair = append(undoRepair, change)
			case value == standard:
				restoreDefault = append(restoreDefault, change)
			case len(check.Model.Head.Repairs) == 0:
				others = append(others, change)
			}
		}
	}
	return slices.Concat(undoRepair, restoreDefault, others)
}

// avoidedMistake returns a race of two clients that one of the model's variants loses, or nil.
// Variants break properties that need no repair, because the defaults uphold them.
func avoidedMistake(ctx context.Context, check *plan.Plan) (*checker.PropertyResult, error) {
	// A pause takes the same steps in every variant, whereas a model may omit a harmless late message.
	if check.Enables("pause") {
		if paused, err := check.With(plan.Change{Task: "an example", Faults: "pause=1"}); err == nil {
			check = paused
		}
	}
	for _, variant := range check.Model.Head.Variants {
		change := subject.ParamMap(variant.Params)
		if len(change) != 1 {
			continue
		}
		example, err := survivedRace(ctx, check, report.ChangedSetting{}, change, plan.Effort{Budget: budget.Mistake, Quick: true})
		if checker.Bug(err) != nil {
			return nil, err
		}
		if example != nil && hasRivals(example.Trace) {
			return example, nil
		}
	}
	return nil, nil
}

func hasRivals(t *checker.Trace) bool {
	clients := map[string]bool{}
	for _, step := range t.Steps {
		clients[step.Actor] = true
	}
	delete(clients, "env")
	return len(clients) > 1
}

// weakenedBy names a change of one parameter in the user's words, such as "without --fencing".
func weakenedBy(safe *plan.Plan, fencing report.ChangedSetting, change map[string]string) string {
	for flag := range change {
		safeguard := report.ChangedSetting{Flag: flag, Value: safe.Settings.Params[flag]}
		switch {
		case safeguard == fencing:
			return "without --fencing"
		case safe.Library && safeguard.Value == "reject-lower" && !safe.Given(flag):
			return "without fencing"
		case safeguard.Value != safe.Defaults[flag]:
			return "without " + phrase.Flags(map[string]string{flag: safeguard.Value})
		}
	}
	return "with " + phrase.Flags(change)
}

// survivedRace weakens a safe check by a change, and replays the resulting counterexample on the
// safe check. It returns nil if there is none, or if the replay ends before it shows a difference.
func survivedRace(ctx context.Context, safe *plan.Plan, fencing report.ChangedSetting, change map[string]string, effort plan.Effort) (*checker.PropertyResult, error) {
	weak, err := safe.With(plan.Change{Task: phrase.Flags(change), Params: change, Force: true})
	if err != nil {
		return nil, err
	}
	race, err := shownViolation(ctx, weak, effort)
	if race == nil || race.Kind == "liveness" { // the same steps would not show the recovery
		return nil, err
	}
	trace, err := replayOn(safe, weak, race.Trace)
	if trace == nil {
		return nil, err
	}

	name := fmt.Sprintf("%s, the same race violates %s", weakenedBy(safe, fencing, change), race.Name)
	return &checker.PropertyResult{Name: name, Kind: report.Example, Depth: len(trace.Steps), Trace: trace}, nil
}

// replayOn follows a counterexample of the weak check on the safe one, at the same times. It
// returns nil if no step is worth showing.
func replayOn(safe, weak *plan.Plan, race *checker.Trace) (*checker.Trace, error) {
	original, err := engine.Replay(race, weak.Model, weak.Ranks)
	if err != nil {
		return nil, err
	}
	start, err := interpreter.StartStep(safe.Model, int(race.StartInstance), safe.Ranks)
	if err != nil {
		return nil, err
	}
	followed, err := interpreter.Follow(safe.Model, start, original.Plan(), safe.Ranks)
	if err != nil {
		return nil, err
	}

	steps := stepsToShow(followed.Became)
	run, err := interpreter.Replay(safe.Model, start, followed.Run.Taken()[:steps], safe.Ranks)
	if err != nil || steps == 0 {
		return nil, err
	}

	times := race.Times
	if times != nil {
		times = times[:steps]
		if err := run.CheckTimes(safe.Settings.Delay, times); err != nil {
			return nil, err
		}
	}
	return engine.NewRunJudge(safe.Properties, safe.TraceOptions()).Tell(run, times), nil
}

// stepsToShow returns how many steps of a replayed race to show. If a step has become impossible,
// the run ends with the last step before it that went differently, such as a rejected write.
func stepsToShow(steps []interpreter.Became) int {
	end := slices.IndexFunc(steps, func(step interpreter.Became) bool { return step.Fate == interpreter.Skipped })
	if end < 0 {
		return len(steps)
	}
	for end > 0 && steps[end-1].Fate != interpreter.TakenOtherwise {
		end--
	}
	return end
}

// coverExample returns a shortest run to the deepest cover that was reached.
func coverExample(ctx context.Context, check *plan.Plan, covers []checker.CoverResult, effort plan.Effort) (*checker.PropertyResult, error) {
	var deepest checker.CoverResult
	for _, cover := range covers {
		isNamedCover := slices.ContainsFunc(check.Model.Properties, func(r *syntax.Rule) bool { return r.Prop == syntax.Cover && r.Title == cover.Name })
		if isNamedCover && cover.Reached && cover.Depth > deepest.Depth {
			deepest = cover
		}
	}
	if deepest.Depth == 0 {
		return nil, nil
	}

	// In this check, reaching the cover counts as a violation.
	toCover, err := check.With(plan.Change{Cover: deepest.Name})
	if err != nil {
		return nil, err
	}
	run, err := shownViolation(ctx, toCover, effort)
	if run == nil {
		return nil, err
	}
	name := "it reaches " + strconv.Quote(deepest.Name)
	return &checker.PropertyResult{Name: name, Kind: report.Example, Depth: len(run.Trace.Steps), Trace: run.Trace}, nil
}

// shownViolation is like [Shown], but the violation has its trace.
func shownViolation(ctx context.Context, check *plan.Plan, effort plan.Effort) (*checker.PropertyResult, error) {
	answer := check.Try(ctx, plan.Change{}, effort)
	if answer.Err != nil {
		return nil, answer.Err
	}
	res := answer.Result
	if err := verdict.Attribute(ctx, check, res); err != nil {
		return nil, err
	}

	r := &report.Report{Result: res}
	violation := r.Violation()
	if violation != nil && violation.Trace.Times != nil { // only a full report can pace a timed trace
		r = describe.Variant(check, res)
	}
	return r.Paced(r.Violation()), nil
}
