package cli

import (
	"github.com/spf13/cobra"

	"lockcheck/checker/engine"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
)

// simulateOptions are the flags of simulate.
type simulateOptions struct {
	requestFlags
	display
	seed  int64
	runs  int64
	steps int64
}

// mostSteps bounds a run that is made or read without a search: what is said of
// it, step by step, takes longer than in proportion.
const mostSteps = 2000

func (a *app) simulateCommand() *cobra.Command {
	o := &simulateOptions{runs: 1000, steps: 200}
	cmd := &cobra.Command{
		Use:   "simulate PROTOCOL|FILE",
		Short: "Run random simulations and report violation frequencies",
		Long: "simulate takes random walks, choosing uniformly among the enabled steps. It\n" +
			"reports how many runs violated each property and reached each cover, and shows\n" +
			"the shortest run to the most severe violation. The same seed gives the same\n" +
			"runs. Random walks prove nothing: the result is UNSAFE or INCOMPLETE, never\n" +
			"SAFE.",
		Example: "  lockcheck simulate ttl\n" +
			"  lockcheck simulate redlock --faults pause=1 --seed 7 --runs 10000\n" +
			"  lockcheck simulate mine.murphi --steps 50 --report json=walks.json",
		Args: oneTarget,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runSimulate(cmd, o, args[0]) },
	}
	o.addRequestFlags(cmd, request.Model)
	f := cmd.Flags()
	_ = f.MarkHidden("symmetry")
	_ = f.MarkHidden("timing") // bounded is refused, any is what it does
	f.Var(numberValue{&o.seed, 0, 1<<63 - 1}, "seed", "random seed (default 0)")
	f.Var(numberValue{&o.runs, 1, 10_000_000}, "runs", "number of runs")
	f.Var(numberValue{&o.steps, 1, mostSteps}, "steps", "maximum steps per run")
	o.display.addFlags(cmd, "print no text; the exit status is the verdict")
	return cmd
}

func (a *app) runSimulate(cmd *cobra.Command, o *simulateOptions, name string) error {
	o.NoSymmetry = true
	p, err := a.plan(cmd, name, &o.requestFlags, o.quiet)
	if err != nil {
		return err
	}
	reports, err := a.guard.openFiles(o.reports, namesOf(formats), nil)
	if err != nil {
		return err
	}
	defer discardFiles(reports)
	ctx, release := a.interruptible(stoppingWithAnswer, func() { discardFiles(reports) })
	defer release()
	r, err := verify.Simulate(ctx, p, engine.WalkOptions{Seed: uint64(o.seed), Runs: int(o.runs), Steps: int(o.steps)})
	if err != nil {
		return a.specError(p, err)
	}
	if err := a.print(&o.display, r); err != nil {
		return err
	}
	if err := deliverAll(a, formats, reports, r, &o.appearance); err != nil {
		return err
	}
	a.exit = ofVerdict(r.Result.Verdict)
	return nil
}
