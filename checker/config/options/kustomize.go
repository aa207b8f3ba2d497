package options

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/model/textfile"
)

// Only Kustomize knows whether a patch applies, and to what. So lockcheck applies none. This file finds
// the doubts that patches leave, and the places that a gate must watch instead.

const renderAnswer = "check the output of `kustomize build` with --config -"

// patchesOf returns the operations and embedded patches in a file that may remove or replace one of some settings. It
// leaves out the command line of a given resource, since a pin must not undo what that overrides.
func patchesOf(f *file, settings []candidate) (all []candidate) {
	for _, s := range f.patches() {
		n := slices.IndexFunc(settings, func(c candidate) bool { return f.patchTouches(s, c) })
		if n >= 0 && (s.Key.Name == "patch" || isEmbedded(s)) {
			all = append(all, candidate{located: located{s, f}, match: match{option: settings[n].option}})
		}
	}
	return all
}

func isEmbedded(s *configfile.Setting) bool { return strings.HasPrefix(s.Address.String(), "patches") }

// patches returns the operations and directives, and the command lines and nulls of the strategic
// merge patches: those inside a kustomization, resources without an image, and those that repeat an earlier file's.
func (f *file) patches(repeated ...*configfile.Part) (all []*configfile.Setting) {
	complete := setOf(filter(f.Settings, completesWorkload), func(s configfile.Setting) *configfile.Part { return s.Part })
	for i := range f.Settings {
		s := &f.Settings[i]
		if s.Patches != nil {
			all = append(all, s)
			continue
		}
		replacesWhole := s.Null || s.Key.Name == "args" || s.Key.Name == "command"
		inPartialResource := f.later && s.Part.Kind != "" && (!complete[s.Part] || slices.Contains(repeated, s.Part))
		if replacesWhole && (isEmbedded(s) || inPartialResource) {
			patch := *s
			patch.Patches = configfile.ResourcePath(s.Address)
			if len(patch.Patches) > 0 {
				all = append(all, &patch)
			}
		}
	}
	return all
}

func (f *file) patchTouches(s *configfile.Setting, c candidate) bool {
	return c.in != f && c.Part.Kind != "" && s.Touches(c.Setting)
}

// doubtPatches adds a doubt for each file with a patch that may remove or replace a setting of another.
func (v *view) doubtPatches() {
	settings := slices.DeleteFunc(slices.Clone(atMost(maxValues, v.kept)), func(c candidate) bool { return c.Part.Kind == "" || v.isGiven(*c.option) })
	if len(settings) == 0 || len(v.files) == 1 {
		return
	}
	hasOptions := setOf(v.named, func(c candidate) *configfile.Part { return c.Part }) // such a resource is a part, and is checked itself
	for _, f := range v.files {
		mayBePatch := func(resource *configfile.Part) bool { return !hasOptions[resource] && v.isRepeated(f, resource) }
		own := v.where(func(c candidate) bool { return c.in == f })
		for _, s := range f.patches(filter(f.outline.Parts(), mayBePatch)...) {
			// Unless a patch names its resource, the kustomization chooses that.
			isNamed := s.Part.Kind != "" && !isEmbedded(s) && (s.Key.Name == "patch" || v.isRepeated(f, s.Part))
			isTarget := func(c candidate) bool {
				return !hasOption(own, c.option) && (!isNamed || s.Part.SameResource(c.Part)) && f.patchTouches(s, c)
			}
			if i := slices.IndexFunc(settings, isTarget); i >= 0 {
				d := v.pinnable(candidate{located: located{s, f}}, "the patch may remove or replace "+settings[i].origin())
				d.Answer = renderAnswer
				v.addDoubt(d)
				break
			}
		}
	}
}

func (f *file) isKustomization() bool { return f.Entries != nil }

// fromPatches returns the selected settings that stand in a patch, whether or not a later file overrides them.
func (r *reader) fromPatches(kustomizations []*file) []candidate {
	isPatch := map[*configfile.Part]bool{}
	for i, c := range firsts(r.named, func(c candidate) *configfile.Part { return c.Part }) {
		isPatch[c.Part] = i >= maxValues || r.isPatch(c.located, kustomizations) // so many are not examined
	}
	return filter(r.named, func(c candidate) bool {
		isFromPatch := isPatch[c.Part] || c.in.isKustomization() && isEmbedded(c.Setting)
		return isFromPatch && r.selection.keeps(c) && !r.isGiven(*c.option)
	})
}

// isPatch reports whether the document of a setting is a patch: a list of operations, a file that a
// kustomization lists as one, a workload without an image, or a resource that another file has too.
func (r *reader) isPatch(l located, kustomizations []*file) bool {
	if l.in.isKustomization() {
		return false
	}
	isListed := func(e configfile.Entry) bool { return e.IsPatch() && path.Base(e.File) == filepath.Base(l.in.name) }
	if slices.ContainsFunc(kustomizations, func(k *file) bool { return slices.ContainsFunc(k.Entries, isListed) }) {
		return true
	}
	if l.Part.Kind == "" {
		return l.in.JSONPatch
	}

	isPartialWorkload := slices.Contains(l.Address.Names(), "containers") && !l.in.isComplete(l.Part)
	return isPartialWorkload || r.isRepeated(l.in, l.Part)
}

// isRepeated reports whether an earlier file has a resource too.
func (r *reader) isRepeated(in *file, resource *configfile.Part) bool {
	earlier := r.files[:slices.Index(r.files, in)]
	return slices.ContainsFunc(earlier, func(f *file) bool { return slices.ContainsFunc(f.outline.Parts(), resource.SameResource) })
}

func (f *file) isComplete(resource *configfile.Part) bool {
	return resource.Kind != "" && slices.ContainsFunc(f.Settings, func(s configfile.Setting) bool { return s.Part == resource && completesWorkload(s) })
}

func completesWorkload(s configfile.Setting) bool {
	return s.Key.Name == "image" || s.Key.Name == "selector"
}

// doubtPatchedValues handles the values of patches, once a kustomization shows that Kustomize merges the files.
func (v *view) doubtPatchedValues() {
	kustomizations := filter(v.files, (*file).isKustomization)
	if kustomizations == nil {
		return
	}
	for _, c := range firsts(filter(v.fromPatches(kustomizations), v.affectsCheck), candidate.file) {
		d := v.pinnable(c, c.keyName()+c.shown()+" is in a patch, and only Kustomize knows whether that applies")
		d.Answer = renderAnswer
		v.addDoubt(d)
	}
}

// kustomizePlaces returns what decides whether the patches among the files apply: the entries of the
// kustomizations that are given or lie beside a patch, and the names of the resources.
func (r *reader) kustomizePlaces() (all []report.Occurrence) {
	kustomizations := r.kustomizations()
	if len(kustomizations) == 0 || r.fromPatches(kustomizations) == nil {
		return nil
	}
	add := func(f *file, count map[string]int, key string, line int, value string) {
		key = numbered(count, key) + report.KustomizePlace
		all = append(all, report.Occurrence{File: f.name, Key: key, Line: line, Value: value, Template: true, Since: report.PinsArguments})
	}

	for _, k := range kustomizations {
		count := map[string]int{}
		for _, entry := range k.Entries {
			add(k, count, strings.TrimSpace(entry.List+" "+entry.File), entry.Line, entry.Digest)
		}
	}
	for _, f := range r.files {
		count := map[string]int{}
		for i := range f.Settings {
			s := &f.Settings[i]
			if names := s.Part.ResourceNames(); names != nil && s.Address.String() == "metadata.name" {
				add(f, count, names[len(names)-1], s.Line, "")
			}
		}
	}
	return all
}

// kustomizations returns the given ones, and those in the folders of the other files.
func (r *reader) kustomizations() (all []*file) {
	all = filter(r.files, (*file).isKustomization)
	seen := setOf(all, func(f *file) string { return filepath.Dir(f.name) })
	for _, f := range r.files {
		dir := filepath.Dir(f.name)
		if seen[dir] || !f.Nested || !textfile.IsRegular(f.name) {
			continue
		}
		seen[dir] = true
		for _, name := range configfile.KustomizationNames {
			if k, err := r.parse(File{Name: filepath.ToSlash(filepath.Join(dir, name))}); err == nil && k.isKustomization() {
				all = append(all, k)
			}
		}
	}
	return all
}
