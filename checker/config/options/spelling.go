package options

import (
	"regexp"
	"strings"

	"lockcheck/specs"
)

// Respell returns the key that sets another option in the style of one that sets from:
// LEADER_RENEW_DEADLINE for LEADER_LEASE_DURATION. It reports false if the key does not
// hold the option's name, as that of a constant need not.
func Respell(key string, from, to specs.Option) (string, bool) {
	var span []int
	name := to.Name
	for i, known := range from.Names() {
		found := regexp.MustCompile(`(?i)` + strings.Join(splitWords(known), `[-_.]?`)).FindStringIndex(key)
		if found == nil || span != nil && found[1]-found[0] >= span[1]-span[0] { // the shortest keeps the most of the key
			continue
		}
		span = found
		if len(to.Also) == len(from.Also) { // the names of a product's options correspond
			name = to.Names()[i]
		}
	}
	if span == nil {
		return "", false
	}
	return key[:span[0]] + inStyleOf(key[span[0]:span[1]], name) + key[span[1]:], true
}

func inStyleOf(sample, name string) string {
	words, separator := splitWords(name), "_"
	i := strings.IndexAny(sample, "-_.")
	if i >= 0 {
		separator = sample[i : i+1]
	}
	switch {
	case sample == strings.ToUpper(sample):
		return strings.ToUpper(strings.Join(words, separator))
	case i >= 0:
		return strings.Join(words, separator)
	case sample == strings.ToLower(sample): // one word shows no style
		return name
	}
	for i, word := range words {
		if i > 0 || sample[:1] == strings.ToUpper(sample[:1]) {
			words[i] = strings.ToUpper(word[:1]) + word[1:]
		}
	}
	return strings.Join(words, "")
}
