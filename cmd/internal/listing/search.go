package listing

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"lockcheck/out"
	"lockcheck/specs"
)

// realBugs has the cases of docs/catalogue/real-bugs.md as topics. go generate rewrites it.
//
//go:embed real-bugs.json
var realBugs []byte

// Topic is a real bug or a flag, with a command that shows it.
type Topic struct {
	Title   string `json:"title"`
	Text    string `json:"text"`
	Command string `json:"command"`
}

// Search returns the entries that mention a query. If none does, it returns those whose name or
// title has another term for it, such as cas for "compare-and-swap".
func Search(query string) ([]specs.Entry, error) {
	found, err := specs.Search(query)
	if err != nil || len(found) > 0 {
		return found, err
	}

	entries, err := specs.Entries()
	otherTerms := equivalents(query)[1:]
	for _, entry := range entries {
		mentioned := func(term string) bool { return containsTerm(entry.Name+" "+entry.Title, term) }
		if slices.ContainsFunc(otherTerms, mentioned) {
			found = append(found, entry)
		}
	}
	return found, err
}

// Matches describes the fault, the real bugs and the flags that a query matches, and the entries
// that [Search] found for it. It returns "" if there are none. A direct answer comes first, or with
// answerLast at the end, which is what a terminal shows of a long output.
func Matches(query string, entries []specs.Entry, answerLast bool) (string, error) {
	if sameTerm(query, "faults") { // nearly every entry and bug mentions one
		return paragraph("`lockcheck faults` lists the faults; `lockcheck show NAME` has those of a lock."), nil
	}
	sections, err := matchingSections(query, entries)
	if err != nil {
		return "", err
	}

	switch answer := directAnswer(query); {
	case answer == "":
	case answerLast:
		sections = append(sections, answer)
	default:
		sections = slices.Insert(sections, 0, answer)
	}
	return strings.Join(sections, "\n"), nil
}

// replicationTerms are the Redis features that users expect to make a failover safe.
var replicationTerms = []string{"WAIT", "min-replicas-to-write"}

// externalEffects are words for work that cannot check a fencing token.
var externalEffects = []string{"payment", "payments", "charge", "email", "emails", "e-mail", "idempotency"}

// directAnswer says which fault or advice a query is about, or returns "".
func directAnswer(query string) string {
	for _, term := range replicationTerms {
		if isOneOf(query, []string{term, "Redis " + term}) {
			answer := "Redis's " + term + " does not cover a failover, because the promoted replica can still lack the lock."
			return paragraph(answer) + "    lockcheck check redis --faults failover\n"
		}
	}
	if isOneOf(query, externalEffects) {
		answer := "No lock keeps a payment or an email from happening twice, because two clients can both act as holder. " +
			"Make it idempotent: give each one a unique key that its receiver accepts only once."
		return paragraph(answer) + "    lockcheck check etcd --fencing --property mutual-exclusion\n"
	}
	if hint := FaultHint(query); hint != "" {
		return paragraph("With any protocol: " + hint + ".")
	}
	return ""
}

// matchingSections describes what has the words of a query, and then what has them only inside other words.
func matchingSections(query string, entries []specs.Entry) (sections []string, err error) {
	var bugs []Topic
	if err := json.Unmarshal(realBugs, &bugs); err != nil {
		return nil, err
	}
	bugs = slices.DeleteFunc(bugs, func(t Topic) bool { return !mentions(t.Title+" "+t.Text+" "+t.Command, query) })
	flags, err := matchingFlags(query)
	if err != nil {
		return nil, err
	}

	whole, partial := byWholeWords(entries, query)
	if whole == nil && len(bugs) == 0 && len(flags) == 0 {
		whole, partial = entries, nil // there is nothing to prefer
	}

	if len(whole) > 0 {
		sections = append(sections, entryLines(whole))
	}
	if len(flags) > 0 {
		sections = append(sections, "Flags\n"+topicLines(flags))
	}
	if len(bugs) > 0 {
		sections = append(sections, "Real bugs\n"+topicLines(bugs))
	}
	if len(partial) > 0 {
		sections = append(sections, paragraph("Inside a longer word: "+strings.Join(partial, ", ")))
	}
	return sections, nil
}

// byWholeWords separates the entries that have the words of a query from the names of the others.
func byWholeWords(entries []specs.Entry, query string) (whole []specs.Entry, partial []string) {
	terms := equivalents(query)
	for _, e := range entries {
		text := strings.Join(slices.Concat([]string{e.Name, e.Title, e.Backend, e.Family}, e.Aliases, e.Products, e.Keywords), " ")
		hasWords := slices.ContainsFunc(terms, func(term string) bool { return mentions(text, term) })
		beginsName := strings.HasPrefix(e.Name, strings.ToLower(query)) // as zk does zkqueue
		if hasWords || beginsName || abbreviates(query, text) {
			whole = append(whole, e)
		} else {
			partial = append(partial, e.Name)
		}
	}
	return whole, partial
}

func paragraph(text string) string { return strings.Join(out.Wrap(text, 80), "\n") + "\n" }

func topicLines(topics []Topic) string {
	var b strings.Builder
	for _, t := range topics {
		fmt.Fprintf(&b, "  %s\n    %s\n", strings.Join(out.Wrap(t.Title, 78), "\n  "), t.Command)
	}
	return b.String()
}
