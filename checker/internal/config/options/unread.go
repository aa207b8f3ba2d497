package options

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/internal/config/configfile"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// Spring and Compose load more files than those on their command line. This file looks into
// them, and asks for each one that may change an option. It never takes a value from one, so
// a result depends only on the files that it names.

// A loader says how a tool uses a file.
type loader int

const (
	springImport loader = iota // overrides the importing file
	envFile                    // adds to a container's environment
	dotEnv                     // fills in the variables of Compose files
)

// A reference is a setting that makes a tool load a file.
type reference struct {
	candidate
	loader loader
	target string // "" if it is a server, a folder or a placeholder
}

var (
	importKey = regexp.MustCompile(`(?i)(?:^|\.)spring[._]config[._]import(?:\[\d+\])?$`)
	// localImport matches a location of spring.config.import, with its optional hint of the format.
	localImport = regexp.MustCompile(`^(?:optional:)?(?:file:|classpath:/?)?([^:*[]*[^:*[/])(?:\[\.\w+\])?$`)
)

// referencesIn returns the imports and env_files of a file.
func referencesIn(f *file) (all []reference) {
	for i := 0; i < len(f.Settings) && !f.Code; i++ {
		s := &f.Settings[i]
		c, path := candidate{located: located{s, f}}, strings.Join(s.Key.Path(3), ".")
		switch {
		case (s.Key.Name == "env_file" || strings.HasSuffix(path, ".env_file.path")) && f.isCompose():
			for _, name := range texts(s) {
				all = append(all, reference{c, envFile, name})
			}
		case strings.Contains(strings.ToLower(s.Key.Name), "import") && importKey.MatchString(path):
			for _, text := range texts(s) {
				for location := range strings.SplitSeq(text, ",") {
					ref := reference{candidate: c, loader: springImport}
					if match := localImport.FindStringSubmatch(strings.TrimSpace(location)); match != nil {
						ref.target = match[1]
					}
					all = append(all, ref)
				}
			}
		}
	}
	return all
}

// texts returns a setting's value or the strings of its list, and "" for a value that is not known.
func texts(s *configfile.Setting) []string {
	switch {
	case s.Kind == configfile.Fallback || s.Kind == configfile.Placeholder:
		return []string{""}
	case s.Kind == configfile.Literal && s.Value != "" && !s.Null:
		return []string{s.Value}
	}
	return s.Strings
}

// references returns those that are selected and in effect.
func (v *view) references() (all []reference) {
	for _, f := range v.files {
		// An import applies to the whole program, whichever of its keys are selected.
		for _, ref := range referencesIn(f) {
			applies := func(w *view) bool { return ref.Part.Applies(w.active) }
			if ref.loader == springImport && (applies(v) || slices.ContainsFunc(v.others, applies)) || v.includes(ref.candidate) {
				all = append(all, ref)
			}
		}
	}
	if i := slices.IndexFunc(v.files, (*file).isCompose); i >= 0 {
		all = append(all, reference{candidate{located: located{in: v.files[i]}}, dotEnv, ".env"})
	}
	return all
}

// checkUnreadFiles refuses a file that would change an option, and warns of one that it cannot see.
func (v *view) checkUnreadFiles() error {
	if !slices.ContainsFunc(v.wanted, func(o specs.Option) bool { return isSetting(o) && !v.isGiven(o) }) {
		return nil
	}
	seen := map[string]bool{}
	for queue := v.references(); len(queue) > 0; queue = queue[1:] {
		ref := queue[0]
		id := fmt.Sprint(ref.loader, ref.in.name, "\x00", ref.target)
		if seen[id] {
			continue
		}
		seen[id] = true
		if len(seen) > maxValues {
			return fmt.Errorf("%s: more than %d other files are loaded", v.fileLabels(), maxValues)
		}
		path := ref.find()
		i := slices.IndexFunc(v.files, func(f *file) bool { return ref.isFile(f, path) })
		if i >= 0 && (ref.loader != springImport || i >= slices.Index(v.files, ref.in)) {
			continue
		}
		var loaded *file
		if i >= 0 {
			loaded = v.files[i]
		} else if path != "" {
			if f, err := (File{Name: path}).parse(); err == nil {
				loaded = f
			}
		}
		if loaded == nil {
			v.warnUnread(ref)
			continue
		}
		if err := v.rejectChanges(ref, loaded); err != nil {
			return err
		}
		if ref.loader == springImport && i < 0 {
			queue = append(queue, referencesIn(loaded)...)
		}
	}
	return nil
}

// find returns the path of the file, or "". An absolute path is one on the deployed machine.
func (ref reference) find() string {
	if ref.target == "" || filepath.IsAbs(ref.target) || !textfile.IsRegular(ref.in.name) {
		return ""
	}
	paths := []string{filepath.Join(filepath.Dir(ref.in.name), ref.target)}
	if ref.loader == springImport { // file: starts at the program's folder, which is likely the project's
		project, _, _ := strings.Cut(filepath.ToSlash(ref.in.name), "src/main/resources/")
		paths = append(paths, filepath.Join(project, ref.target), filepath.Clean(ref.target))
	}
	for _, path := range paths {
		if textfile.IsRegular(path) {
			return path
		}
	}
	return ""
}

// isFile reports whether a given file is the one at path, or else has the name that is referred to.
func (ref reference) isFile(f *file, path string) bool {
	if path == "" {
		return f != ref.in && filepath.Base(f.name) == filepath.Base(ref.target)
	}
	return textfile.Same(f.name, path)
}

func (v *view) warnUnread(ref reference) {
	switch ref.loader { // the target is not shown, since an address may hold a password
	case springImport:
		v.addCaveat("untested", ref.place()+": spring.config.import loads settings that were not read. They override this file, and the result assumes that they change no option.")
	case envFile:
		v.addCaveat("assumed", ref.place()+": env_file names a file that was not read. The result assumes that it sets no option.")
	case dotEnv: // Compose needs none
	}
}

// rejectChanges returns an error if a loaded file gives an option, or its variable, another value.
func (v *view) rejectChanges(ref reference, loaded *file) error {
	remedy := "add " + phrase.Quote(loaded.name) + " to the files"
	if slices.Contains(v.files, loaded) {
		remedy = "move " + phrase.Quote(loaded.name)
	}
	if ref.loader == springImport {
		remedy += " directly after " + phrase.Quote(ref.in.name)
	}
	defined := indexVariables([]*file{loaded})
	for _, c := range v.kept {
		if c.Variable == "" || v.isGiven(*c.option) || (ref.loader == dotEnv) != (c.scope() == composeScope) {
			continue
		}
		if d := c.definition; ref.loader == dotEnv && d.Setting != nil {
			continue // the given file stands for --env-file, which replaces .env
		}
		for _, d := range defined.definitions(c.Variable) {
			if c.sees(d) && (d.Kind != configfile.Literal || d.Value != c.Value && d.Value != "") {
				return c.refuse(c.option, "%s takes its value from %s, which is not read; %s", c.keyName(), d.place(), remedy)
			}
		}
	}
	for i := 0; i < len(loaded.Settings) && ref.loader != dotEnv; i++ {
		s := &loaded.Settings[i]
		if c := (candidate{located: located{s, loaded}, match: v.match(newKey(s.Key), loaded)}); v.wouldChange(ref, c) {
			return ref.refuse(c.option, "this loads %s, which may change %s; %s", c.place(), c.option.Name, remedy)
		}
	}
	return nil
}

// wouldChange reports whether a setting of a loaded file is an option with another value than the checked one.
func (v *view) wouldChange(ref reference, c candidate) bool {
	if c.option == nil || c.other || !c.hasValue() || v.isGiven(*c.option) {
		return false
	}
	counts, isSet := c.certain, false
	for _, d := range v.kept {
		hidden := ref.loader == envFile && d.in.isCompose() && d.Key.Name == c.Key.Name // environment wins over env_file
		if d.option == c.option && (hidden || !clash(c, d)) {
			return false
		}
		counts, isSet = counts || d.neighbourhood() == c.neighbourhood(), isSet || d.option == c.option
	}
	return counts && (isSet || !v.isDefault(c))
}
