package options

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

// leastCount is the shortest list that is taken to be complete. A shorter one names a load
// balancer, or only the first servers to ask.
const leastCount = 3

// count sets an option to the length of the longest of its [specs.CountedList] in the files.
// A setting that leaves the number open gets a caveat.
func (v *view) count(o specs.Option) {
	var longest, open candidate
	most := 0
	for _, c := range v.listings(*o.Counts) {
		if n := listLength(c); n < leastCount || !c.key.endsWith(o.Counts.Under, o.Counts.List) {
			open = c
		} else if n > most {
			longest, most = c, n
		}
	}
	if open.Setting != nil {
		text := fmt.Sprintf("%s: %s does not show how many addresses there are, and more of them can be unsafe.", open.place(), open.path())
		v.addCaveatWithFix(report.CaveatAssumed, text, "Give their number with --"+o.Name+".")
	}
	// Beside an open number, a short list must not remove the margin that a recommendation keeps for it.
	if value := strconv.Itoa(most); most > 0 && (open.Setting == nil || most > leastCount) {
		flags, _, err := meaning(o, value)
		if err != nil {
			flags = map[string]string{o.Flag: value + o.Unit} // more than a flag takes
		}
		origin := fmt.Sprintf("%s: %s, with %d addresses,", longest.place(), longest.path(), most)
		maps.Copy(v.implied, flags)
		v.readFiles[longest.in] = true
		v.record(origin, o, value, flags, nil)
	}
}

// listings returns the settings in effect that are such a list, or take its place.
func (v *view) listings(l specs.CountedList) (all []candidate) {
	for c := range v.candidates {
		isKey := func(name string) bool { return c.key.endsWith(l.Under, name) }
		isListing := isKey(l.List) || slices.ContainsFunc(l.Instead, isKey)
		hasValue := c.Kind != configfile.Mention && !c.Null && !c.Empty
		if !isListing || !hasValue || len(all) == maxValues || !v.includes(c) {
			continue
		}
		all = slices.DeleteFunc(all, func(old candidate) bool {
			sameKey := old.Address.String() == c.Address.String() && old.Part.SameResource(c.Part)
			if old.in == c.in { // Compose's NAME=VALUE comes as a name, and then with its value
				return sameKey && old.Line == c.Line && old.Kind == configfile.Collection
			}
			return sameKey && c.Part.Kind == "" && c.in.overlays(old.in)
		})
		all = append(all, c)
	}
	return all
}

// endsWith reports whether the key ends in one of some sections and then a name.
func (k key) endsWith(sections []string, name string) bool {
	words := strings.Split(name, "_")
	start := len(k.words) - len(words)
	return start > 0 && slices.Equal(k.words[start:], words) && slices.Contains(sections, k.words[start-1])
}

// listLength counts the items of a list, or of a string that separates them with commas. It
// returns 0 if they cannot be counted.
func listLength(c candidate) int {
	if c.Kind != configfile.Literal {
		return c.Items
	}
	items := strings.Split(c.Value, ",")
	if slices.ContainsFunc(items, func(item string) bool { return len(strings.Fields(item)) != 1 }) {
		return 0
	}
	return len(items)
}
