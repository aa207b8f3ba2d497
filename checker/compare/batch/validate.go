package batch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Validate finds, without searching, the checks that do not fit their models. It
// returns all of their errors as a [suite.ErrorList]. It also compares the pins.
func (b *Batch) Validate(ctx context.Context) error {
	b.opt.Progress.begin("checks validated", len(b.checks))
	defer b.opt.Progress.clear()
	if errs := b.comparePins(ctx); errs != nil {
		return errs
	}
	found := make([]suite.ErrorList, len(b.checks))
	err := b.forEach(ctx, b.jobs, func(j *job) error {
		for _, i := range j.checks {
			found[i] = b.validate(j, &b.checks[i])
		}
		return nil
	})
	var all suite.ErrorList
	seen := map[string]bool{} // an error in the defaults recurs in every check
	for _, e := range slices.Concat(found...) {
		if !seen[e.Error()] {
			seen[e.Error()], all = true, append(all, e)
		}
	}
	if err != nil || all == nil {
		return err
	}
	return all
}

func (b *Batch) validate(j *job, c *suite.Check) suite.ErrorList {
	t, err := b.planner.target(c)
	if err != nil {
		return suite.ErrorList{errorAt(c.Protocol.At, err.Error())}
	}
	if err := t.Err(); err != nil {
		return suite.ErrorList{locate(c, err)}
	}
	for _, s := range c.Settings {
		if s.Section == "" && s.Name == "timing" && !c.Request.Timed && request.HasSizedFault(&c.Request) {
			return suite.ErrorList{errorAt(s.At, "pause, delay and clock-jump make a timed check; omit timing: any")}
		}
	}
	if errs := validateNames(c, t); errs != nil {
		return errs
	}
	if errs := validateSelectors(c, t); errs != nil {
		return errs
	}
	p, err := b.plan(j)
	if err != nil {
		if errs := validateValues(c, t); errs != nil {
			return errs
		}
		e := locate(c, err)
		e.InConfig = causedByFiles(c, t, err)
		j.badFiles = e.InConfig
		return suite.ErrorList{e}
	}
	j.origins = p.Request.Origins
	return validateExpected(c, p)
}

var selectsLine = regexp.MustCompile(`#(?:not:)?L[1-9]\d*$`)

// validateSelectors refuses a line selector, because the pull requests that a suite checks move lines.
func validateSelectors(c *suite.Check, t *plan.Target) (errs suite.ErrorList) {
	given := slices.DeleteFunc(slices.Clone(c.Settings), func(s suite.Setting) bool { return s.Section != "" || s.Name != "config" })
	for i, s := range given {
		if !selectsLine.MatchString(s.Text) || plan.SplitConfig(c.Request.ConfigFiles[i]).Selector == "" {
			continue
		}
		remedy := "select a key, document or job, or move the settings to a file of their own"
		if files, err := verify.WithoutLines(t, c.Request); err == nil {
			remedy = "today that line is in " + phrase.Quote(fromSuite(s.At, files[i].String())) + ", so write that if it is the lock you mean"
		}
		errs = append(errs, errorAt(s.At, "config: a suite cannot select by line, because an edit to the file would move the selection; "+remedy))
	}
	return errs
}

// causedByFiles reports whether an error comes from the config files of a check, and not from
// the suite.
func causedByFiles(c *suite.Check, t *plan.Target, err error) bool {
	e, ok := errors.AsType[*request.RequestError](err)
	if !ok || c.Request.ConfigFiles == nil {
		return false
	} else if e.Flag == "config" || errors.As(err, new(*report.SourceError)) {
		return true
	}
	without := c.Request
	without.ConfigFiles = nil
	_, err = verdict.Plan(t, without)
	return err == nil
}

func errorAt(at report.Place, lines ...string) *suite.Error {
	return &suite.Error{At: at, Text: phrase.OneLine(strings.TrimSpace(strings.Join(lines, "\n")))}
}

// validateNames reports parameters and durations that are unknown or misplaced.
func validateNames(c *suite.Check, t *plan.Target) (errs suite.ErrorList) {
	m := t.Peek()
	sectionOf := map[string]string{}
	for _, p := range murphi.Params(m) {
		sectionOf[p.Flag] = "params"
	}
	for _, d := range murphi.Durations(m) {
		sectionOf[d.Flag] = "durations"
	}
	for _, s := range c.Settings {
		want, known := sectionOf[s.Name]
		switch {
		case s.Section == "" || s.Section == want:
		case s.Section == "params" && t.NeedsProof(s.Name, s.Text):
		case known:
			errs = append(errs, errorAt(s.KeyAt, s.Name+" belongs under "+want))
		default:
			if _, isOption := t.Option(s.Name); !isOption {
				problem, hint := murphi.CheckParam(m, s.Name, s.Text)
				errs = append(errs, errorAt(s.KeyAt, problem, hint))
			}
		}
	}
	return errs
}

// validateValues reports each invalid value at its own position.
func validateValues(c *suite.Check, t *plan.Target) (errs suite.ErrorList) {
	for _, s := range c.Settings {
		if s.Section == "" || s.Name == "job-time" { // only a plan's model has that duration
			continue
		}
		if t.NeedsProof(s.Name, s.Text) {
			continue
		}
		req, err := verdict.Resolve(t, request.Request{Params: map[string]string{s.Name: s.Text}})
		if err != nil {
			errs = append(errs, errorAt(s.At, err.Error()))
		} else if problem, hint := t.CheckParam(s.Name, s.Text); problem != "" && req.Params[s.Name] == s.Text {
			errs = append(errs, errorAt(s.At, problem, hint))
		}
	}
	return errs
}

// locate attributes an error of package plan to a position in the suite.
func locate(c *suite.Check, err error) *suite.Error {
	if e, ok := errors.AsType[*request.ModelError](err); ok {
		for _, d := range e.Diagnostics {
			if at := d.Span.Start; d.Severity == syntax.Error {
				return errorAt(c.Protocol.At, fmt.Sprintf("model error: %s: %s", report.Place{File: at.File, Line: at.Line, Column: at.Col}, d.Message))
			}
		}
	}
	if e, ok := errors.AsType[*request.RequestError](err); ok {
		for _, f := range c.Settings {
			if f.Name == e.Flag && (f.Name != "property" || f.Text == e.Value) {
				return errorAt(cmp.Or(f.KeyAt, f.At), suiteText(c, err))
			}
		}
	}
	return errorAt(c.At, suiteText(c, err))
}

// validateExpected reports expectations about properties that are not checked.
func validateExpected(c *suite.Check, p *plan.Plan) (errs suite.ErrorList) {
	for _, s := range c.ExpectProperties {
		if p.Decides(s.Name) {
			continue
		}
		var declared []string
		for _, q := range murphi.Properties(p.Model, p.Settings) {
			declared = append(declared, q.Name)
		}
		if slices.Contains(declared, s.Name) {
			errs = append(errs, errorAt(s.KeyAt, "the check does not decide "+s.Name+"; list it under properties"))
		} else {
			errs = append(errs, errorAt(s.KeyAt, fmt.Sprintf("%s has %v", p.Target.Name, phrase.Unknown("property", s.Name, declared))))
		}
	}
	return errs
}
