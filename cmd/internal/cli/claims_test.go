package cli_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

var claimRequests = flag.Int("claims", 0, "the number of requests that TestClaims draws")

// Advice comes from shared models, cached answers, slices and bisection. Each of its claims must
// survive a check that is planned from scratch, from the command that a user would type.
func TestClaims(t *testing.T) {
	requests := []string{"check ttl", "check patroni --job-time 90s", "check pg-advisory --fencing --pause 5s", "explain row-lease --faults pause", "threshold terraform", "compare k8s-lease",
		"check redis --workload rmw --faults failover", "check redis --workload rmw --faults pause=1", "check redis --faults failover=1",
		"check ttl --clients 3 --faults pause=1", "check redis --ttl 60s --faults pause", "check zkqueue --recheck no --faults crash",
		"check ../../../specs/starter/starter.murphi --max-states 300", "check ../../../specs/starter/heartbeat.murphi --pause 1s"}
	if !effort.Includes(t, effort.Standard) {
		requests = requests[2:6] // small ones, with each kind of command
	}
	requests = append(requests, "check proper-lockfile", "check "+phrase.Shell(lockWithBug(t, "two_step_release")))
	for seed := range cmp.Or(*claimRequests, effort.Size(0, 2, 2, 24)) {
		requests = append(requests, drawRequest(t, uint64(seed)))
	}
	for _, request := range requests {
		t.Run(request, func(t *testing.T) {
			t.Parallel()
			command, args, _ := strings.Cut(request, " ")
			claims := claimsOf(t, command, args)
			open := 0
			for _, c := range claims {
				if confirmed, decided := confirm(t, c); !decided {
					open++
				} else if !confirmed {
					t.Errorf("a direct check contradicts %+v", c)
				}
			}
			if t.Logf("%d claims, %d too large to confirm", len(claims), open); open > 1 && open == len(claims) {
				t.Error("no claim was confirmed")
			}
		})
	}
}

func TestFalseClaimIsNotConfirmed(t *testing.T) {
	claims := claimsOf(t, "check", "row-lease")
	if len(claims) < 5 {
		t.Fatalf("the answer has only the claims %v", claims)
	}
	for _, c := range claims[:5] {
		c.Violated = !c.Violated
		if confirmed, decided := confirm(t, c); confirmed || !decided {
			t.Errorf("%+v is not refuted", c)
		}
	}
}

// drawRequest returns a valid command line: an entry of the library with up to three flags.
func drawRequest(t *testing.T, seed uint64) string {
	random := rand.New(rand.NewPCG(83, seed))
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	command := pick("check", "check", "check", "check", "check", "explain", "threshold", "compare")
	d := draw{protocol: pick(specs.KnownNames()...), flags: map[string]string{}}
	target, err := plan.Library(d.protocol)
	if err != nil {
		t.Fatal(err)
	}
	set := func(flag, value string) {
		if _, err := verdict.Plan(target, d.with(flag, value).request()); err == nil {
			d = d.with(flag, value)
		}
	}
	kinds, params := append(target.Peek().FaultKinds(), "none"), murphi.Params(target.Peek())
	if command != "check" { // these would otherwise take minutes
		set("nodes", "3")
		set("max-states", "30000")
	}
	if command == "explain" {
		set("faults", pick(kinds...))
	}
	if command == "threshold" {
		if set("timing", "bounded"); d.flags["timing"] == "" {
			command = "check"
		}
	}
	for range random.IntN(4) {
		switch n := random.IntN(9); {
		case n == 0:
			set("fencing", "true")
		case n == 1:
			set("workload", "rmw")
		case n == 2 && command != "compare":
			set(pick("pause", "pause", "delay", "clock-jump"), pick("1s", "4s", "45s"))
		case n == 3:
			set(pick("ttl", "job-time"), pick("8s", "90s"))
		case n == 4 && command == "check":
			set("clients", "3")
		case n <= 6 && (command == "check" || command == "explain"):
			set("faults", pick(kinds...)+pick("", "=1", ",pause"))
		default:
			if p := params[random.IntN(len(params))]; p.Values != nil {
				set(p.Flag, pick(p.Values...))
			}
		}
	}
	return command + " " + strings.Join(d.args(), " ")
}

func planOf(t *testing.T, args string) *plan.Plan {
	t.Helper()
	words := shellWords(args)
	return cli.PlanForTest(t, words[0], words[1:])
}

// confirmStates bounds a direct check, and the verdict of a drawn request.
const confirmStates = 400_000

// confirm runs the check of a claim.
func confirm(t *testing.T, c report.Claim) (confirmed, decided bool) {
	t.Helper()
	p := planOf(t, c.Command)
	for _, first := range []bool{true, false} { // the first violation usually settles it
		p.Request.MaxStates, p.Request.First = confirmStates, first
		r, err := plantest.TryOnly(t.Context(), p)
		if err != nil {
			t.Fatalf("check %s: %v", c.Command, err)
		}
		if c.Property == "" {
			return (r.Result.Verdict == checker.Unsafe) == c.Violated, r.Result.Verdict != checker.Incomplete
		}
		i := slices.IndexFunc(r.Result.Properties, func(q checker.PropertyResult) bool { return q.Name == c.Property })
		if i < 0 {
			return false, true
		} else if d := r.Result.Properties[i].Decision; d != checker.Undecided || r.Result.Verdict == checker.Incomplete {
			return (d == checker.Violated) == c.Violated, d != checker.Undecided
		}
	}
	return false, false
}

// claimsOf runs what a command does to give advice, and collects the claims of the result.
func claimsOf(t *testing.T, command, args string) []report.Claim {
	var result any
	var err error
	c := &claimCollector{t: t, args: args, claims: map[report.Claim]bool{}}
	switch p := planOf(t, args+map[string]string{"threshold": " --timing bounded"}[command]); command {
	case "check":
		var r *report.Report
		p.Request.Quick, p.Request.MaxStates = true, confirmStates
		if r, err = plantest.Check(t.Context(), p); err == nil {
			result, err = r, advice.Complete(t.Context(), p, r, advice.Details{Repairs: true, Brief: len(args)%2 == 0})
			c.addPrinted(r)
		}
	case "explain":
		var e *report.Explanation
		if e, err = advice.Explain(t.Context(), p); err == nil {
			result = e
			c.addExplained(e)
		}
	case "threshold":
		result, err = advice.AdvisedTolerances(t.Context(), p)
	case "compare":
		result, err = new(advice.Advisor).Advise(t.Context(), p, []string{"crash"}, nil, p)
	}
	if err != nil {
		t.Fatal(err)
	}
	c.walk(reflect.ValueOf(result))
	delete(c.claims, report.Claim{})
	return slices.SortedFunc(maps.Keys(c.claims), func(a, b report.Claim) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
}

type claimCollector struct {
	t      *testing.T
	args   string // of the request
	claims map[report.Claim]bool
}

// walk finds the claims by reflection, so that a new kind needs no edit here.
func (c *claimCollector) walk(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		c.walk(v.Elem())
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			c.walk(v.Index(i))
		}
	case reflect.Struct:
		if v.CanInterface() && v.Type().PkgPath() == reflect.TypeFor[report.Claim]().PkgPath() {
			c.visit(v.Interface())
			for i := range v.NumField() {
				c.walk(v.Field(i))
			}
		}
	default:
	}
}

// visit requires that a statement has a claim, and says what that claim does.
func (c *claimCollector) visit(statement any) {
	backed := func(claim report.Claim, violated bool, value string) {
		if claim.Command == "" || claim.Violated != violated || !strings.Contains(claim.Command+" ", value+" ") {
			c.t.Errorf("its claim does not establish %+v", statement)
		}
	}
	limit := func(claims report.LimitClaims, values ...string) {
		for i, value := range values {
			if value != "" {
				backed(claims[i], i > 0, " "+value)
			}
		}
	}
	switch s := statement.(type) {
	case report.Claim:
		c.claims[s] = true
	case report.FaultEffect:
		if s.Spares() || s.Outcome == report.Breaks {
			backed(s.Claim, s.Outcome != report.Harmless, s.From)
		}
	case report.ReadingJob:
		if !s.Untested() {
			backed(s.Claim, s.Outcome == report.Breaks, "")
		}
	case report.FaultLimit:
		limit(s.Claims, s.LastSafe, s.FirstUnsafe)
	case report.Margin:
		limit(s.Claims, s.LastSafe, s.FirstUnsafe)
	case report.SufficientFault:
		backed(s.Claim, true, " "+s.Length)
	case report.Recommendation:
		c.claims[report.Claim{Command: s.Command}] = true
	case report.Flaw:
		backed(s.Claim, true, "")
	case report.Fix:
		if !s.Unverified {
			c.claims[report.Claim{Command: s.Command}], c.claims[report.Claim{Command: s.Command, Property: s.Property}] = true, true
		}
	}
}

// addPrinted adds what a user gets by typing the flags of each warning, and tests the fix.
func (c *claimCollector) addPrinted(r *report.Report) {
	e := cmp.Or(r.Exposure, &report.Exposure{})
	shows := func(flags string, claim report.Claim) {
		if claim.Command = r.Command + " " + flags + " " + e.Size; claim.Violated {
			c.claims[claim] = true
		}
	}
	for _, f := range append(slices.Clip(e.Faults), *cmp.Or(e.BothAct, &report.FaultEffect{})) {
		shows(f.Flags, f.Claim)
	}
	if e.Reading != nil {
		shows(e.Reading.ShownBy, e.Reading.Claim)
	}
	if extra := e.ExtraClient; extra != nil { // it was found at the request's own size
		c.claims[report.Claim{Command: r.Command + " " + extra.Flags, Property: extra.Property, Violated: true}] = true
	}
	switch {
	case e.Fix == nil:
	case r.Violation() == nil:
		c.t.Errorf("a %s result has the fix %+v", r.Result.Verdict, e.Fix)
	default:
		c.keepsRequest(r)
	}
}

// keepsRequest requires that the command of a fix is the request plus the repair, at a size that shows the violation.
func (c *claimCollector) keepsRequest(r *report.Report) {
	fix, request := r.Exposure.Fix, r.Command+" "+r.Exposure.Size
	c.claims[report.Claim{Command: request, Property: r.Violation().Name, Violated: true}] = true
	question := func(p *plan.Plan) string {
		return fmt.Sprint(p.Target.Name, p.Settings.Faults, p.Request.Timed, p.Settings.Params["workload"], p.Settings.Params["writes"])
	}
	asked, typed, verified := planOf(c.t, request), planOf(c.t, request+" "+fix.Flags), planOf(c.t, fix.Command)
	if question(asked) != question(verified) || verified.Request.MaxStates > 0 || !maps.Equal(typed.Request.Params, verified.Request.Params) {
		c.t.Errorf("%s is not %s with %s, for %s", fix.Command, request, fix.Flags, r.Violation().Name)
	}
	c.restoresProperty(r, asked)
	c.keepsSize(r)
}

// keepsSize requires that the printed Verify has the parameters of the request and the fix, and no other size.
func (c *claimCollector) keepsSize(r *report.Report) {
	fix := r.Exposure.Fix
	printed := cmp.Or(fix.FullSizeCommand, fix.Command)
	got := planOf(c.t, printed).Settings.Params
	want := planOf(c.t, r.Command+" "+fix.Flags).Settings.Params
	if !maps.Equal(got, want) {
		c.t.Errorf("%s is not %s with %s", printed, r.Command, fix.Flags)
	}
}

// restoresProperty requires that a fix restores the violated property. For a job that reads, the
// fix of a stale write must stop the lost update, and only a version check may do no more than that.
func (c *claimCollector) restoresProperty(r *report.Report, asked *plan.Plan) {
	const lostUpdate = "no-lost-update"
	fix := r.Exposure.Fix
	violated := r.Violation().Name
	reads := asked.Settings.Params["workload"] == "rmw"
	versionCheck := fix.Params["guard"] == "compare-version"

	if reads && violated == "no-stale-write" && slices.Contains(asked.Properties, lostUpdate) && !fix.Unverified {
		c.claims[report.Claim{Command: fix.Command, Property: lostUpdate}] = true
		if versionCheck && fix.Property == lostUpdate {
			violated = lostUpdate
		}
	}
	if fix.Property != violated {
		c.t.Errorf("%s restores %s, not %s", fix.Command, fix.Property, violated)
	}

	if versionCheck {
		c.claims[report.Claim{Command: r.Command + " " + r.Exposure.Size + " " + fix.Flags}] = true
		if !reads || r.Exposure.SameJob {
			c.t.Errorf("the version check does not protect the job of %s", r.Command)
		}
	}
}

// addExplained adds the sets of faults, and requires that the fix is in the list of repairs.
func (c *claimCollector) addExplained(e *report.Explanation) {
	for _, s := range e.Sets.Minimal {
		if s.Report.Config.Timing != "bounded" {
			c.claims[report.Claim{Command: c.args + s.Report.Command, Violated: true}] = true
		}
	}
	fix := cmp.Or(e.Report.Exposure, &report.Exposure{}).Fix
	if fix == nil || e.Repairs == nil {
		return
	}
	c.keepsRequest(e.Report)
	for flag, value := range fix.Params {
		if !slices.ContainsFunc(e.Repairs.Changes, func(x report.Change) bool { return x.Params[flag] == value && x.Use != report.Useless }) {
			c.t.Errorf("the fix %s is not among %+v", fix.Flags, e.Repairs.Changes)
		}
	}
}
