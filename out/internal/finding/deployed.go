package finding

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
)

// Diagnosed returns the diagnosis of a check, which must have one. path may be nil.
func Diagnosed(c *report.Compared, path func(string) string) describe.Diagnosed {
	return describe.Diagnosed{Diagnosis: c.Diagnosis, Suite: c.At.File, Command: c.Command, Path: path}
}

// Invalid reports whether the check could not run because of its config files.
func (f Finding) Invalid() bool {
	return f.Check.Report == nil && f.Check.Diagnosis != nil && !f.IsPin()
}

// Problems returns the problems of the check's config files that account for f. They have one place.
func (f Finding) Problems() []report.Problem {
	d := f.Check.Diagnosis
	switch {
	case f.Invalid():
		return d.Problems
	case d == nil || f.Property == nil || f.Property.Decision != checker.Violated || !f.Failed():
		return nil
	}
	property := "" // any that is about safety
	if f.Missed() != "" {
		property = f.Property.Name
	}
	return slices.DeleteFunc(slices.Clone(d.Problems), func(p report.Problem) bool { return p.Property != property })
}

// At returns the deployed line that is at fault, or else the check's place in its suite.
func (f Finding) At() report.Place {
	if f.IsPin() {
		return f.Differences[0].At
	}
	if all := f.Problems(); len(all) > 0 {
		return PlaceOf(f.Check, all[0])
	}
	return f.Check.At
}

// PlaceOf returns the line of a problem, or else that of its check.
func PlaceOf(c *report.Compared, p report.Problem) report.Place {
	if p.Setting.At.File == "" {
		return c.At
	}
	return p.Setting.At
}

// Cause says what is wrong with the deployed settings and what that allows, or returns "".
func (f Finding) Cause(path func(string) string) string {
	var sentences []string
	for _, p := range f.Problems() {
		sentences = append(sentences, Diagnosed(f.Check, path).Problem(p))
	}
	if sentences != nil && !f.Invalid() && f.Missed() == "" {
		full := f.Unabridged()
		sentences = append(sentences, "So "+describe.Failing(full.Check.Report, full.Property)+".")
	}
	return strings.Join(sentences, " ")
}

// Message is the whole finding in one paragraph: the cause and the change if the deployed
// settings account for it, and otherwise [Finding.Sentence].
func (f Finding) Message(path func(string) string) string {
	if cause := f.Cause(path); cause != "" {
		return strings.TrimSpace(cause + " " + Diagnosed(f.Check, path).Advice().String())
	}
	return f.Sentence()
}

// Distinct drops the findings that have the same problems as an earlier one, because one
// short lease can violate several properties.
func Distinct(all []Finding) []Finding {
	type cause struct {
		check *report.Compared
		kind  report.ProblemKind
	}
	seen := map[cause]bool{}
	return slices.DeleteFunc(slices.Clone(all), func(f Finding) bool {
		problems := f.Problems()
		if len(problems) == 0 {
			return false
		}
		id := cause{f.Check, problems[0].Kind}
		repeated := seen[id]
		seen[id] = true
		return repeated
	})
}

// InRepository returns a place with its path from the root of the repository, if that is known.
func InRepository(c *report.Comparison, at report.Place) report.Place {
	if c.RepositoryPath != nil && at.File != "" {
		at.File = c.RepositoryPath(at.File)
	}
	return at
}

// A Note is a remark about a line.
type Note struct {
	At   report.Place
	Text string
}

// Involved returns a note for each value that a check's problems depend on, but do not blame.
// A pull request shows only the lines that it changes, and the changed one may be among these.
func Involved(c *report.Compared, path func(string) string) (notes []Note) {
	if c.Diagnosis == nil {
		return nil
	}
	seen := map[report.Place]bool{}
	for _, p := range c.Diagnosis.Problems {
		seen[p.Setting.At] = true
	}
	for _, p := range c.Diagnosis.Problems {
		for _, s := range p.Involved {
			if !seen[s.At] {
				seen[s.At] = true
				notes = append(notes, Note{s.At, Diagnosed(c, path).Involved(p, s)})
			}
		}
	}
	return notes
}
