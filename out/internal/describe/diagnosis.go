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

func inBrackets(remarks ...string) string {
	remarks = nonEmpty(remarks...)
	if len(remarks) == 0 {
		return ""
	}
	return " (" + strings.Join(remarks, ", ") + ")"
}

// Problem gives the value, what it tolerates and what is required. It is not capitalized if it
// begins with a name.
func (d Diagnosed) Problem(p report.Problem) string {
	s, required := p.Setting, d.requirer(p)
	switch p.Kind {
	case report.ProblemInvalid:
		return strings.TrimSuffix(p.Reason, ".") + "."
	case report.ProblemRejected:
		return setting(s) + " is not valid: " + strings.TrimSuffix(p.Reason, ".") + "."
	case report.ProblemFaults:
		if p.Required == "" {
			return subjectOf(s) + " is unsafe even without a fault."
		}
		return subjectOf(s) + " is unsafe under the faults that " + required + ": " + p.Required + "."
	case report.ProblemFailover:
		return fmt.Sprintf("%s lets a takeover from a dead holder take %s, but %s at most %s.", subjectOf(s), cmp.Or(p.Limit, "longer"), required, p.Required)
	}
	return fmt.Sprintf("%s tolerates %s, but %s %s.", subjectOf(s), strings.TrimSpace(toleratedBy(p)+" "+p.Condition), required, p.Required)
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

// requirer says who demands what a problem misses, with the verb.
func (d Diagnosed) requirer(p report.Problem) string {
	switch {
	case p.By != nil:
		return phrase.Quote(p.By.Name) + inBrackets(d.Line(p.By.At)) + " allows"
	case d.Suite == "":
		return "you require"
	case d.Suite == "-":
		return "the suite requires"
	}
	return d.path(d.Suite) + " requires"
}

func setting(s report.Setting) string {
	text := prose.OneLine(s.Text)
	if strings.Contains(text, " ") { // an expression
		text = "= " + text
	}
	return strings.TrimSpace(phrase.Quote(s.Name) + " " + text)
}

// subjectOf begins a sentence about what a setting allows.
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

// Advice describes the edits and what they cost.
func (d Diagnosed) Advice() (c Advice) {
	spare := ""
	if d.Headroom {
		spare = fmt.Sprintf(" with %d%% to spare", report.HeadroomPercent)
	}
	for _, e := range d.Edits {
		c.Edits = append(c.Edits, d.edit(e))
	}
	switch len(c.Edits) {
	case 0:
		if d.Obstacle != "" {
			c.Opening, c.Closing = "No values were found that pass"+spare+": "+d.Obstacle+".", nonEmpty(d.Hint)
		}
		if d.Command != "" && slices.ContainsFunc(d.Problems, func(p report.Problem) bool { return p.Property == "" && !p.Invalid() }) {
			c.Closing = append(c.Closing, "For other fixes, run: lockcheck check "+d.Command)
		}
		return c
	case 1:
		c.Opening, c.Edits = "To pass"+spare+", "+c.Edits[0]+".", nil
	default:
		c.Opening = "To pass" + spare + ", make these changes together:"
	}
	var costs []string
	for _, f := range d.Costs {
		costs = append(costs, cost(f))
	}
	if costs != nil {
		c.Closing = []string{"Then " + series(costs, ", and ") + "."}
	}
	if slices.ContainsFunc(d.Edits, func(e report.Edit) bool { return e.From == report.FromDefault && e.Beside != "" }) {
		c.Closing = append(c.Closing, "Make sure that your program reads what you add.")
	}
	c.Closing = nonEmpty(append(c.Closing, prose.Sentence(d.Caution))...)
	return c
}

func (d Diagnosed) edit(e report.Edit) string {
	name, to, remarks := phrase.Quote(e.Name), prose.OneLine(e.To), inBrackets(d.Line(e.At), e.Note)
	switch {
	case e.From == report.FromRequest && d.Suite == "":
		return "give --" + name + " " + to + remarks + ", and deploy that value"
	case e.From == report.FromRequest:
		return "set " + name + " to " + to + remarks + ", and deploy that value"
	case e.From == report.FromDefault && e.Beside != "":
		return "add " + name + " " + to + " beside " + phrase.Quote(e.Beside) + remarks
	case e.From == report.FromDefault:
		return "set " + name + " to " + to + " in your deployment" + remarks + ", and let the check read that file"
	case e.Keep != "" && e.Verbatim:
		return "replace " + prose.OneLine(e.Text) + " with " + to + " in " + name + remarks + ", and " + e.Keep
	case e.Keep != "":
		return "give " + name + " its own value of " + to + remarks + ", and " + e.Keep
	case !e.Verbatim:
		return "give " + name + " the value " + to + remarks + ", which may take a finer unit"
	}
	return "set " + name + " to " + to + remarks
}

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

// Located returns each problem after its line, and then the change.
func (d Diagnosed) Located(editPrefix string) (lines []string) {
	for _, p := range d.Problems {
		lines = append(lines, strings.TrimPrefix(d.Line(p.Setting.At)+": ", ": ")+d.Problem(p))
	}
	return append(lines, d.Advice().Lines(editPrefix)...)
}

// Deployed says which setting makes a check of config files UNSAFE. It is empty if none does.
func Deployed(r *report.Report) Facts {
	if r.Diagnosis == nil || !slices.ContainsFunc(r.Diagnosis.Problems, func(p report.Problem) bool { return p.Setting.Name != "" }) {
		return nil
	}
	return Diagnosed{Diagnosis: r.Diagnosis}.Facts()
}

// Facts returns the problems and the change under a label each.
func (d Diagnosed) Facts() Facts {
	lines := d.Located("- ")
	return Facts{}.With("Setting", lines[:len(d.Problems)]...).With("Change", lines[len(d.Problems):]...)
}
