package batch

import (
	"context"
	"crypto/sha256"
	"slices"
	"sync"
	"unique"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
)

// A search is shared by requests that are equivalent but spelled differently.
type search struct {
	sync.Mutex
	compact *checker.Result // nil until there is a reproducible result
}

// result returns the result of a plan in full and compact form. It searches only
// if neither this run nor the cache has the result.
func (b *Batch) result(ctx context.Context, p *verify.Plan) (full, compact *checker.Result, err error) {
	key := requestKey(p)
	entry, _ := b.searches.LoadOrStore(sha256.Sum256([]byte(key)), &search{})
	s := entry.(*search)
	s.Lock()
	defer s.Unlock()
	if s.compact != nil {
		full, err = expand(p, s.compact)
		return full, s.compact, err
	}
	if full = b.opt.Cache.get(key, p); full != nil {
		s.compact = compacted(full)
		return full, s.compact, nil
	}
	r, err := p.Check(ctx)
	if err != nil {
		return nil, nil, err
	}
	if compact = compacted(r.Result); report.Reproducible(compact) {
		s.compact = compact
		b.opt.Cache.put(key, compact)
	}
	return r.Result, compact, nil
}

// compacted returns a copy of res whose traces hold only rule numbers and times.
// Names are interned, because they would keep the model's source text alive.
func compacted(res *checker.Result) *checker.Result {
	intern := func(name *string) { *name = unique.Make(*name).Value() }
	c := *res
	c.Properties, c.Covers, c.Rules = slices.Clone(c.Properties), slices.Clone(c.Covers), slices.Clone(c.Rules)
	for i, p := range c.Properties {
		intern(&c.Properties[i].Name)
		if t := p.Trace; t != nil {
			c.Properties[i].Trace = &checker.Trace{StartInstance: t.StartInstance, Instances: t.Instances, Times: t.Times}
		}
	}
	for i := range c.Covers {
		intern(&c.Covers[i].Name)
	}
	for i := range c.Rules {
		intern(&c.Rules[i].Name)
	}
	return &c
}

// expand undoes compacted by replaying the traces with the interpreter. It fails
// if they are not counterexamples of p.
func expand(p *verify.Plan, compact *checker.Result) (*checker.Result, error) {
	res := *compact
	res.Properties = slices.Clone(res.Properties)
	return &res, res.Again(p.NewJudge(), p.Settings.Delay)
}

// fullReport returns the report of a check, with the positions of its rules.
func fullReport(p *verify.Plan, c *suite.Check, res *checker.Result) *report.Report {
	r := p.ReportOf(res)
	r.Command, r.Library = command(c), p.Target.Entry != nil
	dir := p.Target.Dir
	if r.Library {
		dir = "specs/"
	}
	for _, rule := range p.Model.Rules {
		r.Places = append(r.Places, report.Place{File: dir + rule.Start.File, Line: rule.Start.Line, Column: rule.Start.Col})
	}
	return r
}

// retain returns r while there is memory to spare. After that it returns an
// abridged report and a function that rebuilds r.
func (b *Batch) retain(r *report.Report, c *suite.Check, compact *checker.Result) (*report.Report, func() *report.Report) {
	const reportBytes, variableBytes = 64 << 10, 100 // estimates
	size := reportBytes
	for _, p := range r.Result.Properties {
		if t := p.Trace; t != nil {
			size += (len(t.Steps) + 1) * len(t.Start.Vars) * variableBytes
		}
	}
	if b.retained.Add(int64(size)) <= b.opt.spare() {
		return r, nil
	}
	abridged := &report.Report{Tool: r.Tool, Model: unique.Make(r.Model).Value(), Library: r.Library, Result: compact}
	return abridged, func() *report.Report {
		// Both calls succeeded before, and a target reads its files only once.
		p, err := b.planner.get(c)
		if err != nil {
			panic(err)
		}
		defer b.planner.put(c, p)
		res, err := expand(p, compact)
		if err != nil {
			panic(err)
		}
		return fullReport(p, c, res)
	}
}
