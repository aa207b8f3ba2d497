package describe

import (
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
	if res.Verdict == checker.Safe {
		return nonEmpty(fmt.Sprintf("Proved for any number of clients%s. %s (%s).", clientType(p), AllHold(res), Counts(res)), restated)
	}
	searched := "Nothing is claimed."
	if p.Clients > 0 {
		searched = fmt.Sprintf("There is no violation with up to %s%s.", prose.Plural(p.Clients, "client"), clientType(p))
	}
	return nonEmpty("Not proved: "+report.LimitText(res.Limit)+".", restated, searched)
}

// refutation says how many clients the counterexample to a proof has.
func refutation(p *checker.Proof) string {
	if p == nil {
		return ""
	}
	return fmt.Sprintf("The counterexample has %s%s.", prose.Plural(p.Clients, "client"), clientType(p))
}

func clientType(p *checker.Proof) string {
	if p.Type == "client" {
		return ""
	}
	return " (type " + p.Type + ")"
}
