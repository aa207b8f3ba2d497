package listing

import (
	"cmp"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// matchingFlags returns each parameter and duration that matches a query, with a command for the
// first protocol that accepts it. The values that match only by their descriptions follow.
func matchingFlags(query string) ([]Topic, error) {
	entries, err := specs.Entries()
	if err != nil {
		return nil, err
	}

	var flags, values []Topic
	terms := equivalents(query)
	searchedSpecs := map[string]bool{}
	for _, entry := range entries {
		if entry.Base != "" || searchedSpecs[entry.Spec] {
			continue
		}
		searchedSpecs[entry.Spec] = true
		target, err := plan.Library(entry.Name)
		if err != nil {
			return nil, err
		}

		for _, s := range settingsOf(target) {
			flagTitle := "--" + s.flag + ": " + s.help
			valueTitle := "--" + s.flag + " " + s.value + ": " + s.meaning
			switch {
			case mentions(flagTitle+" "+s.value, query) || isOneOf(s.flag, terms) || isOneOf(s.value, terms):
				flags = withTopic(flags, flagTitle, s, target)
			case s.meaning != "" && mentions(valueTitle, query):
				values = withTopic(values, valueTitle, s, target)
			}
		}
	}

	// The shorter a description is, the more it is about the query.
	slices.SortStableFunc(values, func(a, b Topic) int { return len(a.Title) - len(b.Title) })
	return append(flags, values...), nil
}

// withTopic adds a setting of a lock, unless its title is there already or the lock rejects it.
func withTopic(topics []Topic, title string, s setting, target *plan.Target) []Topic {
	if slices.ContainsFunc(topics, func(t Topic) bool { return t.Title == title }) {
		return topics
	}
	command := s.command(target)
	if command == "" {
		return topics
	}
	return append(topics, Topic{Title: title, Command: command})
}

// A setting is a flag of a model with one value.
type setting struct {
	flag, value, help string
	meaning           string // of the value; may be empty
	isDuration        bool
}

// settingsOf returns every value of a library lock's parameters, and its default durations. A
// parameter's default comes last, because another value makes the better example.
func settingsOf(target *plan.Target) (all []setting) {
	legends := legendsOf(target.Peek())
	for _, param := range murphi.Params(target.Peek()) {
		meanings := legendFor(param.Values, legends)
		byDefault := cmp.Or(target.Entry.Params[param.Flag], param.Default)
		for _, value := range param.Values {
			if value != byDefault {
				all = append(all, setting{flag: param.Flag, value: value, help: param.Help, meaning: meanings[value]})
			}
		}
		all = append(all, setting{flag: param.Flag, value: byDefault, help: param.Help, meaning: meanings[byDefault]})
	}
	for _, duration := range murphi.Durations(target.Peek()) {
		all = append(all, setting{flag: duration.Flag, value: target.Default(duration), help: duration.Ann.Help, isDuration: true})
	}
	return all
}

// command returns a valid check of a lock with the setting, or "". It adds a job that reads if
// the setting needs one, as a version check does.
func (s setting) command(target *plan.Target) string {
	for _, params := range []map[string]string{{}, {"workload": "rmw"}} {
		params[s.flag] = s.value
		req := request.Request{Params: params, Timed: s.isDuration}
		if _, err := verdict.Plan(target, req); err == nil {
			return "lockcheck check " + req.Command(target.Name)
		}
	}
	return ""
}
