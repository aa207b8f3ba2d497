package engine

import (
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out"
	"lockcheck/specs"
)

// inPageTerms rewrites the terminal's advice where the page has another way to the same end.
var inPageTerms = strings.NewReplacer(
	"use --deadlock off", "add a line to the spec that says when: `cover \"done\" CONDITION; --! final`",
	"add --job-time with", "set “Job time” to",
	"Give yours with --job-time.", "Enter yours as “Job time”.",
	"select other properties with --property", "check it on the command line, and select other properties with --property",
	"raise --max-states", smallerCheck+"--max-states",
	"raise --max-depth", smallerCheck+"--max-depth",
	"raise --memory", smallerCheck+"--memory",
	"raise --timeout", smallerCheck+"--timeout",
)

const smallerCheck = "allow fewer clients, faults or values, because this page has fixed limits; on the command line you can raise "

var flagPattern = regexp.MustCompile(`--[a-z][a-z0-9-]*`)

// renewalWarning matches the one about a product's option for a fixed lease, which has no control of its own.
var renewalWarning = regexp.MustCompile(`--\S+ keeps the watchdog\. (If you pass a \w+), give --\S+\.`)

const renewalAdvice = "A watchdog renews this lease. $1, set “Renewal” to off under “More settings”."

// pageAnswer returns the answer of a report, with advice that a reader of the page can follow.
func pageAnswer(p *plan.Plan, r *report.Report) out.Answer {
	a := out.AnswerOf(r)
	a.Clause = inPageTerms.Replace(a.Clause)
	prose := []string{a.Clause}
	rewrite := func(texts []string) []string {
		rewritten := []string{}
		for _, text := range texts {
			text = renewalWarning.ReplaceAllString(text, renewalAdvice)
			rewritten = append(rewritten, inPageTerms.Replace(text))
		}
		prose = append(prose, rewritten...)
		return rewritten
	}
	a.Sentences = rewrite(a.Sentences)
	for i, fact := range a.Facts {
		if !fact.IsCommand {
			a.Facts[i].Texts = rewrite(fact.Texts)
		}
	}

	// The commands for a user's spec need its file, which exists only in the page so far.
	if missing := flagsWithoutControl(p, prose); missing != nil {
		text := "this page has no " + phrase.And(missing) + "; save your spec under Share, and run the command below with the flag"
		a.Facts = append(a.Facts, out.AnswerFact{Label: "Command line", Texts: []string{text}})
	}
	return a
}

// flagsWithoutControl returns the flags that some texts about a user's spec name, and that the playground cannot set.
func flagsWithoutControl(p *plan.Plan, texts []string) []string {
	if p.Target.Entry != nil {
		return nil
	}
	controls := []string{"--faults", "--timing", "--fencing"}
	protocol := protocolOf(p.Target.Peek(), &specs.Entry{})
	for _, param := range slices.Concat(protocol.Params, protocol.Durations) {
		controls = append(controls, "--"+param.Flag)
	}

	var missing []string
	for _, flag := range flagPattern.FindAllString(strings.Join(texts, " "), -1) {
		if !slices.Contains(controls, flag) && !slices.Contains(missing, flag) {
			missing = append(missing, flag)
		}
	}
	return missing
}
