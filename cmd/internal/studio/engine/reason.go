package engine

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/out"
)

// rounding is the difference, in seconds, below which two times of a run count as equal.
const rounding = 1e-6

// shortPause explains why a client loses its lease to a pause that is shorter than the lease, or returns "".
// waits are the bars after the pause that the explanation names.
func (v *view) shortPause(bars []out.Bar, moments []Moment) (reason string, waits []out.Bar) {
	for _, pause := range bars {
		if pause.Track != "pause" || pause.From < 1 {
			continue
		}
		for _, lease := range moments[pause.From].Leases {
			if !v.concerns(pause.From, lease.Client) || !v.losesLock(lease.Client, pause.From) {
				continue
			}
			if reason, waits = explainLoss(lease, pause, bars); reason != "" {
				return reason, waits
			}
		}
	}
	return "", nil
}

// explainLoss accounts for the whole lease: the part that is gone when the pause begins, and what uses up the rest.
func explainLoss(lease Lease, pause out.Bar, bars []out.Bar) (reason string, waits []out.Bar) {
	whole, left := time.Duration(lease.Whole).Seconds(), max(0, time.Duration(lease.Left).Seconds())
	if lengthOf(pause) >= whole-rounding {
		return "", nil
	}

	var causes []string
	if left < whole-rounding {
		when := "late in the job"
		if slices.ContainsFunc(bars, func(b out.Bar) bool { return b.Lane == pause.Lane && b.Kind == "renewal" }) {
			when = "just before a renewal"
		}
		causes = append(causes, fmt.Sprintf("it begins %s, with only %s left", when, secondsText(left)))
	}

	expiry := pause.Start + left
	for _, b := range bars {
		isInBetween := b.Start >= pause.End-rounding && b.Start < expiry-rounding
		isClients := b.Lane == pause.Lane || b.Track == "travel"
		if !isInBetween || !isClients || b.Kind != "timer" && b.Kind != "fault" {
			continue
		}
		causes = append(causes, delayClause(b))
		if b.Kind == "timer" {
			waits = append(waits, b)
		}
	}
	if causes == nil {
		return "", nil
	}
	return fmt.Sprintf("%s's pause of %s is shorter than the lease of %s, but %s.",
		lease.Client, secondsText(lengthOf(pause)), secondsText(whole), strings.Join(causes, ", and ")), waits
}

// delayClause says how long a bar holds a client up after its pause.
func delayClause(b out.Bar) string {
	length := secondsText(lengthOf(b))
	switch b.Track {
	case "pause":
		return "another pause of " + length + " follows"
	case "travel":
		return "a message then travels for " + length
	case "timer":
		return "it then waits for " + length
	}
	return "the " + b.Track + " then takes " + length
}

func lengthOf(b out.Bar) float64 { return b.End - b.Start }

// losesLock reports whether a client that holds the lock after a step later believes so wrongly.
func (v *view) losesLock(client string, step int) bool {
	isMistaken := func(s state) bool { return s.believes(client) && !s.holds(client) }
	return v.states[step].holds(client) && slices.ContainsFunc(v.states[step:], isMistaken)
}
