package source

import (
	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// Facts returns the description of the lock: the catalogue's facts about it, merged with
// the annotations of its model.
func (l *Lock) Facts() specs.Entry {
	if l.Entry == nil {
		return *l.described
	}
	return subject.Describe(l.Model, *l.Entry)
}

// describeUsersModel returns the description of a valid model that is not the library's. It fails
// if `based-on` names a lock that the library lacks.
func (o Origin) describeUsersModel(m *syntax.Model) (specs.Entry, error) {
	basedOn := m.Head.BasedOn
	if basedOn == nil {
		return subject.Describe(m, specs.Entry{}), nil
	}
	original, err := InLibrary(basedOn.Name)
	if err != nil {
		return specs.Entry{}, o.ModelError(m, syntax.Diagnostics{{
			Severity: syntax.Error,
			Span:     basedOn.Span,
			Code:     "annotation",
			Message:  "the library has no lock " + basedOn.Name,
			Hint:     "use a name from `lockcheck list`, or delete this line",
		}})
	}

	facts := subject.Inherited(m, *original.Entry)
	facts.Sources = o.durationSources(m, original)
	return subject.Describe(m, facts), nil
}

// durationSources says, by flag, where the default durations of a copy come from. The source of a
// value that the user has changed or added is the model's file. The others keep their source, or
// remain examples that a SAFE lists as assumed.
func (o Origin) durationSources(m *syntax.Model, original Origin) map[string]string {
	originalDefaults := map[string]string{}
	for _, d := range murphi.Durations(Load(original).Model) {
		originalDefaults[d.Flag] = original.Default(d)
	}

	sources := subject.Merged(original.Entry.Sources, nil)
	for _, d := range murphi.Durations(m) {
		if o.Default(d) != originalDefaults[d.Flag] {
			sources[d.Flag] = o.File
		}
	}
	return sources
}
