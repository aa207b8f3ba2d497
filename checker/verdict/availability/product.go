package availability

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// A Product is a lock with the settings in effect. Its loops are modelled, unless it is from
// [TakeoverOf] and only declares its takeover.
type Product struct {
	config   *subject.Config
	group    *group
	settings murphi.Settings
	options  map[string]string   // all of group.Options, by the product's name
	values   map[string]*big.Rat // durations and options as the product clamps them, by their names in expressions

	// shortest is like values, but has the real length of each interval that the product fixes. The
	// request may have asked for a longer one, and a loop has to cover both.
	shortest map[string]*big.Rat

	steps   clockSteps
	step    time.Duration // their total size
	setback time.Duration // what they add to a takeover

	outage, failover setup
}

// A setup is a loop model with the values of one product.
type setup struct {
	file              string // in [specs.Loops]
	durations, params map[string]string
	uses              []string // the flags and options that those depend on
	assumes           string   // what the product adds to the model's assumptions, or ""

	setback time.Duration // what a step back adds to the model's own takeover time
}

// unrelated lists the parameters of the safety specs that change no loop: they concern
// storage, the number of waiters, or what happens after the holder has given up.
var unrelated = strings.Fields("clients guard token workload reads writes registers shows release release-check")

var (
	errNeverRenews = errors.New("the lock never renews")
	errNoLoops     = errors.New("not modelled")
)

// covered names one entry of each group, for the error about a lock whose loops are not modelled.
const covered = "k8s, etcd-go, curator, kazoo, consul-go, redisson, bullmq, patroni and dynamodb"

// ProductOf returns the product of a check. Its error is a clause that says why the loops are
// not modelled.
func ProductOf(c *subject.Config) (*Product, error) { return productOf(c, false) }

// TakeoverOf returns a product that answers for the takeover, but may be wrong about outages.
// Its error is a clause that says why the takeover is unknown.
func TakeoverOf(c *subject.Config) (*Product, error) {
	p, err := productOf(c, true)
	if errors.Is(err, errNeverRenews) || errors.Is(err, errNoLoops) {
		return productWithoutLoops(c)
	}
	return p, err
}

// productWithoutLoops returns a product whose takeover time comes from its declarations.
func productWithoutLoops(c *subject.Config) (*Product, error) {
	o := subject.Merged(c.Entry.Takeover.Options, nil)
	for _, name := range slices.Sorted(maps.Keys(o)) {
		value := c.Request.LoopOptions[name]
		if value == options.Unknown {
			return nil, unreadable(name)
		}
		if value != "" && value != "0" { // a count of 0 selects the default
			o[name] = value
		}
	}
	return (&Product{config: c, group: &group{}, options: o, steps: clockStepsOf(c)}).With(c.Settings, nil)
}

// productOf returns a product with loop models. A setting that the models do not know is an error,
// because their figures could be wrong with it. failoverOnly ignores the options for outages.
func productOf(c *subject.Config, failoverOnly bool) (*Product, error) {
	params := c.Settings.Params
	if c.Entry.Name != "" && cmp.Or(params["renewal"], params["extend"]) == "off" {
		return nil, errNeverRenews
	}
	g := groupOf(c.Entry.Name)
	if g == nil {
		return nil, fmt.Errorf("%w for %s", errNoLoops, c.Name)
	}

	for _, flag := range slices.Sorted(maps.Keys(params)) {
		modelled := params[flag] == c.DefaultOf(flag) || slices.Contains(unrelated, flag) || g.dependsOn(flag)
		if !modelled {
			return nil, notModelled(flag, params[flag])
		}
	}

	o := subject.Merged(g.Options, nil)
	for _, name := range slices.Sorted(maps.Keys(c.Request.LoopOptions)) {
		if failoverOnly && slices.Contains(g.OutageOnly, name) {
			continue
		}
		value := c.Request.LoopOptions[name]
		switch {
		case value == options.Unknown:
			return nil, unreadable(name)
		case o[name] != "":
			o[name] = value
		case value != g.Only[name]:
			return nil, notModelled(name, value)
		}
	}
	return (&Product{config: c, group: g, options: o, steps: clockStepsOf(c)}).With(c.Settings, nil)
}

func unreadable(name string) error {
	return fmt.Errorf("not modelled without the value of %s, which a file sets; give it with --%[1]s", name)
}

func notModelled(name, value string) error {
	return fmt.Errorf("not modelled with --%s %s", name, phrase.Quote(value))
}

// With returns the product with other durations, and with some of the options that only the
// loops use replaced. Its error is like that of [ProductOf].
func (p *Product) With(settings murphi.Settings, options map[string]string) (*Product, error) {
	changed := &Product{config: p.config, group: p.group, settings: settings, options: subject.Merged(p.options, options), steps: p.steps}
	err := changed.evaluate()
	if err != nil {
		return changed, err
	}
	if !changed.hasLoops() {
		changed.failover = changed.declaredSetup()
		return changed, nil
	}

	changed.outage, err = changed.configure(p.group.Outage)
	if err != nil {
		return changed, err
	}
	changed.failover, err = changed.configure(p.group.Failover)
	changed.failover.setback = changed.setback
	return changed, err
}

// hasLoops reports whether models of the product's loops give its figures. Otherwise it has only the
// takeover time that the catalogue or the model declares.
func (p *Product) hasLoops() bool { return p.group.Failover.Model != "" }

// Option returns the value of an option that only the loops use, or "".
func (p *Product) Option(name string) string { return p.options[name] }

// InEffect returns the duration that the product really uses for a flag. It reports false if the
// product always takes that setting as it is given.
func (p *Product) InEffect(flag string) (d time.Duration, adjusts bool) {
	expression, adjusts := p.group.Tune.InEffect[flag]
	if !adjusts {
		return 0, false
	}
	d, err := p.length(expression)
	return d, err == nil
}

// Renewal returns the longest time between two renewals.
func (p *Product) Renewal() time.Duration { return durationOrZero(p.outage.durations["renew"]) }

// Uses returns the flags and options that the loop for an outage depends on or, if outage is false,
// those of the failover.
func (p *Product) Uses(outage bool) []string {
	if outage {
		return p.outage.uses
	}
	return p.failover.uses
}

// identifier returns the name of a flag or option in expressions.
func identifier(name string) string { return strings.ToUpper(separators.Replace(name)) }

var separators = strings.NewReplacer("-", "_", ".", "_")

// evaluate fills p.values with the durations and options, clamped to the product's limits. It
// returns an error for a value that the loop models do not cover.
func (p *Product) evaluate() error {
	p.values = map[string]*big.Rat{}
	for _, d := range p.settings.Durations {
		p.values[d.Ann.Name] = d.Value
	}
	for _, name := range slices.Sorted(maps.Keys(p.options)) {
		value, err := murphi.Evaluate(p.options[name], nil)
		if err != nil {
			return notModelled(name, p.options[name])
		}
		p.values[identifier(name)] = value
	}

	for _, limit := range p.config.Entry.Limits {
		if limit.Refused != "" { // the check has no such value
			continue
		}
		name := identifier(limit.Flag)
		formula := fmt.Sprintf("max(min(%s, %s), %s)", name, cmp.Or(limit.Max, name), cmp.Or(limit.Min, "0s"))
		clamped, err := murphi.Evaluate(formula, p.values)
		if err != nil {
			return err
		}
		p.values[name] = clamped
	}

	p.shortest = maps.Clone(p.values)
	for flag := range p.config.Entry.FixedIntervals {
		if p.config.FixedInterval(flag) != "" && p.config.Given(flag) {
			p.shortest[identifier(flag)] = p.settings.Evaluate(flag, p.config.Entry.Durations[flag])
		}
	}

	for _, name := range slices.Sorted(maps.Keys(p.group.Least)) {
		least := p.group.Least[name]
		if p.values[identifier(name)].Cmp(nanoseconds(least)) < 0 {
			return fmt.Errorf("not modelled with --%s below %v", name, least)
		}
	}
	return p.evaluateSteps()
}

// holds reports whether the product's options and parameters meet a condition.
func (p *Product) holds(c condition) bool {
	value := func(name string) string {
		return cmp.Or(p.options[name], p.settings.Params[name], p.config.Request.LoopOptions[name])
	}
	for name, wanted := range c.When {
		if !slices.Contains(strings.Split(wanted, "|"), value(name)) {
			return false
		}
	}
	for name, excluded := range c.Unless {
		if value(name) == excluded {
			return false
		}
	}
	return true
}

// configure applies the cases of a loop that hold for the product, and then evaluates the loop's
// durations with the product's settings.
func (p *Product) configure(l loop) (setup, error) {
	s := setup{file: "loop/" + l.Model + ".murphi", durations: map[string]string{}, params: l.Params, assumes: l.Assumes}
	expressions := l.Durations
	for _, c := range l.Cases {
		s.uses = append(s.uses, c.names()...)
		if p.holds(c.condition) {
			expressions = subject.Merged(expressions, c.Durations)
			s.params = subject.Merged(s.params, c.Params)
			s.assumes = cmp.Or(c.Assumes, s.assumes)
		}
	}

	for flag, expression := range expressions {
		values := p.values
		if strings.HasSuffix(flag, "-min") {
			values = p.shortest
		}
		d, err := lengthWith(values, expression)
		if err != nil {
			return s, err
		}
		s.durations[flag] = formatDuration(d)
		s.uses = append(s.uses, p.namesIn(expression)...)
	}

	s.uses = slices.AppendSeq(s.uses, maps.Keys(p.group.Only))
	slices.Sort(s.uses)
	s.uses = slices.Compact(s.uses)
	return s, nil
}

// namesIn returns the flags and options that an expression depends on.
func (p *Product) namesIn(expression string) []string {
	names := relevance.DurationsIn(p.config, expression)
	for name := range p.options {
		if strings.Contains(expression, identifier(name)) {
			names = append(names, name)
		}
	}
	return names
}

// length evaluates an expression, and rounds it up to the resolution.
func (p *Product) length(expression string) (time.Duration, error) {
	return lengthWith(p.values, expression)
}

func lengthWith(values map[string]*big.Rat, expression string) (time.Duration, error) {
	v, err := murphi.Evaluate(expression, values)
	if err != nil {
		return 0, err
	}
	ns, _ := v.Float64()
	if ns > float64(longest) {
		return 0, fmt.Errorf("not modelled with a duration above %s", formatDuration(longest))
	}
	return max(0, time.Duration(ns)+resolution-1).Truncate(resolution), nil
}

// The figures are multiples of resolution, and loops have no duration above longest.
const (
	resolution = time.Millisecond
	longest    = 1000 * time.Hour
)

func nanoseconds(d time.Duration) *big.Rat { return big.NewRat(int64(d), 1) }

func formatDuration(d time.Duration) string { return murphi.TimeSpan.Text(nanoseconds(d)) }

// durationOrZero reads a duration that is known to be valid. It returns 0 for "".
func durationOrZero(text string) time.Duration {
	d, _ := time.ParseDuration(text)
	return d
}
