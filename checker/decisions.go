package checker

import "slices"

// Decision returns what is known of a property.
func (r *Result) Decision(property string) Decision {
	for _, q := range r.Properties {
		if q.Name == property {
			return q.Decision
		}
	}
	return Undecided
}

// Holds reports whether a property holds in every reachable state.
func (r *Result) Holds(property string) bool { return r.Decision(property) == Holds }

// Violates reports whether a property is violated.
func (r *Result) Violates(property string) bool { return r.Decision(property) == Violated }

// Violated lists the violated properties, the most severe first.
func (r *Result) Violated() (names []string) {
	for _, q := range r.Properties {
		if q.Decision == Violated {
			names = append(names, q.Name)
		}
	}
	return names
}

// AnyHolds reports whether a search has shown that some property holds.
func AnyHolds(properties []PropertyResult) bool {
	return slices.ContainsFunc(properties, func(q PropertyResult) bool { return q.Decision == Holds })
}

// Size is what a limit on states counts: the states, or the zones of a timed search.
func (r *Result) Size() int64 { return max(r.States, r.Zones) }

// TooLarge reports whether the search stopped at its limit on states or zones, so that a larger or a
// simpler one may still decide.
func (r *Result) TooLarge() bool { return r.Limit != nil && r.Limit.Kind == LimitStates }

// CutShort reports whether a timeout, a signal or a lack of memory or disk ended the search. Any other
// result depends only on the request, so a cache or a baseline may keep it.
func (r *Result) CutShort() bool {
	return r.Limit != nil && slices.Contains([]string{LimitTime, LimitMemory, LimitDisk, LimitInterrupt}, r.Limit.Kind)
}

// OutOfMemory reports whether the search ended for lack of memory.
func (r *Result) OutOfMemory() bool { return r.Limit != nil && r.Limit.Kind == LimitMemory }
