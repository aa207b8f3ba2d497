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

// patchesOf returns the operations in a file that may remove or replace one of some settings.
func patchesOf(f *file, settings []candidate) (all []candidate) {
	for _, s := range f.patches() {
		if n := slices.IndexFunc(settings, func(c candidate) bool { return f.patchTouches(s, c) }); n >= 0 {
			all = append(all, candidate{located: located{s, f}, match: match{option: settings[n].option}})
		}
	}
	return all
}

func isEmbedded(s *configfile.Setting) bool { return strings.HasPrefix(s.Address.String(), "patches") }

// patches returns the operations and directives, and the command lines and nulls of the strategic
// merge patches: those inside a kustomization, and resources without an image.
func (f *file) patches() (all []*configfile.Setting) {
	complete := map[*configfile.Part]bool{}
	for i := range f.Settings {
		s := &f.Settings[i]
		complete[s.Part] = complete[s.Part] || completesWorkload(s)
	}
	for i := range f.Settings {
		s := &f.Settings[i]
		if s.Patches != nil {
			all = append(all, s)
			continue
		}
		replacesWhole := s.Null || s.Key.Name == "args" || s.Key.Name == "command"
		inPartialResource := f.later && s.Part.Kind != "" && !complete[s.Part]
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

func (v *view) doubtPatches() {
	settings := slices.DeleteFunc(slices.Clone(v.kept[:min(len(v.kept), maxValues)]), func(c candidate) bool { return c.Part.Kind == "" || v.isGiven(*c.option) })
	if len(settings) == 0 || len(v.files) == 1 {
		return
	}
	resources := map[[2]string]*file{} // the first file of each
	for _, f := range slices.Backward(v.files) {
		for _, part := range f.outline.Parts() {
			resources[[2]string{part.Kind, part.Name}] = f
		}
	}
	for _, f := range v.files {
		var lost []candidate
		var first candidate
		own := v.where(func(c candidate) bool { return c.in == f })
		for _, s := range f.patches() {
			// Unless a patch names its resource, the kustomization chooses that.
			named := s.Part.Kind != "" && !isEmbedded(s) && (s.Key.Name == "patch" || resources[[2]string{s.Part.Kind, s.Part.Name}] != f)
			for _, c := range settings {
				_, repeated := ofOption(slices.Concat(own, lost), c.option)
				mayBeTarget := !named || s.Part.SameResource(c.Part)
				if !repeated && mayBeTarget && f.patchTouches(s, c) {
					if lost = append(lost, c); len(lost) == 1 {
						first = candidate{located: located{s, f}, match: match{option: c.option}}
					}
				}
			}
		}
		if lost != nil {
			d := v.pinnable(first, "the patch may remove or replace "+lost[0].origin())
			d.Answer = renderAnswer
			// A patch may also put in a value that lockcheck cannot attribute to the option.
			d.lost, d.added = lost, []candidate{first}
			v.addDoubt(d)
		}
	}
}

func (f *file) isKustomization() bool { return f.Entries != nil }

// fromPatches returns the selected settings that stand in a patch, whether or not a later file overrides them.
func (r *reader) fromPatches(kustomizations []*file) (all []candidate) {
	isPatch := map[*configfile.Part]bool{}
	for _, c := range r.named {
		if _, known := isPatch[c.Part]; !known {
			isPatch[c.Part] = len(isPatch) >= maxValues || r.isPatch(c.located, kustomizations) // so many are not examined
		}
		isInside := c.in.isKustomization() && isEmbedded(c.Setting)
		isFromPatch := isPatch[c.Part] || isInside
		if isFromPatch && r.selection.keeps(c) && !r.isGiven(*c.option) {
			all = append(all, c)
		}
	}
	return all
}

// isPatch reports whether the document of a setting is a patch: a list of operations, a file that a
// kustomization lists as one, a workload without an image, or a resource that another file has too.
func (r *reader) isPatch(l located, kustomizations []*file) bool {
	if l.in.isKustomization() {
		return false
	}
	for _, k := range kustomizations {
		isListed := func(e configfile.Entry) bool { return e.IsPatch() && path.Base(e.File) == filepath.Base(l.in.name) }
		if slices.ContainsFunc(k.Entries, isListed) {
			return true
		}
	}
	if l.Part.Kind == "" {
		return l.in.JSONPatch
	}

	isComplete := slices.ContainsFunc(l.in.Settings, func(s configfile.Setting) bool { return s.Part == l.Part && completesWorkload(&s) })
	if slices.Contains(l.Address.Names(), "containers") && !isComplete {
		return true
	}
	earlier := r.files[:slices.Index(r.files, l.in)]
	return slices.ContainsFunc(earlier, func(f *file) bool { return slices.ContainsFunc(f.outline.Parts(), l.Part.SameResource) })
}

func completesWorkload(s *configfile.Setting) bool {
	return s.Key.Name == "image" || s.Key.Name == "selector"
}

// doubtPatchedValues handles the values of patches, once a kustomization shows that Kustomize merges the files.
func (v *view) doubtPatchedValues() {
	kustomizations := slices.DeleteFunc(slices.Clone(v.files), func(f *file) bool { return !f.isKustomization() })
	if len(kustomizations) == 0 {
		return
	}
	doubted := map[*file]bool{}
	for _, c := range v.fromPatches(kustomizations) {
		affectsCheck := len(flagsOf(*c.option)) > 0 || c.option.Loop || c.isRequired()
		if doubted[c.in] || !affectsCheck {
			continue
		}
		doubted[c.in] = true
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
	seen := map[string]bool{}
	for _, f := range r.files {
		if f.isKustomization() {
			all = append(all, f)
			seen[filepath.Dir(f.name)] = true
		}
	}
	for _, f := range r.files {
		dir := filepath.Dir(f.name)
		if seen[dir] || !f.Nested || !textfile.IsRegular(f.name) {
			continue
		}
		seen[dir] = true
		for _, name := range configfile.KustomizationNames {
			if k, err := parse(File{Name: filepath.ToSlash(filepath.Join(dir, name))}); err == nil && k.isKustomization() {
				all = append(all, k)
			}
		}
	}
	return all
}
