package options

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Files may configure several components, such as a controller and a webhook. Where both set
// an option, different values conflict. This file handles the option that only one of them
// sets, because the other then runs with the default.

// A configuration is the settings of one component, or of one section in it.
type configuration struct {
	site
	settings []candidate // the first of each option
	// witness shows that a component without settings runs the lock too, as twin does.
	witness, twin *candidate
}

func subjectOf(c candidate) string { return cmp.Or(c.option.Flag, c.option.Name) }

// get returns the configuration's own setting of c's option.
func (g *configuration) get(c candidate) candidate {
	for _, d := range g.settings {
		if subjectOf(d) == subjectOf(c) {
			return d
		}
	}
	return candidate{}
}

func (g *configuration) has(c candidate) bool { return g.get(c).Setting != nil }

func configurations[K comparable](v *view, settings []candidate, id func(site) K) (all []*configuration) {
	byID := map[K]*configuration{}
	for _, c := range settings {
		s := v.site(c)
		g := byID[id(s)]
		if g == nil {
			g = &configuration{site: s}
			byID[id(s)], all = g, append(all, g)
		}
		g.external = g.external && s.external
		if !g.has(c) {
			g.settings = append(g.settings, c)
		}
	}
	return all
}

// effective returns the kept settings whose values matter to the result.
func (v *view) effective() []candidate {
	return slices.DeleteFunc(slices.Clone(v.kept), func(c candidate) bool { return len(flagsOf(*c.option)) == 0 && !c.option.Loop })
}

func (v *view) components() []*configuration {
	return configurations(v, v.effective(), func(s site) component { return s.component })
}

// A gap is the options that one configuration lacks, and others set.
type gap struct {
	missing []candidate
	// set is the first of them, and witness shows that lacking would have it too.
	set, witness   candidate
	owner, lacking *configuration
}

// gaps returns the ways in which the kept settings are not one complete configuration.
func (v *view) gaps() []gap {
	components := v.components()
	all := slices.Concat(components, v.bareComponents(components))
	gaps := v.findGaps(all, func(_, _ *configuration) bool { return true }, site.passesTo)
	type section struct {
		component
		section, prefix string
	}
	sections := configurations(v, v.effective(), func(s site) section { return section{s.component, s.section, s.prefix} })
	return append(gaps, v.findGaps(sections, func(lacking, owner *configuration) bool {
		// An argument may complete a section, and a longer key may repeat an exact one.
		repeats := lacking.prefix != "" && owner.prefix == "" && !slices.ContainsFunc(lacking.settings, func(c candidate) bool { return !owner.has(c) })
		return lacking.component == owner.component && !repeats && (lacking.section == owner.section || !lacking.external && !owner.external)
	}, func(s, t site) bool { return s.global && s.component != t.component })...)
}

// findGaps looks for the options that one configuration sets and a comparable one lacks.
func (v *view) findGaps(all []*configuration, compares func(lacking, owner *configuration) bool, passes func(from, to site) bool) (gaps []gap) {
	index := map[*configuration]int{}
	for _, option := range v.firstOfEachOption() {
		owners := slices.DeleteFunc(slices.Clone(all), func(g *configuration) bool { return !g.has(option) })
		// All give it one value, so a few owners stand for the rest.
		owners = owners[:min(len(owners), maxValues)]
		if len(owners) == 0 || v.isDefault(option) || slices.ContainsFunc(owners, func(g *configuration) bool { return v.selection.hasLine(g.get(option)) }) {
			continue
		}
		for _, lacking := range all {
			if lacking.template || lacking.has(option) || slices.ContainsFunc(owners, func(g *configuration) bool { return passes(g.site, lacking.site) }) {
				continue
			}
			for _, owner := range owners {
				if !compares(lacking, owner) || passes(lacking.site, owner.site) {
					continue
				}
				if witness, ok := v.needs(lacking, owner, owner.get(option)); ok {
					if _, known := index[lacking]; !known {
						index[lacking] = len(gaps)
						gaps = append(gaps, gap{set: owner.get(option), witness: witness, owner: owner, lacking: lacking})
					}
					gaps[index[lacking]].missing = append(gaps[index[lacking]].missing, option)
					break
				}
			}
		}
	}
	return gaps
}

func (v *view) firstOfEachOption() []candidate {
	var g configuration
	for _, c := range v.kept {
		if !g.has(c) && !v.isGiven(*c.option) {
			g.settings = append(g.settings, c)
		}
	}
	return g.settings
}

// needs returns the setting which shows that a configuration would have c's option itself.
func (v *view) needs(lacking, owner *configuration, c candidate) (candidate, bool) {
	if lacking.witness != nil {
		return *lacking.witness, v.site(*lacking.twin).component == owner.component
	}
	eitherHasHolder := lacking.holder != nil || owner.holder != nil
	bothHaveHolders := lacking.holder != nil && owner.holder != nil
	sameHolder := bothHaveHolders && lacking.holder.Name != "" && lacking.holder.Name == owner.holder.Name
	if eitherHasHolder && !sameHolder {
		return c, false // in code, only two uses of one type or function are comparable
	}
	for _, d := range lacking.settings {
		sameKind := (d.option.Beside == nil) == (c.option.Beside == nil) && (d.option.PerJob == nil) == (c.option.PerJob == nil)
		siblings := !c.in.Code && staysTogether(c.option) && staysTogether(d.option)
		if sameKind && owner.has(d) {
			return d, true
		}
		if siblings && !v.isGiven(*d.option) && !v.selection.hasLine(d) && !v.selection.joins(c, d) {
			return d, true
		}
	}
	return c, false
}

// isDefault reports whether a setting changes nothing.
func (v *view) isDefault(c candidate) bool {
	m := c.meaning()
	for flag, value := range m.flags {
		if !sameValue(value, cmp.Or(v.Preset[flag], v.defaults[flag])) {
			return false
		}
	}
	return c.isValid() && !c.option.Loop && len(m.implied) == 0
}

// indexComponents returns the first setting of each component, also by the name of its section.
func indexComponents(all []*configuration) (byComponent map[component]*candidate, bySection map[string]*candidate) {
	byComponent, bySection = map[component]*candidate{}, map[string]*candidate{}
	for _, g := range all {
		c := &g.settings[0]
		byComponent[g.component], bySection[strings.Join(c.Key.Parent.Path(1), "")] = c, c
	}
	return byComponent, bySection
}

// emptySections returns the components that have nothing in a section in which another has options.
func (v *view) emptySections(known map[component]*candidate, sections map[string]*candidate) (all []*configuration) {
	for s := range settingsIn(v.files) {
		twin := sections[s.Key.Name]
		hasOptionsElsewhere := twin != nil && staysTogether(twin.option)
		if s.Empty && hasOptionsElsewhere && concernsLock(*twin.option, s.Key.Name) {
			c := candidate{located: s, match: match{option: twin.option, keys: 1}}
			if at := v.site(c); known[at.component] == nil && v.includes(c) {
				all = append(all, &configuration{site: at, witness: &c, twin: twin})
			}
		}
	}
	return all
}

// bareComponents returns the components that run the lock and set none of its options: one
// with a section of the same name that turns it on or was emptied, or a service with the same
// image and command.
func (v *view) bareComponents(others []*configuration) (all []*configuration) {
	known, sections := indexComponents(others)
	for _, c := range v.otherSwitches {
		if s, twin := v.site(c), sections[strings.Join(c.Key.Parent.Path(1), "")]; known[s.component] == nil && twin != nil && c.isValid() {
			all = append(all, &configuration{site: s, witness: &c, twin: twin})
		}
	}
	all = append(all, v.emptySections(known, sections)...)
	var bare []candidate
	programs := map[string]*candidate{}
	for s := range settingsIn(v.files) {
		if s.Program != "" {
			if twin := known[component{path: s.Address.Name + " "}]; twin != nil {
				programs[s.Program] = twin
			} else {
				bare = append(bare, candidate{located: s})
			}
		}
	}
	for _, c := range bare {
		if twin := programs[c.Program]; twin != nil && v.includes(c) && !slices.ContainsFunc(v.outside, func(d candidate) bool { return d.Address.Within(c.Address) }) {
			all = append(all, &configuration{site: site{component: component{path: c.Address.Name + " "}}, witness: &c, twin: twin})
		}
	}
	return all
}

func (v *view) doubtGaps() {
	gaps := v.gaps()
	for _, g := range gaps[:min(len(gaps), maxValues)] {
		d := v.pinnable(g.describe())
		var alone []string
		if g.owner.component != g.lacking.component {
			alone = v.choose(g.set, []candidate{g.witness})
		}
		d.Answer = cmp.Or(checkAlone("the one that sets "+g.set.keyName(), alone), giveValues(g.missing...))
		d.lost, d.Remedy = g.missing, "set it in both"
		v.addDoubt(d)
	}
}

// describe returns the setting that is in doubt, and a clause about it.
func (g gap) describe() (candidate, string) {
	c, witness, owner, lacking := g.set, g.witness, g.owner, g.lacking
	sameSection := owner.component == lacking.component && owner.section == lacking.section
	disjoint := lacking.witness == nil && !owner.has(witness)
	witnessIsLonger := sameSection && owner.prefix == ""
	witnessIsLone := !sameSection && len(lacking.settings) < len(owner.settings)
	if disjoint && (witnessIsLonger || witnessIsLone) { // such a key is the doubtful one
		c, witness = witness, c
		owner, lacking = lacking, owner
	}
	other := witness.place() + ": " + witness.path()
	problem := "is not set beside " + other + ", where the default may apply"
	if witness.option == nil {
		problem = "is not set for " + other + ", which runs the same program"
	} else if lacking.witness == nil && sameSection && lacking.prefix == "" {
		problem = fmt.Sprintf("only ends like %s, which is not set beside %s", c.name, other)
	}
	return c, c.path() + c.shown() + " " + problem
}
