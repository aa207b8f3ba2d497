package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/mattn/go-isatty"
	"github.com/spf13/cobra"

	"lockcheck/cmd/lockcheck-live/internal/explore"
	"lockcheck/cmd/lockcheck-live/internal/render"
	"lockcheck/cmd/lockcheck-live/internal/server"
)

var targets = map[string]*server.Product{
	"redis": server.Redis, "etcd": server.Etcd, "zookeeper": server.ZooKeeper, "postgres": server.Postgres, "consul": server.Consul,
}

const targetNames = "redis, etcd, zookeeper, postgres or consul"

// testFlags holds the flags of the command test.
type testFlags struct {
	explore.Options
	target, replay, format  string
	allow, require, reports []string
	verbose                 bool
}

func testCommand() *cobra.Command {
	var flags testFlags
	cmd := &cobra.Command{
		Use:   "test [flags] -- COMMAND [ARG...]",
		Short: "Test your own lock code, in any language, under faults",
		Long: `test runs several copies of COMMAND against a real server, through proxies, and
tries one fault at each exchange: a lost or delayed request or response, a
partition, SIGSTOP and SIGKILL.

COMMAND gets LOCK_ADDR (host:port), LOCK_NAME and LOCK_TTL_MS.

  it reads   it prints
             ready [renew]                  renew: it accepts the line renew
  acquire    acquired [until=MS] [token=N]  MS: milliseconds since 1970
  renew      renewed [until=MS], or lost    also unasked, while it holds
  release    released                       then it exits

Properties: mutual-exclusion, no-stale-write, no-wrong-release, recoverable,
tokens-rise, calls-return, and on request release-frees.

Exit status: 0 PASSED, 1 VIOLATED, 2 cannot be tested, 3 INCOMPLETE.`,
		Example: `  lockcheck-live test --target redis --lease 1s -- python3 lock.py
  lockcheck-live test --upstream 127.0.0.1:3306 --lease 2s -- node lock.js`,
		RunE: func(cmd *cobra.Command, args []string) error {
			flags.Command = args
			if err := flags.validate(); err != nil {
				return err
			}
			files, err := parseReports(flags.reports, args)
			if err != nil {
				return err
			}
			ctx, stop := signal.NotifyContext(cmd.Context(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT)
			defer stop()
			report, err := flags.run(ctx, cmd.ErrOrStderr())
			if ctx.Err() != nil {
				return &exitError{3, "interrupted; all clients and servers have been stopped"}
			} else if err != nil {
				return err
			}
			err = render.Formats[flags.format].Write(cmd.OutOrStdout(), report)
			for _, file := range files {
				err = errors.Join(err, file.write(report))
			}
			if status := map[explore.Verdict]int{explore.Failed: 1, explore.Incomplete: 3}[report.Verdict()]; err == nil && status != 0 {
				return &exitError{status: status}
			}
			return err
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.SetInterspersed(false) // what follows COMMAND is its own, even without --
	f.StringVar(&flags.target, "target", "", "start `SERVER`: redis, etcd, zookeeper, postgres\nor consul")
	f.StringVar(&flags.Upstream, "upstream", "", "use your own test server at `HOST:PORT`")
	f.DurationVar(&flags.Lease, "lease", time.Second, "the lock's TTL")
	f.StringSliceVar(&flags.allow, "allow", nil, "do not fail on a violation of `PROPERTY`")
	f.StringSliceVar(&flags.require, "require", nil, "fail on the `PROPERTY` release-frees too")
	f.StringVar(&flags.replay, "replay", "", "run only this `SCHEDULE`")
	f.StringVar(&flags.format, "format", "text", "print `FORMAT`: text, json, junit, svg or dot\n")
	f.StringArrayVar(&flags.reports, "report", nil, "also write `FORMAT=FILE` (repeatable)")
	f.BoolVar(&flags.verbose, "verbose", false, "log the outcome of each run")
	f.IntVar(&flags.Jobs, "jobs", min(4*runtime.GOMAXPROCS(0), 16), "run `N` schedules at a time")
	f.DurationVar(&flags.Timeout, "timeout", 30*time.Second, "how long the server and COMMAND may take to start\n")
	return cmd
}

// validate checks the flags and completes the options.
func (f *testFlags) validate() error {
	_, _, addressErr := net.SplitHostPort(f.Upstream)
	switch {
	case len(f.Command) == 0:
		return errors.New("test needs a command, as in: lockcheck-live test --target redis -- python3 lock.py")
	case (f.target == "") == (f.Upstream == ""):
		return errors.New("test needs either --target SERVER or --upstream HOST:PORT, before the command")
	case f.target != "" && targets[f.target] == nil:
		return fmt.Errorf("--target %s: choose %s; for another server, start it and use --upstream", f.target, targetNames)
	case f.Upstream != "" && addressErr != nil:
		return errors.New("--upstream needs HOST:PORT, such as 127.0.0.1:3306")
	case f.Lease < 100*time.Millisecond || f.Lease > 5*time.Minute:
		return errors.New("--lease must be between 100ms and 5m")
	case f.Timeout <= 0 || f.Jobs <= 0:
		return errors.New("--timeout and --jobs must be positive")
	case render.Formats[f.format].Write == nil:
		return fmt.Errorf("--format %s: choose %s", f.format, formatNames)
	}
	var err error
	if f.Allow, err = properties("--allow", f.allow); err != nil {
		return err
	}
	if f.Require, err = properties("--require", f.require); err != nil {
		return err
	}
	if i := slices.IndexFunc(f.allow, func(name string) bool { return slices.Contains(f.require, name) }); i >= 0 {
		return fmt.Errorf("%s is both allowed and required", f.allow[i])
	}
	if f.replay != "" {
		schedule, err := explore.ParseSchedule(f.replay)
		if err != nil {
			return fmt.Errorf("--replay: %w", err)
		}
		f.Replay = &schedule
	}
	if _, err := exec.LookPath(f.Command[0]); err != nil {
		return fmt.Errorf("the command %s cannot be run: %w", f.Command[0], errors.Unwrap(err))
	}
	return nil
}

func properties(flag string, names []string) ([]explore.Property, error) {
	var all []explore.Property
	for _, name := range names {
		if !slices.Contains(explore.Properties, explore.Property(name)) {
			return nil, fmt.Errorf("%s %s: choose from %s", flag, name, strings.Trim(fmt.Sprint(explore.Properties), "[]"))
		}
		all = append(all, explore.Property(name))
	}
	return all, nil
}

// run starts or checks the server, and tests the command.
func (f *testFlags) run(ctx context.Context, stderr io.Writer) (*render.Report, error) {
	opt, report := f.Options, &render.Report{}
	opt.Env = os.Environ()
	if product := targets[f.target]; product != nil {
		var group *server.Group
		group, ctx = server.NewGroup(ctx, opt.Timeout)
		defer group.Close()
		s, err := group.Start(product)
		if err != nil {
			return nil, err
		}
		opt.Upstream, opt.Server = s.Addr, f.target
		if product == server.Postgres {
			opt.Env, opt.ClientEnv = server.PostgresEnv(opt.Env)
		}
		report.Server, report.Flags = s.Version, []string{"--target", f.target}
	} else {
		conn, err := (&net.Dialer{Timeout: opt.Timeout}).DialContext(ctx, "tcp", opt.Upstream)
		if err != nil {
			return nil, fmt.Errorf("--upstream: %w", err)
		}
		_ = conn.Close()
		opt.Server = "server"
		report.Server, report.Flags = opt.Upstream, []string{"--upstream", opt.Upstream}
	}
	report.Flags = append(report.Flags, "--lease", opt.Lease.String())
	for _, name := range f.require {
		report.Flags = append(report.Flags, "--require", name)
	}
	if f.verbose {
		opt.Progress = func(_, _ int, s explore.Schedule, outcome string) {
			fmt.Fprintf(stderr, "%-32v %s\n", s, plainText(outcome))
		}
	} else if file, ok := stderr.(*os.File); ok && isatty.IsTerminal(file.Fd()) {
		opt.Progress = func(finished, planned int, _ explore.Schedule, _ string) {
			fmt.Fprintf(stderr, "\r%d of %d runs", finished, planned)
		}
		defer fmt.Fprintf(stderr, "\r%20s\r", "")
	}
	var err error
	report.Result, err = explore.Run(ctx, opt)
	return report, err
}
