package configfile

import "strings"

// Code can acquire a lock without a plain call: it passes the method on, derives a class, or omits
// the brackets. This file follows none of that. It only finds the places, as locks in the state
// [LeaseUnread], so that no result passes over them in silence.

// A receiver is the text before a method that was read as a call of an entry.
type receiver struct {
	chain string
	entry *knownCall
}

func (f *lockFinder) receiverOf(i int, known *knownCall) receiver {
	names := f.chainTo(i).names
	return receiver{strings.Join(names[:len(names)-1], "."), known}
}

// examineUncalled adds the name at i, which no arguments follow, if it stands for a lock call.
func (f *lockFinder) examineUncalled(i int) {
	if f.imports.tokens[i] || f.at(i+1).is("=", ":=") {
		return
	}
	for _, known := range f.entriesAt(i) {
		if known.Session || !known.appliesTo(f.language) {
			continue
		}
		isUsed := known.Function && f.isUsedAsClass(i, known) || !known.Function && f.isUsedAsMethod(i, known)
		if isUsed {
			f.addUnread(i, known)
			return
		}
	}
}

// isUsedAsClass reports whether the library's class at i is a base class or a value, and not just a type.
func (f *lockFinder) isUsedAsClass(i int, known *knownCall) bool {
	class := f.chainTo(i)
	before, after := f.at(class.first-1), f.at(i+1)
	isBase := before.is("extends")
	isWholeExpression := after.is(",", ")", ";", "") || f.beginsLine(i+1)
	// In a list, as in Python's Union[A, B], it is more likely a type.
	isValue := before.is("(", ",", "=") && isWholeExpression && !f.at(f.parents[i]).is("[")
	return (isBase || isValue) && f.tracer().matches(class, known.owner())
}

// isUsedAsMethod reports whether the name at i is the library's method. Fields have such names too,
// so the receiver must be the library's, or one that has such a call elsewhere.
func (f *lockFinder) isUsedAsMethod(i int, known *knownCall) bool {
	hasMembers := f.at(i+1).is(".") && !f.at(i+2).is("bind", "call", "apply")
	if !f.language.refersToMethod(f.at(i-1)) || hasMembers {
		return false
	}

	// SET is a lock only with NX, which the call that gets the method must then pass.
	if len(known.Requires) > 0 {
		open := f.parents[i]
		isArgument := f.at(open).is("(") && f.closers[open]-open <= maxCollection
		if !isArgument || !f.hasRequiredWords(f.argumentsAt(open), known) {
			return false
		}
	}

	method := f.chainTo(i)
	if f.tracer().matches(method, known.owner()) {
		return true
	}
	isCalledElsewhere := f.receivers[f.receiverOf(i, known)] && method.isPlain()
	return isCalledElsewhere || known.Languages != nil && f.hasBareArguments(i)
}

// hasBareArguments reports whether several arguments without brackets follow the name at i, as Ruby allows.
func (f *lockFinder) hasBareArguments(i int) bool {
	first := i + 1
	if f.at(first).is("!") {
		first++
	}
	if f.language != ruby || f.beginsLine(first) || !f.at(first).spaced {
		return false
	}
	end := f.end(first, true)
	return end > first && f.at(end).is(",")
}

// addUnread adds a lock of which only the place is known.
func (f *lockFinder) addUnread(i int, known *knownCall) {
	call := f.newCall(callSite{name: i, open: -1}, known)
	call.State = LeaseUnread
	f.Locks = append(f.Locks, call)
}
