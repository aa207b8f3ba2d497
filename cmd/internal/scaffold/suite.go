package scaffold

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// Suite returns a commented suite that expects today's verdicts of a library lock. file is the
// name under which it will be saved.
func Suite(ctx context.Context, t *plan.Target, file string) (string, error) {
	s, err := firstSuiteOf(t, file)
	if err != nil {
		return "", err
	}
	if err := s.decideTimed(ctx, t); err != nil {
		return "", err
	}
	if err := s.stateDefaults(ctx, t); err != nil {
		return "", err
	}
	return s.String(), nil
}

// firstSuite is the suite that init writes.
type firstSuite struct {
	file      string
	protocol  specs.Entry
	title     string
	clients   string // how many there are
	durations []firstDuration
	checks    []firstCheck
	untimed   bool // the check in real time takes too long
}

// firstCheck is a check of it.
type firstCheck struct {
	says, name, faults string
	bounded            bool
	verdict            string
	violated           []string
	stated             map[string]string // the defaults without which it would not have its verdict, by flag
	failOn             []string          // if the defaults' kinds would reject it
}

// firstDuration is a timing of the product.
type firstDuration struct {
	flag, value, help string
	derived           bool // it follows others or is zero, and stays a default until the user knows better
}

// firstFailOn are the kinds of caveat that fail the suite.
var firstFailOn = []string{"vacuous", "untested", "ignored"}

// mostFirst is how many states a check may have that shows what breaks a
// protocol.
const mostFirst = 300_000

// firstSuiteOf chooses the checks of a protocol. That in real time, the last one,
// has no verdict yet.
func firstSuiteOf(t *plan.Target, file string) (*firstSuite, error) {
	all, err := specs.Expected()
	if err != nil {
		return nil, err
	}
	model := t.Peek()
	s := &firstSuite{file: file, protocol: *t.Entry}
	for _, d := range murphi.Durations(model) {
		value := t.Default(d)
		v, notLiteral := d.Parse(value)
		s.durations = append(s.durations, firstDuration{d.Flag, value, d.Ann.Help, notLiteral != nil || v.Sign() == 0})
	}
	kinds := model.FaultKinds()
	p, err := verdict.Plan(t, request.Request{})
	if err != nil {
		return nil, err
	}
	r := describe.Request(p)
	s.title, s.clients = r.Model.Title, p.Settings.Params["clients"]
	s.checks = []firstCheck{{says: "The default faults.", name: "default faults", faults: faultList(p.Settings.Faults), verdict: t.Entry.Verdict}}
	// A product has no rows: its parameters may change those of its protocol.
	if i := slices.IndexFunc(all, func(m specs.Measured) bool { return m.Name == t.Name }); i >= 0 {
		s.choose(all[i])
	}
	if len(s.durations) > 0 {
		faults, says := "none", "With the default durations"
		if slices.Contains(kinds, "pause") {
			faults, says = "pause=1", says+" and one pause"
		}
		s.checks = append(s.checks, firstCheck{name: "in real time", faults: faults, bounded: true, says: says + ". Replace them with your own."})
	}
	return s, nil
}

// choose takes over what the catalogue expects.
func (s *firstSuite) choose(m specs.Measured) {
	add := func(says, name, faults string, x specs.Expect) {
		s.checks = append(s.checks, firstCheck{says: says, name: name, faults: faults, verdict: x.Verdict, violated: x.Violated})
	}
	s.checks[0].violated = m.Default().Violated
	says := "The protocol does not tolerate any of these faults."
	for _, x := range m.Rows {
		switch kind := x.Kind(); {
		case !x.Plain() || x.Faults == s.checks[0].faults:
		case x.Faults == "none":
			add("Without faults.", "no faults", x.Faults, x)
		case kind != "" && x.Verdict == words.Unsafe && x.States < mostFirst:
			add(says, kind+" alone", x.Faults, x)
			says = ""
		}
	}
}

// faultList writes faults as --faults takes them.
func faultList(faults []murphi.FaultBudget) string {
	var all []string
	for _, f := range faults {
		all = append(all, f.String())
	}
	if len(all) == 0 {
		return "none"
	}
	return strings.Join(all, ",")
}

// String writes the suite, with comments.
func (s *firstSuite) String() string {
	var b strings.Builder
	name := s.protocol.Name
	fmt.Fprintf(&b, "# Checks of %s, for `lockcheck compare %s`:\n", name, phrase.Shell(s.file))
	fmt.Fprintf(&b, "# %s.\n#\n", s.title)
	fmt.Fprintf(&b, "# `lockcheck show %s` lists its parameters, faults and properties;\n", name)
	b.WriteString("# `lockcheck schema suite` prints the schema of this file.\nversion: 1\n\n")
	fmt.Fprintf(&b, "defaults:\n  protocol: %s\n", name)
	b.WriteString("  # Exit 3 if a SAFE has such a caveat. Add assumed once the durations are your own.\n")
	fmt.Fprintf(&b, "  fail-on: [%s]\n", strings.Join(firstFailOn, ", "))
	if s.clients != "" {
		// Giving the default would switch off the gate's short search with a third client.
		fmt.Fprintf(&b, "  # There are %s clients. More take longer to check:\n  # params: {clients: N}\n", s.clients)
	}
	b.WriteString("\nchecks:\n")
	for i, c := range s.checks {
		if i > 0 && c.says != "" {
			b.WriteString("\n")
		}
		if c.says != "" {
			fmt.Fprintf(&b, "# %s\n", strings.ReplaceAll(c.says, "\n", "\n# "))
		}
		fmt.Fprintf(&b, "- name: %s\n  faults: %s\n", c.name, plainYAML(c.faults))
		c.params(&b)
		if c.bounded {
			s.timing(&b, c.stated[request.JobTimeFlag])
		}
		if c.failOn != nil {
			fmt.Fprintf(&b, "  fail-on: [%s] # it has a caveat of the other kinds\n", strings.Join(c.failOn, ", "))
		}
		c.expect(&b)
	}
	if s.untimed {
		fmt.Fprintf(&b, "\n# The timed check (timing: bounded) is omitted: it needs more than %d states.\n", budget.FirstSuite.Zones)
	}
	return b.String()
}

// timing writes what makes a check one in real time. job is the job's time, or empty if that does not matter.
func (s *firstSuite) timing(b *strings.Builder, job string) {
	b.WriteString("  timing: bounded\n")
	given := slices.ContainsFunc(s.durations, func(d firstDuration) bool { return !d.derived })
	if given || job != "" {
		b.WriteString("  durations:\n")
	} else {
		b.WriteString("  # durations:\n")
	}
	if job != "" {
		fmt.Fprintf(b, "    %s: %s # replace it with the longest that your job takes: a long one is unsafe\n", request.JobTimeFlag, job)
	}
	for _, d := range s.durations {
		if d.derived {
			fmt.Fprintf(b, "    # %s: %s by default; %s\n", d.flag, d.value, d.help)
		} else {
			fmt.Fprintf(b, "    %s: %s # %s\n", d.flag, plainYAML(d.value), d.help)
		}
	}
}

// params writes the parameters that the check states.
func (c *firstCheck) params(b *strings.Builder) {
	var pairs []string
	for _, flag := range slices.Sorted(maps.Keys(c.stated)) {
		if flag != request.JobTimeFlag {
			pairs = append(pairs, flag+": "+plainYAML(c.stated[flag]))
		}
	}
	if pairs != nil {
		fmt.Fprintf(b, "  params: {%s} # this weakens the faults\n", strings.Join(pairs, ", "))
	}
}

func (c *firstCheck) expect(b *strings.Builder) {
	if len(c.violated) == 0 {
		fmt.Fprintf(b, "  expect: %s\n", c.verdict)
		return
	}
	fmt.Fprintf(b, "  expect:\n    verdict: %s\n    properties:\n", c.verdict)
	for _, name := range c.violated {
		fmt.Fprintf(b, "      %s: violated\n", plainYAML(name))
	}
}

// decideTimed runs the timed check, whose verdict the catalogue does not list.
// If that takes too long, the suite omits the check and says so.
func (s *firstSuite) decideTimed(ctx context.Context, t *plan.Target) error {
	i := slices.IndexFunc(s.checks, func(c firstCheck) bool { return c.bounded })
	if i < 0 {
		return nil
	}
	p, err := verdict.Plan(t, s.requestOf(s.checks[i]))
	if err != nil {
		return err
	}
	unused := p.UnusedFlags()
	s.durations = slices.DeleteFunc(s.durations, func(d firstDuration) bool { return slices.Contains(unused, d.flag) })
	p.Request.First = true
	trial, err := verdict.Try(ctx, p, p.Request.Limits, verdict.FirstHarm) // [firstSuite.stateDefaults] follows
	switch {
	case err != nil:
		return err
	case ctx.Err() != nil:
		return ctx.Err()
	case trial.Verdict == checker.Incomplete:
		s.checks, s.untimed = slices.Delete(s.checks, i, i+1), true
	default:
		s.checks[i].verdict = trial.Verdict.String()
	}
	return nil
}

// requestOf returns the request of one of the suite's checks, before any default is stated.
func (s *firstSuite) requestOf(c firstCheck) request.Request {
	req := request.Request{Faults: c.faults, Timed: c.bounded, Params: map[string]string{}, Limits: request.Limits{MaxStates: budget.FirstSuite.Zones}}
	for _, d := range s.durations {
		if c.bounded && !d.derived {
			req.Params[d.flag] = d.value
			req.SharedFlags = append(req.SharedFlags, d.flag)
		}
	}
	return req
}

// stateDefaults makes each SAFE check state the defaults on which its verdict rests. It also exempts the
// check from the kinds of caveat that it has today, such as a fault of which the model leaves out a part.
func (s *firstSuite) stateDefaults(ctx context.Context, t *plan.Target) error {
	for i, c := range s.checks {
		if c.verdict != checker.Safe.String() {
			continue
		}
		p, err := verdict.Plan(t, s.requestOf(c))
		if err != nil {
			return err
		}
		final, err := verdict.Check(ctx, p, verdict.Question{})
		if err != nil {
			return err
		} else if ctx.Err() != nil {
			return ctx.Err()
		}
		r := final.Report()
		if r.Result.Varied != nil {
			s.checks[i].verdict = r.Result.Verdict.String()
			continue
		}
		if r.Result.Verdict == checker.Incomplete {
			s.checks[i].stated = verdict.Assumptions(ctx, p)
		}
		kinds := slices.DeleteFunc(slices.Clone(firstFailOn), func(kind string) bool { return len(r.CaveatList.Of(report.CaveatKind(kind))) > 0 })
		if len(kinds) < len(firstFailOn) {
			s.checks[i].failOn = kinds
		}
	}
	return nil
}

// plainYAML writes a text so that YAML reads that text.
func plainYAML(s string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_=.,/%"
	if s != "" && strings.Trim(s, plain) == "" && !strings.ContainsAny(s[:1], "-=,%") {
		return s
	}
	return fmt.Sprintf("%q", s)
}
