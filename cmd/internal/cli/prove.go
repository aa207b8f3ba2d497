package cli

import (
	"github.com/spf13/cobra"

	"lockcheck/checker/request"
)

func (a *app) proveCommand() *cobra.Command {
	o := &checkOptions{}
	o.Prove = true
	cmd := &cobra.Command{
		Use:   "prove PROTOCOL|FILE",
		Short: "Prove safety for any number of clients",
		Long: "prove decides the safety properties for every number of clients. SAFE is a\n" +
			"proof. UNSAFE comes with a counterexample for a concrete number of clients.\n" +
			"INCOMPLETE names the step or the construct that prevents a proof.\n" +
			"\n" +
			"Liveness, deadlocks and durations are not covered. `check --prove` is the same\n" +
			"command, and `graph --prove` draws its counterexample.",
		Example: "  lockcheck prove ttl-fencing\n" +
			"  lockcheck prove mine.murphi --faults pause,crash",
		Args: oneTarget,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runCheck(cmd, o, args[0]) },
	}
	o.addRequestFlags(cmd, request.Prove)
	for _, name := range []string{"timing", "deadlock", "ranks", "max-depth"} { // rejected with a reason
		cmd.Flag(name).Hidden = true
	}
	cmd.Flag("max-states").Usage = "examine about `N` states in each search of the proof"
	o.display.addFlags(cmd, "print no text or progress; the exit status is the verdict")
	return cmd
}
