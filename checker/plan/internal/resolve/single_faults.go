package resolve

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// applySingleFaults adds the request's Pause, Delay and ClockJump to the faults and params: --pause 20s stands
// for one pause, and --max-pause 20s. They replace the default faults, but add to listed ones.
func (rs *resolver) applySingleFaults(faults *murphi.FaultSet, params map[string]string) error {
	singles := subject.SingleFaults(rs.req)
	if rs.req.Faults == "" && singles != nil {
		*faults = murphi.FaultSet{Mode: murphi.FaultsListed}
	}

	for _, single := range singles {
		if err := rs.validateSingleFault(single.Kind, single.Length, *faults); err != nil {
			return request.Invalid(single.Kind, single.Length, err)
		}
		for _, flag := range subject.SizeFlags(rs.model, single.Kind) {
			params[flag] = single.Length
		}
		*faults = subject.WithOne(rs.model, *faults, single.Kind)
	}
	return nil
}

// validateSingleFault checks a flag such as --pause against the model and the rest of the request.
func (rs *resolver) validateSingleFault(kind, length string, faults murphi.FaultSet) error {
	flags := subject.SizeFlags(rs.model, kind)
	durations := murphi.Durations(rs.model)
	declared := slices.IndexFunc(durations, func(d murphi.DurationInfo) bool { return slices.Contains(flags, d.Flag) })
	if declared < 0 && !rs.ignoresClocks(kind) {
		return rs.missingBound(kind, length)
	}
	for _, flag := range flags {
		if rs.req.Params[flag] != "" {
			return fmt.Errorf("--%s sets --%s; give only one of them", kind, flag)
		}
	}
	if slices.Contains(faults.List, murphi.FaultBudget{Kind: kind, Max: 0}) {
		return fmt.Errorf("--%s contradicts --faults %[1]s=0", kind)
	}

	bound := murphi.DurationInfo{Dimension: murphi.TimeSpan, Ann: new(syntax.DurationAnn)}
	if declared >= 0 {
		bound = durations[declared]
	}
	bound.Flag = kind // so that an error names the flag that the user gave
	_, err := bound.Parse(length)
	return err
}

// ignoresClocks reports whether a fault is a clock jump, and needs no bound because the lock's expiry
// is immune to it.
func (rs *resolver) ignoresClocks(kind string) bool {
	return kind == subject.ClockJump && rs.lock.Facts().NotApplicable[kind].Reason != ""
}

// missingBound is the error for --pause or --delay if the model has no such fault with a
// length. For a user's model it shows what to add.
func (rs *resolver) missingBound(kind, length string) error {
	if kind == subject.ClockJump {
		return rs.missingJumpBound()
	}
	problem := fmt.Sprintf("--%s: %s has no fault %[1]s with a duration max-%[1]s", kind, rs.lock.Name)
	if rs.lock.Entry != nil {
		return errors.New(problem)
	}
	var lines []string
	name := "MAX_" + strings.ToUpper(kind)
	if !slices.Contains(rs.model.FaultKinds(), kind) {
		lines = append(lines, fmt.Sprintf("on the rule that starts a %s: --! fault %[1]s", kind))
	}
	if roles.Flag(rs.lock.Model, "max-"+kind) == "" {
		lines = append(lines,
			fmt.Sprintf("on a line of its own:            --! duration %s %s \"longest %s\"", name, length, kind),
			fmt.Sprintf("on the rule that ends a %s:   --! delay [0, %s]", kind, name))
	}
	return fmt.Errorf("%s; add\n  %s\n`lockcheck init --model - --from heartbeat` prints a model with timers", problem, strings.Join(lines, "\n  "))
}

// missingJumpBound is the error for --clock-jump on a model whose jumps have no size.
func (rs *resolver) missingJumpBound() error {
	if !slices.Contains(rs.model.FaultKinds(), subject.ClockJump) {
		return fmt.Errorf("--clock-jump: %s has no fault clock-jump", rs.lock.Name)
	}
	return fmt.Errorf("--clock-jump: %s has no duration with the role max-jump; --faults clock-jump checks a jump of any size", rs.lock.Name)
}
