package matrix

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// faultSets says under which faults the protocols are compared. The zero value
// means none, each of a protocol's kinds alone, and all of them together.
type faultSets struct {
	keywords []string // none, default or all
	kinds    []murphi.FaultBudget
}

// A faultSet is the faults of one cell.
type faultSet struct {
	label   string // the same for every protocol
	flag    string // the part of label that the protocol models
	subsets int    // see suite.Check
}

// parseFaults reads a comma-separated list. Each keyword in it is one set of
// faults. The kinds are checked one by one and then together, so that a matrix
// without an UNSAFE cell implies that `check` is SAFE with the same list.
func parseFaults(list string, targets []*column) (faultSets, error) {
	var sets faultSets
	var kinds, modelled []string
	for item := range strings.SplitSeq(strings.ToLower(list), ",") {
		switch item = strings.TrimSpace(item); {
		case list == "" || slices.Contains(sets.keywords, item):
		case item == "none" || item == "default" || item == "all":
			sets.keywords = append(sets.keywords, item)
		default:
			kinds = append(kinds, item)
		}
	}
	if kinds == nil {
		return sets, nil
	}
	parsed, err := murphi.ParseFaultsFor(nil, strings.Join(kinds, ","))
	if err != nil {
		return sets, fmt.Errorf("--faults: %w", err)
	}
	sets.kinds = parsed.List
	for _, t := range targets {
		modelled = append(modelled, t.FaultKinds()...)
	}
	slices.Sort(modelled)
	some := sets.keywords != nil || slices.ContainsFunc(sets.kinds, func(f murphi.FaultBudget) bool { return slices.Contains(modelled, f.Kind) })
	for _, f := range sets.kinds {
		switch {
		case slices.Contains(modelled, f.Kind):
		case slices.Contains(murphi.FaultKinds, f.Kind) && some: // the cells have a caveat
		case slices.Contains(murphi.FaultKinds, f.Kind):
			return sets, fmt.Errorf("--faults: none of these protocols models %s", f.Kind)
		default:
			return sets, fmt.Errorf("--faults: for these protocols, %w", phrase.UnknownFault(f.Kind, phrase.Unknown("fault", f.Kind, slices.Compact(modelled))))
		}
	}
	return sets, nil
}

// unlimited returns a list of faults without its budgets.
func unlimited(list string) string {
	set, _ := murphi.ParseFaultsFor(nil, list) // parsed before
	for i, f := range set.List {
		if f.Max != 0 {
			set.List[i].Max = murphi.Unbounded
		}
	}
	return set.String()
}

// listed returns the kinds as --faults takes them.
func (s faultSets) listed() string {
	return murphi.FaultSet{Mode: murphi.FaultsListed, List: s.kinds}.String()
}

// of returns the sets that apply to a protocol with these fault kinds.
func (s faultSets) of(kinds []string) []faultSet {
	var requested, modelled []string
	for _, f := range s.kinds {
		requested = append(requested, f.String())
		if slices.Contains(kinds, f.Kind) {
			modelled = append(modelled, f.String())
		}
	}
	alone := slices.Concat(s.keywords, modelled)
	if s.keywords == nil && s.kinds == nil {
		alone = slices.Concat([]string{"none"}, kinds)
	}
	var sets []faultSet
	for _, name := range alone {
		sets = append(sets, faultSet{name, name, 0})
	}
	if s.keywords == nil && s.kinds == nil {
		sets = append(sets, faultSet{"all", "all", len(sets)})
	}
	if len(requested) > 1 && len(modelled) > 0 {
		sets = append(sets, faultSet{strings.Join(requested, ","), strings.Join(modelled, ","), len(modelled)})
	}
	return sets
}

// widest returns the index of the set that has the most faults of a Go model, whose default is all.
func widest(sets []faultSet) int {
	hasAll := func(set faultSet) bool { return set.flag == "all" || set.flag == "default" }
	if i := slices.IndexFunc(sets, hasAll); i >= 0 {
		return i
	}
	return len(sets) - 1 // the listed kinds together come last
}

// missing returns the kinds that a row of the table stands for, and that a
// protocol does not model. "all" stands for every kind that another one models.
func missing(label string, protocol *column, params map[string]string, all []*column) []string {
	var kinds []string
	set, _ := murphi.ParseFaultsFor(nil, label) // parsed before
	for _, f := range set.List {
		kinds = append(kinds, f.Kind)
	}
	own := protocol.FaultKindsWith(params)
	if set.Mode == murphi.FaultsAll {
		if protocol.goModel == nil {
			own = append(own, protocol.Peek().FaultKinds()...) // the check itself says if one never fires
		}
		for _, t := range all {
			kinds = append(kinds, slices.DeleteFunc(t.FaultKinds(), t.Exempts)...)
		}
	}
	slices.Sort(kinds)
	return slices.DeleteFunc(slices.Compact(kinds), func(kind string) bool { return slices.Contains(own, kind) })
}
