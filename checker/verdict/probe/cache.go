package probe

import (
	"context"
	"fmt"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/verdict/durations"
)

// searchCached returns the cached result of a search, or else runs the search and caches it.
func searchCached(ctx context.Context, check *plan.Plan, effort plan.Effort) plan.Answer {
	effort.Budget = budget.Of(effort.Budget.For(check.Request.Timed)) // the other figure must not split the keys
	keys := keysOf(check, effort)

	// A concurrent caller waits for the result instead of repeating the search.
	stored, _ := check.Cache.LoadOrStore(keys.safe+"lock", new(sync.Mutex))
	mutex := stored.(*sync.Mutex)
	mutex.Lock()
	defer mutex.Unlock()

	if res := keys.load(check, effort); res != nil {
		return plan.Answer{Result: res, Plan: check, Effort: effort}
	}
	answer := durations.Confirm(ctx, check.Try(ctx, plan.Change{}, effort))
	if answer.Err == nil && !answer.CutShort() {
		check.Cache.Store(keys.forResult(answer.Result, effort), answer.Result)
	}
	return answer
}

// cacheKeys are the keys under which the result of a search may be stored. The less a result
// depends on the effort, the more searches share its key.
type cacheKeys struct {
	limited  string // a search that hit its limit answers only for exactly that effort
	finished string // one that ended within its limit answers for every limit that it fits
	safe     string // without a violation, it also does not matter at which one it would have stopped
}

// keysOf returns the cache keys of a search.
func keysOf(check *plan.Plan, effort plan.Effort) cacheKeys {
	// Keep only whether there is a limit. A sliced search keeps the number, because the size of
	// a slice does not tell which limits its search fits.
	anyLimit := effort
	if !effort.Sliced {
		anyLimit.Budget = budget.Of(min(effort.Budget.States, 1))
	}

	safe := fmt.Sprint(check.Key(), check.SkipsDefaults(), anyLimit.Budget, effort.Sliced)
	return cacheKeys{safe: safe, finished: fmt.Sprint(safe, anyLimit), limited: fmt.Sprint(safe, effort, "limited")}
}

// load returns a cached result that the search would give too. One that took more states than the
// effort allows does not count, or advice would depend on what was checked before.
func (k cacheKeys) load(check *plan.Plan, effort plan.Effort) *checker.Result {
	for _, key := range []string{k.safe, k.finished, k.limited} {
		cached, ok := check.Cache.Load(key)
		if !ok {
			continue
		}
		res := cached.(*checker.Result)
		sameLimit := key == k.limited || effort.Sliced || effort.Budget.States == 0
		if sameLimit || res.Size() <= effort.Budget.States {
			return res
		}
	}
	return nil
}

// forResult returns the most widely shared key under which a result may be stored.
func (k cacheKeys) forResult(res *checker.Result, effort plan.Effort) string {
	slicedOnTheWay := res.Sliced && !effort.Sliced // its size then understates the states visited
	switch {
	case res.Limit != nil || slicedOnTheWay:
		return k.limited
	case res.Verdict == checker.Safe:
		return k.safe
	}
	return k.finished
}
