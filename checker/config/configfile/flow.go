package configfile

// A file with lock calls may have further values that are named like a lease. An unknown function
// may be a wrapper that passes one to a lock. This file recognizes those that surely reach none.

// IsNoLease reports whether the file shows that no lock of a call's product gets a setting. Such a
// setting is an argument of another library, of a message or of a lock that is never acquired. Or it
// is a constant that only those use, or that a lock gets as something else, such as the time to wait.
func (d Document) IsNoLease(s *Setting, call *LockCall) bool {
	f := d.flow
	if f == nil || f.byKey[s.Key] == nil {
		return false
	}

	a, known := f.byKey[s.Key], entryOf(call.Spec)
	switch {
	case f.at(a.token + 1).is("("): // an argument by position, or a setter
		// Django's lock has a version where that of redis-py has its lease.
		lease, isOwn := f.ownBrackets[a.token+1]
		isOtherArgument := isOwn && f.entriesAt(a.token) != nil && a.value != lease
		return isOtherArgument || f.isOtherCall(a.token+1, known)
	case s.Binding == Used, s.Binding >= Unused && len(f.tokensByName()[f.at(a.token).text]) > 1: // or only logged
		return f.isOtherConstant(a, known)
	}
	return f.isOtherCall(f.callAround(f.parents[a.token]), known)
}

// isOtherConstant reports whether each use of a name is an argument that is no lease.
func (f *lockFinder) isOtherConstant(a *assignment, known *knownCall) bool {
	mayReachLock := func(i int) bool {
		open := f.callAround(f.parents[i])
		lease, isOwn := f.ownBrackets[open]
		isOtherArgument := isOwn && (i < lease.start || i >= lease.end)
		return i != a.token && !isOtherArgument && !f.isOtherCall(open, known)
	}
	return !f.hasUse(f.at(a.token).text, "as a lease", mayReachLock)
}

// isOtherCall reports whether the bracket at open belongs to a call that acquires none of the product's locks.
func (f *lockFinder) isOtherCall(open int, known *knownCall) bool {
	if !f.at(open).is("(") || !f.at(open-1).isName() {
		return false
	}
	isMessage := open+1 < len(f.tokens) && f.isLogged(open+1)
	return isMessage || f.idleBrackets[open] || f.tracer().matches(f.chainTo(open-1), known.others())
}
