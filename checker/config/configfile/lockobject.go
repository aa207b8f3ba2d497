package configfile

import (
	"cmp"
	"maps"
	"slices"

	"lockcheck/specs"
)

// Some calls only create a lock object. This file follows that object through one variable, to see
// whether the file acquires it, and whether it changes the lease afterwards.

// lockUses is what a file does with a lock object.
type lockUses struct {
	members        []int // the tokens of the methods and fields that it uses
	hasOtherMethod bool  // one of them may acquire it
	isShared       bool  // it is a field or a global
	escapes        bool  // it is used as a whole, as when it is returned
	isArgument     bool  // of a function that is no message

	acquisitions []*Argument // see [LockCall]
}

// A lockVariable holds the locks of one entry.
type lockVariable struct {
	name  string
	scope *Key // see localScope
	entry *knownCall
}

// addIfAcquired adds a call to the file's locks, unless the file only inspects or releases its result.
func (f *lockFinder) addIfAcquired(site callSite, known *knownCall, call *LockCall) {
	uses, isFirst := f.usesOf(site, known, f.variables)
	mayAcquire := uses.hasOtherMethod || uses.isShared || uses.escapes
	if uses.members != nil && !mayAcquire {
		f.idleBrackets[site.open] = true
		return
	}

	f.Locks = append(f.Locks, call)
	if isFirst {
		uses.acquisitions = f.acquisitionsOf(call, uses, known)
	}
	call.Acquisitions = uses.acquisitions
	if release := known.ReleasedWithObject; release != nil && f.losesObject(site, known, uses) {
		call.Arguments = append(call.Arguments, &Argument{Setting: &call.Setting, Effect: specs.Effect{Doubt: release.Doubt}})
	}
	hasLiteral := call.Lease != nil && call.Lease.Kind == Literal
	isLeaseKnown := hasLiteral || call.State == LeaseAbsent
	if isLeaseKnown {
		f.ownBrackets[site.open] = call.lease
	}
	if !isFirst { // an earlier call has dealt with the variable
		return
	}

	f.addRenewals(call, uses, known)
	for _, member := range uses.members {
		name, next := f.at(member), f.at(member+1)
		switch {
		case name.is(known.RenewedBy...), f.chained[member]:
		case name.is(known.SetBy...):
			isChanged := next.is("(", "=") || next.updates()
			if isChanged && call.Lease != nil { // noteLaterCalls handles a call without a lease
				f.addUnread(member, known)
			}
		case isLeaseKnown && next.is("("):
			f.ownBrackets[member+1] = span{}
		}
	}
}

// losesObject reports whether nothing refers to a lock object once it is acquired: it has no variable, or
// its function only returns whether it got the lock.
func (f *lockFinder) losesObject(site callSite, known *knownCall, uses *lockUses) bool {
	isReturned := func(member int) bool {
		_, acquires := known.AcquiredBy[f.at(member).text]
		return acquires && f.at(f.chainTo(member).first-1).is("return")
	}
	value, isGiven := f.leaseValue(site, known, known.ReleasedWithObject.UnlessFalse)
	isKept := uses.escapes || uses.isShared || isGiven && f.hasValue(value, "false")
	return !isKept && (f.variableOf(site) < 0 || slices.ContainsFunc(uses.members, isReturned))
}

// acquisitionsOf returns the arguments of the methods that acquire a lock object.
func (f *lockFinder) acquisitionsOf(call *LockCall, uses *lockUses, known *knownCall) (all []*Argument) {
	for _, member := range uses.members {
		all = append(all, f.argumentsOfMember(member, known, call)...)
		if !f.at(member + 1).is("(") {
			continue
		}
		chained, _ := f.methodsAfter(member + 1)
		for _, bracket := range chained {
			all = append(all, f.argumentsOfMember(bracket-1, known, call)...)
		}
	}
	if uses.escapes {
		all = append(all, f.evidentAcquisitions(call, known)...)
	}
	return all
}

// evidentAcquisitions returns the arguments in the whole file that have the library's own keyword, for a
// lock that other code may acquire. The method's name alone shows nothing, because other locks share it.
func (f *lockFinder) evidentAcquisitions(call *LockCall, known *knownCall) []*Argument {
	if all, searched := f.strayAcquisitions[known]; searched {
		return all
	}
	var all []*Argument
	for _, name := range slices.Sorted(maps.Keys(known.AcquiredBy)) {
		for _, member := range f.tokensByName()[name] {
			if !f.at(member - 1).is(".") {
				continue
			}
			for _, a := range f.argumentsOfMember(member, known, call) {
				hasKeyword := a.Twin != nil && a.Twin.Name == a.Key.Name
				if a.Kind == KnownArgument && hasKeyword && len(all) < maxCollection {
					all = append(all, a)
				}
			}
		}
	}
	f.strayAcquisitions[known] = all
	return all
}

// evidentRenewals returns the calls of the whole file whose arguments show that they give a lock a lease: a
// number, or the library's own keyword. The method's name alone does not, because lists and caches share it.
func (f *lockFinder) evidentRenewals(known *knownCall) (members []int) {
	spec := known.RenewalLease
	if spec == nil {
		return nil
	}
	for _, name := range known.RenewedBy {
		for _, member := range f.tokensByName()[name] {
			if isMethodCall := f.at(member-1).is(".") && f.at(member+1).is("("); !isMethodCall {
				continue
			}
			site := callSite{member, member + 1, f.argumentsAt(member + 1)}
			lease, hasLease := site.args.at(spec.Position)
			hasNumber := hasLease && f.at(lease.start).isNumber()
			hasKeyword := spec.AddsUnless != "" && f.hasWord(site.args.direct, spec.AddsUnless)
			if hasNumber || hasKeyword {
				members = append(members, member)
			}
		}
	}
	return members
}

// addRenewals finds the calls that renew a lock through its variable, or may do so under another name.
func (f *lockFinder) addRenewals(call *LockCall, uses *lockUses, known *knownCall) {
	members := uses.members
	if uses.escapes {
		members = slices.Concat(members, f.evidentRenewals(known))
		slices.Sort(members)
		members = slices.Compact(members)
	}
	for _, member := range members {
		if !f.at(member).is(known.RenewedBy...) || !f.at(member+1).is("(") {
			continue
		}
		call.RenewedAt = cmp.Or(call.RenewedAt, f.at(member).line)
		spec := known.RenewalLease
		if spec == nil {
			continue
		}

		site := callSite{member, member + 1, f.argumentsAt(member + 1)}
		value, hasLease := f.leaseValue(site, known, spec.LeaseArgument)
		if !hasLease || f.at(value.start).is(nullWords...) {
			continue
		}
		renewal := f.newCall(site, known)
		replace, byPosition := site.args.at(spec.Position + 1)
		replaces := byPosition && !f.at(replace.start).is("False") || f.hasWord(site.args.direct, spec.AddsUnless)
		renewal.Adds = spec.AddsUnless != "" && !replaces
		if renewal.Adds || f.join(value.start, value.end) != f.join(call.lease.start, call.lease.end) {
			renewal.Argument = spec.LeaseArgument
			renewal.Lease = f.leaseSetting(site, renewal, leaseArgument{spec.LeaseArgument, value})
			call.Renewals = append(call.Renewals, renewal)
		}
	}
}

// usesOf returns the uses of a call's result. isFirst is false if an earlier call has the same variable.
func (f *lockFinder) usesOf(site callSite, known *knownCall, followed map[lockVariable]*lockUses) (uses *lockUses, isFirst bool) {
	variable := f.variableOf(site)
	if variable < 0 {
		uses = &lockUses{}
		f.addUse(uses, span{f.chainTo(site.name).first, f.chainStart(site.open)}, known)
		return uses, true
	}

	scope := f.localScope(variable)
	id := lockVariable{f.at(variable).text, scope, known}
	if earlier := followed[id]; earlier != nil {
		return earlier, false
	}

	uses = &lockUses{isShared: scope == nil}
	followed[id] = uses
	for _, i := range f.tokensInScope(variable, scope) {
		// The variable of Python's "with ... as" counts as a use, since that statement acquires it.
		isAssigned := f.at(i+1).is("=", ":=") || i == variable && f.at(i+1).is(":") && !f.at(i-1).is("as")
		isOthersMember := scope != nil && f.at(i-1).is(".") // as the second name in lock = r.lock("a")
		if !isAssigned && !isOthersMember {
			f.addUse(uses, span{i, i + 1}, known)
		}
	}
	return uses, true
}

// addUse records one use of a lock object, given the expression that stands for it.
func (f *lockFinder) addUse(uses *lockUses, object span, known *knownCall) {
	next := object.end
	if f.at(next).is("?") { // $lock?->release()
		next++
	}
	member := f.at(next + 1)
	if !f.at(next).is(".") || !member.isName() {
		isArgument := f.at(object.start-1).is("(", ",") && f.at(next).is(",", ")")
		uses.isArgument = uses.isArgument || isArgument && !f.isLogged(object.start)
		uses.escapes = true
		return
	}
	uses.members = append(uses.members, next+1)
	uses.hasOtherMethod = uses.hasOtherMethod || !member.is(known.NotAcquiredBy...)
}

// variableOf returns the token of the one variable or field that gets the result of a call, or -1.
func (f *lockFinder) variableOf(site callSite) int {
	end := f.chainStart(site.open)
	if f.language == python && f.at(end).is("as") && f.at(end+1).isName() {
		return end + 1
	}

	equals := f.chainTo(site.name).first - 1
	for f.at(equals).is("new", "await", `\`) {
		equals--
	}
	endsLine := f.at(end).line > f.at(end-1).line && !f.at(end).is(".", "?")
	endsStatement := endsLine || f.at(end).is(";", "}", "")
	if !endsStatement || !f.at(equals).is("=", ":=") {
		return -1
	}

	variable := equals - 1
	if f.language == golang && f.at(variable-1).is(",") { // lock, err := ...
		variable -= 2
	}
	followsColon := f.language == python && f.at(variable-1).is(":")
	isType := followsColon && f.beginsLine(variable-2) && !f.at(variable-2).is("else", "try", "finally")
	if isType {
		variable -= 2 // lock: Lock = ...
	}
	// A keyword argument has no variable, and a = b = ... has two.
	isStatement := !f.at(f.parents[equals]).is("(", "[") && !f.at(variable-1).is("=", ",", "return")
	if !f.at(variable).isName() || !isStatement {
		return -1
	}
	return variable
}

func (c *source) beginsLine(i int) bool { return c.at(i-1).line < c.at(i).line }

// localScope returns the label of the outermost function around the variable that is assigned at i.
// It returns nil for a field or a global, which code elsewhere may use.
func (f *lockFinder) localScope(i int) *Key {
	mayBeDeclaredOutside := f.language == golang && (f.at(i+1).is("=") || f.at(i+1).is(",") && f.at(i+3).is("="))
	if f.at(i-1).is(".") || mayBeDeclaredOutside {
		return nil
	}

	var function *Key
	for label := f.labels[i]; label != nil && label != f.file.address && !f.names.types[label.Name]; label = label.Parent {
		function = label
	}
	// An assignment labels its line with the name before the equals sign, which may be a type.
	isOwnLabel := function != nil && function == f.labels[i] && (f.at(i).is(function.Name) || f.at(i+2).is(function.Name))
	if isOwnLabel {
		return nil
	}
	return function
}

// tokensInScope returns the tokens with the name of the one at i, in a scope or else in the whole file.
func (f *lockFinder) tokensInScope(i int, scope *Key) []int {
	all := f.tokensByName()[f.at(i).text]
	if scope == nil {
		return all
	}

	inScope := func(n int) bool { return n >= 0 && n < len(all) && f.labels[all[n]].Within(scope) }
	first, _ := slices.BinarySearch(all, i)
	end := first
	for inScope(first - 1) {
		first--
	}
	for inScope(end) {
		end++
	}
	return all[first:end]
}

// indexNames returns the tokens of each name, and of each string with its quotes.
func (c *source) indexNames() map[string][]int {
	byName := map[string][]int{}
	for i, t := range c.tokens {
		if t.isName() || t.isString() {
			byName[t.text] = append(byName[t.text], i)
		}
	}
	return byName
}
