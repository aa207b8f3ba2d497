package batch

import (
	"errors"
	"path"
	"path/filepath"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/cmd/internal/suite"
)

// suiteText words an error of a check for its suite. It does not offer to override a file's
// value, because the suite would then miss every later change to that.
func suiteText(c *suite.Check, err error) string {
	if e, ok := errors.AsType[*report.SourceError](err); ok && c.At.File != "" { // a table's checks come from flags
		return e.Err.Error() + selections(c, e.Choices)
	}
	return err.Error()
}

// selections returns the clause that offers some lists of files as a check's config.
func selections(c *suite.Check, choices [][]string) string {
	spell := func(files []string) string { return configKey(c.At, files) }
	if c.At.File == "" {
		spell = report.ConfigFlags
	}
	return (&report.SourceError{Choices: choices}).Selections(spell)
}

// configKey writes the key config with its files in YAML.
func configKey(at report.Place, files []string) string {
	var names []string
	for _, file := range files {
		if file = fromSuite(at, file); strings.ContainsAny(file, " ,[]{}") {
			file = "'" + file + "'"
		}
		names = append(names, file)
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
