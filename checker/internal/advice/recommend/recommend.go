// Package recommend finds settings that meet a check's requirements with headroom. It starts
// from the present settings and keeps their margins, because the fastest settings lie on the
// model's boundary, where a small error in the model loses data.
package recommend

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/probe"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/timed/sweep"
)

// Add sets t.Recommendation, if the check has something to meet and a lease to meet it with.
// survey is the one that found t.
func Add(ctx context.Context, c subject.Check, survey *limits.Survey, t *report.Tolerances) error {
	r := requirementsOf(c)
	asked := isAsked(r)
	inNeed := t.Unsafe || availability.TuningOf(c.Entry.Name).Partition && slices.Contains(t.NeedLongerLease, "partition")
	if !c.Asked.HasRequirements() && (!t.HasLease || !asked && !inNeed) {
		return nil
	}
	if c.Asked.MaxFailover != "" && t.Availability.Gap != "" && (!t.HasLease || t.Availability.Longest == "") {
		t.Recommendation = withoutSearch(c, t.Availability)
		return nil
	}
	if t.Limit != nil { // there are no margins to compare with
		if r.Undecided = true; asked {
			t.Recommendation = r
		}
		return nil
	}
	if name, value := untestedOption(c); name != "" && availability.TuningOf(c.Entry.Name).Partition {
		if r.Obstacle = "the model does not cover --" + name + " " + value; asked {
			t.Recommendation = r
		}
		return nil
	}
	j, err := newJudge(ctx, c, survey, t)
	if err != nil {
		return err
	}
	if err := fill(j, r); err != nil {
		return err
	}
	addAlternatives(j, r)
	limit, err := j.outcome()
	if limit != nil {
		r = requirementsOf(c)
		r.Undecided = true
	}
	if asked {
		t.Recommendation, t.Limit = r, limit
	} else if r.Options != "" {
		t.Recommendation = r
	}
	return err
}

// addAlternatives adds the product's own remedies, which the search does not vary.
func addAlternatives(j *judge, r *report.Recommendation) {
	if r.Keep && !r.Conflict {
		return
	}
	if r.Outage != "" && r.Remedy.Advice == "" {
		r.Remedy = report.OutageRemedy(j.tuning.Instead)
	}
	if a := j.before.Availability; r.MaxFailover != "" && parse(a.Longest) > parse(r.MaxFailover) {
		r.Shortenings = slices.DeleteFunc(slices.Clone(a.Shortenings), func(s report.Shortening) bool {
			return s.Price == "" || slices.ContainsFunc(r.Varied, func(name string) bool { return slices.Contains(s.Lowers, name) })
		})
	}
}

// withoutSearch answers for the failover time of a lock whose lease, if it has one, does not bound that.
func withoutSearch(c subject.Check, a *report.Availability) *report.Recommendation {
	r := &report.Recommendation{MaxFailover: c.Asked.MaxFailover, RecommendationDetails: &report.RecommendationDetails{}}
	if r.Keep = a.Longest != "" && parse(a.Longest) <= parse(r.MaxFailover); !r.Keep {
		r.Obstacle = "no lease bounds the takeover: " + a.FailoverText()
	}
	return r
}

func isAsked(r *report.Recommendation) bool {
	return r.Pause+r.Delay+r.Work+r.Outage+r.MaxFailover != ""
}

// untestedOption returns a given option with a value that the model does not cover, if there is one.
func untestedOption(c subject.Check) (name, value string) {
	for _, o := range c.Entry.Options() {
		if value := c.Asked.LoopOptions[o.Name]; o.Untested[value] != "" {
			return o.Name, value
		}
	}
	return "", ""
}

// requirementsOf returns a recommendation that holds only what the check asks for.
func requirementsOf(c subject.Check) *report.Recommendation {
	r := &report.Recommendation{
		Pause: c.Asked.Pause, Delay: c.Asked.Delay, Outage: c.Asked.Outage, MaxFailover: c.Asked.MaxFailover,
		RecommendationDetails: &report.RecommendationDetails{ModelOnly: c.Entry.RunAgainst == ""},
	}
	if work, ok := c.Duration("work"); ok && c.Given(work.Flag) && work.Value.Sign() > 0 {
		r.Work = c.AsGiven(work)
	}
	return r
}

// fill searches, and describes what it finds.
func fill(j *judge, r *report.Recommendation) error {
	chosen, found, fast := choose(j)
	if !found && j.partition != nil && !j.tuning.Partition { // only a product's tuning promises that
		j.dropPartition()
		chosen, found, fast = choose(j)
	}
	r.Varied, r.Fixed = j.varied(), j.fixed()
	if j.undecided {
		return nil
	} else if !found {
		r.Obstacle, r.Remedy = obstacle(j)
		return concede(j, r)
	}
	r.Conflict, r.Keep = !fast, chosen == j.present && j.enabled == nil
	r.Settings = j.changes(chosen)
	options, words := map[string]string{}, []string{}
	for _, o := range r.Settings {
		if words = append(words, "--"+o.Name, o.After); !r.Keep {
			options[o.Name] = o.After
		}
	}
	r.Options = strings.Join(words, " ")
	if r.Partition = j.partition == j.safety; !r.Partition && j.partition != nil {
		r.Caution = j.tuning.PartitionCaution
	}
	confirmed := subject.Change{Options: options}
	if !isAsked(r) && r.Partition && j.lock.Asked.Faults == "" { // which is then the reason for it
		confirmed.Faults = "partition=1"
	}
	c, err := j.lock.With(confirmed)
	if err != nil {
		return err
	}
	if !r.Conflict {
		r.Command = c.Command(subject.Requirements)
	}
	if err := compare(j, chosen, r); err != nil {
		return err
	}
	r.Shorter = chosen.below(j.present)
	r.Trade = r.Shorter || r.NoLongerSurvived != nil ||
		slices.ContainsFunc(r.Figures, func(f report.FigureChange) bool { return f.Worse && f.Figure != "failover" })
	if err := recheck(j, options); err != nil || !r.Conflict {
		return err
	}
	return concede(j, r)
}

// concede looks for settings that meet the user's requirements without one of our own
// conditions, or without both. Safety in a partition goes last, so settings without it really lack it.
func concede(j *judge, r *report.Recommendation) error {
	partition, undecided := j.partition, j.undecided
	defer func() { j.partition, j.undecided = partition, undecided }() // the answer with our conditions stands
	for _, c := range []report.Concession{{Headroom: true}, {Partition: true}, {Headroom: true, Partition: true}} {
		if j.undecided || !isAsked(r) || c.Partition && partition == nil {
			break
		}
		if j.setHeadroom(!c.Headroom); c.Partition {
			j.dropPartition()
		}
		chosen, _, fast := choose(j)
		if !fast || j.undecided {
			continue
		}
		options := map[string]string{}
		c.Settings = j.changes(chosen)
		for _, o := range c.Settings {
			options[o.Name] = o.After
		}
		confirmed, err := j.lock.With(subject.Change{Options: options})
		if err != nil {
			return err
		}
		c.Command, r.Concession = confirmed.Command(subject.Requirements), &c
		return recheck(j, options)
	}
	return nil
}

// recheck checks the options as the user will give them, apart from the search's shortcuts.
func recheck(j *judge, options map[string]string) error {
	change := subject.Change{Options: options, Task: "settings"}
	if j.lock.Single() == nil {
		change.Faults = cmp.Or(j.lock.Asked.Faults, "none")
	}
	c, err := j.lock.With(change)
	if err != nil {
		return err
	}
	res, err := probe.Decide(j.ctx, c, subject.Effort{First: true})
	if err != nil {
		return err
	}
	j.limit = cmp.Or(j.limit, res.Limit)
	failed := res.Verdict == checker.Unsafe
	if p, err := availability.ProductOf(c.Config); err == nil {
		failed = failed || j.productOutlasts(p) == sweep.Unsafe
	}
	if failed {
		return &checker.InternalError{Model: c.Name, Reason: fmt.Sprintf("the recommendation %v fails its re-check", options)}
	}
	return nil
}

// obstacle says, as a clause, which requirement no settings meet, and what would help.
func obstacle(j *judge) (string, report.OutageRemedy) {
	c := j.present
	if j.deadline != nil {
		c.deadline = j.longestDeadline()
	}
	c = j.withAmpleLease(c)
	if p := j.trial(c).product; p != nil {
		for _, kind := range j.kinds {
			if remedy, known := p.Remedy(string(kind), j.outage); known && j.loops.Outlasts(p, j.outage, kind) == sweep.Unsafe {
				return "no durations keep the lock through the outage if " + kind.Clause(), remedy
			}
		}
		if remedy, known := p.Remedy("pause", subject.WithHeadroom(parse(j.lock.Asked.Pause))); known && j.lock.Asked.Pause != "" {
			return "no durations make the pause safe", remedy
		}
	}
	leases := j.leases(j.present, subject.RoundValues())
	why := fmt.Sprintf("no %s of up to %s is enough", j.lease.Name, text(leases[len(leases)-1]))
	if faults := j.lock.Asked.Faults; faults != "" && faults != "none" {
		why += " with --faults " + faults
	}
	return why, report.OutageRemedy{}
}
