package advice

import (
	"context"
	"maps"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/naive"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// Each search in [AddRepairs] may grow as large as the one that found the
// violation, within these bounds.
const minRepairStates, maxRepairStates = 20_000, 100_000

// BestRepairStates is the budget of the first repair that looks promising. It is larger, because
// a search that finds no violation must visit every state.
const BestRepairStates = 200_000

// A Candidate is a repair to try against a violation.
type Candidate struct {
	report.Remedy
	Undoes      bool // it undoes a flag of the request
	Speculative bool // no one declared it, so it is worth showing only if it helps
}

// CandidatesFor returns the repairs to try against a violation: undoing each suspect flag, and
// then the declared ones.
func CandidatesFor(p subject.Check, violation *checker.PropertyResult) (all []Candidate) {
	if violation.Kind != checker.KindLeadsTo { // declared repairs are for safety
		for _, remedy := range Candidates(p) {
			all = append(all, Candidate{Remedy: remedy})
		}
	}
	job := p.JobTime()
	for _, s := range slices.Backward(suspects(p.Config)) {
		if p.Asked.Timed && job != nil && job.Sign() > 0 && s.undo[p.FlagOf("workload")] != "" {
			continue // another job would pass only because it has fewer steps
		}
		undo := Candidate{Remedy: s.remedy(p.Config), Undoes: true, Speculative: true}
		if i := slices.IndexFunc(all, func(c Candidate) bool { return c.Flags == undo.Flags }); i >= 0 {
			undo.Remedy, undo.Speculative = all[i].Remedy, false
			all = slices.Delete(all, i, i+1)
		}
		all = slices.Insert(all, 0, undo)
	}
	return all
}

// AddRepairs tries each declared repair, and undoing each suspect flag, within a small budget.
func AddRepairs(ctx context.Context, p subject.Check, r *report.Report) error {
	violation := r.Violation()
	if violation == nil || p.Asked.Prove {
		return nil
	}
	candidates := CandidatesFor(p, violation)
	faulty := slices.ContainsFunc(violation.Trace.Steps, func(s checker.Step) bool { return s.Fault != "" })
	// --faults none would not switch off the fault of --pause or --delay.
	if faulty && p.Single() == nil {
		candidates = slices.Insert(candidates, 0, Candidate{Remedy: report.Remedy{Flags: "--faults none"}})
	}
	type trial struct {
		check  subject.Check
		answer probe.Answer
		err    error
	}
	trials := subject.Map(p.Config, candidates, func(c Candidate) (t trial) {
		if t.check, t.err = withRemedy(p, c.Remedy); t.err == nil && ctx.Err() == nil {
			t.answer, t.err = probe.DecideFor(ctx, t.check, min(max(r.Result.States, minRepairStates), maxRepairStates), violation.Name)
		}
		return t
	})
	extended := false
	for i, c := range candidates {
		if ctx.Err() != nil {
			break
		}
		remedy, q, res, err := c.Remedy, trials[i].check, trials[i].answer, trials[i].err
		if err == nil && res.Verdict == checker.Incomplete && remedy.Params != nil && !extended && r.Counterfactual == nil {
			extended = true
			res, err = probe.DecideFor(ctx, q, BestRepairStates, violation.Name)
		}
		if err == nil && !faulty && c.Undoes && res.Violates(violation.Name) {
			remedy.NeedsFault, err = HoldsWithoutFaults(ctx, q, violation.Name)
		}
		if probe.Bug(err) != nil {
			return err
		}
		if c.Speculative && !remedy.NeedsFault && (err != nil || !res.Holds(violation.Name)) {
			continue
		}
		if err != nil { // the verdict stands, whatever is wrong with a repair
			r.Notes = append(r.Notes, "cannot try "+remedy.Flags+": "+phrase.OneLine(err.Error()))
			continue
		}
		recordOutcome(&remedy, res, violation.Name)
		r.Remedies = append(r.Remedies, remedy)
		if r.Counterfactual == nil && remedy.Params != nil && res.Verdict == checker.Safe {
			if r.Counterfactual, err = counterfactual(p, r.Paced(violation).Trace, q, remedy); err != nil {
				return err
			}
		}
	}
	return nil
}

func withFaults(p subject.Check, list string) (subject.Check, error) {
	return p.With(subject.Change{Task: "--faults " + list, Faults: list})
}

// WithRepair returns the check with other parameters. It selects the default properties anew, so that storage which rejects every
// write does not pass as a repair.
func WithRepair(p subject.Check, params map[string]string) (subject.Check, error) {
	return p.With(subject.Change{Task: phrase.Flags(params), Params: params})
}

func withRemedy(p subject.Check, remedy report.Remedy) (subject.Check, error) {
	if remedy.Params == nil {
		return withFaults(p, "none")
	}
	return WithRepair(p, remedy.Params)
}

// Candidates returns the declared repairs that are not yet in effect, and that the model can
// judge under the check's faults.
func Candidates(p subject.Check) []report.Remedy {
	current := p.Values()
	var candidates []report.Remedy
	for _, r := range p.Repairs() {
		listed := slices.ContainsFunc(candidates, func(c report.Remedy) bool {
			return maps.Equal(subject.Merged(current, c.Params), subject.Merged(current, r.Params))
		})
		flattered := slices.ContainsFunc(p.Settings.Faults, func(f murphi.FaultBudget) bool { return slices.Contains(r.NotFor, f.Kind) })
		idle := !p.Reads() && maps.Equal(r.Params, FencedReads(p)) // a blind write reads nothing
		if !listed && !flattered && !idle && !maps.Equal(subject.Merged(current, r.Params), current) {
			candidates = append(candidates, report.Remedy{Flags: phrase.Flags(r.Params), Params: r.Params, Title: r.Title, NotFor: r.NotFor})
		}
	}
	return candidates
}

// FencedReads returns the parameter that makes storage check the token on reads too, or nil
// if the model lacks it or has it on.
func FencedReads(p subject.Check) map[string]string {
	if flag := p.FlagOf("reads"); p.Offers(flag, "fenced") && p.Settings.Params[flag] != "fenced" {
		return map[string]string{flag: "fenced"}
	}
	return nil
}

// recordOutcome notes what a repair did to the violated property and the others.
func recordOutcome(remedy *report.Remedy, res probe.Answer, property string) {
	remedy.Verdict, remedy.States = res.Verdict, res.States
	for _, q := range res.Properties {
		switch {
		case q.Name == property:
			remedy.Property, remedy.Steps = q.Decision, q.Depth
		case q.Decision == checker.Violated:
			remedy.Others = append(remedy.Others, q.Name)
		}
	}
}

// counterfactual replays the schedule of a counterexample on a repaired model.
// It returns nil if the schedule does not fit that model at all.
func counterfactual(p subject.Check, t *checker.Trace, repaired subject.Check, remedy report.Remedy) (*report.Counterfactual, error) {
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
