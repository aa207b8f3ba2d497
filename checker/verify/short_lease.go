package verify

import (
	"errors"
	"fmt"
	"math/big"
	"slices"

	"lockcheck/checker/verify/internal/subject"
	"lockcheck/model/murphi"
)

// followLease returns req with one more default in proportion to its lease, if err says that this
// default does not fit. It also returns that flag, or "".
func (t *Target) followLease(req Request, err error) (changed Request, flag string) {
	conflict, isConflict := errors.AsType[*murphi.DurationError](err)
	lease := t.FlagOf("lease")
	if !isConflict || t.Entry == nil || req.Params[lease] == "" {
		return req, ""
	}

	defaults := map[string]*big.Rat{} // without the formulas, which follow by themselves
	for _, d := range murphi.Durations(t.Peek()) {
		if d.Dimension == murphi.TimeSpan {
			defaults[d.Flag], _ = d.Parse(t.Default(d))
		}
	}
	if defaults[lease] == nil {
		return req, ""
	}

	// A conflict among the product's own settings and defaults stands, because it would reject them too.
	onlyInModel := slices.ContainsFunc(conflict.Flags, func(flag string) bool { return slices.Contains(t.Entry.Omit, flag) })
	for _, flag := range conflict.Flags {
		isPlainDefault := defaults[flag] != nil && defaults[flag].Sign() > 0 && req.Params[flag] == ""
		mayFollow := onlyInModel || t.Entry.Sources[flag] == ""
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
