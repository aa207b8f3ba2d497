package listing

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"lockcheck/checker/report/words"
)

// equivalentTerms are groups of names for one job or remedy: those that users know, and those that
// the models use. They apply to a whole query, in which spaces and hyphens count alike.
var equivalentTerms = [][]string{
	{"job-time", "job"},
	{"rmw", "read-modify-write", "debit"},
	{"compare-version", "cas", "compare-and-set", "compare-and-swap", "version-check", "optimistic-locking", "etag"},
	{"renewal", "renew", "extend", "refresh"},
	{"clients", "processes", "contenders"},
	{"nodes", "instances", "masters"},
}

// equivalents returns a query, followed by the other terms for the same thing.
func equivalents(query string) []string {
	isQuery := func(term string) bool { return sameTerm(term, query) }
	for _, group := range equivalentTerms {
		if slices.ContainsFunc(group, isQuery) {
			others := slices.DeleteFunc(slices.Clone(group), isQuery)
			return append([]string{query}, others...)
		}
	}
	return []string{query}
}

// FaultHint is [words.Hint], but does not take a known term apart. "swap" leads to a pause,
// whereas "compare-and-swap" leads to no fault.
func FaultHint(query string) string {
	isKnownPhrase := len(stems(query)) > 1 && len(equivalents(query)) > 1
	if isKnownPhrase {
		return ""
	}
	return words.Hint(query)
}

// sameTerm reports whether two terms have the same words, whatever their case and endings.
func sameTerm(a, b string) bool { return slices.Equal(stems(a), stems(b)) }

// containsTerm reports whether a text has the words of a term in a row. "SET with compare-and-delete"
// mentions every word of "compare-and-set", but does not contain that term.
func containsTerm(text, term string) bool {
	padded := func(s string) string { return " " + strings.Join(stems(s), " ") + " " }
	return strings.Contains(padded(text), padded(term))
}

// isOneOf reports whether a name is the same term as one of terms.
func isOneOf(name string, terms []string) bool {
	return slices.ContainsFunc(terms, func(term string) bool { return sameTerm(name, term) })
}

// mentions reports whether a text has every word of a query, whatever its case and ending.
func mentions(text, query string) bool {
	has, wanted := stems(text), stems(query)
	return len(wanted) > 0 && !slices.ContainsFunc(wanted, func(stem string) bool { return !slices.Contains(has, stem) })
}

// abbreviates reports whether a query begins a word of a text, as "postgres" does "PostgreSQL". A short
// one such as "del" would do so by chance.
func abbreviates(query, text string) bool {
	const shortest = 5
	begins := func(word string) bool { return strings.HasPrefix(word, strings.ToLower(query)) }
	return len(query) >= shortest && slices.ContainsFunc(wordsOf(text), begins)
}

// wordsOf returns the words of a text in lower case.
func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// synonyms maps a word that users search for to the one that the library uses.
var synonyms = map[string]string{"quorum": "majority", "uuid": "guid"}

// stems splits a text into words, and reduces "expires", "expired" and "expiry" to one.
func stems(text string) []string {
	const shortest = 4
	all := wordsOf(text)
	for i, word := range all {
		word = cmp.Or(synonyms[word], word)
		all[i] = word
		for _, ending := range []string{"ing", "ed", "es", "s", "e", "y"} {
			if stem, ok := strings.CutSuffix(word, ending); ok && len(stem) >= shortest {
				all[i] = stem
				break
			}
		}
	}
	return all
}
