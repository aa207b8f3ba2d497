package options

import (
	"fmt"
	"slices"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// This file refuses files that set no option.

// mainOption returns the option without which a check says little about the user's lock: its lease, if it has one.
func (r *reader) mainOption() (specs.Option, bool) {
	for _, fits := range []func(specs.Option) bool{
		func(o specs.Option) bool { return r.usersModel && r.roles[o.Flag] == "lease" },
		func(o specs.Option) bool { return o.Flag != "" },
		isSetting,
	} {
		if i := slices.IndexFunc(r.wanted, fits); i >= 0 {
			return r.wanted[i], true
		}
	}
	return specs.Option{}, false
}

// noOptions handles files that set no option. They are an error, unless they show the lock, and a flag gives its main option.
func (r *reader) noOptions() error {
	path := r.fileLabels()
	main, found := r.mainOption()
	switch {
	case !found:
		return fmt.Errorf("%s: the model has no durations to read", path)
	case r.isGiven(main) && r.showsLock(main):
		return nil
	case slices.ContainsFunc(r.files, func(f *file) bool { return len(f.pins) > 0 }):
		return fmt.Errorf("%s: no option is pinned as read", path)
	}

	var names []string
	hint := ""
	for _, o := range r.wanted {
		if isSetting(o) {
			names = append(names, o.Name)
		}
		if o.Generic && o.OnlyUnder == nil && hint == "" {
			hint = fmt.Sprintf(" (%s counts at the top level or under %s)", o.Name, phrase.Or(sections(o)))
		}
	}
	remedy := "give the file that sets one"
	if slices.ContainsFunc(r.files, func(f *file) bool { return f.HasSample }) {
		remedy = configfile.SampleKey + " is only a sample, so " + remedy
	}
	if other := r.otherProduct(); other != "" {
		remedy = other
	} else if hint != "" {
		remedy = "to read it elsewhere, name its parent after the file, as FILE#PATH"
	}
	return fmt.Errorf("%s: no option found; looked for %s%s; %s, or omit --config and give the value with --%s", path, phrase.Or(names), hint, remedy, main.Name)
}

// showsLock reports whether the files have anything for which the flag of an option can stand.
func (r *reader) showsLock(o specs.Option) bool {
	_, resembled := r.lookalike([]specs.Option{o}, func(candidate) bool { return true })
	hasFeature := slices.ContainsFunc(r.files, func(f *file) bool {
		return slices.ContainsFunc(f.Uncovered, func(use configfile.UncoveredUse) bool { return use.IsOf(r.product) })
	})
	return resembled != nil || hasFeature || r.named != nil || r.locks != nil || r.mentions != nil || r.files[0].gated
}

// otherProduct returns the advice to check the product whose call the files have, or "".
func (r *reader) otherProduct() string {
	for _, f := range r.files {
		for _, call := range f.Locks {
			if !call.Spec.IsOf(r.product) && call.State != configfile.LeaseUnread {
				return fmt.Sprintf("for the %s at %s:%d, check %s", call.Key.Name, f.name, call.Line, call.Spec.Entries[0])
			}
		}
	}
	return ""
}
