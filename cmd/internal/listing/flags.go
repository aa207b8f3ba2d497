package listing

import (
	"slices"
	"strings"
)

// A Flag is what a search knows of one flag of a command.
type Flag struct {
	Name   string
	Values []string // nil unless it takes one of a few words
	Help   string
}

// maxSuggestions is the most flags that a hint names. A word that matches more says too little.
const maxSuggestions = 3

// FlagsMeaning returns the flags that a word is another name for, such as "--job-time" for "job".
// If there are none, it returns those with such a value, such as "--guard compare-version" for "cas".
func FlagsMeaning(word string, flags []Flag) []string {
	terms := equivalents(word)
	var byName, byValue []string
	for _, flag := range flags {
		if isOneOf(flag.Name, terms) {
			byName = append(byName, "--"+flag.Name)
		}
		for _, value := range flag.Values {
			if isOneOf(value, terms) {
				byValue = append(byValue, "--"+flag.Name+" "+value)
			}
		}
	}

	if byName != nil {
		return ifFew(byName)
	}
	return ifFew(byValue)
}

// FlagsBeginning returns the flags that a word abbreviates, such as "--language" for "lang".
func FlagsBeginning(word string, flags []Flag) []string {
	var found []string
	for _, flag := range flags {
		if strings.HasPrefix(flag.Name, word) {
			found = append(found, "--"+flag.Name)
		}
	}
	return ifFew(found)
}

// FlagsMentioning returns the flags that have a word in their name, values or description.
func FlagsMentioning(word string, flags []Flag) []string {
	var found []string
	for _, flag := range flags {
		// A synonym or a part of a value is too weak a sign: a flag that mentions a majority sets no quorum.
		helpWords := strings.FieldsFunc(strings.ToLower(flag.Help), func(r rune) bool { return strings.ContainsRune(" ,.:;()'", r) })
		if slices.Contains(slices.Concat(strings.Split(flag.Name, "-"), flag.Values, helpWords), word) {
			found = append(found, "--"+flag.Name)
		}
	}
	return ifFew(found)
}

func ifFew(suggestions []string) []string {
	if len(suggestions) > maxSuggestions {
		return nil
	}
	return suggestions
}
