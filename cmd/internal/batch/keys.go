package batch

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
	"lockcheck/model/murphi"
)

// Package verify words its errors for a command line. This file rewrites them for a suite.

var (
	// configFlags matches a run of --config, each with a shell word, and the verb that adds them to the others.
	configFlags = regexp.MustCompile(`(?:; add )?--config ('[^']*'|[^\s,;]*[^\s,;.])(?: --config (?:'[^']*'|[^\s,;]*[^\s,;.]))*`)
	// flagAndWord matches a quotation, or a flag and the word that may be its value.
	flagAndWord  = regexp.MustCompile("`[^`]*`|\"[^\"]*\"|" + `(?:\bcheck |\B)--([A-Za-z][\w.-]*\w)(?: (-?\w(?:[\w.=-]*\w)?%?))?`)
	durationList = regexp.MustCompile("(?:`durations: {[^}]*}`(?:, )?)+")
	literal      = regexp.MustCompile(`^(?:true|false|-?\d.*)$`)
)

// inKeys replaces the flags in an error of a check by the keys of its suite.
func (b *Batch) inKeys(c *suite.Check, text string) string {
	t, err := b.planner.target(c)
	if err != nil || t.Err() != nil || c.At.File == "" { // a table's checks come from flags
		return text
	}
	text = strings.Replace(text, "there is no parameter --", "there is no parameter ", 1)
	text = configFlags.ReplaceAllStringFunc(text, func(flags string) string {
		flags, adds := strings.CutPrefix(flags, "; add ")
		files := strings.Split(strings.TrimPrefix(flags, "--config "), " --config ")
		for i, file := range files {
			files[i] = fromSuite(c.At, strings.Trim(file, "'"))
		}
		if adds { // a second config key would replace the list
			return "; add `" + strings.Join(files, "`, `") + "` to the `config` list"
		}
		return configKey(files)
	})
	text = flagAndWord.ReplaceAllStringFunc(text, func(match string) string {
		parts := flagAndWord.FindStringSubmatch(match)
		if key := keyFor(t, parts[1], parts[2]); key != "" {
			return key
		}
		return match
	})
	return durationList.ReplaceAllStringFunc(text, func(list string) string { return strings.ReplaceAll(list, "}`, `durations: {", ", ") })
}

// keyFor writes a flag and the word after it as a suite does. It returns "" if a suite has no key for it.
func keyFor(t *verify.Target, flag, word string) string {
	key, isValue := "", literal.MatchString(word)
	i := slices.IndexFunc(request.Settings, func(s *request.Setting) bool { return s.Flag == flag && s.Key != "" })
	duration, isOption := t.Option(flag)
	switch m := t.Peek(); {
	case flag == "":
		return ""
	case i >= 0 && request.Settings[i].Kind() == request.Switch:
		return strings.TrimSpace(withValue(request.Settings[i].Key, "true") + " " + word)
	case i >= 0:
		key, isValue = request.Settings[i].Key, isValue || slices.Contains(request.Settings[i].Words, word)
	case duration != "" || slices.ContainsFunc(murphi.Durations(m), func(d murphi.DurationInfo) bool { return d.Flag == flag }):
		key = "durations." + strings.ReplaceAll(flag, ".", "-")
	case isOption:
		key = "params." + strings.ReplaceAll(flag, ".", "-")
	case slices.ContainsFunc(murphi.Params(m), func(p murphi.ParamInfo) bool { return p.Flag == flag }):
		problem, _ := murphi.CheckParam(m, flag, word)
		key, isValue = "params."+flag, isValue || problem == ""
	default:
		return ""
	}
	if isValue {
		return withValue(key, word)
	}
	return strings.TrimSpace(key + " " + word)
}

// withValue writes a key such as limits.depth with its value in YAML.
func withValue(key, value string) string {
	if section, name, nested := strings.Cut(key, "."); nested {
		return "`" + section + ": {" + name + ": " + value + "}`"
	}
	return "`" + key + ": " + value + "`"
}

// configKey writes the key config with its files in YAML.
func configKey(files []string) string {
	for i, file := range files {
		if strings.ContainsAny(file, " ,[]{}") {
			files[i] = "'" + file + "'"
		}
	}
	if len(files) == 1 {
		return withValue("config", files[0])
	}
	return withValue("config", "["+strings.Join(files, ", ")+"]")
}

// fromSuite returns the path that a suite has to give for a file.
func fromSuite(at report.Place, file string) string {
	if rel, err := filepath.Rel(path.Dir(at.File), file); err == nil && !strings.HasPrefix(file, "FILE#") {
		return filepath.ToSlash(rel)
	}
	return file
}
