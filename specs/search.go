package specs

import (
	"slices"
	"strings"
)

// Search returns the entries that mention a phrase, in any case. If none does, it returns those
// that mention each of its words.
func Search(phrase string) ([]Entry, error) {
	entries, err := Entries()
	phrase = strings.ToLower(phrase)
	words := strings.FieldsFunc(phrase, func(r rune) bool { return strings.ContainsRune(" -_", r) })
	var whole, byWords []Entry
	for _, e := range entries {
		text := strings.ToLower(strings.Join(slices.Concat([]string{e.Name, e.Title, e.Backend, e.Family}, e.Aliases, e.Products, e.Keywords), "\n"))
		if strings.Contains(text, phrase) {
			whole = append(whole, e)
		} else if len(words) > 0 && !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) }) {
			byWords = append(byWords, e)
		}
	}
	if whole == nil {
		return byWords, err
	}
	return whole, err
}
