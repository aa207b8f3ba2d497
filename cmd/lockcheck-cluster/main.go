// Command lockcheck-cluster runs lockcheck's searches and suites on several hosts,
// with Temporal as the scheduler. See docs/reference/proofs.md.
package main

import (
	"os"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/distributed"
	"lockcheck/cmd/lockcheck-cluster/internal/engine"
)

func main() {
	env := cli.System()
	env.Backend = distributed.New(&engine.Temporal{})
	os.Exit(int(cli.Main(os.Args[1:], env)))
}
