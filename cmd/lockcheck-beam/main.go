// Command lockcheck-beam runs lockcheck's searches and suites on Apache Beam. The
// same executable is the driver and the worker. See docs/distributed.md.
package main

import (
	"fmt"
	"os"
	"runtime/debug"

	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/lockcheck-beam/internal/runner"
)

func main() {
	tuneGC()
	env := cli.System()
	if runner.IsWorker(os.Args[1:]) {
		if err := runner.Work(os.Args[1:]); err != nil {
			fmt.Fprintln(os.Stderr, "lockcheck-beam: worker:", err)
			os.Exit(int(cli.ExitUsage))
		}
		return
	}
	env.Backend = &backend{}
	os.Exit(int(cli.Main(os.Args[1:], env)))
}

// tuneGC collects less often while memory is plentiful. Every task allocates new
// buffers, and every collection has to scan Beam's large graph of pointers.
func tuneGC() {
	if limit := verify.DefaultMemory(); limit > 0 && os.Getenv("GOGC")+os.Getenv("GOMEMLIMIT") == "" {
		debug.SetGCPercent(400)
		debug.SetMemoryLimit(limit)
	}
}
