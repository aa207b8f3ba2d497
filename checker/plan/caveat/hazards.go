package caveat

import (
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
)

// userHazards splits the hazards of a user's model by whether a complete search reached them.
func (c check) userHazards(res *checker.Result) (reached, missed []*syntax.Rule) {
	if c.Library {
		return nil, nil
	}
	for _, r := range c.Model.Properties {
		i := slices.IndexFunc(res.Covers, func(q checker.CoverResult) bool { return q.Name == r.Title })
		if !r.Ann.Hazard || r.SwitchedOff() || i < 0 {
			continue
		}
		if res.Covers[i].Reached {
			reached = append(reached, r)
		} else {
			missed = append(missed, r)
		}
	}
	return reached, missed
}

// reachedHazards returns the sorted titles of the hazards that the search of a user's model reached.
// A baseline stores them, so that its gate fails if an edit to the model makes one unreachable.
func (c check) reachedHazards(res *checker.Result) (titles []string) {
	reached, _ := c.userHazards(res)
	for _, r := range reached {
		titles = append(titles, r.Title)
	}
	slices.Sort(titles)
	return titles
}

// unreachableHazards warns of the user's own hazards that none of the model's faults reaches, as
// when a paused client's lease never expires. Only an untimed check of all faults can show that:
// a crash alone, or a pause that is shorter than the lease, is not meant to reach one.
func (c check) unreachableHazards(res *checker.Result) (all report.CaveatList) {
	if _, disabled := c.Faults(); len(disabled) > 0 {
		return nil
	}
	for _, hazard := range c.missedOwnHazards(res) {
		all = append(all, c.unreachable(hazard))
	}
	return all
}

// missedOwnHazards returns the user's own hazards that an untimed check with a fault and a rival has missed.
func (c check) missedOwnHazards(res *checker.Result) []*syntax.Rule {
	if c.Request.Timed || !c.challenged(res) || c.clients() == 1 {
		return nil
	}
	_, missed := c.userHazards(res)
	// The library's are for all locks, and some locks prevent them.
	return slices.DeleteFunc(missed, func(r *syntax.Rule) bool { return c.inLibrary(r.Start) })
}

func (c check) unreachable(hazard *syntax.Rule) report.Caveat {
	problem := fmt.Sprintf("no fault led to the hazard %q (%s).", hazard.Title, c.line(hazard.Start))
	const fix = "Check the rules that should lead to it, or remove the cover if your lock prevents it."
	warning := aboutRule(report.CaveatUntested, hazard, problem, fix)
	warning.ID = "hazard " + hazard.Title
	return warning
}
