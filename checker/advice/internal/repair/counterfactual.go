package repair

import (
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/model/interpreter"
)

// Follow takes the steps of a check's trace in the repaired check, as far as they are possible. It
// returns nil if they do not fit that model at all.
func Follow(check, repaired *plan.Plan, trace *checker.Trace) (*interpreter.Followed, error) {
	original, err := engine.Replay(trace, check.Model, check.Ranks)
	if err != nil {
		return nil, err
	}
	start, err := interpreter.StartStep(repaired.Model, int(trace.StartInstance), repaired.Ranks)
	if err != nil {
		return nil, nil
	}
	followed, err := interpreter.Follow(repaired.Model, start, original.Plan(), repaired.Ranks)
	if err != nil {
		return nil, nil
	}
	return followed, nil
}

// counterfactual replays the schedule of a counterexample on a repaired model.
// It returns nil if the schedule does not fit that model at all.
func counterfactual(check *plan.Plan, trace *checker.Trace, remedy report.Remedy) (*report.Counterfactual, error) {
	repaired, err := check.With(plan.Change{Params: remedy.Params})
	if err != nil {
		return nil, nil
	}
	followed, err := Follow(check, repaired, trace)
	if followed == nil {
		return nil, err
	}

	replay := &report.Counterfactual{Flags: remedy.Flags, Title: remedy.Title}
	for _, became := range followed.Became {
		step := report.Altered{Otherwise: became.Fate == interpreter.TakenOtherwise, Reason: became.Reason}
		if became.Step >= 0 { // the step is still possible
			step.Step = new(engine.StepOf(&followed.Run.Steps[became.Step]))
		}
		replay.Steps = append(replay.Steps, step)
	}
	return replay, nil
}

// divergence describes the first step of a counterexample that differs when it is replayed under
// a repair. The result is empty if no step differs, and nil if there is no replay.
func divergence(trace *checker.Trace, replay *report.Counterfactual) *report.Instead {
	if replay == nil {
		return nil
	}
	i := replay.Divergence()
	if i == len(replay.Steps) {
		return &report.Instead{}
	}

	altered := replay.Steps[i]
	instead := &report.Instead{Step: i + 1, Was: strings.TrimRight(trace.Steps[i].Say, ". "), Why: altered.Reason}
	if altered.Otherwise {
		instead.Now = strings.TrimRight(altered.Step.Say, ". ")
	}
	return instead
}
