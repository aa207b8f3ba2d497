package cause

import (
	"context"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/budget"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verdict/probe"
	"lockcheck/model/murphi"
)

// Smallest returns a cheaper check on which to search for advice, and the flags that make it
// smaller, such as "--clients 2". It returns the check itself and "" if no smaller one has the
// violation too. violation is nil for a SAFE check.
func Smallest(ctx context.Context, check *plan.Plan, violation *checker.PropertyResult) (*plan.Plan, string) {
	if check.Request.Prove {
		return check, ""
	}
	for _, clients := range usualClients(check) {
		sizes := smallerSizes(check, clients, violation != nil)
		if len(sizes) == 0 {
			continue
		}
		smaller, err := check.With(plan.Change{Task: phrase.Flags(sizes), Params: sizes})
		if err == nil && (violation == nil || reproduces(ctx, smaller, violation)) {
			return smaller, phrase.Flags(sizes)
		}
	}
	return check, ""
}

// usualClients returns the numbers of clients to which a check may be lowered, the smallest first.
// A copy of a library lock may have raised its default, as init does for a queue.
func usualClients(check *plan.Plan) []int {
	declared, _ := strconv.Atoi(check.DefaultOf(check.FlagOf("clients")))
	isCopy := check.Catalogued() && !check.Library
	if isCopy && declared > 2 {
		return []int{2, declared}
	}
	return []int{max(declared, 2)}
}

// reproduces reports whether a short search finds a violation in another check too. If all faults
// together were too many to find it at first, it tries only the fault that showed it. Without time,
// more faults only add runs.
func reproduces(ctx context.Context, check *plan.Plan, violation *checker.PropertyResult) bool {
	if violation.FoundWith != "" && !check.Request.Timed {
		oneFault := plan.Change{Task: "--faults " + violation.FoundWith, Faults: violation.FoundWith, Properties: []string{violation.Name}}
		if narrower, err := check.With(oneFault); err == nil {
			check = narrower
		}
	}
	answer := probe.DecideFor(ctx, check, budget.OtherFlag, violation.Name)
	return answer.Violates(violation.Name)
}

// smallerSizes returns the parameters that lower a check to the usual number of clients and to
// three nodes. A SAFE check keeps its nodes: more clients suffer every harm that fewer do, but
// more nodes may not.
func smallerSizes(check *plan.Plan, usual int, unsafe bool) map[string]string {
	sizes := map[string]string{}
	lower := func(flag string, to int) {
		_, fixed := check.Entry.Fixed(flag)
		current, _ := strconv.Atoi(check.Settings.Params[flag])
		if current > to && !fixed {
			sizes[flag] = strconv.Itoa(to)
		}
	}

	// Another size, such as the permits of a semaphore, may need the clients. Without a violation
	// to reproduce, nothing would reveal that too few are left.
	clients := check.FlagOf("clients")
	givesOtherSize := slices.ContainsFunc(murphi.Params(check.Model), func(param murphi.ParamInfo) bool {
		return param.Values == nil && param.Flag != clients && check.Given(param.Flag)
	})
	mayNeedClients := !check.Library || givesOtherSize
	if unsafe || !mayNeedClients {
		lower(clients, usual)
	}
	if unsafe && check.Catalogued() {
		lower(check.FlagOf("nodes"), 3)
	}
	return sizes
}

// FailsAt reports whether a fix that was found on a smaller check, and may be nil, leaves its
// violation in the user's check. It visits at most twice the states of the verdict, so it can
// refute the fix but not confirm it.
func FailsAt(ctx context.Context, check *plan.Plan, fix *report.Fix, verdictStates int64) bool {
	if fix == nil || fix.Unverified {
		return false
	}
	answer := tryAtFullSize(ctx, check, fix, verdictStates)
	return answer.Plan == nil || answer.Violates(fix.Property)
}

// StaysUnsafeAt is [FailsAt] for a violation of any property.
func StaysUnsafeAt(ctx context.Context, check *plan.Plan, fix *report.Fix, verdictStates int64) bool {
	return tryAtFullSize(ctx, check, fix, verdictStates).Outcome() == plan.Found
}

func tryAtFullSize(ctx context.Context, check *plan.Plan, fix *report.Fix, verdictStates int64) plan.Answer {
	size := budget.Of(min(2*verdictStates, budget.OtherFlag.States))
	return probe.Try(ctx, check, plan.Change{Task: fix.Flags, Params: fix.Params, Advisory: true}, plan.Effort{Budget: size, First: true})
}
