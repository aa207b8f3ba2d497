// Command lockcheck-beam runs lockcheck's searches and suites on Apache Beam. The
// same executable is the driver and the worker. See docs/reference/proofs.md.
package main

import (
	"fmt"
	"os"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/distributed"
	"lockcheck/cmd/lockcheck-beam/internal/engine"
	"lockcheck/cmd/lockcheck-beam/internal/runner"
)

func main() {
	distributed.TuneGC()
	env := cli.System()
	if runner.IsWorker(os.Args[1:]) {
		if err := runner.Work(os.Args[1:]); err != nil {
			fmt.Fprintln(os.Stderr, "lockcheck-beam: worker:", err)
			os.Exit(int(cli.ExitUsage))
		}
		return
	}
	env.Backend = distributed.New(&engine.Beam{})
	os.Exit(int(cli.Main(os.Args[1:], env)))
}
