package options

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"lockcheck/checker/internal/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// lockcheck cannot know which files a program loads. So one rule covers all that the user has not
// named: this file looks for the options' names in them, and never takes a value from one.

// maxEntries is the number of files and folders that one search visits.
const maxEntries = 50_000

// thirdParty names the folders that tools fill with other people's files or with copies.
var thirdParty = strings.Fields(".git .terraform .venv node_modules target vendor")

// A Folder says where to look for files that the user has not named.
type Folder struct {
	Dir     string
	Exclude []string // files and folders, with paths that begin as Dir does
	flat    bool     // only the files in Dir itself
}

// files returns the configuration files that may have one of some words.
func (in Folder) files(words []string) (all []*file, err error) {
	names, err := textfile.Find(in.Dir, maxEntries, func(name string, isFolder bool) bool {
		if isFolder {
			return !slices.Contains(in.Exclude, name) && !in.flat && !slices.Contains(thirdParty, path.Base(name)) && !strings.HasSuffix("/"+name, "/build/resources")
		}
		return !slices.Contains(in.Exclude, name) && configfile.IsConfiguration(name)
	})
	for _, name := range names {
		all = append(all, readUnnamed(name, words)...)
	}
	return all, err
}

// readUnnamed returns the file, unless it has none of the words or is one of lockcheck's own.
func readUnnamed(name string, words []string) []*file {
	text, err := textfile.ReadFile(name, configfile.MaxSize)
	lower := strings.ToLower(string(text))
	if err != nil || !slices.ContainsFunc(words, func(word string) bool { return strings.Contains(lower, word) }) || ownReport().MatchString(lower[:min(len(lower), 1000)]) {
		return nil
	}
	f, err := File{Name: name, Text: text}.parse()
	if f == nil || f.outline.IsTopLevel("version") && f.outline.IsTopLevel("checks") && strings.Contains(lower, "protocol") { // a suite
		return nil
	}
	f.invalid, f.later = err != nil, true
	return []*file{f}
}

// ownReport matches the start of the JSON and JUnit files that lockcheck writes.
var ownReport = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`"schema":\s*"lockcheck/|"(?:name|tool)":\s*"lockcheck\b|<testsuites\b`)
})

// unnamedFiles returns the other files beside the given ones, and those in some folders, that may
// have an option, a setting that is read, or one of some more names.
func (r *reader) unnamedFiles(given []*file, read []candidate, more []string, below ...Folder) (all []*file, err error) {
	words := []string{"op:", `"op"`, "patch"}
	for _, o := range slices.Concat(r.wanted, r.Options) {
		for _, name := range o.Names() {
			words = append(words, splitWords(name)[:min(1, len(splitWords(name)))]...)
		}
	}
	for _, c := range read {
		names := c.Address.Names()
		words = append(words, strings.ToLower(cmp.Or(c.Variable, names[0])), strings.ToLower(names[max(0, len(names)-2)]))
	}
	for _, name := range more {
		words = append(words, strings.ToLower(name[strings.LastIndexByte(name, '.')+1:]))
	}
	slices.Sort(words)
	words = slices.Compact(words)
	var exclude []string
	for _, in := range below {
		exclude = append(exclude, in.Exclude...)
	}
	for _, f := range given {
		if dir := filepath.Dir(f.name); textfile.IsRegular(f.name) && !slices.ContainsFunc(below, func(in Folder) bool { return in.Dir == dir }) {
			below = append(below, Folder{Dir: dir, Exclude: exclude, flat: true})
		}
	}
	seen := map[string]bool{}
	for _, in := range below {
		found, err := in.files(words)
		if err != nil {
			return nil, err
		}
		for _, f := range found {
			if !seen[f.name] && !slices.ContainsFunc(given, func(g *file) bool { return textfile.Same(f.name, g.name) }) {
				seen[f.name], all = true, append(all, f)
			}
		}
	}
	return all, nil
}

// unnamed returns a reader of a file that the user has not named. Its options include the
// variables of the settings that are read, and the keys and patches that would remove those.
func (r *reader) unnamed(f *file, read []candidate) *reader {
	other, slots := r.newReader([]*file{f}), map[slot]bool{}
	for _, c := range read {
		slots[slotOf(c.Part, c.Address)] = true
	}
	_ = other.find(func(c candidate) bool { return slots[slotOf(c.Part, c.Address)] }) // past its limit, the first options are enough
	defined := indexVariables([]*file{f})
	add := func(s *configfile.Setting, c candidate) {
		if !slices.ContainsFunc(other.named, func(d candidate) bool { return d.Key == s.Key }) {
			other.named = append(other.named, candidate{located: located{s, f}, match: match{option: c.option, unit: c.unit}})
		}
	}
	repeats := func(s *configfile.Setting, c candidate) bool {
		return slices.ContainsFunc(other.named, func(d candidate) bool { return d.option.Name == c.option.Name && d.Address.Within(s.Address) })
	}
	read = read[:min(len(read), maxValues)]
	for _, c := range read {
		for _, d := range defined.definitions(c.Variable) {
			if c.sees(d) && d.Variable != c.Variable {
				add(d.Setting, c)
			}
		}
		for address := c.Address.Parent; address != nil && c.in.isLayer(); address = address.Parent {
			for _, s := range f.settingsAt(c.Part, address) {
				if (s.Clears || s.Empty || address == c.Whole) && !repeats(s, c) {
					add(s, c)
				}
			}
		}
	}
	for _, s := range f.patches() {
		for _, c := range read {
			if f.patchTouches(s, c, false) && !repeats(s, c) {
				add(s, c)
			}
		}
	}
	return other
}

// warnOfUnnamedFiles says what a result assumes if no gate has pinned its keys.
func (v *view) warnOfUnnamedFiles() {
	read := slices.DeleteFunc(slices.Clone(v.kept), func(c candidate) bool { return v.isGiven(*c.option) })
	files, err := v.unnamedFiles(v.files, read, nil)
	if err != nil {
		v.addCaveat(string(report.CaveatConfig), "The files beside these were not searched: "+err.Error()+".")
	}
	var others []string
	for _, f := range files {
		named := v.unnamed(f, read).named
		if i := slices.IndexFunc(named, v.changesResult); i >= 0 {
			others = append(others, named[i].origin())
		}
	}
	const shown = 3
	if len(others) > shown {
		others = append(others[:shown], "and more")
	}
	if others != nil {
		v.warn("A file that was not checked has another value: "+strings.Join(others, "; ")+".", "If you deploy that file, check it too.")
	}
	if len(v.Sources) > 0 {
		clause := "your program reads the keys in " + phrase.And(v.fileNames()) + ", and that nothing overrides them"
		v.Caveats = append(v.Caveats, specs.Caveat{Kind: string(report.CaveatConfig), Text: "This assumes that " + clause + ".", Brief: clause})
	}
}

// changesResult reports whether a setting of another file differs from the value that is checked.
func (v *view) changesResult(c candidate) bool {
	if len(flagsOf(*c.option)) == 0 && !c.option.Loop && !c.isRequired() || v.isGiven(*c.option) {
		return false
	}
	i := slices.IndexFunc(v.kept, func(d candidate) bool { return d.option.Name == c.option.Name })
	switch {
	case c.isRequired() && c.Kind == configfile.Literal && !c.Clears:
		return !c.isValid()
	case !c.isValid():
		return i >= 0 && (c.Clears || c.Empty || c.Patches != nil || c.Kind == configfile.Collection)
	case i < 0:
		return !v.isDefault(c)
	}
	c.option = v.kept[i].option
	return clash(c, v.kept[i])
}
