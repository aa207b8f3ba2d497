package probe

import (
	"context"
	"fmt"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/subject"
)

// searchCached returns the cached result of a search, or else runs the search and caches it.
func searchCached(ctx context.Context, check subject.Check, effort subject.Effort) (Answer, error) {
	keys := keysOf(check, effort)

	// A concurrent caller waits for the result instead of repeating the search.
	stored, _ := check.Cache.LoadOrStore(keys.safe+"lock", new(sync.Mutex))
	mutex := stored.(*sync.Mutex)
	mutex.Lock()
	defer mutex.Unlock()

	if answer, found := keys.load(check, effort); found {
		return answer, nil
	}

	effort.NoTraces = true
	res, err := check.Search(ctx, effort)
	if err != nil {
		return Undecided(), err
	}
	if report.Reproducible(res) {
		check.Cache.Store(keys.forResult(res, effort), res)
	}
	return Of(check.Model, res), nil
}

// cacheKeys are the keys under which the result of a search may be stored. The less a result
// depends on the effort, the more searches share its key.
type cacheKeys struct {
	limited  string // a search that hit its limit answers only for exactly that effort
	finished string // one that ended within its limit answers for every limit that it fits
	safe     string // without a violation, it also does not matter at which one it would have stopped
}

// keysOf returns the cache keys of a search.
func keysOf(check subject.Check, effort subject.Effort) cacheKeys {
	// Keep only whether there is a limit. A sliced search keeps the number, because the size of
	// a slice does not tell which limits its search fits.
	anyLimit := effort
	if !effort.Sliced {
		anyLimit.States = min(effort.States, 1)
	}

	safe := fmt.Sprint(check.Key(), anyLimit.States, effort.Sliced)
	return cacheKeys{safe: safe, finished: fmt.Sprint(safe, anyLimit), limited: fmt.Sprint(safe, effort, "limited")}
}

// load returns a cached answer that the search would give too. One that took more states than the
// effort allows does not count, or advice would depend on what was checked before.
func (k cacheKeys) load(check subject.Check, effort subject.Effort) (answer Answer, found bool) {
	for _, key := range []string{k.safe, k.finished, k.limited} {
		cached, ok := check.Cache.Load(key)
		if !ok {
			continue
		}
		answer = Of(check.Model, cached.(*checker.Result))
		sameLimit := key == k.limited || effort.Sliced || effort.States == 0
		if sameLimit || answer.Size() <= effort.States {
			return answer, true
		}
	}
	return Answer{}, false
}

// forResult returns the most widely shared key under which a result may be stored.
func (k cacheKeys) forResult(res *checker.Result, effort subject.Effort) string {
	slicedOnTheWay := res.Sliced && !effort.Sliced // its size then understates the states visited
	switch {
	case res.Limit != nil || slicedOnTheWay:
		return k.limited
	case res.Verdict == checker.Safe:
		return k.safe
	}
	return k.finished
}
