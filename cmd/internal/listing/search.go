package listing

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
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
// that [Search] found for it. It returns "" if there are none.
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
	if hint := FaultHint(query); hint != "" {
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

// matchingFlags returns each parameter and duration that matches a query, with a command for the
// first protocol that accepts it.
func matchingFlags(query string) (found []Topic, err error) {
	entries, err := specs.Entries()
	if err != nil {
		return nil, err
	}

	terms := equivalents(query)
	searchedSpecs := map[string]bool{}
	foundTitles := map[string]bool{}
	for _, entry := range entries {
		if entry.Base != "" || searchedSpecs[entry.Spec] {
			continue
		}
		searchedSpecs[entry.Spec] = true
		target, err := verify.Library(entry.Name)
		if err != nil {
			return nil, err
		}

		for _, s := range settingsOf(target) {
			title := "--" + s.flag + ": " + s.help
			matches := mentions(title+" "+s.value, query) || isOneOf(s.flag, terms) || isOneOf(s.value, terms)
			if !matches || foundTitles[title] {
				continue
			}
			if command := s.command(target); command != "" {
				found = append(found, Topic{Title: title, Command: command})
				foundTitles[title] = true
			}
		}
	}
	return found, nil
}

// A setting is a flag of a model with one value.
type setting struct {
	flag, value, help string
	isDuration        bool
}

// settingsOf returns every value of a library lock's parameters, and its default durations. A
// parameter's default comes last, because another value makes the better example.
func settingsOf(target *verify.Target) (all []setting) {
	for _, param := range murphi.Params(target.Peek()) {
		byDefault := cmp.Or(target.Entry.Params[param.Flag], param.Default)
		for _, value := range param.Values {
			if value != byDefault {
				all = append(all, setting{flag: param.Flag, value: value, help: param.Help})
			}
		}
		all = append(all, setting{flag: param.Flag, value: byDefault, help: param.Help})
	}
	for _, duration := range murphi.Durations(target.Peek()) {
		all = append(all, setting{flag: duration.Flag, value: target.Default(duration), help: duration.Ann.Help, isDuration: true})
	}
	return all
}

// command returns a valid check of a lock with the setting, or "". It adds a job that reads if
// the setting needs one, as a version check does.
func (s setting) command(target *verify.Target) string {
	for _, params := range []map[string]string{{}, {"workload": "rmw"}} {
		params[s.flag] = s.value
		req := verify.Request{Params: params, Timed: s.isDuration}
		if _, err := target.Plan(req); err == nil {
			return "lockcheck check " + req.Command(target.Name)
		}
	}
	return ""
}
