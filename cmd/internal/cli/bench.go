package cli

import (
	"slices"

	"github.com/spf13/cobra"

	"lockcheck/cmd/internal/bench"
)

func (a *app) benchCommand() *cobra.Command {
	o, format, child := bench.Options{Runs: 3}, "text", false
	cmd := &cobra.Command{
		Use:   "bench [ROW]...",
		Short: "Benchmark the checker on models of known size",
		Long: "Run checks of known size with one worker and with one per core, each in its own\n" +
			"process, and print their time and memory. A ROW is a size of the reference\n" +
			"model, such as lease-3-4, or a protocol, which selects its largest tested\n" +
			"configuration. An unexpected state count is an error.",
		Example: "  lockcheck bench\n" +
			"  lockcheck bench lease-3-4 ttl-fencing --runs 5\n" +
			"  lockcheck bench --all --runs 1 --format json > bench.json",
		ValidArgsFunction: completeRows,
		RunE: func(_ *cobra.Command, args []string) error {
			o.JSON, o.Rows = format == "json", args
			return a.runBench(o, child)
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.BoolVar(&o.All, "all", false, "include the large rows: up to 118 million states")
	f.Var(numberValue{&o.Runs, 1, 1000}, "runs", "repetitions; medians are shown")
	f.Var(numberValue{&o.Workers, 1, 1024}, "workers", "parallel workers to compare with one (default: one per core)")
	f.Var(sizeValue{&o.Memory}, "memory", "memory for states before they spill to disk (default: as check)")
	f.Var(choiceValue{&format, []string{"text", "json"}}, "format", "output format")
	f.BoolVar(&child, "child", false, "")
	_ = f.MarkHidden("child")
	fixedValues(cmd, "format", "text", "json")
	return cmd
}

// completeRows completes the names of rows that are not there yet.
func completeRows(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	names, err := bench.Names()
	if err != nil {
		return nil, cobra.ShellCompDirectiveError
	}
	names = slices.DeleteFunc(names, func(n string) bool { return slices.Contains(args, n) })
	return names, cobra.ShellCompDirectiveNoFileComp
}

func (a *app) runBench(o bench.Options, child bool) error {
	ctx, release := a.interruptible(stopping, func() {})
	defer release()
	if a.env.Program != "" {
		o.Child = []string{a.env.Program, "bench", "--child"}
	}
	var err error
	if child {
		err = bench.Serve(ctx, a.env.In, a.env.Out)
	} else {
		err = bench.Run(ctx, a.env.Out, o)
	}
	if ctx.Err() != nil {
		return errKilled
	}
	return err
}
