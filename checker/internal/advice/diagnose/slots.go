package diagnose

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/internal/config/options"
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
	v := options.Of(m.Model, m.Entry)
	if i := slices.IndexFunc(v.FileOptions(), func(o specs.Option) bool { return o.Name == name }); i >= 0 {
		return v.FileOptions()[i], true
	}
	return v.Find(name)
}

// sources returns the places in the unchanged files of the values in effect.
func (m *member) sources() []report.Source {
	req, _ := m.resolve(patch{}) // none if the files cannot be read
	return req.Sources
}

// slots returns all places that have to change in order to change an option, those of the
// latest file first.
func (m *member) slots(o specs.Option) (all []slot) {
	same := func(name string) bool {
		other, _ := m.option(name)
		return other.Name == o.Name || o.Flag != "" && other.Flag == o.Flag
	}
	for _, name := range slices.Sorted(maps.Keys(m.Request.Params)) {
		if same(name) {
			given := report.Setting{Name: name, Text: m.Request.Params[name], From: report.FromRequest, At: m.Places[name]}
			all = append(all, slot{Setting: given, option: name})
		}
	}
	if all != nil {
		return all
	}
	for _, s := range m.latestFirst() {
		if s.Option == o.Name || same(s.Option) && s.Flags[o.Flag] != "" { // leaseTime -1 sets no lease
			all = append(all, m.slotsOf(s)...)
		}
	}
	if all != nil {
		return all
	}
	return m.vacancies(o)
}

// slotsOf returns the slot of a source or, if that is a shared definition, those of its uses.
func (m *member) slotsOf(source report.Source) (all []slot) {
	own := slotAt(source)
	for _, u := range m.uses() {
		if slotAt(u.Source) != own {
			continue
		}
		s := own
		s.derived = true
		if u.Shared != "" {
			s.defined, s.Name, s.Text, s.At, s.keep = own.Setting, u.Key, u.Text, u.At, keepClause(u)
		}
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	if all == nil {
		return []slot{own}
	}
	return all
}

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
	all, _ := m.used.get("", func() ([]options.Use, error) {
		req, err := m.request(patch{})
		s, invalid := options.Of(m.Model, m.Entry).Translate(req.Params)
		if err != nil || invalid != nil {
			return nil, nil
		}
		var files []options.File
		for _, f := range req.ConfigFiles {
			files = append(files, options.File(f))
		}
		return s.Uses(files), nil
	})
	return all
}

func slotAt(s report.Source) slot {
	at := report.Place{File: s.File, Line: s.Line, Column: s.Column}
	return slot{Setting: report.Setting{Name: s.Key, Text: s.Text, From: report.FromFile, At: at}, option: s.Option, notation: s.Notation}
}

func (m *member) latestFirst() []report.Source {
	return slices.SortedStableFunc(slices.Values(m.sources()), func(a, b report.Source) int { return m.layer(b.File) - m.layer(a.File) })
}

// layer returns the position of a file among the check's, or -1.
func (m *member) layer(file string) int {
	return slices.IndexFunc(m.Request.ConfigFiles, func(f request.ConfigFile) bool { return f.Name == file })
}

// vacancies returns the slots of an option that has its default. They are beside an option of the
// latest file, which no other file can override, in each component that sets that option.
func (m *member) vacancies(o specs.Option) (all []slot) {
	vacant := slot{Setting: report.Setting{Name: o.Name, From: report.FromDefault}, option: o.Name}
	var first report.Source
	for _, s := range m.latestFirst() {
		other, _ := m.option(s.Option)
		if !belongsBeside(o, other) || all != nil && (s.Option != first.Option || s.File != first.File) {
			continue
		}
		key, named := options.Respell(s.Key, other, o)
		if !named { // a constant or a variable, which may be defined far from the options
			vacant.Beside = cmp.Or(vacant.Beside, other.Name)
			continue
		}
		vacant.Name, vacant.Beside, vacant.At = key, s.Key, slotAt(s).At
		vacant.selector = m.Request.ConfigFiles[m.layer(s.File)].Selector
		if o.Unit == other.Unit {
			vacant.notation = s.Notation
		}
		if !slices.Contains(all, vacant) {
			first, all = s, append(all, vacant)
		}
	}
	if all == nil {
		return []slot{vacant}
	}
	return all
}

// belongsBeside reports whether a product sets two options in the same place. Those of a server,
// a job, a connection or a section of their own do not stand with the lock's durations.
func belongsBeside(o, other specs.Option) bool {
	return !o.Lenient && !other.Lenient && other.Values == nil && other.OnlyUnder == nil &&
		(o.Beside == nil) == (other.Beside == nil) && (o.PerJob == nil) == (other.PerJob == nil)
}

// has reports whether the check takes an option's value from a slot.
func (m *member) has(s slot) bool {
	o, known := m.option(s.option)
	if !known {
		return false
	}
	own := m.slots(o)
	if s.From == report.FromDefault && own[0].From == report.FromDefault && s.At.File != "" { // an overlay inherits what its base gains
		return slices.ContainsFunc(m.Request.ConfigFiles, func(f request.ConfigFile) bool {
			return f.Name == s.At.File && (f.Selector == s.selector || f.Selector == "")
		})
	}
	return slices.Contains(own, s)
}

// optionName returns the name of a slot if it is the option's. A constant may serve several options.
func (m *member) optionName(s slot) string {
	o, _ := m.option(s.option)
	if _, named := options.Respell(s.Name, o, o); named || s.From != report.FromFile {
		return s.Name
	}
	return s.option
}

// inCaseOf writes a word such as true as a sample does: Python has True.
func inCaseOf(sample, word string) string {
	switch {
	case sample == strings.ToLower(sample):
		return word
	case sample == strings.ToUpper(sample):
		return strings.ToUpper(word)
	}
	return strings.ToUpper(word[:1]) + word[1:]
}
