package describe

import (
	"fmt"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// Stops says whether a repair prevents a violation.
type Stops uint8

// The outcomes of checking a repair. StopsPerhaps means that a limit came first.
const (
	StopsPerhaps Stops = iota
	StopsIt
	StopsNot
)

// Remedy describes a repair and its effect on the violated property.
func Remedy(m report.Remedy, property string) (Stops, string) {
	return remedy(m, property, "SAFE")
}

// SafeRepair is the verdict of a repair's search. For a user's model, a check would also try another job and a third client.
func SafeRepair(r *report.Report) string {
	if r.Library {
		return "SAFE"
	}
	return "SAFE for the same clients and job"
}

func remedy(m report.Remedy, property, safe string) (Stops, string) {
	text := m.Flags
	if m.Title != "" {
		text += ": " + m.Title
	}
	switch {
	case m.Verdict == checker.Safe:
		return StopsIt, fmt.Sprintf("%s (re-checked: %s, %s states)", text, safe, report.Number(m.States))
	case m.NeedsFault:
		return StopsIt, fmt.Sprintf("%s (re-checked: %s holds without faults; a fault still violates it)", text, property)
	case m.Property == checker.Violated:
		return StopsNot, fmt.Sprintf("%s (still UNSAFE, %s)", text, prose.Plural(m.Steps, "step"))
	case m.Property == checker.Holds && len(m.Others) == 0:
		return StopsIt, fmt.Sprintf("%s (re-checked: %s holds; the other properties are undecided)", text, property)
	case m.Property == checker.Holds:
		return StopsIt, fmt.Sprintf("%s (re-checked: %s holds; but %s %s violated)", text, property,
			strings.Join(m.Others, ", "), prose.Verb(len(m.Others), "is", "are"))
	case m.States == 0:
		return StopsPerhaps, text + " (not checked)"
	case len(m.Others) > 0:
		return StopsPerhaps, fmt.Sprintf("%s (%s not decided; violated: %s)", text, property, strings.Join(m.Others, ", "))
	}
	return StopsPerhaps, fmt.Sprintf("%s (no violation in %s states, not decided)", text, report.Number(m.States))
}

// Remedies groups the repairs by whether they prevent the violation of a property. It omits the undecided
// ones, which tell a reader nothing.
func Remedies(r *report.Report, property string) Facts {
	groups := map[Stops][]string{}
	for _, m := range r.Remedies {
		if m.Flags == "--faults none" { // it shows that a fault is to blame, but nobody can deploy it
			continue
		}
		m.Flags = Spell(r, m.Flags)
		stops, text := remedy(m, property, SafeRepair(r))
		groups[stops] = append(groups[stops], text)
	}
	return Facts{}.
		With("Would stop:", groups[StopsIt]...).
		With("Instead:", counterfactualText(r)).
		With("Would not:", groups[StopsNot]...)
}

// counterfactualText says where the schedule diverges under a repair, if it does.
func counterfactualText(r *report.Report) string {
	c, q := r.Counterfactual, r.Paced(r.Violation())
	if c == nil || q == nil || c.Divergence() == len(c.Steps) {
		return ""
	}
	i := c.Divergence()
	now := impossibleStep(&q.Trace.Steps[i], &c.Steps[i])
	if c.Steps[i].Step != nil {
		now = strings.TrimRight(c.Steps[i].Step.Say, ". ")
	}
	return fmt.Sprintf("with %s the same schedule diverges at step %d: %s", Spell(r, c.Flags), i+1, now)
}

// impossibleStep says that a repair rules a step out.
func impossibleStep(was *checker.Step, now *report.Altered) string {
	if text := scene.Sentence(was); text != "" {
		return "it is impossible that " + text
	}
	return "this step is impossible: " + now.Reason
}

// CounterfactualTitle introduces the schedule under a repair.
func CounterfactualTitle(c *report.Counterfactual) string {
	text := "The same schedule with " + c.Flags
	if c.Title != "" {
		text += ": " + c.Title
	}
	return text
}

// SameSteps says that a range of steps is unchanged under a repair.
func SameSteps(from, to int) string {
	return prose.Noun(to-from+1, "Step") + " " + prose.Range(strconv.Itoa(from), strconv.Itoa(to)) + " as above."
}
