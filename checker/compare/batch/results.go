package batch

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"unique"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
)

// A search is shared by requests that are equivalent but spelled differently.
type search struct {
	sync.Mutex
	compact *checker.Result // nil until there is a reproducible result
}

// result returns the report of a plan and its compacted result. It searches only
// if neither this run nor the cache has the result.
func (b *Batch) result(ctx context.Context, p *plan.Plan) (*report.Report, *checker.Result, error) {
	if p.Request.HasRequirements() { // several models decide it, so it has no compact form
		r, err := verdict.Check(ctx, p)
		return r, nil, err
	}
	key := verdict.Key(p)
	entry, _ := b.searches.LoadOrStore(sha256.Sum256([]byte(key)), &search{})
	s := entry.(*search)
	s.Lock()
	defer s.Unlock()
	if s.compact == nil {
		s.compact = b.withinStateLimit(p)
	}
	if s.compact != nil {
		full, err := p.Restore(s.compact)
		return verdict.ReportOf(p, full), s.compact, err
	}
	if full := b.opt.Cache.get(key, p); full != nil {
		s.compact = b.compacted(full)
		return verdict.ReportOf(p, full), s.compact, nil
	}
	r, err := b.check(ctx, p)
	if err != nil {
		return nil, nil, err
	}
	r.Result = new(*r.Result) // the original may point into the search, and keep its states alive
	compact := b.compacted(r.Result)
	if !compact.CutShort() && ctx.Err() == nil { // a search for the flag to blame may have ended early too
		s.compact = compact
		b.opt.Cache.put(key, compact)
	}
	return r, compact, nil
}

// withinStateLimit returns the result of p's search without its limit on states, if this
// run has one that stayed within the limit, or else nil.
func (b *Batch) withinStateLimit(p *plan.Plan) *checker.Result {
	limit := p.Request.MaxStates
	if limit == 0 || p.Request.Timed || p.Request.AnyClients != "" { // those also limit zones, or a proof
		return nil
	}
	unlimited := *p
	unlimited.Request.MaxStates = 0
	entry, ok := b.searches.Load(sha256.Sum256([]byte(verdict.Key(&unlimited))))
	if !ok {
		return nil
	}
	s := entry.(*search)
	s.Lock()
	defer s.Unlock()
	if s.compact == nil || s.compact.Sliced || s.compact.States > limit {
		return nil
	}
	if s.compact.Zones > 0 || s.compact.Durations != checker.DurationsIgnored { // the limit also applies to the further searches
		return nil
	}
	return s.compact
}

func (b *Batch) check(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	if b.opt.Remote != nil {
		return b.opt.Remote(ctx, p)
	}
	return verdict.Check(ctx, p)
}

// compacted returns a copy of res whose traces hold only rule numbers and times.
func (b *Batch) compacted(res *checker.Result) *checker.Result {
	c := *res
	c.Properties, c.Covers, c.Rules = slices.Clone(c.Properties), intern(&b.lists, c.Covers), intern(&b.lists, c.Rules)
	for i, p := range c.Properties {
		c.Properties[i].Name = strings.Clone(p.Name)
		if t := p.Trace; t != nil {
			c.Properties[i].Trace = &checker.Trace{StartInstance: t.StartInstance, Instances: intern(&b.lists, t.Instances), Times: t.Times, Loop: t.Loop}
		}
	}
	return &c
}

// intern returns a deep copy of list that equal lists share; in a sweep most are
// equal. The copy's strings do not keep the model's source text alive.
func intern[T any](pool *sync.Map, list []T) []T {
	text, err := json.Marshal(list)
	if err != nil || len(list) == 0 {
		return list
	}
	key := sha256.Sum256(text)
	if shared, ok := pool.Load(key); ok {
		return shared.([]T)
	}
	copied := make([]T, 0, len(list))
	if json.Unmarshal(text, &copied) != nil {
		return list
	}
	pool.Store(key, copied)
	return copied
}

// internCaveats is [intern] for caveats, which have fields that JSON omits.
func (b *Batch) internCaveats(list report.CaveatList) (copied report.CaveatList) {
	for _, c := range list {
		copied = append(copied, unique.Make(c).Value())
	}
	shared, _ := b.lists.LoadOrStore(sha256.Sum256(fmt.Appendf(nil, "%#v", copied)), copied)
	return shared.(report.CaveatList)
}

// withSources adds to r its command line and the positions of its rules.
func withSources(r *report.Report, p *plan.Plan, command string) *report.Report {
	if r.Result.Varied == nil { // otherwise only its own command shows the run in a picture
		r.Command = command
	}
	r.Places = describe.Places(verdict.PlanOf(p, r))
	return r
}

// retain returns r while there is memory to spare. After that it returns an
// abridged report and a function that rebuilds r.
func (b *Batch) retain(r *report.Report, j *job, compact *checker.Result) (*report.Report, func() *report.Report) {
	const reportBytes, variableBytes = 64 << 10, 100 // estimates
	size := reportBytes
	for _, p := range r.Result.Properties {
		if t := p.Trace; t != nil {
			size += (len(t.Steps) + 1) * len(t.Start.Vars) * variableBytes
		}
	}
	if b.retained.Add(int64(size)) <= b.opt.spare() || compact == nil {
		return r, nil
	}
	abridged := &report.Report{Tool: r.Tool, Model: unique.Make(r.Model).Value(), Library: r.Library, Qualifier: r.Qualifier, CaveatList: b.internCaveats(r.CaveatList), Result: compact}
	abridged.Vacuous, abridged.Clients, abridged.IdleFaults, abridged.DurationsUndecided = r.Vacuous, r.Clients, r.IdleFaults, r.DurationsUndecided // gates read them
	abridged.ReachedHazards = r.ReachedHazards
	abridged.HasUntriedDefaults = r.HasUntriedDefaults
	if r.Result.Varied != nil {
		abridged.Command = r.Command
	}

	// A table makes its notes from these.
	abridged.OtherConditions = r.OtherConditions
	abridged.Omissions = r.Omissions
	abridged.Job = r.Job
	abridged.ExampleLease = r.ExampleLease
	abridged.OnlyIf = r.OnlyIf
	return abridged, func() *report.Report {
		// Both calls succeeded before, and a target reads its files only once.
		p, err := b.plan(j)
		if err != nil {
			panic(err)
		}
		defer b.planner.Release(p)
		res, err := p.Restore(compact)
		if err != nil {
			panic(err)
		}
		return withSources(verdict.ReportOf(p, res), p, cmp.Or(j.command, command(&b.checks[j.checks[0]])))
	}
}
