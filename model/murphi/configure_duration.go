package murphi

import (
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// DurationSetting is the value of a duration in a check.
type DurationSetting struct {
	DurationInfo
	Given bool     // not its default
	Value *big.Rat // nanoseconds, or a fraction: 1/100 for 1%
	Text  string   // the value as people write it
}

// Delay returns when a rule of the configured model may fire and when it
// must; a rule that states no delay may fire at any time.
func (s Settings) Delay(r *syntax.Rule) Delay {
	if d, ok := s.delays[r.Ann.Delay]; ok {
		return d
	}
	return Delay{Earliest: new(big.Rat)}
}

// Evaluate returns the value that a text would give the duration of a flag, with the others as they are.
// It is a plain value or a formula such as "ttl/3". The result is nil if the text is invalid.
func (s Settings) Evaluate(flag, text string) *big.Rat {
	var all []DurationInfo
	var own DurationInfo
	values := map[string]*big.Rat{}
	for _, d := range s.Durations {
		all = append(all, d.DurationInfo)
		values[d.Ann.Name] = d.Value
		if d.Flag == flag {
			own = d.DurationInfo
		}
	}

	if formula := own.formula(text, all); formula != nil {
		value, _ := evalBound(formula, values)
		return value
	}
	value, _, _ := own.parse(text)
	return value
}

// parse reads a value of the duration from a command line.
func (d DurationInfo) parse(text string) (v *big.Rat, problem, hint string) {
	v, problem = d.Dimension.parse("--"+d.Flag, text)
	return v, problem, ""
}

// Parse reads a value of the dimension. An error calls it by name, such as "a time".
func (d Dimension) Parse(name, text string) (*big.Rat, error) {
	v, problem := d.parse(name, text)
	if problem != "" {
		return nil, errors.New(problem)
	}
	return v, nil
}

func (d Dimension) parse(name, text string) (v *big.Rat, problem string) {
	what, example := "a duration with its unit", "such as 30s or 500ms"
	if d == Percentage {
		what, example = "a percentage", "such as 1%"
	}
	bare, negative := strings.CutPrefix(compactQuantity(text), "-")
	got := PlainNumber
	if syntax.IsBoundLiteral(bare) {
		got = literalDimension(bare)
	} else {
		bare = ""
	}
	switch {
	case bare == "" || got != d && got != nothing:
		return nil, fmt.Sprintf("%s must be %s, %s, not %q", name, what, example, text)
	case negative:
		return nil, fmt.Sprintf("%s must not be negative, as %s is", name, text)
	}
	v, err := literalValue(bare)
	if err != nil {
		return nil, fmt.Sprintf("%s: %s %s", name, text, err)
	}
	if problem := outside(v, d); problem != "" {
		return nil, fmt.Sprintf("%s: %s %s", name, text, problem)
	}
	return v, ""
}

// formula parses a value that derives d from other durations, named as flags:
// "ttl/2" or "ttl - max-pause". It returns nil if text is no such formula or
// has the wrong dimension.
func (d DurationInfo) formula(text string, all []DurationInfo) *syntax.Bound {
	var names []string
	dims := map[string]Dimension{}
	longestFirst := func(a, b DurationInfo) int { return len(b.Flag) - len(a.Flag) }
	for _, other := range slices.SortedFunc(slices.Values(all), longestFirst) {
		names = append(names, other.Flag, other.Ann.Name)
		dims[other.Ann.Name] = other.Dimension
	}
	b := syntax.ParseBound(strings.NewReplacer(names...).Replace(text))
	if b == nil || !hasNames(b) {
		return nil
	}
	known := true
	dim, err := boundDimension(b, func(leaf *syntax.Bound) (Dimension, *boundError) {
		dim, ok := dims[leaf.Name()]
		known = known && ok
		return dim, nil
	})
	if err != nil || !known || dim != d.Dimension {
		return nil
	}
	return b
}

// applyFormulas makes each formula in params the default of its duration, so that
// it follows the durations that it names. It returns the other parameters.
func (c *configurer) applyFormulas(params map[string]string) map[string]string {
	rest := maps.Clone(params)
	all := Durations(c.model)
	for _, d := range all {
		if text, ok := params[d.Flag]; ok {
			if b := d.formula(text, all); b != nil {
				d.Ann.Default = b
				delete(rest, d.Flag)
			}
		}
	}
	return rest
}

// setDurations settles the values of durations and, with them, all delays.
func (c *configurer) setDurations(params map[string]string) {
	t := newTiming(c.model)
	for _, d := range t.diags {
		c.fail(d.Hint, "%s", d.Message)
	}
	if len(t.diags) > 0 {
		return
	}
	given := map[string]*big.Rat{}
	var flags []string
	infos := Durations(c.model)
	for _, d := range infos {
		if text, ok := params[d.Flag]; ok {
			given[d.Ann.Name], _, _ = d.parse(text)
			flags = append(flags, "--"+d.Flag+" "+text)
		}
	}
	s, err := t.settle(given)
	if err != nil {
		with := ""
		if len(flags) > 0 {
			with = " (with " + strings.Join(flags, ", ") + ")"
		}
		c.fail(err.hint, "%s%s", err.message, with)
		c.settings.Invalid = err
		return
	}
	c.settings.delays = s.delays
	for _, d := range infos {
		v := s.values[d.Ann.Name]
		text, isGiven := params[d.Flag]
		text = compactQuantity(text)
		if b := d.Ann.Default; !isGiven && b.X == nil && b.Name() == "" {
			text = b.Text
		}
		if text == "" || isDigit(text[len(text)-1]) { // derived, or 0 without unit
			text = quantityText(v, d.Dimension)
		}
		c.settings.Durations = append(c.settings.Durations, DurationSetting{d, isGiven, v, text})
	}
}

// setTiming makes the timing constant true if durations are to count.
func (c *configurer) setTiming(bounded bool) {
	if !bounded {
		return
	}
	timed, waits := false, false
	syntax.InspectRules(c.model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if d := r.Ann.Delay; d != nil {
			timed = true
			waits = waits || !isZero(d.Earliest)
		}
	})
	switch {
	case !timed:
		c.fail("give its rules `--! delay [EARLIEST, LATEST]`; `lockcheck init --model - --from heartbeat` prints an example", "the model states no delays, so there is nothing to bound")
	case !waits:
		c.fail("give the rule that ends the lease one, such as `--! delay [TTL, TTL] while holds(c)`", "no rule of the model has an earliest delay, so bounded timing would have no effect")
	}
	for _, it := range c.model.Items {
		if d, ok := it.(*syntax.ConstDecl); ok && d.Timing {
			d.Value = &syntax.Ident{Span: d.Value.Place(), Name: "true"}
		}
	}
}

// isZero reports whether a bound is written as zero.
func isZero(b *syntax.Bound) bool {
	if b.X != nil || b.Name() != "" {
		return false
	}
	v, err := literalValue(b.Text)
	return err == nil && v.Sign() == 0
}

// compactQuantity removes the spaces between numbers and units: "1 m 30 s"
// becomes "1m30s". Other spaces stay, so that "1 5s" is not read as 15s.
func compactQuantity(text string) string {
	numeric := func(c byte) bool { return isDigit(c) || c == '.' }
	var compact []byte
	for _, word := range strings.Fields(text) {
		if n := len(compact); n > 0 && numeric(compact[n-1]) == numeric(word[0]) {
			compact = append(compact, ' ')
		}
		compact = append(compact, word...)
	}
	return string(compact)
}
