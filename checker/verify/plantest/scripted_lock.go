package plantest

import (
	"fmt"
	"strconv"
	"strings"
	"text/template"
)

var scriptedText = template.Must(template.ParseFS(models, "testdata/scripted.murphi.tmpl"))

// A scriptedLock is a variant of the model of a [Scenario]. The template reads its exported names.
type scriptedLock struct {
	AsksIfTimed   bool // so no untimed check covers all durations
	RefusesTiming bool
	Vacuous       bool
	DataOnRequest bool

	script        Script
	hasTimers     bool
	clients       int // by default; 0 is unknown
	lacksFlag     bool
	lacksSymmetry bool
	allowsOnlyTwo bool
}

// setModel applies a word to the model, and reports whether it is one for that.
func (l *scriptedLock) setModel(name, value string) bool {
	switch name {
	case "timed", "given-durations", "default-durations":
		l.hasTimers = true
	case "worst-timing", "covered-durations":
		l.AsksIfTimed = false
	case "refuses-timing":
		l.RefusesTiming = true
	case "vacuous":
		l.Vacuous = true
	case "data-on-request": // so a derived check lacks that property
		l.DataOnRequest = true
	case "default-clients":
		l.clients = Must(strconv.Atoi(value))
	case "no-clients-flag":
		l.lacksFlag = true
	case "fixed-clients": // no proof can vary their number
		l.lacksSymmetry = true
	case "beyond-range": // of the parameter, for a third client
		l.allowsOnlyTwo = true
	default:
		return false
	}
	return true
}

func (l *scriptedLock) text() string {
	var text strings.Builder
	if err := scriptedText.Execute(&text, l); err != nil {
		panic(err)
	}
	return text.String()
}

// Clients declares their number. Its range has three, and the larger sizes of the script.
func (l *scriptedLock) Clients() string {
	if l.lacksFlag || l.clients == 0 {
		return "CLIENTS: 2;"
	}

	most := max(l.clients, 3)
	for name, outcome := range l.script {
		if size, err := strconv.Atoi(name); err == nil && outcome != "" {
			most = max(most, size)
		}
	}
	if l.allowsOnlyTwo {
		most = 2
	}
	return fmt.Sprintf(`CLIENTS: %d;  --! param clients 1..%d "number of clients"`, l.clients, most)
}

// ClientType is a scalarset if a proof may vary its size.
func (l *scriptedLock) ClientType() string {
	if l.lacksSymmetry || l.clients == 0 {
		return "1..CLIENTS"
	}
	return "scalarset(CLIENTS)"
}

// Timer annotates a rule with a delay, if the model has any.
func (l *scriptedLock) Timer(delay string) string {
	if !l.hasTimers {
		return ""
	}
	return "--! delay " + delay
}

// Breaks is the timer of the rule that violates the property with that position in an outcome.
func (l *scriptedLock) Breaks(position int) string {
	outcome, hasLongJob := l.script[longJob]
	isViolated := position < len(outcome) && outcome[position] == 'V'
	switch {
	case !hasLongJob: // it can fire at once, for a run that a timed check replays
		return l.Timer("[0, inf)")
	case isViolated:
		return l.Timer("[TTL, inf)")
	}
	return l.Timer("[48h, inf)") // longer than the long job
}
