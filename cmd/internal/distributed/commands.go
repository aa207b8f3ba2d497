package distributed

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
)

// Extend implements cli.Backend. It keeps check and compare, and adds their flags.
func (d *Driver) Extend(root *cobra.Command) {
	var check, compare *cobra.Command
	for _, cmd := range slices.Clone(root.Commands()) {
		cmd.GroupID = ""
		switch f := cmd.Flags(); cmd.Name() {
		case "check":
			cmd.Long = "check is `lockcheck check` with the search spread over the workers. Liveness,\n" +
				"counterexamples and repairs are then computed on this machine."
			f.IntVar(&d.partitions, "partitions", 0, "split each level into `N` tasks")
			check = d.adapt(cmd)
		case "compare":
			f.String("run-dir", "", "")
			f.Bool("resume", false, "reuse the results in --run-dir")
			_ = f.Lookup("jobs").Value.Set("256")
			f.Lookup("jobs").Usage = "checks to submit at once (default 256)"
			f.Lookup("workers").Usage = "threads for each check (default 1)"
			f.Lookup("memory").Usage = "memory for each check (default: as the worker allows)"
			compare = d.adapt(cmd)
		case "help", "faults", "version":
		default:
			root.RemoveCommand(cmd)
		}
	}
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), "eq (len .Groups) 0", "true")) // one list of commands
	d.engine.Extend(root, check, compare)
}

// adapt makes a command configure the driver, and close it afterwards.
func (d *Driver) adapt(cmd *cobra.Command) *cobra.Command {
	f, run := cmd.Flags(), cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		d.cmd = cmd
		d.path = f.Lookup("run-dir").Value.String()
		d.resume = f.Lookup("resume").Value.String() == "true"
		switch {
		case d.path == "":
			return errors.New("--run-dir is required: name a directory that all workers can read and write")
		case d.partitions < 0 || d.partitions > MaxPartitions:
			return fmt.Errorf("--partitions must be from 1 to %d", MaxPartitions)
		}
		if err := d.engine.Validate(); err != nil {
			return err
		}
		defer d.close()
		return run(cmd, args)
	}
	return cmd
}

func (d *Driver) warn(text string) {
	if d.cmd.Flag("quiet").Value.String() != "true" {
		d.cmd.PrintErrln("lockcheck: warning:", text)
	}
}

// Check implements cli.Backend.
func (d *Driver) Check(ctx context.Context, p *plan.Plan) (verdict.Final, error) {
	if err := p.Compile(); err != nil {
		return verdict.Final{}, err
	}
	if d.cmd.Name() == "check" {
		return d.search(ctx, p)
	}
	// The defaults describe this machine, not a worker's.
	if !d.cmd.Flags().Changed("workers") {
		p.Request.Workers = 1
	}
	if !d.cmd.Flags().Changed("memory") {
		p.Request.Memory = 0
	}
	return d.checkWhole(ctx, p)
}
