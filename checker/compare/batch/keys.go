package batch

import (
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
)

// suiteText returns the message for an error of a check. On the command line, an error in a config
// file offers a flag that overrides the value. In a suite it does not, because the suite would then
// miss every later change to that value.
func suiteText(check *suite.Check, err error) string {
	configErr, inConfig := errors.AsType[*report.SourceError](err)
	if inConfig && inSuiteFile(check) {
		return configErr.Err.Error() + selections(check, configErr.Choices)
	}
	return err.Error()
}

// inSuiteFile reports whether a check is written in a file. The checks of a table come from flags.
func inSuiteFile(check *suite.Check) bool { return check.At.File != "" }

// selections returns the clause of a message that offers other config files for a check. Each
// choice is a list of files, which it writes as the user would: as a suite's key, or as flags.
func selections(check *suite.Check, choices [][]string) string {
	format := report.ConfigFlags
	if inSuiteFile(check) {
		format = func(files []string) string { return configKey(check.At, files) }
		needsLine := func(files []string) bool { return slices.ContainsFunc(files, selectsLine.MatchString) }
		allowed := slices.DeleteFunc(slices.Clone(choices), needsLine)
		if len(allowed) == 0 && len(choices) > 0 {
			return "; a suite cannot select one by line, so give it a function or key of its own"
		}
		choices = allowed
	}
	return (&report.SourceError{Choices: choices}).Selections(format)
}

// configKey returns the YAML that gives files to the check at a place, such as `config: [a.yml, b.yml]`.
func configKey(at report.Place, files []string) string {
	var names []string
	for _, file := range files {
		name := fromSuite(at, file)
		needsQuotes := strings.ContainsAny(name, " ,[]{}")
		if needsQuotes {
			name = "'" + name + "'"
		}
		names = append(names, name)
	}

	if len(names) == 1 {
		return "`config: " + names[0] + "`"
	}
	return "`config: [" + strings.Join(names, ", ") + "]`"
}

// fromSuite returns the path that a suite has to give for a file.
func fromSuite(at report.Place, file string) string {
	if rel, err := filepath.Rel(path.Dir(at.File), file); err == nil {
		return filepath.ToSlash(rel)
	}
	return file
}
