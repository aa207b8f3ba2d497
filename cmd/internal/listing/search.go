package listing

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"lockcheck/checker/report/words"
	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
	"lockcheck/out"
	"lockcheck/specs"
)

// realBugs has the cases of docs/reference/real-bugs.md as topics. go generate rewrites it.
//
//go:embed real-bugs.json
var realBugs []byte

// Topic is a real bug or a flag, with a command that shows it.
type Topic struct {
	Title   string `json:"title"`
	Text    string `json:"text"`
	Command string `json:"command"`
}

// Matches describes the fault, the real bugs and the flags that a query matches, and the entries
// that [specs.Search] found for it. It returns "" if there are none.
func Matches(query string, entries []specs.Entry) (string, error) {
	var bugs []Topic
	if err := json.Unmarshal(realBugs, &bugs); err != nil {
		return "", err
	}
	bugs = slices.DeleteFunc(bugs, func(t Topic) bool { return !mentions(t.Title+" "+t.Text+" "+t.Command, query) })
	flags, err := matchingFlags(query)
	if err != nil {
		return "", err
	}
	var sections []string
	if hint := words.Hint(query); hint != "" {
		sections = append(sections, strings.Join(out.Wrap("With any protocol: "+hint+".", 80), "\n")+"\n")
	}
	if len(entries) > 0 {
		sections = append(sections, entryLines(entries))
	}
	if len(bugs) > 0 {
		sections = append(sections, "Real bugs\n"+topicLines(bugs))
	}
	if len(flags) > 0 {
		sections = append(sections, "Flags\n"+topicLines(flags))
	}
	return strings.Join(sections, "\n"), nil
}

func topicLines(topics []Topic) string {
	var b strings.Builder
	for _, t := range topics {
		fmt.Fprintf(&b, "  %s\n    %s\n", strings.Join(out.Wrap(t.Title, 78), "\n  "), t.Command)
	}
	return b.String()
}

// matchingFlags returns each parameter and duration that mentions a query, with the first
// protocol that accepts it.
func matchingFlags(query string) (found []Topic, err error) {
	entries, err := specs.Entries()
	seen := map[string]bool{}
	for _, e := range entries {
		if e.Base != "" || seen[e.Spec] {
			continue
		}
		seen[e.Spec] = true
		target, err := verify.Library(e.Name)
		if err != nil {
			return nil, err
		}
		try := func(flag, value, help string, timed bool) {
			title := "--" + flag + ": " + help
			if !mentions(title+" "+value, query) || slices.ContainsFunc(found, func(t Topic) bool { return t.Title == title }) {
				return
			}
			req := verify.Request{Params: map[string]string{flag: value}, Timed: timed}
			if _, err := target.Plan(req); err == nil {
				found = append(found, Topic{Title: title, Command: "lockcheck check " + req.Command(e.Name)})
			}
		}
		for _, p := range murphi.Params(target.Peek()) {
			standard := cmp.Or(e.Params[p.Flag], p.Default)
			for _, value := range p.Values {
				if value != standard {
					try(p.Flag, value, p.Help, false)
				}
			}
			try(p.Flag, standard, p.Help, false)
		}
		for _, d := range murphi.Durations(target.Peek()) {
			try(d.Flag, target.Default(d), d.Ann.Help, true)
		}
	}
	return found, err
}

// mentions reports whether a text has every word of a query, whatever its case and ending.
func mentions(text, query string) bool {
	has, wanted := stems(text), stems(query)
	return len(wanted) > 0 && !slices.ContainsFunc(wanted, func(stem string) bool { return !slices.Contains(has, stem) })
}

// synonyms maps a word that users search for to the one that the library uses.
var synonyms = map[string]string{"quorum": "majority", "uuid": "guid"}

// stems splits a text into words, and reduces "expires", "expired" and "expiry" to one.
func stems(text string) []string {
	const shortest = 4
	all := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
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
