package options

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"lockcheck/checker/config/configfile"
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
var thirdParty = strings.Fields(".git .lockcheck .terraform .venv node_modules target vendor")

// A Folder says where to look for files that the user has not named.
type Folder struct {
	Dir     string
	Exclude []string               // files and folders, with paths that begin as Dir does
	Skip    func(name string) bool // leaves out more of them; may be nil
	flat    bool                   // only the files in Dir itself
}

// A listing is the files that the user has not named.
type listing struct {
	config, source []string
	unreadable     map[string]error // by the name of the file or folder
}

// listUnnamed lists the files beside the given ones, and those below a folder if it has a Dir.
func listUnnamed(ctx context.Context, given []*file, below Folder) (*listing, error) {
	var folders, springs []Folder
	if below.Dir != "" {
		folders = append(folders, below)
	}
	for _, f := range given {
		if f.text == "" || !textfile.IsRegular(f.name) {
			continue
		}
		folders = append(folders, Folder{filepath.Dir(f.name), below.Exclude, below.Skip, true})
		isNotSprings := func(name string) bool { return !hasSpringName(name) || below.Skip != nil && below.Skip(name) }
		for _, dir := range springFolders(f) {
			springs = append(springs, Folder{dir, below.Exclude, isNotSprings, true})
		}
	}
	l, seen := &listing{unreadable: map[string]error{}}, map[string]bool{}
	for _, in := range firsts(slices.Concat(folders, springs), func(in Folder) string { return in.Dir }) {
		if info, err := os.Stat(in.Dir); err != nil || !info.IsDir() { // to open a pipe would block
			continue
		}
		names, err := textfile.Find(in.Dir, maxEntries, func(name string, isFolder bool) bool {
			isThisFile := func(g *file) bool { return textfile.Same(name, g.name) }
			if ctx.Err() != nil || seen[name] || !in.includes(name, isFolder) || slices.ContainsFunc(given, isThisFile) {
				return false
			}
			if !isFolder { // until Find returns it
				l.unreadable[name] = errors.New("not a regular file inside the folder")
			} else if _, err := textfile.ReadFile(name, 0); errors.Is(err, fs.ErrPermission) {
				l.unreadable[name] = fs.ErrPermission
			}
			return true
		})
		if err != nil {
			return nil, err
		}
		for _, name := range names {
			delete(l.unreadable, name)
			seen[name] = true
			if configfile.IsConfiguration(name) {
				l.config = append(l.config, name)
			} else {
				l.source = append(l.source, name)
			}
		}
	}
	return l, ctx.Err()
}

// springFolders returns those from which Spring loads its files, if a file is part of such a program.
func springFolders(f *file) (dirs []string) {
	if project, _, isInProject := strings.Cut(filepath.ToSlash(f.name), "src/main/"); isInProject {
		dirs = []string{filepath.Clean(project), filepath.Join(project, springResources)}
	} else if dir := filepath.Dir(f.name); hasSpringName(f.name) && filepath.Base(dir) == "config" {
		dirs = []string{filepath.Dir(dir)}
	} else if hasSpringName(f.name) {
		dirs = []string{dir}
	}
	for _, dir := range dirs {
		dirs = append(dirs, filepath.Join(dir, "config"))
	}
	return dirs
}

var testSource = regexp.MustCompile(`(?:^|/)(?:test_[^/]*|[^/]*(?:[._](?:test|spec)|Tests?)\.\w+)$`)

func (in Folder) includes(name string, isFolder bool) bool {
	switch {
	case slices.Contains(in.Exclude, name) || in.Skip != nil && in.Skip(name):
		return false
	case isFolder:
		return !in.flat && !slices.Contains(thirdParty, path.Base(name)) && !strings.HasSuffix("/"+name, "/build/resources")
	}
	return configfile.IsConfiguration(name) || configfile.IsSource(name) && !testSource.MatchString(name)
}

// parse returns those of the files that mention one of the keys, except lockcheck's own.
func (l *listing) parse(ctx context.Context, s *Settings, files, keys []string) (all []*file, err error) {
	for _, name := range files {
		if ctx.Err() != nil {
			break
		}
		text, err := textfile.ReadFile(name, configfile.MaxSize)
		if err != nil {
			l.unreadable[name] = errors.Unwrap(err)
			continue
		}
		if !mentionsAny(text, keys) || ownReport().Match(atMost(1000, text)) {
			continue
		}
		f, err := s.parse(File{Name: name, Text: text})
		if f == nil {
			continue
		}
		isSuite := f.outline.IsTopLevel("version") && f.outline.IsTopLevel("checks") && strings.Contains(f.text, "protocol")
		if isSuite {
			continue
		}
		f.invalid, f.later = err != nil, true
		all = append(all, f)
	}
	return all, ctx.Err()
}

// notSearched names the files that could not be read in a sentence, or returns "".
func (l *listing) notSearched() string {
	if len(l.unreadable) == 0 {
		return ""
	}
	withReason := func(name string) string { return fmt.Sprintf("%s (%v)", phrase.Quote(name), l.unreadable[name]) }
	return "These files may set an option, but could not be searched: " + phrase.First(mapped(slices.Sorted(maps.Keys(l.unreadable)), withReason), maxChoices) + "."
}

// ownReport matches the start of the JSON and JUnit files that lockcheck writes.
var ownReport = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`"schema":\s*"lockcheck/|"(?:name|tool)":\s*"lockcheck\b|<testsuites\b`)
})

// searchKeys returns the names of the options, and of the keys and variables through which
// another file can change a setting that is read.
func (r *reader) searchKeys(read []candidate) (keys []string) {
	keys = flatMapped(slices.Concat(r.wanted, r.Options), specs.Option.Names)
	for _, c := range read {
		names := c.Address.Names()
		if c.Variable != "" {
			keys = append(keys, r.variables().reachedFrom(c.Variable)...)
		}
		if keys = append(keys, cmp.Or(c.Variable, names[0]), names[max(0, len(names)-2)]); c.Part.Kind != "" {
			keys = append(keys, "op", "patch", "patches")
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// placesInSources returns the locks of the source files that no check reads: their calls, and the options
// to which they give a value. Most edits to code change neither.
func (r *reader) placesInSources(ctx context.Context, l *listing) (all []report.Occurrence, err error) {
	keys := r.searchKeys(nil)
	for _, call := range specs.Calls() {
		if !call.IsOf(r.product) {
			continue
		}
		if n := len(call.Requires); n > 0 { // NX is far rarer than set
			keys = append(keys, call.Requires[n-1])
		} else {
			keys = slices.Concat(keys, call.Names, call.CreatedBy)
		}
	}

	for name := range slices.Chunk(l.source, 1) { // only one is in memory at a time
		files, err := l.parse(ctx, r.Settings, name, keys)
		if err != nil {
			return nil, err
		}
		for _, f := range files {
			other := r.unnamed(f, nil)
			other.named = slices.DeleteFunc(other.named, func(c candidate) bool {
				isInString := c.Expression == nil // such as the SET lock_timeout of each SQL migration
				return !c.isValid() || c.option.Generic && isInString
			})
			_ = other.findLocks() // past its limit, the first are enough
			for _, p := range other.placesOf(other.named) {
				p.Selected, p.Group, p.Since = false, "", report.PinsAllLocks
				all = append(all, p.Occurrence)
			}
		}
	}
	return all, nil
}

// unnamed returns a reader of a file that the user has not named. Its options include the
// variables of the settings that are read, and the keys and patches that would remove those.
func (r *reader) unnamed(f *file, read []candidate) *reader {
	other, slots := r.newReader([]*file{f}), setOf(read, candidate.slot)
	_ = other.find(func(c candidate) bool { return slots[c.slot()] }) // past its limit, the first options are enough
	defined := indexVariables([]*file{f})
	add := func(s *configfile.Setting, c candidate) {
		if i := slices.IndexFunc(other.named, func(d candidate) bool { return d.Key == s.Key }); i >= 0 {
			other.named[i].changesRead = true
			return
		}
		other.named = append(other.named, candidate{located: located{s, f}, match: match{option: c.option, unit: c.unit}, changesRead: true})
	}
	repeats := func(s *configfile.Setting, c candidate) bool {
		return slices.ContainsFunc(other.named, func(d candidate) bool { return d.option.Name == c.option.Name && d.Address.Within(s.Address) })
	}
	read = atMost(maxValues, read)
	for _, c := range read {
		for _, d := range flatMapped(r.variables().reachedFrom(c.Variable), defined.definitions) {
			if c.sees(d) && d.Variable != c.Variable {
				add(d.Setting, c)
			}
		}
		for address := c.Address.Parent; address != nil && c.in.isLayer(); address = address.Parent {
			for _, s := range f.settingsAt(c.Part, address) {
				removes := s.Clears || s.Empty || address == c.Whole
				if removes && !repeats(s, c) {
					add(s, c)
				}
			}
		}
	}
	for _, s := range f.patches() {
		for _, c := range read {
			if f.patchTouches(s, c) && !repeats(s, c) {
				add(s, c)
			}
		}
	}
	return other
}
