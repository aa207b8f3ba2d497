package exposure

import (
	"context"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/murphi/syntax"
)

// crossResource decides the observer's order between resources, which a check does not require by
// default. It returns nil if the model has one resource, or if the verdict covers that order.
func (t *table) crossResource(ctx context.Context) *report.FaultEffect {
	isOffered := func(p *syntax.Rule) bool {
		return p.Title == words.CrossResource && p.Ann.WhenSeveral != nil && !p.Absent && !p.Uncalled
	}
	if !slices.ContainsFunc(t.check.Model.Properties, isOffered) || slices.Contains(t.check.Properties, words.CrossResource) {
		return nil
	}

	effect := t.firstHarm(ctx, nil, words.CrossResource, []string{"pause"})
	if effect.Outcome == report.Breaks && effect.Property != words.CrossResource { // a step has failed
		effect = undecided.FaultEffect
	}
	effect.Flags = strings.TrimSpace("--property " + words.CrossResource + " " + effect.Flags)
	return &effect
}
