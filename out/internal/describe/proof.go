package describe

import (
	"cmp"
	"fmt"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// proofClaim states the outcome of a proof that has no counterexample.
func proofClaim(res *checker.Result) []string {
	p := res.Proof
	restated := ""
	if p.Model != "" {
		restated = "The model for the proof is " + p.Model + ". That it has every run of the spec is tested with up to 4 clients, not proved."
	}
	if res.Verdict == checker.Safe && followsCheck(res) {
		proved := &checker.Result{Properties: filter(res.Properties, func(q checker.PropertyResult) bool { return onlyWith(res, q) == "" })}
		claim := fmt.Sprintf("Proved for any number of clients%s. %s (%s).", clientType(p), allHold(proved), prose.Plural(p.Views, "abstract state"))
		return nonEmpty(claim, prose.Sentence(LivenessSize(res)), restated)
	}
	if res.Verdict == checker.Safe {
		return nonEmpty(fmt.Sprintf("Proved for any number of clients%s. %s (%s).", clientType(p), allHold(res), searchCounts(res)), restated)
	}
	if lacksOnlyLiveness(res) {
		return nonEmpty("The search with more clients did not finish: "+report.LimitText(res.Limit)+".", restated)
	}
	searched := "Nothing is claimed."
	switch {
	case p.Clients == 0:
	case followsCheck(res): // it began at the default number
		searched = fmt.Sprintf("There is no violation with %s%s.", prose.Plural(p.Clients, "client"), clientType(p))
	default:
		searched = fmt.Sprintf("There is no violation with up to %s%s.", prose.Plural(p.Clients, "client"), clientType(p))
	}
	return nonEmpty("Not proved: "+report.LimitText(res.Limit)+".", restated, searched)
}

// lacksOnlyLiveness reports whether a result is INCOMPLETE although its proof has succeeded.
func lacksOnlyLiveness(res *checker.Result) bool {
	return res.Verdict == checker.Incomplete && followsCheck(res) && res.Proof.Views > 0 && !res.AwaitsProof()
}

// followsCheck reports whether a proof was to extend a check with the default number of clients.
func followsCheck(res *checker.Result) bool { return res.Proof != nil && res.Proof.Asked != "" }

// exactSize returns a phrase such as "with --clients 2" if r is about any number of clients, and otherwise "".
func exactSize(r *report.Report) string {
	switch {
	case r.Result == nil || !followsCheck(r.Result):
		return ""
	case r.ExactSize == "":
		return "without --clients"
	}
	return "with " + r.ExactSize
}

// onlyWith returns a phrase such as "with 2 clients" if a property is known to hold only for that
// number although more were asked for, and otherwise "".
func onlyWith(res *checker.Result, q checker.PropertyResult) string {
	isLiveness := q.Kind == "liveness" || q.Kind == "deadlock"
	if !followsCheck(res) || !isLiveness || q.Decision != checker.Holds {
		return ""
	}
	clients := cmp.Or(res.Proof.LivenessClients, res.Proof.Default)
	if clients == 0 {
		return "with the model's own clients"
	}
	return "with " + prose.Plural(clients, "client")
}

// LivenessSize says, as a clause, what a proof leaves to the check before it, or returns "".
func LivenessSize(res *checker.Result) string {
	for _, q := range res.Properties {
		if size := onlyWith(res, q); size != "" {
			return "whether it can get stuck was checked only " + size
		}
	}
	return ""
}

// proofScope says what the SAFE of a request for any number of clients leaves unproved, or returns "".
func proofScope(r *report.Report) string {
	size := LivenessSize(r.Result)
	if r.Result.Verdict != checker.Safe || size == "" {
		return ""
	}
	return "Safety is proved; " + size + "."
}

// refutation says how many clients the counterexample to a proof has.
func refutation(p *checker.Proof) string {
	if p == nil || p.Clients == 0 {
		return ""
	}
	return fmt.Sprintf("The counterexample has %s%s.", prose.Plural(p.Clients, "client"), clientType(p))
}

func clientType(p *checker.Proof) string {
	if p.Type == "client" || p.Type == "" {
		return ""
	}
	return " (type " + p.Type + ")"
}

// guessedType names the type that --clients was taken to mean, unless that is evident.
func guessedType(res *checker.Result) string {
	if !followsCheck(res) {
		return ""
	}
	return clientType(res.Proof)
}
