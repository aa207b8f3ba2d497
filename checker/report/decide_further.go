package report

import (
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// This file has the parts of [Decide] for results that are not of the request's own model and settings.

// withReplayed returns own with further violations of the properties that it has left undecided.
func withReplayed(own *checker.Result, violations []checker.PropertyResult) *checker.Result {
	if violations == nil {
		return own
	}
	res := new(*own)
	res.Properties = slices.Clone(own.Properties)
	for _, violation := range violations {
		isOpen := func(q checker.PropertyResult) bool {
			return q.Name == violation.Name && q.Decision == checker.Undecided
		}
		if i := slices.IndexFunc(res.Properties, isOpen); i >= 0 {
			res.Properties[i] = violation
			res.Verdict = checker.Unsafe
		}
	}
	return res
}

// withViolation returns the result of a variation, which has one violated property, with the other
// properties of the user's own check. Beside a lesser harm, those that hold there still do, as they would in
// a SAFE: the variation has been searched for lost data first.
func withViolation(own, varied *checker.Result) *checker.Result {
	violation := varied.Properties[0]
	res := new(*varied)
	res.Shortfalls = own.Shortfalls
	if res.PlainTypes == nil { // it has found what it was looking for
		res.Limit = nil
	}

	isLesser := !words.LosesData(violation.Name) && !WritesWithoutLock(violation) && res.PlainTypes == nil
	res.Properties = nil
	for _, q := range own.Properties {
		switch {
		case q.Name == violation.Name:
			q = violation
		case !isLesser || q.Decision != checker.Holds:
			q = checker.PropertyResult{Name: q.Name, Kind: q.Kind}
		}
		res.Properties = append(res.Properties, q)
	}

	if !res.Violates(violation.Name) {
		res.Properties = append(res.Properties, violation)
	}
	return res
}

// endedAt returns a result that promises nothing, because a search that it needs has ended at a limit.
func endedAt(res *checker.Result, limit *checker.Limit) *checker.Result {
	open := new(*res)
	open.Limit = &checker.Limit{Kind: limit.Kind, Value: limit.Value, Depth: -1}
	if open.Verdict == checker.Safe {
		open.Verdict = checker.Incomplete
	}
	open.Properties = slices.Clone(open.Properties)
	for i, q := range open.Properties {
		if q.Decision == checker.Holds {
			open.Properties[i].Decision = checker.Undecided
		}
	}
	return open
}

// worstOfModels returns the first result with the worst verdict, with the properties of the others too.
func (e Evidence) worstOfModels() (res *checker.Result, source int) {
	all := []*checker.Result{e.Own}
	for _, f := range e.Further {
		all = append(all, f.Result)
	}
	severity := map[checker.Verdict]int{checker.Incomplete: 1, checker.Unsafe: 2}
	worst := slices.MaxFunc(all, func(a, b *checker.Result) int { return severity[a.Verdict] - severity[b.Verdict] })

	res = new(*worst)
	for _, other := range all {
		for _, property := range other.Properties {
			sameName := func(own checker.PropertyResult) bool { return own.Name == property.Name }
			if !slices.ContainsFunc(res.Properties, sameName) {
				property.Trace = nil // its steps belong to another model
				res.Properties = append(slices.Clip(res.Properties), property)
			}
		}
	}
	return res, slices.Index(all, worst) - 1
}
