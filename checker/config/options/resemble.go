package options

import (
	"slices"
	"strings"

	"github.com/agext/levenshtein"

	"lockcheck/checker/config/configfile"
	"lockcheck/specs"
)

// timeWords are interchangeable in the name of a duration.
var timeWords = strings.Fields("time timeout duration period interval deadline ttl expiry expiration expire expires lifetime in")

// A likeness recognizes keys that are no name of an option, but may be meant as one.
type likeness struct {
	option  specs.Option
	product []string            // the words in all of the product's names
	stems   map[string][]string // the words that are not vague, in each of the option's names
}

func newLikeness(o specs.Option, product []string) likeness {
	l := likeness{option: o, product: product, stems: map[string][]string{}}
	for _, name := range o.Names() {
		l.stems[name] = slices.DeleteFunc(splitWords(name), l.isVague)
	}
	return l
}

// resembles reports whether a setting that was not read may hold the option's value.
// beside says whether one of the product's options has the same parent.
func (l likeness) resembles(c candidate, beside bool) bool {
	o := l.option
	if c.other || len(c.key.words) == 0 {
		return false
	}
	if c.Kind == configfile.Collection {
		return c.certain && c.option.Name == o.Name && !o.Generic
	}
	if !plausible(o, *c.Setting) || c.certain {
		return false
	}
	last := c.key.words[c.key.keyStart(len(c.key.words)-1):]
	if l.abbreviates(c, last) {
		return true
	}
	if o.OnlyUnder != nil || c.in.Code && o.Generic { // too common to judge by the enclosing keys
		return concernsLock(o, last...) && slices.ContainsFunc(o.Names(), func(name string) bool { return l.paraphrases(last, name, false) })
	}
	near := beside || concernsLock(o, c.key.path...)
	return slices.ContainsFunc(o.Names(), func(name string) bool {
		return (near || !o.Generic) && (extends(last, name) || misspells(last, name)) || l.paraphrases(last, name, near && !c.in.Code)
	})
}

// plausible reports whether the option could have the setting's value.
func plausible(o specs.Option, s configfile.Setting) bool {
	switch s.Kind {
	case configfile.Literal, configfile.Fallback:
		if s.Expression != nil && s.Expression.Uses != nil {
			return false // the constant is judged by its own name
		}
		_, special := o.Values[strings.ToLower(s.Value)]
		return special || o.Flag != "" && startsLikeDuration(s.Value)
	case configfile.Placeholder:
		return true
	}
	return false // code computes much from an option, such as a deadline
}

func startsLikeDuration(value string) bool {
	return strings.IndexAny(strings.TrimPrefix(value, "PT"), "0123456789") == 0
}

// abbreviates reports whether a key keeps only the second word of a generic name, and its
// parent names the product or the first word: zookeeper.timeout or SessionEntry.TTL.
func (l likeness) abbreviates(c candidate, last []string) bool {
	o := l.option
	k := c.key
	name := splitWords(l.option.Name)
	keepsSecondWord := len(name) >= 2 && slices.Equal(last, name[1:2])
	hasParent := len(k.path) >= 2
	if !o.Generic || o.OnlyUnder != nil || !keepsSecondWord || !hasParent {
		return false
	}
	own := c.in.Code || len(k.path) == 2 || concernsLock(o, k.path...) // unlike server.servlet.session.timeout
	return slices.ContainsFunc(splitWords(k.path[len(k.path)-2]), func(word string) bool {
		return own && word == name[0] || slices.Contains(o.Sections, word)
	})
}

// extends reports whether the words hold the name and more, as leaseDurationOverride does.
func extends(words []string, name string) bool {
	name = Fold(name)
	for start := range words {
		rest := name
		for _, word := range words[start:] {
			var found bool
			if rest, found = strings.CutPrefix(rest, word); !found {
				break
			} else if rest == "" {
				return true
			}
		}
	}
	return false
}

func misspells(words []string, name string) bool {
	const shortest = 8 // shorter names are too close to other words
	name = Fold(name)
	for start := range words {
		tail := strings.Join(words[start:], "")
		mayBeClose := len(name) >= shortest && tail[0] == name[0] && len(tail) <= len(name)+2
		if mayBeClose && levenshtein.Distance(tail, name, nil) <= 1+len(name)/12 {
			return true
		}
	}
	return false
}

// isVague reports whether a word could be in the name of any of the lock's durations.
func (l likeness) isVague(word string) bool {
	return slices.Contains(timeWords, word) || slices.Contains(neutral, word) || unitWords[word] != "" || concernsLock(l.option, word)
}

// paraphrases reports whether the words end in the name with other words for a duration,
// as renewInterval does for renewDeadline. Unless the key is near the lock's other
// settings, the words themselves must mention the lock.
func (l likeness) paraphrases(words []string, name string, near bool) bool {
	stem := l.stems[name]
	if len(stem) > 0 && !slices.Contains(words, stem[0]) { // true of most keys, and cheap to see
		return false
	}
	start := len(words)
	for start > 0 && (l.isVague(words[start-1]) || len(stem) > 0 && slices.Contains(l.product, words[start-1])) {
		start--
	}
	tail := words[start:]
	if slices.ContainsFunc(stem, func(word string) bool { return !slices.Contains(tail, word) }) {
		return false
	}
	if len(stem) == 0 && !slices.ContainsFunc(tail, func(word string) bool { return slices.Contains(timeWords, word) }) {
		return false
	}
	return near && start == 0 || concernsLock(l.option, tail...)
}

// findLookalikes returns the settings that resemble an option, each as a candidate of that option.
func (r *reader) findLookalikes() (all []candidate) {
	setsFlags := func(o specs.Option) bool { return len(flagsOf(o)) > 0 }
	likenesses := mapped(filter(r.wanted, setsFlags), func(o specs.Option) likeness { return newLikeness(o, r.vocabulary) })
	accounted := r.accounted()
	for c := range r.candidates {
		besideOptions := c.Key.Parent != nil && r.parents[c.Key.Parent]
		for _, l := range likenesses {
			if !accounted[c.Key] && len(all) < maxCandidates && l.resembles(c, besideOptions) {
				alike := c
				alike.match = match{option: &l.option, keys: 1}
				all = append(all, alike)
			}
		}
	}
	return all
}
