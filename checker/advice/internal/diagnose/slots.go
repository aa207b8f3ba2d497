package diagnose

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/config/options"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/specs"
)

// A slot is a place that gives an option its value, or where one can be added.
type slot struct {
	report.Setting
	option   string          // the name under which a request can give it
	notation report.Notation // zero if the place has none
	selector string          // of the file that the option would be added to

	derived bool           // a constant, variable or anchor takes part in the value
	defined report.Setting // the shared definition that holds the value, which no edit may change
	keep    string         // see [report.Edit.Keep]
}

// editable reports whether a value in the slot's notation can replace its text.
func (s slot) editable() bool { return s.From == report.FromFile && s.At.Column > 0 && s.Text != "" }

// holder returns the setting in which the slot's value is written.
func (s slot) holder() report.Setting { return cmp.Or(s.defined, s.Setting) }

// option returns the product's option or the model's setting with that name.
func (m *member) option(name string) (specs.Option, bool) {
	v := options.Of(m.Target.Peek(), m.Target.Facts())
	if i := slices.IndexFunc(v.FileOptions(), func(o specs.Option) bool { return o.Name == name }); i >= 0 {
		return v.FileOptions()[i], true
	}
	return v.Find(name)
}

// sources returns where the unchanged files set the values that are in effect.
func (m *member) sources() []report.Source {
	req, _ := m.resolve(patch{}) // none if the files cannot be read
	return req.Sources
}

// slots returns all places that have to change in order to change an option, those of the
// latest file first. There is always at least one.
func (m *member) slots(o specs.Option) (all []slot) {
	isSynonym := func(name string) bool {
		other, _ := m.option(name)
		sameFlag := o.Flag != "" && other.Flag == o.Flag
		return sameFlag || other.Name == o.Name
	}

	// A value in the request overrides the files, so editing those would change nothing. The exception
	// is a default, such as Redisson's watchdog, if the result is about a lock with a lease of its own.
	fileWins := slices.ContainsFunc(m.sources(), func(s report.Source) bool { return s.Flags[o.Flag] != "" && isSynonym(s.Option) })
	for _, name := range slices.Sorted(maps.Keys(m.Request.Params)) {
		if isSynonym(name) && !fileWins {
			given := report.Setting{Name: name, Text: m.Request.Params[name], From: report.FromRequest, At: m.Places[name]}
			all = append(all, slot{Setting: given, option: name})
		}
	}
	if all != nil {
		return all
	}

	for _, source := range m.latestFirst() {
		setsSameFlag := source.Flags[o.Flag] != "" && isSynonym(source.Option) // leaseTime -1 sets no lease
		if source.Option == o.Name || setsSameFlag {
			all = append(all, m.slotsOf(source)...)
		}
	}
	if all != nil {
		return all
	}
	return m.insertionSlots(o)
}

// slotsOf returns the slot of a source. If that is a definition which other code uses too, such as
// a constant TIMEOUT, it returns the places where the option uses it, so that only those change.
func (m *member) slotsOf(source report.Source) (all []slot) {
	definition := slotAt(source)
	for _, use := range m.uses() {
		if slotAt(use.Source) != definition {
			continue
		}

		s := definition
		s.derived = true
		if use.Shared != "" {
			s.defined = definition.Setting
			s.Name = use.Key
			s.Text = use.Text
			s.At = use.At
			s.keep = keepClause(use)
		}
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	if all == nil {
		return []slot{definition}
	}
	return all
}

// keepClause tells the user how to preserve a shared definition while editing one of its uses.
func keepClause(u options.Use) string {
	name := phrase.Quote(u.Shared)
	if anchor, ok := strings.CutPrefix(u.Shared, "&"); ok {
		name = "the anchor " + phrase.Quote(anchor)
	}
	switch {
	case u.Anchors:
		return "move " + name + " with its present value to its next use"
	case u.Homonymic:
		return "keep " + name + " for its other uses under a name that is not the option's"
	}
	return "leave " + name + " unchanged for its other uses"
}

// uses returns where the unchanged files set an option through a constant, variable or anchor.
func (m *member) uses() []options.Use {
	all, _ := m.used.get("", func() ([]options.Use, error) { // invalid files have none
		req, err := m.request(patch{})
		if err != nil {
			return nil, err
		}
		settings, invalid := options.Of(m.Target.Peek(), m.Target.Facts()).Translate(req.Params)
		if invalid != nil {
			return nil, nil
		}

		return settings.Uses(req.ConfigFiles), nil
	})
	return all
}

// slotAt returns the slot of a value that a file sets.
func slotAt(s report.Source) slot {
	at := report.Place{File: s.File, Line: s.Line, Column: s.Column}
	setting := report.Setting{Name: s.Key, Text: s.Text, From: report.FromFile, At: at}
	return slot{Setting: setting, option: s.Option, notation: s.Notation}
}

// latestFirst returns the sources, starting with those of the file that overrides all others.
func (m *member) latestFirst() []report.Source {
	return slices.SortedStableFunc(slices.Values(m.sources()), func(a, b report.Source) int {
		return m.layer(b.File) - m.layer(a.File)
	})
}

// layer returns the position of a file among the check's, or -1.
func (m *member) layer(file string) int {
	return slices.IndexFunc(m.Request.ConfigFiles, func(f request.ConfigFile) bool { return f.Name == file })
}

// insertionSlots returns where to add an option that no file sets: beside a related option in the
// latest possible file, so that no other overrides it. If several components of that file set the
// related option, each gets a slot. Without a related option, the one slot has no place.
func (m *member) insertionSlots(o specs.Option) (all []slot) {
	added := slot{Setting: report.Setting{Name: o.Name, From: report.FromDefault}, option: o.Name}
	var chosen report.Source // the neighbour of the slots so far
	for _, source := range m.latestFirst() {
		neighbour, _ := m.option(source.Option)
		choseAnother := all != nil && (source.Option != chosen.Option || source.File != chosen.File)
		if choseAnother || !belongsBeside(o, neighbour) {
			continue
		}

		key, named := options.Respell(source.Key, neighbour, o)
		if !named { // a constant or a variable, which may be defined far from the options
			added.Beside = cmp.Or(added.Beside, neighbour.Name)
			continue
		}

		added.Name = key
		added.Beside = source.Key
		added.At = slotAt(source).At
		added.selector = m.Request.ConfigFiles[m.layer(source.File)].Selector
		if o.Unit == neighbour.Unit {
			added.notation = source.Notation
		}
		if !slices.Contains(all, added) {
			chosen = source
			all = append(all, added)
		}
	}
	if all == nil {
		return []slot{added}
	}
	return all
}

// belongsBeside reports whether a product sets two options in the same place, so that an edit may
// add o next to other. Those of a server, a job, a connection or a section of their own do not stand
// with the lock's durations.
func belongsBeside(o, other specs.Option) bool {
	peripheral := o.Lenient || other.Lenient
	standsApart := other.Values != nil || other.OnlyUnder != nil
	sameScope := (o.Beside == nil) == (other.Beside == nil) && (o.PerJob == nil) == (other.PerJob == nil)
	return sameScope && !peripheral && !standsApart
}

// readsSlot reports whether the check takes an option's value from a slot. If not, an edit of that
// slot is for another check.
func (m *member) readsSlot(s slot) bool {
	option, known := m.option(s.option)
	if !known {
		return false
	}
	own := m.slots(option)

	// A check that uses the default would add the option to its last file. But it also inherits
	// the option if another check adds it to their common base.
	addsToFile := s.From == report.FromDefault && s.At.File != ""
	usesDefault := own[0].From == report.FromDefault
	if addsToFile && usesDefault {
		return slices.ContainsFunc(m.Request.ConfigFiles, func(f request.ConfigFile) bool {
			return f.Name == s.At.File && (f.Selector == s.selector || f.Selector == "")
		})
	}
	return slices.Contains(own, s)
}

// optionName returns the option's name as the slot spells it. If the slot is a constant with an
// unrelated name, which may serve several options, it returns the product's name for the option.
func (m *member) optionName(s slot) string {
	option, _ := m.option(s.option)
	_, namesOption := options.Respell(s.Name, option, option)
	if namesOption || s.From != report.FromFile {
		return s.Name
	}
	return s.option
}

// inCaseOf capitalises a word like sample, so that false replaces Python's True as False.
func inCaseOf(sample, word string) string {
	switch {
	case sample == strings.ToLower(sample):
		return word
	case sample == strings.ToUpper(sample):
		return strings.ToUpper(word)
	}
	return strings.ToUpper(word[:1]) + word[1:]
}
