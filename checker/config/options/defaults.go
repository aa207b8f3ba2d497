package options

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// doubtOtherDefaults tries the defaults of each program that the files name, since they do not show which
// of their parts it runs in. The readings must be complete.
func (v *view) doubtOtherDefaults() {
	own := filter(v.Readings, func(r *Reading) bool { return r.kind != withBorrowed })
	for _, program := range (specs.Entry{Name: v.product}).Programs() {
		lacking := filter(own, func(r *Reading) bool { return v.leftTo(program, r) != nil })
		for _, readings := range groupBy(lacking, func(r *Reading) *file { return r.part.first().in }) {
			v.doubtDefaultsOf(program, readings)
		}
	}
}

// leftTo returns the options for which a reading has no value, and a program has a default.
func (v *view) leftTo(program specs.Program, r *Reading) []specs.Option {
	return filter(v.wanted, func(o specs.Option) bool { return program.Defaults[o.Flag] != "" && r.Flags[o.Flag] == "" })
}

// doubtDefaultsOf adds the doubt about the readings of one file.
func (v *view) doubtDefaultsOf(program specs.Program, readings []*Reading) {
	first, unset := readings[0].part.first(), v.leftTo(program, readings[0])
	i := slices.IndexFunc(program.Names, func(name string) bool { return strings.Contains(first.in.text, name) })
	if i < 0 {
		return
	}

	names := mapped(unset, func(o specs.Option) string { return o.Name })
	values := mapped(unset, func(o specs.Option) string { return program.Defaults[o.Flag] })
	d := v.pinnable(first, fmt.Sprintf("nothing sets %s here, and %s has a default of %s", phrase.Or(names), program.Names[i], phrase.And(values)))
	d.program, d.Remedy = program.Names[i], "set it there"
	isSetElsewhere := func(o specs.Option) bool { return hasSubject(v.everyKept(), o.Flag) }
	if !slices.ContainsFunc(unset, isSetElsewhere) { // a flag would also replace that value
		d.Answer = "give what you deploy with " + phrase.And(mapped(names, func(name string) string { return "--" + name }))
	}
	for _, r := range readings {
		changed := *r
		changed.Flags, changed.kind = WithChanges(program.Defaults, nil, r.Flags), withBorrowed
		d.readings = append(d.readings, &changed)
	}
	v.addDoubt(d)
}

// reportAssumedDefaults says whose defaults are tried for a lock of which the files have only the switch.
func (v *view) reportAssumedDefaults() {
	setsNoDuration := func(r *Reading) bool {
		return r.kind != withBorrowed && !slices.ContainsFunc(r.settings, func(c candidate) bool { return c.option.Flag != "" })
	}
	hasSwitch := slices.ContainsFunc(v.Options, isRequired)
	if !hasSwitch || v.isGiven(v.main) || !slices.ContainsFunc(v.Readings, setsNoDuration) {
		return
	}

	assumption := "has not changed the library's defaults"
	if tried := filter(v.Doubts, Doubt.isOfProgram); len(tried) > 0 {
		programs := appendNew(nil, mapped(tried, func(d Doubt) string { return d.program })...)
		assumption = "has either the library's defaults or those of " + phrase.Or(programs)
	}
	v.addCaveat(report.CaveatAssumed, "The files turn a lock on, and set no duration for it. The result assumes that your program "+assumption+".")
}

func (d Doubt) isOfProgram() bool { return d.program != "" }

// withDefaultsOf returns the judgement of a check that fails with the library's defaults, but passes with a
// program's own. That leaves the program's parts in doubt, and is no excuse for the others.
func (j *judge) withDefaultsOf(d Doubt) Judgement {
	mayBeProgram := setOf(d.readings, (*Reading).partID)
	j.mutex.Lock() // the reader fills its caches
	defer j.mutex.Unlock()
	open := j.blame(filter(j.Readings, func(r *Reading) bool { return !mayBeProgram[r.partID()] }))

	d.Why += ", with which the check passes, but it fails with the library's"
	origin := report.FiguresOrigin + "the defaults of " + d.program
	return Judgement{Values: d.readings[0].Values, Sources: j.Sources, Origin: origin, Open: append(open, d), AnyFails: true}
}
