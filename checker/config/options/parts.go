package options

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report/phrase"
)

// This file finds the selectors that a suite can store, which must outlast edits to the files.

// SelectsLine reports whether a file's selector is a line number.
func SelectsLine(f File) bool { return lineSelector.MatchString(f.Selector) }

// LineNames returns the selectors without a number that have the option on the line which one
// of the files selects, the widest first.
func (s *Settings) LineNames(given []File, line File) (names []string) {
	r, err := s.selected(given)
	if err != nil {
		return nil
	}
	for _, c := range r.named {
		if c.in.name == line.Name && r.selector(c.in, line.Selector).line == c.Line {
			names = append(names, c.selectors(false)...)
			break
		}
	}
	return slices.DeleteFunc(names, hasNumber)
}

func hasNumber(selector string) bool {
	return slices.ContainsFunc(configfile.Steps(selector), isNumber) || lineSelector.MatchString(selector)
}

// lastingSelectors returns the selectors without a number that have a setting: its profile, and then the widest.
func (c candidate) lastingSelectors() []string {
	all := slices.Concat(c.Part.Profiles(), c.selectors(false), []string{c.Key.Name})
	return slices.DeleteFunc(all, func(text string) bool { return hasNumber(text) || strings.Contains(text, "$") })
}

// A Job is a job, or the default of all jobs, and the files with the selectors that check it.
type Job struct {
	Name  string
	Files []File
}

// A jobGroup holds the settings of a job or of a default.
type jobGroup struct {
	id, name string
	settings []candidate
}

// Jobs divides the files into their jobs and defaults. It returns nil if there is only one, or
// if the selectors already choose among them.
func (s *Settings) Jobs(given []File) (all []Job, err error) {
	r, err := s.selected(given)
	if err != nil {
		return nil, err
	}
	jobIsSelected := r.selection.narrowed[inJob] && slices.ContainsFunc(r.files, r.selection.restricts)
	if !r.selection.hasJobs || jobIsSelected {
		return nil, nil
	}

	groups := r.jobGroups()
	if len(groups) < 2 {
		return nil, nil
	} else if len(groups) > maxValues {
		return nil, fmt.Errorf("%s: more than %d jobs; select one with --config FILE#JOB", r.fileLabels(), maxValues)
	}
	for _, g := range groups {
		var others []candidate
		for _, other := range groups {
			if other != g {
				others = append(others, other.settings...)
			}
		}
		c := g.settings[0]
		text := cmp.Or(r.selectorOfCall(g.settings, others), r.selectorFor(c, others, true))
		if text == "" {
			return nil, fmt.Errorf("%s: no selector tells %s from the other jobs; give it a name of its own", c.place(), phrase.Quote(g.name))
		}
		all = append(all, Job{g.name, withSelector(given, text, slices.Concat(others, g.settings))})
	}
	return all, nil
}

// jobGroups returns the defaults and the jobs. Where the files name no job, each mapping with
// an option of a job is one.
func (r *reader) jobGroups() (groups []*jobGroup) {
	byID := map[string]*jobGroup{}
	add := func(id, name string, c candidate) {
		if byID[id] == nil {
			byID[id] = &jobGroup{id: id, name: name}
			groups = append(groups, byID[id])
		}
		byID[id].settings = append(byID[id].settings, c)
	}
	var unnamed []candidate
	hasDefault := false
	for _, c := range r.named {
		switch role := r.selection.role(c); {
		case !r.selection.keeps(c) || c.option.PerJob == nil:
		case role == jobDefault:
			hasDefault = true
			add("default "+c.mapping(), "default", c)
		case role == inJob:
			add("job "+c.Job, "job "+c.Job, c)
		default:
			unnamed = append(unnamed, c)
		}
	}
	isDivided := len(groups) > 1         // so a job without a check of its own would have none
	for s := range settingsIn(r.files) { // a job that uses the default may later get a value of its own
		if job := s.Job; job != "" && (hasDefault || s.in.Code && isDivided) && byID["job "+job] == nil {
			add("job "+job, "job "+job, candidate{located: s})
		}
	}
	if !slices.ContainsFunc(groups, func(g *jobGroup) bool { return strings.HasPrefix(g.id, "job ") }) && standTogether(unnamed) {
		for _, c := range unnamed {
			add("key "+c.Address.Parent.String(), "job "+cmp.Or(c.jobName(), c.Key.Name), c)
		}
	}
	return groups
}

// mapping names the call or mapping that holds a setting. In code, an address also depends on where the lines break.
func (c candidate) mapping() string {
	if c.in.Code {
		return c.Key.Parent.String()
	}
	return c.Address.Parent.String()
}

// selectorOfCall returns the name of the call in code that has some defaults, if that selects them alone, or "".
func (r *reader) selectorOfCall(defaults, unwanted []candidate) string {
	first := defaults[0]
	if !first.in.Code || first.job != jobDefault || first.Key.Parent.Name == "" { // every key of code has a parent
		return ""
	}
	text := first.Key.Parent.Name
	selects := func(c candidate) bool { return r.selector(c.in, text).matches(c.Setting) }
	if slices.ContainsFunc(unwanted, selects) {
		return ""
	}
	return text
}

// standTogether reports whether one option is in every mapping that has any. Otherwise the
// mappings may be parts of one job, as a function and its event source are.
func standTogether(all []candidate) bool {
	parents, ofOption := map[string]bool{}, map[string]map[string]bool{}
	for _, c := range all {
		if ofOption[c.option.Name] == nil {
			ofOption[c.option.Name] = map[string]bool{}
		}
		parent := c.Address.Parent.String()
		parents[parent], ofOption[c.option.Name][parent] = true, true
	}
	return slices.ContainsFunc(all, func(c candidate) bool { return len(ofOption[c.option.Name]) == len(parents) })
}

// withSelector adds a selector to the files that hold any of the settings.
func withSelector(given []File, text string, settings []candidate) (files []File) {
	done := map[string]bool{}
	for _, f := range given {
		holds := slices.ContainsFunc(settings, func(c candidate) bool { return c.in.name == f.Name })
		if !holds || f.Selector != "" {
			files = append(files, f)
		}
		if holds && !done[f.Name] {
			f.Selector, done[f.Name] = text, true
			files = append(files, f)
		}
	}
	return files
}
