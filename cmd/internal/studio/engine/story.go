package engine

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"
)

// story describes a scripted run in a few sentences.
func (v *view) story(s Script) string {
	if len(v.writes) == 0 {
		return v.intro(s)
	}
	return v.intro(s) + " " + v.ending(v.clients[0])
}

// intro is the part of the story that does not depend on what storage decides.
func (v *view) intro(s Script) string {
	a := v.clients[0]
	text := "Client " + a + " acquires the lock"
	switch s.Stop {
	case "pause":
		text += ", then pauses for " + spaced(s.For)
	case "freeze":
		text += ", then freezes for " + spaced(s.For) + ", clock included"
	case "crash":
		text += ", then crashes"
	case "delay":
		text += " and writes, but the network delays the write by " + spaced(s.For)
	}
	if text += ". "; s.Jump != "" {
		text += v.jumpStory(s) + " "
	}
	return text + v.next(a)
}

// next tells how the next client gets the lock.
func (v *view) next(a string) string {
	for i, s := range v.states {
		for _, c := range v.clients {
			if c == a || !s.believes(c) {
				continue
			}
			text := fmt.Sprintf("%s acquires the lock at %s", c, v.timeText(i))
			switch {
			case !s.holds(c):
				return fmt.Sprintf("%s believes at %s that it holds the lock, but does not.", c, v.timeText(i))
			case s.believes(a) && !s.holds(a):
				return fmt.Sprintf("The lock expires, and %s acquires it at %s while %s still believes it holds it.", c, v.timeText(i), a)
			case s.believes(a):
				return text + ", while " + a + " holds it too."
			case v.idle(i, a):
				return text + ", after " + a + " has stopped using it."
			}
			return text + "."
		}
	}
	return "Nobody else gets the lock."
}

// ending tells what becomes of the write of a client.
func (v *view) ending(a string) string {
	for _, w := range slices.Backward(v.writes) {
		if w.Client != a {
			continue
		}
		when := v.timeText(w.Step)
		switch {
		case w.Accepted && w.Stale:
			return fmt.Sprintf("At %s storage accepts %s's stale write, which overwrites newer data.", when, a)
		case !w.Accepted && w.Stale:
			return fmt.Sprintf("At %s storage rejects %s's stale write: %s.", when, a, w.Reason)
		case !w.Accepted:
			return fmt.Sprintf("At %s storage rejects %s's write: %s.", when, a, w.Reason)
		}
		return fmt.Sprintf("Storage accepts %s's write at %s, before any later holder's.", a, when)
	}
	return "No write of " + a + " reaches storage."
}

// spaced turns "15s" into "15 s".
func spaced(duration string) string {
	number := strings.TrimRightFunc(duration, unicode.IsLetter)
	if strings.ContainsFunc(number, unicode.IsLetter) { // 1m30s
		return duration
	}
	return strings.TrimSpace(strings.TrimSpace(number) + " " + duration[len(number):])
}

// seconds is the time of a step.
func (v *view) seconds(i int) float64 {
	ns, _ := v.at(i).Float64()
	return ns / 1e9
}

// timeText is the time of a step.
func (v *view) timeText(i int) string { return secondsText(v.seconds(i)) }

// secondsText rounds a time as the page does: "13.3 s".
func secondsText(n float64) string {
	unit := "s"
	if 0 < n && n < 1 {
		n, unit = n*1e3, "ms"
	}
	if n >= 100 {
		return fmt.Sprintf("%.0f %s", math.Round(n), unit)
	}
	return fmt.Sprintf("%.3g %s", n, unit)
}

// summary says in a sentence what a run comes to.
func (v *view) summary(violations []Violation) string {
	steps := fmt.Sprintf("%d steps", len(v.trace.Steps))
	if len(violations) == 0 {
		return steps + "; no property is violated."
	}
	var all []string
	for _, x := range violations {
		all = append(all, fmt.Sprintf("%s at step %d", x.Property, x.Step))
	}
	return steps + "; violated: " + strings.Join(all, ", ") + "."
}
