package options

import (
	"slices"
	"strings"
	"unicode"

	"lockcheck/checker/config/configfile"
	"lockcheck/specs"
)

// A key is a setting's name in words, whatever its case style. They may hold a secret, and only serve to recognize it.
type key struct {
	words []string // of the last few keys, in lower case
	first []bool   // whether each word begins a key
	path  []string // more of the enclosing keys
}

const (
	maxNameKeys    = 8  // the most keys that one name spans
	maxContextKeys = 16 // the most keys that are searched for a mention of the lock
)

func newKey(name *configfile.Key) key {
	k := key{path: name.Path(maxContextKeys)}
	for _, part := range k.path[max(0, len(k.path)-maxNameKeys):] {
		for i, word := range splitWords(part) {
			k.words, k.first = append(k.words, word), append(k.first, i == 0)
		}
	}
	return k
}

// splitWords splits sessionTTLSeconds, session_ttl_seconds and the like.
func splitWords(name string) (words []string) {
	for part := range strings.FieldsFuncSeq(name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		start := 0
		for i := 1; i < len(part); i++ {
			lowerFollows := i+1 < len(part) && isLower(part[i+1])
			if isUpper(part[i]) && (!isUpper(part[i-1]) || lowerFollows) {
				words, start = append(words, strings.ToLower(part[start:i])), i
			}
		}
		words = append(words, strings.ToLower(part[start:]))
	}
	return words
}

// keyStart returns the index of the first word of the key that holds word i.
func (k key) keyStart(i int) int {
	for !k.first[i] {
		i--
	}
	return i
}

// A match is a key that ends in the name of an option.
type match struct {
	option  *specs.Option // nil if there is none
	name    string
	letters int    // the length of the name and its unit, without separators
	unit    string // that follows the name, as in leaseDurationSeconds
	prefix  string // the words before the name
	keys    int    // the number of keys that the name spans
	extra   string // the words before the name in its own key, as "dns" in dnsRetryPeriod
	job     role
	negated bool // as in --disable-leader-election
	certain bool // the name is not generic, or its place shows that it is the lock's
	other   bool // a word before the name makes it another setting
	byCall  bool // it is the lease of a lock call, and its name alone would not show that
}

// A role says how a setting relates to the jobs of a product that has several.
type role int

const (
	shared     role = iota // by all jobs, as a queue's visibility timeout is
	perJob                 // an option of one job
	jobDefault             // the default of such an option
	inJob                  // anything inside a job that the file names
	roleCount
)

func roleOf(o specs.Option, k key) role {
	switch {
	case o.PerJob == nil:
		return shared
	case slices.ContainsFunc(k.words, func(word string) bool { return slices.Contains(o.PerJob.Defaults, word) }):
		return jobDefault
	}
	return perJob
}

type matcher map[string]match // by folded name

func newMatcher(wanted []specs.Option) matcher {
	m := matcher{}
	for i, o := range slices.Backward(wanted) {
		for _, name := range slices.Backward(o.Names()) {
			m[Fold(name)] = match{option: &wanted[i], name: name}
		}
	}
	return m
}

var unitWords = map[string]string{
	"ms": "ms", "msec": "ms", "millis": "ms", "milliseconds": "ms",
	"s": "s", "sec": "s", "secs": "s", "second": "s", "seconds": "s",
	"mins": "m", "minutes": "m", "hours": "h",
}

var (
	qualifiers = strings.Fields("acquire block blocking connect connection idle max maximum min minimum poll read request retry socket wait write")
	bounds     = strings.Fields("max maximum min minimum")
	neutral    = strings.Fields("default set with config settings options client key redis")
)

// match finds the longest name at the end of a key, with or without a unit after it.
func (m matcher) match(k key, in *file) match {
	end := len(k.words)
	found := m.matchBefore(k, end, in)
	if end > 1 && found.option == nil && unitWords[k.words[end-1]] != "" {
		unit := unitWords[k.words[end-1]]
		end--
		if k.words[end-1] == "in" {
			end--
		}
		if found = m.matchBefore(k, end, in); found.option != nil && !isDuration(*found.option) {
			return match{}
		}
		found.unit = unit
	}
	return found
}

func (m matcher) matchBefore(k key, end int, in *file) match {
	for start := max(0, end-maxNameKeys); start < end; start++ {
		found, ok := m[strings.Join(k.words[start:end], "")]
		if !ok {
			continue
		}
		if short := m[strings.Join(k.words[k.keyStart(end-1):end], "")]; short.option == found.option && !short.option.Generic {
			found, start = short, k.keyStart(end-1) // echo the key as it is written
		}
		o, before := *found.option, start
		for !k.first[before] && slices.Contains(neutral, k.words[before-1]) {
			before--
		}
		if before > 0 {
			word := k.words[before-1]
			found.other = slices.Contains(o.NotAfter, word) || slices.Contains(o.NotAfter, word+"."+found.name) ||
				o.Generic && slices.Contains(qualifiers, word) || !k.first[before] && slices.Contains(bounds, word)
			found.negated = !k.first[before] && (word == "disable" || word == "no")
		}
		for _, first := range k.first[k.keyStart(start):] {
			if first {
				found.keys++
			}
		}
		found.letters = len(strings.Join(k.words[start:], ""))
		found.extra, found.job = strings.Join(k.words[k.keyStart(before):before], " "), roleOf(o, k)
		found.prefix = strings.Join(k.words[:before], " ")
		found.certain = !found.other && (!o.Generic || k.belongsToLock(o, before, start, end, in))
		return found
	}
	return match{}
}

// belongsToLock decides about a generic name in the words from start to end. Those from
// before to start mean nothing.
func (k key) belongsToLock(o specs.Option, before, start, end int, in *file) bool {
	mentions := func(words []string) bool { return concernsLock(o, words...) }
	parents := k.path[:len(k.path)-1]
	switch single := end-start == 1; {
	case !k.first[before] && single: // lock_ttl, but not lock_cache_ttl
		return mentions(k.words[before-1 : start])
	case o.OnlyUnder != nil:
		return mentions(parents[max(0, len(parents)-2):]) || end-start > 1 && mentions(k.words[start:end])
	case !k.first[before]:
		return mentions(k.words[k.keyStart(before):end]) || in.Code && mentions(k.path)
	case in.Code && single: // lock(timeout=5), but not lock.start(timeout=5)
		return mentions(parents[max(0, len(parents)-1):])
	case in.Code:
		return mentions(k.path) || in.namesProduct
	}
	return before == 0 || mentions(k.path)
}

var otherLocks = strings.NewReplacer("block", "", "clock", "", "deadlock", "")

func concernsLock(o specs.Option, names ...string) bool {
	return containsAny(otherLocks.Replace(strings.ToLower(strings.Join(names, " "))), sections(o))
}

func containsAny(text string, words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
}

func sections(o specs.Option) []string {
	if o.OnlyUnder != nil {
		return o.OnlyUnder
	}
	return slices.Concat([]string{"lock", "mutex"}, o.Sections)
}

func isDuration(o specs.Option) bool { return o.Flag != "" || o.Values == nil }
