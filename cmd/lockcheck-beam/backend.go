package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/lockcheck-beam/internal/driver"
)

// backend connects lockcheck's commands check and compare to a driver.
type backend struct {
	config driver.Config
	cmd    *cobra.Command // the running command
	driver *driver.Driver
}

// Extend implements cli.Backend.
func (b *backend) Extend(root *cobra.Command) {
	commands := slices.Clone(root.Commands())
	root.Use = "lockcheck-beam"
	root.Long = "lockcheck-beam runs lockcheck's checks on Apache Beam, with the same flags,\n" +
		"output and exit statuses. check spreads one search over the workers; compare\n" +
		"gives each check of a suite to one worker."
	root.Example = "  lockcheck-beam check ttl-fencing --clients 3 --run-dir run\n" +
		"  lockcheck-beam compare locks.yaml --run-dir /shared/run --runner flink"
	for _, cmd := range commands {
		cmd.GroupID = ""
		switch f := cmd.Flags(); cmd.Name() {
		case "check":
			cmd.Long = "check is `lockcheck check` with the search spread over Beam workers. Liveness,\n" +
				"counterexamples and repairs are then computed on this machine."
			cmd.Example = "  lockcheck-beam check ttl-fencing --clients 3 --run-dir run --resume"
			f.IntVar(&b.config.Partitions, "partitions", 0, "split each level into `N` tasks (default: 4, or as many as the resumed run)")
			f.IntVar(&b.config.LevelsPerJob, "levels-per-job", 16, "search `N` levels in each Beam job")
			b.adapt(cmd)
		case "compare":
			cmd.Example = "  lockcheck-beam compare locks.yaml --run-dir run --report junit=locks.xml"
			f.String("run-dir", "", "")
			f.Bool("resume", false, "reuse the results in --run-dir")
			_ = f.Lookup("jobs").Value.Set("256")
			f.Lookup("jobs").Usage = "checks to submit at once (default 256)"
			f.Lookup("workers").Usage = "threads for each check (default 1)"
			f.Lookup("memory").Usage = "memory for each check (default: 3/4 of the worker's)"
			b.adapt(cmd)
		case "help", "faults", "version":
		default:
			root.RemoveCommand(cmd)
		}
	}
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), "eq (len .Groups) 0", "true")) // one list of commands
}

// adapt adds the common flags, and gives the command a driver while it runs.
func (b *backend) adapt(cmd *cobra.Command) {
	f, c, run := cmd.Flags(), &b.config, cmd.RunE
	f.Lookup("run-dir").Usage = "`DIR` that all workers share: a path, s3://... or gs://... (required)"
	f.DurationVar(&c.StallTimeout, "stall-timeout", 30*time.Minute, "resubmit a job after waiting this `DURATION` for its next result")
	c.Runner.AddFlags(f)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c.RunDir, c.Resume = f.Lookup("run-dir").Value.String(), f.Lookup("resume").Value.String() == "true"
		if f.Lookup("quiet").Value.String() == "true" {
			c.Warn = func(string) {}
		} else {
			c.Warn = func(text string) { cmd.PrintErrln("lockcheck: warning:", text) }
		}
		if err := validate(c); err != nil {
			return err
		}
		b.cmd, b.driver = cmd, driver.New(*c)
		defer b.driver.Close()
		return run(cmd, args)
	}
}

func validate(c *driver.Config) error {
	const maxPartitions, maxLevels = 1024, 256
	switch {
	case c.RunDir == "":
		return errors.New("--run-dir is required: name a directory that all workers can read and write")
	case c.Partitions < 0 || c.Partitions > maxPartitions:
		return fmt.Errorf("--partitions must be from 1 to %d", maxPartitions)
	case c.LevelsPerJob < 1 || c.LevelsPerJob > maxLevels:
		return fmt.Errorf("--levels-per-job must be from 1 to %d", maxLevels)
	case c.StallTimeout <= 0:
		return errors.New("--stall-timeout must be positive")
	}
	return c.Runner.Validate()
}

// Check implements cli.Backend.
func (b *backend) Check(ctx context.Context, p *verify.Plan) (*report.Report, error) {
	if err := p.Compile(); err != nil {
		return nil, err
	}
	if b.cmd.Name() == "check" {
		return b.driver.Search(ctx, p)
	}
	// The defaults describe this machine, not a worker's.
	if !b.cmd.Flags().Changed("workers") {
		p.Request.Workers = 1
	}
	if !b.cmd.Flags().Changed("memory") {
		p.Request.Memory = 0
	}
	return b.driver.Check(ctx, p)
}
