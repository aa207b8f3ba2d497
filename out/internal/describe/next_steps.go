package describe

import (
	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// nextSteps suggests what to do after a result.
func nextSteps(r *report.Report) (facts Facts) {
	switch res := r.Result; {
	case res.HasGap(): // its headline says what to do
	case res.Verdict == checker.Incomplete && res.Limit != nil:
		return pastLimit(r)
	case r.Command == "":
	case r.Vacuous == report.Unjudged: // its warning names the call
	case r.Vacuous == report.NoWrite:
		return facts.With("Next", "check the condition under which storage accepts a write")
	case r.Vacuous != "":
		return facts.With("Next", "allow more clients, faults or time, so that the race is possible")
	case res.Verdict == checker.Unsafe:
		return settingsSearch(r).WithCommands("Draw", drawCommand(r))
	}
	return nil
}

// settingsSearch names the command that looks for settings, if a check has missed a requirement.
func settingsSearch(r *report.Report) (facts Facts) {
	if r.SettingsCommand == "" {
		return nil
	}
	facts = facts.With("Next", "search for settings that meet the requirements")
	return facts.WithCommands("Search", "lockcheck threshold "+Spell(r, r.SettingsCommand))
}

// takeoverFacts names the command that answers the other question of a user who asks about a crash.
func takeoverFacts(r *report.Report) (facts Facts) {
	if r.Exposure == nil || r.Exposure.TakeoverCommand == "" {
		return nil
	}
	facts = facts.With("Takeover", "this check does not say how long others wait after a crash")
	return facts.WithCommands("Measure", "lockcheck threshold "+Spell(r, r.Exposure.TakeoverCommand))
}

// limitHints says how to get past each kind of limit that can end a search early.
var limitHints = map[string]string{
	checker.LimitStates:      "raise --max-states",
	checker.LimitDepth:       "raise --max-depth",
	checker.LimitMemory:      "raise --memory",
	checker.LimitDisk:        "free disk space, or use --run-dir on another disk",
	checker.LimitTime:        "raise --timeout",
	checker.LimitUnsupported: "check a fixed number of clients, or see docs/reference/proofs.md",
	checker.LimitAbstraction: "prove fewer properties with --property, or see docs/reference/proofs.md",
	checker.LimitTokens:      "use --ranks on to check any number of tokens",
}

// goLimitHints are the limitHints of a Go model.
var goLimitHints = map[string]string{
	checker.LimitStates: "raise verify.MaxStates",
	checker.LimitDepth:  "raise Request.MaxDepth",
	checker.LimitMemory: "raise Request.Memory",
	checker.LimitDisk:   "free disk space",
	checker.LimitTime:   "raise verify.Timeout, or the context's deadline",
}

// pastLimit says what to do about a search that stopped at a limit.
func pastLimit(r *report.Report) (facts Facts) {
	kind := r.Result.Limit.Kind
	a := r.Alternatives
	if a != nil && a.Exact != "" {
		facts = facts.WithCommands("Check", CheckCommand(r, a.Exact))
		if a.MostClients > 0 {
			facts = facts.With("Clients", "a check can search at most "+prose.Plural(a.MostClients, "client")+"; a larger number needs the proof")
		}
		if kind == checker.LimitUnsupported { // its hint says no more
			return facts
		}
	}
	facts = facts.With("Next", Setting(r, limitHints[kind], goLimitHints[kind]))
	if a == nil {
		return facts
	}
	for _, arguments := range nonEmpty(a.FewerClients, a.Smaller) {
		facts = facts.WithCommands("Smaller", CheckCommand(r, arguments))
	}
	if a.Proof != "" {
		facts = facts.WithCommands("Prove", "lockcheck prove "+Spell(r, a.Proof))
	}
	if a.RunDir {
		facts = facts.With("Resume", "with --run-dir DIR, --resume continues a search that has stopped")
	}
	return facts
}
