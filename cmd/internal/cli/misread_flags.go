package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
)

// warnOfMisreadFlags says what a valid flag does, if the user probably meant another one. It writes only
// to standard error, because the result must not depend on the workers or on the name of a file.
func (a *app) warnOfMisreadFlags(cmd *cobra.Command, args []string) {
	if ownFlag(cmd, "quiet") == "true" {
		return
	}
	for _, warning := range []string{a.workersWarning(cmd, args), outputWarning(cmd)} {
		if warning != "" {
			a.warn(warning)
		}
	}
}

// workersWarning is for a user whose own workers compete for the lock. Two clients are checked anyway.
func (a *app) workersWarning(cmd *cobra.Command, args []string) string {
	const usualClients = 2
	workers, _ := strconv.Atoi(ownFlag(cmd, "workers"))
	clients := cmd.Flag("clients") // a table has the flag only if it is given
	lacksClients := cmd.Name() == "compare" && !slices.ContainsFunc(args, isSuite)
	if clients != nil {
		isPlainMurphi := clients.Hidden && a.target != nil && !a.target.Peek().Annotated()
		lacksClients = !clients.Changed && !isPlainMurphi && ownFlag(cmd, "prove") != "true" && cmd.Name() != "prove"
	}
	if workers <= usualClients || !lacksClients {
		return ""
	}
	return fmt.Sprintf("--workers %d sets the threads of the search; for the number that compete for the lock, give --clients", workers)
}

// outputWarning is for a user who takes -o for the format, as in kubectl.
func outputWarning(cmd *cobra.Command) string {
	name, format := ownFlag(cmd, "output"), cmd.Flag("format")
	if format == nil || format.Changed || !slices.Contains(format.Annotations[listedValues], strings.ToLower(name)) {
		return ""
	}
	return fmt.Sprintf("-o %s names a file, not a format; for that format, give --format %s", name, strings.ToLower(name))
}
