package report

import (
	"slices"

	"lockcheck/checker"
)

// This file builds the reports that show another run than their source does. Such a report has only the
// fields that are named here, so that nothing about one run is said of another.

// A shownRun is what a report says about its counterexample.
type shownRun struct {
	properties []checker.PropertyResult
	command    string
	// timing is the report whose search found the run.
	timing *Report
}

// withRun returns a report of the same check as r, with another run and no advice.
func (r *Report) withRun(run shownRun) *Report {
	result := *r.Result
	result.Properties = run.properties
	return &Report{
		Result: &result, Command: run.command, Pace: run.timing.Pace, Timers: run.timing.Timers,
		IgnoredTimers: run.timing.IgnoredTimers,

		// The model.
		Tool: r.Tool, Model: r.Model, Library: r.Library, GoModel: r.GoModel, Product: r.Product, Backend: r.Backend,
		Owners: r.Owners, Queue: r.Queue, Phase: r.Phase, Roles: r.Roles, NameRejection: r.NameRejection,
		Places: r.Places, Highlights: r.Highlights, Meanings: r.Meanings, OwnFaults: r.OwnFaults,

		// The request.
		Config: r.Config, Clients: r.Clients, ExactSize: r.ExactSize, Origins: r.Origins, Sources: r.Sources,
		Ambiguity: r.Ambiguity, Skipped: r.Skipped, Renewal: r.Renewal, Job: r.Job,
		ExampleLease: r.ExampleLease, NeedsFencedReads: r.NeedsFencedReads,
		ExplainCommand: r.ExplainCommand, ThresholdCommand: r.ThresholdCommand, SettingsCommand: r.SettingsCommand, UntimedFlags: r.UntimedFlags,

		// The search, and what qualifies its verdict.
		Origin: r.Origin, Run: r.Run, Walks: r.Walks, Requirements: r.Requirements,
		DecideWith: r.DecideWith, Alternatives: r.Alternatives, DurationsUndecided: r.DurationsUndecided,
		Assumptions: r.Assumptions, CaveatList: r.CaveatList, Caveats: r.Caveats, OtherConditions: r.OtherConditions, Omissions: r.Omissions,
		Vacuous: r.Vacuous, Qualifier: r.Qualifier, HarmlessJump: r.HarmlessJump,
		IdleFaults: r.IdleFaults, IdleSteps: r.IdleSteps, ReachedHazards: r.ReachedHazards,
	}
}

// Showing returns the report of a [Flaw], whose only violation is q. command is that of a check that shows q.
func (r *Report) Showing(q checker.PropertyResult, command string) *Report {
	q.Shortest = nil
	finding := r.withRun(shownRun{properties: []checker.PropertyResult{q}, command: command, timing: r})

	hasFault := slices.ContainsFunc(q.Trace.Steps, func(step checker.Step) bool { return step.Fault != "" })
	if hasFault && r.Faultless.Property == q.Name {
		finding.Faultless = r.Faultless
	}
	return finding
}

// WithFaultlessRun returns r with its run that needs no fault, if it has one, since the reader would
// blame the fault of the shortest. A fix holds under all the check's faults, so it repairs that run too.
func (r *Report) WithFaultlessRun() *Report {
	faultless := r.FaultlessRun
	if faultless == nil || r.Chosen != nil {
		return r
	}
	shown := r.withRun(shownRun{properties: slices.Clone(r.Result.Properties), command: faultless.Command, timing: faultless})
	violation := shown.Violation()
	violation.Trace = faultless.Violation().Trace
	violation.Depth = faultless.Violation().Depth
	violation.FoundWith = ""
	violation.MayBeLonger = faultless.Violation().MayBeLonger

	// The harm is the same, and so is what the advice says about it.
	shown.FaultlessRun = faultless
	shown.AllShortest, shown.Next = r.AllShortest, r.Next
	shown.FurtherFlaws = r.FurtherFlaws
	shown.Exposure = r.Exposure
	shown.Remedies = r.Remedies
	shown.Diagnosis = r.Diagnosis
	shown.Margin = r.Margin
	shown.Work = r.Work
	shown.Single = r.Single
	shown.Bounded = r.Bounded

	onlyForShortest := func(note string) bool { return !slices.Contains(faultless.Notes, note) }
	shown.Notes = slices.DeleteFunc(slices.Clone(r.Notes), onlyForShortest)
	shown.Background = r.Background
	doubtsFault := func(c Caveat) bool { return c.Kind == CaveatApproximate && !c.IsWarning() }
	shown.CaveatList = slices.DeleteFunc(slices.Clone(r.CaveatList), doubtsFault)
	return shown
}
