package verify

import (
	"math/big"
	"slices"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/internal/advice/relevance"
	"lockcheck/checker/naive"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// This file gives pictures what a trace alone does not say.

// writeRoles returns [report.Report.Roles].
func (p *Plan) writeRoles() map[string][]int {
	numbers := map[string][]int{}
	for _, role := range []string{"write", "deliver", "accept", "reject"} {
		for _, rule := range roles.Rules(p.Model, role) {
			numbers[role] = append(numbers[role], rule.Index)
		}
	}
	return numbers
}

// offerTimers sets r.Timers if a trace of r can be drawn on a time axis. A suite keeps many
// reports whose traces have no steps, and those must not keep their models alive.
func (p *Plan) offerTimers(r *report.Report, t *checker.Trace) {
	if takesTime(t) {
		r.Timers = p.timers
	}
}

func takesTime(t *checker.Trace) bool {
	return t != nil && len(t.Steps) > 0 && len(t.Times) == len(t.Steps) && t.Times[len(t.Times)-1].Sign() > 0
}

// timers is [report.Report.Timers].
func (p *Plan) timers(t *checker.Trace) []report.Timer {
	if !takesTime(t) {
		return nil
	}
	run, err := t.Replay(p.Model, p.Ranks)
	if err != nil { // it is not a trace of this model
		return nil
	}
	expire, lease := roles.Rules(p.Model, "expire"), roles.DurationFlag(p.Model, "lease")
	renew := renewalRules(p.Model, expire)
	interval := p.renewalInterval(renew)
	timers := []report.Timer{}
	for _, c := range run.Timers() {
		delay := p.Settings.Delay(c.Rule)
		timer := report.Timer{
			Kind: report.OtherTimer, Rule: c.Rule.Title, Args: c.Args, Actor: actorOf(c), Earliest: delay.Earliest, Latest: delay.Latest,
			From: c.From, To: c.To, Fired: c.Fired, Restarted: c.Restarted, Enabled: c.Enabled,
		}
		switch expires := slices.Contains(expire, c.Rule); {
		case c.EndsFault && timer.Actor == "" && !expires:
			timer.Kind = report.FaultTimer
		case slices.Contains(renew, c.Rule), delay.Earliest.Sign() == 0 && (delay.Latest == nil || delay.Latest.Sign() == 0):
			continue // a step that takes no time, or may take any, has no length to show
		case expires && (lease == "" || slices.Contains(durationsOf(c.Rule), lease)): // and not, say, a lock-delay
			timer.Kind, timer.Renewal = report.LeaseTimer, interval
		}
		timer.Settings = p.settingsOf(c.Rule)
		timers = append(timers, timer)
	}
	return timers
}

// renewalRules returns the rules with the role renew, or else the clients' steps that restart a lease.
func renewalRules(m *syntax.Model, expire []*syntax.Rule) []*syntax.Rule {
	if rules := roles.Rules(m, "renew"); rules != nil {
		return rules
	}
	extends := func(re *syntax.RestartAnn) bool {
		return slices.ContainsFunc(expire, func(rule *syntax.Rule) bool { return rule.Name == re.Rule })
	}
	return slices.DeleteFunc(slices.Clone(m.Rules), func(rule *syntax.Rule) bool {
		return rule.ActorParam() < 0 || !slices.ContainsFunc(rule.Ann.Restarts, extends)
	})
}

// renewalInterval returns the upper bound of the first renewal rule that the plan uses, or else
// the interval that a result names. It returns nil if the lock does not renew.
func (p *Plan) renewalInterval(rules []*syntax.Rule) *big.Rat {
	for _, rule := range rules {
		latest, flags := p.Settings.Delay(rule).Latest, durationsOf(rule)
		isUsed := func(d murphi.DurationSetting) bool { return d.Flag == flags[0] }
		if latest != nil && latest.Sign() > 0 && (flags == nil || slices.ContainsFunc(relevance.UsedDurations(p.config()), isUsed)) {
			return latest
		}
	}
	if r := caveat.Renewal(p.config()); r != nil {
		if d, err := time.ParseDuration(r.Every); err == nil && d > 0 {
			return big.NewRat(int64(d), 1)
		}
	}
	return nil
}

// actorOf returns the client that takes the step of a timer, or "".
func actorOf(c naive.Timer) string {
	args := c.Args
	for i, q := range c.Rule.Params {
		if i == c.Rule.ActorParam() {
			return args[0]
		}
		if !q.Type.Ordinal {
			args = args[1:]
		}
	}
	return ""
}

// durationsOf returns the flags in the bounds of a rule's delay, those of the upper bound first.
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

func (p *Plan) settingsOf(rule *syntax.Rule) (all []report.TimerSetting) {
	for _, flag := range durationsOf(rule) {
		if d, ok := p.config().DurationOf(flag); ok && d.Value.Sign() > 0 {
			all = append(all, report.TimerSetting{Flag: flag, Value: report.Approximate(d), Rounded: report.Rounded(d), Help: d.Ann.Help})
		}
	}
	return all
}
