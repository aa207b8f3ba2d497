package baseline

import (
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// A baseline stores the properties that hold in a check. Its gate fails if one of them is later
// violated, deleted or made constant, even if the verdict stays the same.

// Watched returns those of today's properties that held when the check was stored, or that have no name
// and may have held at another position.
func (c Check) Watched(today []string) (watched []string) {
	stored := c.decode(today)
	for _, property := range today {
		if stored.has(upholds, property) || stored.mayHaveMoved(property, today) {
			watched = append(watched, property)
		}
	}
	return watched
}

// Mentions reports whether the check has stored anything about one of today's properties.
func (c Check) Mentions(property string, today []string) bool {
	stored := c.decode(today)
	return stored.outcome.harm == property || stored.has(upholds, property) || stored.mayHaveMoved(property, today)
}

// positionalName matches what a property without a name is called. A new line or another folder
// changes that, so a baseline compares only how many of each kind hold.
var positionalName = regexp.MustCompile(`^(?:(assert) at .+:|(invariant|liveness) )\d+$`)

// unnamedKind returns "assert", "invariant" or "liveness", or "" for a property that has a name.
func unnamedKind(property string) string {
	match := positionalName.FindStringSubmatch(property)
	if match == nil {
		return ""
	}
	return match[1] + match[2]
}

// unnamedLike returns the upheld properties of the same kind as an unnamed one, or nil for one with a name.
func (r *record) unnamedLike(property string) []string {
	kind := unnamedKind(property)
	if kind == "" {
		return nil
	}
	return slices.DeleteFunc(r.names(upholds), func(name string) bool { return unnamedKind(name) != kind })
}

func (r *record) mayHaveMoved(property string, today []string) bool {
	return slices.ContainsFunc(r.unnamedLike(property), func(name string) bool { return !slices.Contains(today, name) })
}

// isUsersMurphi reports whether lockcheck has searched the model for constant invariants.
func isUsersMurphi(r *report.Report) bool { return !r.Library && !r.GoModel }

// recordProperties sets Holds to those of the holding properties that could have failed.
func (c *Check) recordProperties(check *report.Compared, holding []string) {
	var constant []string
	if isUsersMurphi(check.Report) {
		constant = check.ConstantInvariants()
		c.Constant = new(strings.Join(constant, ","))
	}

	holding = slices.DeleteFunc(slices.Clone(holding), func(name string) bool { return slices.Contains(constant, name) })
	slices.Sort(holding)
	c.Holds = strings.Join(slices.Compact(holding), ",")
}

func holdingProperties(res *checker.Result) (names []string) {
	for _, property := range res.Properties {
		if property.Decision == checker.Holds {
			names = append(names, property.Name)
		}
	}
	return names
}

// leavesUndecided reports whether a result does not decide a property that held when the check was stored.
func (r *record) leavesUndecided(res *checker.Result) bool {
	return slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool {
		return p.Decision == checker.Undecided && r.has(upholds, p.Name)
	})
}

// cannotConfirm says why a check could not have violated an invariant that held when it was stored, or returns "".
func cannotConfirm(c *report.Compared, stored *record) string {
	for _, invariant := range c.ConstantInvariants() {
		if stored.has(upholds, invariant) && c.Wanted.IsEssential(invariant) {
			return "no rule can violate " + invariant
		}
	}
	return ""
}
