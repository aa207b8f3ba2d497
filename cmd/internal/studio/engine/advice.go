package engine

import (
	"regexp"
	"slices"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/out"
)

// inPageTerms rewrites the terminal's advice where the page has another way to the same end.
var inPageTerms = strings.NewReplacer(
	"use --deadlock off", "add a line to the spec that says when: `cover \"done\" CONDITION; --! final`",
	"raise --max-states", smallerCheck+"--max-states",
	"raise --max-depth", smallerCheck+"--max-depth",
	"raise --memory", smallerCheck+"--memory",
	"raise --timeout", smallerCheck+"--timeout",
)

const smallerCheck = "allow fewer clients, faults or values, because this page has fixed limits; on the command line you can raise "

var flagPattern = regexp.MustCompile(`--[a-z][a-z0-9-]*`)

// pageAnswer returns the answer of a report, with advice that a reader of the page can follow.
func pageAnswer(p *plan.Plan, r *report.Report) out.Answer {
	a := out.AnswerOf(r)
	prose := []string{a.Clause}
	jobAdvice := jobTimeAdvice(p)
	rewrite := func(texts []string) []string {
		rewritten := []string{}
		for _, text := range texts {
			text = strings.ReplaceAll(text, giveJobTime, jobAdvice)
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
	if missing := flagsWithoutControl(p, prose); missing != nil && p.Target.Entry == nil {
		text := "this page has no " + phrase.And(missing) + "; save your spec under Share, and run the command below with the flag"
		a.Facts = append(a.Facts, out.AnswerFact{Label: "Command line", Texts: []string{text}})
	}
	return a
}

const giveJobTime = "Give yours with --" + request.JobTimeFlag + "."

// jobTimeAdvice replaces giveJobTime. The page has a field only for a duration that the spec
// declares, so other specs take the job's length as their work time.
func jobTimeAdvice(p *plan.Plan) string {
	m := p.Target.Peek()
	flag := roles.Flag(m, "work")
	for _, duration := range murphi.Durations(m) {
		if duration.Flag == request.JobTimeFlag {
			flag = duration.Flag
		}
	}
	if flag == "" {
		return giveJobTime
	}

	label := strings.ToUpper(flag[:1]) + strings.ReplaceAll(flag[1:], "-", " ")
	switch {
	case p.Target.Entry == nil:
		return "To change it, set “" + label + "” under “Parameters and faults”."
	case flag != request.JobTimeFlag:
		return "To change it, set “" + label + "” under “More settings”."
	}
	return "Enter yours as “" + label + "”."
}

// flagsWithoutControl returns the flags that some texts name, and that the playground cannot set.
func flagsWithoutControl(p *plan.Plan, texts []string) []string {
	controls := []string{"--faults", "--timing", "--fencing"}
	for _, param := range murphi.Params(p.Target.Peek()) {
		controls = append(controls, "--"+param.Flag)
	}
	for _, duration := range murphi.Durations(p.Target.Peek()) {
		controls = append(controls, "--"+duration.Flag)
	}

	var missing []string
	for _, flag := range flagPattern.FindAllString(strings.Join(texts, " "), -1) {
		if !slices.Contains(controls, flag) && !slices.Contains(missing, flag) {
			missing = append(missing, flag)
		}
	}
	return missing
}
