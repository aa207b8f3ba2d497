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
func (r *reader) mainOption() specs.Option {
	leases := filter(r.wanted, func(o specs.Option) bool { return r.usersModel && r.roles[o.Flag] == "lease" })
	durations := filter(r.wanted, func(o specs.Option) bool { return o.Flag != "" })
	return slices.Concat(leases, durations, filter(r.wanted, isSetting), []specs.Option{{}})[0]
}

// noOptions handles files that set no option. They are an error, unless they show the lock, and a flag gives its main option.
func (r *reader) noOptions() error {
	path, main := r.fileLabels(), r.main
	switch {
	case main.Name == "":
		return fmt.Errorf("%s: the model has no durations to read", path)
	case r.isGiven(main) && r.showsLock(main):
		return nil
	case r.isGated():
		return fmt.Errorf("%s: no option is pinned as read", path)
	}

	names, hint := mapped(filter(r.wanted, isSetting), func(o specs.Option) string { return o.Name }), ""
	if generic := filter(r.wanted, func(o specs.Option) bool { return o.Generic && o.OnlyUnder == nil }); generic != nil {
		hint = fmt.Sprintf(" (%s counts at the top level or under %s)", generic[0].Name, phrase.Or(sections(generic[0])))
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
	isResembled := slices.ContainsFunc(r.lookalikes(), func(c candidate) bool { return c.option.Name == o.Name })
	hasFeature := slices.ContainsFunc(r.files, func(f *file) bool {
		return slices.ContainsFunc(f.Uncovered, func(use configfile.UncoveredUse) bool { return use.IsOf(r.product) })
	})
	return isResembled || hasFeature || r.named != nil || r.locks != nil || r.mentions != nil || r.isGated()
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

func (r *reader) isGated() bool {
	return slices.ContainsFunc(r.files, func(f *file) bool { return len(f.pins) > 0 })
}
