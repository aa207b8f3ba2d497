package options

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/specs"
)

// No file shows which of its keys a program reads. A gate records the user's
// answer for each place where an option's name occurs, and this file lists those places.

// A Check is the settings and the files of one request.
type Check struct {
	*Settings
	Files []File
}

// Occurrences returns the places in the files of some checks of one product, then those in the
// files beside these and below a folder. The caveats name the files that may have more.
func Occurrences(ctx context.Context, checks []Check, below Folder) (all []report.Occurrence, caveats report.CaveatList, err error) {
	var given []*file
	var read []candidate
	var r *reader
	index := map[[2]string]int{}
	for _, check := range checks {
		if r, err = check.unpinned(check.Files); err != nil {
			return nil, nil, err
		}
		places, named := r.occurrences(), r.named
		for _, f := range r.files {
			whole := *f // applyPins removes settings
			given = append(given, &whole)
		}
		withoutSetting := slices.Concat(r.kustomizePlaces(), r.optionalPlaces())
		pinned := r.applyPins()
		isRead := pinned.isRead()
		for _, o := range slices.Concat(withoutSetting, pinned.doubtPins) {
			places = append(places, place{Occurrence: o})
		}
		read = append(read, filter(named, isRead)...)
		for _, p := range places {
			isImplied := slices.ContainsFunc(r.files, func(f *file) bool { return f.name == p.File && f.isImplied })
			if below.Dir != "" && below.Skip != nil && isImplied && below.Skip(p.File) { // a clone lacks it
				continue
			}
			id := [2]string{p.File, p.Key}
			if _, known := index[id]; !known {
				index[id], all = len(all), append(all, p.Occurrence)
			}
			o := &all[index[id]]
			o.Group = cmp.Or(o.Group, p.Group)
			o.Selected, o.Read = o.Selected || p.Selected, o.Read || p.Read && o.IsDoubt || p.Selected && !p.IsDoubt && isRead(p.candidate)
		}
	}
	l, err := listUnnamed(ctx, given, below)
	if err != nil {
		return nil, nil, err
	}
	others, err := l.parse(ctx, r.Settings, l.config, r.searchKeys(read))
	for _, f := range others {
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		for _, p := range r.unnamed(f, read).occurrences() {
			p.Selected, p.Group = false, ""
			all = append(all, p.Occurrence)
		}
	}
	if names := conditionNames(slices.Concat(given, others), all); names != nil && err == nil {
		keys := mapped(names, func(name string) string { return name[strings.IndexByte(name, '.')+1:] })
		others, err = l.parse(ctx, r.Settings, l.config, keys)
		all = withSwitches(all, slices.Concat(given, others), names)
	}
	if err != nil {
		return nil, nil, err
	}
	inSources, err := r.placesInSources(ctx, l)
	if text := l.notSearched(); text != "" {
		const fix = "Add each to the config of a check, or list it under exclude."
		caveats = append(caveats, report.Caveat{Kind: report.CaveatConfig, Text: text + " " + fix, Fix: fix})
	}
	return append(all, inSources...), caveats, err
}

// optionalPlaces returns those that need a pin only to be ignored: the keys that resemble an option, and those that
// give an option's variable a value.
func (r *reader) optionalPlaces() []report.Occurrence {
	found, isNamed := slices.Clone(r.lookalikes()), keysOf(r.named)
	usesVariable := func(c candidate) bool { return c.Variable != "" && c.Kind != configfile.Computed }
	for _, c := range atMost(maxValues, firsts(filter(r.named, usesVariable), func(c candidate) string { return c.Variable })) {
		for _, d := range flatMapped(r.variables().reachedFrom(c.Variable), r.variables().definitions) {
			found = append(found, candidate{located: d, match: match{option: c.option, unit: c.unit}})
		}
	}
	for _, c := range flatMapped(r.named, r.imported) {
		found = append(found, candidate{located: c.definition, match: c.match})
	}

	return mapped(filter(found, func(c candidate) bool { return !isNamed[c.Key] }), func(c candidate) report.Occurrence {
		isRead, isPinned := c.in.pins[c.placeKey()]
		value, _ := c.fingerprint()
		return report.Occurrence{File: c.in.name, Key: c.placeKey(), Line: c.Line, Value: value, Read: isRead || !isPinned, Selected: true, IsDoubt: true, InLayer: c.in.isLayer()}
	})
}

// conditionNames returns the dotted names in the conditions around the places in templates.
func conditionNames(files []*file, places []report.Occurrence) (names []string) {
	for _, f := range files {
		for _, o := range places {
			if o.File == f.name && !f.Code {
				names = append(names, dottedName.FindAllString(f.conditionsAt(o.Line), -1)...)
			}
		}
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return !strings.Contains(name, ".") })
}

// withSwitches adds the booleans that some names of conditions end in, as Values.a.on does in a.on.
// One of those can turn an option off without touching its place.
func withSwitches(all []report.Occurrence, files []*file, names []string) []report.Occurrence {
	known := setOf(all, func(o report.Occurrence) [2]string { return [2]string{o.File, o.Key} })
	for s := range settingsIn(files) {
		id, value := [2]string{s.in.name, s.in.placeKeys()[s.Key]}, cmp.Or(strings.ToLower(s.Value), "null")
		if isSwitch := s.Null || value == "true" || value == "false"; isSwitch && !known[id] && slices.ContainsFunc(names, func(name string) bool {
			_, path, _ := strings.Cut(name, ".")
			return path == s.Address.String()
		}) {
			known[id], all = true, append(all, report.Occurrence{File: s.in.name, Key: id[1] + ", as a condition", Line: s.Line, Value: value, Template: true})
		}
	}
	return all
}

// applyPins returns a reader without the settings that the files' pins ignore.
func (r *reader) applyPins() *reader {
	if r.files[0].pins == nil {
		return r
	}
	for _, f := range r.files {
		keys := f.placeKeys()
		f.confirmed, f.ignored, f.slots = map[*configfile.Key]bool{}, map[*configfile.Key]bool{}, nil
		for key, place := range keys {
			if read, pinned := f.pins[place]; pinned {
				f.confirmed[key], f.ignored[key] = read, !read
			}
		}
		f.Settings = slices.DeleteFunc(slices.Clone(f.Settings), func(s configfile.Setting) bool { return f.ignored[s.Key] })
	}
	pinned := r.newReader(r.files)
	pinned.inputs, pinned.leftOut = r.inputs, r.leftOut
	pinned.ignored = slices.DeleteFunc(slices.Clone(r.named), func(c candidate) bool { return !c.in.ignored[c.Key] })
	_ = pinned.findAndSelect() // it has accepted the whole files
	return pinned
}

// isRead returns a test for the settings whose values reach the check, unless a later file overrides them.
func (r *reader) isRead() func(candidate) bool {
	read := map[*configfile.Key]bool{}
	for _, c := range slices.Concat(r.named, r.lenientOptions()) {
		read[c.Key] = r.isSelected(c)
	}
	leases := map[*configfile.Key]*configfile.Key{} // by the key of the same argument, whose pin must agree
	for _, l := range r.locks {
		read[l.Key] = r.isSelected(l.call()) && !l.ignored
		if _, isOption := read[l.Twin]; !isOption {
			leases[l.Twin] = l.key
		}
	}
	v, err := r.addViews()
	if err == nil {
		_ = v.readAll(false) // it finds the doubts, and the check reports its error
	}
	return func(c candidate) bool {
		key := cmp.Or(leases[c.Key], c.Key)
		return read[key] && (err != nil || !v.unread[key])
	}
}

func (r *reader) isSelected(c candidate) bool { return r.selection.keeps(c) && r.mayApply(c.located) }

// mayApply is false for a setting that only other profiles than the selected ones have.
func (r *reader) mayApply(l located) bool {
	active, _ := r.activate(r.selection.profiles)
	open := l.Part.Profiles() != nil && r.unselected(r.profiles) != nil || l.Part.Platforms() != nil && r.unselected(r.platforms) != nil
	return open || l.Part.Applies(append(active, l.in.profile))
}

// A place is an occurrence, and its setting if it has one.
type place struct {
	report.Occurrence
	candidate candidate
}

// occurrences returns the places in the reader's files, each file's by line.
func (r *reader) occurrences() []place {
	return r.placesOf(slices.Concat(r.named, r.doubtful, r.mentions, r.lenientOptions(), filter(r.lookalikes(), candidate.isMisspelled)))
}

// placesOf returns the places of some settings, and those that no setting stands for.
func (r *reader) placesOf(settings []candidate) (all []place) {
	for _, f := range r.files {
		var own []place
		keys := f.placeKeys()
		seen := map[string]bool{}
		for _, c := range slices.Concat(settings, patchesOf(f, atMost(maxValues, r.named))) {
			if key := keys[c.Key]; c.in == f && !seen[key] {
				seen[key] = true
				o := report.Occurrence{File: f.name, Key: key, Line: c.Line, Selected: r.isSelected(c), HadValue: c.hadValue}
				o.Value, o.Template = c.fingerprint()
				o.HasValue = c.certain && c.isValid() || c.changesRead && c.Kind != configfile.Placeholder || c.Null
				if c.Binding == configfile.Used {
					o.Constant = c.name
				}
				if c.certain && o.Selected {
					o.Group, _ = Respell(key, *c.option, specs.Option{Name: "any option"})
				}
				own = append(own, place{o, c})
			}
		}
		own = r.withCalls(f, own)
		own = append(own, r.inText(f, own)...)
		for i, p := range own {
			own[i].InLayer, own[i].IsLoaded = f.isLayer(), f.isImplied
			if f.isImplied {
				own[i].Since = report.PinsTried
			}
			if p.candidate.Setting != nil {
				own[i].Selectors = append(p.Selectors, p.candidate.lastingSelectors()...)
			}
		}
		slices.SortStableFunc(own, func(a, b place) int { return a.Line - b.Line })
		all = append(all, own...)
	}
	return all
}

// withCalls adds the locks of a file that have no lease, and says which of the other places belong to a call.
func (r *reader) withCalls(f *file, places []place) []place {
	since, locks := map[*configfile.Key]int{}, map[*configfile.Key]lock{}
	for _, l := range slices.Concat(r.locks, r.foreignLocks(f)) {
		switch {
		case l.in != f:
			continue
		case l.Lease == nil || l.option == nil:
			value := cmp.Or(l.Written, leaseStates[l.State])
			o := report.Occurrence{File: f.name, Key: f.placeKeys()[l.Key], Line: l.Line, Value: value, Selected: r.isSelected(l.call()), Since: report.PinsAllLocks}
			o.HasValue = l.option != nil && l.State == configfile.LeaseAbsent
			places = append(places, place{o, l.call()})
		case l.BesideLock:
			since[l.Lease.Key] = report.PinsAllLocks
		default:
			since[l.Lease.Key] = report.PinsLeases
		}
		locks[l.Key], locks[l.key] = l, l
	}

	isArgument := map[*configfile.Key]bool{}
	for _, a := range argumentsOf(r.locks) {
		isArgument[a.Key], isArgument[a.Twin] = true, true
		since[a.Key] = report.PinsArguments
	}
	for i, p := range places {
		l, isLock := locks[p.candidate.Key]
		places[i].Since = cmp.Or(p.Since, since[p.candidate.Key])
		places[i].IsLock, places[i].InLockCall = isLock, isLock || isArgument[p.candidate.Key]
		if isLock {
			places[i].LockKey = phrase.OneLine(l.LockKey)
		}
		if isLock && l.Holder != "" {
			places[i].Selectors = []string{l.Holder}
		}
	}
	return places
}

// leaseStates holds the value in the pin of a lock without a lease.
var leaseStates = map[configfile.LeaseState]string{
	configfile.LeaseAbsent: "none", configfile.LeaseUnsure: "none", configfile.LeaseHidden: "hidden",
	configfile.LeaseSetLater: "set later", configfile.LeaseUnread: "unread",
}

// isMisspelled reports whether a key that resembles an option is nearly the name of a duration.
func (c candidate) isMisspelled() bool {
	isClose := func(name string) bool {
		return extends(splitWords(c.Key.Name), name) || misspells(splitWords(c.Key.Name), name)
	}
	return !c.option.Generic && c.option.Flag != "" && c.Kind != configfile.Collection && slices.ContainsFunc(c.option.Names(), isClose)
}

var (
	action      = regexp.MustCompile(`\{\{.*?\}\}|<%.*?%>`)
	plainValue  = regexp.MustCompile(`^\{\{-?\s*([$\w.]+)\s*(?:\|\s*quote\s*)?-?\}\}$`)
	opensBlock  = regexp.MustCompile(`^\{\{-?\s*(?:if|else|with|range|/\*)`)
	lineComment = regexp.MustCompile(`\s+#\s[^"'{}]*$`)
	numbers     = regexp.MustCompile(`\b\d+(?:ms|s|m|h)\b|[\s=]\d+$`)
	dottedName  = regexp.MustCompile(`[A-Za-z][\w.-]*`)
)

// fingerprint returns a text that changes with the setting's value, as far as that is surely no secret. It
// also reports whether a template fills the value in.
func (c candidate) fingerprint() (value string, templated bool) {
	line := lineComment.ReplaceAllString(c.in.line(c.Line), "")
	actions := action.FindAllString(line, -1)
	switch {
	case c.calculated: // as suites of 0.13.0 have it
	case c.isValid() && !c.option.Anything && (c.Kind != configfile.Fallback || c.Variable == ""):
		return cmp.Or(c.duration(), c.Value), false
	case c.Null || c.Empty:
		return "null", false
	case c.Kind == configfile.Placeholder && c.Variable != "" && !c.Key.IsCut():
		return "$" + c.Variable, false
	case c.Kind == configfile.Placeholder && len(actions) == 1 && plainValue.MatchString(actions[0]) && strings.HasSuffix(strings.TrimRight(line, `"' `), actions[0]):
		return plainValue.FindStringSubmatch(actions[0])[1], true
	}
	return c.digest(), actions != nil && c.Value == "" && c.Strings == nil
}

// digest changes with a setting's number, its expression in code, or the actions of its template. It covers
// no other text, which may be a password.
func (l located) digest() string {
	parts := slices.Clone(l.Patches)
	if configfile.LooksLikeDuration(l.Value) || l.Value == "true" || l.Value == "false" {
		parts = append(parts, l.Value)
	}
	line := l.in.line(l.Line)
	if l.in.Code && !l.Key.IsCut() {
		return digestOf(append(parts, codeComment.ReplaceAllString(configfile.WithoutStrings(line), "")))
	}
	return digestOf(append(parts, actionsIn(line)...))
}

var codeComment = regexp.MustCompile(`(?://|/\*|#).*`)

func actionsIn(line string) []string {
	return mapped(action.FindAllString(line, -1), configfile.WithoutStrings)
}

func digestOf(texts []string) string {
	return configfile.Digest(strings.Join(strings.Fields(strings.Join(texts, " ")), ""))
}

// inText returns the names that are in no setting, because they are inside a template's action
// or in a file that cannot be parsed.
func (r *reader) inText(f *file, known []place) (all []place) {
	count := map[string]int{}
	for i, line := range f.lines {
		text := line
		if !f.invalid {
			text = strings.Join(slices.DeleteFunc(action.FindAllString(line, -1), opensBlock.MatchString), " ")
		}
		isComment := strings.HasPrefix(strings.TrimSpace(line), "#")
		onThisLine := func(p place) bool { return p.Line == i+1 }
		if text == "" || f.Code || isComment || slices.ContainsFunc(known, onThisLine) {
			continue
		}
		for _, name := range dottedName.FindAllString(text, -1) {
			s := &configfile.Setting{Key: &configfile.Key{Name: name}, Line: i + 1}
			if s.Address = s.Key; !r.match(newKey(s.Key), f).certain {
				continue
			}
			if f.invalid || !strings.Contains(configfile.WithoutStrings(text), name) { // it may be part of a password
				name = f.shownName(s)
			}
			value := digestOf(append(actionsIn(line), numbers.FindAllString(line, -1)...))
			o := report.Occurrence{File: f.name, Key: numbered(count, name+f.conditionsAt(i+1)), Line: i + 1, Value: value, Template: true, HadValue: located{s, f}.hadValue}
			all = append(all, place{Occurrence: o})
			break
		}
	}
	return all
}

// placeKeys names each setting by its resource, its keys and its conditions. No name holds a
// line or a position in a list, so it outlasts edits elsewhere.
func (f *file) placeKeys() map[*configfile.Key]string {
	if f.keys != nil {
		return f.keys
	}
	f.keys = map[*configfile.Key]string{}
	values := map[string]int{}
	for i := range f.Settings {
		s := &f.Settings[i]
		name := f.placeName(s) + f.conditionsAt(s.Line)
		if s.Kind == configfile.Collection {
			name += " (all)"
		}
		f.keys[s.Key] = numbered(values, name)
	}
	var locks []lock
	for _, call := range f.Locks {
		if call.Lease != nil {
			f.keys[call.Lease.Key] = numbered(values, f.placeName(call.Lease)+report.CallPlace+f.conditionsAround(call))
		}
		f.keys[call.Key] = numbered(values, f.placeName(&call.Setting)+", a lock"+f.conditionsAround(call))
		locks = append(locks, lock{LockCall: call})
	}
	for _, a := range argumentsOf(locks) {
		if a.Effect.Option != "" {
			f.keys[a.Key] = numbered(values, f.placeName(a.Setting)+report.CallPlace+f.conditionsAround(a.lock.LockCall))
		}
	}
	return f.keys
}

// placeKey returns the key of a setting's pin.
func (l located) placeKey() string {
	if key, isListed := l.in.placeKeys()[l.Key]; isListed {
		return key
	}
	return l.in.placeName(l.Setting)
}

// placeName returns the name of a setting without the conditions of code or a template.
func (f *file) placeName(s *configfile.Setting) string {
	var names []string
	for _, segment := range f.shownSegments(s) {
		if !segment.InList || !isNumber(segment.Name) {
			names = append(names, segment.Name)
		}
	}
	if last := len(names) - 1; f.Code && last > 0 { // the label of "o.ttl = 5" repeats its name
		names = append(slices.DeleteFunc(slices.Clone(names[:last]), func(name string) bool { return name == names[last] }), names[last])
	}
	key := strings.Join(names, ".")
	if s.Part.Kind != "" {
		key = cmp.Or(append(s.Part.ResourceNames(), s.Part.Kind)...) + " " + strings.TrimPrefix(key, "spec.template.spec.")
	}
	if condition := s.Part.Condition(); condition != "" {
		key += ", for " + condition
	}
	return key
}

func (f *file) conditionsAt(line int) string { return joinConditions(f.conditions()[line]) }

// conditionsAround leaves out a condition that is the call itself, as in "if r.set(key, ex=5)".
// The place would otherwise change with its value.
func (f *file) conditionsAround(call *configfile.LockCall) string {
	isCall := func(condition string) bool { return strings.Contains(condition, call.Key.Name+"(") }
	return joinConditions(slices.DeleteFunc(slices.Clone(f.conditions()[call.Line]), isCall))
}

func joinConditions(conditions []string) string {
	return strings.Join(append([]string{""}, conditions...), ", ")
}

// numbered tells the repetitions of a key apart.
func numbered(count map[string]int, key string) string {
	count[key]++
	if count[key] > 1 {
		return fmt.Sprintf("%s (%d)", key, count[key])
	}
	return key
}
