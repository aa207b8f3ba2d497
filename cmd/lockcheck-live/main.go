// Command lockcheck-live tests lock code and replays lockcheck's counterexamples on
// real servers. It is a separate module so that lockcheck does not depend on their
// client libraries.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"
	"unicode"

	"github.com/redis/go-redis/v9/logging"
	"github.com/spf13/cobra"

	"lockcheck/cmd/lockcheck-live/internal/replay"
	"lockcheck/model/textfile"
)

const maxResultSize = 16 << 20

func main() {
	logging.Disable()
	signal.Ignore(syscall.SIGPIPE) // the servers must be stopped even if nobody reads on
	os.Exit(run(context.Background(), os.Args[1:], os.Stdout, os.Stderr))
}

// exitError ends the program with a status other than 2, and without a message.
type exitError struct{ status int }

func (e *exitError) Error() string { return fmt.Sprint("exit status ", e.status) }

// run executes a command line and returns its exit status.
func run(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	root := &cobra.Command{Use: "lockcheck-live", Short: "Test locks and replay counterexamples on real servers", SilenceErrors: true, SilenceUsage: true}
	root.AddCommand(testCommand(), replayCommand())
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	err := root.ExecuteContext(ctx)
	var divergence *replay.Divergence
	var exit *exitError
	switch {
	case errors.As(err, &exit):
		return exit.status
	case errors.As(err, &divergence):
		fmt.Fprintf(stdout, "\n%s\n", plainText(err.Error()))
		return 1
	case err != nil:
		fmt.Fprintf(stderr, "lockcheck-live: %s\n", plainText(err.Error()))
		return 2
	}
	return 0
}

func replayCommand() *cobra.Command {
	var opt replay.Options
	var property string
	cmd := &cobra.Command{
		Use:   "replay RESULT.json",
		Short: "Run a counterexample on servers started for it",
		Long: `replay starts its own servers on loopback, runs a counterexample with real
clients, and compares the model with the servers after each step.

Targets: redis for ttl; postgres for ttl, row-lease and pg-advisory; redlock;
etcd; zookeeper for zkqueue. Variants and products of these work too.

Exit status: 0 reproduced, 1 diverged, 2 cannot be replayed.`,
		Example: `  lockcheck check ttl --report json=race.json
  lockcheck-live replay race.json --target redis
  lockcheck-live replay race.json --target redis --guard reject-lower`,
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case len(args) != 1:
				return errors.New("replay needs one result file, or - for standard input")
			case opt.Lease < 100*time.Millisecond || opt.Lease > 30*time.Second:
				return errors.New("--lease must be between 100ms and 30s")
			case opt.Timeout <= 0:
				return errors.New("--timeout must be positive")
			}
			data, err := read(args[0], cmd.InOrStdin())
			if err != nil {
				return err
			}
			ctx, stop := signal.NotifyContext(cmd.Context(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
			defer stop()
			opt.Print = func(line string) { cmd.Println(plainText(line)) }
			trace, err := replay.Parse(data, property)
			if err == nil {
				err = replay.Run(ctx, trace, opt)
			}
			if divergence := (*replay.Divergence)(nil); err != nil && !errors.As(err, &divergence) {
				return fmt.Errorf("%s cannot be replayed: %w", args[0], err)
			}
			return err
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&opt.Target, "target", "", "the lock `SERVER` (default: by the protocol)")
	f.StringVar(&opt.Guard, "guard", "", "replay with the fencing guard `NAME` instead")
	f.StringVar(&opt.Storage, "storage", "sqlite", "the protected `SQL`: sqlite or postgres")
	f.StringVar(&property, "property", "", "replay the violation of `NAME` (default: the first)")
	f.DurationVar(&opt.Lease, "lease", 2*time.Second, "length of a lease that expires")
	f.DurationVar(&opt.Timeout, "timeout", 30*time.Second, "how long to wait for a server")
	return cmd
}

func read(name string, stdin io.Reader) ([]byte, error) {
	if name == "-" {
		return textfile.Read(stdin, "standard input", maxResultSize)
	}
	return textfile.ReadFile(name, maxResultSize)
}

// plainText keeps a recording's text from controlling a terminal or a CI runner.
func plainText(line string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, strings.ReplaceAll(line, "##[", "## ["))
}
