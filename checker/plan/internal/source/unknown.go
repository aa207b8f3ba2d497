package source

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// unknownName returns the error for a name that is not in the library. It suggests similar names
// for a typo, the entries that mention the name, or else a protocol for each backend.
func unknownName(name string, protocols []specs.Entry) error {
	if similar, isTypo := similarNames(subject.Fold(name)); isTypo {
		return fmt.Errorf("unknown protocol %q; did you mean %s?\n`lockcheck list` shows all protocols and products", name, phrase.Or(similar))
	}
	choices := cmp.Or(listMentions(name), listBackends(protocols))
	return fmt.Errorf("unknown protocol %q: it is not in the library\n%s"+
		"Or describe your own: lockcheck init --model mine.murphi, or mine.go", name, choices)
}

// similarNames returns the nearest names in the library, quoted, if name misspells one or is part of one.
func similarNames(name string) (similar []string, isTypo bool) {
	known := specs.KnownNames()
	isPart := slices.ContainsFunc(known, func(other string) bool { return strings.Contains(other, name) })
	if !isPart && syntax.Suggest(name, known) == "" {
		return nil, false
	}

	for _, near := range phrase.Nearest(name, known, 3) {
		similar = append(similar, strconv.Quote(near))
	}
	return similar, true
}

// listMentions lists the first entries of the catalogue that mention a word, or returns "".
func listMentions(word string) string {
	found, _ := specs.Search(word) // the catalogue has been read without an error
	if found == nil {
		return ""
	}

	const shown = 10
	text := fmt.Sprintf("`lockcheck list %s` finds:\n", phrase.Shell(word))
	for _, entry := range found[:min(len(found), shown)] {
		text += fmt.Sprintf("  %-25s %s\n", entry.Name, entry.Title)
	}
	return text
}

// listBackends lists, for each backend, the first protocol that a product uses.
func listBackends(protocols []specs.Entry) string {
	text := "Choose by where the lock is stored (`lockcheck list` has more):\n"
	listed := map[string]bool{}
	for _, entry := range protocols {
		if !listed[entry.Backend] && len(entry.Products) > 0 {
			listed[entry.Backend] = true
			text += fmt.Sprintf("  %-15s%s\n", entry.Name, entry.Backend)
		}
	}
	return text
}
