package recommend

import (
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict"
)

const remedyUnchecked = "Whether that meets all your requirements was not checked."

// vetted adds to a product's remedy whether it meets the whole request, because it removes only one
// obstacle. params follow the remedy, and are nil if it names no value.
func vetted(e *evaluator, remedy report.OutageRemedy, params map[string]string) report.OutageRemedy {
	if asksForChange := remedy.Option != ""; asksForChange {
		remedy.Advice += " " + outcomeWith(e, params)
	}
	return remedy
}

// outcomeWith says in sentences whether any settings meet the requirements once the lock has some parameters.
func outcomeWith(e *evaluator, params map[string]string) string {
	if params == nil {
		return remedyUnchecked
	}
	req := e.lock.Current()
	req.Params = subject.Merged(req.Params, params)
	remedied, err := verdict.Replan(e.lock, req)
	if err != nil {
		return remedyUnchecked
	}

	offer, err := Offer(e.ctx, remedied, nil)
	switch {
	case err != nil:
		return remedyUnchecked
	case offer.Impossible:
		return "That is not enough, because then " + offer.Obstacle + "."
	case offer.Settings != nil:
		return "Then run this command again, for the settings that it needs."
	}
	return remedyUnchecked
}
