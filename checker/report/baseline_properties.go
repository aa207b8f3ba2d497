package report

import (
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
)

// A baseline stores the properties that hold in a check. Its gate fails if one of them is later
// violated, deleted or made constant, even if the verdict stays the same.

// Upholds reports whether a property held when the check was stored.
func (c BaselineCheck) Upholds(property string) bool { return listHas(c.Holds, property) }

func (c BaselineCheck) hasConstant(invariant string) bool {
	return c.Constant != nil && listHas(*c.Constant, invariant)
}

// listHas searches a comma-separated list without splitting it, because a name may contain a comma.
func listHas(list, name string) bool { return strings.Contains(","+list+",", ","+name+",") }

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
func (c BaselineCheck) unnamedLike(property string) []string {
	kind := unnamedKind(property)
	if kind == "" {
		return nil
	}
	return slices.DeleteFunc(strings.Split(c.Holds, ","), func(name string) bool { return unnamedKind(name) != kind })
}

// MayHaveMoved reports whether an unnamed property could be an upheld one that is missing among today's.
func (c BaselineCheck) MayHaveMoved(property string, today []string) bool {
	return slices.ContainsFunc(c.unnamedLike(property), func(name string) bool { return !slices.Contains(today, name) })
}

// isUsersMurphi reports whether lockcheck has searched the model for constant invariants.
func (r *Report) isUsersMurphi() bool { return !r.Library && !r.GoModel }

// recordProperties sets Holds to those of the holding properties that could have failed.
func (c *BaselineCheck) recordProperties(check *Compared, holding []string) {
	if check.Report.isUsersMurphi() {
		c.Constant = new(strings.Join(check.constantInvariants(), ","))
	}

	holding = slices.DeleteFunc(slices.Clone(holding), func(name string) bool { return name == "" || c.hasConstant(name) })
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
func (c BaselineCheck) leavesUndecided(res *checker.Result) bool {
	return slices.ContainsFunc(res.Properties, func(p checker.PropertyResult) bool {
		return p.Decision == checker.Undecided && c.Upholds(p.Name)
	})
}

// hadOnlyRealInvariants reports whether everything in Holds is known to have been able to fail. Older
// baselines lack Constant. But those that record hazards also mark a constant invariant as vacuous.
func (c BaselineCheck) hadOnlyRealInvariants() bool {
	return c.Constant != nil || c.Reaches != "" && !strings.Contains(c.Cell, vacuousMark)
}

// lostProperties returns the stored properties that c does not uphold, split by whether they have become constant.
func (c BaselineCheck) lostProperties(stored BaselineCheck) (constant, others []string) {
	for name := range strings.SplitSeq(stored.Holds, ",") {
		onlyMoved := unnamedKind(name) != "" && len(c.unnamedLike(name)) >= len(stored.unnamedLike(name))
		switch {
		case name == "" || c.Upholds(name) || onlyMoved:
		case !c.hasConstant(name):
			others = append(others, name)
		case stored.hadOnlyRealInvariants():
			constant = append(constant, name)
		}
	}
	return constant, others
}

// describeLostProperties continues the text of a cell with the stored properties that it has lost, or returns "".
func (c BaselineCheck) describeLostProperties(stored BaselineCheck) string {
	constant, others := c.lostProperties(stored)
	switch {
	case others != nil && c.Verdict == checker.Safe.String():
		return " without checking " + phrase.And(others)
	case others != nil:
		return " and no longer upholds " + phrase.And(others)
	case constant != nil:
		return ", but no rule can violate " + phrase.Or(constant)
	}
	return ""
}

// diffProperties returns an error for each stored property that a suite's check no longer tests. One
// that is now violated is left to the comparison of the counterexamples.
func diffProperties(stored BaselineCheck, k *Compared) (all []Difference) {
	now := storedCheck(k)
	constant, others := now.lostProperties(stored)
	if stored.Constant == nil && stored.hadOnlyRealInvariants() { // that suite's baseline did not list them
		constant = k.constantInvariants()
	}

	add := func(name, got string) {
		all = append(all, Difference{Severity: Error, From: "baseline", Kind: "property", Name: name, Want: "tested", Got: got})
	}
	for _, name := range constant {
		add(name, "constant")
	}

	var checked []string
	for _, property := range k.Report.Result.Properties {
		checked = append(checked, property.Name)
	}
	for _, name := range others {
		if !listHas(strings.Join(checked, ","), name) {
			add(name, "not checked")
		}
	}
	return all
}
