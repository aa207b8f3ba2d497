package repair

import (
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/naive"
	"lockcheck/checker/report"
)

// counterfactual replays the schedule of a counterexample on a repaired model.
// It returns nil if the schedule does not fit that model at all.
func counterfactual(p subject.Check, t *checker.Trace, remedy report.Remedy) (*report.Counterfactual, error) {
	repaired, err := p.With(subject.Change{Params: remedy.Params})
	if err != nil {
		return nil, nil
	}
	run, err := t.Replay(p.Model, p.Ranks)
	if err != nil {
		return nil, err
	}
	start, err := naive.StartStep(repaired.Model, int(t.StartInstance), repaired.Ranks)
	if err != nil {
		return nil, nil
	}
	followed, err := naive.Follow(repaired.Model, start, run.Plan(), repaired.Ranks)
	if err != nil {
		return nil, nil
	}
	c := &report.Counterfactual{Flags: remedy.Flags, Title: remedy.Title}
	for _, b := range followed.Became {
		step := report.Altered{Otherwise: b.Fate == naive.TakenOtherwise, Reason: b.Reason}
		if b.Step >= 0 {
			step.Step = new(checker.StepOf(&followed.Run.Steps[b.Step]))
		}
		c.Steps = append(c.Steps, step)
	}
	return c, nil
}

// divergence describes the first step of t that differs in c, which may be nil.
func divergence(t *checker.Trace, c *report.Counterfactual) *report.Instead {
	if c == nil {
		return nil
	}
	i := c.Divergence()
	if i == len(c.Steps) {
		return &report.Instead{}
	}
	d := &report.Instead{Step: i + 1, Was: strings.TrimRight(t.Steps[i].Say, ". "), Why: c.Steps[i].Reason}
	if c.Steps[i].Otherwise {
		d.Now = strings.TrimRight(c.Steps[i].Step.Say, ". ")
	}
	return d
}
