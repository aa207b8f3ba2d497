package configfile

import (
	"slices"
	"strings"

	"lockcheck/specs"
)

// A lock without a lease in its call may get one from a later call. This file finds those. It does not
// follow the lock, so one anywhere in the file counts, unless it surely has another key.

// An expiry is a call, assignment or command with one of the names of [specs.Call.SetBy].
type expiry struct {
	line      int
	isCommand bool // it is one of [specs.Call.ExpiredBy]
	key       span // of such a command, if it is known
}

// maxExpiries is the number of a file's expiries that are compared with each lock. Any further one may be its own.
const maxExpiries = 100

func (f *lockFinder) noteLaterCalls() {
	bySpec := map[*specs.Call][]expiry{}
	for _, call := range f.Locks {
		hasNoLease := call.State == LeaseAbsent || call.State == LeaseUnsure || call.State == LeaseSetLater
		if !hasNoLease {
			continue
		}
		if _, searched := bySpec[call.Spec]; !searched {
			bySpec[call.Spec] = f.expiries(call.Spec)
		}

		possible := slices.DeleteFunc(slices.Clone(bySpec[call.Spec]), func(e expiry) bool { return f.areOtherKeys(call.key, e.key) })
		if len(possible) == 0 {
			continue
		}
		call.State, call.SetAt = LeaseSetLater, possible[0].line

		hasItsKey := func(e expiry) bool {
			return e.isCommand && f.join(e.key.start, e.key.end) == f.join(call.key.start, call.key.end)
		}
		i := slices.IndexFunc(possible, hasItsKey)
		if i < 0 {
			i = slices.IndexFunc(possible, func(e expiry) bool { return e.isCommand })
		}
		if i >= 0 {
			call.ExpiredAt = possible[i].line
		}
	}
}

func (f *lockFinder) expiries(spec *specs.Call) (all []expiry) {
	for i, t := range f.tokens {
		isMember := f.at(i-1).is(".") && f.at(i+1).is("(", "=") && !f.chained[i]
		isOwnField := isMember && f.at(i+1).is("=") && f.names.isOwn(f.at(i-2).text)
		isWord := t.isString() && f.at(i-1).is("(", "[", ",") && f.at(i+1).is(",")
		maySet := isMember && !isOwnField || isWord
		if !maySet || !containsFold(spec.SetBy, t.unquoted()) {
			continue
		}
		if len(all) == maxExpiries {
			return append(all, expiry{line: t.line, isCommand: spec.ExpiredBy != nil})
		}

		e := expiry{line: t.line, isCommand: containsFold(spec.ExpiredBy, t.unquoted())}
		if e.isCommand {
			e.key = f.keyOfExpiry(i)
		}
		all = append(all, e)
	}
	return all
}

// keyOfExpiry returns the key in expire(key, 5), in Go's Expire(ctx, key, ttl), or after the word "EXPIRE".
func (f *lockFinder) keyOfExpiry(i int) (key span) {
	position := 1
	if f.language == golang {
		position = -2
	}
	switch {
	case f.at(i).isString():
		key = span{i + 2, f.end(i+2, false)}
	case f.at(i + 1).is("("):
		key, _ = f.argumentsAt(i + 1).at(position)
	}
	return key
}

// areOtherKeys reports whether two expressions surely name different keys, because they begin with different text.
func (f *lockFinder) areOtherKeys(a, b span) bool {
	x, xIsWhole := f.startOfKey(a)
	y, yIsWhole := f.startOfKey(b)
	mayBeSame := x == y || !xIsWhole && strings.HasPrefix(y, x) || !yIsWhole && strings.HasPrefix(x, y)
	return !mayBeSame
}

// startOfKey returns the text that a key begins with, and whether that is all of it.
func (f *lockFinder) startOfKey(s span) (text string, isWhole bool) {
	if d := f.lookUp(s); d != nil && d.constant {
		s = d.value
	}
	text = f.keyPattern(s, 0)
	if end := strings.IndexAny(text, "*{"); end >= 0 {
		return text[:end], false
	}
	return text, s.end-s.start == 1
}
