package batch

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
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
	record *verdict.Record // nil until there is a reproducible result
}

// result returns the verdict of a plan and its record. It searches only if neither this run nor the
// cache has the verdict.
func (b *Batch) result(ctx context.Context, p *plan.Plan, q verdict.Question) (verdict.Final, *verdict.Record, error) {
	if p.Request.HasRequirements() { // it has no record
		final, err := verdict.Check(ctx, p, q)
		return final, nil, err
	}
	key := keyOf(p, q)
	entry, _ := b.searches.LoadOrStore(sha256.Sum256([]byte(key)), &search{})
	s := entry.(*search)
	s.Lock()
	defer s.Unlock()

	if s.record == nil {
		s.record = b.withinStateLimit(p, q)
	}
	if s.record != nil {
		final, err := s.record.Restore(p)
		return final, s.record, err
	}
	if final, isCached := b.opt.Cache.get(key, p); isCached {
		s.record = final.Record(b.shareLists)
		return final, s.record, nil
	}

	final, err := b.check(ctx, p, q)
	if err != nil {
		return final, nil, err
	}
	record := final.Record(b.shareLists)
	if !record.Result().CutShort() && ctx.Err() == nil { // a search for the flag to blame may have ended early too
		s.record = record
		b.opt.Cache.put(key, record)
	}
	return final, record, nil
}

// keyOf identifies the verdict of a plan.
func keyOf(p *plan.Plan, q verdict.Question) string {
	return fmt.Sprint(verdict.Key(p), " ", q.WithoutJobTime)
}

// withinStateLimit returns the result of p's search without its limit on states, if this
// run has one that stayed within the limit, or else nil.
func (b *Batch) withinStateLimit(p *plan.Plan, q verdict.Question) *verdict.Record {
	limit := p.Request.MaxStates
	if limit == 0 || p.Request.Timed || p.Request.AnyClients != "" { // those also limit zones, or a proof
		return nil
	}
	unlimited := *p
	unlimited.Request.MaxStates = 0
	entry, ok := b.searches.Load(sha256.Sum256([]byte(keyOf(&unlimited, q))))
	if !ok {
		return nil
	}
	s := entry.(*search)
	s.Lock()
	defer s.Unlock()
	if s.record == nil {
		return nil
	}
	res := s.record.Result()
	if res.Sliced || res.States > limit {
		return nil
	}
	if res.Zones > 0 || res.Durations != checker.DurationsIgnored { // the limit also applies to the further searches
		return nil
	}
	return s.record
}

func (b *Batch) check(ctx context.Context, p *plan.Plan, q verdict.Question) (verdict.Final, error) {
	if b.opt.Remote != nil && !q.WithoutJobTime { // a worker asks what the command check does
		return b.opt.Remote(ctx, p)
	}
	return verdict.Check(ctx, p, q)
}

// shareLists replaces the lists of a record's result with those that the batch has already.
func (b *Batch) shareLists(res *checker.Result) {
	res.Covers = intern(&b.lists, res.Covers)
	res.Rules = intern(&b.lists, res.Rules)
	for i, q := range res.Properties {
		res.Properties[i].Name = strings.Clone(q.Name)
		if q.Trace != nil {
			q.Trace.Instances = intern(&b.lists, q.Trace.Instances)
		}
	}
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
		c.Defaults = nil // its address would make every list unique, and the texts say the same
		copied = append(copied, unique.Make(c).Value())
	}
	key := sha256.Sum256(fmt.Appendf(nil, "%#v", copied))
	for i, c := range list {
		copied[i].Defaults = c.Defaults
	}
	shared, _ := b.lists.LoadOrStore(key, copied)
	return shared.(report.CaveatList)
}

// withSources returns the report of a verdict, with its command line and the positions of its rules.
func withSources(final verdict.Final, p *plan.Plan, command string) *report.Report {
	r := final.Report()
	r.Result = new(*r.Result)   // the original may point into the search, and keep its states alive
	if r.Result.Varied == nil { // otherwise only its own command shows the run in a picture
		r.Command = command
	}
	r.Places = describe.Places(verdict.PlanOf(p, r))
	return r
}

// retain returns r while there is memory to spare. After that it returns an
// abridged report and a function that rebuilds r.
func (b *Batch) retain(r *report.Report, j *job, record *verdict.Record) (*report.Report, func() *report.Report) {
	const reportBytes, variableBytes = 64 << 10, 100 // estimates
	size := reportBytes
	for _, p := range r.Result.Properties {
		if t := p.Trace; t != nil {
			size += (len(t.Steps) + 1) * len(t.Start.Vars) * variableBytes
		}
	}
	if b.retained.Add(int64(size)) <= b.opt.spare() || record == nil {
		return r, nil
	}
	abridged := &report.Report{Tool: r.Tool, Model: unique.Make(r.Model).Value(), Library: r.Library, Qualifier: r.Qualifier, CaveatList: b.internCaveats(r.CaveatList), Result: record.Result()}
	abridged.Vacuous, abridged.Clients, abridged.IdleFaults, abridged.DurationsUndecided = r.Vacuous, r.Clients, r.IdleFaults, r.DurationsUndecided // gates read them
	abridged.ReachedHazards = r.ReachedHazards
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
		final, err := record.Restore(p)
		if err != nil {
			panic(err)
		}
		return withSources(final, p, cmp.Or(j.command, command(&b.checks[j.checks[0]])))
	}
}
