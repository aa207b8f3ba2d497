package limits

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"
	"strconv"
	"strings"
	"sync"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verdict/sweep"
	"lockcheck/model/murphi"
)

const (
	defaultPoints = 60   // on an axis
	maxPoints     = 1000 // on an axis
	// maxCells bounds a map of which every cell is checked.
	maxCells = 10_000
)

// Grid is a pair of durations to vary, each as FLAG=FROM..TO[:COUNT|:STEP].
type Grid struct {
	X, Y   string
	Traces bool
	OnCell func(x, y int, answer string)
}

// Map returns the verdict for every cell of a grid.
func Map(ctx context.Context, p *plan.Plan, g Grid, workers int) (*report.Map, error) {
	c, err := newChart(p, g)
	if err != nil {
		return nil, err
	}
	return c.solve(ctx, workers)
}

// axis is a duration and its values.
type axis struct {
	effect report.Effect
	d      murphi.DurationSetting
	values []*big.Rat
}

// newAxis parses an axis of a [Grid].
func newAxis(p *plan.Plan, flag, text string) (*axis, error) {
	name, span, ok := strings.Cut(text, "=")
	first, last, ok2 := strings.Cut(span, "..")
	if text != "" && (!ok || !ok2) {
		return nil, fmt.Errorf("--%s %s: want a duration and its range, such as ttl=1s..60s", flag, phrase.Quote(text))
	}
	d, err := varied(p, name, "--"+flag)
	if err != nil {
		return nil, err
	}
	last, every, spaced := strings.Cut(last, ":")
	from, err := parseValue(d, flag+" "+d.Flag, first)
	if err != nil {
		return nil, err
	}
	to, err := parseValue(d, flag+" "+d.Flag, last)
	if err != nil {
		return nil, err
	}
	if from.Cmp(to) >= 0 {
		return nil, fmt.Errorf("--%s %s: the range must be ascending", flag, text)
	}
	x := &axis{d: d, effect: effects[direction(p, d)]}
	n, err := strconv.Atoi(every)
	switch {
	case !spaced:
		x.spread(from, to, defaultPoints)
	case err == nil && n >= 2 && n <= maxPoints:
		x.spread(from, to, n)
	case err == nil:
		return nil, fmt.Errorf("--%s %s: an axis has from 2 to %d values", flag, text, maxPoints)
	default:
		step, err := parseValue(d, flag+" "+d.Flag, every)
		if err != nil {
			return nil, err
		}
		if step.Sign() == 0 {
			return nil, fmt.Errorf("--%s %s: the step must be above zero", flag, text)
		}
		for v := from; v.Cmp(to) <= 0; v = new(big.Rat).Add(v, step) {
			if x.values = append(x.values, v); len(x.values) > maxPoints {
				return nil, fmt.Errorf("--%s %s: more than %d values; use a larger step", flag, text, maxPoints)
			}
		}
	}
	return x, nil
}

// spread spaces n values evenly. Inner values are rounded to a power of ten
// that is at most a tenth of the spacing.
func (x *axis) spread(from, to *big.Rat, n int) {
	step := new(big.Rat).Sub(to, from)
	step.Quo(step, big.NewRat(int64(n-1), 1))
	unit := big.NewRat(1, 1) // a nanosecond
	if x.d.Dimension == murphi.Percentage {
		unit = big.NewRat(1, 1e14)
	}
	for ten := big.NewRat(10, 1); new(big.Rat).Mul(unit, big.NewRat(100, 1)).Cmp(step) <= 0; {
		unit.Mul(unit, ten)
	}
	for i := range n {
		v := new(big.Rat).Mul(step, big.NewRat(int64(i), 1))
		if v.Add(v, from); i > 0 && i < n-1 {
			v = rounded(v, unit)
		}
		if k := len(x.values); k == 0 || x.values[k-1].Cmp(v) < 0 {
			x.values = append(x.values, v)
		}
	}
}

// rounded is the multiple of unit nearest to v.
func rounded(v, unit *big.Rat) *big.Rat {
	q := new(big.Rat).Quo(v, unit)
	q.Add(q, big.NewRat(1, 2))
	whole := new(big.Int).Div(q.Num(), q.Denom())
	return new(big.Rat).Mul(unit, new(big.Rat).SetInt(whole))
}

func (x *axis) texts() []string {
	var all []string
	for _, v := range x.values {
		all = append(all, x.d.Dimension.Text(v))
	}
	return all
}

// chart computes a map.
type chart struct {
	p    *plan.Plan
	grid Grid
	x, y *axis
	mu   sync.Mutex // serialises grid.OnCell
}

func newChart(p *plan.Plan, g Grid) (*chart, error) {
	c := &chart{p: p, grid: g}
	var err error
	if c.x, err = newAxis(p, "x", g.X); err != nil {
		return nil, request.Invalid("x", g.X, err)
	}
	if c.y, err = newAxis(p, "y", g.Y); err != nil {
		return nil, request.Invalid("y", g.Y, err)
	}
	if err := c.validate(); err != nil {
		return nil, request.Invalid("x", g.X, err)
	}
	return c, nil
}

// border reports whether the border between safe and unsafe is a staircase.
func (c *chart) border() bool { return c.x.effect != report.NotKnown && c.y.effect != report.NotKnown }

// lines reports whether each column, or each row, has one flip at most.
func (c *chart) lines() bool { return c.x.effect != report.NotKnown || c.y.effect != report.NotKnown }

func (c *chart) validate() error {
	if c.x.d.Flag == c.y.d.Flag {
		return fmt.Errorf("--x and --y are both %s; name two durations", c.x.d.Flag)
	}
	if n := len(c.x.values) * len(c.y.values); !c.lines() && n > maxCells {
		return fmt.Errorf("the verdict is not known to be monotone in --%s, so every cell is checked: %s cells exceed the limit of %s; use fewer values, such as %s=A..B:50",
			c.x.d.Flag, report.Number(int64(n)), report.Number(maxCells), c.x.d.Flag)
	}
	return nil
}

func (c *chart) at(cell sweep.Cell) map[string]*big.Rat {
	return map[string]*big.Rat{c.x.d.Flag: c.x.values[cell.X], c.y.d.Flag: c.y.values[cell.Y]}
}

func (c *chart) notify(cell sweep.Cell, a sweep.Answer) sweep.Answer {
	if c.grid.OnCell != nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.grid.OnCell(cell.X, cell.Y, a.String())
	}
	return a
}

func (c *chart) solve(ctx context.Context, workers int) (*report.Map, error) {
	if c.lines() {
		workers = 1
	}
	var oracles []*Oracle
	silent := new(*c.p) // the oracles run in parallel
	silent.Request.Progress = nil
	var checks []func(sweep.Cell) sweep.Answer
	for range workers {
		o, err := newOracle(ctx, silent, Unlimited, "")
		if err != nil {
			return nil, err
		}
		oracles = append(oracles, o)
		checks = append(checks, func(cell sweep.Cell) sweep.Answer { return c.notify(cell, o.At(c.at(cell))) })
	}
	why := map[sweep.Cell]error{}
	g := sweep.NewGrid(len(c.x.values), len(c.y.values))
	g.Refuse(func(cell sweep.Cell) bool {
		why[cell] = oracles[0].Invalid(c.at(cell))
		return why[cell] != nil
	})
	switch {
	case c.border():
		g.Frontier(c.x.effect != report.Helps, c.y.effect != report.Helps, checks[0])
	case c.y.effect != report.NotKnown:
		g.Lines(true, c.y.effect != report.Helps, checks[0])
	case c.x.effect != report.NotKnown:
		g.Lines(false, c.x.effect != report.Helps, checks[0])
	default:
		g.All(checks)
	}
	m := c.toMap(ctx, g, why)
	warnOfRunTimeError(m.Question, oracles)
	for _, o := range oracles {
		if o.Err != nil {
			return nil, o.Err
		}
		m.Checks += o.Checks
		if m.Limit == nil {
			m.Limit = o.Limit
		}
	}
	if c.grid.Traces {
		return m, c.trace(ctx, oracles[0], m)
	}
	return m, nil
}

// toMap converts a solved grid. why explains its invalid cells.
func (c *chart) toMap(ctx context.Context, g *sweep.Grid, why map[sweep.Cell]error) *report.Map {
	m := &report.Map{
		Question: describe.Variant(c.p, nil), Border: c.border(),
		X: report.Axis{Flag: c.x.d.Flag, Help: c.x.d.Ann.Help, Values: c.x.texts(), Effect: c.x.effect},
		Y: report.Axis{Flag: c.y.d.Flag, Help: c.y.d.Ann.Help, Values: c.y.texts(), Effect: c.y.effect},
	}
	caveat.ApplyToFigures(ctx, &c.p.Config, m.Question, nil, nil, m.X.Flag, m.Y.Flag)
	for i := range m.Question.Config.Durations {
		d := &m.Question.Config.Durations[i]
		d.Idle = d.Idle || d.Flag == m.X.Flag || d.Flag == m.Y.Flag
	}
	for y := range g.Height {
		var row []report.MapCell
		for x := range g.Width {
			cell := sweep.Cell{X: x, Y: y}
			by := g.By(cell)
			result := report.MapCell{Answer: g.At(cell).String(), X: by.X, Y: by.Y}
			if why[cell] != nil {
				result.Why = why[cell].Error()
			}
			if e, ok := errors.AsType[*murphi.DurationError](why[cell]); ok && e.Unmet != nil {
				result.Rule = e.Unmet.Rule()
			}
			row = append(row, result)
		}
		m.Cells = append(m.Cells, row)
	}
	return m
}

// trace finds the violated property of each unsafe cell. A cell whose verdict
// was inferred shares the counterexample of the cell that implies it.
func (c *chart) trace(ctx context.Context, o *Oracle, m *report.Map) error {
	for _, row := range m.Cells {
		for x := range row {
			cell := &row[x]
			if cell.Answer != sweep.Unsafe.String() {
				continue
			}
			source := &m.Cells[cell.Y][cell.X]
			if source.Property == "" && !o.Stopped() {
				r, err := o.report(c.at(sweep.Cell{X: cell.X, Y: cell.Y}))
				if err != nil {
					return err
				}
				if r != nil && r.Violation() != nil {
					q := r.Violation()
					source.Property, source.Steps = q.Name, q.Depth
				}
			}
			cell.Property, cell.Steps = source.Property, source.Steps
			if cell.Property == "" && o.Stopped() {
				m.Limit = cmp.Or(m.Limit, c.p.Interruption(ctx))
			}
		}
	}
	return nil
}
