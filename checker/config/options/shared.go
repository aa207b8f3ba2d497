package options

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
)

// A Use is a place that sets an option by means of a constant, a variable or a YAML anchor.
type Use struct {
	Source report.Source // as in [Settings.Sources]
	// Shared names the definition at Source if other things may depend on it. It is empty for
	// a product such as 8 * tick, whose Source is the option's own factor.
	Shared string
	Key    string // of the option
	At     report.Place
	// Text is the reference that stands at At, if the definition's text can take its place.
	Text string

	Anchors   bool // the option holds the anchor itself
	Homonymic bool // the definition has the option's name, so it would conflict with another value
}

// Uses returns the uses among the values in effect. Files that cannot be read have none.
func (s *Settings) Uses(given []File) (all []Use) {
	r, err := s.unpinned(given)
	if err != nil {
		return nil
	}
	v, err := r.applyPins().addViews()
	if err != nil {
		return nil
	}
	for _, c := range atMost(maxValues, v.kept) {
		if !c.isValid() || c.isExtension() {
			continue
		}
		u := Use{Source: c.source(), Key: c.shownKey(), At: report.Place{File: c.in.name, Line: c.Line}}
		if c.definition.Setting != nil || c.Expression != nil && c.Expression.Name != "" {
			v.shareDefinition(c, &u)
		} else {
			v.shareAnchor(c, &u)
		}
		if u.Shared != "" || c.uses() != nil {
			all = append(all, u)
		}
	}
	return all
}

// shareDefinition fills in the use of a constant or variable. Only one that has the option's name
// and no other use is the option's own, because files that are not read may use any other.
func (v *view) shareDefinition(c candidate, u *Use) {
	name, reference := c.Variable, `\$\{(?:env[:.])?NAME(?::[^}]*)?\}|\$\(NAME\)|\$NAME\b`
	if c.definition.Setting == nil {
		name, reference = c.Expression.Name, `\bNAME\b`
	}
	u.Homonymic = slices.ContainsFunc(v.named, func(d candidate) bool {
		return d.option == c.option && d.in.name == u.Source.File && (d.Setting == c.definition.Setting || d.Line == u.Source.Line && slices.Contains(c.uses(), d.Key))
	})
	references := regexp.MustCompile(strings.ReplaceAll(reference, "NAME", regexp.QuoteMeta(strings.TrimPrefix(name, "$"))))
	if u.Homonymic && !v.hasOtherUse(c, u.Source, references) {
		return
	}
	u.Shared = name
	if c.Key.IsCut() { // so is the variable's name in its value
		u.Shared = u.Source.Key
	}
	line := c.in.line(c.Line)
	found := references.FindAllStringIndex(line, -1)
	isDefinitionLine := c.Line == u.Source.Line && c.in.name == u.Source.File
	if len(found) != 1 || u.Homonymic || isDefinitionLine {
		return
	}
	// A literal has no address and no qualifier.
	if before := line[:found[0][0]]; !c.in.Code || strings.TrimRight(before, "&.$@") == before && !strings.HasSuffix(before, "::") {
		u.Text, u.At.Column = line[found[0][0]:found[0][1]], 1+utf8.RuneCountInString(before)
	}
}

// hasOtherUse reports whether anything but c's option refers to its definition.
func (v *view) hasOtherUse(c candidate, definition report.Source, references *regexp.Regexp) bool {
	own := map[report.Place]bool{{File: definition.File, Line: definition.Line}: true}
	for _, d := range v.kept {
		if d.option == c.option {
			own[report.Place{File: d.in.name, Line: d.Line}] = true
		} else if d.definition.Setting != nil && d.definition == c.definition || slices.ContainsFunc(d.uses(), func(k *configfile.Key) bool { return slices.Contains(c.uses(), k) }) {
			return true
		}
	}
	if c.Kind == configfile.Fallback && strings.ContainsAny(c.in.line(definition.Line), `"'`) {
		return false // the default of the program's flag for the option, which a literal would disconnect
	}
	for _, f := range v.files {
		for i, line := range f.lines {
			if !own[report.Place{File: f.name, Line: i + 1}] && references.MatchString(line) {
				return true
			}
		}
	}
	return false
}

// shareAnchor fills in the use of an anchored value, unless it sets this option wherever it occurs.
func (v *view) shareAnchor(c candidate, u *Use) {
	own := c.Route
	settings := filter(v.kept, func(d candidate) bool { return d.option == c.option })
	isChecked := setOf(settings, func(d candidate) configfile.Route { return d.Route })
	isOtherUse := func(r configfile.Route) bool { return r.Node == own.Node && !isChecked[r] }
	if !slices.ContainsFunc(c.in.Routes, isOtherUse) {
		return
	}
	u.Shared, u.Anchors = "&"+own.Anchor, own.Via == nil
	if own.Via == nil {
		return
	}
	u.At.Line, u.At.Column = own.Via.Line, own.Via.Column
	if own.Via.Alias == own.Node && own.Node.Value == c.Value {
		u.Text = "*" + own.Via.Value
	}
}
