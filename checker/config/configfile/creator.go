package configfile

import (
	"slices"

	"lockcheck/specs"
)

// Some libraries create a lock object with one method, and acquire it with another. This file
// follows such an object through one variable.

// lockCreators returns the catalogue's calls by the methods that create their receiver.
var lockCreators = indexOf(specs.Calls, func(call *specs.Call) []string { return call.CreatedBy })

// examineCreator adds the lock object that the call at i returns, if its function leaves it to other
// code to acquire it, as in runLocked(lock, job) or Kotlin's lock.withLock { }. A plain call has been
// read, and the file acquires a field or a global elsewhere.
func (f *lockFinder) examineCreator(i int) {
	known, open := entryOf(lockCreators()[f.at(i).text][0]), f.argumentsAfter(i)
	isMethodCall := open >= 0 && f.at(i-1).is(".")
	if !isMethodCall || !f.isMentioned(known) || f.tracer().matches(f.chainTo(i), known.others()) {
		return
	}
	uses, isFirst := f.usesOf(callSite{name: i, open: open}, known, f.products)
	hasPlainCall := slices.ContainsFunc(uses.members, func(member int) bool { return f.entriesAt(member) != nil })
	if isFirst && !uses.isShared && !hasPlainCall && (uses.isArgument || uses.hasOtherMethod) {
		f.addUnread(i, known)
	}
}

// creatorOf returns the call that created the receiver of a method, as getLock(key) does in
// getLock(key).lock(), or through a variable. It has no arguments if the file does not show it.
func (f *lockFinder) creatorOf(site callSite, known *knownCall) callSite {
	receiver := span{f.chainTo(site.name).first, site.name - 1}
	origins, _ := f.tracer().originsOf(f.chainTo(site.name))
	hasOneValue := len(origins) == 1 && origins[0].value > 0
	if hasOneValue && f.calledAt(receiver) < 0 {
		receiver = span{origins[0].value, f.end(origins[0].value, true)}
	}
	open := f.calledAt(receiver)
	if !f.at(open - 1).is(known.CreatedBy...) {
		return callSite{}
	}
	return callSite{open - 1, open, f.argumentsAt(open)}
}
