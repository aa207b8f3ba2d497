package cause

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verdict/probe"
	"lockcheck/model/murphi"
)

// NoteUnexercised adds a note for each given parameter that changes nothing in a check, but does
// under another fault. Package relevance cannot tell, because some enabled rule reads such a parameter.
// It is no caveat, because advice must not change an exit status.
func NoteUnexercised(ctx context.Context, check *plan.Plan, r *report.Report) error {
	// These results have parts that a comparison of two plain searches would miss.
	if check.Request.Prove || check.Request.Fair || check.Request.HasRequirements() {
		return nil
	}
	for _, setting := range givenChoices(check) {
		kind, err := exercisingFault(ctx, check, setting.Flag, r.Result.Violated())
		if err != nil {
			return err
		}
		if kind != "" {
			const note = "--%s %s does not change this verdict, but matters with --faults %s"
			r.Notes = append(r.Notes, fmt.Sprintf(note, setting.Flag, phrase.Quote(setting.Value), kind))
		}
	}
	return nil
}

// givenChoices returns the parameters that differ from their defaults, and that no caveat calls ignored.
// It leaves out those that always have an effect, or that --fencing has set.
func givenChoices(check *plan.Plan) (given []relevance.Setting) {
	params := murphi.Params(check.Model)
	for _, setting := range relevance.Settings(&check.Config) {
		isParam := slices.ContainsFunc(params, func(p murphi.ParamInfo) bool { return p.Flag == setting.Flag })
		isSize := setting.Flag == "clients" || setting.Flag == check.FlagOf("nodes")
		isFencing := check.Request.GuardByFencing && setting.Flag == check.FlagOf("guard")
		if isParam && setting.Value != "" && !isSize && !isFencing && setting.Matters(&check.Config) {
			given = append(given, setting)
		}
	}
	return given
}

// exercisingFault returns the likeliest other fault under which a flag changes the violations, or else
// the number of states. It returns "" if it finds none, or if the flag may change the check itself, which
// violates these properties.
func exercisingFault(ctx context.Context, check *plan.Plan, flag string, violated []string) (string, error) {
	own, err := effectOf(ctx, check, flag, plan.Effort{Until: violated}, budget.EffectOfValue)
	if own != noEffect {
		return "", err
	}

	changesCount := ""
	_, off := check.Faults()
	for _, kind := range slices.SortedStableFunc(slices.Values(off), words.CompareProminence) {
		if slices.Contains(check.Entry.NotModelled, kind) {
			continue
		}
		change := plan.WithFaults(&check.Config, kind)
		change.Task = "--faults " + kind
		change.Advisory = true
		faulty, err := check.With(change)
		if err != nil { // the request needs its own faults
			continue
		}

		other, err := effectOf(ctx, faulty, flag, plan.Effort{}, budget.EffectOfValueElsewhere)
		if err != nil {
			return "", err
		}
		switch other {
		case otherViolations:
			return kind, nil
		case otherCount:
			changesCount = cmp.Or(changesCount, kind)
		}
	}
	return changesCount, nil
}

// An effect says whether a value changes the violations or the number of states of a search.
type effect int

const (
	unknownEffect effect = iota
	noEffect
	otherCount
	otherViolations
)

// effectOf compares a check with the one in which a flag has its default, under rising limits.
func effectOf(ctx context.Context, check *plan.Plan, flag string, effort plan.Effort, limits []budget.Size) (effect, error) {
	change := plan.Change{Task: "without --" + flag, Params: map[string]string{flag: check.DefaultOf(flag)}, Advisory: true}
	standard, err := check.With(change)
	if err != nil { // another setting needs the value
		return unknownEffect, nil
	}

	effort.NoTraces = true
	for _, effort.Budget = range limits {
		with := probe.Decide(ctx, check, effort)
		if with.Outcome() == plan.Refused {
			return unknownEffect, with.Bug()
		}
		without := probe.Decide(ctx, standard, effort)
		if without.Outcome() == plan.Refused {
			return unknownEffect, without.Bug()
		}
		if found := compareSearches(with, without); found != unknownEffect {
			return found, nil
		}
	}
	return unknownEffect, nil
}

// compareSearches returns what two searches with the same limit show.
func compareSearches(a, b plan.Answer) effect {
	differ := a.Size() != b.Size() || !slices.Equal(a.Violated(), b.Violated())
	switch {
	case slices.ContainsFunc(a.Violated(), b.Holds), slices.ContainsFunc(b.Violated(), a.Holds):
		return otherViolations
	case finished(a) && finished(b) && !differ:
		return noEffect
	case finished(a) && finished(b):
		return otherCount
	case finished(a) && b.Size() > a.Size(), finished(b) && a.Size() > b.Size():
		return otherCount
	case a.Result.TooLarge() && b.Result.TooLarge() && a.Limit.Value == b.Limit.Value && differ:
		return otherCount
	}
	return unknownEffect
}

// finished reports whether a search ran out of states to visit, or stopped at the violations that it looked for.
func finished(a plan.Answer) bool {
	endedEarly := a.Limit != nil && slices.Contains(resourceLimits, a.Limit.Kind)
	return a.Verdict != checker.Incomplete && !endedEarly
}

var resourceLimits = []string{checker.LimitStates, checker.LimitMemory, checker.LimitTime, checker.LimitInterrupt}
