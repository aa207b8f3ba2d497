package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/out"
)

// explainOptions are the flags of explain.
type explainOptions struct {
	requestFlags
	document
	full bool
}

var explainFormats = []form[*report.Explanation]{{"text", out.ExplainText}, {"json", plain(out.ExplainJSON)}}

func (a *app) explainCommand() *cobra.Command {
	o := &explainOptions{}
	cmd := &cobra.Command{
		Use:   "explain PROTOCOL|FILE",
		Short: "Show what each fault does to a lock, and what a repair leaves",
		Long: "explain checks each fault alone, or those in --faults, with and without the best\n" +
			"repair. With --pause, --config or other durations, it also finds the length from\n" +
			"which a pause, a delay or a clock jump breaks the lock.\n\n" +
			"The long result adds every minimal set of faults that makes the lock UNSAFE,\n" +
			"with a proof that there are no others, and tries all declared repairs, alone and\n" +
			"up to three together.",
		Example: "  lockcheck explain redisson\n" +
			"  lockcheck explain k8s --config values.yaml --pause 20s\n" +
			"  lockcheck explain redlock --faults restart,clock-jump",
		Args: oneTarget,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runExplain(cmd, o, args[0]) },
	}
	o.addRequestFlags(cmd, request.Explain)
	f := cmd.Flags()
	o.document.addFlags(cmd, namesOf(explainFormats), "output format")
	o.addBriefFlag(cmd)
	f.BoolVar(&o.full, "full", false, "show the counterexample of each minimal set of faults")
	f.Lookup("max-states").Usage = fmt.Sprintf("stop each search after the level that exceeds `N` states (default %d)", budget.Explanation.States)
	f.Lookup("timeout").Usage = "stop after this `DURATION`, with a partial result"
	return cmd
}

func (a *app) runExplain(cmd *cobra.Command, o *explainOptions, name string) error {
	p, err := a.plan(cmd, name, &o.requestFlags, o.quiet)
	if err != nil {
		return err
	}
	if o.MaxStates == 0 {
		p.Request.MaxStates = budget.Explanation.States
		if p.Request.Timed {
			p.Request.MaxStates = budget.Explanation.Zones
		}
	}
	ctx, file, end, err := a.begin(o.output)
	if err != nil {
		return err
	}
	defer end()
	e, err := advice.Explain(ctx, p)
	if err != nil {
		return a.specError(p, err)
	}
	o.Faults, o.MaxStates = "", 0
	for i := range e.Sets.Minimal {
		s := &e.Sets.Minimal[i]
		s.Report.Command = o.Command(name) + s.Report.Command
	}
	a.exit = ofVerdict(e.Report.Result.Verdict)
	return deliverAs(a, &o.document, file, explainFormats, e, o.full)
}
