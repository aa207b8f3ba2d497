package options

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// A part is checked with each value that it has. For an option that it lacks, it is checked with the
// default, and with the value of every other part. This file lists those readings.

// Values are the settings of one check.
type Values struct{ Flags, LoopOptions map[string]string }

// A Reading is one set of values with which a part of the files may run.
type Reading struct {
	Values

	part     *part
	settings []candidate
	effect   effect
	lacking  []candidate // for each option that the part lacks, another part's setting of it
	kind     readingKind
	lender   *part   // of a borrowed one
	sharers  []*part // the parts whose shared values it has
}

type readingKind string

// A gate's pin has the name of the kind that it rules out.
const (
	ownValues    readingKind = ""
	withDefault  readingKind = "with the default"
	withBorrowed readingKind = "with another part's value"
)

// An effect is what some settings add to a request.
type effect struct {
	flags, implied, loop map[string]string
	without              []string // the flags of the request that do not reach this lock
}

// maxReadings is the number of different checks that the files may need.
const maxReadings = 3 * maxValues

// isShared reports whether a part has only settings that all locks share, such as the limits of a server.
func (p *part) isShared() bool {
	return p.lock == nil && p.settings != nil && !slices.ContainsFunc(p.settings, func(c candidate) bool { return c.option.Shared == "" })
}

// isDefaultSetting reports whether a setting applies to each job or call that has no value of its own.
func (v *view) isDefaultSetting(c candidate) bool {
	isDefaultOption := func(call *specs.Call) bool { return call.IsOf(v.product) && call.DefaultOption == c.option.Name }
	return c.job == jobDefault || c.option.PerJob == nil && slices.ContainsFunc(specs.Calls(), isDefaultOption)
}

// asksForDefault reports whether a value leaves its flag to another option, as a leaseTime of -1 does.
func (v *view) asksForDefault(c candidate) bool {
	return c.option.Sets != nil && c.isValid() && len(c.meaning().flags) == 0
}

// lockParts returns the parts that are checked. The others only give them values.
func (v *view) lockParts() []*part {
	own := slices.DeleteFunc(slices.Clone(v.parts), func(p *part) bool { return p.isShared() || p.isJobDefault() })
	defaultMayApply := v.mayUseDefault(own)
	locks := slices.DeleteFunc(slices.Clone(v.parts), func(p *part) bool {
		return p.isShared() || p.isJobDefault() && len(own) > 0 && (!defaultMayApply || !p.hasJobsLease())
	})
	if len(locks) == 0 {
		return v.parts
	}
	return locks
}

func (p *part) isJobDefault() bool {
	return p.lock == nil && p.settings != nil && !slices.ContainsFunc(p.settings, func(c candidate) bool { return c.job != jobDefault && c.option.Shared == "" })
}

// hasJobsLease reports whether a part sets the first option that each job has.
func (p *part) hasJobsLease() bool {
	i := slices.IndexFunc(p.view.wanted, func(o specs.Option) bool { return o.PerJob != nil })
	return i >= 0 && p.sets(p.view.wanted[i].Flag)
}

// mayUseDefault is false if the files have jobs, and each has a lease of its own.
func (v *view) mayUseDefault(parts []*part) bool {
	hasLease, hasJobs := map[string]bool{"": true}, false
	for _, p := range parts {
		isJob := p.isJob() || v.selection.matches(p.first().located)
		if isJob && !p.hasJobsLease() {
			return true
		}
		hasLease[p.first().Job], hasJobs = true, hasJobs || isJob
	}
	isOfOtherJob := func(c candidate) bool {
		return !c.in.Code && !hasLease[c.Job] && v.selection.keeps(c) && v.inEffect(c.located)
	}
	return !hasJobs || v.settingsThat(isOfOtherJob) != nil
}

// A lending is what the parts of a view offer to one that lacks an option.
type lending struct {
	*view
	subjects []string
	defaults map[string][]candidate // of jobs and calls, by subject
	sharers  [][]*part              // for each kind of server or other owner, one of the parts with the same values
	lenders  []*part                // one of those with the same values; those of a job or a call are surely its own
}

// valuesOf returns the different values that a part has of a subject.
func (p *part) valuesOf(subject string) []candidate {
	return distinct(slices.DeleteFunc(slices.Clone(p.settings), func(c candidate) bool {
		return subjectOf(c) != subject || p.view.asksForDefault(c) || p.view.problemOf(c) != nil
	}))
}

func (v *view) newLending() *lending {
	l := &lending{view: v, defaults: map[string][]candidate{}}
	for _, c := range flatMapped(v.parts, func(p *part) []candidate { return p.settings }) {
		subject := subjectOf(c)
		l.subjects = appendNew(l.subjects, subject)
		if v.isDefaultSetting(c) && v.problemOf(c) == nil {
			l.defaults[subject] = distinct(append(l.defaults[subject], c))
		}
	}

	different := firsts(slices.DeleteFunc(slices.Clone(v.parts), (*part).isJob), func(p *part) string {
		return fmt.Sprint(p.id.isProcess, v.selection.selectorsOf(p.first()), p.first().Object, mapped(distinct(p.settings), candidate.sighting))
	})
	l.sharers = groupBy(filter(different, (*part).isShared), (*part).owner)
	l.lenders = slices.DeleteFunc(different, (*part).isShared)
	return l
}

// owner returns the [specs.Option.Shared] of a part that has only such options.
func (p *part) owner() string { return p.settings[0].option.Shared }

// withShared returns each reading with the values of each server, queue or other part that all locks share.
func (l *lending) withShared(p *part, readings []*Reading) []*Reading {
	for _, sharers := range l.sharers {
		owner := sharers[0].owner()
		isOwners := func(c candidate) bool { return c.option.Shared == owner }
		if p.isShared() && p.owner() == owner {
			continue
		}

		var extendedReadings []*Reading
		if slices.ContainsFunc(p.settings, isOwners) {
			extendedReadings = slices.Clone(readings)
		}
		for _, r := range atMost(maxReadings+1, readings) {
			for _, sharer := range sharers {
				rest := slices.DeleteFunc(slices.Clone(r.settings), isOwners)
				for _, set := range extended([][]candidate{rest}, mapped(l.subjects, sharer.valuesOf)...) {
					shared := *r
					shared.settings, shared.sharers = set, append(slices.Clip(r.sharers), sharer)
					extendedReadings = append(extendedReadings, &shared)
				}
			}
		}
		readings = extendedReadings
	}
	return readings
}

// choices returns the values of a subject that surely reach a part, or else the parts whose values may.
func (l *lending) choices(p *part, subject string) (sure []candidate, lenders []*part) {
	own := p.valuesOf(subject)
	switch {
	case own != nil:
		return own, nil
	case l.defaults[subject] != nil && (p.lock != nil || p.settings != nil):
		return l.defaults[subject], nil
	case subject == l.main.Flag && (p.lock != nil || p.sets(subject)): // it asks for the default
		return nil, nil
	}

	for _, other := range l.lenders {
		values := slices.DeleteFunc(other.valuesOf(subject), func(c candidate) bool { return l.isReplaced(c) || !hasEffect(*c.option) })
		switch {
		case len(values) == 0:
		case l.joins(p, other, values[0]):
			sure = append(sure, values...)
		case slices.ContainsFunc(values, func(c candidate) bool { return !l.isDefault(c) }):
			lenders = append(lenders, other)
		}
	}
	if sure != nil {
		return distinct(sure), nil
	}
	return nil, lenders
}

// joins reports whether a value of another part surely reaches p: the user has selected both, or the code passes it.
func (v *view) joins(p, other *part, value candidate) bool {
	if p.id.isProcess && other.id.isProcess && p.id.path+fmt.Sprint(p.id.document) != other.id.path+fmt.Sprint(other.id.document) {
		return false
	}
	creation, _ := p.id.holder.(*configfile.Creation)
	isPassed := creation != nil && slices.Contains(creation.Arguments, value.Object)
	return isPassed || v.selection.hasLine(value) || v.selection.joins(p.first(), value) || v.hasSelectedLine() && !p.isJob()
}

// readingsOf returns the readings of a part whose values are known.
func (l *lending) readingsOf(p *part) (all []*Reading) {
	sets := [][]candidate{nil}
	var lenders []*part
	var lacking []candidate
	lent := map[*part][]string{}
	for _, subject := range l.subjects {
		sure, others := l.choices(p, subject)
		sets = extended(sets, sure)
		for _, other := range others {
			lenders, lent[other] = appendNew(lenders, other), append(lent[other], subject)
		}
		if others != nil {
			lacking = append(lacking, others[0].valuesOf(subject)[0])
		}
	}

	add := func(sets [][]candidate, kind readingKind, lender *part) {
		if kind != ownValues && l.isSettled(p.pin(kind)) {
			return
		}
		for _, set := range sets {
			all = append(all, &Reading{part: p, settings: set, lacking: lacking, kind: kind, lender: lender})
		}
	}
	if lacking == nil && (p.settings != nil || p.lock != nil) {
		add(sets, ownValues, nil)
		return all
	}

	add(sets, withDefault, nil)
	for _, lender := range lenders {
		add(extended(sets, mapped(lent[lender], lender.valuesOf)...), withBorrowed, lender)
	}
	// One configuration may also be spread over several parts, each with options of its own.
	if offers := slices.Concat(slices.Collect(maps.Values(lent))...); len(lenders) > 1 && len(offers) == len(lacking) {
		add(mapped(sets, func(set []candidate) []candidate { return slices.Concat(set, lacking) }), withBorrowed, lenders[0])
	}
	return all
}

// extended returns each set with one value from each of some lists. It skips an empty list.
func extended(sets [][]candidate, lists ...[]candidate) [][]candidate {
	for _, values := range filter(lists, func(values []candidate) bool { return len(values) > 0 }) {
		sets = flatMapped(atMost(maxReadings+1, sets), func(set []candidate) [][]candidate {
			return mapped(values, func(c candidate) []candidate { return append(slices.Clip(set), c) })
		})
	}
	return sets
}

func (v *view) effectOf(p *part, settings []candidate) effect {
	e := effect{flags: map[string]string{}, implied: map[string]string{}, loop: map[string]string{}}
	// The flag of a lease that the library ignores is ignored too.
	ignoresFlag := p.lock != nil && p.lock.ignoresLease() && v.given[p.lock.option.Name] != ""
	e.without = filter(v.filledIn, func(flag string) bool { return flag != v.main.Flag && !hasUnknown(settings, flag) })
	if _, isKnown := p.lease(); ignoresFlag || isKnown && slices.Contains(v.filledIn, v.main.Flag) {
		leases := filter(v.wanted, func(o specs.Option) bool { return o.Flag == v.main.Flag })
		e.without = slices.Concat(e.without, []string{v.main.Flag}, flatMapped(leases, v.impliedBy))
	}

	for _, c := range settings {
		m := c.meaning()
		switch {
		case v.isReplaced(c) && !(ignoresFlag && v.setsLease(c)):
			maps.Copy(e.implied, v.stillImplied(c))
		case c.option.Loop && !c.isExact():
			e.loop[c.option.Name] = Unknown
		case c.option.Loop:
			if text, _ := loopValue(*c.option, m.value); text != "" {
				e.loop[c.option.Name] = text
			}
		case c.isValid():
			maps.Copy(e.flags, m.flags)
			maps.Copy(e.implied, v.notGiven(m.implied))
		}
	}
	return e
}

// pin returns the one with which a gate rules out the part's readings of a kind.
func (p *part) pin(kind readingKind) report.Occurrence {
	c := p.first()
	return report.Occurrence{
		File: c.in.name, Key: c.placeKey() + ", " + string(kind) + report.DoubtPlace, Line: c.Line,
		Selected: true, IsDoubt: true, LeavesOut: true, InLayer: c.in.isLayer(),
	}
}

// addReadings lists the readings of all views, and gives the request the first.
func (v *view) addReadings() error {
	effects := map[string]bool{}
	for _, w := range v.views {
		lending := w.newLending()
		for _, p := range w.lockParts() {
			if !p.isKnown() {
				continue
			}
			readings := lending.withShared(p, lending.readingsOf(p))
			for _, r := range readings {
				r.effect = w.effectOf(p, r.settings)
				effects[fmt.Sprint(r.effect)] = true
			}
			if len(effects) > maxReadings || len(v.Readings) > maxValues*maxReadings {
				return p.first().errorf("the files can be read in too many ways; select a part, as FILE#PATH")
			}
			v.Readings = append(v.Readings, readings...)
		}
	}
	if v.Readings == nil {
		return nil
	}

	v.Echo = slices.Insert(v.Echo, 0, describeParts(mapped(v.Readings, func(r *Reading) *part { return r.part })))
	// The shortest lease is the first to expire under its holder, so its figures are the likeliest to hold for all.
	slices.SortStableFunc(v.Readings, func(a, b *Reading) int { return cmp.Compare(v.leaseIn(a), v.leaseIn(b)) })
	v.fromFiles = v.Readings[0].effect
	maps.Copy(v.LoopOptions, v.fromFiles.loop)
	return nil
}

// leaseIn returns the length of a reading's lease. A borrowed one comes after all others.
func (v *view) leaseIn(r *Reading) time.Duration {
	if r.kind == withBorrowed {
		return 1<<63 - 1
	}
	length, _ := time.ParseDuration(cmp.Or(r.effect.flags[v.main.Flag], v.flags[v.main.Flag].value, v.defaultOf(v.main.Flag)))
	return length
}

// completeReadings fills in the values of the readings, once those of the request are final.
func (s *Settings) completeReadings() {
	for _, r := range s.Readings {
		r.Values = Values{s.flagsWithEffect(r.effect), WithChanges(s.LoopOptions, s.fromFiles.loop, r.effect.loop)}
	}
	if s.Readings == nil {
		return
	}

	s.commonSources = s.Sources
	s.Sources = s.sourcesOf(s.Readings[0])
	if len(s.differentReadings()) > 1 {
		s.addEcho(s.Readings[0].Echo())
	}
}

// key is equal for values that give the same check.
func (s *Settings) key(values Values) string {
	flags := map[string]string{}
	for flag, value := range values.Flags {
		if d, err := time.ParseDuration(value); err == nil {
			value = d.String()
		}
		if !sameValue(value, s.defaultOf(flag)) {
			flags[flag] = value
		}
	}
	return fmt.Sprint(flags, values.LoopOptions)
}

// sourcesOf returns the places of all settings that give a reading's values, in whichever part.
func (s *Settings) sourcesOf(chosen *Reading) (all []report.Source) {
	id := fmt.Sprint(chosen.effect)
	for _, r := range s.Readings {
		if len(all) >= maxValues || fmt.Sprint(r.effect) != id {
			continue
		}
		for _, c := range slices.Concat(r.settings, r.part.settings) {
			hasValue := func(d candidate) bool { return agree(c, d) }
			isUsed := slices.ContainsFunc(r.settings, hasValue) || r.part.view.asksForDefault(c)
			if isUsed && c.isValid() && !r.part.view.isReplaced(c) {
				all = withSource(all, r.part.sourceOf(c))
			}
		}
	}
	return withSource(all, s.commonSources...)
}

// Echo returns the line that says which of several readings a result shows.
func (r *Reading) Echo() string {
	return report.FiguresOrigin + r.part.label() + " " + r.with() + holdsForOthers
}

const holdsForOthers = "; a SAFE must hold for the other values too"

// with returns the values of a reading, as a phrase.
func (r *Reading) with() string {
	var values []string
	for _, c := range r.settings {
		if !hasEffect(*c.option) || r.part.view.isReplaced(c) {
			continue
		}
		text := c.keyName() + c.shown()
		if c.definition.Setting != nil {
			text += " from " + c.definition.place()
		} else if c.in != r.part.first().in || !keysOf(r.part.settings)[c.Key] {
			text += " from " + c.place()
		}
		values = append(values, text)
	}
	switch lacking := filter(r.lacking, func(c candidate) bool { return !hasSubject(r.settings, subjectOf(c)) }); {
	case len(lacking) == 1:
		values = append(values, "the default "+lacking[0].name)
	case values == nil && slices.ContainsFunc(r.settings, r.part.view.isReplaced):
		return "with the values of your flags"
	case values == nil:
		return "with the defaults"
	case lacking != nil:
		values = append(values, "otherwise the defaults")
	}
	return "with " + phrase.And(values)
}

func (r *Reading) partID() partID { return r.part.id }
