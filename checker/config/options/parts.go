package options

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// Nothing in a file shows whose value a key holds, so this file does not choose. It divides the settings
// into parts, each by nothing but its own place.

// A part is one container, Compose service, mapping, job or call that shows the lock, or one prefix in it.
type part struct {
	id   partID
	view *view
	name string // for a message; "" at the top level of a file
	lock *lock  // of a call

	settings []candidate // its options, with each value that they may have
	// traces show the lock without giving it a value: an option that it has lost, or a key that names its switch.
	traces []candidate
	// problem says why one of its values is unknown.
	problem *report.SourceError
}

type partID struct {
	in           *file // for the mappings of layers, the first file
	document     int
	holder       any // in code, the call or literal
	path, prefix string
	command      int // counts those of one script
	isProcess    bool
}

// first returns the setting at which a message places the part.
func (p *part) first() candidate {
	if p.lock != nil {
		return p.lock.call()
	}
	if len(p.settings) > 0 {
		return p.settings[0]
	}
	return p.traces[0]
}

// subject returns the words for the part in a sentence.
func (p *part) subject() string {
	switch {
	case p.lock != nil:
		return p.lock.name()
	case p.name == "":
		return "this lock"
	case p.isJob():
		return p.name
	}
	return "the lock in " + p.name
}

// label returns the part's place and name.
func (p *part) label() string {
	if p.name == "" {
		return p.first().place()
	}
	return p.first().place() + " (" + p.name + ")"
}

// own returns the part's call, settings and traces.
func (p *part) own() []candidate {
	if p.lock == nil {
		return slices.Concat(p.settings, p.traces)
	}
	return slices.Concat([]candidate{p.lock.call()}, p.settings)
}

// shown returns all that must be left out for the part to be gone. That includes what it overrides.
func (p *part) shown() []candidate {
	return append(p.own(), filter(p.view.overridden, func(c candidate) bool { return p.view.idOf(c) == p.id })...)
}

func (p *part) isJob() bool { return p.lock != nil || p.view.selection.hasJobs && p.first().Job != "" }

// locate returns the part of a setting that is not the lease of a lock call, and its name.
func (r *reader) locate(c candidate) (id partID, name string) {
	if c.usedAt != nil {
		c.Setting = c.usedAt
		c.match = match{option: c.option, keys: 1}
	}
	id.in = c.in
	mergesWithLayers := c.in.isLayer() && c.Part.Kind == "" && (c.in.Parts == 1 || c.in.spring)
	if mergesWithLayers {
		id.in = r.familyOf(c.in)
	} else {
		id.document = c.Part.Number
	}
	if c.Job != "" && r.selection.hasJobs {
		id.path = "job " + c.Job
		return id, "the job " + phrase.Quote(c.Job)
	}

	if c.in.Code {
		id.holder, id.path, name = locateInCode(c)
	} else {
		id.path, c.extra, id.isProcess, name = locateInMapping(c)
	}

	id.prefix = r.ownWords(*c.option, c.extra)
	if id.prefix != "" && !c.Key.IsCut() {
		name = strings.TrimPrefix(name+", prefix "+phrase.Quote(id.prefix), ", ")
	}
	return id, name
}

func (r *reader) idOf(c candidate) partID {
	id, _ := r.locate(c)
	return id
}

func locateInCode(c candidate) (holder any, path, name string) {
	if names := c.plainPath(max(1, c.keys)); names != nil {
		name = quoted(names[0])
	}
	switch {
	case c.Creation != nil:
		return c.Creation, "", name
	case c.Receiver != "":
		return nil, c.Receiver, name
	}
	return c.Key.Parent, "", name
}

// locateInMapping returns the keys above the last few of a setting. The arguments and variables of a
// container or service are those of one process, so there the rest of a dotted name joins the prefix.
func locateInMapping(c candidate) (path, prefix string, isProcess bool, name string) {
	names, segments := c.Address.Names(), c.Address.Segments()
	spanned, extra := c.keys, c.extra
	// The words that name the lock, as in leaderElection.enabled, belong to the mapping.
	for spanned > 1 && spanned <= len(names) && concernsLock(*c.option, names[len(names)-spanned]) {
		spanned, extra = spanned-1, ""
	}
	names = names[:max(0, len(names)-spanned)]
	shown := c.plainPath(spanned)
	resource := phrase.Quote(cmp.Or(append(c.Part.ResourceNames(), c.Part.Kind)...))

	process := 2 + slices.IndexFunc(names, holdsContainers)
	if c.service() != "" {
		process = 2
	}
	if process >= 2 && process <= len(names) {
		dotted := strings.Split(segments[len(segments)-1].Name, ".")
		prefix = strings.Join(dotted[:max(0, len(dotted)-spanned)], " ") + " " + extra
		if process <= len(shown) {
			name = phrase.Quote(shown[process-1])
		}
		if c.Part.Kind != "" {
			name = strings.TrimSuffix(resource+", container "+name, ", container ")
		}
		return strings.Join(names[:process], "."), prefix, true, name
	}

	isOperation := c.in.JSONPatch && c.Part.Kind == "" // all add to one resource
	if isOperation {
		return "", extra, false, ""
	}
	if spanned == 1 && c.Address.Parent.IsSingleEntry() {
		names = names[:len(names)-1]
	}
	for len(names) > 0 && hasName(c.option.Structure, names[len(names)-1]) {
		names = names[:len(names)-1]
	}
	path = Fold(strings.Join(names, " "))
	if repeats := c.Address.Repeats(len(names)); slices.ContainsFunc(repeats, func(n int) bool { return n > 0 }) {
		path += fmt.Sprint(repeats)
	}
	if dotted := strings.Count(segments[len(segments)-1].Name, "."); c.in.keepsDots() && c.Whole == nil && dotted >= spanned {
		path += "." // Helm does not split a key
	}
	name = quoted(strings.Join(shown[:min(len(shown), len(names))], "."))
	if c.Part.Kind != "" {
		name = resource
	}
	return path, extra, false, name
}

// quoted is [phrase.Quote] for a name that may be absent.
func quoted(name string) string {
	if name == "" {
		return ""
	}
	return phrase.Quote(name)
}

// switchWords may stand beside the name of a switch.
var switchWords = strings.Fields("enable enabled disable no use")

// ownWords returns the words of a prefix that are not the product's.
func (r *reader) ownWords(o specs.Option, prefix string) string {
	return strings.Join(slices.DeleteFunc(splitWords(prefix), func(word string) bool {
		return slices.Contains(r.vocabulary, word) || slices.Contains(switchWords, word) || slices.Contains(o.Sections, word) || word == "lock"
	}), " ")
}

// A partition collects the parts of a view.
type partition struct {
	*view
	byID map[partID]*part
	// commands holds the command lines of each part's script, in order.
	commands map[scriptID][]int
}

type scriptID struct {
	partID
	whole *configfile.Key
}

// divide fills in the parts of a view.
func (v *view) divide() {
	d := partition{v, map[partID]*part{}, map[scriptID][]int{}}
	calls := d.addCalls()
	for _, c := range v.kept {
		own := calls[cmp.Or(c.usedAt, c.Setting).Key]
		if own == nil && c.Job != "" {
			own = calls[jobOf{c.in, c.Job}]
		}
		if own == nil && d.addToServices(c) {
			continue
		}
		showsNoLock := c.isExtension() || c.declaresSwitch() || v.callsOwnFunction(c)
		if own == nil && !showsNoLock {
			own = []*part{d.partOf(c)}
		}
		for _, p := range own {
			p.settings = append(p.settings, c)
		}
	}

	traces := slices.DeleteFunc(slices.Clone(v.traces), func(c candidate) bool { return !v.selection.keeps(c) || !v.inEffect(c.located) })
	traces = append(traces, v.dropped...)
	// Where only another profile sets an option, this one runs with the default.
	if len(v.parts) == 0 || !slices.ContainsFunc(v.choice, func(name string) bool { return name != defaultProfile && name != noPlatform }) {
		traces = append(traces, v.inactive...)
	}
	for _, c := range slices.DeleteFunc(traces, candidate.isExtension) {
		p := d.partOf(c)
		p.traces = append(p.traces, c)
	}
	if !v.hasSelectedLine() {
		d.addTwinServices()
		d.addTwinCreations()
	}
	d.dropIgnored()
	d.findProblems()
}

// addToServices gives a setting of an env_file to each service that loads that, and reports whether any does.
func (d *partition) addToServices(c candidate) (isLoaded bool) {
	for _, loader := range c.in.services {
		if d.inEffect(loader.located) {
			c.loader = loader.located
			p := d.partOf(candidate{located: c.loader, match: match{option: c.option, keys: 1, extra: c.extra}})
			p.settings = append(p.settings, c)
			isLoaded = true
		}
	}
	return isLoaded
}

func (d *partition) partOf(c candidate) *part {
	id, name := d.locate(c)
	if script := (scriptID{id, c.Whole}); c.Command != 0 && !c.in.JSONPatch {
		d.commands[script] = appendNew(d.commands[script], c.Command)
		id.command = slices.Index(d.commands[script], c.Command)
	}
	return d.add(id, name)
}

func (d *partition) add(id partID, name string) *part {
	if d.byID[id] == nil {
		d.byID[id] = &part{id: id, view: d.view, name: name}
		d.parts = append(d.parts, d.byID[id])
	}
	return d.byID[id]
}

type jobOf struct {
	in   *file
	name string
}

// addCalls adds the selected lock calls. It returns them by the key of their lease, and by their job.
func (d *partition) addCalls() map[any][]*part {
	calls := map[any][]*part{}
	for _, l := range d.selectedLocks {
		p := d.add(partID{in: l.in, holder: l.LockCall}, quoted(l.Holder))
		if l.Job != "" {
			p.name = l.name()
		}
		p.lock = &l
		if l.key != nil {
			calls[l.key] = append(calls[l.key], p)
		}
		if job := (jobOf{l.in, l.Job}); len(calls[job]) < maxChoices {
			calls[job] = append(calls[job], p)
		}
	}
	return calls
}

// isExtension reports whether Compose ignores a setting, except where an alias repeats it.
func (l located) isExtension() bool {
	return l.in.isCompose() && strings.HasPrefix(l.Address.Names()[0], "x-")
}

// declaresSwitch reports whether code only defines the flag, the variable or the section for a switch.
func (c candidate) declaresSwitch() bool {
	isFlag := c.Receiver != "" && c.Kind == configfile.Fallback
	return c.in.Code && isRequired(*c.option) && (isFlag || c.IsLiteral || c.Binding != configfile.Undeclared)
}

// callsOwnFunction reports whether code only calls a function that is named after the switch, and whose own
// options are a part.
func (v *view) callsOwnFunction(c candidate) bool {
	if !c.in.Code || !isRequired(*c.option) || c.extra == "" {
		return false
	}
	isInIt := func(d candidate) bool { return d.in == c.in && slices.Contains(d.Address.Parent.Names(), c.Key.Name) }
	return slices.ContainsFunc(v.named, isInIt) && strings.Contains(c.in.line(c.Line), c.Key.Name+"(")
}

// findTraces returns the keys that only contain the name of the lock's switch, as --leader-election-namespace
// does, and those in a section of that name.
func (r *reader) findTraces() (all []candidate) {
	i := slices.IndexFunc(r.wanted, isRequired)
	if i < 0 {
		return nil
	}
	o, isNamed := &r.wanted[i], keysOf(r.named)
	namesSwitch := func(key *configfile.Key) bool { return key != nil && strings.Contains(Fold(key.Name), Fold(o.Name)) }
	for s := range settingsIn(r.files) {
		isEmptySection := s.Empty || s.IsBare
		isLeaf := s.Kind != configfile.Mention && (s.Kind != configfile.Collection || isEmptySection)
		if s.in.Code || !isLeaf || isNamed[s.Key] || len(all) == maxCandidates {
			continue
		}
		c := candidate{located: s, match: match{option: o, keys: 1}}
		switch {
		case namesSwitch(s.Key.Parent) && !s.Key.IsCut():
		case namesSwitch(s.Key) && isEmptySection:
			c.keys = 0
		case namesSwitch(s.Key):
			words := splitWords(s.Key.Name)
			c.extra = strings.Join(words[:max(0, slices.Index(words, splitWords(o.Name)[0]))], " ")
		default:
			continue
		}
		all = append(all, c)
	}
	return all
}

// findShadowed returns the options that a mapping loses, because a YAML merge is shallow.
func (r *reader) findShadowed() (all []candidate) {
	for _, f := range r.files {
		for i := range atMost(maxCandidates, f.Shadowed) {
			s := located{&f.Shadowed[i], f}
			if c := (candidate{located: s, match: r.match(newKey(s.Key), f)}); c.certain && c.hasValue() {
				all = append(all, c)
			}
		}
	}
	return all
}

// addTwinServices adds the services that run the same image and command as one that shows the lock.
func (d *partition) addTwinServices() {
	named := slices.Concat(d.kept, d.outside, d.ignored)
	loaders := flatMapped(firsts(named, candidate.file), func(c candidate) []candidate { return c.in.services })
	showsLock := setOf(slices.Concat(named, loaders), candidate.service)

	services := d.settingsThat(func(c candidate) bool { return c.Program != "" && d.selection.keeps(c) })
	locking := filter(services, func(c candidate) bool { return showsLock[c.service()] })
	programs := setOf(locking, func(c candidate) string { return c.Program })
	for _, c := range services {
		if programs[c.Program] && !showsLock[c.service()] {
			p := d.add(partID{in: d.familyOf(c.in), path: c.Address.String(), isProcess: true}, phrase.Quote(c.service()))
			p.traces = append(p.traces, c)
		}
	}
}

// addTwinCreations adds a second new Worker(...) that gets none of the options of the first.
func (d *partition) addTwinCreations() {
	hasOptions, objects := map[*configfile.Creation]bool{}, map[string]bool{}
	for _, c := range slices.Concat(d.named, d.ignored) {
		hasOptions[c.Creation], objects[c.Object] = true, true
	}
	isLock := setOf(d.locks, func(l lock) *configfile.Creation { return l.Creation }) // such a call is a part already

	classes := map[string]bool{}
	var others []candidate
	for _, f := range d.files {
		for _, creation := range f.Creations {
			switch {
			case isLock[creation]:
			case hasOptions[creation] || slices.ContainsFunc(creation.Arguments, func(variable string) bool { return objects[variable] }):
				classes[creation.Key.String()] = true
			default:
				others = append(others, candidate{located: located{&creation.Setting, f}})
			}
		}
	}
	for _, c := range others {
		if classes[c.Key.String()] && d.selection.keeps(c) {
			p := d.add(partID{in: c.in, holder: c.Setting}, "another "+phrase.Quote(c.Key.Name))
			p.traces = append(p.traces, c)
		}
	}
}

func (v *view) hasSelectedLine() bool {
	return slices.ContainsFunc(v.files, func(f *file) bool { return slices.ContainsFunc(f.selectors, lineSelector.MatchString) })
}

// dropIgnored drops the parts of which a gate ignores every option, so that a trace does not bring them back.
func (d *partition) dropIgnored() {
	isIgnored := setOf(d.ignored, d.idOf)
	d.parts = slices.DeleteFunc(d.parts, func(p *part) bool { return p.settings == nil && isIgnored[p.id] })
}

// findProblems marks the parts that have lost their switch, or have a key that only resembles an option which they lack.
func (d *partition) findProblems() {
	for _, lost := range d.dropped {
		p := d.byID[d.idOf(lost)]
		if p == nil || !isRequired(*lost.option) || !lost.isValid() || p.sets(subjectOf(lost)) || d.isGiven(*lost.option) {
			continue
		}
		by := candidate{located: lost.droppedBy}
		p.problem = by.refuse(lost.option, "%s drops %s of %s, without which there may be no lock; repeat it", by.keyName(), lost.keyName(), lost.place())
	}

	for _, c := range d.lookalikes() {
		id, name := d.locate(c)
		isRead := d.byID[id] != nil && d.byID[id].sets(subjectOf(c))
		isCommon := c.in.Code || c.option.Generic // and so is likely another setting, if the files have the real one
		if isRead || isCommon && hasSubject(d.kept, subjectOf(c)) || d.isGiven(*c.option) || !d.selection.keeps(c) || !d.inEffect(c.located) {
			continue
		}
		p, o := d.add(id, name), c.option
		p.traces = append(p.traces, c)
		c.option = nil // its value may be a secret
		p.problem = cmp.Or(p.problem, c.refuse(o, "%s resembles %s but cannot be read as it; correct the name", c.keyName(), o.Name))
	}
}

func (p *part) sets(subject string) bool { return hasSubject(p.settings, subject) }

// describeParts returns the line that names the parts which a SAFE is about.
func describeParts(parts []*part) string {
	labels := mapped(firsts(parts, func(p *part) partID { return p.id }), (*part).label)
	if len(labels) == 1 {
		return report.PartsOrigin + "the lock at " + labels[0]
	}
	return report.PartsOrigin + fmt.Sprintf("%d locks, at %s", len(labels), phrase.First(labels, maxValues))
}
