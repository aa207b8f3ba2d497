package configfile

import (
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/specs"
)

// This file finds the lease of a lock call, or the reason why it has none.

// A leaseArgument is the expression that a call passes for one of its entry's leases.
type leaseArgument struct {
	specs.LeaseArgument
	value span
}

// findLease returns the first lease that a call gives. One that says that there is none, such as
// ex=None, is returned only if there is no other.
func (f *lockFinder) findLease(site callSite, known *knownCall) (lease leaseArgument, found bool) {
	for _, spec := range known.Leases {
		value, given := f.leaseValue(site, known, spec)
		if !given {
			continue
		}
		lease, found = leaseArgument{spec, value}, true
		if spec.Setter || !f.meansNone(lease, known) { // a setter replaces the argument
			break
		}
	}
	return lease, found
}

func (f *lockFinder) leaseValue(site callSite, known *knownCall, spec specs.LeaseArgument) (span, bool) {
	if spec.Setter {
		value, found := f.setterValue(site.open, spec.Name)
		if found {
			f.chained[f.parents[value.start]-1] = true
		}
		return value, found
	}

	args, hasOptions := site.args.direct, known.OptionsFrom > 0
	if hasOptions {
		args = f.flatten(optionsOf(site, known), 0)
	}
	if value, found := f.valueNamed(args, spec.Name, hasOptions); found {
		return value, value.start < value.end
	}

	value, found := site.args.at(spec.Position)
	if found && spec.UnitFollows {
		var unit span
		unit, found = site.args.at(spec.Position + 1)
		value.end = unit.end
	}
	return value, found
}

// optionsOf returns the arguments of a call that may hold its lease under a name.
func optionsOf(site callSite, known *knownCall) []argument {
	return site.args.direct[min(known.OptionsFrom-1, len(site.args.direct)):]
}

// meansNone reports whether a value has the same effect as a missing lease.
func (f *lockFinder) meansNone(lease leaseArgument, known *knownCall) bool {
	if known.Missing != specs.NeverExpires && !lease.ZeroIsNone {
		return false
	}
	if f.isNull(lease.value) {
		return true
	}
	if !lease.ZeroIsNone {
		return false
	}
	v, ok := f.evaluate(lease.value, 0)
	return ok && v.kind == Literal && v.number != nil && v.number.Sign() == 0
}

// stateWithoutLease says how sure it is that a call has no lease. Calls elsewhere in the file are
// left to noteLaterCalls.
func (f *lockFinder) stateWithoutLease(site callSite, known *knownCall, call *LockCall, isOwner bool) LeaseState {
	switch {
	case slices.ContainsFunc(call.Arguments, func(a *Argument) bool { return a.Kind == HiddenArgument || a.setsExpiry }):
		return LeaseHidden
	case known.ConfiguredInList && !f.isListItem(site):
		return LeaseSetLater
	case !isOwner:
		return LeaseUnsure
	}
	return LeaseAbsent
}

// isListItem reports whether a call, with the methods that follow it, stands directly in a list.
func (f *lockFinder) isListItem(site callSite) bool {
	_, end := f.methodsAfter(site.open)
	if !f.at(end).is(",", "]", ")") {
		return false
	}
	open := f.parents[end]
	return f.at(open).is("[") || f.at(open-1).is("array")
}

// leaseSetting evaluates the lease of a call, or another length of time that it passes.
func (f *lockFinder) leaseSetting(site callSite, call *LockCall, lease leaseArgument) *Setting {
	at := f.file
	at.key = call.Key.below(lease.Name)
	at.address = call.Address.below(lease.Name)
	at.job = call.Job
	value := f.withoutConversion(lease.value, lease.Unit)
	s := *f.addValue(at, &assignment{key: at.key, token: site.name, value: value, in: bracket{text: "(", index: site.open}})
	f.Settings = f.Settings[:len(f.Settings)-1] // it counts only for the call's products

	s.Line, s.Binding = f.at(lease.value.start).line, Undeclared
	if s.Kind == Collection {
		s.Kind = Computed
	}
	if s.Kind == Computed && lease.Unit != "" {
		f.calculate(&s, value)
	}
	if lease.Truncates && s.Kind <= Fallback {
		s.truncate(lease.Unit)
	}
	return &s
}

// typeOf returns how a call writes its lease, or "" if the file does not show that.
func (f *lockFinder) typeOf(lease leaseArgument) specs.ValueType {
	v, isKnown := f.evaluate(lease.value, 0)
	switch {
	case !isKnown:
		return ""
	case v.isString && strings.Trim(v.String(), "0123456789.") == "":
		return specs.Digits
	case v.isString:
		return specs.Text
	case v.unit != "":
		return specs.Duration
	}
	return specs.Number
}

// truncate rounds a duration down to a unit.
func (s *Setting) truncate(unit string) {
	length, err := time.ParseDuration(s.Value)
	step, _ := time.ParseDuration("1" + unit)
	if err == nil && length%step != 0 {
		s.Value = length.Truncate(step).String()
		s.Expression.Count = new(big.Rat) // no number in the text is in proportion to it
	}
}

// goConversions holds the ends of the expressions that turn a duration into a number of some unit.
var goConversions = map[string][]string{"s": {"/time.Second", ".Seconds()"}, "ms": {"/time.Millisecond", ".Milliseconds()"}}

// withoutConversion returns ttl for Go's int(ttl / time.Second), if the call takes seconds and the
// division leaves no remainder. It returns any other expression as it is.
func (f *lockFinder) withoutConversion(s span, unit string) span {
	const conversionTokens = 4
	inner := s
	if f.at(s.start).is("int", "int64") && f.calledAt(s) == s.start+1 {
		inner = span{s.start + 2, s.end - 1}
	}
	inner.end -= conversionTokens
	if f.language != golang || inner.end <= inner.start || !slices.Contains(goConversions[unit], f.join(inner.end, inner.end+conversionTokens)) {
		return s
	}

	v, _ := f.evaluate(inner, 0)
	duration, err := time.ParseDuration(v.String())
	step, _ := time.ParseDuration("1" + unit)
	if err != nil || duration%step != 0 {
		return s
	}
	return inner
}
