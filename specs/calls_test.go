package specs

import (
	"regexp"
	"slices"
	"testing"
)

func TestCallsFitTheirProducts(t *testing.T) {
	for _, call := range Calls() {
		for _, pattern := range []string{call.Owner, call.Others} {
			if _, err := regexp.Compile(pattern); err != nil {
				t.Errorf("%v: %v", call.Names, err)
			}
		}
		if call.Source == "" || len(call.Leases) == 0 {
			t.Fatalf("%v needs a source and a lease", call.Names)
		}
		if !slices.Contains([]MissingLease{"", NeverExpires, LibraryDefault, SetElsewhere}, call.Missing) || !slices.Contains([]Renewal{"", RenewsWithoutLease, RenewsAlways}, call.Renews) {
			t.Errorf("%v: unknown value in missing: %q or renews: %q", call.Names, call.Missing, call.Renews)
		}
		if call.Missing != "" && call.Owner == "" {
			t.Errorf("%v: without an owner, no file shows that the lease is missing", call.Names)
		}
		if call.IgnoresLease && (call.Missing != LibraryDefault || call.ToSetLease == "") {
			t.Errorf("%v: a call that ignores its lease needs a default, and another way to set one", call.Names)
		}
		for _, name := range call.Entries {
			checkOptionsOfCall(t, call, name)
		}
	}
}

func checkOptionsOfCall(t *testing.T, call *Call, product string) {
	t.Helper()
	options := Entry{Name: product}.Options()
	find := func(name string) Option {
		i := slices.IndexFunc(options, func(o Option) bool { return o.Name == name && o.Flag != "" })
		if i < 0 {
			t.Fatalf("%v: %s has no duration %s", call.Names, product, name)
		}
		return options[i]
	}

	first := find(call.Leases[0].Option)
	for _, lease := range call.Leases {
		o := find(lease.Option)
		if o.Flag != first.Flag {
			t.Errorf("%v: %s and %s set different flags", call.Names, o.Name, first.Name)
		}
		if lease.Listed && (lease.Position < 1 || lease.Unit != o.Unit || !slices.Contains(o.Names(), lease.Name)) {
			t.Errorf("%v: a listed lease needs a position, and a name and the unit of %s", call.Names, o.Name)
		}
	}
	if call.DefaultOption != "" && find(call.DefaultOption).Flag != first.Flag {
		t.Errorf("%v: %s does not set the lease", call.Names, call.DefaultOption)
	}
	if stopsRenewal := first.Sets["renewal"] == "off"; stopsRenewal != (call.Renews == RenewsWithoutLease) {
		t.Errorf("%v: renews is %q, but %s sets %v", call.Names, call.Renews, first.Name, first.Sets)
	}
}

func TestArgumentsOfCallsAreConsistent(t *testing.T) {
	for _, call := range Calls() {
		if call.Session {
			continue
		}
		listed := slices.Concat(append(call.Overloads, call.Parameters, call.Options)...)
		for _, lease := range call.Leases {
			isTaken := !lease.Setter && call.Requires == nil || len(call.Requires) > 0 // SETNX has no lease
			if isTaken && !slices.Contains(listed, lease.Name) {
				t.Errorf("%v does not list its lease %s", call.Names, lease.Name)
			}
			hasPosition := lease.Position > 0 && lease.Position <= len(call.Parameters)
			if hasPosition && call.Parameters[lease.Position-1] != lease.Name {
				t.Errorf("%v has its lease %s in two positions", call.Names, lease.Name)
			}
		}
		for name, effect := range call.Effects {
			isOption := func(o Option) bool { return o.Name == effect.Option && o.Lenient }
			if effect.Option != "" && !slices.ContainsFunc(Entry{Name: call.Entries[0]}.Options(), isOption) {
				t.Errorf("%v: %s sets no lenient option", call.Names, name)
			}
			if d := effect.Doubt; d != nil && (d.Does == "" || (d.Flag == "") == (d.Advice == "")) {
				t.Errorf("%v: %s needs what it does, and either a flag or advice", call.Names, name)
			}
		}
	}
}
