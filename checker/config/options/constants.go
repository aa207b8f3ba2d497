package options

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

// followCode drops the settings that are only on the way to another one, and those that a line selector leaves out.
func (v *view) followCode() {
	v.selectLocks()
	v.dropMissingLeases()
	v.dropOtherLibraries()
	v.dropConstants()
	v.followVariables()
	v.dropUnusedLeases()
	v.dropUnselectedLines()
}

// drop removes settings. The function sees all of them in v.kept.
func (v *view) drop(unused func(candidate) bool) {
	v.kept = slices.DeleteFunc(slices.Clone(v.kept), unused)
}

// where returns the distinct values that meet a condition.
func (v *view) where(meets func(candidate) bool) []candidate {
	return distinct(filter(v.kept, meets))
}

func hasOption(all []candidate, o *specs.Option) bool {
	return slices.ContainsFunc(all, func(c candidate) bool { return c.option == o })
}

// dropConstants keeps the use of a constant and not its declaration, which may be in
// another unit: LOCK_DURATION is 30 in "lockDuration: LOCK_DURATION * 1000".
func (v *view) dropConstants() {
	type use struct {
		key    *configfile.Key
		option string
	}
	used := map[use]bool{}
	for _, c := range slices.Concat(v.named, v.ignored) {
		_, isSelected := v.leases[c.Key]
		isLeftOut := v.selection.excludes(c.located) || c.in.ignored[c.Key]
		constantStandsForIt := c.byCall && !isSelected && !isLeftOut
		if constantStandsForIt || v.noLeases[c.Key] { // in the latter case, a lock may get its constant too
			continue
		}
		for _, key := range c.uses() {
			used[use{key, c.option.Name}] = true
		}
	}

	// The name of a flag stands on one line with the variable or the option that gets its value.
	type line struct {
		report.Place
		option string
	}
	passedOn := map[line]bool{}
	for _, c := range slices.Concat(v.named, v.ignored) {
		if c.Receiver != configfile.FromOutside && c.Kind == configfile.Fallback {
			passedOn[line{c.at(), c.option.Name}] = true
		}
	}
	for s := range settingsIn(v.files) {
		for _, o := range v.wanted {
			if s.Kind == configfile.Fallback && used[use{s.Key, o.Name}] {
				passedOn[line{s.at(), o.Name}] = true
			}
		}
	}
	isOnTheWay := func(c candidate) bool {
		return used[use{c.Key, c.option.Name}] || c.Receiver == configfile.FromOutside && passedOn[line{c.at(), c.option.Name}]
	}
	v.outside = slices.DeleteFunc(v.outside, isOnTheWay)
	v.drop(isOnTheWay)
}

// followVariables handles a variable that is no constant, such as a parameter, but has the option's name. Its
// uses get each value that the file gives it.
func (v *view) followVariables() {
	type variable struct {
		in     *file
		option *specs.Option
		name   string
	}
	values := map[variable][]candidate{}
	for _, c := range v.kept {
		id := variable{c.in, c.option, c.Key.Name}
		hasKnownValue := c.in.Code && c.certain && !c.byCall && c.Kind <= configfile.Fallback && c.Binding != configfile.Shadowed
		if hasKnownValue && len(values[id]) <= maxValues {
			values[id] = append(values[id], c)
		}
	}

	var followed []candidate
	isUsed := map[*configfile.Key]bool{}
	for _, c := range v.kept {
		hasOtherUnit := func(d candidate) bool { return d.unit != "" && d.unit != cmp.Or(c.unit, c.option.Unit) }
		own := slices.DeleteFunc(slices.Clone(values[variable{c.in, c.option, c.Variable}]), hasOtherUnit)
		if c.Kind != configfile.Computed || len(own) == 0 {
			followed = append(followed, c)
			continue
		}
		v.note(c, "", fmt.Sprintf("%s: %s is a variable. The result assumes that it has the value that the file gives it.", c.place(), c.Variable))
		for _, d := range own {
			d.usedAt, isUsed[d.Key] = c.Setting, d.Receiver != ""
			followed = append(followed, d)
		}
		if _, isLease := v.leases[c.Key]; isLease {
			v.leases[c.Key] = own[0]
		}
	}
	v.kept = slices.DeleteFunc(followed, func(c candidate) bool { return c.usedAt == nil && isUsed[c.Key] })
}

// unusedConstants handles a constant that is left over after its option was deleted.
// In a file of only constants, such as Django's settings, other code uses them.
func (v *view) unusedConstants() []candidate {
	isPassed := func(c candidate) bool { return c.in.Code && c.Binding == configfile.Undeclared }
	passes := setOf(filter(v.kept, isPassed), candidate.file)
	used := v.where(func(c candidate) bool { return c.Binding < configfile.Unused })
	return filter(v.kept, func(c candidate) bool {
		unused := c.Binding == configfile.Unreachable || c.Binding == configfile.Unused && passes[c.in]
		return unused && !hasOption(used, c.option) && !v.isReplaced(c) && !v.isDefault(c) && !v.isChosen(c)
	})
}

// dropUnselectedLines keeps a selected line with its part, and drops the other values of its options with theirs.
func (v *view) dropUnselectedLines() {
	picked := filter(v.kept, v.selection.hasLine)
	if picked == nil {
		return
	}
	isRival := func(c candidate) bool { return !v.selection.hasLine(c) && hasSubject(picked, subjectOf(c)) }
	chosen, rivals := setOf(picked, v.idOf), setOf(filter(v.kept, isRival), v.idOf)
	v.leaveOut(func(c candidate) bool { return isRival(c) || rivals[v.idOf(c)] && !chosen[v.idOf(c)] })
}

// leaveOut drops settings that the user has not selected.
func (v *view) leaveOut(isOutside func(candidate) bool) {
	v.outside = append(v.outside, filter(v.kept, isOutside)...)
	v.drop(isOutside)
}
