package options

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/specs"
)

// doubtOtherDefaults tries the default of each program that the files name, since they do not show which
// of their parts it runs in. The readings must be complete.
func (v *view) doubtOtherDefaults() {
	for _, o := range v.wanted {
		if o.OtherDefault == nil {
			continue
		}
		lacking := filter(v.Readings, func(r *Reading) bool { return r.kind != withBorrowed && r.Flags[o.Flag] == "" })
		for _, readings := range groupBy(lacking, func(r *Reading) *file { return r.part.first().in }) {
			v.doubtOtherDefault(o, readings)
		}
	}
}

// doubtOtherDefault adds the doubt about the readings of one file, which all lack an option.
func (v *view) doubtOtherDefault(o specs.Option, readings []*Reading) {
	first, other := readings[0].part.first(), o.OtherDefault
	i := slices.IndexFunc(other.Programs, func(name string) bool { return strings.Contains(first.in.text, name) })
	if i < 0 {
		return
	}

	d := v.pinnable(first, fmt.Sprintf("%s is not set here, and %s has a default of %s", o.Name, other.Programs[i], other.Value))
	d.Remedy = "set it there"
	if !hasSubject(v.everyKept(), o.Flag) { // the flag would also replace those values
		d.Answer = "give what you deploy with --" + o.Name
	}
	for _, r := range readings {
		changed := *r
		changed.Flags = maps.Clone(r.Flags)
		changed.Flags[o.Flag] = other.Value
		d.readings = append(d.readings, &changed)
	}
	v.addDoubt(d)
}
