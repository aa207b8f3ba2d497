package recommend

import (
	"cmp"
	"context"
	"math/big"
	"strings"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/limits"
	"lockcheck/checker/verdict/sweep"
)

const unsafeInPartition = "These settings are unsafe in a partition."

// Offer finds the settings that [Add] would recommend for a timed check that fails. It computes no figures
// to show, and leaves it to the caller to check the settings. figures are those of the lock's present
// settings if the check has an outage or a failover time, and otherwise nil.
func Offer(ctx context.Context, check *plan.Plan, figures *report.Availability) (*report.Offer, error) {
	return findOffer(ctx, check, figures, presentTolerances)
}

// QuickOffer is [Offer] for settings that accompany a fix. Of the present margins it keeps only those in
// figures, which must not be nil, because finding the others takes longer than the rest of a check.
func QuickOffer(ctx context.Context, check *plan.Plan, figures *report.Availability) (*report.Offer, error) {
	onlyFigures := func(context.Context, *plan.Plan, *limits.Survey, *report.Availability) (*report.Tolerances, error) {
		return &report.Tolerances{Availability: figures}, nil
	}
	return findOffer(ctx, check, figures, onlyFigures)
}

// A marginSearch returns the margins that new settings should keep, as [presentTolerances] does.
type marginSearch func(context.Context, *plan.Plan, *limits.Survey, *report.Availability) (*report.Tolerances, error)

func findOffer(ctx context.Context, check *plan.Plan, figures *report.Availability, margins marginSearch) (*report.Offer, error) {
	if offer := withoutLease(check, figures); offer != nil {
		together, err := offerTogether(ctx, check)
		return cmp.Or(together, offer), err
	}
	if obstacle := uncoveredOption(check); obstacle != "" {
		return &report.Offer{Obstacle: obstacle}, nil
	}

	survey := limits.NewSurvey(ctx, check)
	e, err := newEvaluator(ctx, check, survey, survey.Withstands("partition"))
	if err != nil {
		return nil, err
	}
	var surveyErr error
	e.findPresent = func() *report.Tolerances {
		var present *report.Tolerances
		present, surveyErr = margins(ctx, check, survey, figures)
		e.undecided = e.undecided || surveyErr != nil || present.Limit != nil
		return present
	}

	offer := searchOffer(e)
	limit, err := e.outcome()
	if limit != nil || e.undecided {
		offer = &report.Offer{Obstacle: "the search for settings did not finish"}
	}
	return offer, cmp.Or(surveyErr, err)
}

// withoutLease returns the offer for a lock that no lease can help, or nil.
func withoutLease(check *plan.Plan, figures *report.Availability) *report.Offer {
	lease, _ := check.LeaseAndJobTime()
	hasLease := lease != "none" && lease != "?"
	hasTakeoverGap := check.Request.MaxFailover != "" && figures != nil && figures.Gap != ""
	leaseBoundsTakeover := hasTakeoverGap && hasLease && figures.Longest != ""
	if !hasTakeoverGap || leaseBoundsTakeover {
		if hasLease {
			return nil
		}
		return &report.Offer{Obstacle: "the model has no lease to change"}
	}

	// The product's own settings may still shorten the takeover.
	var options []string
	for _, s := range figures.Shortenings {
		options = append(options, s.Option)
	}
	offer := &report.Offer{Obstacle: "no lease bounds the takeover"}
	if options != nil {
		offer.Advice = "To shorten it: " + strings.Join(options, "; ") + "."
	}
	return offer
}

// presentTolerances returns the margins that new settings should keep. They are empty after an error.
func presentTolerances(ctx context.Context, check *plan.Plan, survey *limits.Survey, figures *report.Availability) (*report.Tolerances, error) {
	present, err := survey.Tolerances()
	if err != nil {
		return &report.Tolerances{Availability: &report.Availability{}}, err
	}
	present.Availability = figures
	if figures == nil {
		err = availability.AddFigures(ctx, check, present)
	}
	return present, err
}

// searchOffer takes the same steps as [fill]: it keeps our own conditions if it can, and else concedes them.
func searchOffer(e *evaluator) *report.Offer {
	chosen, found, fast := chooseInPartitionIfPossible(e)
	offer := &report.Offer{ModelOnly: e.lock.Entry.RunAgainst == ""}
	if !found || !fast {
		var concession *report.Concession
		chosen, concession = chooseWithConcession(e)
		if concession == nil {
			offer.Impossible = true
			offer.Obstacle, offer.Advice = offerObstacle(e)
			return offer
		}
		offer.LacksHeadroom = concession.Headroom
		if concession.Partition {
			offer.Advice = unsafeInPartition
		}
	}

	if needsJobTime(e) {
		return &report.Offer{Obstacle: jobTimeObstacle}
	}
	offer.Settings = e.changes(chosen)
	if job := unrenewedJob(e); job > chosen.lease {
		offer.Advice = strings.TrimSpace(offer.Advice + " The job outlasts this lease, so it can lose the lock at every run.")
	}
	return offer
}

// offerObstacle says why no settings meet the requirements, and what would help. Call it after all
// concessions, or it may blame a requirement that only lacks headroom.
func offerObstacle(e *evaluator) (why, advice string) {
	closest, found, _ := meetRequirements(e)
	if !found {
		why, remedy := obstacle(e)
		advice = cmp.Or(remedy.Advice, e.outageRemedy())
		if e.tuning.Wait != "" && e.pace != nil && e.lock.Request.Pause != "" { // the search only shortens a wait
			advice = strings.TrimSpace(advice + " A --" + e.pace.Name + " that outlasts both the pause and your job may help, and was not tried.")
		}
		return why, advice
	}
	why = "no lease allows a takeover within " + e.lock.Request.MaxFailover
	if closest.lease > e.lease.floor {
		why += " and meets the rest"
	}
	return why, cmp.Or(e.outageRemedy(), renewalAdvice(e))
}

// renewalAdvice says how to check with renewals, if the lock can have them and the job has none.
func renewalAdvice(e *evaluator) string {
	interval, canRenew := e.lock.DurationOf(request.RenewFlag)
	switch {
	case !canRenew || unrenewedJob(e) == 0:
		return ""
	case e.lock.Entry.TakesRenewalInterval():
		return "That is without renewals. If your code renews the lock, give --renew."
	case e.lock.FixedInterval(interval.Flag) != "":
		feature := interval.Ann.Implies
		return "That is without renewals. If yours renews, give --" + feature.Flag + " " + feature.Value + "."
	}
	return ""
}

// unrenewedJob returns the job's time if the lease is known not to be renewed, and otherwise 0.
func unrenewedJob(e *evaluator) time.Duration {
	work, hasWork := e.lock.Duration("work")
	renewal := caveat.Renewal(&e.lock.Config)
	if !hasWork || renewal == nil || renewal.Every != "" {
		return 0
	}
	return parseDuration(work.Text)
}

// outageRemedy returns the product's own advice for a required outage, or "".
func (e *evaluator) outageRemedy() string {
	if e.lock.Request.Outage == "" {
		return ""
	}
	return e.tuning.Instead.Advice
}

// needsJobTime reports whether settings would rest on a default job, although a long one breaks the lock.
func needsJobTime(e *evaluator) bool {
	work, hasWork := e.lock.Duration("work")
	if !hasWork || !caveat.LacksJobTime(&e.lock.Config) {
		return false
	}
	if renewal := caveat.Renewal(&e.lock.Config); renewal != nil && renewal.Every != "" {
		return false
	}
	return e.safety.Survives(map[string]*big.Rat{work.Flag: limits.LongJobTime(e.lock)}) != sweep.Safe
}
