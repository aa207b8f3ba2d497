package pacing

import (
	"math/big"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/engine"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/interpreter/retell"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// A check is the configuration whose runs are paced.
type check struct{ *subject.Config }

// checkOf copies a configuration for a report to keep. The original is a field of a plan, so a pointer to it
// would keep the plan's program and zone graph alive.
func checkOf(config *subject.Config) check { return check{new(*config)} }

func (c check) newJudge() *engine.Judge {
	return engine.NewRunJudge(c.Properties, c.TraceOptions())
}

// OfferTimers sets r.Timers if a trace of r can be drawn on a time axis. A suite keeps many
// reports whose traces have no steps, and those must not keep their models alive.
func OfferTimers(config *subject.Config, r *report.Report, t *checker.Trace) {
	if takesTime(t) {
		r.Timers = checkOf(config).timers
	}
}

// takesTime reports whether t, which may be nil, is a timed trace in which some time passes. Only
// such a trace is drawn on a time axis.
func takesTime(t *checker.Trace) bool {
	if t == nil || len(t.Steps) == 0 || len(t.Times) != len(t.Steps) {
		return false
	}
	end := t.Times[len(t.Times)-1]
	return end.Sign() > 0
}

// timers replays a timed trace, and returns the leases, faults and other waits that a picture draws
// on its time axis. It implements [report.Report.Timers].
func (c check) timers(t *checker.Trace) []report.Timer {
	if !takesTime(t) {
		return nil
	}
	run, err := engine.Replay(t, c.Model, c.Ranks)
	if err != nil { // it is not a trace of this model
		return nil
	}

	expiries := roles.Rules(c.Model, "expire")
	renewals := renewalRules(c.Model, expiries)
	interval := c.renewalInterval(renewals)

	timers := []report.Timer{}
	for _, clock := range retell.Timers(run) {
		timer := c.describeTimer(clock)
		expires := slices.Contains(expiries, clock.Rule)
		switch {
		case clock.EndsFault && timer.Actor == "" && !expires:
			timer.Kind = report.FaultTimer
		case slices.Contains(renewals, clock.Rule): // it shows as a restart of the lease
			continue
		case !hasLength(timer):
			continue
		case expires && c.waitsForLease(clock.Rule):
			timer.Kind = report.LeaseTimer
			timer.Renewal = interval
		}
		timer.Settings = c.settingsOf(clock.Rule)
		timers = append(timers, timer)
	}
	return timers
}

// describeTimer converts a clock of the interpreter to a timer of no special kind, with its bounds.
func (c check) describeTimer(clock retell.Timer) report.Timer {
	delay := c.Settings.Delay(clock.Rule)
	return report.Timer{
		Kind:      report.OtherTimer,
		Rule:      clock.Rule.Title,
		Args:      clock.Args,
		Actor:     actorOf(clock),
		From:      clock.From,
		To:        clock.To,
		Fired:     clock.Fired,
		Restarted: clock.Restarted,
		Enabled:   clock.Enabled,
		Earliest:  delay.Earliest,
		Latest:    delay.Latest,
	}
}

// hasLength reports whether a timer has a length to draw. A step that takes no time, or may take any, has none.
func hasLength(timer report.Timer) bool {
	hasDeadline := timer.Latest != nil && timer.Latest.Sign() != 0
	return hasDeadline || timer.Earliest.Sign() != 0
}

// waitsForLease reports whether an expiry is timed by the lease, and not by a lock-delay, say.
// If no duration has the role of the lease, every expiry counts.
func (c check) waitsForLease(expiry *syntax.Rule) bool {
	lease := roles.DurationFlag(c.Model, "lease")
	return lease == "" || slices.Contains(durationsOf(expiry), lease)
}

// renewalRules returns the rules with the role renew, or else the clients' steps that restart a lease.
func renewalRules(m *syntax.Model, expiries []*syntax.Rule) (renewals []*syntax.Rule) {
	if declared := roles.Rules(m, "renew"); declared != nil {
		return declared
	}

	restartsLease := func(restart *syntax.RestartAnn) bool {
		return slices.ContainsFunc(expiries, func(expiry *syntax.Rule) bool { return expiry.Name == restart.Rule })
	}
	for _, rule := range m.Rules {
		byClient := rule.ActorParam() >= 0
		if byClient && slices.ContainsFunc(rule.Ann.Restarts, restartsLease) {
			renewals = append(renewals, rule)
		}
	}
	return renewals
}

// renewalInterval returns the upper bound of the first renewal rule that the check uses, or else
// the interval that a result names. It returns nil if the lock does not renew.
func (c check) renewalInterval(renewals []*syntax.Rule) *big.Rat {
	for _, rule := range renewals {
		latest := c.Settings.Delay(rule).Latest
		if latest != nil && latest.Sign() > 0 && c.usesDelayOf(rule) {
			return latest
		}
	}

	renewal := caveat.Renewal(c.Config)
	if renewal == nil {
		return nil
	}
	interval, err := time.ParseDuration(renewal.Every)
	if err != nil || interval <= 0 {
		return nil
	}
	return big.NewRat(int64(interval), 1)
}

// usesDelayOf reports whether the first duration in a rule's delay affects the check. It does not if
// the parameters switch the rule off. A delay without durations counts as used.
func (c check) usesDelayOf(rule *syntax.Rule) bool {
	flags := durationsOf(rule)
	if flags == nil {
		return true
	}
	used := relevance.UsedDurations(c.Config)
	return slices.ContainsFunc(used, func(d murphi.DurationSetting) bool { return d.Flag == flags[0] })
}

// actorOf returns the client that takes the step of a timer, or "".
func actorOf(clock retell.Timer) string {
	position := 0 // in Args, which omits the parameters that are ordinals
	for i, param := range clock.Rule.Params {
		if i == clock.Rule.ActorParam() {
			return clock.Args[position]
		}
		if !param.Type.Ordinal {
			position++
		}
	}
	return ""
}

// durationsOf returns the flags in the bounds of a rule's delay, those of the upper bound first.
// The first flag stands for the rule, and its deadline is what a timer counts towards.
func durationsOf(rule *syntax.Rule) (flags []string) {
	if rule.Ann.Delay == nil {
		return nil
	}
	for _, bound := range []*syntax.Bound{rule.Ann.Delay.Latest, rule.Ann.Delay.Earliest} {
		if bound == nil {
			continue
		}
		bound.Leaves(func(leaf *syntax.Bound) {
			if flag := phrase.FlagNames(leaf.Name()); flag != "" && !slices.Contains(flags, flag) {
				flags = append(flags, flag)
			}
		})
	}
	return flags
}

// settingsOf returns the durations and rates in a rule's delay that are not zero, to label its timer.
func (c check) settingsOf(rule *syntax.Rule) (all []report.TimerSetting) {
	for _, flag := range durationsOf(rule) {
		duration, declared := c.DurationOf(flag)
		if !declared || duration.Value.Sign() <= 0 {
			continue
		}
		all = append(all, report.TimerSetting{
			Flag:    flag,
			Value:   report.Approximate(duration),
			Rounded: report.Rounded(duration),
			Help:    duration.Ann.Help,
		})
	}
	return all
}
