package resolve

import (
	"fmt"
	"maps"
	"slices"

	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// This file holds a request to the settings that a lock of the library really has.

// refuseAbsentSettings returns the catalogue's reason for the first flag that the lock has no answer to.
func (rs *resolver) refuseAbsentSettings() error {
	if rs.lock.Entry == nil || len(rs.lock.Entry.Refuses) == 0 {
		return nil
	}
	given := subject.Merged(rs.req.Params, nil)
	for _, fault := range subject.SingleFaults(rs.req) {
		given[fault.Kind] = fault.Length
	}
	for _, flag := range slices.Sorted(maps.Keys(given)) {
		// A recording or a form has every duration of the model, also one that is not in use.
		isLeftOver := rs.req.Literal && slices.Contains(rs.lock.Entry.Omit, flag)
		if err := subject.Refuses(*rs.lock.Entry, flag, given[flag]); err != nil && !isLeftOver {
			return request.Invalid(flag, given[flag], err)
		}
	}
	return nil
}

// keepFixedIntervals lets each interval that the product fixes be no shorter than it really is. A longer
// one stays, because the user may know of a reason for it, and its runs include those of the real one.
func (rs *resolver) keepFixedIntervals(params map[string]string) {
	for _, d := range overriddenIntervals(rs.lock, rs.req) {
		params[d.Flag] = longerOf(d, params[d.Flag], rs.lock.Default(d))
	}
}

// longerOf returns the longer of two values of a duration. If either is a formula, so is the result,
// which then also holds for each lease that advice tries.
func longerOf(d murphi.DurationInfo, given, fixed string) string {
	givenValue, err := d.Parse(given)
	if err != nil {
		return fmt.Sprintf("max(%s, %s)", given, fixed)
	}
	fixedValue, err := d.Parse(fixed)
	switch {
	case err != nil:
		return fmt.Sprintf("max(%s, %s)", d.Dimension.Text(givenValue), fixed) // a formula has no "1m 30s"
	case givenValue.Cmp(fixedValue) < 0:
		return fixed
	}
	return given
}

// overriddenIntervals returns the fixed intervals to which a request gives a valid value of its own.
func overriddenIntervals(lock *source.Lock, req *request.Request) (all []murphi.DurationInfo) {
	if lock.Entry == nil || len(lock.Entry.FixedIntervals) == 0 || len(req.Params) == 0 {
		return nil
	}
	for _, d := range murphi.Durations(lock.Model) {
		given, isGiven := req.Params[d.Flag]
		if !isGiven || given == lock.Default(d) || lock.Entry.FixedInterval(d.Flag, req.Params) == "" {
			continue
		}

		// The model reports these errors, in the user's own words. Zero would mean that nothing renews.
		problem, _ := murphi.CheckParam(lock.Model, d.Flag, given)
		value, err := d.Parse(given)
		neverRenews := d.Flag == request.RenewFlag && err == nil && value.Sign() == 0
		if problem == "" && !neverRenews {
			all = append(all, d)
		}
	}
	return all
}

// NoteFixedIntervals returns the origins of a configured check, with one for each value that it was given
// for an interval that its product fixes at another.
func NoteFixedIntervals(lock *source.Lock, c *subject.Config) []string {
	origins := c.Request.Origins
	for _, d := range overriddenIntervals(lock, &c.Request) {
		given := c.Request.Params[d.Flag]
		if c.Settings.Evaluate(d.Flag, given).Cmp(c.Settings.Evaluate(d.Flag, lock.Default(d))) == 0 {
			continue
		}
		fact := lock.Entry.FixedInterval(d.Flag, c.Request.Params)
		origin := fmt.Sprintf("%s, so the check covers that as well as --%s %s; the protocol %s has this setting", fact, d.Flag, given, lock.Entry.Base)
		if !slices.Contains(origins, origin) { // a plan that is made again has it already
			origins = append(slices.Clip(origins), origin)
		}
	}
	return origins
}
