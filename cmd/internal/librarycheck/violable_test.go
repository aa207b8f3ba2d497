package librarycheck

import (
	"cmp"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A witness violates a property: by its settings, or else by a bug that replaces some correct text.
type witness struct{ settings, correct, bug string }

// witnesses are by property, or by lock and property.
var witnesses = map[string]witness{
	"no-stale-write":                {settings: "faults=pause"},
	"mutual-exclusion":              {settings: "faults=pause"},
	"no-write-after-newer-grant":    {settings: "faults=pause"},
	"no-lost-update":                {settings: "faults=pause workload=rmw"},
	"no-cross-resource-stale-write": {settings: "faults=pause workload=two-resources"},
	"tokens-increase":               {settings: "token=random"},
	"no-wrong-refusal":              {settings: "token=random guard=reject-lower"},
	"applied-in-order":              {settings: "faults=duplicate"},
	"no-reverted-write":             {settings: "faults=duplicate writes=2"},
	"grant-exclusion":               {settings: "faults=clock-jump"},
	"no-wrong-release":              {settings: "faults=pause release=blind"},

	"ttl no-false-start": {settings: "faults=delay release=compare-client"},
	"ttl recoverable":    {settings: "faults=duplicate renewal=checked hold-count=looping"},

	"redlock tokens-increase": {settings: "guard=reject-lower"},
	"redlock no-orphan-key":   {settings: "partial=leaves"},
	"redlock no-false-start":  {correct: "running(c) & has_quorum(c) & !finds_late(c)", bug: "running(c) & at[c].phase = asking & !finds_late(c)"},
	"redlock recoverable":     {"partial=leaves", "    db[n].key = orphaned ==>", "    false ==>"},

	"zkqueue grant-exclusion":  {correct: "if vacant & !free() then\n    t := 0;", bug: "if !free() then\n    t := 0;"},
	"zkqueue no-false-start":   {settings: "clients=3 interrupt=deletes recheck=no"},
	"zkqueue fifo":             {settings: "clients=3 interrupt=deletes recheck=no"},
	"zkqueue no-herd":          {settings: "clients=3 watch=parent"},
	"zkqueue recoverable":      {settings: "interrupt=forgets"},
	"zkqueue no-wrong-release": {"faults=pause", "if is_first(entry[c][mine]) then\n      note_release", "if !free() then\n      note_release"},

	"etcd grant-exclusion":  {settings: "faults=stale-leader leader-check=never"},
	"etcd no-false-start":   {settings: "faults=renewal-stops recheck=no"},
	"etcd no-wrong-release": {settings: "session=shared-by-all"},
	"etcd recoverable":      {settings: "exit=leaves"},
	"etcd fifo":             {correct: "hears(c) & entry_before(at[c].key) = 0 ==>", bug: "hears(c) ==>"},
	"etcd no-herd":          {"clients=3", "t < at[c].key & entry_before(at[c].key) < t;", "t < at[c].key;"},
}

// A property that nothing can violate would make every check of it SAFE.
func TestEveryPropertyCanBeViolated(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, lock := range sharedFlagLocks {
		target, err := plan.Library(lock)
		if err != nil {
			t.Fatal(err)
		}
		p, err := verdict.Plan(target, request.Request{})
		if err != nil {
			t.Fatal(err)
		}
		for _, q := range murphi.Properties(p.Model, p.Settings) {
			if q.Vacuous && syntax.PrintExpr(q.Rule.Ann.When) == "false" { // it is always refused
				continue
			}
			t.Run(lock+"/"+q.Name, func(t *testing.T) {
				w, broken := cmp.Or(witnesses[lock+" "+q.Name], witnesses[q.Name]), target
				if w.bug != "" {
					if got := w.decide(t, target, q.Name); got != checker.Holds {
						t.Errorf("without the bug: %s", got)
					}
					broken = plan.FromFS(replaced(t, w.correct, w.bug), target.File)
				}
				if got := w.decide(t, broken, q.Name); got != checker.Violated {
					t.Errorf("%s with %+v", got, w)
				}
			})
		}
	}
}

func (w witness) decide(t *testing.T, target *plan.Target, property string) checker.Decision {
	t.Helper()
	req := request.Request{Params: flagValues(w.settings), Properties: []string{property}, Limits: request.Limits{Headline: true, MaxStates: 200_000}}
	req.Faults = cmp.Or(req.Params["faults"], "none")
	delete(req.Params, "faults")
	if target.FlagOf("nodes") != "" {
		req.Params["nodes"] = "3"
	}
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.TryOnly(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	for _, q := range r.Result.Properties {
		if q.Name == property {
			return q.Decision
		}
	}
	return checker.Undecided
}
