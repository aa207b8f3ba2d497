package scaffold

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// specCopy turns a library spec into a model of the user's own. It edits the text rather
// than printing the tree, so that the comments stay.
type specCopy struct {
	entry *specs.Entry
	lines []string
	model *syntax.Model // parsed from the lines, before any edit
}

// copyOfEntry returns a library entry as one file, with the entry's values as its defaults.
func copyOfEntry(e *specs.Entry) (Model, error) {
	text, err := withParts(e.Spec, map[string]bool{})
	if err != nil {
		return Model{}, err
	}
	m, diags := syntax.Parse(&syntax.Source{Name: e.Spec, Text: text})
	if err := diags.Err(); err != nil {
		return Model{}, err
	}
	c := &specCopy{e, strings.Split(text, "\n"), m}
	params := c.setParams()
	c.setDurations()
	c.setProperties()
	c.markUnpaused(params)
	c.markExpiries()
	c.disableCovers()
	c.dropOtherRepairs(params)
	first := Model{Command: "check"}
	header := fmt.Sprintf("-- A copy of %s from lockcheck's library, with its parts and its defaults.\n", e.Name)
	if !c.setFaults() {
		first.Flags = " --faults " + e.Faults
		header += "-- The library checks it with" + first.Flags + ".\n"
	}
	c.describe(params)
	first.Text, diags = syntax.Format(&syntax.Source{Name: e.Spec, Text: header + "--\n" + strings.Join(c.lines, "\n")})
	return first, diags.Err()
}

var includeLine = regexp.MustCompile(`^--! include "(.+)"\s*$`)

// withParts returns a file of the library with each part in place of its first include.
func withParts(file string, included map[string]bool) (string, error) {
	source, err := fs.ReadFile(specs.Files(), file)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	for line := range strings.Lines(string(source)) {
		include := includeLine.FindStringSubmatch(line)
		if include == nil {
			b.WriteString(line)
		} else if part := path.Join(path.Dir(file), include[1]); !included[part] {
			included[part] = true
			text, err := withParts(part, included)
			if err != nil {
				return "", err
			}
			fmt.Fprintf(&b, "\n-- Start of %s.\n%s-- End of %[1]s.\n\n", part, text)
		}
	}
	return b.String(), nil
}

// replace overwrites a span within one line. A line takes only one such edit.
func (c *specCopy) replace(at syntax.Span, text string) {
	line := &c.lines[at.Start.Line-1]
	*line = (*line)[:at.Start.Col-1] + text + (*line)[at.End.Col-1:]
}

// setParams returns the value of every parameter, by flag.
func (c *specCopy) setParams() map[string]string {
	values := map[string]string{}
	for _, p := range murphi.Params(c.model) {
		value := cmp.Or(c.entry.Params[p.Flag], p.Default)
		values[p.Flag] = value
		if value != p.Default {
			c.replace(p.Const.Value.Place(), c.spelling(p, value))
		}
	}
	return values
}

// spelling returns a parameter's value as the source writes it.
func (c *specCopy) spelling(p murphi.ParamInfo, value string) string {
	isDefault := func(m *syntax.EnumMember) bool { return m.Name == syntax.PrintExpr(p.Const.Value) }
	for _, item := range c.model.Items {
		if t, ok := item.(*syntax.TypeDecl); ok {
			if enum, ok := t.Expr.(*syntax.EnumExpr); ok && slices.ContainsFunc(enum.Members, isDefault) {
				return enum.Members[slices.Index(p.Values, value)].Name
			}
		}
	}
	return value // a number or a boolean
}

// flagInFormula matches a duration's flag in a formula such as lease-duration/3.
var flagInFormula = regexp.MustCompile(`\b[a-z]+(-[a-z]+)*\b`)

func durationName(flag string) string { return strings.ToUpper(strings.ReplaceAll(flag, "-", "_")) }

func (c *specCopy) setDurations() {
	all := c.model.Head.Durations
	for _, d := range all {
		formula := flagInFormula.ReplaceAllStringFunc(c.entry.Durations[d.Flag()], func(word string) string {
			if slices.ContainsFunc(all, func(d *syntax.DurationAnn) bool { return d.Flag() == word }) {
				return durationName(word)
			}
			return word
		})
		if formula != "" {
			c.replace(d.Default.Span, formula)
		}
	}
}

// setProperties makes the entry's properties the ones that are checked by default.
func (c *specCopy) setProperties() {
	if c.entry.Properties == nil {
		return
	}
	syntax.InspectRules(c.model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		isCheckable := r.Kind == syntax.Property && (r.Prop == syntax.Invariant || r.Prop == syntax.Liveness)
		if !isCheckable {
			return
		}

		listed := slices.Contains(c.entry.Properties, r.Name)
		i := r.Start.Line - 1
		switch {
		case !listed && !r.Ann.OnRequest:
			c.lines[i] = "--! on-request\n" + c.lines[i]
		case listed && r.Ann.OnRequest:
			for !strings.Contains(c.lines[i], " on-request") {
				i--
			}
			c.lines[i] = strings.TrimSuffix(strings.Replace(c.lines[i], " on-request", "", 1), "--!")
		}
	})
}

// setFaults reports false if default-faults cannot express the entry's faults.
func (c *specCopy) setFaults() bool {
	faults := c.entry.Faults
	if faults == "" {
		return true
	}
	i := slices.IndexFunc(c.lines, func(line string) bool { return strings.HasPrefix(line, "--! default-faults ") })
	if i < 0 || faults == "none" || strings.Contains(faults, "=") {
		return false
	}
	c.lines[i] = "--! default-faults " + faults
	return true
}

// describe renames the protocol, and adds what the catalogue knows and the spec does not. It
// writes out the facts that an edit may invalidate. The caveats come with `based-on`.
func (c *specCopy) describe(params map[string]string) {
	e := c.entry
	protocol := c.model.Head.Protocol
	notes := []string{fmt.Sprintf("protocol my-%s %q", e.Name, cmp.Or(e.Title, protocol.Title)), "based-on " + e.Name}
	notes = slices.Concat(notes, restrictions(e, params), exemptions(e))
	for _, r := range e.Repairs {
		notes = append(notes, fmt.Sprintf("repair %s %q", paramList(r.Params), r.Title))
	}

	// A value that the product would replace is refused, so the copy never checks one.
	require := func(limit specs.Limit, comparison, bound string) {
		if bound != "" {
			why := cmp.Or(limit.Refused, e.Name+" replaces a value beyond "+phrase.FlagNames(bound))
			notes = append(notes, fmt.Sprintf("requires %s %s %s %q", durationName(limit.Flag), comparison, bound, why))
		}
	}
	for _, limit := range e.LimitsFor(params, nil) {
		require(limit, ">=", limit.Min)
		require(limit, "<=", limit.Max)
	}
	c.replace(protocol.Span, strings.Join(notes, "\n--! "))
}

// dropOtherRepairs removes the spec's repairs if the entry's replace them. One that the entry has
// already made stays, because it tells `graph` which safeguard a SAFE rests on.
func (c *specCopy) dropOtherRepairs(params map[string]string) {
	if len(c.entry.Repairs) == 0 {
		return
	}
	differs := func(v syntax.ParamValue) bool { return params[v.Flag] != v.Value }
	for _, repair := range c.model.Head.Repairs {
		if slices.ContainsFunc(repair.Params, differs) {
			c.lines[repair.Start.Line-1] = ""
		}
	}
}

// paramList returns values as an annotation has them: FLAG=VALUE,...
func paramList(params map[string]string) string {
	var values []string
	for _, flag := range slices.Sorted(maps.Keys(params)) {
		values = append(values, flag+"="+params[flag])
	}
	return strings.Join(values, ",")
}
