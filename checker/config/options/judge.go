package options

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// SAFE means that every reading passes. This file says what it means if some do not, and whose fault that is.

// An Outcome is the verdict of a check with some [Values].
type Outcome int

// The outcomes, from the best to the worst.
const (
	Passes       Outcome = iota
	NeedsJobTime         // the user's own check then asks for that too
	Undecided
	Fails
	Rejected // the product does not start with these values
)

// A Judgement says how a check of the files goes on.
type Judgement struct {
	Values // of the check to run
	// Sources and Origin are set if those values are not the first reading's. Origin replaces its Echo.
	Sources []report.Source
	Origin  string
	// Open holds the doubts with values that keep the check from being SAFE.
	Open []Doubt
	// AnyFails says that some values do not pass.
	AnyFails bool
}

// HasAlternatives reports whether the files leave anything for [Settings.Judge] or a gap to settle.
func (s *Settings) HasAlternatives() bool { return s.Doubts != nil || len(s.differentReadings()) > 1 }

func (s *Settings) differentReadings() []*Reading {
	return firsts(s.Readings, func(r *Reading) string { return s.key(r.Values) })
}

// A judge remembers the outcomes of one request, since many readings have the same values.
type judge struct {
	*Settings
	try      func(Values) Outcome
	outcomes map[string]Outcome
	verbs    map[Outcome]string // for a part with such a reading
	accepted Outcome            // the worst that is no doubt
}

func (j *judge) outcome(values Values) Outcome {
	key := j.key(values)
	if _, known := j.outcomes[key]; !known {
		j.outcomes[key] = j.try(values)
	}
	return j.outcomes[key]
}

// fails is false for a mix of two parts that the product rejects, since no program then runs with it.
func (j *judge) fails(r *Reading) bool {
	outcome := j.outcome(r.Values)
	return outcome > j.accepted && (outcome != Rejected || r.kind != withBorrowed)
}

// Judge tries the values that the program may get. The check fails if a lock call does, or all readings do.
// Otherwise it goes on with the best one, and those that are worse are doubts.
func (s *Settings) Judge(try func(Values) Outcome) Judgement {
	j := &judge{s, try, map[string]Outcome{}, map[Outcome]string{NeedsJobTime: "is safe only for a short job", Undecided: "is undecided", Fails: "fails", Rejected: "cannot start"}, Passes}
	result := Judgement{Values: Values{s.Flags(), s.LoopOptions}}
	passing := []*Reading{{Values: result.Values}}
	if different := s.differentReadings(); len(different) > 1 {
		chosen, why := j.choose()
		result.AnyFails = slices.ContainsFunc(s.Readings, j.fails)
		if j.outcome(chosen.Values) == NeedsJobTime {
			j.accepted = NeedsJobTime
		}
		passing = filter(different, func(r *Reading) bool { return j.outcome(r.Values) <= j.accepted })

		s.mutex.Lock() // the reader fills its caches
		if chosen != s.Readings[0] || why != "" {
			result.Values, result.Sources = chosen.Values, s.sourcesOf(chosen)
			result.Origin = cmp.Or(why, chosen.Echo())
		}
		if why == "" {
			result.Open = j.blame(s.Readings)
		}
		s.mutex.Unlock()
	}

	doubts := s.Doubts
	passesWithOwnDefaults := func(d Doubt) bool { return d.isOfProgram() && j.outcome(d.readings[0].Values) == Passes }
	if i := slices.IndexFunc(doubts, passesWithOwnDefaults); i >= 0 && j.outcome(result.Values) == Fails {
		result, passing = j.withDefaultsOf(doubts[i]), doubts[i].readings[:1]
		doubts = slices.Delete(slices.Clone(doubts), i, i+1)
	} else if i >= 0 && result.Origin == "" {
		result.Sources, result.Origin = s.Sources, report.FiguresOrigin+"the library's defaults"+holdsForOthers
	}

	for _, d := range doubts {
		failsWith := func(r *Reading) bool {
			changed := Values{WithChanges(r.Flags, s.Flags(), d.Flags), WithChanges(r.LoopOptions, s.LoopOptions, d.LoopOptions)}
			return j.outcome(changed) > j.accepted
		}
		if d.Flags != nil && slices.ContainsFunc(passing, failsWith) || slices.ContainsFunc(d.readings, j.fails) {
			result.Open, result.AnyFails = append(result.Open, d), true
		}
	}
	return result
}

// WithChanges returns a copy of some settings, changed in the way in which after differs from before.
func WithChanges(settings, before, after map[string]string) map[string]string {
	changed := map[string]string{}
	maps.Copy(changed, settings)
	maps.DeleteFunc(changed, func(key, _ string) bool { return before[key] != after[key] })
	for key, value := range after {
		if before[key] != value {
			changed[key] = value
		}
	}
	return changed
}

// choose returns the reading that the result shows. If that surely fails, it also says why.
func (j *judge) choose() (_ *Reading, why string) {
	mayPass := func(r *Reading) bool { return j.outcome(r.Values) < Fails }
	best := func(readings []*Reading) *Reading {
		return slices.MinFunc(readings, func(a, b *Reading) int { return cmp.Compare(j.outcome(a.Values), j.outcome(b.Values)) })
	}
	var calls []*Reading
	for _, readings := range groupBy(j.Readings, (*Reading).partID) {
		l := readings[0].part.lock
		if l != nil && !l.Spec.LastResort && !slices.ContainsFunc(readings, mayPass) { // a SET NX may be a marker
			calls = append(calls, best(readings))
		}
	}

	chosen := best(j.Readings)
	if calls != nil {
		chosen = calls[0]
	} else if mayPass(chosen) {
		return chosen, ""
	}
	why = "the result is about " + chosen.part.label() + " " + chosen.with()
	if len(calls) > 1 {
		why += "; it also fails for " + phrase.First(mapped(calls[1:], func(r *Reading) string { return r.part.label() }), maxChoices)
	} else if !slices.ContainsFunc(j.Readings, mayPass) {
		why += "; it also fails with the other values"
	}
	return chosen, why
}

const jobTimeAnswer = "add --job-time with the longest that yours takes"

// blame returns a doubt for each part that fails in some readings.
func (j *judge) blame(among []*Reading) (all []Doubt) {
	failsItself := setOf(filter(j.Readings, func(r *Reading) bool { return r.kind != withBorrowed && j.fails(r) }), (*Reading).partID)
	for _, readings := range groupBy(among, (*Reading).partID) {
		failing := slices.DeleteFunc(slices.Clone(readings), func(r *Reading) bool {
			return !j.fails(r) || r.lender != nil && failsItself[r.lender.id] // leaving that one out settles both
		})
		if len(failing) > 0 && len(all) < maxValues {
			d := j.doubtPart(readings, failing)
			if j.outcome(failing[0].Values) == NeedsJobTime {
				d.Answer = jobTimeAnswer
			}
			all = append(all, d)
		}
	}
	return all
}

// doubtPart returns the doubt about a part, with the least that must be left out for it to pass.
func (j *judge) doubtPart(readings, failing []*Reading) Doubt {
	r := failing[0]
	p, v := r.part, r.part.view
	d := Doubt{Why: fmt.Sprintf("%s: %s %s %s", p.first().place(), p.subject(), j.verbs[j.outcome(r.Values)], r.with())}

	if names := failingProfiles(failing); names != nil {
		d.Why += ", " + v.describeProfile(names[0])
		d.leaveOut, d.Ignores = mapped(names, v.profileExclusion), mapped(names, v.profilePin)
		return d
	}

	passing := slices.DeleteFunc(slices.Clone(readings), j.fails)
	hasKind := func(readings []*Reading, kind readingKind) bool {
		return slices.ContainsFunc(readings, func(r *Reading) bool { return r.kind == kind })
	}
	culprits := onlyIn(failing, passing)
	switch {
	case r.kind == withBorrowed:
		d.leaveOut = flatMapped(failing, func(r *Reading) []string { return v.exclusions(r.lender.shown()) })
		d.Ignores, d.Remedy = []report.Occurrence{p.pin(withBorrowed)}, "set it there too"
	case hasKind(passing, r.kind) && culprits != nil:
		d.leaveOut, d.Ignores = v.exclusions(culprits), placesToIgnore(culprits)
	case p.settings == nil || slices.ContainsFunc(passing, func(r *Reading) bool { return j.outcome(r.Values) != Rejected }):
		d.leaveOut, d.Ignores = v.exclusions(p.shown()), []report.Occurrence{p.pin(withDefault)}
		if hasKind(failing, withBorrowed) {
			d.Ignores = append(d.Ignores, p.pin(withBorrowed))
		}
		if r.lacking != nil {
			d.Remedy = "set it there"
		}
		// To leave the part out would then lose values that may reach the lock.
		if r.lacking != nil && slices.ContainsFunc(r.settings, func(c candidate) bool { return hasEffect(*c.option) }) {
			d.Answer = giveValues(r.lacking...)
		}
	default:
		d.leaveOut, d.Ignores = v.exclusions(p.shown()), placesToIgnore(p.shown())
	}
	return d
}

// onlyIn returns the values that some readings have and no others do, at the places that give them.
func onlyIn(readings, others []*Reading) (all []candidate) {
	seen := setOf(flatMapped(others, func(r *Reading) []candidate { return r.settings }), candidate.sighting)
	for _, r := range filter(readings, func(r *Reading) bool { return r.kind != withBorrowed }) {
		for _, sharer := range r.sharers {
			if !slices.ContainsFunc(others, func(other *Reading) bool { return slices.Contains(other.sharers, sharer) }) {
				all = append(all, sharer.shown()...)
			}
		}
		for _, c := range filter(slices.Concat(r.settings, r.part.settings), func(c candidate) bool { return !seen[c.sighting()] }) {
			if c.definition.Setting != nil {
				c = candidate{located: c.definition, match: match{keys: 1}}
			}
			c.loader = located{}
			all = append(all, c)
		}
	}
	return all
}

// failingProfiles returns a profile or cloud platform of each view in which some readings fail, or nil if
// no view would be left without them.
func failingProfiles(failing []*Reading) (names []string) {
	fails := setOf(failing, func(r *Reading) *view { return r.part.view })
	views := failing[0].part.view.views
	passing := filter(views, func(v *view) bool { return !fails[v] })
	spoilsAll := func(name string) bool {
		return !slices.ContainsFunc(passing, func(v *view) bool { return slices.Contains(v.choice, name) })
	}
	for _, v := range filter(views, func(v *view) bool { return fails[v] }) {
		if passing == nil || len(v.choice) == 0 {
			return nil
		}
		names = appendNew(names, v.choice[max(0, slices.IndexFunc(v.choice, spoilsAll))])
	}
	return names
}

func (r *reader) describeProfile(name string) string {
	switch {
	case name == defaultProfile:
		// It also stands for each profile that the files do not name, such as one without a file of its own.
		others := filter(r.profiles, func(other string) bool { return other != defaultProfile })
		return "in every profile but " + listed(others)
	case name == noPlatform:
		return "outside a cloud platform"
	case slices.Contains(r.platforms, name):
		return "on " + phrase.Quote(name)
	}
	return "in the profile " + phrase.Quote(name)
}

// profileExclusion returns the FILE#not:PATH that leaves out a profile or a cloud platform.
func (r *reader) profileExclusion(name string) string {
	i := slices.IndexFunc(r.files, func(f *file) bool { return f.isLayer() && !f.isImplied })
	return r.files[max(0, i)].argument + "#" + Exclusion + name
}

// placesToIgnore returns the pins with which a gate leaves out some settings.
func placesToIgnore(settings []candidate) []report.Occurrence {
	return mapped(settings, func(c candidate) report.Occurrence { return report.Occurrence{File: c.in.name, Key: c.placeKey()} })
}

// OtherValues returns a doubt for each reading or doubt whose values differ from those of a check. A figure
// holds for only one set of values.
func (s *Settings) OtherValues(flags map[string]string) (all []Doubt) {
	readings := s.differentReadings()
	checked := max(0, slices.IndexFunc(readings, func(r *Reading) bool { return maps.Equal(r.Flags, flags) }))
	try := func(values Values) Outcome {
		if s.key(values) == s.key(readings[checked].Values) {
			return Passes
		}
		return Fails
	}
	j := &judge{s, try, map[string]Outcome{}, map[Outcome]string{Fails: "may run"}, Passes}

	s.mutex.Lock()
	defer s.mutex.Unlock()
	if len(readings) > 1 {
		all = j.blame(s.Readings)
	}
	return append(all, filter(s.Doubts, func(d Doubt) bool { return d.HasValues() })...)
}
