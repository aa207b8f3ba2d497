package regression_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// An unguardedLock is a library lock whose storage accepts every write.
type unguardedLock struct {
	name   string
	params map[string]string
	faults string
}

func (l unguardedLock) search(t *testing.T, workload, property string, maxStates int64) *report.Report {
	t.Helper()
	params := maps.Clone(l.params)
	params["workload"] = workload

	plan, err := libraryPlan(l.name, request.Request{
		Params:     params,
		Faults:     l.faults,
		Properties: []string{property},
		Limits:     request.Limits{First: true, MaxStates: maxStates, Workers: 1},
	})
	if err != nil {
		t.Fatal(err)
	}

	r, err := plantest.TryOnly(t.Context(), plan)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// locksWithReadingJobs returns the first entry of each spec that offers both kinds of job.
func locksWithReadingJobs(t *testing.T) []string {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}

	var names []string
	seen := map[string]bool{}
	for _, entry := range entries {
		if seen[entry.Spec] {
			continue
		}
		seen[entry.Spec] = true

		params := murphi.Params(libraryTarget(t, entry.Name).Peek())
		if slices.ContainsFunc(params, func(p murphi.ParamInfo) bool { return p.Flag == "workload" }) {
			names = append(names, entry.Name)
		}
	}
	return names
}

func hasQueue(target *plan.Target) bool { return target.Entry.Family == "queue" }

// randomUnguardedLock draws about half of a lock's parameters, and up to two faults.
func randomUnguardedLock(t *testing.T, r *rand.Rand, name string) unguardedLock {
	target := libraryTarget(t, name)

	params := map[string]string{}
	for _, p := range murphi.Params(target.Peek()) {
		_, fixed := target.Entry.Fixed(p.Flag)
		switch {
		case fixed:
		case p.Flag == "guard":
			params[p.Flag] = "none"
		case p.Flag == "nodes":
			params[p.Flag] = pick(r, "1", "2", "3")
		case p.Flag == "token": // nothing checks it
		case p.Flag == "commit": // unlocking before the commit is modelled only for a job that reads
		case p.Values != nil && r.IntN(2) == 0:
			params[p.Flag] = pick(r, p.Values...)
		}
	}

	// A waiter can leave the middle of a queue only if there are three clients.
	if hasQueue(target) {
		params["clients"] = "3"
	}

	kinds := target.Peek().FaultKinds()
	order := r.Perm(len(kinds))
	one := kinds[order[0]] + "=1"
	two := one + "," + kinds[order[1]] + "=1"

	// Most faults break even a correct unguarded lock, which hides what the parameters do.
	// So half of the draws have no fault, or only a crash.
	return unguardedLock{name, params, pick(r, "none", "crash=1", one, two)}
}

// A lost update shows that two jobs overlap, and without a guard their writes can then arrive in
// either order. It is detected by versions and a stale write by the order of holders, so this
// finds a history that fails to order two holders.
func TestLostUpdateImpliesOverwrite(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	maxStates := effort.Size[int64](15_000, 15_000, 15_000, 50_000)

	for _, name := range locksWithReadingJobs(t) {
		t.Run(name, func(t *testing.T) {
			draws := effort.Size(6, 6, 6, 15)
			if hasQueue(libraryTarget(t, name)) { // it has more ways to start without a grant
				draws *= 4
			}

			verdicts := map[checker.Verdict]int{}
			for seed := range max(*randomRequests, draws) {
				lock := randomUnguardedLock(t, rand.New(rand.NewPCG(uint64(seed), 0)), name)
				lostUpdate := lock.search(t, "rmw", "no-lost-update", maxStates)
				verdicts[lostUpdate.Result.Verdict]++
				if !unsafe(lostUpdate) {
					continue
				}

				overwrite := lock.search(t, "write", "no-stale-write", 20*maxStates)
				if !unsafe(overwrite) {
					t.Errorf("seed %d loses an update, but this is %s: %s", seed, overwrite.Result.Verdict, overwrite.Command)
				}
			}

			t.Log("no-lost-update:", verdicts)
			if verdicts[checker.Unsafe] == 0 {
				t.Error("no request loses an update, so nothing was compared")
			}
		})
	}
}
