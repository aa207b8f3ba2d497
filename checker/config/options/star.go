package options

import (
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/model/textfile"
)

// Python's "from local import *" replaces each earlier global that the module has too, as Django's
// local settings do. This file finds the values that the options then get.

// findModule returns the file of a module that a Python file imports, or "". The program's root is the
// working directory, or a folder at or above the file.
func findModule(importer, module string) string {
	relative := strings.TrimLeft(module, ".")
	names := strings.Split(relative, ".")
	dirs := []string{filepath.Dir(importer)}
	if dots := len(module) - len(relative); dots > 0 {
		dirs[0] = filepath.Join(dirs[0], strings.Repeat("../", dots-1))
	} else {
		for range names[1:] {
			dirs = append(dirs, filepath.Join(dirs[len(dirs)-1], ".."))
		}
		dirs = append(dirs, ".")
	}

	for _, dir := range dirs {
		stem := filepath.Join(dir, filepath.Join(names...))
		for _, name := range []string{filepath.Join(stem, "__init__.py"), stem + ".py"} {
			if textfile.IsRegular(importer) && textfile.IsRegular(name) {
				return name
			}
		}
	}
	return ""
}

// globalOf returns the name of the global that holds a setting of a module, or "".
func globalOf(s *configfile.Setting) string {
	if names := s.Address.Names(); len(names) == 1 || len(names) > 1 && s.Object == names[0] {
		return names[0]
	}
	return ""
}

// keepImported reduces a module to the globals that an import binds, and that the importer does not assign later.
func (f *file) keepImported(ref reference) {
	isAssignedLater := map[string]bool{"": true}
	for _, s := range ref.from.in.Settings {
		if len(s.Address.Names()) == 1 && s.Line > ref.from.Line && s.Binding != configfile.Undeclared && ref.from.in.conditionsAt(s.Line) == "" {
			isAssignedLater[s.Address.Name] = true
		}
	}
	f.Locks, f.Creations, f.Uncovered = nil, nil, nil
	f.Settings = slices.DeleteFunc(f.Settings, func(s configfile.Setting) bool {
		return isAssignedLater[globalOf(&s)] || ref.names != nil && !slices.Contains(ref.names, globalOf(&s))
	})
}

// importedGlobals returns the settings of the modules that a file imports, directly or not, by their address.
func (r *reader) importedGlobals(f *file) map[string][]located {
	if f.imported != nil {
		return f.imported
	}
	f.imported = map[string][]located{}
	for queue, i := []*file{f}, 0; i < len(queue); i++ {
		for _, ref := range queue[i].includes() {
			if module := r.loadedBy(ref, ref.find()); ref.kind == starImport && module != nil {
				queue = appendNew(queue, module)
			}
		}
		for s := range settingsIn(queue[max(i, 1) : i+1]) {
			if id := s.Address.String(); globalOf(s.Setting) != "" && len(f.imported[id]) <= maxValues {
				f.imported[id] = append(f.imported[id], s)
			}
		}
	}
	return f.imported
}

// imported returns a setting of code once for each value that a module gives its global or constant. That value is
// unknown if the code calculates with it.
func (r *reader) imported(c candidate) (all []candidate) {
	if !c.in.Code || len(r.importedGlobals(c.in)) == 0 {
		return nil
	}
	lastImport := c.in.Includes[len(c.in.Includes)-1].Line
	for _, global := range c.in.Settings {
		holdsIt := c.Key.Within(global.Key) && (global.Binding != configfile.Undeclared || global.Kind == configfile.Collection)
		if global.Line > lastImport {
			break
		} else if !holdsIt && !slices.Contains(c.uses(), global.Key) || len(global.Address.Names()) != 1 {
			continue
		}

		others := c.in.imported[global.Address.String()]
		if inside := c.in.imported[c.Address.String()]; holdsIt && inside != nil {
			others, global = inside, *c.Setting
		}
		for _, other := range others {
			c.definition = other
			if isPlain := c.Value == global.Value && other.Kind == configfile.Literal && !other.Null; isPlain {
				all = append(all, c.withValue(other.Kind, other.Value))
			} else {
				all = append(all, c.withValue(configfile.Computed, ""))
			}
		}
	}
	return all
}
