package cli

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report/words"
)

// reservedFaults are standard kinds that no model of the library has.
var reservedFaults = []string{"reorder", "drift", "session-late"}

func faultsHelp() string {
	text := faultsIntroduction
	group := ""
	for _, f := range words.Faults("") {
		if slices.Contains(reservedFaults, f.Kind) {
			continue
		}
		if f.Group != group {
			group = f.Group
			text += "\nFaults of the " + strings.Replace(f.Group, "service", "lock service", 1) + ":\n"
		}
		text += fmt.Sprintf("  %-14s %s\n", f.Kind, f.What)
	}
	return text + `
Each protocol models some of these kinds, and a model may declare its own.
The names reorder, drift and session-late are reserved for your own models. For
clocks that run at different rates, use --timing bounded with --drift.

  lockcheck explain ttl    shows what each fault does to ttl
  lockcheck list sentinel  finds the fault for a word such as Sentinel or NTP`
}

const faultsIntroduction = `--faults selects what may go wrong. lockcheck tries each enabled fault at every
point where it can occur.

  --faults default        the protocol's own list; see lockcheck show PROTOCOL
  --faults none           no faults
  --faults all            every kind that the protocol models
  --faults pause,crash    only these, any number of times each
  --faults pause=1,loss   at most one pause, any number of losses

A count applies to the whole trace, unless the result says "per client's hold".
`
