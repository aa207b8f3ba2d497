package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker"
	"lockcheck/checker/storage"
	"lockcheck/checker/verify"
	"lockcheck/out"
)

// request binds flags to a [verify.Request]. A model's own parameters become
// flags in addParameters.
type request struct{ verify.Request }

// addModelFlags declares the flags that configure the model and select its
// properties.
func (r *request) addModelFlags(cmd *cobra.Command) {
	r.addCommonFlags(cmd)
	f := cmd.Flags()
	f.Var(switchValue{&r.Timed, "any", "bounded"}, "timing", "any: steps may take any time; bounded: use the protocol's durations")
	f.Var(deadlockValue{&r.Deadlock}, "deadlock", "what counts as a deadlock (default off; stuttering for a plain model)")
	fixedValues(cmd, "timing", "any", "bounded")
	fixedValues(cmd, "deadlock", "off", "stuck", "stuttering")
}

// addTimedFlags is addModelFlags for a command whose checks are always timed.
func (r *request) addTimedFlags(cmd *cobra.Command) {
	r.addCommonFlags(cmd)
	r.Timed = true
	cmd.Flags().VarPF(choiceValue{new("bounded"), []string{"bounded"}}, "timing", "", "").Hidden = true
}

func (r *request) addCommonFlags(cmd *cobra.Command) {
	cmd.Annotations = map[string]string{takesParameters: "yes"}
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error { return r.applyImplied(cmd) }
	cmd.ValidArgsFunction = completeTargets
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&r.Variant, "variant", "", "use the protocol's variant `NAME`; lockcheck show lists them")
	f.StringVar(&r.Faults, "faults", "default", "faults to inject: default, none, all, or a `LIST` of KIND[=N]; see lockcheck help faults")
	f.Var(configValue{&r.ConfigFiles}, "config", configUsage)
	f.Var(lengthValue{&r.Pause}, "pause", "check with the durations and one pause of at most this length per hold")
	f.Var(lengthValue{&r.Delay}, "delay", "check with the durations and one message delayed by at most this")
	f.BoolVar(&r.Fencing, "fencing", false, "let storage check the protocol's fencing tokens")
	f.StringArrayVar(&r.Properties, "property", nil, "check property `NAME`, or all, instead of the defaults (repeatable)")
	f.StringArrayVar(&r.Invariants, "invariant", nil, "also check that the Murphi expression `EXPR` always holds (repeatable)")
	f.Var(switchValue{&r.NoRanks, "on", "off"}, "ranks", "on: track only the order of tokens, so their number is unbounded")
	f.Var(switchValue{&r.NoSymmetry, "on", "off"}, "symmetry", "on: treat clients as interchangeable")
	fixedValues(cmd, "ranks", "on", "off")
	fixedValues(cmd, "symmetry", "on", "off")
	fixedValues(cmd, "faults", "default", "none", "all")
}

// addRequirementFlags declares the requirements on availability.
func (r *request) addRequirementFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.Var(lengthValue{&r.Outage}, "outage", "require that the holder keeps the lock through an outage of the store of this length")
	f.Var(lengthValue{&r.MaxFailover}, "max-failover", "require that a waiting client takes over from a dead holder within this time")
}

// applyImplied sets what follows from flags that were, or were not, given.
func (r *request) applyImplied(cmd *cobra.Command) error {
	if !cmd.Flags().Changed("faults") {
		r.Faults = ""
	}
	if r.Pause+r.Delay == "" {
		return nil
	}
	if !slices.Contains([]string{"check", "graph", "threshold", "map", "code"}, cmd.Name()) {
		return fmt.Errorf("--pause and --delay need a timed check, which %s does not make; use --faults pause or --faults delay", cmd.Name())
	}
	if !r.Timed && cmd.Flags().Changed("timing") || r.Fair || r.Prove {
		return errors.New("--pause and --delay make a timed check; omit --timing any, --fair and --prove")
	}
	r.Timed = true
	return nil
}

// lengthValue is the length of a fault, which package verify parses.
type lengthValue struct{ text *string }

func (v lengthValue) String() string { return *v.text }
func (v lengthValue) Type() string   { return "DURATION" }

func (v lengthValue) Set(s string) error {
	if *v.text = strings.TrimSpace(s); *v.text == "" {
		return errors.New("want a duration, such as 15s")
	}
	return nil
}

// addLimitFlags declares the flags that control a single search.
func (r *request) addLimitFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.BoolVar(&r.Fair, "fair", false, "also check starvation freedom, or the model's leads-to properties, under weak fairness")
	f.BoolVar(&r.Prove, "prove", false, "decide safety for any number of clients, as lockcheck prove does")
	f.BoolVar(&r.First, "first", false, "stop after the first level with a violation")
	f.BoolVar(&r.Strict, "strict", false, "report INCOMPLETE instead of SAFE if a cover is never reached")
	r.addBoundFlags(cmd)
	r.addWorkersFlag(cmd)
}

func (r *request) addBoundFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.Var(numberValue{&r.MaxStates, 1, 1 << 50}, "max-states", "stop after the level that exceeds N states")
	f.Var(depthValue{&r.MaxDepth}, "max-depth", "search traces of at most N steps")
	f.Var(durationValue{&r.Timeout}, "timeout", "stop after this time")
	f.Var(sizeValue{&r.Memory}, "memory", "memory for states; an untimed search then continues on disk (default: 3/4 of the machine's or container's)")
}

func (r *request) addWorkersFlag(cmd *cobra.Command) {
	cmd.Flags().Var(numberValue{&r.Workers, 1, 1024}, "workers", "parallel workers (default: one per core, as far as --memory allows); the result does not depend on it")
}

// plan applies the flags to the named protocol or file. Unless quiet, it prints
// warnings and has the plan report its progress.
func (a *app) plan(cmd *cobra.Command, name string, r *request, quiet bool) (*verify.Plan, error) {
	t, err := a.resolve(name)
	if err != nil {
		return nil, err
	}
	if r.Faults == "" && cmd.Flags().Changed("faults") {
		return nil, errors.New("--faults is empty; write none, or a list such as pause,crash")
	}
	r.Params = givenParams(cmd.Flags())
	p, err := t.Plan(r.Request)
	if err != nil {
		return nil, err
	}
	if r.Memory > 0 && a.restoreHeap == nil {
		a.restoreHeap = storage.LimitHeap(r.Memory)
	}
	if quiet {
		return p, nil
	}
	p.Request.Progress = a.progress.show
	for _, warning := range p.FlagWarnings() {
		a.warn(warning)
	}
	if p.Warnings != nil {
		err = p.Warnings.Render(a.env.Err)
	}
	return p, err
}

// specError prints the trace that leads to a model error and returns the error
// with its context. Other errors pass through.
func (a *app) specError(p *verify.Plan, err error) error {
	var spec *checker.SpecError
	if !errors.As(err, &spec) {
		return err
	}
	if spec.Trace != nil {
		if err := out.Steps(a.env.Err, p.Report(), spec.Trace); err != nil {
			return err
		}
	}
	what := strings.TrimSpace(spec.Error())
	if !strings.HasPrefix(what, p.Target.Name+":") {
		what = p.Target.Name + ": " + what
	}
	return fmt.Errorf("%s\nthis is an error in the model, so its properties are undecided", what)
}
