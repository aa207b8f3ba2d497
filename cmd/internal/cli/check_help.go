package cli

import (
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/plan"
	"lockcheck/model/murphi"
)

// checkOpening and checkBasics put what most users type on the first screen of the help.
const checkOpening = `Check a lock. It exits 0 if SAFE, and 1 if UNSAFE, with a way to fail.

  lockcheck check ttl
  lockcheck check redis --ttl 30s --job-time 20s --pause 15s

Your lock (names: lockcheck list; its settings: lockcheck check NAME --help):
  --ttl 30s         the lease or session timeout
  --renew 10s       the time between renewals
Your job:
  --job-time 20s    from acquiring the lock to the last write
  --workload rmw    it reads first; --reads fenced checks that read too
`

const checkBasics = `Your storage:
  --fencing         it rejects writes with an old token
What goes wrong:
  --pause 15s       one client stalls for up to this long
  --delay 2s        one message is up to this late
  --clock-jump 2s   one clock steps by up to this much
  --faults LIST     failover, restart, crash, ... (lockcheck help faults)
Output:
  --brief           only the answer (the default on a terminal)
  -o FILE           also write the result, in the format of its extension

check explores every reachable state, and is INCOMPLETE if it reaches a limit
first. The file - is standard input. A model in Go is checked by go test; to
start one, run lockcheck init --model mine.go.

Once a violation is known, a large search stops early and lists the undecided
properties. Those that --property names are always decided. --property all and
ITF decide everything.`

// checkHelp prints the help of check. For a named lock, it starts with that lock's durations.
func (a *app) checkHelp(cmd *cobra.Command, args []string) {
	if a.target != nil && a.target.Err() == nil {
		durations := &pflag.FlagSet{}
		for _, name := range mainDurations(a.target) {
			if flag := cmd.Flags().Lookup(name); flag != nil && durations.Lookup(name) == nil {
				durations.AddFlag(flag)
			}
		}
		if durations.HasFlags() {
			cmd.Long = "The main durations of " + a.target.Name + ":\n" + durations.FlagUsagesWrapped(80) + "\n" + checkBasics
		}
	}
	cmd.Root().HelpFunc()(cmd, args)
}

// mainDurations returns the flags of the lease, the job, the renewal and the durations that a product
// sets. For a user's model it returns all. Some may be repeated, or not exist.
func mainDurations(t *plan.Target) []string {
	flags := []string{t.FlagOf("lease"), "job-time"}
	for _, d := range murphi.Durations(t.Peek()) {
		if t.Entry != nil && slices.Contains(t.Entry.Omit, d.Flag) {
			continue
		}
		if t.Entry == nil || d.Flag == "renew" || t.Entry.Durations[d.Flag] != "" {
			flags = append(flags, d.Flag)
		}
	}
	return flags
}
