package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/out/internal/prose"
)

// Diagnosed puts the diagnosis of a failed check into words.
type Diagnosed struct {
	*report.Diagnosis
	Suite string // the file that requires the check; empty for a command line
	// Command holds the arguments of "lockcheck check" for a reader who has not run that.
	Command string
	Path    func(file string) string // as the reader knows it; nil leaves it as it is
}

// path returns a file's name as the reader knows it, quoted if necessary.
func (d Diagnosed) path(file string) string {
	if d.Path != nil {
		file = d.Path(file)
	}
	return phrase.Quote(file)
}

// Line returns "values.yaml:3", or "" for an unknown place.
func (d Diagnosed) Line(at report.Place) string {
	if at.Line == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d", d.path(at.File), at.Line)
}

// inBrackets returns " (a, b)" for the remarks that are not empty, or "" if all are.
func inBrackets(remarks ...string) string {
	remarks = nonEmpty(remarks...)
	if len(remarks) == 0 {
		return ""
	}
	return " (" + strings.Join(remarks, ", ") + ")"
}

// Problem says in a sentence which setting fails the check, what it tolerates and what is
// required. A setting's name keeps its case, even at the start of the sentence.
func (d Diagnosed) Problem(p report.Problem) string {
	subject := subjectOf(p.Setting)
	whoRequires := d.requirer(p)
	reason := strings.TrimSuffix(p.Reason, ".")

	switch p.Kind {
	case report.ProblemInvalid:
		return reason + "."
	case report.ProblemRejected:
		return setting(p.Setting) + " is not valid: " + reason + "."
	case report.ProblemFaults:
		if p.Required == "" {
			return subject + " is unsafe even without a fault."
		}
		return subject + " is unsafe under the faults that " + whoRequires + ": " + p.Required + "."
	case report.ProblemFailover:
		return fmt.Sprintf("%s lets a takeover from a dead holder take %s, but %s at most %s.",
			subject, cmp.Or(p.Limit, "longer"), whoRequires, p.Required)
	}

	tolerated := joined(toleratedBy(p), p.Condition)
	return fmt.Sprintf("%s tolerates %s, but %s %s.", subject, tolerated, whoRequires, p.Required)
}

// Involved says that a problem also depends on a setting.
func (d Diagnosed) Involved(p report.Problem, s report.Setting) string {
	return setting(s) + " is also involved in the error at " + cmp.Or(d.Line(p.Setting.At), "this check") + "."
}

// toleratedBy names the pauses, delays, outages or work below the limit of a problem.
func toleratedBy(p report.Problem) string {
	switch {
	case p.Limit == "0s":
		return "no " + string(p.Kind)
	case p.Limit == "":
		return "only shorter " + string(p.Kind) + "s"
	case p.Kind == report.ProblemWork:
		return "work that takes under " + p.Limit
	}
	return string(p.Kind) + "s under " + p.Limit
}

// requirer says where a missed requirement comes from, as a subject and verb: "you require".
// Its source is another setting, the command line, or a suite.
func (d Diagnosed) requirer(p report.Problem) string {
	switch {
	case p.By != nil:
		return phrase.Quote(p.By.Name) + inBrackets(d.Line(p.By.At)) + " allows"
	case d.Suite == "":
		return "you require"
	case d.Suite == "-": // standard input
		return "the suite requires"
	}
	return d.path(d.Suite) + " requires"
}

// setting gives a setting's name and value: "ttl 30s", or "ttl = 2 * renew" for an expression.
func setting(s report.Setting) string {
	text := prose.OneLine(s.Text)
	if strings.Contains(text, " ") { // an expression
		text = "= " + text
	}
	return strings.TrimSpace(phrase.Quote(s.Name) + " " + text)
}

// subjectOf returns the subject of a sentence about what a setting tolerates. It points out a
// default, because the reader would not find that value in their files.
func subjectOf(s report.Setting) string {
	switch {
	case s.Name == "":
		return "The lock"
	case s.From != report.FromDefault:
		return setting(s)
	case s.Text == "":
		return phrase.Quote(s.Name) + " is not set, so the lock"
	}
	return phrase.Quote(s.Name) + " is not set, and its default of " + s.Text
}

// An Advice says how to make a check pass, or why nothing does.
type Advice struct {
	Opening string   // a sentence, or the introduction of Edits
	Edits   []string // clauses; nil if Opening has the only one
	Closing []string // sentences
}

// String returns the advice as one paragraph.
func (c Advice) String() string {
	edits := ""
	if c.Edits != nil {
		edits = strings.Join(c.Edits, "; ") + "."
	}
	return strings.Join(nonEmpty(slices.Concat([]string{c.Opening, edits}, c.Closing)...), " ")
}

// Lines returns the advice with each edit on a line of its own, after a prefix.
func (c Advice) Lines(prefix string) []string {
	lines := []string{c.Opening}
	for _, e := range c.Edits {
		lines = append(lines, prefix+e)
	}
	return nonEmpty(append(lines, strings.Join(c.Closing, " "))...)
}

// Advice describes the edits that make the check pass, and what they cost.
func (d Diagnosed) Advice() Advice {
	advice := d.adviceOnEdits()
	if d.Unset != nil {
		advice.Opening = d.otherValues() + " " + advice.Opening
	}
	return advice
}

// otherValues asks for the values that a program may use in place of the defaults.
func (d Diagnosed) otherValues() string {
	how := "as " + phrase.And(d.Unset) + " under durations"
	if d.Suite == "" {
		var flags []string
		for _, flag := range d.Unset {
			flags = append(flags, "--"+flag)
		}
		how = "with " + phrase.And(flags)
	}
	return "If your program derives the other values or sets them elsewhere, change nothing, and give them " + how +
		". The rest applies only if it uses the defaults."
}

func (d Diagnosed) adviceOnEdits() Advice {
	spare := ""
	if d.Headroom {
		spare = withHeadroom()
	}

	switch len(d.Edits) {
	case 0:
		return d.adviceWithoutEdits(spare)
	case 1:
		return Advice{Opening: "To pass" + spare + ", " + d.edit(d.Edits[0]) + ".", Closing: d.consequences()}
	}

	advice := Advice{Opening: "To pass" + spare + ", make these changes together:", Closing: d.consequences()}
	for _, edit := range d.Edits {
		advice.Edits = append(advice.Edits, d.edit(edit))
	}
	return advice
}

// adviceWithoutEdits says why no values make the check pass, and where else to look. spare names
// the headroom that was sought, or is empty.
func (d Diagnosed) adviceWithoutEdits(spare string) (advice Advice) {
	if d.Obstacle != "" {
		advice.Opening = "No values were found that pass" + spare + ": " + d.Obstacle + "."
		advice.Closing = nonEmpty(d.Hint)
	}

	// The check command knows repairs such as fencing, but they only help with safety.
	hasSafetyProblem := slices.ContainsFunc(d.Problems, func(p report.Problem) bool {
		aboutAvailability := p.Property != ""
		return !aboutAvailability && !p.Invalid()
	})
	if hasSafetyProblem && d.Command != "" {
		advice.Closing = append(advice.Closing, "For other fixes, run: lockcheck check "+d.Command)
	}
	return advice
}

// consequences says which figures the edits make worse, and what the user must still see to.
func (d Diagnosed) consequences() (sentences []string) {
	var costs []string
	for _, figure := range d.Costs {
		costs = append(costs, cost(figure))
	}
	if costs != nil {
		sentences = append(sentences, "Then "+series(costs, ", and ")+".")
	}

	// A new key makes the check pass even if the user's program never reads it.
	addsKey := func(e report.Edit) bool { return e.From == report.FromDefault && e.Beside != "" }
	if slices.ContainsFunc(d.Edits, addsKey) {
		sentences = append(sentences, "Make sure that your program reads what you add.")
	}

	sentences = append(sentences, prose.Sentence(d.Caution))
	return nonEmpty(sentences...)
}

// edit says how to change one setting, as an imperative clause. That depends on where its
// present value comes from.
func (d Diagnosed) edit(e report.Edit) string {
	name := phrase.Quote(e.Name)
	value := prose.OneLine(e.To)
	remarks := inBrackets(d.Line(e.At), e.Note)

	switch e.From {
	case report.FromRequest: // changing a flag or a suite does not change the deployment
		if d.Suite == "" {
			return "give --" + name + " " + value + remarks + ", and deploy that value"
		}
		return "set " + name + " to " + value + remarks + ", and deploy that value"
	case report.FromDefault: // no file has the setting yet
		if e.Beside != "" {
			return "add " + name + " " + value + " beside " + phrase.Quote(e.Beside) + remarks
		}
		return "set " + name + " to " + value + " in your deployment" + remarks + ", and let the check read that file"
	}

	// The value is in a file. If it refers to a constant, other users of that must keep theirs.
	sharedValue := e.Keep != ""
	switch {
	case sharedValue && e.Verbatim:
		return "replace " + prose.OneLine(e.Text) + " with " + value + " in " + name + remarks + ", and " + e.Keep
	case sharedValue:
		return "give " + name + " its own value of " + value + remarks + ", and " + e.Keep
	case !e.Verbatim: // the value is not in the file's notation
		return "give " + name + " the value " + value + remarks + ", which may take a finer unit"
	}
	return "set " + name + " to " + value + remarks
}

// cost describes a figure that the edits make worse: "pauses are safe only under 5s (now 8s)".
func cost(f report.FigureChange) string {
	text := "pauses are safe only under "
	switch {
	case f.Figure == "failover":
		text = "a takeover from a dead holder can take "
	case f.Figure == "outage":
		text = "the holder survives only outages under "
	case f.Partition:
		text = "pauses in a partition are safe only under "
	}
	if f.Before == "" {
		return text + f.After
	}
	return text + f.After + " (now " + f.Before + ")"
}

// Located returns a line for each problem, prefixed with its file and line number if they are
// known, and then the lines of the advice.
func (d Diagnosed) Located(editPrefix string) (lines []string) {
	for _, problem := range d.Problems {
		line := d.Problem(problem)
		if place := d.Line(problem.Setting.At); place != "" {
			line = place + ": " + line
		}
		lines = append(lines, line)
	}
	return append(lines, d.Advice().Lines(editPrefix)...)
}

// deployedFacts says which setting makes a check of config files UNSAFE. It is empty if none does.
func deployedFacts(r *report.Report) Facts {
	namesSetting := func(p report.Problem) bool { return p.Setting.Name != "" }
	if r.Diagnosis == nil || !slices.ContainsFunc(r.Diagnosis.Problems, namesSetting) {
		return nil
	}
	return Diagnosed{Diagnosis: r.Diagnosis}.Facts()
}

// Facts returns the problems and the change under a label each.
func (d Diagnosed) Facts() Facts {
	lines := d.Located("- ")
	problems := lines[:len(d.Problems)]
	advice := lines[len(d.Problems):]
	return Facts{}.With("Setting", problems...).With("Change", advice...)
}
