package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/cmd/internal/recording"
	"lockcheck/specs"
)

// replayOptions are the flags of replay.
type replayOptions struct {
	display
	property string
}

func (a *app) replayCommand() *cobra.Command {
	o := &replayOptions{}
	cmd := &cobra.Command{
		Use:   "replay FILE [PROTOCOL|MODEL]",
		Short: "Replay a recorded counterexample and validate every step",
		Long: "replay reads the trace in a JSON result or an ITF file (- is standard input) and\n" +
			"takes its steps on the recorded protocol, or on the model that you name. Every\n" +
			"step must be possible, every value must match, and the property must be violated\n" +
			"at the end. Otherwise replay rejects the file and names the first mismatch.\n\n" +
			"Parameters that the file omits have their defaults. If the model has changed,\n" +
			"its sentences and any new variables are not compared. An ITF trace from another\n" +
			"tool may contain only states; replay finds the steps between them.",
		Example: "  lockcheck check ttl --quiet --report json=race.json\n" +
			"  lockcheck replay race.json\n" +
			"  lockcheck replay race.json --format itf\n" +
			"  lockcheck replay trace.itf.json mine.murphi",
		Args:              fileAndTarget,
		ValidArgsFunction: completeReplay,
		RunE:              func(cmd *cobra.Command, args []string) error { return a.runReplay(o, args) },
	}
	cmd.Flags().SortFlags = false
	cmd.Flags().StringVar(&o.property, "property", "", "replay the trace of property `NAME` (default: the first)")
	o.display.addFlags(cmd, "print no text; only set the exit status")
	return cmd
}

func fileAndTarget(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) == 0:
		return fmt.Errorf("%s needs a file with a trace: a result (lockcheck check --format json) or an ITF file", cmd.Name())
	case len(args) > 2:
		return fmt.Errorf("%s takes a file and a protocol, not %d arguments: %s", cmd.Name(), len(args), strings.Join(args, " "))
	}
	return nil
}

// completeReplay completes a file, then a protocol.
func completeReplay(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	if len(args) == 1 {
		return completeTargets(cmd, nil, word)
	}
	if len(args) > 1 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return nil, cobra.ShellCompDirectiveDefault
}

func (a *app) runReplay(o *replayOptions, args []string) error {
	text, err := a.readInput(args[0], recording.MaxBytes)
	if err != nil {
		return err
	}
	rec, err := recording.Parse(args[0], text, o.property)
	if err != nil {
		return err
	}
	t, err := a.replayTarget(rec, args)
	if err != nil {
		return err
	}
	reports, err := a.guard.openFiles(o.reports, namesOf(formats), nil)
	if err != nil {
		return err
	}
	defer discardFiles(reports)
	r, err := rec.Replay(t, func(text string) {
		if !o.quiet {
			a.warn(text)
		}
	})
	if err != nil {
		return err
	}
	if err := a.print(&o.display, r); err != nil {
		return err
	}
	if err := deliverAll(a, formats, reports, r, &o.appearance); err != nil {
		return err
	}
	if r.Result.Verdict == checker.Unsafe {
		a.exit = ExitUnsafe
	}
	return nil
}

// replayTarget opens the model that was named, or else the recorded protocol.
func (a *app) replayTarget(rec *recording.Recording, args []string) (*plan.Target, error) {
	loop := rec.Loop()
	if len(args) == 2 {
		t, err := a.resolve(args[1])
		if err != nil || loop == nil {
			return t, err
		}
		// A run of a loop model is not one of the lock that it was recorded for.
		if !rec.IsAbout(t) {
			return t, nil
		}
	}
	if rec.Model == "" {
		return nil, fmt.Errorf("%s does not name its model; add a protocol or a Murphi file to the command", args[0])
	}
	if loop != nil {
		return loop, nil
	}
	if _, ok := specs.Find(rec.Model); !ok {
		return nil, fmt.Errorf("%s was recorded with %s, which is not in the library; name its Murphi file: lockcheck replay %s FILE.murphi",
			args[0], phrase.Quote(rec.Model), phrase.Shell(args[0]))
	}
	return a.resolve(rec.Model)
}
