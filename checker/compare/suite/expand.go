package suite

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
)

// check reads an entry of the list of checks and appends what it stands for.
func (l *loader) check(r *reader, n *yaml.Node, defaults *entry) {
	before := len(l.errs)
	e := &entry{r: r}
	if !r.object(n, "a check", e.checkFields()) {
		return
	}
	if !e.named {
		r.fail(n, "the check has no name")
	}
	e.twice()
	c := e.over(defaults)
	c.At = r.at(n)
	c.OwnDurations = e.ownDurations()
	inMatrix := slices.ContainsFunc(e.matrix, func(a axis) bool { return a.isProtocol() })
	if len(l.errs) == before && c.Protocol.Text == "" && !inMatrix {
		r.beyond(n, "check %s names no protocol, and the defaults name none", quoted(e.name.Text))
	}
	if len(l.errs) > before {
		return
	}
	l.expand(r, n, e, c)
}

// ownDurations returns [Check.OwnDurations].
func (e *entry) ownDurations() (flags []string) {
	settings := slices.Clone(e.settings)
	for _, a := range e.matrix {
		mayChangeFaults := a.Section == "" && a.Name != "timing"
		if mayChangeFaults {
			return nil
		}
		settings = append(settings, a.Setting)
	}
	for _, s := range settings {
		if s.Section == "durations" {
			flags = append(flags, s.Name)
		}
	}
	return flags
}

// twice refuses a matrix for what the check itself chooses.
func (e *entry) twice() {
	for _, a := range e.matrix {
		var own Value
		if i := slices.IndexFunc(e.settings, a.sets); i >= 0 {
			own = e.settings[i].Value
		} else if a.isProtocol() {
			own = e.protocol
		}
		if own.Text != "" {
			e.r.beyond(a.keyNode, "matrix: %s is already set in line %d", quoted(a.Name), own.At.Line)
		}
	}
}

func (a axis) isProtocol() bool { return a.sets(Setting{Name: "protocol"}) }

// sets reports whether two settings are for the same flag.
func (s Setting) sets(other Setting) bool { return s.Name == other.Name && s.Section == other.Section }

// override returns the settings of under that over does not replace, and then over.
func override(under []Setting, over ...Setting) []Setting {
	return append(slices.DeleteFunc(slices.Clone(under), func(s Setting) bool { return slices.ContainsFunc(over, s.sets) }), over...)
}

// over returns the check that an entry is with the defaults of its file.
func (e *entry) over(d *entry) Check {
	c := Check{
		Name: e.name.Text, Protocol: cmp.Or(e.protocol, d.protocol), Settings: override(d.settings, e.settings...),
		FailOn: e.failOn, Expect: e.expect, ExpectProperties: e.expectProperties,
	}
	if c.FailOn == nil {
		c.FailOn = d.failOn
	}
	if c.Expect.Text == "" && c.ExpectProperties == nil {
		c.Expect, c.ExpectProperties = d.expect, d.expectProperties
	}
	return c
}

// expectedToHold returns the properties that the check expects to hold.
func (c *Check) expectedToHold() (names []string) {
	for _, property := range c.ExpectProperties {
		if property.Text == words.Holds {
			names = append(names, property.Name)
		}
	}
	return names
}

// bind sets c.Request from c.Settings and the expected properties.
func (c *Check) bind() {
	c.Request.MustHold = c.expectedToHold()
	c.Request.MustKeepData = c.Expect.Text == report.NoDataLoss
	c.Request.Params = map[string]string{}
	for _, s := range c.Settings {
		switch {
		case s.Section != "":
			c.Request.Params[s.Name] = s.Text
			continue
		case s.Name == "config" && !filepath.IsAbs(s.Text):
			s.Text = path.Join(path.Dir(s.At.File), s.Text)
		}
		_ = keyed(s.Name).Set(&c.Request, s.Text) // reader.value has validated it
	}
}

// expand appends a check for every choice of one value from each list; the
// last list varies fastest.
func (l *loader) expand(r *reader, n *yaml.Node, e *entry, c Check) {
	total := 1
	for _, a := range e.matrix {
		if total *= len(a.values); total > MaxChecks {
			break
		}
	}
	if len(l.checks)+total > MaxChecks {
		if !l.crowded {
			r.beyond(n, "check %s: the suite would exceed the limit of %d checks", quoted(c.Name), MaxChecks)
		}
		l.crowded = true
		return
	}
	chosen := make([]int, len(e.matrix))
	for range total {
		one := c
		for i := range e.matrix {
			a := e.matrix[i]
			a.Value = a.values[chosen[i]]
			if a.isProtocol() {
				one.Protocol = a.Value
			} else {
				one.Settings = override(one.Settings, a.Setting)
			}
			one.Name += " " + a.Name + "=" + a.Text
		}
		one.bind()
		if at, taken := l.names[one.Name]; taken {
			r.beyond(n, "the check %s is already defined at %s", quoted(one.Name), at.String())
			return
		}
		l.names[one.Name] = one.At
		l.checks = append(l.checks, one)
		for i := len(chosen) - 1; i >= 0; i-- {
			if chosen[i]++; chosen[i] < len(e.matrix[i].values) {
				break
			}
			chosen[i] = 0
		}
	}
}
