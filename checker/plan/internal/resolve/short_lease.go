package resolve

import (
	"errors"
	"fmt"
	"math/big"
	"slices"

	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
)

// FollowLease returns req with one more default in proportion to its lease, if err says that this
// default does not fit. It also returns that flag, or "".
func FollowLease(lock *source.Lock, req request.Request, err error) (changed request.Request, flag string) {
	conflict, isConflict := errors.AsType[*murphi.DurationError](err)
	lease := roles.Flag(lock.Model, "lease")
	if !isConflict || lock.Entry == nil || req.Params[lease] == "" {
		return req, ""
	}

	defaults := map[string]*big.Rat{} // without the formulas, which follow by themselves
	for _, d := range murphi.Durations(lock.Model) {
		if d.Dimension == murphi.TimeSpan {
			defaults[d.Flag], _ = d.Parse(lock.Default(d))
		}
	}
	if defaults[lease] == nil {
		return req, ""
	}

	// A conflict among the product's own settings and defaults stands, because it would reject them too.
	onlyInModel := slices.ContainsFunc(conflict.Flags, func(flag string) bool { return slices.Contains(lock.Entry.Omit, flag) })
	for _, flag := range conflict.Flags {
		isPlainDefault := defaults[flag] != nil && defaults[flag].Sign() > 0 && req.Params[flag] == ""
		mayFollow := onlyInModel || lock.Entry.Sources[flag] == ""
		if !isPlainDefault || !mayFollow {
			continue
		}
		share := new(big.Rat).Quo(defaults[flag], defaults[lease])
		formula := fmt.Sprintf("%s*%s/%s", share.Num(), lease, share.Denom())
		req.Params = subject.Merged(req.Params, map[string]string{flag: formula})
		origin := fmt.Sprintf("--%s is %s of the lease, because its default would not fit", flag, share.RatString())
		req.Origins = append(slices.Clip(req.Origins), origin)
		return req, flag
	}
	return req, ""
}
