package verify

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/verify/internal/subject"
)

// missingBound is the error for --pause or --delay if the model has no such fault with a
// length. For a user's model it shows what to add.
func (p *Plan) missingBound(kind, length string) error {
	if kind == subject.ClockJump {
		return p.missingJumpBound()
	}
	problem := fmt.Sprintf("--%s: %s has no fault %[1]s with a duration max-%[1]s", kind, p.Target.Name)
	if p.Target.Entry != nil {
		return errors.New(problem)
	}
	var lines []string
	name := "MAX_" + strings.ToUpper(kind)
	if !slices.Contains(p.Model.FaultKinds(), kind) {
		lines = append(lines, fmt.Sprintf("on the rule that starts a %s: --! fault %[1]s", kind))
	}
	if p.Target.FlagOf("max-"+kind) == "" {
		lines = append(lines,
			fmt.Sprintf("on a line of its own:            --! duration %s %s \"longest %s\"", name, length, kind),
			fmt.Sprintf("on the rule that ends a %s:   --! delay [0, %s]", kind, name))
	}
	return fmt.Errorf("%s; add\n  %s\n`lockcheck init --model - --from heartbeat` prints a model with timers", problem, strings.Join(lines, "\n  "))
}

// missingJumpBound is the error for --clock-jump on a model whose jumps have no size.
func (p *Plan) missingJumpBound() error {
	if !slices.Contains(p.Model.FaultKinds(), subject.ClockJump) {
		return fmt.Errorf("--clock-jump: %s has no fault clock-jump", p.Target.Name)
	}
	return fmt.Errorf("--clock-jump: %s has no duration with the role max-jump; --faults clock-jump checks a jump of any size", p.Target.Name)
}
