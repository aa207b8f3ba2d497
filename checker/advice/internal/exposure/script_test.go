package exposure_test

import (
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

// toy has the parameters and faults that a table varies. A [script] gives the outcomes of its searches.
const toy = plantest.Header + `--! repair guard=fencing "storage rejects an old token"
type
  guard_t: enum { none, fencing };
  workload_t: enum { write, rmw };
  reads_t: enum { plain, fenced };
const
  CLIENTS: 2;       --! param clients 1..4 "number of clients"
  GUARD: none;      --! param guard "what storage checks"
  WORKLOAD: write;  --! param workload "the job"
  READS: plain;     --! param reads "whether storage checks a read"
type client: scalarset(CLIENTS);
var harmed: array [client] of boolean;
startstate begin clear harmed; end;
ruleset c: client do
  rule "Pause"  --! fault pause
    begin harmed[c] := GUARD = none | READS = plain & WORKLOAD = rmw; end;
  rule "Crash"  --! fault crash
    begin harmed[c] := false; end;
  rule "Failover"  --! fault failover
    begin harmed[c] := false; end;
end;
function intact(): boolean; begin return forall c: client do !harmed[c] end; end;
invariant "no-stale-write" intact();
invariant "no-lost-update" intact();  --! when WORKLOAD = rmw
invariant "grant-exclusion" true;
invariant "no-false-start" true;
`

// timedToy is [toy] with a lease, and another duration.
var timedToy = strings.NewReplacer(
	"--! repair", `--! duration TTL 10s "the lease" role lease
--! duration WORK 1s "the job"
--! repair`,
	"function intact", `rule "Expire"  --! delay [WORK, TTL]
  begin clear harmed; end;
function intact`,
).Replace(toy)

// A script replaces the searches of a lock. It maps the flags of a search's command to the violated
// properties, to "undecided", or to "idle" if no fault fires. Any other search is SAFE.
type script map[string]string

// A stage is a check whose searches play a script.
type stage struct {
	*plan.Plan
	searches []string
}

// play plans a check that follows a script. It replaces the engine of the target, so tests must not share that.
func play(target *plan.Target, words string, outcomes script) *stage {
	s := new(stage)
	target.Engine = plantest.Engine(func(p *plan.Plan, _ plan.Settings) (*checker.Result, error) {
		_, flags, _ := strings.Cut(p.Command(), " ")
		s.searches = append(s.searches, flags)
		return resultOf(p, outcomes[flags]), nil
	})
	s.Plan = plantest.Plan(target, words)
	s.Request.Workers = 1 // so that the searches have an order
	return s
}

// playShort is [play] for a result that lists only harms.
func playShort(target *plan.Target, words string, outcomes script) *stage {
	s := play(target, words, outcomes)
	s.Request.ShortAdvice = true
	return s
}

func (s *stage) searched() string { return strings.Join(s.searches, "; ") }

func resultOf(p *plan.Plan, outcome string) *checker.Result {
	res := &checker.Result{Verdict: checker.Safe}
	violated := strings.Fields(outcome)
	for _, name := range append(slices.Clone(p.Properties), report.RunTimeError) {
		q := checker.PropertyResult{Name: name, Kind: property.Invariant, Decision: checker.Holds}
		switch {
		case outcome == "undecided":
			q.Decision = checker.Undecided
			res.Verdict, res.Limit = checker.Incomplete, &checker.Limit{Kind: checker.LimitStates}
		case slices.Contains(violated, name):
			q.Decision, res.Verdict = checker.Violated, checker.Unsafe
		}
		res.Properties = append(res.Properties, q)
	}

	for _, rule := range p.Model.Rules {
		count := checker.RuleCount{Name: rule.Title, Taken: 1}
		if rule.Off || outcome == "idle" {
			count.Taken = 0
		}
		res.Rules = append(res.Rules, count)
	}
	return res
}

// library returns a target of its own for [play], whereas [plantest.Library] shares one.
func library(name string) *plan.Target { return plantest.Must(plan.Library(name)) }

// describeIfAny is [describe] for an effect that may be nil.
func describeIfAny(effect *report.FaultEffect) string {
	if effect == nil {
		return "none"
	}
	return describe(*effect)
}

func describeAll(effects []report.FaultEffect) string {
	var all []string
	for _, effect := range effects {
		all = append(all, effect.Kind+": "+describe(effect))
	}
	return strings.Join(all, "; ")
}
